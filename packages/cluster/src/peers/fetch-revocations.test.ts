/** The rules of docs/safety.md#returning-servers. */
import { expect, test } from 'vitest';
import type { RevocationPage } from '@proxpanel/contracts/accounts/sessions';
import { Defect } from '@proxpanel/contracts/defect';
import { Fault, type ErrorCode } from '@proxpanel/contracts/fault';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import type { Membership } from '../ports/node-file.ts';
import type { PeerTarget } from '../ports/peer-ports.ts';
import { withMain, withMembership } from '../state/membership.ts';
import { bootMs, contactWith, recordContact } from '../state/peer-contact.ts';
import { movingClock } from '../testing/moving-clock.ts';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { followMainsRevocations, termAsMain } from './fetch-revocations.ts';

const ROUND_TRIP_MS = 50;
const peers = [peerOf(1), peerOf(2), peerOf(3)];
const asMain = membershipOf({ node_id: 1, peers, term: 2, main_term: 2 });
const asSecondary: Membership = { ...asMain, node_id: 2 };

type Answer = (after: string | null) => Promise<RevocationPage>;

function pageOf(term: number, jti: string, more: Partial<RevocationPage> = {}): RevocationPage {
  return { term, takes_writes: true, revocations: [{ jti, expires_at: '' }], next: null, ...more };
}

function mainOf(...page: Parameters<typeof pageOf>): Answer {
  return () => Promise.resolve(pageOf(...page));
}

function unsigned(code: ErrorCode): Answer {
  return () => Promise.reject(new Fault('BAD_REPLY', 'Unsigned.', { cause: new Fault(code, code) }));
}

const notMain: Answer = () => Promise.reject(new Fault('NOT_MAIN', 'Not main.'));
const hanging: Answer = () => Promise.withResolvers<RevocationPage>().promise;

/** @param answers by node id. A member without one is not main. */
async function serverWith(membership: Membership | null, answers: Record<number, Answer> = {}) {
  const clock = movingClock({ bootId: 'boot', bootMs: 1_000, wallMs: 0 });
  const { file: nodeFile } = await temporaryNodeFile(membership);
  const [memory, log] = [createClusterMemory(), recordingLog()];
  const asked: number[] = [];
  const learnt: string[] = [];
  const redis = { linkUp: true };
  async function call(_name: string, { nodeId }: PeerTarget, { after }: { after: string | null }) {
    asked.push(Number(nodeId));
    await clock.runFor(ROUND_TRIP_MS);
    return { body: await (answers[Number(nodeId)] ?? notMain)(after) };
  }
  const ports = { peers: { call }, redis: { view: () => redis }, ending: new AbortController().signal };
  const context = { ...ports, clock, nodeFile, memory, log } as unknown as ClusterContext;
  const mains = followMainsRevocations(context, (sent) => learnt.push(...sent.map(({ jti }) => jti)));

  async function waitedMs(): Promise<number> {
    const startedMs = clock.steadyMs();
    await mains.untilFetched();
    return clock.steadyMs() - startedMs;
  }

  async function missProbe(nodeId: number): Promise<void> {
    contactWith(context, nodeId).failedMs = bootMs(context);
    await clock.runFor(1_000);
  }

  function answerProbe(nodeId: number, role: string, term: number): void {
    contactWith(context, nodeId).probedMs = bootMs(context);
    memory.probes.set(nodeId, { reply: { role, term } } as never);
  }

  return { context, clock, log, redis, mains, answers, asked, learnt, waitedMs, missProbe, answerProbe };
}

test.each([
  ['a standalone server', null],
  ['a former member', { ...asSecondary, is_active: false }],
])('%s asks nobody, and nobody waits', async (_who, membership) => {
  const { mains, waitedMs, asked, redis } = await serverWith(membership);
  redis.linkUp = false;
  mains.fetchIfDue();
  expect([await waitedMs(), asked]).toEqual([0, []]);
});

test('an old main finds the new one, and does not wait for a silent third server', async () => {
  const { waitedMs, learnt } = await serverWith(asMain, { 2: hanging, 3: mainOf(3, 'a') });
  expect([await waitedMs(), learnt]).toEqual([ROUND_TRIP_MS, ['a']]);
});

