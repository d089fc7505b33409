/** Tests when main lets a candidate promote itself (docs/safety.md#grant). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { expect, test } from 'vitest';
import type { MainsHandover } from '../ports/handover-schema.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { answerGrant } from './answer-grant.ts';
import { rollbackSteps } from './rollback-steps.ts';

const id = 'a3f0c1de-0000-4000-8000-000000000009';
const shutting = {
  operation_id: id,
  candidate_node_id: 2,
  term: 1,
  own_timeline: 1,
  good_until: null,
  side: 'main' as const,
  state: 'shutting' as const,
  way: 'stop' as const,
};
const question = { operation_id: id, candidate_node_id: 2, term: 1, received_lsn: '0/3000028' };

/** Creates a main that has ended its writes with a checkpoint at 0/3000000. */
async function aShutMain(handover: MainsHandover = shutting) {
  const main = await aServerInMemory({ handover });
  main.context.memory.handover.end = { operationId: id, lastLsn: '0/3000000', isCheckpoint: true };
  return main;
}

test('safety.md#grant: the grant is on disk before it is sent, and a repeated question does not make it longer', async () => {
  await using main = await aShutMain();
  const { context, clock, calls, outside } = main;
  expect(await answerGrant(context, question, 2)).toMatchObject({ granted: true, valid_ms: 10_000 });
  expect(calls).toEqual(['node.json']);
  const granted = context.nodeFile.get().membership?.handover;
  // The candidate counts from its question. So main waits longer than the candidate may promote itself.
  const untilMs = outside.bootMs + 12_000;
  expect(granted).toMatchObject({ state: 'granted', good_until: { boot_id: 'this-boot', boot_ms: untilMs } });
  clock.pass(9_000);
  expect(await answerGrant(context, question, 2)).toMatchObject({ granted: true });
  expect(context.nodeFile.get().membership?.handover).toEqual(granted);
  clock.pass(1_000);
  expect(await answerGrant(context, question, 2)).toMatchObject({ granted: false, reason: 'The grant has run out.' });
});

// In going back, and on a full disk that ends PostgreSQL, the candidate reaches a position that is not the end of main's WAL.
test.for([true, false])(
  'safety.md#confirmed-writes: waiters succeed at the grant only with all WAL (%s)',
  async (isEndOfWal) => {
    await using main = await aShutMain();
    const { handover } = main.context.memory;
    handover.end = { operationId: id, lastLsn: '0/3000000', isCheckpoint: true, isEndOfWal };
    await answerGrant(main.context, { ...question, received_lsn: '0/3000000' }, 2);
    expect(handover.hasGivenAllWal).toBe(false);
    await answerGrant(main.context, question, 2);
    expect(handover.hasGivenAllWal).toBe(isEndOfWal);
  },
);

test.each([
  ['another server asks in its name', {}, 3],
  ['it is not the candidate of this change', { candidate_node_id: 3 }, 3],
  ['it asks for another change', { operation_id: 'a3f0c1de-0000-4000-8000-000000000008' }, 2],
  ['it knows another term', { term: 2 }, 2],
  ['it has all but the last record', { received_lsn: '0/3000000' }, 2],
])('safety.md#grant: nobody may promote itself if %s', async (_, change, callerNodeId) => {
  await using main = await aShutMain();
  expect(await answerGrant(main.context, { ...question, ...change }, callerNodeId)).toMatchObject({ granted: false });
  expect(main.context.nodeFile.get().membership?.handover).toEqual(shutting);
});

test('safety.md#grant: nobody may promote itself beside a main that may write', async () => {
  await using main = await aShutMain();
  main.outside.seeDatabase('writable');
  expect(await answerGrant(main.context, question, 2)).toMatchObject({ granted: false });
  await using rolledBack = await aShutMain({ ...shutting, state: 'rolled_back' });
  expect(await answerGrant(rolledBack.context, question, 2)).toMatchObject({ granted: false });
  await using early = await aShutMain();
  early.context.memory.handover.end = null;
  expect(await answerGrant(early.context, question, 2)).toMatchObject({ granted: false });
  // A dead PostgreSQL tells no end.
  await using dead = await aShutMain({ ...shutting, way: 'dead' });
  dead.context.memory.handover.end = null;
  expect(await answerGrant(dead.context, { ...question, received_lsn: '0/0' }, 2)).toMatchObject({ granted: true });
});

