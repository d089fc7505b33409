/** Tests the steps with which a main takes its writes back after a failed change (docs/failover.md#switchover). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { expect, test } from 'vitest';
import type { MainsHandover } from '../ports/handover-schema.ts';
import { changeMembership } from '../state/change-membership.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { rollbackSteps } from './rollback-steps.ts';

type Choices = NonNullable<Parameters<typeof twoServersInMemory>[0]>;

const operation = {
  id: 'a3f0c1de-0000-4000-8000-000000000009',
  kind: 'switchover',
  actor: 'rania',
  reason: null,
  started_at: '2026-01-01T00:00:00.000Z',
} as Operation;

/** Creates a main that has stopped its PostgreSQL for a change, and has taken the change back. */
async function aStoppedMain(handover: Partial<MainsHandover> = {}, choices: Choices = {}) {
  const two = await twoServersInMemory(choices);
  const { main } = two;
  const state = {
    operation_id: operation.id,
    candidate_node_id: 2,
    term: 1,
    own_timeline: 1,
    good_until: null,
    side: 'main' as const,
    state: 'rolled_back' as const,
    way: 'stop' as const,
    ...handover,
  };
  await changeMembership(main.context, (now) => ({ ...now, handover: state }));
  main.context.roles.shutGate('handover');
  main.outside.seeDatabase('down');
  main.calls.length = 0;
  const run = (name: keyof typeof rollbackSteps, limitMs = 60_000) =>
    rollbackSteps[name]?.(main.context, operation, main.clock.timeout(limitMs));
  return { two, main, run };
}

const asked = ({ calls }: { calls: readonly string[] }) => calls.filter((name) => !name.startsWith('operationFiles'));

test('safety.md#grant: a main that has given the grant does not withdraw it by itself', async () => {
  const { two, main, run } = await aStoppedMain({ state: 'granted' });
  await using _ = two;
  await expect(run('withdraw')).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(main.calls).toEqual([]);
  expect(main.context.nodeFile.get().membership?.handover?.state).toBe('granted');
});

test('a main that rolls its change back tells its candidate, but does not wait for the answer', async () => {
  const { two, main, run } = await aStoppedMain({ state: 'shutting' });
  await using _ = two;
  Object.assign(main.members.get(2) ?? {}, { askMs: Infinity });
  const fromMs = main.outside.bootMs;
  await run('withdraw');
  expect(main.outside.bootMs - fromMs).toBeLessThan(100);
  expect(asked(main)).toEqual(['node.json', 'discard 2']);
  expect(main.context.nodeFile.get().membership?.handover?.state).toBe('rolled_back');
});

test('a PostgreSQL that still stops is ended, started once, and waited for', async () => {
  const { two, main, run } = await aStoppedMain();
  await using _ = two;
  const { context, clock, outside } = main;
  const start = async () => void main.calls.push('start');
  Object.assign(context.postgresControl, { start });
  const resumed = run('resume_database');
  await clock.runFor(5_000);
  expect(asked(main).filter((name) => name !== 'peerStatus 2')).toEqual(['endStop', 'start']);
  outside.seeDatabase('recovery');
  await resumed;
  expect(outside.database.state).toBe('writable');
});

test('a PostgreSQL that the panel cannot start is waited for, until the step ends', async () => {
  const { two, main, run } = await aStoppedMain({}, { control: null });
  await using _ = two;
  await expect(run('resume_database', 2_000)).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
  expect(main.calls).toEqual(['peerStatus 2']);
});

test('safety.md#fail-safe: a main that was never shut gets its standby.signal back, and is not promoted', async () => {
  const { two, main, run } = await aStoppedMain();
  await using _ = two;
  main.outside.seeDatabase('writable');
  expect(await run('resume_database')).toMatchObject({ skipped: true });
  expect(asked(main)).toEqual(['peerStatus 2', 'replication.writeStandbySignal']);
});

