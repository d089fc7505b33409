/** Tests main's half of a planned change: after a grant nothing is rolled back, and before it everything is (docs/safety.md#grant). */
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { expect, test } from 'vitest';
import { changeMembership } from '../state/change-membership.ts';
import { supersededFence } from '../testing/old-main-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { LAST_LSN, twoServersInMemory } from '../testing/two-servers.ts';
import { answerDiscard } from './answer-discard.ts';
import { answerGrant } from './answer-grant.ts';
import { switchoverRun } from './switchover-main.ts';

const id = 'a3f0c1de-0000-4000-8000-000000000009';
const operation = { id, actor: 'admin', reason: null } as unknown as Operation;
const { steps } = switchoverRun({ candidateNodeId: 2, way: 'stop' });
const question = { operation_id: id, candidate_node_id: 2, term: 1, received_lsn: '0/3000028' };

/** Creates a main that has ended its writes for a planned change. Its candidate answers "prepare" with `prepare`. */
async function aShutMain(prepare: () => unknown = () => ({ ready: true, reasons: [] })) {
  const main = await aServerInMemory();
  const { context, outside, members, clock, calls } = main;
  outside.seeDatabase('writable');
  await steps.shut_gate?.(context, operation, clock.timeout(5_000));
  const begun = [...calls];
  outside.seeDatabase('recovery');
  context.memory.handover.end = { operationId: id, lastLsn: '0/3000000', isCheckpoint: true };
  Object.assign(members.get(2) ?? {}, { answers: { prepare } });
  return {
    main,
    begun,
    grant: () => answerGrant(context, question, 2),
    run: (name: 'hand_over' | 'await_grant') => steps[name]?.(context, operation, clock.timeout(10_000)),
    [Symbol.asyncDispose]: () => main[Symbol.asyncDispose](),
  };
}

test('safety.md#fail-safe: the next start is read-only, and node.json says why, before main shuts anything', async () => {
  await using shut = await aShutMain();
  expect(shut.begun).toEqual(['replication.positions', 'replication.writeStandbySignal', 'node.json']);
  const { context } = shut.main;
  expect(context.nodeFile.get().membership?.handover).toMatchObject({ state: 'shutting', candidate_node_id: 2 });
  expect(context.roles.view()).toMatchObject({ gateShutBy: 'handover', writesAllowed: false });
});

test('safety.md#grant: main goes on with a candidate that has the grant, although its answers are lost', async () => {
  await using shut = await aShutMain();
  Object.assign(shut.main.members.get(2) ?? {}, { answerMs: Infinity });
  const handedOver = shut.run('hand_over');
  await shut.main.clock.runFor(5_000);
  expect(await shut.grant()).toMatchObject({ granted: true });
  expect(await handedOver).toMatchObject({ granted: true });
  expect(await shut.run('await_grant')).toMatchObject({ granted: true });
});

test('safety.md#grant: a candidate that is main before its other answers arrive has ended the change, and not broken it', async () => {
  await using shut = await aShutMain(() => {
    throw new Fault('BLOCKED', 'This change is over.');
  });
  await changeMembership(shut.main.context, (now) => ({ ...now, handover: null, main_node_id: 2 }));
  expect(await shut.run('await_grant')).toMatchObject({ granted: true });
  await using other = await aShutMain(async () => {
    await changeMembership(other.main.context, (now) => ({ ...now, handover: null, main_node_id: 2 }));
    throw new Fault('BLOCKED', 'This change is over.');
  });
  expect(await other.run('hand_over')).toMatchObject({ granted: true });
});

test.each([
  ['refuses', 'hand_over', () => ({ ready: false, reasons: ['Its replay is paused.'] })],
  ['does not ask in time', 'await_grant', undefined],
] as const)(
  'safety.md#grant: after main has given up a candidate that %s, it grants nothing',
  async (_, name, prepare) => {
    await using shut = await aShutMain(prepare);
    await expect(shut.run(name)).rejects.toMatchObject({ code: 'BLOCKED' });
    expect(await shut.grant()).toMatchObject({ granted: false, reason: 'This switchover was rolled back.' });
  },
);

