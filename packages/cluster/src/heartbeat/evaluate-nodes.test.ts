/** Tests which status main gives its secondaries, and what it tells of it (docs/glossary.md#failure-detection). */
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { ClusterNodeRow } from '@proxpanel/contracts/cluster/nodes';
import { expect, test, vi } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { withMembership } from '../state/membership.ts';
import { recordingLog } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { BOOT_MS, mainsPositions, NOW_MS, seenByMain, senderOfNode } from '../testing/seen-cluster.ts';
import { evaluateNode, evaluateNodes, writeOwnRow } from './evaluate-nodes.ts';

const timeOf = (agoMs: number) => new Date(NOW_MS - agoMs).toISOString();

function rowOf(nodeId: number, changes: Partial<ClusterNodeRow> = {}): ClusterNodeRow {
  return {
    id: nodeId,
    display_name: `Node ${String(nodeId)}`,
    role: nodeId === 1 ? 'main' : 'secondary',
    status: 'online',
    server_id: `a3f0c1de-0000-4000-8000-00000000000${String(nodeId)}`,
    address: '10.0.0.1',
    slot_name: null,
    api_url: 'http://10.0.0.1',
    postgres_port: 5_432,
    redis_port: 6_379,
    version: '1.0.0',
    last_heartbeat_at: timeOf(1_000),
    cpu_percent: null,
    memory_percent: null,
    disk_percent: null,
    subscriber_count: null,
    replication_lag_seconds: null,
    replication_lag_bytes: null,
    joined_at: timeOf(9_000_000),
    removed_at: null,
    ...changes,
  };
}

/** Creates main, whose table of nodes has these rows. */
function aMain(given: readonly ClusterNodeRow[] = [rowOf(1), rowOf(2)], changes: Partial<Membership> = {}) {
  const { context, membership, pass } = seenByMain([{}], changes);
  const table = { rows: [...given], events: [] as ClusterEvent[], metrics: [] as unknown[] };
  const rows = {
    listNodes: () => Promise.resolve(table.rows),
    patchNode: (id: number, patch: Partial<ClusterNodeRow>) =>
      Promise.resolve(void (table.rows = table.rows.map((row) => (row.id === id ? { ...row, ...patch } : row)))),
    appendEvents: (events: ClusterEvent[]) => Promise.resolve(void table.events.push(...events)),
    transaction: (work: (inside: unknown) => Promise<unknown>): Promise<unknown> => work(rows),
  };
  const pushMetric = (...metric: unknown[]) => Promise.resolve(void table.metrics.push(metric));
  Object.assign(context, { rows, log: recordingLog(), redis: { ...context.redis, pushMetric } });
  const statusOf = (nodeId: number) => table.rows.find(({ id }) => id === nodeId)?.status;
  return { context, membership, pass, table, rows, statusOf };
}

type Change = (main: ReturnType<typeof aMain>) => void;
const nothing: Change = () => undefined;
const beats = (agoMs: number, said: object = {}): Change => {
  const heartbeat = { atWallMs: NOW_MS - agoMs, cloning: false, standing: 'following', isRejoining: false, ...said };
  return ({ context }) => void context.memory.heartbeats.set(2, heartbeat as never);
};
const sees = (positions: Parameters<typeof mainsPositions>[0]): Change => {
  return ({ context }) => void (context.memory.positions = mainsPositions(positions));
};
const clone = { clientAddress: '127.0.0.1', applicationName: 'clone', phase: 'copies' } as never;
const day = 24 * 3_600_000;

test.each<[string, string, Partial<ClusterNodeRow>, Change]>([
  ['its stored heartbeat is new', 'online', {}, nothing],
  ['it was heard since the last one was stored', 'online', { last_heartbeat_at: timeOf(day) }, beats(0)],
  ['its last heartbeat is older than the stored one', 'offline', {}, beats(day)],
  ['it has been silent', 'offline', { last_heartbeat_at: timeOf(day) }, nothing],
  ['it has joined, and has sent no heartbeat yet', 'syncing', { status: 'joining', last_heartbeat_at: null }, nothing],
  ['it was removed', 'removed', { removed_at: timeOf(5) }, nothing],
  ['it is fenced', 'fenced', {}, beats(0, { standing: 'fenced' })],
  ['it copies main’s database', 'syncing', {}, beats(0, { cloning: true })],
  ['main sees its copy', 'syncing', {}, sees({ clones: [clone] })],
  ['its WAL does not flow', 'syncing', {}, sees({ senders: [senderOfNode(2, { state: 'catchup' })] })],
  ['main does not know its own WAL', 'syncing', {}, ({ context }) => void (context.memory.positions = null)],
])('a node counts thus if %s: %s', (_, status, row, change) => {
  const main = aMain();
  change(main);
  expect(evaluateNode(main.context, main.membership, rowOf(2, row)).status).toBe(status);
});

