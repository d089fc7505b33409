/** Tests a whole promotion after the loss of main: what the server does, in which order, and what it leaves (docs/failover.md). */
import { Fault } from '@proxpanel/contracts/fault';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import { whatBlocksHere } from '../observing/what-blocks-here.ts';
import { changeMembership } from '../state/change-membership.ts';
import { currentOperation } from '../status/read-change.ts';
import { afterLossOfMain } from '../testing/lost-main.ts';
import type { recordingLog } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { failOver, promoteSecondary, promotionRun } from './fail-over.ts';
import { promotionSteps } from './promotion-steps.ts';

const PROMOTION = { term: 2, timeline: 2, fork_lsn: '0/3000000', node_id: 2 };
const LEASE_OF_THIRD = { nodeId: 3, term: 2, ttlMs: 10_000, grantedTtlMs: 10_000, leaseId: '8' };

/** Returns the calls that change something outside this panel. */
function changesIn(calls: readonly string[]): string[] {
  return calls.filter(
    (call) => !/operationFiles|positions|\.(read|list|timelineHistory|synchronousState|probe)/.test(call),
  );
}

test('safety.md#promotion: a secondary takes over by itself: lease, slots, promotion, record, and then it tells the others', async () => {
  await using server = await afterLossOfMain();
  // The promotion must end although its checkpoint does not.
  Object.assign(server.takesMs, { 'replication.probeCommitWait': 1_000, 'replication.checkpoint': 600_000 });
  const { context, clock, calls, tables, operations, told, redisCalls } = server;
  await failOver(context, say('Main is lost.'), 62);
  expect([...operations.values()]).toMatchObject([{ kind: 'automatic_failover', state: 'running', to_node_id: 2 }]);
  await clock.runFor(10_000);
  expect(changesIn(calls)).toEqual([
    // The event that it begins.
    'node.json',
    ...['arbiter.takeLease', 'guard.keep', 'node.json'],
    ...['replication.createSlot', 'replication.createSlot', 'replication.writeHbaBlock'],
    ...['replication.prepareCandidate', 'replication.clearStandbySource'],
    ...['replication.promote', 'node.json'],
    // The promotion and the journal go into the database before commits may end.
    ...['rows.transaction', 'rows.appendEvents', 'node.json'],
    ...['replication.restoreAfterPromotion', 'replication.clearStandbySource'],
    // node.json keeps the time of the failover.
    ...['node.json', 'replication.writeStandbySignal'],
    ...['announce 1', 'announce 3', 'replication.checkpoint'],
  ]);
  expect(redisCalls).toEqual(['follow nobody', 'users']);
  expect(tables.promotions).toMatchObject([PROMOTION]);
  expect(tables.config).toMatchObject({ role: 'main', node_id: 2, term: 2 });
  expect(tables.nodes).toMatchObject([
    { id: 1, role: 'secondary', slot_name: 'replica_1', status: 'offline' },
    { id: 2, role: 'main', slot_name: null, status: 'online' },
    { id: 3, role: 'secondary', slot_name: 'replica_3', status: 'offline' },
  ]);
  const [promotion] = tables.promotions;
  expect(context.nodeFile.get()).toMatchObject({
    membership: {
      main_node_id: 2,
      term: 2,
      promotions: [promotion],
      lease: { term: 2 },
      // A second failover waits until an admin has seen this one.
      last_failover: { at: promotion?.at, term: 2, acknowledged: false },
    },
    journal: [],
  });
  expect(context.roles.view().writesAllowed).toBe(true);
  const forks = [{ timeline: 1, left_at_lsn: '0/3000000' }];
  const main = { node_id: 2, role: 'main' };
  expect(told).toMatchObject([
    { term: 2, main, promotion_id: promotion?.promotion_id, promotions: [promotion], timeline: 2, forks },
  ]);
  const [ended] = operations.values();
  expect(ended).toMatchObject({ state: 'completed', outcome: '"Tripoli" is the main server.', from_node_id: 1 });
  expect(ended?.replaces).toEqual({
    heard_at: '2026-01-01T00:00:00Z',
    lost_bytes: null,
    lost_known_at: '2026-01-01T00:00:00Z',
  });
  expect(ended?.phases.map(({ state }) => state)).toEqual(Array(8).fill('completed'));
  expect(ended?.phases.at(-1)?.detail).toMatch(/^"Node 1" was not reached .* "Node 3" knows\.$/);
});

