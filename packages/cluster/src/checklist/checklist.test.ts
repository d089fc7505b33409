/** The checklist of a new main whose outside world is in memory. Node 2 has just taken over from node 1. */
import { Readable } from 'node:stream';
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { describe, expect, test } from 'vitest';
import type { ClusterContext } from '../loops/cluster-context.ts';
import type { RouterRow } from '../ports/checklist-ports.ts';
import { requireMembership } from '../state/membership.ts';
import { rowOfPeer } from '../status/status-nodes.ts';
import { readVerdict } from '../status/status-verdict.ts';
import { membershipOf, peerOf } from '../testing/node-file.ts';
import { NOW_MS, seenByMain, senderOfNode, mainsPositions } from '../testing/seen-cluster.ts';
import { updateChecklist, namePanel } from './update-checklist.ts';
import { readChecklist } from './change-checklist.ts';
import { settleLines } from './settle-lines.ts';

const PROMOTION = '1c9d7f10-0b1a-4e2f-9f3a-5d6e7f809101';
const OPERATION = '5b3f5c1e-0c5b-4f0c-9c57-7a1f64f0a001';
const ago = (ms: number) => new Date(NOW_MS - ms).toISOString();

const failover = (changes: Partial<ClusterEvent> = {}) =>
  ({
    id: 'e',
    at: ago(2_000),
    type: 'failover_completed',
    node_id: 2,
    actor: 'automatic failover',
    details: { promotion_id: PROMOTION, operation_id: OPERATION },
    ...changes,
  }) as ClusterEvent;

function aNewMain(event: ClusterEvent | null = failover()) {
  const promotion = {
    promotion_id: PROMOTION,
    term: 2,
    timeline: 2,
    fork_lsn: '0/3000000',
    node_id: 2,
    at: ago(2_500),
  };
  const { context: seen, pass } = seenByMain();
  const membership = membershipOf({
    node_id: 2,
    main_node_id: 2,
    display_name: 'Node 2',
    promotions: [promotion],
    term: 2,
    peers: [peerOf(1, { address: '10.0.0.1' }), peerOf(2, { address: '10.0.0.2' })],
  });
  const world = {
    lists: new Map<string, Checklist>(),
    events: [] as ClusterEvent[],
    saves: 0,
    routers: [] as RouterRow[],
    addresses: ['10.0.0.1'],
    asked: 0,
    isRecorded: true,
  };
  const rows = {
    listPromotions: () => Promise.resolve(world.isRecorded ? [promotion] : []),
    listEvents: () =>
      Promise.resolve({ events: event === null || !world.isRecorded ? [] : [event], next_before: null }),
    newestChecklist: () => Promise.resolve([...world.lists.values()].at(-1) ?? null),
    findChecklist: (id: string) => Promise.resolve(world.lists.get(id) ?? null),
    saveChecklist: (list: Checklist) => {
      world.saves += 1;
      return Promise.resolve(void world.lists.set(list.promotion_id, list));
    },
    appendEvents: (events: ClusterEvent[]) => Promise.resolve(void world.events.push(...events)),
    transaction: (work: (inside: unknown) => Promise<unknown>) => work(rows),
  };
  const operation = {
    id: OPERATION,
    kind: 'automatic_failover',
    reason: 'Main is lost.',
    started_at: ago(4_000),
    from_node_id: 1,
    replaces: { heard_at: ago(124_000), lost_bytes: 0, lost_known_at: ago(124_000) },
  };
  const context = Object.assign(seen, {
    rows,
    nodeFile: { get: () => ({ membership, ended_membership: null, join_script: null, address: '10.0.0.2' }) },
    roles: { view: () => ({ writesAllowed: true, sentence: 'Writes are accepted.' }) },
    redis: {
      view: () => ({ state: 'main', alert: null }),
      look: () => Promise.resolve({ state: 'main', sentence: 'x' }),
    },
    operationFiles: { read: () => Promise.resolve(operation) },
    lostRowFiles: { list: () => [] },
    panelFacts: { routers: () => Promise.resolve(world.routers) },
    outside: {
      addressesOf: () => {
        world.asked += 1;
        return Promise.resolve({ addresses: world.addresses, fault: null });
      },
      certificateAt: () => Promise.resolve(null),
    },
    peers: { candidateUrls: () => [] },
    own: { ...seen.own, address: '10.0.0.2', apiUrl: 'http://10.0.0.2' },
  }) as unknown as ClusterContext;
  context.memory.probes.clear();
  context.memory.positions = mainsPositions({ senders: [], slots: [] });
  const lines = () => {
    const list = world.lists.get(PROMOTION);
    return Object.fromEntries((list?.lines ?? []).map(({ key, state, code }) => [key, `${state}, ${code}`]));
  };
  return { context, world, pass, lines };
}

