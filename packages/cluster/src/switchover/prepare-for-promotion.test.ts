/** Tests what a candidate leaves behind that gives up (docs/safety.md#grant). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { discardBodySchema } from '@proxpanel/contracts/cluster/role-change';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { expect, test } from 'vitest';
import { changeMembership } from '../state/change-membership.ts';
import { reasonsInLog } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { giveUpCandidacy, prepareForPromotion, undoPreparation } from './prepare-for-promotion.ts';

const id = 'a3f0c1de-0000-4000-8000-000000000009';
const failed = { step: 'reach_end', reason: { sentence: 'Its replay is paused.' } };

/** Creates node 2, which has the grant and the lease. Main answers "discard" with `hear`. */
async function aCandidate(hear: (news: object) => unknown) {
  const until = { boot_id: 'this-boot', boot_ms: 110_000 };
  const handover = {
    operation_id: id,
    candidate_node_id: 2,
    term: 1,
    good_until: until,
    side: 'candidate' as const,
    state: 'granted' as const,
  };
  const restored: string[] = [];
  const replication = { restoreDelays: () => void restored.push('delays') };
  const rows = { appendEvents: () => undefined };
  const candidate = await aServerInMemory({ node_id: 2, handover }, { replication, rows });
  const { context, outside, members } = candidate;
  const lease = { nodeId: 2, term: 1, ttlMs: 10_000, grantedTtlMs: 10_000, leaseId: '8' };
  outside.arbiter = arbiterWith({}, { main: lease });
  context.memory.lease = { leaseId: '8', term: 1, ttlMs: 10_000, renewedMs: outside.bootMs, lost: false };
  context.memory.handover.preparedId = id;
  Object.assign(members.get(1) ?? {}, { answers: { discard: hear } });
  const giveUp = () => giveUpCandidacy(context, { id, actor: 'admin' } as Operation, failed);
  return { candidate, restored, giveUp };
}

test('safety.md#grant: a candidate gives up for good before main hears it, and keeps no lease', async () => {
  const heard: unknown[] = [];
  const { candidate, restored, giveUp } = await aCandidate((news) => {
    heard.push(news, candidate.context.nodeFile.get().membership?.handover?.state);
    return { discarded: true, promoted: false, term: 0 };
  });
  await using _ = candidate;
  await giveUp();
  expect(heard).toEqual([{ operation_id: id, reason: 'Its replay is paused.' }, 'discarded']);
  expect([candidate.outside.arbiter?.main, candidate.context.memory.lease]).toEqual([null, null]);
  expect(restored).toEqual(['delays']);
});

test('a candidate tells a main of an older version, too, that it gives up', async () => {
  const heard: object[] = [];
  const { candidate, giveUp } = await aCandidate((news) => {
    heard.push(news);
    if ('reason' in news) throw new Fault('INVALID_REQUEST', 'It knows no "reason".');
    return { discarded: true, promoted: false, term: 0 };
  });
  await using _ = candidate;
  await giveUp();
  expect(heard.at(-1)).toEqual({ operation_id: id });
});

test('the preparation of a newer change is not undone by the end of an older one', async () => {
  const { candidate, restored } = await aCandidate(() => null);
  await using _ = candidate;
  await undoPreparation(candidate.context, 'an older one');
  expect([candidate.context.memory.handover.preparedId, restored]).toEqual([id, []]);
});

test('a candidate that reaches neither main nor the arbiter gives up all the same, and says at which step', async () => {
  const { candidate, restored, giveUp } = await aCandidate(() => new Promise(() => undefined));
  await using _ = candidate;
  const { context, outside } = candidate;
  const releaseLease = () => Promise.reject(new Fault('ARBITER_AWAY', 'It is silent.'));
  Object.assign(context.arbiter, { releaseLease });
  const fromMs = outside.bootMs;
  await giveUp();
  expect(outside.bootMs - fromMs).toBeLessThan(3_500);
  expect(restored).toEqual(['delays']);
  const details = { operation_id: id, step: 'reach_end' };
  const event = { type: 'switchover_failed', actor: 'admin', severity: 'warning', details };
  expect(context.nodeFile.get().journal).toMatchObject([event]);
  expect(reasonsInLog(context)).toEqual(['It does not answer.', 'It is silent.']);
});

test('a main that refuses for another reason is told only once', async () => {
  let times = 0;
  const { candidate, giveUp } = await aCandidate(() => {
    times += 1;
    throw new Fault('BAD_TOKEN', 'It knows no such candidate.');
  });
  await using _ = candidate;
  await giveUp();
  expect(times).toBe(1);
});

