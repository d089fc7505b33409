/** Tests when main believes that no synchronous standby is left (docs/safety.md#durability). */
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import type { SynchronousState } from '../ports/postgres-ports.ts';
import { withMembership } from '../state/membership.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { bootMs } from '../state/peer-contact.ts';
import { watchDurability } from './change-durability.ts';

const BYTES_A_MS = 1_000;

/**
 * Creates a main under load. It writes all the time, and some commits always wait. Node 2 has flushed what main had written
 * 30 ms ago, until it is lost.
 */
async function aBusyMain() {
  const standby = { lostMs: Infinity };
  const synchronousState = (beyond: bigint | null = null): SynchronousState => {
    const { bootMs: nowMs } = main.outside;
    const currentLsn = BigInt(nowMs * BYTES_A_MS);
    const flushed = BigInt((Math.min(nowMs, standby.lostMs) - 30) * BYTES_A_MS);
    const caughtUpNodeIds = flushed >= (beyond ?? currentLsn) ? [2] : [];
    return {
      names: 'ANY 1 (node_2)',
      nodeIds: [2],
      caughtUpNodeIds,
      waitingBackends: 3,
      firstWaiting: String(Math.min(nowMs, standby.lostMs)),
      currentLsn,
    };
  };
  const main = await aServerInMemory({}, { replication: { synchronousState, standbySignal: () => true } });
  main.outside.seeDatabase('writable');
  return { main, standby };
}

test('safety.md#durability: a busy main does not believe that its standby is lost; a lost one is noticed', async () => {
  const { main, standby } = await aBusyMain();
  await using _ = main;
  const { context, clock } = main;
  const look = async () => {
    await watchDurability(context);
    await clock.runFor(500);
    return context.memory.stalledSinceMs;
  };
  // At the first look, nothing is known of what main had written before.
  await look();
  for (let count = 0; count < 20; count += 1) expect(await look()).toBeNull();
  standby.lostMs = bootMs(context);
  await look();
  const sinceMs = await look();
  expect(sinceMs).toBeGreaterThanOrEqual(standby.lostMs);
  // The time counts from the first of these looks.
  expect(await look()).toBe(sinceMs);
  // Until now, another commit has waited at each look.
  expect(context.memory.commitsHeldMs).toBeNull();
  for (let count = 0; count < 7; count += 1) await look();
  expect(context.memory.commitsHeldMs).not.toBeNull();
});

test.each([
  [2_999, null],
  [3_000, 105_000],
])('safety.md#durability: a commit that still waits after %i ms is held since %s', async (waitsMs, heldMs) => {
  const { main, standby } = await aBusyMain();
  await using _ = main;
  const { context, clock } = main;
  standby.lostMs = 101_000;
  for (const atMs of [105_000 - waitsMs, 105_000]) {
    // A look asks PostgreSQL twice, for 10 ms each.
    clock.pass(atMs - 20 - bootMs(context));
    await watchDurability(context);
  }
  expect(context.memory.commitsHeldMs).toBe(heldMs);
});

test('safety.md#durability: a main that is read-only has no commit that waits, and says whether it would start read-only', async () => {
  const { main } = await aBusyMain();
  await using _ = main;
  const { context, outside, calls } = main;
  const held = { backend: '7', sinceMs: 1 };
  Object.assign(context.memory, { heldCommit: held, standbySignal: null });
  outside.seeDatabase('recovery');
  await watchDurability(context);
  expect(context.memory).toMatchObject({ heldCommit: null, standbySignal: true });
  expect(calls).toEqual(['replication.standbySignal']);
});

test.each(['a secondary', 'a main whose PostgreSQL is down'])(
  'safety.md#durability: %s knows nothing of standbys any more',
  async (who) => {
    const { main } = await aBusyMain();
    await using _ = main;
    const { context, outside, calls } = main;
    const facts = { synchronous: {}, stalledSinceMs: 1, heldCommit: { backend: '7', sinceMs: 1 } };
    Object.assign(context.memory, facts);
    if (who === 'a secondary')
      await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, main_node_id: 2 })));
    else outside.seeDatabase('down');
    calls.length = 0;
    await watchDurability(context);
    expect(context.memory).toMatchObject({ synchronous: null, stalledSinceMs: null, heldCommit: null });
    expect(calls).toEqual([]);
  },
);

test('safety.md#durability: commits that do not wait do not stall, and a database that does not answer changes nothing', async () => {
  let fault: Error | null = null;
  const state = {
    names: '',
    nodeIds: [2],
    caughtUpNodeIds: [],
    waitingBackends: 0,
    firstWaiting: null,
    currentLsn: 1n,
  };
  const synchronousState = () => {
    if (fault !== null) throw fault;
    return state;
  };
  await using main = await aServerInMemory({}, { replication: { synchronousState, standbySignal: () => true } });
  main.outside.seeDatabase('writable');
  const { context } = main;
  await watchDurability(context);
  expect(context.memory).toMatchObject({ synchronous: state, stalledSinceMs: null, heldCommit: null });
  fault = new Fault('DATABASE_DOWN', 'It is away.');
  await watchDurability(context);
  expect(context.memory.synchronous).toEqual(state);
  fault = new TypeError('A bug in the program.');
  await expect(watchDurability(context)).rejects.toThrow('A bug in the program.');
});