test('a new main makes the list once, with what it knew of the old one, and ticks off what is right', async () => {
  const { context, world, lines } = aNewMain();
  await updateChecklist(context);
  expect(world.lists.get(PROMOTION)?.takeover).toMatchObject({
    from_name: 'Node 1',
    to_name: 'Node 2',
    heard_at: ago(124_000),
    decided_at: ago(4_000),
    writing_at: ago(2_000),
    lost_bytes: 0,
    kind: 'automatic_failover',
    reason: 'Main is lost.',
  });
  expect(lines()).toEqual({
    writes: 'done, accepted',
    redis: 'done, main',
    dns: 'open, no_name',
    old_main: 'open, silent',
    tell: 'open, by_hand',
  });
  const { saves } = world;
  await updateChecklist(context);
  expect(world.saves, 'nothing has changed, so nothing is written').toBe(saves);
});

test('a list is not missed if the panel looks before the promotion is recorded', async () => {
  const { context, world } = aNewMain();
  world.isRecorded = false;
  await updateChecklist(context);
  expect(world.lists.size).toBe(0);
  world.isRecorded = true;
  await updateChecklist(context);
  expect(world.lists.size).toBe(1);
});

test('a list that nobody ends costs main little: after an hour, the panel looks once a minute', async () => {
  const { context, world, pass } = aNewMain();
  await updateChecklist(context);
  await namePanel(context, PROMOTION, 'panel.example.net');
  const lookups = async (ms: number) => {
    const { asked } = world;
    for (let passedMs = 0; passedMs < ms; passedMs += 5_000) {
      pass(5_000);
      await updateChecklist(context);
    }
    return world.asked - asked;
  };
  expect(await lookups(60_000)).toBe(12);
  pass(3_600_000);
  await updateChecklist(context);
  expect(await lookups(120_000)).toBe(2);
});

test.each([
  ['a planned change', null],
  ['the failover of another server', failover({ node_id: 1 })],
  ['a failover of last week', failover({ at: ago(7 * 86_400_000) })],
])('%s leaves no list', async (_name, event) => {
  const { context, world } = aNewMain(event);
  await updateChecklist(context);
  expect(world.lists.size).toBe(0);
});

test('the verdict counts what is left, and tells no false alarm of the old main', async () => {
  const { context } = aNewMain();
  await updateChecklist(context);
  const { code, sentence, params } = readVerdict(context);
  expect([code, params['promotion_id']]).toEqual(['took_over', PROMOTION]);
  expect(sentence).toBe(
    'Node 2 took over from Node 1 at 2026-11-28T01:11:58Z; any outage lasted about 2 min 2 s. Recovery is not finished.',
  );
});

test('after the removal of the old main, the note names the open tasks, and a new join ends it', async () => {
  const { context } = aNewMain();
  await updateChecklist(context);
  Object.assign(context, { postgresControl: { kind: null } });
  const noteWith = (...members: [nodeId: number, joinedAgoMs: number][]) => {
    const peers = members.map(([nodeId]) => peerOf(nodeId));
    Object.assign(requireMembership(context.nodeFile.get()), { peers });
    context.memory.nodeRows = members.map(([nodeId, ms]) => ({ ...rowOfPeer(peerOf(nodeId)), joined_at: ago(ms) }));
    const verdict = readVerdict(context);
    return [verdict, ...verdict.also].find(({ code }) => code === 'took_over')?.sentence;
  };
  expect(noteWith([1, 900_000], [2, 900_000], [3, 0])).toMatch(/ Recovery is not finished\.$/);
  const tasks = / s\. Left to do: “Update DNS” and “Notify your team”\.$/;
  expect(noteWith([2, 900_000])).toMatch(tasks);
  expect(noteWith([2, 900_000], [3, 900_000])).toMatch(tasks);
  expect(noteWith([2, 900_000], [3, 0])).toBeUndefined();
});

test('the old main does not warn that it is itself cut off', async () => {
  const { context } = aNewMain();
  await updateChecklist(context);
  Object.assign(context, { postgresControl: { kind: null } });
  const mayWriteOn = (nodeId: number) => {
    const file = context.nodeFile.get();
    const membership = membershipOf({ ...file.membership, node_id: nodeId });
    const verdict = readVerdict({
      ...context,
      nodeFile: { ...context.nodeFile, get: () => ({ ...file, membership }) },
    });
    return [verdict, ...verdict.also].find(({ code }) => code === 'took_over')?.params['old_main_may_write'];
  };
  expect([mayWriteOn(2), mayWriteOn(1)]).toEqual([1, 0]);
});