test('safety.md#grant: a view from before the demotion refuses nothing, and a dead main gets no second look', async () => {
  const ask = async (way: MainsHandover['way']) => {
    await using main = await aShutMain({ ...shutting, way });
    const { context, outside } = main;
    if (way === 'dead') context.memory.handover.end = null;
    outside.seeDatabase('writable');
    const look = () => {
      outside.seeDatabase('recovery');
      return Promise.resolve(outside.database);
    };
    return await answerGrant({ ...context, database: { ...context.database, look } }, question, 2);
  };
  expect(await ask('demote')).toMatchObject({ granted: true });
  expect(await ask('dead')).toMatchObject({ granted: false, reason: 'The database still takes writes.' });
});

test('safety.md#grant: the grant waits for no look at a database that is known to be shut', async () => {
  await using main = await aShutMain();
  const database = { ...main.context.database, look: () => Promise.reject(new Error('looked')) };
  expect(await answerGrant({ ...main.context, database }, question, 2)).toMatchObject({ granted: true });
});

test.each(['grant', 'withdraw'])(
  'safety.md#grant: main never lets a candidate promote itself and rolls the change back too (%s comes first)',
  async (first) => {
    await using main = await aShutMain();
    const { context, clock } = main;
    const grant = async () => (await answerGrant(context, question, 2)).granted;
    const withdraw = () => rollbackSteps.withdraw?.(context, { id } as Operation, clock.timeout(60_000));
    const begun =
      first === 'grant' ? { grant: grant(), withdraw: withdraw() } : { withdraw: withdraw(), grant: grant() };
    const [granted, withdrawn] = await Promise.allSettled([begun.grant, begun.withdraw]);
    const isWithdrawn = withdrawn.status === 'fulfilled';
    expect(granted).toMatchObject({ value: !isWithdrawn });
    expect(isWithdrawn).toBe(first === 'withdraw');
  },
);

test('safety.md#grant: a demoted main ends without a checkpoint, so its last LSN is enough', async () => {
  await using main = await aShutMain({ ...shutting, way: 'demote' });
  main.context.memory.handover.end = { operationId: id, lastLsn: '0/3000000', isCheckpoint: false };
  const ask = (received_lsn: string) => answerGrant(main.context, { ...question, received_lsn }, 2);
  expect(await ask('0/2FFFFFF')).toMatchObject({ granted: false });
  expect(await ask('0/3000000')).toMatchObject({ granted: true });
});

test('safety.md#grant: main repeats no grant from the moment at which the candidate’s own time has ended', async () => {
  // Main answers at 100 010 ms. It waits 2 s longer than the candidate may promote itself.
  for (const untilMs of [102_010, 102_011]) {
    const good_until = { boot_id: 'this-boot', boot_ms: untilMs };
    await using main = await aShutMain({ ...shutting, state: 'granted', good_until });
    expect((await answerGrant(main.context, question, 2)).granted).toBe(untilMs > 102_010);
  }
});

test.each([
  ['before the grant', false, ['leaving', 'as_former_main']],
  ['after the grant', true, [undefined, undefined]],
])('safety.md#shutdown: the grant announces a shutdown %s only with its record', async (_, isLate, expected) => {
  await using main = await aShutMain();
  const { context } = main;
  Object.assign(context.own, { startId: 'leaving' });
  if (isLate) await answerGrant(context, question, 2);
  context.memory.shutdown = { isDeparting: true, heardBy: new Set() };
  const reply = await answerGrant(context, question, 2);
  expect([reply.departing_start_id, context.nodeFile.get().membership?.must_catch_up]).toEqual(expected);
});