test('a server that has become main has nobody to tell', async () => {
  const { candidate, restored, giveUp } = await aCandidate(() => null);
  await using _ = candidate;
  await changeMembership(candidate.context, (now) => ({ ...now, main_node_id: 2 }));
  candidate.outside.seeDatabase('writable');
  await giveUp();
  // Only a secondary has a replay that queries may delay.
  expect([restored, candidate.context.memory.handover.preparedId]).toEqual([[], null]);
  expect(candidate.calls.filter((name) => name.startsWith('discard'))).toEqual([]);
});

test.each([
  ['follows main', 1, ['replication.restoreDelays', 'replication.setStandbySource']],
  ['was not compared with main yet', 2, ['replication.restoreDelays']],
])('a candidate that gives up gets its source of WAL back only if it %s', async (_, nodeId, calls) => {
  await using two = await twoServersInMemory();
  const { second } = two;
  await changeMembership(second.context, (now) => ({ ...now, attached: { main_node_id: nodeId, term: 1 } }));
  second.calls.length = 0;
  await undoPreparation(second.context, id);
  expect(second.calls).toEqual(calls);
});

test('safety.md#following-main: a candidate that was promoted by hand meanwhile does not follow main before a comparison', async () => {
  await using two = await twoServersInMemory();
  const { second } = two;
  // Its new timeline may have the number of main's next one, and PostgreSQL would then follow main.
  second.outside.database = { ...second.outside.database, timeline: 2 };
  second.calls.length = 0;
  await undoPreparation(second.context, id);
  expect(second.calls).toEqual(['replication.restoreDelays']);
});

test('a preparation that cannot be undone is no fault: the next promotion ends it', async () => {
  const { candidate } = await aCandidate(() => null);
  await using _ = candidate;
  const restoreDelays = () => Promise.reject(new Fault('DATABASE_DOWN', 'It is away.'));
  Object.assign(candidate.context.replication, { restoreDelays });
  await undoPreparation(candidate.context, id);
  expect(candidate.context.memory.handover.preparedId).toBeNull();
  expect(reasonsInLog(candidate.context)).toEqual(['It is away.']);
});

test('safety.md#promotion: with "sync", nobody is told of a commit before the promotion is recorded', async () => {
  for (const durability of ['sync', 'async'] as const) {
    const awaits: boolean[] = [];
    const prepareCandidate = (commitsAwaitRecord: boolean) => void awaits.push(commitsAwaitRecord);
    const settings = { ...defaultClusterSettings, durability };
    await using two = await twoServersInMemory({ membership: { settings }, second: { prepareCandidate } });
    await prepareForPromotion(two.second.context, id);
    expect([awaits, two.second.calls.includes('guard.keep')]).toEqual([[durability === 'sync'], false]);
  }
});

test('safety.md#guard: a candidate has a guard before it can take the lease', async () => {
  await using two = await twoServersInMemory();
  const { context, outside } = two.second;
  two.main.outside.arbiter = arbiterWith({});
  const deadlines: number[] = [];
  Object.assign(context.guard, { keep: async (deadlineMs: number) => deadlines.push(deadlineMs) });
  await prepareForPromotion(context, id);
  expect(deadlines).toEqual([outside.bootMs + 120_000]);
});

test('safety.md#grant: a candidate whose PostgreSQL takes writes does not tell main that it may go on', async () => {
  const heard: object[] = [];
  const { candidate, giveUp } = await aCandidate((news) => heard.push(news));
  await using _ = candidate;
  candidate.outside.database = { ...candidate.outside.database, state: 'writable' };
  await giveUp();
  expect(heard).toEqual([]);
  expect(candidate.context.nodeFile.get().membership?.handover?.state).toBe('discarded');
});

test('a candidate that has become main tells nobody that it gives up, also while it is read-only', async () => {
  const { candidate, giveUp } = await aCandidate(() => null);
  await using _ = candidate;
  await changeMembership(candidate.context, (now) => ({ ...now, main_node_id: 2 }));
  await giveUp();
  expect(candidate.calls.filter((name) => name.startsWith('discard'))).toEqual([]);
});

test('a reason that is too long for main is shortened, so that main still hears that its candidate gives up', async () => {
  const heard: object[] = [];
  const { candidate } = await aCandidate((news) => heard.push(news));
  await using _ = candidate;
  const reason = { sentence: 'x'.repeat(5_000) };
  await giveUpCandidacy(candidate.context, { id, actor: 'admin' } as Operation, { ...failed, reason });
  expect(heard.map((news) => discardBodySchema.safeParse(news).success)).toEqual([true]);
});

test.each([
  ['has left its cluster', null],
  ['has no address of main', { peers: [] }],
])('a candidate that %s tells nobody, and still undoes its preparation', async (_, change) => {
  const { candidate, restored, giveUp } = await aCandidate(() => null);
  await using _candidate = candidate;
  const { context } = candidate;
  await context.nodeFile.update((file) => ({
    ...file,
    membership: change && file.membership && { ...file.membership, ...change },
  }));
  await giveUp();
  expect([restored, reasonsInLog(context)]).toEqual([['delays'], []]);
});
