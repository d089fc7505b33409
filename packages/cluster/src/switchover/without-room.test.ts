/** Role changes from a main whose disk is full (docs/safety.md#cannot-save). */
import { expect, test, vi } from 'vitest';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { noRoomOf, watchRoom } from '../observing/watch-room.ts';
import { ownReadiness } from '../readiness/read-readiness.ts';
import { lastOperation, twoServersInMemory } from '../testing/two-servers.ts';
import { handOver } from './hand-over.ts';
import { switchOver } from './switch-over.ts';

const FULL = { disk: 'data', temporaryBytes: 0 };
const why = { sentence: 'It is full.' };

async function aFullMain() {
  const disk: { full: object | null } = { full: FULL };
  const two = await twoServersInMemory({ main: { findFullDisk: () => disk.full } });
  await watchRoom(two.main.context);
  return Object.assign(two, { disk });
}

test('the lack of room lasts from the first failed probe to the last, and ends with one that passes', async () => {
  await using two = await aFullMain();
  const { context, clock, outside } = two.main;
  clock.pass(5_000);
  await watchRoom(context);
  const found = noRoomOf(context);
  clock.pass(5_000);
  expect([found?.forMs, noRoomOf(context)]).toEqual([expect.closeTo(5_000, -2), found]);
  // A dead PostgreSQL has its own rules.
  outside.seeDatabase('down');
  await watchRoom(context);
  expect([noRoomOf(context), context.memory.noRoom]).toMatchObject([undefined, FULL]);
  outside.seeDatabase('recovery');
  two.disk.full = null;
  context.memory.hasHandOverFailed = true;
  await watchRoom(context);
  expect(context.memory).toMatchObject({ noRoom: null, hasHandOverFailed: false });
});

test('main is in recovery before the candidate is asked, and names the end of its WAL', async () => {
  await using two = await aFullMain();
  const { main, second, said } = two;
  await handOver(main.context, 2, why, true);
  await main.clock.runFor(10_000);
  expect(lastOperation(main)).toMatchObject({
    kind: 'hand_over',
    state: 'completed',
    reason: "Node 1's disk is full.",
  });
  expect(main.calls.filter((call) => /fence|checkpoint|stop|prepare/.test(call))).toEqual([
    'replication.fence',
    'prepare 2',
  ]);
  expect(said[0]?.body).toMatchObject({ kind: 'automatic_failover', last_lsn: '0/3000028' });
  expect(two.copied.events.at(-1)).toMatchObject({ type: 'failover_completed', details: { was_handed_over: true } });
  expect([two.everBothWrote, second.context.roles.view().writesAllowed]).toEqual([false, true]);
});

test('nothing begins if somebody has freed space since the last probe', async () => {
  await using two = await aFullMain();
  two.disk.full = null;
  await handOver(two.main.context, 2, why, true);
  expect(two.main.operations.size).toBe(0);
});

test('main is not shut if the candidate does not get its WAL', async () => {
  await using two = await aFullMain();
  const { main } = two;
  main.outside.positions = { ...main.outside.positions, senders: [] };
  await handOver(main.context, 2, why, true);
  await main.clock.runFor(10_000);
  expect(lastOperation(main)).toMatchObject({ state: 'rolled_back', outcome: expect.stringContaining('last WAL') });
  expect([main.calls.includes('replication.fence'), main.context.roles.view().writesAllowed]).toEqual([false, true]);
  // If it crashes later, it has crashed by itself.
  await watchRoom(main.context);
  expect(noRoomOf(main.context)?.hasHandOverFailed).toBe(false);
});

test('if the fence ends PostgreSQL, the candidate takes over once its last process is gone', async () => {
  await using two = await aFullMain();
  const { main, second, said } = two;
  let living = 1;
  Object.assign(main.context.postgresControl, { livingProcesses: async () => living });
  main.takesMs['replication.endOfWal'] = Infinity;
  await handOver(main.context, 2, why, true);
  await main.clock.runFor(1_000);
  Object.assign(main.outside.database, { state: 'down', refused: true });
  await main.clock.runFor(1_000);
  expect(said).toEqual([]);
  living = 0;
  await main.clock.runFor(10_000);
  expect([lastOperation(main)?.state, second.context.roles.view().writesAllowed]).toEqual(['completed', true]);
});

