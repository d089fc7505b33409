/** Tests what a round of regular checks does on a main, on a secondary, and on a server that has left. */
import { randomUUID } from 'node:crypto';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import type { Membership, NodeFile } from '../ports/node-file.ts';
import { peerOf, reasonsInLog, rejoinScriptOf } from '../testing/node-file.ts';
import { aServerWithRows } from '../testing/rows-in-memory.ts';
import type { OtherAnswers } from '../testing/server-in-memory.ts';
import { assertCluster } from './assert-cluster.ts';

const AT = '2026-01-01T00:00:00.000Z';
const nothing = (): void => undefined;

/** Creates a server whose Redis follows `redis.follows`. `round` runs the checks once, and returns their calls. */
async function aServer(changes: Partial<Membership> = {}, replication: OtherAnswers['replication'] = {}) {
  const usual = { keepTls: nothing, ensureReplicatorRole: nothing, ensureClusterRole: nothing };
  const server = await aServerWithRows(changes, { ...usual, removeStandbySignal: nothing, ...replication });
  const { context, calls, outside } = server;
  const redis = { state: 'up', follows: null as string | null, fault: null as Error | null };
  const redisCall = (name: string) => () => {
    calls.push(`redis.${name}`);
    return redis.fault === null ? Promise.resolve() : Promise.reject(redis.fault);
  };
  const names = ['stopFollowing', 'follow', 'ensureReplicationUsers', 'openToReplicas'];
  Object.assign(context, {
    redis: { view: () => redis, ...Object.fromEntries(names.map((name) => [name, redisCall(name)])) },
  });
  if ((changes.node_id ?? 1) === (changes.main_node_id ?? 1)) outside.seeDatabase('writable');
  const round = async (): Promise<string[]> => {
    calls.length = 0;
    await assertCluster(context);
    return [...calls];
  };
  const write = (fields: Partial<NodeFile>) => context.nodeFile.update((file) => ({ ...file, ...fields }));
  return Object.assign(server, { redis, round, write, notices: () => [...context.memory.standingFaults.keys()] });
}

test('nothing is checked while an operation runs', async () => {
  await using main = await aServer();
  expect(await main.context.lock.run(say('a promotion'), main.round)).toEqual([]);
  await main.write({ membership: null, ended_membership: { sentence: 'It was removed.', at: AT } });
  expect(await main.context.lock.run(say('a join'), main.round)).toEqual([]);
});

test('main keeps its logins and the slots of the others, and its Redis follows nobody', async () => {
  await using main = await aServer();
  const first = await main.round();
  expect(first).toEqual(expect.arrayContaining(['replication.ensureReplicatorRole', 'replication.createSlot']));
  expect(first.join()).not.toMatch(/stopFollowing|removeStandbySignal|ensureClusterRole/);
  main.redis.follows = '10.0.0.2';
  await main.write({ cluster_database: { user: 'proxpanel_cluster', password: 'of-the-cluster' } });
  expect(await main.round()).toEqual(expect.arrayContaining(['redis.stopFollowing', 'replication.ensureClusterRole']));
});

test('a main that leaves in the middle of a round does not unlock its old login', async () => {
  await using main = await aServer({}, { keepTls: () => main.write({ membership: null }) });
  expect(await main.round()).not.toContain('replication.ensureReplicatorRole');
  expect(main.notices()).not.toContain('replicator');
});

test('safety.md#fail-safe: only a main without other servers gives up standby.signal, and its Redis stays closed', async () => {
  await using main = await aServer({ peers: [peerOf(1)] });
  const calls = await main.round();
  expect(calls).toContain('replication.removeStandbySignal');
  expect(calls).not.toContain('redis.openToReplicas');
});

test.each([true, false])('safety.md#fail-safe: main says so if it had a source of WAL (%s)', async (hadSource) => {
  await using main = await aServer({}, { clearStandbySource: () => hadSource });
  await main.round();
  expect(main.tables.events.filter(({ rule }) => rule === 82)).toHaveLength(hadSource ? 1 : 0);
});