test('a secondary fetches every page, and nobody waits afterwards', async () => {
  const paged: Answer = (after) => Promise.resolve(after === 'a' ? pageOf(2, 'b') : pageOf(2, 'a', { next: 'a' }));
  const { waitedMs, learnt } = await serverWith(asSecondary, { 1: paged });
  expect([await waitedMs(), learnt]).toEqual([2 * ROUND_TRIP_MS, ['a', 'b']]);
  expect(await waitedMs()).toBe(0);
});

test('the loop fetches before anybody asks', async () => {
  const { mains, clock, waitedMs, learnt } = await serverWith(asSecondary, { 1: mainOf(2, 'a') });
  mains.fetchIfDue();
  await clock.runFor(1_000);
  expect([await waitedMs(), learnt]).toEqual([0, ['a']]);
});

test.each([
  ['refuses the connection', () => Promise.reject(new Fault('MAIN_UNREACHABLE', 'Refused.')), ROUND_TRIP_MS],
  ['lacks the route', unsigned('NOT_FOUND'), ROUND_TRIP_MS],
  ['hangs', hanging, 3_000],
  ['keeps refusing the secret', unsigned('SECRET_MISMATCH'), 3_000],
])('people get in if main %s, and wait only once', async (_how, answer, limitMs) => {
  const { waitedMs, log } = await serverWith(asSecondary, { 1: answer });
  expect([await waitedMs(), await waitedMs(), log.lines]).toEqual([limitMs, 0, []]);
});

test('stops sending a refused secret after 3 s', async () => {
  const { waitedMs, clock, asked } = await serverWith(asSecondary, { 1: unsigned('SECRET_MISMATCH') });
  await waitedMs();
  await clock.runFor(10_000);
  // Each call takes 50 ms, and each pause 200 ms.
  expect(asked.filter((nodeId) => nodeId === 1)).toHaveLength(13);
});

test('waits for a cluster secret that main is handing out', async () => {
  const { waitedMs, clock, answers, learnt } = await serverWith(asMain, { 2: unsigned('SECRET_MISMATCH') });
  clock.startTimer(1_000, () => (answers[2] = mainOf(3, 'a')));
  await waitedMs();
  expect(learnt).toEqual(['a']);
});

test('an answer counts also after people have been let in', async () => {
  const { waitedMs, clock, answers, learnt } = await serverWith(asSecondary);
  answers[1] = () => clock.runFor(4_000).then(() => pageOf(2, 'a'));
  expect([await waitedMs(), learnt]).toEqual([3_000, []]);
  await clock.runFor(2_000);
  expect(learnt).toEqual(['a']);
});

test.each([
  ['main', 'a replaced main', asMain, 1],
  ['main', 'a rival of its own term', asMain, 2],
  ['a secondary', 'a replaced main', asSecondary, 1],
])('%s takes nothing from %s', async (_who, _whom, membership, term) => {
  const { waitedMs, learnt } = await serverWith(membership, { 3: mainOf(term, 'a') });
  await waitedMs();
  expect(learnt).toEqual([]);
});

test.each([
  ['a main that takes no writes', mainOf(2, 'a', { takes_writes: false })],
  ['a replaced main', mainOf(1, 'a')],
])('%s does not end the wait for a newer one', async (_who, answer) => {
  const { waitedMs, clock, answers, learnt } = await serverWith(asSecondary, { 1: answer });
  answers[3] = () => clock.runFor(500).then(() => pageOf(3, 'b'));
  await waitedMs();
  expect(learnt).toContain('b');
});

test('does not ask a server that was removed while this one was off', async () => {
  const { context, mains, clock, asked } = await serverWith(asSecondary);
  context.memory.isListOld = true;
  const fetched = mains.untilFetched();
  await clock.runFor(500);
  await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, peers: peers.slice(0, 2) })));
  context.memory.isListOld = false;
  await fetched;
  expect(asked).toEqual([1]);
});

test('a server that leaves the cluster during its start asks nobody', async () => {
  const { context, mains, asked } = await serverWith(asSecondary);
  context.memory.isListOld = true;
  const fetched = mains.untilFetched();
  await context.nodeFile.update((file) => ({ ...file, membership: null }));
  context.memory.isListOld = false;
  await fetched;
  expect(asked).toEqual([]);
});