test.each([
  ['reports its end in recovery', false, 0],
  ['ends at the fence', true, 1],
])('skips invoice numbers only if a commit may be missing: PostgreSQL %s', async (_, ends, skips) => {
  await using two = await aFullMain();
  const { main, second, copied } = two;
  const skipInvoiceNumbers = vi.fn(() => Promise.resolve());
  const listEvents = ({ type }: { type: string }) =>
    Promise.resolve({ events: copied.events.filter((event) => event.type === type) });
  Object.assign(second.context.rows, { listEvents, skipInvoiceNumbers });
  copied.config = { ...copied.config, settings: defaultClusterSettings };
  Object.assign(main.context.postgresControl, { livingProcesses: async () => 0 });
  if (ends) main.takesMs['replication.endOfWal'] = Infinity;
  await handOver(main.context, 2, why, true);
  await main.clock.runFor(1_000);
  if (ends) Object.assign(main.outside.database, { state: 'down', refused: true });
  await main.clock.runFor(10_000);
  expect(skipInvoiceNumbers).toHaveBeenCalledTimes(skips);
  // The pause after a failover begins in both cases.
  expect(second.context.nodeFile.get().membership?.last_failover).toMatchObject({ acknowledged: false });
});

test('a switchover is rolled back, and holds no lock, if PostgreSQL ends before its WAL has arrived', async () => {
  await using two = await aFullMain();
  const { main } = two;
  await switchOver(main.context, { mode: 'switchover' }, 'rania');
  main.outside.positions = { ...main.outside.positions, senders: [] };
  await main.clock.runFor(1_000);
  Object.assign(main.outside.database, { state: 'down', refused: true });
  await main.clock.runFor(2_000);
  expect([lastOperation(main)?.state, main.context.lock.running()]).toEqual(['rolled_back', null]);
  expect(main.calls).not.toContain('start');
});

test("an admin's switchover neither runs a checkpoint nor stops PostgreSQL", async () => {
  await using two = await aFullMain();
  const { main, second } = two;
  await switchOver(main.context, { mode: 'switchover' }, 'rania');
  await main.clock.runFor(10_000);
  expect(lastOperation(main)).toMatchObject({ kind: 'switchover', state: 'completed' });
  expect(main.calls.filter((call) => /fence|checkpoint|stop|demote/.test(call))).toEqual(['replication.fence']);
  expect(second.context.roles.view().writesAllowed).toBe(true);
});

test('a switchover that fails does not promote a main without room, which would end PostgreSQL', async () => {
  await using two = await aFullMain();
  const { main } = two;
  await switchOver(main.context, { mode: 'switchover' }, 'rania');
  main.context.database.onChange(() => Object.assign(main.members.get(2) ?? {}, { askMs: Infinity }));
  await main.clock.runFor(30_000);
  expect([lastOperation(main)?.state, main.outside.database.state]).toEqual(['rolled_back', 'recovery']);
  expect(main.context.memory.hasHandOverFailed).toBe(true);
});

test('a switchover that fails starts a PostgreSQL that it has stopped, although one probe has found no room', async () => {
  await using two = await twoServersInMemory();
  const { main } = two;
  await switchOver(main.context, { mode: 'switchover' }, 'rania');
  const stopWatching = main.context.database.onChange(() => {
    stopWatching();
    Object.assign(main.context.memory, { noRoom: { ...FULL, sinceMs: 0, seenMs: 0 } });
    Object.assign(main.members.get(2) ?? {}, { askMs: Infinity });
  });
  await main.clock.runFor(30_000);
  expect([lastOperation(main)?.state, main.outside.database.state]).toEqual(['rolled_back', 'writable']);
});

test('no client is ended for a fence that PostgreSQL would refuse, and the page says why', async () => {
  const refusals = [{ code: 'RESTART_AFTER_CRASH_OFF', sentence: 'Set it to on.' }];
  await using two = await twoServersInMemory({
    main: { findFullDisk: () => FULL, checkForShutdown: () => ({ refusals }) },
  });
  const { context, operations } = two.main;
  Object.assign(context.memory, { decision: { rules: [90], ...why } });
  await handOver(context, 2, why, true);
  expect([operations.size, ownReadiness(context).full_disk]).toMatchObject([
    0,
    { name: 'data', why: { sentence: 'Set it to on.' } },
  ]);
});

test('a refusal that only concerns a planned change does not keep a full main from handing over', async () => {
  const refusals = [{ code: 'PREPARED_TRANSACTIONS', sentence: 'End them.' }];
  await using two = await twoServersInMemory({
    main: { findFullDisk: () => FULL, checkForShutdown: () => ({ refusals }) },
  });
  await handOver(two.main.context, 2, why, true);
  expect([...two.main.operations.values()]).toMatchObject([{ kind: 'hand_over' }]);
});