test('an automatic failover tells when it began and why, and what was missing at its end', async () => {
  await using server = await afterLossOfMain();
  const { context, clock, tables, operations } = server;
  await failOver(context, say('Main is lost.'), 62);
  await clock.runFor(10_000);
  const [operation] = operations.values();
  const details = { operation_id: operation?.id };
  const of = { node_id: 2, actor: 'automatic failover', details };
  const [lost, began, ended] = tables.events.toSorted((left, right) => left.at.localeCompare(right.at));
  expect(tables.events).toHaveLength(3);
  expect(lost).toMatchObject({ at: '2026-01-01T00:00:00.000Z', message: 'The main server "Node 1" was lost.' });
  expect(began).toMatchObject({ ...of, type: 'failover_started', severity: 'critical', rule: 62 });
  expect(began?.message).toBe('"Tripoli" takes over: Main is lost.');
  expect(ended).toMatchObject({ ...of, type: 'failover_completed', severity: 'warning' });
  expect(ended?.message).toMatch(/^"Tripoli" became the main server\. The loss is unknown/);
});

test('an admin’s promotion shuts main before all else, and its events name the admin and the reason', async () => {
  await using server = await afterLossOfMain({ hasArbiter: false });
  const { context, clock, calls, tables, operations } = server;
  const asked = { mode: 'emergency', reason: 'The rack has no power.' } as const;
  const begun = await promoteSecondary(context, { ...asked, node_id: 2 }, 'rania');
  expect(begun).toMatchObject({ kind: 'emergency_promotion', actor: 'rania', without_arbiter: false });
  await clock.runFor(10_000);
  const changes = changesIn(calls).slice(changesIn(calls).indexOf('announce 1'));
  expect(changes.slice(0, 2)).toEqual(['announce 1', 'replication.createSlot']);
  const ended = operations.get(begun.id);
  expect(ended).toMatchObject({ state: 'completed', reason: asked.reason, from_node_id: 1, to_node_id: 2 });
  // Main was not there to be shut, and there is no lease.
  expect(ended?.phases.filter(({ state }) => state === 'skipped').map(({ name }) => name)).toEqual([
    'fence_main',
    'take_lease',
  ]);
  const about = { node_id: 2, actor: 'rania', details: { operation_id: begun.id, reason: asked.reason } };
  const events = tables.events.toSorted((left, right) => left.at.localeCompare(right.at));
  expect(events).toMatchObject([
    { type: 'node_offline', node_id: 1, severity: 'critical' },
    { ...about, type: 'failover_started', severity: 'warning', at: begun.started_at },
    { ...about, type: 'promote_requested', severity: 'info', message: 'rania asked to promote "Tripoli".' },
    { ...about, type: 'failover_completed', severity: 'warning' },
  ]);
  expect(context.nodeFile.get().membership).toMatchObject({ main_node_id: 2, term: 2, last_failover: null });
});

test('an emergency promotion is asked for on the server that becomes main, and not beside another role change', async () => {
  await using server = await afterLossOfMain();
  const { context, clock, operations } = server;
  const promote = (nodeId?: number) =>
    promoteSecondary(context, { mode: 'emergency', ...(nodeId === undefined ? {} : { node_id: nodeId }) }, 'rania');
  await expect(promote(3)).rejects.toMatchObject({ code: 'NOT_SECONDARY' });
  await failOver(context, say('Main is lost.'), 62);
  const [running] = operations.values();
  await expect(promote()).rejects.toMatchObject({ code: 'BUSY', details: { operationId: running?.id } });
  await expect(promote()).rejects.toThrow('automatic failover began a role change');
  await clock.runFor(10_000);
  expect(operations.size).toBe(1);
  // The change has ended, but this server is main now.
  await expect(promote()).rejects.toMatchObject({ code: 'BLOCKED', details: { reasons: [{ code: 'not_secondary' }] } });
});

