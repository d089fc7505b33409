/** Tests what a server does between pg_promote and its first write as main (docs/safety.md#promotion). */
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test, vi } from 'vitest';
import { StepObsolete } from '../operations/run-plan.ts';
import { handleTerm } from '../peers/meet-term.ts';
import type { ClusterConfigRow } from '../ports/ports.ts';
import { reasonsInLog } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { withMain, withMembership } from '../state/membership.ts';
import { promoteAndSave } from './promote-database.ts';
import { completePromotion, recordPromotion } from './record-promotion.ts';

const operation = {
  id: 'a3f0c1de-0000-4000-8000-000000000009',
  kind: 'emergency_promotion',
  actor: 'admin',
  reason: null,
  started_at: '2026-01-01T00:00:00.000Z',
  from_node_id: 1,
  to_node_id: 2,
} as Operation;

const promotionOf = (timeline: number) => ({
  promotion_id: 'a3f0c1de-0000-4000-8000-000000000001',
  term: 2,
  timeline,
  fork_lsn: '0/3000000',
  node_id: 2,
  at: '2026-01-01T00:00:00.000Z',
});

const WRITE_RECORD = 'arbiter.writeDurability';

/** Creates node 2, which has taken term 2 and is to be main. `steps` says what it changes in PostgreSQL, in this order. */
async function aCandidate(
  promote: () => unknown = () => ({ timeline: 2, forkLsn: '0/3000000' }),
  other: Readonly<Record<string, (...given: never[]) => unknown>> = {},
) {
  const steps: string[] = [];
  const config: { row: Partial<ClusterConfigRow> | null } = { row: null };
  const events: ClusterEvent[] = [];
  const rows = {
    listPromotions: async () => [],
    readConfig: async () => config.row,
    listNodes: async () => [],
    insertPromotion: async () => undefined,
    appendEvents: async (more: ClusterEvent[]) => void events.push(...more),
    patchConfig: async ({ term }: { term: number }) => void steps.push(`record term ${String(term)}`),
  };
  const step = (name: string) => () =>
    void steps.push(`${name}${server.context.roles.view().writesAllowed ? ', too late' : ''}`);
  const server = await aServerInMemory(
    { node_id: 2, term: 2 },
    {
      rows: {
        transaction: (work: (given: typeof rows) => unknown) => work(rows),
        appendEvents: () => undefined,
        readConfig: () => config.row,
        listEvents: ({ type }: ClusterEvent) => ({
          events: [
            { details: { promotion_id: 'an earlier failover' } },
            ...events.filter((event) => event.type === type),
          ],
        }),
        skipInvoiceNumbers: () => undefined,
      },
      arbiter: { writeDurability: () => 6 },
      replication: {
        promote,
        timelineHistory: () => ({ timeline: 2, forks: [{ timeline: 1, left_at_lsn: '0/3000000' }] }),
        restoreAfterPromotion: step('let commits end'),
        clearStandbySource: step('forget the old main'),
        writeStandbySignal: step('standby.signal'),
        ...other,
      },
    },
  );
  return { server, steps, config };
}

test('docs/settings.md: a setting that main changed just before its loss is valid on the new main', async () => {
  const { server, config } = await aCandidate();
  await using _ = server;
  const { context, outside } = server;
  const clusterId = context.nodeFile.get().membership?.cluster_id;
  await promoteAndSave(context);
  outside.database = { ...outside.database, state: 'writable', timeline: 2 };
  const settings = { ...defaultClusterSettings, durability: 'sync' } as const;
  config.row = { ...(clusterId === undefined ? {} : { cluster_id: clusterId }), settings };
  await recordPromotion(context, operation, server.clock.timeout(60_000));
  expect(context.nodeFile.get().membership?.settings.durability).toBe('sync');
});

