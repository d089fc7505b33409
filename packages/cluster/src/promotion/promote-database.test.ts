/** Tests when a promotion of this server's PostgreSQL goes on, and when it ends (docs/safety.md#promotion). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import { StepObsolete } from '../operations/run-plan.ts';
import type { Membership } from '../ports/node-file.ts';
import { untilAborted } from '../ports/shared/until-aborted.ts';
import { requireMembership, withMembership } from '../state/membership.ts';
import { divergence } from '../testing/old-main-in-memory.ts';
import { aServerWithRows } from '../testing/rows-in-memory.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { promoteAndSave, saveMissingPromotion } from './promote-database.ts';
import { promotionSteps } from './promotion-steps.ts';

const FORK = { timeline: 2, forkLsn: '0/3000000' };
const lost = new Fault('DATABASE_DOWN', 'The connection was closed.');

/** Creates node 2, which has claimed term 2. `promote` says what each call of pg_promote does. */
async function aCandidate(promote: (time: number) => unknown) {
  let times = 0;
  const server = await aServerWithRows({ node_id: 2, term: 2 }, { promote: () => promote((times += 1)) });
  const change = (changes: Partial<Pick<Membership, 'term' | 'main_node_id' | 'main_term' | 'fence'>>) =>
    server.context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, ...changes })));
  return Object.assign(server, { change, times: () => times });
}

test('safety.md#terms: a candidate that hears of a higher term gives up, although nobody knows its main yet', async () => {
  await using server = await aCandidate(async () => {
    await server.change({ term: 3 });
    throw lost;
  });
  await expect(promoteAndSave(server.context)).rejects.toBeInstanceOf(StepObsolete);
  expect(server.times()).toBe(1);
  // PostgreSQL may still end its promotion. The panel must not write then.
  expect(server.context.roles.view().gateShutBy).toBe('promotion');
});

test('only a lost connection is no answer: any other fault ends the wait for the promotion', async () => {
  const fault = new Fault('HOST_FAULT', 'PostgreSQL says no.');
  await using server = await aCandidate(() => Promise.reject(fault));
  await expect(promoteAndSave(server.context)).rejects.toBe(fault);
  const bug = Object.assign(new TypeError('A bug.'), { code: 'DATABASE_DOWN' });
  await using other = await aCandidate(() => Promise.reject(bug));
  await expect(promoteAndSave(other.context)).rejects.toBe(bug);
  expect([server.times(), other.times()]).toEqual([1, 1]);
});

test('safety.md#promotion: a database that takes writes already is known as promoted, also if its lease has just ended', async () => {
  await using server = await aCandidate((time) => {
    server.outside.seeDatabase('writable');
    if (time === 1) throw lost;
    return FORK;
  });
  const { context, outside } = server;
  outside.arbiter = arbiterWith({}, { main: null });
  context.memory.lease = { leaseId: '7', term: 2, ttlMs: 10_000, renewedMs: outside.bootMs - 8_999, lost: false };
  // Otherwise no server would know that this one is main, and nobody would shut it.
  expect(await promoteAndSave(context)).toMatchObject({ term: 2, timeline: 2, node_id: 2 });
});

test('safety.md#lease: a promotion does not begin at the moment at which the lease ends', async () => {
  for (const renewedAgoMs of [9_000, 8_999]) {
    await using server = await aCandidate(() => FORK);
    const { context, outside } = server;
    outside.arbiter = arbiterWith({}, { main: null });
    const renewedMs = outside.bootMs - renewedAgoMs;
    context.memory.lease = { leaseId: '7', term: 2, ttlMs: 10_000, renewedMs, lost: false };
    const promoted = promoteAndSave(context);
    if (renewedAgoMs === 9_000) await expect(promoted).rejects.toBeInstanceOf(StepObsolete);
    else await expect(promoted).resolves.toBeDefined();
  }
});