test("nobody waits on a secondary for main's regular answers, or when another secondary returns", async () => {
  const { waitedMs, missProbe, answerProbe } = await serverWith(asSecondary);
  await waitedMs();
  await missProbe(3);
  answerProbe(1, 'main', 2);
  answerProbe(3, 'secondary', 2);
  expect(await waitedMs()).toBe(0);
});

test.each([
  ['a secondary', asSecondary, 2],
  ['a replaced main', asMain, 3],
])('%s that was cut off fetches once, when main answers again', async (_who, membership, term) => {
  const { context, waitedMs, answers, learnt, missProbe, answerProbe } = await serverWith(membership);
  await waitedMs();
  answerProbe(3, 'main', term);
  await missProbe(3);
  answers[3] = mainOf(term, 'a');
  recordContact(context, 3);
  expect(await waitedMs()).toBe(0);
  answerProbe(3, 'main', term);
  expect([await waitedMs(), learnt, await waitedMs()]).toEqual([ROUND_TRIP_MS, ['a'], 0]);
});

test('nobody waits on main when another server returns, or at a later switchover to that server', async () => {
  const { context, waitedMs, missProbe, answerProbe } = await serverWith(asMain);
  await waitedMs();
  await missProbe(2);
  await missProbe(3);
  answerProbe(2, 'secondary', 2);
  answerProbe(3, 'main', 1);
  expect(await waitedMs()).toBe(0);
  await context.nodeFile.update((file) => withMembership(file, (now) => withMain(now, 2, 3)));
  answerProbe(2, 'main', 3);
  expect(await waitedMs()).toBe(0);
});

test('a main that was frozen, and so has missed no probe, fetches once when it is fenced', async () => {
  const { context, waitedMs, answers, learnt } = await serverWith(asMain);
  await waitedMs();
  answers[2] = mainOf(3, 'a');
  const fence = { kind: 'superseded', at: new Date(0).toISOString(), reason: 'Replaced.', term: 3 } as const;
  await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...withMain(now, 2, 3), fence })));
  expect([await waitedMs(), learnt, await waitedMs()]).toEqual([ROUND_TRIP_MS, ['a'], 0]);
  await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, fence: null })));
  expect(await waitedMs()).toBe(0);
});

test('a secondary without replication asks again only 5 s after the end of its last fetch', async () => {
  const { mains, clock, redis, asked } = await serverWith(asSecondary, { 1: mainOf(2, 'a') });
  redis.linkUp = false;
  const countsAfter = async (durationMs: number): Promise<number> => {
    await clock.runFor(durationMs);
    mains.fetchIfDue();
    await clock.runFor(0);
    return asked.filter((nodeId) => nodeId === 1).length;
  };
  expect([await countsAfter(0), await countsAfter(ROUND_TRIP_MS + 4_999), await countsAfter(1)]).toEqual([1, 1, 2]);
});

test.each([
  ['a secondary without replication asks every 5 s', asSecondary, false, false, 3],
  ['a secondary whose Redis follows asks only at its start', asSecondary, true, false, 1],
  ['a secondary that gets WAL asks only at its start', asSecondary, false, true, 1],
  ['main asks only at its start', asMain, false, false, 1],
])('%s', async (_title, membership, linkUp, getsWal, callCount) => {
  const { context, mains, clock, redis, asked, waitedMs } = await serverWith(membership);
  redis.linkUp = linkUp;
  const receiver = { status: 'streaming', lastMessageAgeMs: 0, timeoutMs: 1 };
  if (getsWal) context.memory.positions = { receiver } as never;
  await waitedMs();
  for (let second = 0; second < 14; second += 1) {
    mains.fetchIfDue();
    expect(await waitedMs()).toBe(0);
    await clock.runFor(1_000);
  }
  expect(asked.filter((nodeId) => nodeId === 3)).toHaveLength(callCount);
});

test('a defect is logged, and keeps nobody out', async () => {
  const { waitedMs, log } = await serverWith(asSecondary, { 1: () => Promise.reject(new Defect('Impossible.')) });
  expect([await waitedMs(), log.lines.length]).toEqual([ROUND_TRIP_MS, 1]);
});

test.each([
  ['main', asMain, 2],
  ['a secondary', asSecondary, null],
  ['the main of a disbanded cluster', { ...asMain, is_active: false }, null],
  ['a standalone server', null, null],
])('termAsMain of %s', async (_who, membership, term) => {
  expect(termAsMain((await serverWith(membership)).context)).toBe(term);
});