test('safety.md#promotion: no client writes before the promotion is recorded, and a crash leaves a read-only server', async () => {
  const { server, steps } = await aCandidate();
  await using _ = server;
  const { context, outside } = server;
  const promotion = await promoteAndSave(context);
  expect(context.nodeFile.get().membership).toMatchObject({ main_node_id: 2, promotions: [promotion] });
  expect(context.roles.view().gateShutBy).toBe('promotion');
  outside.database = { ...outside.database, state: 'writable', timeline: 2 };
  await recordPromotion(context, operation, server.clock.timeout(60_000));
  expect(steps).toEqual(['record term 2', 'let commits end', 'forget the old main', 'standby.signal']);
  expect(context.roles.view().gateShutBy).toBeNull();
});

test('safety.md#promotions: neither the row of a promotion nor the gate waits for the arbiter', async () => {
  const { server, steps } = await aCandidate(undefined, { synchronousState: () => ({ names: '', nodeIds: [] }) });
  await using _ = server;
  const { context, outside } = server;
  outside.arbiter = arbiterWith({}, { main: null });
  context.memory.lease = { leaseId: '7', term: 2, ttlMs: 10_000, renewedMs: outside.bootMs, lost: false };
  const promotion = await promoteAndSave(context);
  context.arbiter.read = () => Promise.reject(new Fault('ARBITER_AWAY', 'The arbiter does not answer.'));
  await completePromotion(context, promotion, operation);
  // Without the row, a secondary that restarts now takes the new timeline for its own.
  expect(steps[0]).toBe('record term 2');
  expect(context.roles.view().gateShutBy).toBeNull();
});

test('safety.md#lease: a server whose guard ended its promotion does not begin another one without a lease', async () => {
  const { server } = await aCandidate();
  await using _ = server;
  const { context, outside, calls } = server;
  outside.arbiter = arbiterWith({}, { main: null });
  context.memory.lease = { leaseId: '7', term: 2, ttlMs: 10_000, renewedMs: outside.bootMs - 60_000, lost: false };
  await expect(promoteAndSave(context)).rejects.toBeInstanceOf(StepObsolete);
  expect(calls).not.toContain('replication.promote');
});

test('safety.md#durability: a main without a lease does not acknowledge alone, because the arbiter still names its standby', async () => {
  const waitsFor: unknown[] = [];
  const restoreAfterPromotion = (nodeIds: unknown) => void waitsFor.push(nodeIds);
  for (const holdsLease of [false, true]) {
    const synchronousState = () => ({ names: 'node_3', nodeIds: [3] });
    const { server } = await aCandidate(undefined, {
      restoreAfterPromotion,
      synchronousState,
      probeCommitWait: () => true,
    });
    await using _ = server;
    const { context, outside } = server;
    outside.arbiter = arbiterWith({});
    const lease = { leaseId: '7', term: 2, ttlMs: 10_000, renewedMs: outside.bootMs, lost: !holdsLease };
    context.memory.lease = lease;
    const durability = { state: 'sync' as const, node_ids: [2, 3], since: '2026-01-01T00:00:00.000Z' };
    await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, main_node_id: 2, durability })));
    await completePromotion(context, promotionOf(2), operation);
    // A main that waits for its standbys must not say that it writes alone.
    expect(context.nodeFile.get().membership?.durability?.state).toBe(holdsLease ? 'async' : 'sync');
  }
  expect(waitsFor).toEqual([[3], []]);
});

test('safety.md#durability: a new main says that it goes on alone before it acknowledges anything alone', async () => {
  const saidBefore: unknown[] = [];
  const durability = { state: 'sync' as const, node_ids: [2], since: '2026-01-01T00:00:00.000Z' };
  const record = { state: 'sync' as const, nodeIds: [2], since: durability.since };
  const { server } = await aCandidate(undefined, {
    restoreAfterPromotion: () => {
      saidBefore.push(server.context.nodeFile.get().membership?.durability?.state, server.calls.includes(WRITE_RECORD));
    },
  });
  await using _ = server;
  const { context, outside } = server;
  outside.arbiter = arbiterWith({}, { durability: { record, modRevision: 5 } });
  context.memory.lease = { leaseId: '7', term: 2, ttlMs: 10_000, renewedMs: outside.bootMs, lost: false };
  await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, main_node_id: 2, durability })));
  await completePromotion(context, promotionOf(2), operation);
  expect(saidBefore).toEqual(['async', true]);
});

