/**
 * A server whose outside world is in memory follows a new main, or says why it does not (docs/safety.md#following-main). Node 1
 * was promoted at 0/3000000 in term 2.
 */
import { expect, test } from 'vitest';
import type { JoinScript, Membership } from '../ports/node-file.ts';
import { withMembership } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { aFollower, promotionOf, second, third, type Given } from '../testing/follower-in-memory.ts';
import { peerOf, rejoinScriptOf } from '../testing/node-file.ts';
import { AT, supersededFence as fence } from '../testing/old-main-in-memory.ts';

const first = promotionOf(1, '0/1000000');

test('safety.md#following-main: a former main that holds nothing of its own follows the new main by itself', async () => {
  await using former = await aFollower({});
  const { context, world } = former;
  context.roles.shutGate('fence');
  context.memory.standingFaults.set('fence', 'Its writes could not be stopped.');
  expect(await former.follow()).toBe('attached');
  expect(former.membership()).toMatchObject({
    fence: null,
    divergence: null,
    attached: { main_node_id: 1, term: 2 },
    slot_name: 'replica_2',
    proved_line: { timeline: 1, fork: null },
  });
  expect(world.sources).toMatchObject([{ host: '127.0.0.1', port: 5432, nodeId: 2, slotName: 'replica_2' }]);
  // The end of its WAL is only known once no more WAL arrives.
  const steps = former.calls.filter((name) => /clear|endOf|setStandby|node.json/.test(name));
  expect(steps.map((name) => name.replace('replication.', ''))).toEqual([
    ...['clearStandbySource', 'endOfWal', 'node.json', 'setStandbySource', 'node.json'],
  ]);
  expect(context.roles.view().gateShutBy).toBeNull();
  expect([...context.memory.standingFaults.keys()]).toEqual([]);
  expect([...context.memory.idleSlots.keys()]).toEqual(['replica_1']);
  expect(former.events()).toMatchObject([
    { type: 'rejoin_completed', node_id: 2, details: { bytes_past_fork: 0, term: 2, is_compared: true } },
  ]);
  expect(former.events()[0]?.message).toMatch(/"DC1 Primary" follows "Node 1" again by itself/);
});

test('safety.md#following-main: a secondary that was never main attaches without a word, also while Redis cannot follow', async () => {
  await using secondary = await aFollower({
    membership: { attached: { main_node_id: 3, term: 1 }, slot_name: 'replica_2' },
  });
  const { context, world } = secondary;
  world.redis = 'Main’s Redis is empty.';
  expect(await secondary.follow()).toBe('attached');
  expect(secondary.events()).toEqual([]);
  expect(context.memory.standingFaults.get('redis_follow')).toMatchObject({
    sentence: 'Redis does not follow main yet: Main’s Redis is empty.',
  });
});

test('safety.md#standings: a former main that wrote after the promotion has diverged, and says what it holds', async () => {
  await using former = await aFollower({ end: 0x300_1600n });
  former.mainAnswers();
  expect(await former.follow()).toBe('diverged');
  const said = {
    code: 'past_fork',
    repair: 'rewind',
    own_term: 1,
    own_timeline: 1,
    own_last_lsn: '0/3001600',
    own_promotion_ids: [],
    main_node_id: 1,
    main_term: 2,
    main_promotion_ids: [second.promotion_id],
    fork_lsn: '0/3000000',
    bytes_past_fork: 5_632,
  };
  const written = { table: AT, rows: 3 };
  expect(former.membership()).toMatchObject({
    attached: null,
    divergence: { ...said, rows_since_fork: [written, { table: 'nas', rows: 0 }] },
  });
  expect(former.events()).toHaveLength(1);
  expect(former.events()[0]).toMatchObject({ type: 'node_diverged', severity: 'critical', node_id: 2, details: said });
  expect(former.events()[0]?.details['rows_since_fork']).toEqual([written]);
  expect(former.world.sources).toEqual([]);
  expect(former.context.memory.lineInDoubtSinceMs).toBeNull();
  // It stays so, and asks nobody again.
  former.calls.length = 0;
  expect(await former.follow()).toBe('diverged');
  expect(former.calls).toEqual([]);
});

test('safety.md#promotions: main was promoted again while this server looked for its end: the newest list decides', async () => {
  await using secondary = await aFollower({ rows: [third], mains: [second], end: 0x300_0000n });
  secondary.mainAnswers({ promotions: [third], timeline: 3 });
  expect(await secondary.follow()).toBe('attached');
  expect(secondary.membership()?.divergence).toBeNull();
});