test('an old main that is back is compared first, and ticks its line off once it follows', async () => {
  const { context, lines, world, pass } = aNewMain();
  const answers = () => {
    const probe = { lastGoodAtMs: context.clock.nowMs(), lastFailedAtMs: null, lastFailure: null };
    context.memory.probes.set(1, { ...probe, reply: { standing: 'fenced' } as PeerStatusReply });
  };
  answers();
  await updateChecklist(context);
  expect(lines()['old_main']).toBe('open, returned');
  const { saves } = world;
  pass(30_000);
  answers();
  await updateChecklist(context);
  expect(world.saves, 'another answer is no news').toBe(saves);
  context.memory.positions = mainsPositions({ senders: [senderOfNode(1)], slots: [] });
  await updateChecklist(context);
  expect(lines()['old_main']).toBe('done, follows');
});

test.each<[string, Partial<ClusterEvent>[], number | undefined]>([
  ['follows by itself', [{ type: 'rejoin_completed', details: { bytes_past_fork: 0, is_compared: true } }], 0],
  ['has diverged', [{ type: 'node_diverged', details: { bytes_past_fork: 4_200 } }], 4_200],
  ['was cloned anew', [{ type: 'rejoin_completed', details: { bytes_past_fork: null, fork_lsn: null } }], undefined],
  ['was rewound before it was compared', [{ type: 'rejoin_completed', details: { bytes_past_fork: 0 } }], undefined],
  [
    'was repaired, and follows a later main by itself',
    [
      { type: 'rejoin_completed', details: { bytes_past_fork: 0, is_compared: true } },
      { type: 'node_diverged', at: ago(1_000), details: { bytes_past_fork: 4_200 } },
    ],
    4_200,
  ],
])('an old main that %s: what was lost is known for certain or not', async (_name, told, lostBytes) => {
  const { context, world } = aNewMain();
  await updateChecklist(context);
  context.rows.listEvents = async ({ type, node }) => {
    const wanted = told.filter((each) => node === 1 && each.type === type);
    return { events: wanted.map((each) => failover({ at: ago(0), node_id: 1, ...each })), next_before: null };
  };
  context.memory.probes.set(1, { lastGoodAtMs: NOW_MS, lastFailedAtMs: null, lastFailure: null, reply: null });
  await updateChecklist(context);
  expect(world.lists.get(PROMOTION)?.takeover.proved_lost_bytes).toBe(lostBytes);
});

test.each([
  ['before', 60_000, 'open, by_hand'],
  ['after', 1_000, 'done, made'],
])('a cluster whose last backup was %s the failover has a task for it', async (_when, agoMs, line) => {
  const { context, lines } = aNewMain();
  await updateChecklist(context);
  const details = { tool: 'pg_dump', server: 'Node 1', size_bytes: null };
  const events = [failover({ type: 'backup_done', at: ago(agoMs), details })];
  context.rows.listEvents = async ({ type }) => ({ events: type === 'backup_done' ? events : [], next_before: null });
  await updateChecklist(context);
  expect(lines()['backup']).toBe(line);
});

test.each([
  [true, 'proxpanel-backup run'],
  [false, 'proxpanel-cluster backup-done --tool pg_dump'],
  [undefined, 'proxpanel-cluster backup-done --tool pg_dump'],
])(
  'the backup task makes a backup where one is scheduled (%s), instead of only recording one',
  async (has, command) => {
    const { context, world } = aNewMain();
    await updateChecklist(context);
    Object.assign(context.memory, { parity: has === undefined ? null : { has_backup_schedule: has } });
    const details = { tool: 'pg_dump', server: 'Node 1', size_bytes: null };
    const events = [failover({ type: 'backup_done', at: ago(60_000), details })];
    context.rows.listEvents = async ({ type }) => ({ events: type === 'backup_done' ? events : [], next_before: null });
    await updateChecklist(context);
    expect(world.lists.get(PROMOTION)?.lines.find(({ kind }) => kind === 'backup')?.command).toBe(command);
  },
);

/** Gives main the old main's list. Returns the rows that were added from it, for the test to fill. */
function receiveRows(context: ClusterContext) {
  const tables = ['subscribers', 'audit_log'].map((name) => ({ name, created: 1, changed: 0, deleted: 0 }));
  const rows = { id: OPERATION, node_id: 1, made_at: ago(0), fork_lsn: '0/3000000', tables, gaps: [] };
  const added: { number: number }[] = [];
  Object.assign(context, {
    lostRowFiles: {
      list: () => [rows],
      rows: () => Readable.from([[{ table: 'subscribers' }, { table: 'audit_log' }]]),
    },
    addedRows: { list: () => Readable.from(added), givenUp: () => Promise.resolve(new Set()) },
  });
  return added;
}