test('a main that was promoted again before a restart of its panel records that promotion', async () => {
  const { two, main, run } = await aStoppedMain();
  await using _ = two;
  main.outside.database = { ...main.outside.database, timeline: 2 };
  main.outside.seeDatabase('writable');
  expect(await run('resume_database')).not.toMatchObject({ skipped: true });
  expect(main.context.nodeFile.get().membership?.promotions).toMatchObject([{ timeline: 2, node_id: 1 }]);
  expect(await run('record_promotion')).not.toMatchObject({ skipped: true });
  expect([...two.copied.promotions.values()]).toMatchObject([{ timeline: 2, node_id: 1 }]);
  expect(two.copied.events).toMatchObject([{ type: 'main_resumed', details: { operation_id: operation.id } }]);
});

test('a change that is over has nothing to roll back', async () => {
  const { two, main, run } = await aStoppedMain();
  await using _ = two;
  await changeMembership(main.context, (now) => ({ ...now, handover: null }));
  await run('withdraw');
  main.calls.length = 0;
  expect(await run('resume_database')).toMatchObject({ skipped: true });
  expect(await run('record_promotion')).toMatchObject({ skipped: true });
  expect(main.calls).toEqual([]);
});

test('a main that was replaced while its PostgreSQL was stopped for a change starts it again, to follow the new main', async () => {
  const { two, main, run } = await aStoppedMain();
  await using _ = two;
  await changeMembership(main.context, (now) => ({ ...now, handover: null, main_node_id: 2 }));
  expect(await run('resume_database')).toMatchObject({ skipped: true });
  expect(main.context.database.view().state).toBe('recovery');
});

const promotion = {
  promotion_id: 'a3f0c1de-0000-4000-8000-000000000001',
  term: 1,
  timeline: 1,
  fork_lsn: '0/2000000',
  node_id: 1,
  at: '2026-01-01T00:00:00.000Z',
};

test.each([
  ['of an earlier change', { at: '2025-12-31T00:00:00.000Z' }, {}, true],
  ['of another server', { node_id: 2 }, {}, true],
  ['of a main that was replaced since', {}, { main_node_id: 2 }, true],
  ['of this change', {}, {}, false],
])('the way back records only a promotion of its own: one %s', async (_, change, membership, isSkipped) => {
  const { two, main, run } = await aStoppedMain();
  await using _two = two;
  main.outside.seeDatabase('writable');
  const promotions = [{ ...promotion, ...change }];
  await changeMembership(main.context, (now) => ({ ...now, ...membership, promotions }));
  expect((await run('record_promotion'))?.skipped ?? false).toBe(isSkipped);
  expect(two.copied.promotions.size).toBe(isSkipped ? 0 : 1);
});

test('safety.md#terms: a main whose writes were shut meanwhile is not promoted', async () => {
  const { two, main, run } = await aStoppedMain();
  await using _ = two;
  const fence = { kind: 'superseded', at: operation.started_at, reason: 'An admin says so.', term: 1 } as const;
  await changeMembership(main.context, (now) => ({ ...now, fence }));
  expect(await run('resume_database')).toMatchObject({ skipped: true });
  expect(main.calls).not.toContain('replication.promote');
});

test('safety.md#returned-main: a main that has lost WAL of its disk does not take writes again by itself', async () => {
  const { two, main, run } = await aStoppedMain();
  await using _ = two;
  const boot = { boot_id: 'an earlier one', boot_ms: 50_000 };
  await changeMembership(main.context, (now) => ({ ...now, own_end: { lsn: '0/9000000', boot } }));
  expect(await run('resume_database')).toMatchObject({ skipped: true });
  expect(main.calls).not.toContain('replication.promote');
});

test('the last step of the way back opens the gate, and forgets the change', async () => {
  const { two, main, run } = await aStoppedMain();
  await using _ = two;
  main.outside.seeDatabase('writable');
  await run('open_gate');
  expect(main.context.roles.view()).toMatchObject({ gateShutBy: null, writesAllowed: true });
  expect(main.context.nodeFile.get().membership?.handover).toBeNull();
});

test('a PostgreSQL that is starting by itself is not ended for another start', async () => {
  const { two, main, run } = await aStoppedMain();
  await using _ = two;
  main.outside.seeDatabase('starting');
  await expect(run('resume_database', 1_000)).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
  expect(main.calls).toEqual(['peerStatus 2']);
});