test('a node that answers no probe is unreachable', () => {
  const { context, membership } = aMain();
  const probe = context.memory.probes.get(2) ?? expect.fail('Node 2 was not probed.');
  context.memory.probes.set(2, { ...probe, lastFailedAtMs: NOW_MS });
  expect(evaluateNode(context, membership, rowOf(2)).status).toBe('unreachable');
});

const promotionOf = (nodeId: number) => ({
  promotion_id: 'a3f0c1de-0000-4000-8000-000000000001',
  term: 1,
  timeline: 2,
  fork_lsn: '0/1',
  node_id: nodeId,
  at: timeOf(1_000),
});

test('a new main gives its secondaries time for their first heartbeat, and so does a panel that has just started', () => {
  const silent = rowOf(2, { last_heartbeat_at: timeOf(day) });
  const statusWith = (changes: Partial<Membership>, startedMs = 0) => {
    const { context, membership } = aMain([], changes);
    Object.assign(context.own, { startedMs });
    return evaluateNode(context, membership, silent).status;
  };
  expect(statusWith({ promotions: [promotionOf(1)] })).toBe('online');
  expect(statusWith({ promotions: [promotionOf(2)] })).toBe('offline');
  expect(statusWith({ promotions: [{ ...promotionOf(1), at: timeOf(day) }] })).toBe('offline');
  expect(statusWith({}, BOOT_MS - 1_000)).toBe('online');
});

test('dates a lost main’s last heartbeat from its time as main, not from its earlier time as a secondary', () => {
  const main = aMain([], { promotions: [{ ...promotionOf(1), at: timeOf(40_000) }] });
  beats(day)(main);
  const ageWith = (stored: string | null) =>
    evaluateNode(main.context, main.membership, rowOf(2, { last_heartbeat_at: stored })).reason.sentence;
  expect(ageWith(timeOf(50_000))).toContain('The last heartbeat came 50 s ago');
  expect(ageWith(timeOf(2 * day))).toBe(ageWith(null));
});

test('main tells once that a node is offline, and again when it is back; a late one is no news', async () => {
  const main = aMain();
  const { context, table, statusOf } = main;
  const { late_after_ms: lateMs } = main.membership.settings;
  const seen: unknown[] = [];
  for (const agoMs of [0, lateMs, 0, day, day, lateMs, 0, lateMs, 0]) {
    beats(agoMs)(main);
    await evaluateNodes(context);
    seen.push([statusOf(2), table.events.length]);
  }
  expect(seen).toEqual([
    ...[
      ['online', 0],
      ['late', 0],
      ['online', 0],
      ['offline', 1],
      ['offline', 1],
    ],
    ...[
      ['late', 1],
      ['online', 2],
      ['late', 2],
      ['online', 2],
    ],
  ]);
  expect(table.events).toMatchObject([
    { type: 'node_offline', severity: 'warning', node_id: 2, rule: 7 },
    { type: 'node_online', severity: 'info', node_id: 2, rule: 10 },
  ]);
  // Only the loss of a node is a warning in the log.
  const { lines } = context.log as ReturnType<typeof recordingLog>;
  const warnings = lines.filter(({ level }) => level === 'warn');
  expect(warnings).toMatchObject([{ fields: { event: 'node_offline' } }]);
  await context.rows.patchNode(2, { status: 'unreachable' });
  await evaluateNodes(context);
  expect(table.events).toHaveLength(2);
  // A node whose copy has ended is news.
  await context.rows.patchNode(2, { status: 'syncing' });
  await evaluateNodes(context);
  expect(table.events).toHaveLength(3);
});