test('the old main’s rows are a task only while main lacks them, and logs never are', async () => {
  const { context, lines, world } = aNewMain();
  const added = receiveRows(context);
  const seen = async () => {
    await updateChecklist(context);
    return [lines()['kept_rows'], world.lists.get(PROMOTION)?.takeover.missing_rows];
  };
  expect(await seen()).toEqual(['open, listed', { subscribers: 1 }]);
  added.push({ number: 0 });
  expect(await seen()).toEqual([undefined, {}]);
});

describe('rows of an old main that rejoins between two checks of the list', () => {
  test('have a task that can be skipped at once', async () => {
    const { context, lines } = aNewMain();
    await updateChecklist(context);
    receiveRows(context);
    await settleLines(context, PROMOTION, { keys: ['kept_rows'], state: 'waived', reason: 'Test rows' }, 'rania');
    expect(lines()['kept_rows']).toBe('waived, listed');
  });

  test('keep the list open when an admin ends all other tasks', async () => {
    const { context, lines, world } = aNewMain();
    await updateChecklist(context);
    receiveRows(context);
    await settleLines(context, PROMOTION, { keys: ['dns', 'old_main', 'tell'], state: 'waived', reason: 'x' }, 'rania');
    expect([lines()['kept_rows'], world.lists.get(PROMOTION)?.closed_at]).toEqual(['open, listed', null]);
  });

  test('become a task in the next round, also on a list that is checked once a minute', async () => {
    const { context, lines, pass } = aNewMain();
    await updateChecklist(context);
    pass(3_600_000);
    await updateChecklist(context);
    receiveRows(context);
    await updateChecklist(context);
    expect(lines()['kept_rows']).toBe('open, listed');
  });

  test('are not missed by a slow check that would close the list', async () => {
    const { context, lines, world } = aNewMain();
    await updateChecklist(context);
    await settleLines(context, PROMOTION, { keys: ['dns', 'tell'], state: 'done' }, 'rania');
    context.outside.certificateAt = () => {
      receiveRows(context);
      context.memory.positions = mainsPositions({ senders: [senderOfNode(1)], slots: [] });
      return Promise.resolve(null);
    };
    await updateChecklist(context);
    await updateChecklist(context);
    expect([lines()['kept_rows'], world.lists.get(PROMOTION)?.closed_at]).toEqual(['open, listed', null]);
  });
});

test('the images are a task only if they have differed', async () => {
  const { context, lines } = aNewMain();
  const reply = { parity: { uploads: 'a' } } as PeerStatusReply;
  context.memory.probes.set(1, { lastGoodAtMs: 0, lastFailedAtMs: NOW_MS, lastFailure: null, reply });
  const seen = [];
  for (const uploads of ['a', 'b', 'a']) {
    Object.assign(context.memory, { parity: { uploads } });
    await updateChecklist(context);
    seen.push(lines()['uploads']);
  }
  expect(seen).toEqual([undefined, 'open, differs', 'done, same']);
});

test('a router is ticked off by a record that is newer than the first look, while no other server is heard', async () => {
  const { context, world, lines } = aNewMain();
  const router = { id: 3, name: 'Tower 3', command: '/radius set', newestAt: ago(60_000) };
  world.routers = [router, { ...router, id: 4, newestAt: null }];
  await updateChecklist(context);
  expect([lines()['router:3'], lines()['router:4']]).toEqual(['open, not_heard', 'open, not_heard']);
  world.routers = [
    { ...router, newestAt: ago(1_000) },
    { ...router, id: 4, newestAt: ago(90_000) },
  ];
  context.memory.probes.set(1, { lastGoodAtMs: NOW_MS, lastFailedAtMs: null, lastFailure: null, reply: null });
  await updateChecklist(context);
  expect([lines()['router:3'], lines()['router:4']], 'node 1 may have taken it').toEqual([
    'open, asks_one',
    'open, asks_one',
  ]);
  context.memory.probes.clear();
  await updateChecklist(context);
  expect([lines()['router:3'], lines()['router:4']]).toEqual(['done, asks_here', 'done, asks_here']);
  world.routers = [];
  await updateChecklist(context);
  expect(lines()['router:3']).toBe('done, asks_here');
});