test.each([
  [
    'an admin has shut its writes',
    { fence: { kind: 'ordered', at: '2026-01-01T00:00:00.000Z', reason: 'Work.', term: 2 } as const },
  ],
  ['an admin has chosen another main', { main_node_id: 3, main_term: 1 }],
])('safety.md#fail-safe: a main that comes back is not promoted if, since it asked, %s', async (_, changes) => {
  await using server = await aCandidate(() => FORK);
  await server.change({ main_node_id: 2, main_term: 2 });
  await server.change(changes);
  const { context, clock } = server;
  const operation = { kind: 'resume_main' } as Operation;
  const promoted = promotionSteps.promote_database?.(context, operation, clock.timeout(60_000));
  await expect(promoted).rejects.toBeInstanceOf(StepObsolete);
  expect(server.times()).toBe(0);
});

test('docs/safety.md#replay: a promotion ends if the replay cannot end, and is tried again after any other fault', async () => {
  await using server = await aCandidate(() => FORK);
  const { context, outside, clock } = server;
  const promote = () => promotionSteps.promote_database?.(context, {} as Operation, clock.timeout(60_000));
  const lowerSettings = [{ name: 'max_connections', own: 100, mains: 200 }];
  outside.positions = { ...outside.positions, replay: { state: 'stopped', lowerSettings } };
  await expect(promote()).rejects.toBeInstanceOf(StepObsolete);
  Object.assign(context.replication, { positions: () => Promise.reject(lost) });
  await expect(promote()).rejects.toBe(lost);
  expect(server.times()).toBe(0);
});

const earlier = (timeline: number) => ({
  promotion_id: `0000000${String(timeline)}-0000-4000-8000-000000000000`,
  term: 1,
  timeline,
  node_id: 1,
  fork_lsn: '0/1000000',
  at: '2026-01-01T00:00:00.000Z',
});
const forks = [1, 2, 3].map((timeline) => ({ timeline, left_at_lsn: `0/${String(timeline)}000000` }));

test.each([
  ['all earlier ones are known', [2, 3], forks, { timeline: 4, fork_lsn: '0/3000000', node_id: 2 }],
  ['nothing is known', [], forks, { timeline: 4 }],
  ['it is known', [2, 4], forks, undefined],
  ['PostgreSQL was never promoted', [], [], undefined],
  ['PostgreSQL has no history', [], null, undefined],
])('safety.md#promotions: a promotion is added only if it is missing: %s', async (_, known, history, added) => {
  const timelineHistory = () => ({ timeline: 4, forks: history });
  await using main = await aServerWithRows(
    { node_id: 2, main_node_id: 2, promotions: known.map(earlier) },
    { timelineHistory },
  );
  const saved = await saveMissingPromotion(main.context);
  if (added === undefined) expect(saved).toBeUndefined();
  else expect(saved).toMatchObject(added);
  const timelines = main.context.nodeFile.get().membership?.promotions.map(({ timeline }) => timeline);
  expect(timelines).toEqual(added === undefined ? known : [...known, 4]);
});

/** Begins a promotion that PostgreSQL never ends by itself, and lets it run for this long. */
async function aSlowPromotion(forMs: number, replayLsn = 0x3000000n) {
  const promote = async (limitSeconds: number, signal: AbortSignal) => {
    await untilAborted(signal, server.clock.runFor(limitSeconds * 1_000));
    throw lost;
  };
  const server = await aServerWithRows({ node_id: 2, term: 2 }, { promote });
  const { context, outside, clock, calls } = server;
  outside.positions = { ...outside.positions, replayLsn };
  const ended = promoteAndSave(context).catch((error: unknown) => error);
  await clock.runFor(forMs);
  const cancelsAfter = async (membership: Membership): Promise<boolean> => {
    await context.nodeFile.update((file) => ({ ...file, membership }));
    await clock.runFor(50);
    return calls.includes('replication.cancelPromotion');
  };
  return Object.assign(server, { ended, cancelsAfter, membership: requireMembership(context.nodeFile.get()) });
}

test.each([
  ['for PostgreSQL', 1_000, 0x3000000n],
  ['for the replay', 12_000, 0x2000000n],
  ['for its next try', 10_200, 0x3000000n],
])('safety.md#promotion: a candidate that waits %s gives up as soon as it meets a newer main', async (_, ms, lsn) => {
  await using server = await aSlowPromotion(ms, lsn);
  expect(await server.cancelsAfter({ ...server.membership, term: 3 })).toBe(true);
  expect(await server.ended).toBeInstanceOf(StepObsolete);
});