test('main does not warn of its own source from before its promotion', async () => {
  await using main = await aServer({}, { clearStandbySource: () => true });
  main.context.roles.shutGate('promotion');
  expect(await main.round()).not.toContain('replication.clearStandbySource');
});

const promotionOf = (nodeId: number, timeline: number) => ({
  promotion_id: randomUUID(),
  node_id: nodeId,
  term: timeline,
  timeline,
  fork_lsn: '0/3000000',
  at: AT,
});

test.each([
  ['records its last promotion if the row is missing', 1, false, null, true],
  ['ends a promotion whose gate is still shut', 1, true, 'promotion', true],
  ['does not record its promotion twice', 1, true, null, false],
  ['does not record the promotion of another server', 2, false, null, false],
] as const)('safety.md#promotions: main %s', async (_, nodeId, hasRow, gate, records) => {
  const earlier = [promotionOf(2, 2), promotionOf(3, 3)];
  const last = promotionOf(nodeId, 4);
  await using main = await aServer({ term: 4, promotions: [...earlier, last] });
  main.tables.promotions.push(...earlier, ...(hasRow ? [last] : []));
  if (gate !== null) main.context.roles.shutGate(gate);
  expect((await main.round()).includes('replication.restoreAfterPromotion')).toBe(records);
  expect(main.context.nodeFile.get().membership).toMatchObject({ proved_line: null });
  expect(main.context.roles.view().gateShutBy).toBeNull();
});

test.each([true, false])('safety.md#fence: a fenced database is shut while its cluster exists (%s)', async (exists) => {
  const fence = { kind: 'superseded', term: 2, at: AT, reason: 'Node 2 is main.' } as const;
  await using server = await aServer({ term: 2, main_node_id: 2, fence, is_active: exists });
  server.outside.seeDatabase('writable');
  expect((await server.round()).includes('replication.fence')).toBe(exists);
});

test('safety.md#slots: a secondary that streams notes the slots that nobody reads', async () => {
  await using server = await aServer({ node_id: 2, attached: { main_node_id: 1, term: 1 } });
  const { context, outside, disk } = server;
  disk.receives();
  Object.assign(outside.positions, { slots: [{ name: 'replica_3', active: false }] });
  context.memory.positions = outside.positions;
  await server.round();
  expect([...context.memory.idleSlots.keys()]).toEqual(['replica_3']);
});

test('a join script has ended when its server receives WAL, also if its last report was lost', async () => {
  await using server = await aServer({ node_id: 2 });
  const { context, outside, disk, clock } = server;
  await server.write({ join_script: rejoinScriptOf({ script_path: '/scripts/setup_replica.sh' }) });
  await server.round();
  expect(context.nodeFile.get()).toMatchObject({ join_script: { finished: false }, accounts_from_main_since: null });
  disk.receives();
  context.memory.positions = outside.positions;
  await server.round();
  const { join_script: script, accounts_from_main_since: since } = context.nodeFile.get();
  expect([script?.finished, typeof since]).toEqual([true, 'string']);
  clock.pass(1_000);
  await server.round();
  expect(context.nodeFile.get().accounts_from_main_since).toBe(since);
});

test('"Clone again" has not ended just because the old data receive WAL', async () => {
  await using server = await aServer({ node_id: 2 });
  const { context, outside, disk } = server;
  const order = { asked_at: new Date(0).toISOString(), term: 1, without_list: false, let_commits_wait: false };
  await server.write({ join_script: rejoinScriptOf({ clone_again: order }) });
  disk.receives();
  context.memory.positions = outside.positions;
  await server.round();
  expect(context.nodeFile.get().join_script?.finished).toBe(false);
});

test.each([
  ['does not stream yet', { status: 'starting' }, null],
  ['asks for WAL that main has removed', {}, { kind: 'slot_lost' }],
])('a script has not ended while the WAL receiver %s', async (_, receiver, receiverError) => {
  await using server = await aServer({ node_id: 2 });
  const { context, outside, disk } = server;
  await server.write({ join_script: rejoinScriptOf() });
  disk.receives();
  const positions = { ...outside.positions, receiver: { ...outside.positions.receiver, ...receiver } };
  Object.assign(context.memory, { positions, receiverError });
  await server.round();
  expect(context.nodeFile.get().join_script?.finished).toBe(false);
});