test('the name of the panel is looked up as soon as it is typed, and another one begins anew', async () => {
  const { context, world, lines } = aNewMain();
  await updateChecklist(context);
  expect(world.asked).toBe(0);
  await namePanel(context, PROMOTION, 'panel.example.net');
  expect(lines()['dns']).toBe('open, leads_elsewhere');
  world.addresses = ['10.0.0.2'];
  await updateChecklist(context);
  expect(lines()['dns']).toBe('done, leads_here');
  const { asked } = world;
  await updateChecklist(context);
  expect(world.asked, 'what is done is not looked up again').toBe(asked);
  world.addresses = ['10.9.9.9'];
  await namePanel(context, PROMOTION, 'other.example.net');
  expect(lines()['dns']).toBe('open, leads_elsewhere');
});

test('a name that is typed during a look-up is looked up itself', async () => {
  const { context, lines } = aNewMain();
  await updateChecklist(context);
  await namePanel(context, PROMOTION, 'panel.example.net');
  const { addressesOf } = context.outside;
  context.outside.addressesOf = async () => {
    context.outside.addressesOf = addressesOf;
    await namePanel(context, PROMOTION, 'other.example.net');
    return { addresses: ['10.0.0.2'], fault: null };
  };
  await updateChecklist(context);
  expect(lines()['dns']).toBe('open, leads_elsewhere');
});

test('who ended what, and why, is an event; the last line ends the list and all calls to the outside', async () => {
  const { context, world, lines } = aNewMain();
  world.routers = [1, 2].map((id) => ({ id, name: `Tower ${String(id)}`, command: '/radius set', newestAt: null }));
  await updateChecklist(context);
  await settleLines(context, PROMOTION, { keys: ['tell'], state: 'done' }, 'rania');
  await settleLines(context, PROMOTION, { keys: ['tell'], state: 'done' }, 'karim');
  expect((await readChecklist(context, PROMOTION)).lines.at(-1)?.settled).toMatchObject({ by: 'rania' });
  await settleLines(
    context,
    PROMOTION,
    { keys: ['dns', 'old_main', 'router:1', 'router:2'], state: 'waived', reason: 'A test' },
    'karim',
  );
  expect(world.events.map(({ message }) => message)).toEqual([
    'rania ticked off “Notify your team” after the failover.',
    'karim skipped “Update DNS”, “Check router Tower 1”, “Check router Tower 2” and 1 more after the failover. A test',
    'Nothing is left to do after the failover to "Node 2".',
  ]);
  expect(readVerdict(context).code).not.toBe('took_over');
  context.outside.addressesOf = () => Promise.reject(new Error('asked'));
  context.panelFacts.routers = () => Promise.reject(new Error('asked'));
  await updateChecklist(context);
  await settleLines(context, PROMOTION, { keys: ['tell'], state: 'open' }, 'rania');
  expect([lines()['tell'], readVerdict(context).code]).toEqual(['open, by_hand', 'took_over']);
});

test('bad input gets one sentence and a code', async () => {
  const { context } = aNewMain();
  await updateChecklist(context);
  const settle = (keys: string[], id = PROMOTION) => settleLines(context, id, { keys, state: 'done' }, 'rania');
  await expect(settle(['old_main'])).rejects.toMatchObject({ code: 'BLOCKED' });
  await expect(settle(['nothing'])).rejects.toMatchObject({ code: 'INVALID_REQUEST', details: { field: 'keys' } });
  await expect(settle(['tell'], OPERATION)).rejects.toMatchObject({ code: 'NOT_FOUND' });
  await expect(readChecklist(context, "1'; DROP")).rejects.toMatchObject({ code: 'NOT_FOUND' });
});

test.each([
  ['a restart of the new main', [2], 2, 2, false],
  ['a failover and going back', [2], 2, 4, true],
  ['a switchover', [1], 1, 3, true],
  ['a switchover that the database does not have yet', [], 1, 3, true],
  ['a switchover and the way back', [1, 2], 2, 3, true],
])('the open list after %s', async (_name, promoted, mainNodeId, term, isObsolete) => {
  const { context } = aNewMain();
  await updateChecklist(context);
  const promotions = (await context.rows.listPromotions()).flatMap((first) => [
    first,
    ...promoted.map((nodeId, index) => ({
      ...first,
      promotion_id: OPERATION,
      term,
      timeline: 3 + index,
      node_id: nodeId,
    })),
  ]);
  context.rows.listPromotions = () => Promise.resolve(promotions);
  Object.assign(context.nodeFile.get().membership ?? {}, { main_node_id: mainNodeId });
  await updateChecklist(context);
  expect(context.memory.newestChecklist === null).toBe(isObsolete);
  expect((await readChecklist(context, PROMOTION)).is_obsolete).toBe(isObsolete);
});