test('safety.md#grant: a main that does not know where its WAL ends hands nothing over', async () => {
  await using shut = await aShutMain();
  shut.main.context.memory.handover.end = null;
  await expect(shut.run('hand_over')).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(shut.main.calls).not.toContain('prepare 2');
});

test('a candidate that gives up is not waited for', async () => {
  await using shut = await aShutMain();
  const { context, outside } = shut.main;
  const fromMs = outside.bootMs;
  context.memory.handover.givenUp.set(id, 'Its replay is paused.');
  await expect(shut.run('await_grant')).rejects.toThrow('Its replay is paused.');
  expect(outside.bootMs - fromMs).toBeLessThan(1_000);
});

test('main tells its candidate the end of its WAL again after a lost answer, until the step ends', async () => {
  const orders: object[] = [];
  await using shut = await aShutMain(((order: object) => {
    orders.push(order);
    return orders.length < 3 ? new Promise(() => undefined) : { ready: true, reasons: [] };
  }) as never);
  const fromMs = shut.main.outside.bootMs;
  expect(await shut.run('hand_over')).not.toMatchObject({ granted: true });
  expect(orders).toHaveLength(3);
  expect(orders[2]).toMatchObject({ stage: 'take_over', last_lsn: '0/3000000', last_is_checkpoint: true });
  expect(shut.main.outside.bootMs - fromMs).toBeLessThan(4_500);
});

test('main does not tell the end of another change', async () => {
  await using shut = await aShutMain();
  const { end } = shut.main.context.memory.handover;
  if (end !== null) shut.main.context.memory.handover.end = { ...end, operationId: 'an earlier one' };
  await expect(shut.run('hand_over')).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(shut.main.calls).not.toContain('prepare 2');
});

test('main remembers where its WAL was when it shut its gate: its control file must not be older', async () => {
  await using two = await twoServersInMemory();
  const { context, clock, outside } = two.main;
  for (const way of ['stop', 'demote'] as const) {
    await switchoverRun({ candidateNodeId: 2, way }).steps.shut_gate?.(context, operation, clock.timeout(5_000));
    const lsn = way === 'stop' ? LAST_LSN + 0x28n : null;
    const shut = { operationId: id, atBootMs: outside.bootMs, lsn, timeline: 1, systemIdentifier: 'one' };
    expect(context.memory.handover.shut).toEqual(shut);
  }
});

test('a candidate that is not ready and gives no reason is not ready, and a long name breaks no request', async () => {
  const actors: string[] = [];
  await using shut = await aShutMain((({ actor }: { actor: string }) => {
    actors.push(actor);
    return { ready: false, reasons: [] };
  }) as never);
  const { context, clock } = shut.main;
  const byLongName = { ...operation, actor: 'r'.repeat(150) };
  const refused = steps.hand_over?.(context, byLongName, clock.timeout(10_000));
  await expect(refused).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(actors).toEqual(['r'.repeat(100)]);
});

test('main stops its wait for the candidate at the moment when this one says that it gives up', async () => {
  await using shut = await aShutMain();
  const { context, clock, outside } = shut.main;
  const fromMs = outside.bootMs;
  const ended = shut.run('await_grant')?.catch(messageOf);
  await clock.runFor(100);
  expect(await answerDiscard(context, { operation_id: id }, 2)).toMatchObject({ discarded: true, promoted: false });
  expect(await ended).toBe('The candidate gave it up.');
  expect(outside.bootMs - fromMs).toBeLessThan(200);
});

test('safety.md#terms: a main that a third server has replaced does not say that its candidate has the grant', async () => {
  await using shut = await aShutMain();
  await changeMembership(shut.main.context, (now) => ({ ...now, main_node_id: 3, fence: supersededFence }));
  await expect(shut.run('await_grant')).rejects.toMatchObject({ code: 'BLOCKED' });
});