test('another change of node.json does not disturb a promotion', async () => {
  await using server = await aSlowPromotion(1_000);
  expect(await server.cancelsAfter({ ...server.membership, display_name: 'Tyre' })).toBe(false);
  expect(server.calls.filter((call) => call === 'replication.promote')).toHaveLength(1);
});

test('a promotion that has ended does not watch node.json any more', async () => {
  await using server = await aCandidate(() => FORK);
  let watchers = 0;
  const onChange = () => ((watchers += 1), () => (watchers -= 1));
  await promoteAndSave({ ...server.context, nodeFile: { ...server.context.nodeFile, onChange } });
  expect(watchers).toBe(0);
});

test.each([
  ['a main whose gate is shut keeps the reason', 2, 'handover'],
  ['a secondary needs no shut gate to refuse writes', 1, null],
] as const)('safety.md#promotion: while PostgreSQL is promoted, %s', async (_, mainNodeId, shutBy) => {
  await using server = await aCandidate(() => Promise.reject(new Fault('HOST_FAULT', 'PostgreSQL says no.')));
  const { context } = server;
  await server.change({ main_node_id: mainNodeId });
  if (shutBy !== null) context.roles.shutGate(shutBy);
  await expect(promoteAndSave(context)).rejects.toThrow('PostgreSQL says no.');
  server.outside.seeDatabase('writable');
  expect(context.roles.view()).toMatchObject({ gateShutBy: shutBy, writesAllowed: false });
});

test('a main whose PostgreSQL falls silent in its promotion cancels it', async () => {
  const promote = () => {
    server.outside.seeDatabase('down');
    return Promise.reject(lost);
  };
  await using server = await aServerWithRows({}, { promote });
  await expect(promoteAndSave(server.context)).rejects.toMatchObject({ name: 'StepObsolete' });
  expect(server.calls.filter((call) => /promot/i.test(call))).toEqual([
    'replication.promote',
    'replication.cancelPromotion',
  ]);
});

test.each(['down', 'starting'] as const)(
  'safety.md#fail-safe: main gives up its own promotion at once if its PostgreSQL is %s',
  async (state) => {
    await using server = await aCandidate(() => {
      server.outside.seeDatabase(state);
      throw lost;
    });
    await server.change({ main_node_id: 2, main_term: 2 });
    const { context, clock } = server;
    const startMs = clock.steadyMs();
    await expect(promoteAndSave(context)).rejects.toBeInstanceOf(StepObsolete);
    // One call to promote and one to cancel, without a pause.
    expect(clock.steadyMs() - startMs).toBe(20);
  },
);

test('a candidate whose PostgreSQL restarts goes on with its promotion after a pause', async () => {
  const triedMs: number[] = [];
  await using server = await aCandidate((time) => {
    triedMs.push(server.clock.steadyMs());
    server.outside.seeDatabase(time === 1 ? 'starting' : 'writable');
    if (time === 1) throw lost;
    return FORK;
  });
  expect(await promoteAndSave(server.context)).toMatchObject({ timeline: 2, node_id: 2 });
  expect(Math.max(...triedMs) - Math.min(...triedMs)).toBeGreaterThan(100);
});

test.each([
  { hasDiverged: true, side: 'candidate', state: 'granted', goesBack: true },
  { hasDiverged: false, side: 'candidate', state: 'granted', goesBack: false },
  { hasDiverged: true, side: 'candidate', state: 'discarded', goesBack: false },
  { hasDiverged: true, side: 'main', state: 'granted', goesBack: false },
] as const)('only going back gives the promotion the id of its operation: %j', async (row) => {
  const { hasDiverged, side, state, goesBack } = row;
  const id = 'a3f0c1de-0000-4000-8000-000000000009';
  const goodUntil = { boot_id: 'this-boot', boot_ms: 200_000 };
  const handover = { operation_id: id, candidate_node_id: 2, term: 1, good_until: goodUntil, way: 'stop', side, state };
  const changes = { node_id: 2, term: 2, handover, divergence: hasDiverged ? divergence : null };
  await using server = await aServerWithRows(changes as Partial<Membership>);
  expect((await promoteAndSave(server.context)).promotion_id === id).toBe(goesBack);
});
