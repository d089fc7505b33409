import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { bootMs } from '../state/peer-contact.ts';
import { readPaths } from '../status/status-paths.ts';
import { mainsPositions, seenByMain } from '../testing/seen-cluster.ts';
import { watchWaysBack } from './watch-ways-back.ts';

/** A main whose secondary streams, and has a closed port. */
function aMain() {
  const { context, membership, pass } = seenByMain();
  const secondary = { isOpen: false, answers: true, isConnectable: true };
  const closed = new Fault('MAIN_TIMEOUT', 'No connection.');
  const postgresHandshake = () => (secondary.isOpen ? Promise.resolve() : Promise.reject(closed));
  Object.assign(context, { portProbes: { postgresHandshake } });
  /** Returns what the status says after each of these ticks. */
  const ticks = async (count: number) => {
    const results = [];
    for (let tick = 0; tick < count; tick++) {
      const checks = [{ name: 'connection', ok: secondary.isConnectable, sentence: '' }];
      const report = { checks, connections_time_out: false };
      if (secondary.answers) context.memory.readiness.peers.set(2, { report, askedMs: bootMs(context) });
      await watchWaysBack(context);
      results.push(readPaths(context, membership).find(({ kind }) => kind === 'wal')?.way_back?.works);
      pass(10_000);
    }
    return results;
  };
  return { context, membership, secondary, ticks };
}

test('a failure counts after 30 s in a row, and ends with the first success', async () => {
  const { secondary, ticks } = aMain();
  expect(await ticks(4)).toEqual([undefined, undefined, undefined, false]);
  secondary.isOpen = true;
  expect(await ticks(1)).toEqual([true]);
  secondary.isOpen = false;
  expect(await ticks(4)).toEqual([true, true, true, false]);
});

test.each<[string, (main: ReturnType<typeof aMain>) => unknown]>([
  ['is off, and its WAL sender lives on', ({ secondary }) => (secondary.answers = false)],
  ['has a stopped PostgreSQL', ({ context }) => (context.memory.positions = mainsPositions({ senders: [] }))],
  ['cannot connect to its own PostgreSQL', ({ secondary }) => (secondary.isConnectable = false)],
  ['has become main', ({ membership }) => Object.assign(membership, { main_node_id: 2 })],
])('gives no second cause if the secondary %s', async (_, inject) => {
  const main = aMain();
  await main.ticks(1);
  inject(main);
  expect(await main.ticks(10)).not.toContain(false);
  expect(main.context.memory.waysBack.get(2)?.result).toBeUndefined();
});
