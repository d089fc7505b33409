/** Tests when a main whose PostgreSQL has died lets another server be main (docs/safety.md#database-down). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { expect, test } from 'vitest';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { lastOperation, twoServersInMemory } from '../testing/two-servers.ts';
import { handOver, handOverRun } from './hand-over.ts';

const operation = { id: 'a3f0c1de-0000-4000-8000-000000000009', actor: 'system', reason: null } as unknown as Operation;
const { steps } = handOverRun(2);

/** Creates a main whose PostgreSQL has died. `living()`: how many of its processes still run. */
async function aDeadMain(living: () => number) {
  const main = await aServerInMemory();
  const { context, outside, members, clock, calls } = main;
  Object.assign(context, { postgresControl: { kind: null, livingProcesses: async () => living() } });
  Object.assign(members.get(2) ?? {}, { answers: { prepare: () => ({ ready: true, reasons: [] }) } });
  outside.seeDatabase('down');
  await steps.shut_gate?.(context, operation, clock.timeout(5_000));
  const run = () => steps.hand_over?.(context, operation, clock.timeout(10_000));
  return { main, run, isAsked: () => calls.includes('prepare 2') };
}

test('safety.md#database-down: nobody takes over while a process of the dead PostgreSQL may still commit', async () => {
  let left = 20;
  const { main, run, isAsked } = await aDeadMain(() => {
    if (left > 0) expect(isAsked()).toBe(false);
    return left--;
  });
  await using _ = main;
  await run();
  expect([left, isAsked()]).toEqual([-1, true]);
});

test('safety.md#database-down: nobody takes over if PostgreSQL takes writes again, or if its processes do not end', async () => {
  const back = await aDeadMain(() => 1);
  await using _back = back.main;
  back.main.outside.seeDatabase('writable');
  await expect(back.run()).rejects.toMatchObject({ code: 'BLOCKED' });
  const stuck = await aDeadMain(() => 1);
  await using _stuck = stuck.main;
  await expect(stuck.run()).rejects.toThrow('time limit');
  expect([back.isAsked(), stuck.isAsked()]).toEqual([false, false]);
});

test('a hand-over that has just failed is not begun ten times a second', async () => {
  await using main = await aServerInMemory();
  const { context, clock, operations, outside } = main;
  outside.seeDatabase('down');
  context.memory.handOverFailedMs = outside.bootMs;
  await handOver(context, 2, { sentence: 'It is dead.' });
  expect(operations.size).toBe(0);
  clock.pass(5_000);
  await handOver(context, 2, { sentence: 'It is dead.' });
  expect(operations.size).toBe(1);
});

test('safety.md#database-down: a main whose PostgreSQL is dead makes its secondary main, and waits for it', async () => {
  await using two = await twoServersInMemory();
  const { main, second, said, copied } = two;
  Object.assign(main.outside.database, { sentence: 'Its disk is gone.' });
  main.outside.seeDatabase('down');
  await handOver(main.context, 2, { sentence: 'It is dead.' });
  await main.clock.runFor(10_000);
  const { id, ...ended } = lastOperation(main) ?? {};
  expect(ended).toMatchObject({
    kind: 'hand_over',
    state: 'completed',
    actor: 'automatic failover',
    reason: 'Its disk is gone.',
    outcome: '"Node 2" is the main server.',
    granted: true,
    from_node_id: 1,
    to_node_id: 2,
  });
  const taken = { id, kind: 'automatic_failover', state: 'completed', from_node_id: 1, to_node_id: 2 };
  expect(lastOperation(second)).toMatchObject({ ...taken, replaces: { heard_at: null } });
  const order = { operation_id: id, stage: 'take_over', kind: 'automatic_failover', last_lsn: null };
  expect(said.slice(0, 2)).toMatchObject([
    { name: 'prepare', body: order },
    { name: 'grant', body: { operation_id: id } },
  ]);
  const details = { operation_id: id };
  const { journal, membership } = main.context.nodeFile.get();
  expect(journal).toMatchObject([{ type: 'failover_started', severity: 'critical', details }]);
  expect(journal[0]?.message).toContain('Its disk is gone.');
  expect(copied.events).toMatchObject([{ type: 'node_offline' }, { type: 'failover_completed', details }]);
  expect([membership?.main_node_id, second.context.roles.view().writesAllowed]).toEqual([2, true]);
  expect(second.context.nodeFile.get().membership?.last_failover).not.toBeNull();
  // The position that the candidate knew of main may be old.
  expect(second.calls).toContain('peerStatus 1');
});

test('a main that cannot hand over tells why, and tries it again after 5 s', async () => {
  await using two = await twoServersInMemory();
  const { main } = two;
  Object.assign(main.members.get(2) ?? {}, { askMs: Infinity });
  main.outside.seeDatabase('recovery');
  await handOver(main.context, 2, { sentence: 'It has lost WAL.' });
  await main.clock.runFor(10_500);
  expect(lastOperation(main)).toMatchObject({ state: 'rolled_back', reason: 'It has lost WAL.' });
  const { journal } = main.context.nodeFile.get();
  expect(journal.map(({ type }) => type)).toEqual(['failover_started', 'switchover_failed']);
  expect(journal[0]?.message).toMatch(/^It has lost WAL\. /);
  expect(main.context.roles.view().gateShutBy).toBeNull();
  await handOver(main.context, 2, { sentence: 'It has lost WAL.' });
  expect(main.operations.size).toBe(1);
  await main.clock.runFor(5_000);
  await handOver(main.context, 2, { sentence: 'It has lost WAL.' });
  expect(main.operations.size).toBe(2);
});

test('safety.md#database-down: a PostgreSQL that has started again in recovery takes no writes, so its processes do not matter', async () => {
  for (const [living, state] of [
    [5, 'recovery'],
    [null, 'down'],
  ] as const) {
    const { main, run, isAsked } = await aDeadMain(() => living as number);
    await using _ = main;
    main.outside.seeDatabase(state);
    await run();
    expect(isAsked()).toBe(true);
  }
});

test.each([
  ['hand_over', 75, 'rolled_back', 1],
  ['await_new_main', 180, 'completed', 2],
] as const)(
  'safety.md#grant: a hand-over goes on after a restart of the panel only if the grant was given (%s)',
  async (name, atMs, state, mainNodeId) => {
    await using two = await twoServersInMemory();
    const { main } = two;
    main.outside.seeDatabase('down');
    await handOver(main.context, 2, { sentence: 'It is dead.' });
    await main.clock.runFor(atMs);
    expect(lastOperation(main)?.phases.find((phase) => phase.state === 'running')?.name).toBe(name);
    await two.restart(main);
    await main.clock.runFor(30_000);
    expect([lastOperation(main)?.state, main.context.nodeFile.get().membership?.main_node_id]).toEqual([
      state,
      mainNodeId,
    ]);
    // Its PostgreSQL is dead, so nothing starts or promotes it.
    expect(main.calls).not.toContain('start');
  },
);

test('nobody hands over to a server that is no member any more', async () => {
  await using main = await aServerInMemory();
  main.outside.seeDatabase('down');
  await expect(handOver(main.context, 9, { sentence: 'It is dead.' })).rejects.toMatchObject({ code: 'NODE_UNKNOWN' });
});
