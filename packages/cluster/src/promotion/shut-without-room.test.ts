/** The failures of a fence on a full disk. `switchover/without-room.test.ts` has whole role changes. */
import { expect, test, vi } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { senderOfNode } from '../testing/seen-cluster.ts';
import { aServerInMemory, type OtherAnswers } from '../testing/server-in-memory.ts';
import { shutWithoutRoom } from './shut-without-room.ts';

async function aFullMain(replication: OtherAnswers['replication'] = {}) {
  const main = await aServerInMemory({}, { replication: { endOfWal: () => 2_000n, ...replication } });
  const { context, clock, outside } = main;
  outside.seeDatabase('writable');
  outside.positions = { ...outside.positions, currentLsn: 1_000n, senders: [senderOfNode(2)] };
  Object.assign(context.postgresControl, { livingProcesses: async () => 0 });
  /** Resolves with the result or with the fault. */
  const shut = async (): Promise<unknown> => {
    const ended = shutWithoutRoom(context, 2, context.ending).catch((error: unknown) => error);
    await clock.runFor(10_000);
    return ended;
  };
  return Object.assign(main, { shut });
}

test('a main that is in recovery already only names the end of its WAL, and then stops watching PostgreSQL', async () => {
  await using main = await aFullMain();
  const { context, clock, outside } = main;
  outside.seeDatabase('recovery');
  outside.positions = { ...outside.positions, senders: [] };
  expect(await main.shut()).toMatchObject({ lsn: 2_000n });
  expect(main.calls).not.toContain('replication.fence');
  using view = vi.spyOn(context.database, 'view');
  await clock.runFor(1_000);
  expect(view).not.toHaveBeenCalled();
});

test('a fence that fails while PostgreSQL lives does not count as shut', async () => {
  const fault = new Fault('HOST_FAULT', 'It still takes writes.');
  await using main = await aFullMain({ fence: () => Promise.reject(fault) });
  expect(await main.shut()).toBe(fault);
});

test('a PostgreSQL that ends before its WAL has arrived does not count as shut', async () => {
  await using main = await aFullMain();
  const { clock, outside } = main;
  outside.positions = { ...outside.positions, senders: [] };
  const shutting = shutWithoutRoom(main.context, 2, main.context.ending).catch((error: unknown) => error);
  await clock.runFor(1_000);
  Object.assign(outside.database, { state: 'down', refused: true });
  await clock.runFor(10_000);
  expect(await shutting).toBeInstanceOf(Fault);
});