test('safety.md#terms: a server that meets a newer main during pg_promote does not become a second one', async () => {
  const { server } = await aCandidate(async () => {
    await handleTerm(server.context, { term: 3, mainNodeId: 3, saidBy: '"Node 3"', speakerIsMain: true });
    return { timeline: 2, forkLsn: '0/3000000' };
  });
  await using _ = server;
  await expect(promoteAndSave(server.context)).rejects.toBeInstanceOf(StepObsolete);
  expect(server.context.nodeFile.get().membership).toMatchObject({ main_node_id: 3, promotions: [] });
  expect(server.context.roles.view().writesAllowed).toBe(false);
});

test('safety.md#terms: a server that meets a newer main while it writes its promotion to a slow disk does not become a second one', async () => {
  let met: Promise<unknown> = Promise.resolve();
  const { server } = await aCandidate(() => {
    met = handleTerm(server.context, { term: 3, mainNodeId: 3, saidBy: '"Node 3"', speakerIsMain: true });
    return { timeline: 2, forkLsn: '0/3000000' };
  });
  await using _ = server;
  await expect(promoteAndSave(server.context)).rejects.toBeInstanceOf(StepObsolete);
  await met;
  expect(server.context.nodeFile.get().membership).toMatchObject({ main_node_id: 3, promotions: [] });
  expect(server.context.roles.view().writesAllowed).toBe(false);
});

test('safety.md#lease: a main that takes its lease again while it is promoted has a higher term, and goes on', async () => {
  const { server } = await aCandidate(async () => {
    await server.context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, term: 3 })));
    return { timeline: 2, forkLsn: '0/3000000' };
  });
  await using _ = server;
  await server.context.nodeFile.update((file) => withMembership(file, (now) => withMain(now, 2, 2)));
  expect(await promoteAndSave(server.context)).toMatchObject({ term: 3, node_id: 2 });
});

test('safety.md#terms: a promotion that a crash has ended is not begun again beside a newer main', async () => {
  let begun = 0;
  const { server } = await aCandidate(async () => {
    begun += 1;
    if (begun > 1) return { timeline: 2, forkLsn: '0/3000000' };
    await handleTerm(server.context, { term: 3, mainNodeId: 3, saidBy: '"Node 3"', speakerIsMain: true });
    throw new Fault('DATABASE_DOWN', 'PostgreSQL was killed.');
  });
  await using _ = server;
  await expect(promoteAndSave(server.context)).rejects.toBeInstanceOf(StepObsolete);
  expect(begun).toBe(1);
  expect(server.calls).toContain('replication.cancelPromotion');
});

test('safety.md#terms: an admin who chose this server and then another one gets the other one alone', async () => {
  const { server } = await aCandidate();
  await using _ = server;
  // Both promotions have the same term. The panel was away, and has heard of the other main before it goes on.
  await server.context.nodeFile.update((file) => withMembership(file, (now) => withMain(now, 3, 2)));
  await expect(promoteAndSave(server.context)).rejects.toBeInstanceOf(StepObsolete);
  expect(server.calls).not.toContain('replication.promote');
});

test('safety.md#fail-safe: a main that crashes before its promotion is recorded is not promoted again unasked', async () => {
  const { server, steps } = await aCandidate();
  await using _ = server;
  const { context, outside, calls, clock } = server;
  await promoteAndSave(context);
  calls.length = 0;
  outside.database = { ...outside.database, state: 'down', sentence: 'PostgreSQL was killed.' };
  const recorded = recordPromotion(context, operation, clock.timeout(60_000));
  await expect(recorded).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
  outside.seeDatabase('recovery');
  await expect(recordPromotion(context, operation, clock.timeout(60_000))).rejects.toBeInstanceOf(StepObsolete);
  expect([calls.includes('replication.promote'), steps]).toEqual([false, []]);
});