test.each([
  ['it wrote past the point where main was promoted', { end: 0x300_1600n }, true],
  ['its own promotion is in no list', { rows: [second], mains: [], timeline: 3 }, true],
  [
    'it lacks one of main’s promotions',
    { rows: [second], mains: [second, third], timeline: 2, end: 0x500_0000n },
    true,
  ],
  ['main’s list is only older than its data', { rows: [first, second], mains: [first], timeline: 2 }, false],
] satisfies [string, Given, boolean][])(
  'safety.md#standings: while main does not answer, the doubt survives a restart: %s',
  async (_, given, isDoubted) => {
    await using server = await aFollower({ membership: {}, ...given });
    expect(await server.follow()).toBe('not_yet');
    expect(server.membership()?.divergence).toBeNull();
    const doubt = { took_writes: false, reason: expect.stringMatching(/may hold writes/) as string };
    if (isDoubted) expect(server.membership()?.unproved).toMatchObject(doubt);
    else expect(server.membership()?.unproved).toBeNull();
    expect(server.context.memory.lineInDoubtSinceMs).toBeNull();
  },
);

test('safety.md#promotions: an answer of main without its timeline may lack the newest promotion, so it proves nothing', async () => {
  await using former = await aFollower({ end: 0x300_1600n });
  former.mainAnswers({ timeline: null });
  expect(await former.follow()).toBe('not_yet');
  expect(former.membership()).toMatchObject({ divergence: null, unproved: { took_writes: false } });
});

test('safety.md#histories: equal lists are no proof if main’s PostgreSQL left the timeline earlier', async () => {
  const forks = [{ timeline: 1, left_at_lsn: '0/3000000' }];
  await using former = await aFollower({ mains: [], forks, end: 0x300_1600n });
  former.mainAnswers({ timeline: 2 });
  expect(await former.follow()).toBe('diverged');
  // Nobody has recorded this promotion. So its time is not known, and no rows can be counted.
  expect(former.membership()?.divergence).toMatchObject({ fork_lsn: '0/3000000', rows_since_fork: [] });
});

test('safety.md#following-main: it does not look for its end while WAL still arrives, and gives up after ten seconds', async () => {
  await using former = await aFollower({});
  const { world, server, calls } = former;
  // It looks every 20 ms.
  server.takesMs['replication.positions'] = 0;
  const begun = () => server.clock.steadyMs() - clearedMs;
  const { clearStandbySource } = server.context.replication;
  let clearedMs = 0;
  server.context.replication.clearStandbySource = async () => {
    const isCleared = await clearStandbySource();
    clearedMs = server.clock.steadyMs();
    return isCleared;
  };
  world.receivers = [{ status: 'streaming', timeline: 1 }];
  await expect(former.follow()).rejects.toMatchObject({ code: 'BUSY' });
  expect(begun()).toBe(10_020);
  expect(server.context.memory.lineInDoubtSinceMs).toBeNull();
  expect(calls).not.toContain('replication.endOfWal');
  // A receiver that only waits gets no more WAL. But it may begin to stream again within a second.
  const [waits, streams] = [{ status: 'waiting' }, { status: 'streaming', timeline: 1 }];
  world.receivers = [streams, ...Array<typeof waits>(50).fill(waits), streams, waits];
  const { endOfWal } = server.context.replication;
  server.context.replication.endOfWal = (signal) => {
    expect(begun()).toBe(51 * 20 + 1_000);
    return endOfWal(signal);
  };
  expect(await former.follow()).toBe('attached');
});

test('safety.md#following-main: a server that may follow waits for no row, even if it was in doubt a moment ago', async () => {
  await using secondary = await aFollower({ membership: {} });
  secondary.context.memory.lineInDoubtSinceMs = bootMs(secondary.context);
  secondary.context.memory.receivedTimeline = 1;
  expect(await secondary.follow()).toBe('attached');
});

test('safety.md#following-main: the wait for the receiver ends with the panel’s wish', async () => {
  await using former = await aFollower({});
  former.world.receivers = [{ status: 'streaming', timeline: 1 }];
  const asked = new AbortController();
  const followed = former.follow(asked.signal);
  await former.server.clock.runFor(200);
  asked.abort(new Error('Enough.'));
  await expect(followed).rejects.toThrow('Enough.');
  expect(former.server.clock.steadyMs()).toBeLessThan(300);
});

test.each([
  [4_999, false],
  [5_000, true],
])('safety.md#promotions: WAL of a new timeline may bring its row for 5 s: after %i ms', async (afterMs, isStopped) => {
  const given = { rows: [first], mains: [first, second], timeline: 2, end: 0x300_1600n };
  await using secondary = await aFollower({ membership: {}, ...given });
  const { server, context, world, calls } = secondary;
  world.receivers = [{ status: 'streaming', timeline: 2 }, null];
  expect(await secondary.follow()).toBe('not_yet');
  // Before it decides, it asks PostgreSQL twice, for 10 ms each.
  server.clock.pass((context.memory.lineInDoubtSinceMs ?? 0) + afterMs - 20 - bootMs(context));
  await secondary.follow();
  expect(calls.includes('replication.clearStandbySource')).toBe(isStopped);
});