test.each([
  ['needs a copy and has no script', true, null, true],
  ['has its script', true, rejoinScriptOf(), false],
  ['has its copy', false, null, false],
])('whether a secondary that %s tries to write a join script', async (_, awaitsCopy, script, tries) => {
  await using server = await aServer({ node_id: 2, awaits_copy: awaitsCopy });
  // Without this setting the attempt fails, and leaves a notice.
  Object.assign(server.context.own, { postgresControl: null, commands: { installed_by: 'hand' } });
  await server.write({ join_script: script });
  await server.round();
  expect(server.notices().includes('join_script')).toBe(tries);
});

test.each([{ join_script: null }, { membership: null }])(
  'a script does not end if node.json has %j before the write',
  async (gone) => {
    await using server = await aServer({ node_id: 2 });
    const { context, outside, disk } = server;
    const { nodeFile } = context;
    await server.write({ join_script: rejoinScriptOf({ script_path: '/scripts/setup_replica.sh' }) });
    disk.receives();
    context.memory.positions = outside.positions;
    const since: unknown[] = [];
    const update: typeof nodeFile.update = (change) => {
      since.push(change({ ...nodeFile.get(), ...gone }).accounts_from_main_since);
      return Promise.resolve(nodeFile.get());
    };
    Object.assign(context, { nodeFile: { ...nodeFile, update } });
    await server.round();
    expect(new Set(since)).toEqual(new Set([null]));
  },
);

test.each([
  ['writable', '10.0.0.1', ['replication.keepTls', 'redis.stopFollowing']],
  ['recovery', null, ['replication.keepTls']],
  ['down', null, []],
] as const)('a server that has left takes TLS and Redis back (PostgreSQL: %s)', async (state, follows, calls) => {
  await using server = await aServer();
  server.outside.seeDatabase(state);
  server.redis.follows = follows;
  await server.write({ membership: null });
  // It was never in a cluster, so an admin has made these settings.
  expect(await server.round()).toEqual([]);
  await server.write({ ended_membership: { sentence: 'It was removed.', at: AT } });
  expect(await server.round()).toEqual(calls);
});

test('the notice of a check stays while the check fails, and ends when it passes or is not needed', async () => {
  await using main = await aServer();
  const { context, redis } = main;
  redis.fault = new Fault('HOST_FAULT', 'Redis says no.');
  context.memory.standingFaults.set('redis_follow', 'From its time as a secondary.');
  await main.round();
  expect(main.notices().filter((notice) => notice.startsWith('redis'))).toEqual(['redis_replication']);
  expect(reasonsInLog(context)).not.toContain('Redis says no.');
  redis.fault = null;
  const passed = main.round();
  expect(main.notices()).toContain('redis_replication');
  await passed;
  expect(main.notices()).not.toContain('redis_replication');
});

test.each([
  ['Redis is down', new Fault('REDIS_DOWN', 'No answer.'), 'down', 'writable', false],
  ['Redis is up again', new Fault('REDIS_DOWN', 'No answer.'), 'up', 'writable', true],
  ['it has another cause', new Fault('HOST_FAULT', 'No answer.'), 'down', 'writable', true],
  ['PostgreSQL starts', new Fault('DATABASE_DOWN', 'No answer.'), 'up', 'starting', false],
  ['it is a bug', Object.assign(new TypeError('No answer.'), { code: 'REDIS_DOWN' }), 'down', 'writable', true],
] as const)('a failed check has a notice unless the page tells its cause: %s', async (_, fault, redis, state, has) => {
  await using main = await aServer();
  main.context.memory.standingFaults.set('redis_replication', 'From the last round.');
  Object.assign(main.redis, { fault, state: redis });
  main.outside.seeDatabase(state);
  await main.round();
  expect(main.notices().includes('redis_replication')).toBe(has);
  expect(reasonsInLog(main.context).includes('No answer.')).toBe(fault instanceof TypeError);
});