test('safety.md#promotion: a promotion that PostgreSQL has begun is waited for, however often the connection is lost', async () => {
  let lost = 0;
  const { server } = await aCandidate(() => {
    lost += 1;
    if (lost < 4) throw new Fault('DATABASE_DOWN', 'The connection was closed.');
    return { timeline: 2, forkLsn: '0/3000000' };
  });
  await using _ = server;
  expect(await promoteAndSave(server.context)).toMatchObject({ timeline: 2, node_id: 2, term: 2 });
});

test('safety.md#promotion: a database that was shut again before it was recorded is not recorded as main', async () => {
  const { server, steps } = await aCandidate();
  await using _ = server;
  await promoteAndSave(server.context);
  server.outside.seeDatabase('recovery');
  const recorded = recordPromotion(server.context, operation, server.clock.timeout(60_000));
  await expect(recorded).rejects.toBeInstanceOf(StepObsolete);
  expect(steps).toEqual([]);
});

test('safety.md#fail-safe: the promotion ends if PostgreSQL stops before it is recorded, so that it can be started again', async () => {
  const { server } = await aCandidate();
  await using _ = server;
  const { context, outside, clock } = server;
  await promoteAndSave(context);
  outside.database = { ...outside.database, state: 'down', refused: true };
  await expect(recordPromotion(context, operation, clock.timeout(60_000))).rejects.toBeInstanceOf(StepObsolete);
});

test.each([
  ['system', [1]],
  ['admin', []],
])('with sync and no arbiter, commits after a promotion by %s wait for the standbys %j', async (actor, nodeIds) => {
  const restoreAfterPromotion = vi.fn<(nodeIds: number[]) => void>();
  const synchronousState = () => ({ nodeIds: [1] });
  const { server } = await aCandidate(undefined, { restoreAfterPromotion, synchronousState });
  await using _ = server;
  const { context } = server;
  const settings = { ...defaultClusterSettings, durability: 'sync' } as const;
  await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, settings })));
  await completePromotion(context, await promoteAndSave(context), { ...operation, kind: 'resume_main', actor });
  expect(restoreAfterPromotion.mock.calls).toEqual([[nodeIds]]);
});

const replaces = { heard_at: null, lost_bytes: null, lost_known_at: null };

test.each<[string, Partial<Operation>, Partial<ClusterConfigRow>, boolean]>([
  ['an emergency promotion', { replaces }, {}, true],
  ['an automatic failover', { kind: 'automatic_failover' }, {}, true],
  ['a switchover', { kind: 'switchover' }, {}, false],
  ['a restart of the same main', { kind: 'resume_main' }, { node_id: 2 }, false],
  ['a failover under sync', { replaces: { ...replaces, was_sync: true } }, {}, false],
  [
    'a failover with the setting off',
    {},
    { settings: { ...defaultClusterSettings, skip_invoice_numbers: false } },
    false,
  ],
])('%s skips invoice numbers as it should, and a failure does not hold it', async (_name, cause, row, skips) => {
  const { server, steps, config } = await aCandidate();
  await using _ = server;
  const { context } = server;
  config.row = { settings: defaultClusterSettings, ...row };
  const skipped: unknown[] = [];
  const skipInvoiceNumbers = (_id: string, count: number) => {
    skipped.push([count, steps.join(), context.roles.view().gateShutBy]);
    return Promise.reject(new Fault('DATABASE_DOWN', 'The statement took too long.'));
  };
  Object.assign(context.rows, { skipInvoiceNumbers });
  await completePromotion(context, await promoteAndSave(context), { ...operation, ...cause });
  expect(reasonsInLog(context)).toEqual(skips ? ['The statement took too long.'] : []);
  expect(skipped).toEqual(skips ? [[100_000, 'record term 2', 'promotion']] : []);
  expect(context.roles.view().gateShutBy).toBeNull();
});