test('safety.md#promotions: a timeline whose row has arrived is compared at once', async () => {
  const mains = [second, third];
  await using secondary = await aFollower({ membership: {}, rows: [second], mains, timeline: 2, end: 0x400_1600n });
  secondary.mainAnswers();
  secondary.world.receivers = [{ status: 'streaming', timeline: 2 }, null];
  expect(await secondary.follow()).toBe('diverged');
});

const script = rejoinScriptOf();
const begun = { ...script, phases: [{ phase: 'copy' as const, state: 'running' as const, detail: '', at: AT }] };
const handover = {
  operation_id: 'a3f0c1de-0000-4000-8000-000000000009',
  candidate_node_id: 2,
  term: 2,
  side: 'candidate' as const,
  good_until: { boot_id: 'this-boot', boot_ms: 200_000 },
};

test.each<[string, { membership?: Partial<Membership>; script?: JoinScript }, boolean]>([
  ['is main itself', { membership: { main_node_id: 2 } }, false],
  ['has left its cluster', { membership: { is_active: false } }, false],
  ['still has the database from before it joined', { membership: { slot_name: 'replica_2' } }, false],
  ['may become main in a planned change', { membership: { handover: { ...handover, state: 'asked' } } }, false],
  ['was a candidate, and is none any more', { membership: { handover: { ...handover, state: 'discarded' } } }, true],
  ['is being repaired', { script: begun }, false],
  ['was repaired', { script: { ...begun, finished: true } }, true],
  ['has a repair script that nobody has started', { script }, true],
  ['has a script that copies main’s database', { script: { ...script, script_path: '/tmp/setup_replica.sh' } }, false],
])('safety.md#following-main: whether a server is compared with main that %s', async (_, given, isCompared) => {
  await using server = await aFollower({ membership: { ...given.membership } });
  const { context, calls } = server;
  await context.nodeFile.update((file) => ({ ...file, join_script: given.script ?? null }));
  calls.length = 0;
  expect(await server.follow()).toBe(isCompared ? 'attached' : 'not_yet');
  if (!isCompared) expect(calls).toEqual([]);
});

test('safety.md#following-main: nothing is compared without a cluster, while PostgreSQL takes writes, or before main was heard', async () => {
  await using server = await aFollower({});
  const { context, calls } = server;
  server.server.outside.seeDatabase('writable');
  expect(await server.follow()).toBe('not_yet');
  server.server.outside.seeDatabase('recovery');
  context.memory.mainsPromotions = null;
  expect(await server.follow()).toBe('not_yet');
  await context.nodeFile.update((file) => ({ ...file, membership: null }));
  expect(await server.follow()).toBe('not_yet');
  expect(calls).toEqual(['node.json']);
});

test('a repaired former main does not say that its own data were compared', async () => {
  await using former = await aFollower({ membership: { fence, peers: [peerOf(1), peerOf(2)] } });
  await former.context.nodeFile.update((file) => ({ ...file, join_script: { ...begun, finished: true } }));
  expect(await former.follow()).toBe('attached');
  expect(former.events()).toMatchObject([
    { message: expect.not.stringContaining('Nothing was lost'), details: { is_compared: false } },
  ]);
});

test('safety.md#fence: writes stay shut if this server was fenced again since the comparison began', async () => {
  await using former = await aFollower({});
  const { context } = former;
  context.roles.shutGate('fence');
  const { positions } = context.replication;
  context.replication.positions = async () => {
    const { membership } = context.nodeFile.get();
    if (membership?.fence === null) {
      await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, fence })));
    }
    return positions();
  };
  expect(await former.follow()).toBe('attached');
  expect(context.roles.view().gateShutBy).toBe('fence');
});

test('safety.md#promotions: nothing is decided if its promotions cannot be read again, or if it does not know main’s address', async () => {
  await using former = await aFollower({});
  const { context } = former;
  const { endOfWal } = context.replication;
  context.replication.endOfWal = (signal) => {
    former.server.outside.seeDatabase('down');
    return endOfWal(signal);
  };
  expect(await former.follow()).toBe('not_yet');
  expect(former.membership()).toMatchObject({ attached: null, unproved: null });
  const unproved = { since: AT, reason: 'It took writes.', took_writes: true };
  await using alone = await aFollower({ membership: { unproved, peers: [peerOf(2)] } });
  expect(await alone.follow()).toBe('not_yet');
});