test.each([
  ['removed', { removed_at: timeOf(0) }],
  ['joined again', { status: 'joining' as const }],
])('a node that is %s while main evaluates it keeps that status', async (_, change) => {
  const { context, table, rows } = aMain([rowOf(1), rowOf(2, { last_heartbeat_at: timeOf(day) })]);
  const transaction = async (work: (inside: unknown) => Promise<unknown>) => {
    await rows.patchNode(2, change);
    return work(rows);
  };
  Object.assign(context, { rows: { ...rows, transaction } });
  await evaluateNodes(context);
  expect(table.rows[1]).toMatchObject(change);
  expect([table.events, context.memory.calledOffline.size]).toEqual([[], 0]);
});

test('main does not evaluate itself, nor who has left, and shares the list of members', async () => {
  const silent = { last_heartbeat_at: null };
  const left = rowOf(3, { ...silent, removed_at: timeOf(5) });
  const { context, table, rows } = aMain([rowOf(1, silent), rowOf(2, { display_name: 'Renamed' }), left]);
  const transaction = vi.spyOn(rows, 'transaction');
  const names = () => context.nodeFile.get().membership?.peers.map((peer) => peer.display_name);
  // A join or a removal that runs may change the list itself.
  Object.assign(context, { lock: { running: () => ({ kind: 'join' }) } });
  await evaluateNodes(context);
  expect(names()).toEqual(['Node 1', 'Node 2']);
  Object.assign(context, { lock: { running: () => null } });
  await evaluateNodes(context);
  expect(names()).toEqual(['Node 1', 'Renamed']);
  expect(table.rows.map(({ status }) => status)).toEqual(['online', 'online', 'online']);
  expect(transaction).not.toHaveBeenCalled();
});

test('main writes its own row and its figures', async () => {
  const { context, table } = aMain();
  const own = {
    version: '2.0.0',
    address: '10.0.0.9',
    postgresPort: 5_433,
    redisPort: 6_380,
    apiUrl: 'http://10.0.0.9',
  };
  Object.assign(context.own, own);
  const figures = { cpuPercent: 1, memoryPercent: 2, diskPercent: 3, subscriberCount: 4 };
  Object.assign(context.memory, { resources: figures });
  await writeOwnRow(context);
  const measured = { cpu_percent: 1, memory_percent: 2, disk_percent: 3 };
  expect(table.rows[0]).toMatchObject({
    ...measured,
    subscriber_count: 4,
    version: '2.0.0',
    address: '10.0.0.9',
    postgres_port: 5_433,
    last_heartbeat_at: timeOf(0),
  });
  expect(table.metrics).toMatchObject([[1, { ...measured, at: timeOf(0), replication_lag_bytes: null }]]);
});

test.each([
  [
    'a secondary',
    ({ context }: ReturnType<typeof aMain>) =>
      context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, main_node_id: 2 }))),
  ],
  [
    'a server without a cluster',
    ({ context }: ReturnType<typeof aMain>) => context.nodeFile.update((file) => ({ ...file, membership: null })),
  ],
  [
    'a main whose database is read-only',
    ({ context }: ReturnType<typeof aMain>) =>
      Object.assign(context, { database: { view: () => ({ state: 'recovery' }) } }),
  ],
])('%s evaluates nobody and writes no row', async (_, become) => {
  const main = aMain([rowOf(1, { version: 'old' }), rowOf(2, { last_heartbeat_at: null })]);
  await become(main);
  await evaluateNodes(main.context);
  await writeOwnRow(main.context);
  expect(main.table).toMatchObject({ rows: [{ version: 'old' }, { status: 'online' }], events: [], metrics: [] });
});

test('the rows are read a second time only after a status has changed', async () => {
  const { context, rows, table } = aMain();
  const listNodes = vi.spyOn(rows, 'listNodes');
  await evaluateNodes(context);
  expect(listNodes).toHaveBeenCalledOnce();
  table.rows = [rowOf(1), rowOf(2, { last_heartbeat_at: timeOf(day) })];
  await evaluateNodes(context);
  expect(context.nodeFile.get().membership?.peers.map(({ status }) => status)).toEqual(['online', 'offline']);
});

test('safety.md#newcomers: main assumes a promise once for the row of a failed join', async () => {
  const rows = [rowOf(1), rowOf(2), rowOf(3, { last_heartbeat_at: null }), rowOf(4, { removed_at: timeOf(day) })];
  const { context, pass } = aMain(rows);
  context.memory.arbiter.view = arbiterWith({});
  await evaluateNodes(context);
  pass(1_000);
  await evaluateNodes(context);
  expect([...context.memory.newcomers]).toEqual([[3, BOOT_MS]]);
});