test('a promotion that fails gives the lease back, and says at which step it failed', async () => {
  const prepareCandidate = () => {
    throw new Fault('DATABASE_DOWN', 'PostgreSQL was killed.');
  };
  await using server = await afterLossOfMain({ replication: { prepareCandidate } });
  const { context, clock, outside, operations } = server;
  await failOver(context, say('Main is lost.'), 62);
  await clock.runFor(10_000);
  const [failed] = operations.values();
  expect(failed).toMatchObject({ state: 'failed' });
  expect(failed?.outcome).toBe('PostgreSQL was killed. This server is read-only as before.');
  expect([outside.arbiter?.main, context.nodeFile.get().membership?.lease]).toEqual([null, null]);
  expect(context.nodeFile.get().journal.at(-1)).toMatchObject({
    type: 'failover_blocked',
    actor: 'automatic failover',
    severity: 'critical',
    message: 'The promotion of "Tripoli" failed: PostgreSQL was killed.',
    details: { operation_id: failed?.id, step: 'prepare_candidate' },
  });
  expect(context.lock.running()).toBeNull();
});

test.each([
  ['before its check', 'check'],
  ['after its check', 'take_lease'],
])('a secondary reports no failed role change if another has taken the lease %s', async (_, step) => {
  await using server = await afterLossOfMain();
  const { context, clock, outside, operations } = server;
  outside.arbiter = arbiterWith({}, { main: LEASE_OF_THIRD, term: 2, memberNodeIds: [1, 2, 3] });
  if (step === 'check') await server.look();
  await failOver(context, say('Main is lost.'), 62);
  await clock.runFor(10_000);
  expect([...operations.values()][0]?.phases).toContainEqual(expect.objectContaining({ name: step, state: 'failed' }));
  expect(currentOperation(context)).toBeNull();
});

test('a failover that has failed by itself is reported until another server is main', async () => {
  const prepareCandidate = () => {
    throw new Fault('DATABASE_DOWN', 'PostgreSQL was killed.');
  };
  await using server = await afterLossOfMain({ replication: { prepareCandidate } });
  const { context, clock } = server;
  await failOver(context, say('Main is lost.'), 62);
  await clock.runFor(10_000);
  expect(currentOperation(context)).toMatchObject({ state: 'failed' });
  await changeMembership(context, (now) => ({ ...now, main_node_id: 3, term: now.term + 1 }));
  expect(currentOperation(context)).toBeNull();
});

test('a takeover that keeps failing records its start once, and each new cause once', async () => {
  let cause = '';
  const prepareCandidate = () => {
    throw new Fault('DATABASE_DOWN', cause);
  };
  await using server = await afterLossOfMain({ replication: { prepareCandidate } });
  for (cause of ['No answer in 1 s.', 'No answer in 1.2 s.', 'Killed.', 'Killed.']) {
    await failOver(server.context, say('Main is lost.'), 62);
    await server.clock.runFor(200);
  }
  const types = server.context.nodeFile.get().journal.map(({ type }) => type);
  expect(types).toEqual(['failover_started', 'failover_blocked', 'failover_blocked']);
});

test('a Redis that does not answer does not keep the database from writing, and the fault is shown', async () => {
  await using server = await afterLossOfMain();
  const { context, clock, operations } = server;
  Object.assign(context.redis, { stopFollowing: () => Promise.reject(new Fault('REDIS_DOWN', 'No answer.')) });
  await failOver(context, say('Main is lost.'), 62);
  await clock.runFor(10_000);
  const [ended] = operations.values();
  expect(ended?.state).toBe('completed');
  expect(ended?.phases.find(({ name }) => name === 'promote_redis')).toMatchObject({ state: 'skipped' });
  expect(context.memory.standingFaults.get('redis_promote')).toMatchObject({
    sentence: 'Redis could not be promoted: No answer.',
  });
  expect(context.roles.view().writesAllowed).toBe(true);
});

test('a Redis that hangs does not hold up the announcement', async () => {
  await using server = await afterLossOfMain();
  const { context, clock, operations, told } = server;
  Object.assign(context.redis, { stopFollowing: () => new Promise(() => undefined) });
  await failOver(context, say('Main is lost.'), 62);
  await clock.runFor(10_000);
  expect([...operations.values()]).toMatchObject([{ state: 'completed' }]);
  expect(told).not.toEqual([]);
});

test('safety.md#arbiter-away: no secondary takes over from a main that answers, and that an admin lets write without a lease', async () => {
  await using server = await afterLossOfMain();
  const blockersIfMainSays = async (said: object) => {
    Object.assign(server.members.get(1)?.answers ?? {}, { peerStatus: () => ({ ...server.outside.status, ...said }) });
    await server.look();
    return whatBlocksHere(server.context, 'automatic').map(({ code }) => code);
  };
  // The arbiter shows no lease. So any other main has stopped its writes.
  expect(await blockersIfMainSays({})).toEqual([]);
  expect(await blockersIfMainSays({ writes_without_lease: true })).toEqual(['main_answers']);
});

test('safety.md#replay: an admin’s promotion lets a paused replay go on before it shuts main', async () => {
  const resumeReplay = () => undefined;
  await using server = await afterLossOfMain({ replication: { resumeReplay } });
  const { context, outside, clock, calls } = server;
  outside.positions = { ...outside.positions, replay: { state: 'paused_by_hand', lowerSettings: [] } };
  await promotionSteps.check?.(context, { kind: 'emergency_promotion' } as Operation, clock.timeout(10_000));
  expect(calls).toContain('replication.resumeReplay');
});

test('a failover that finds the cluster disbanded ends without an error in the log', async () => {
  await using server = await afterLossOfMain();
  const { context, clock, tables, operations } = server;
  Object.assign(tables.config, { is_active: false });
  await failOver(context, say('Main is lost.'), 62);
  await clock.runFor(10_000);
  expect([...operations.values()]).toMatchObject([{ state: 'failed' }]);
  expect(context.memory.operation?.phases[0]).toMatchObject({ state: 'failed', detail: 'The cluster was disbanded.' });
  const { lines } = context.log as ReturnType<typeof recordingLog>;
  expect(lines.filter(({ level }) => level === 'error')).toEqual([]);
});

test('a failover that finds another operation running is no failed takeover', async () => {
  await using server = await afterLossOfMain();
  const { context } = server;
  await failOver(context, say('Main is lost.'), 62);
  await expect(failOver(context, say('Main is lost.'), 62)).rejects.toMatchObject({ code: 'BUSY' });
  expect(context.memory.readiness.failedTakeovers).toBeNull();
});

test('only failovers that pass their check count as failed takeovers, and History has each failure of an admin', async () => {
  await using server = await afterLossOfMain();
  const { context } = server;
  const fail = async (kind: Operation['kind'], step: string) => {
    const operation = { id: context.random.uuid(), actor: 'rania' } as Operation;
    await promotionRun({ kind }).onFailed(context, operation, { step, reason: say('Main is lost.'), pause: null });
    return {
      failed: context.memory.readiness.failedTakeovers?.count ?? 0,
      events: context.nodeFile.get().journal.length,
    };
  };
  expect(await fail('automatic_failover', 'check')).toEqual({ failed: 0, events: 1 });
  expect(await fail('automatic_failover', 'take_lease')).toEqual({ failed: 1, events: 2 });
  expect(await fail('automatic_failover', 'take_lease')).toEqual({ failed: 2, events: 2 });
  expect(await fail('emergency_promotion', 'take_lease')).toEqual({ failed: 2, events: 3 });
});
