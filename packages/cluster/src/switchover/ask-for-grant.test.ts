/** Tests how a candidate reaches the end of main's WAL, and how it gets the grant (docs/safety.md#grant). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test, vi } from 'vitest';
import { changeMembership } from '../state/change-membership.ts';
import { peerOf } from '../testing/node-file.ts';
import { LAST_LSN, twoServersInMemory } from '../testing/two-servers.ts';
import { answerDiscard } from './answer-discard.ts';
import { beginCandidacy, candidateRun, type MainsWalEnd } from './switchover-candidate.ts';

const operation = { id: 'a3f0c1de-0000-4000-8000-000000000009', actor: 'rania' } as Operation;
const atStop = { lastLsn: '0/3000000', lastIsCheckpoint: true };

/** Creates a candidate that has begun to take over. Main answers "grant" with `grant`. */
async function aCandidate(grant: (body: object) => unknown = () => ({ granted: true }), end: MainsWalEnd = atStop) {
  const two = await twoServersInMemory();
  const { context, members, clock, calls } = two.second;
  Object.assign(members.get(1)?.answers ?? {}, { grant });
  await beginCandidacy(context, operation.id);
  calls.length = 0;
  const { steps } = candidateRun(end);
  const run = (name: 'reach_end' | 'ask_grant' | 'prepare_candidate', limitMs = 5_000) =>
    steps[name]?.(context, operation, clock.timeout(limitMs));
  return { two, second: two.second, run, handover: () => context.nodeFile.get().membership?.handover };
}

test.each([
  ['the checkpoint of its stop', true, LAST_LSN, LAST_LSN + 1n],
  ['the last position after a demotion', false, LAST_LSN - 1n, LAST_LSN],
])('safety.md#end-of-wal: a candidate waits until it has replayed %s', async (_, lastIsCheckpoint, before, after) => {
  const { two, second, run } = await aCandidate(undefined, { lastLsn: '0/3000000', lastIsCheckpoint });
  await using _two = two;
  const replayed = (replayLsn: bigint) => (second.outside.positions = { ...second.outside.positions, replayLsn });
  replayed(before);
  let isReached = false;
  const reached = run('reach_end', 20_000)?.then(() => (isReached = true));
  await second.clock.runFor(1_000);
  expect(isReached).toBe(false);
  replayed(after);
  await second.clock.runFor(50);
  expect(isReached).toBe(true);
  await reached;
});

test('safety.md#replay: a candidate whose replay stops at the last records does not wait for its time limit', async () => {
  const { two, second, run } = await aCandidate();
  await using _ = two;
  second.outside.positions = { ...second.outside.positions, replayLsn: LAST_LSN };
  const ended = run('reach_end', 20_000)?.then(
    () => 'reached',
    (error: unknown) => error,
  );
  await second.clock.runFor(100);
  const lowerSettings = [{ name: 'max_connections', own: 50, mains: 100 }];
  const replay = { state: 'stopped', lowerSettings } as never;
  second.outside.positions = { ...second.outside.positions, replay };
  const fromMs = second.outside.bootMs;
  expect(await ended).toMatchObject({ code: 'BLOCKED' });
  expect(second.outside.bootMs - fromMs).toBeLessThan(100);
});

test('safety.md#database-down: if main is dead, the candidate replays what it has, and asks without a position', async () => {
  const bodies: object[] = [];
  const grant = (body: object) => (bodies.push(body), { granted: true });
  const { two, second, run } = await aCandidate(grant, { lastLsn: null, lastIsCheckpoint: false });
  await using _ = two;
  await run('reach_end');
  expect(second.calls).toEqual(['replication.positions', 'replication.endOfWal']);
  await run('ask_grant');
  expect(bodies).toEqual([{ operation_id: operation.id, term: 1, candidate_node_id: 2, received_lsn: '0/0' }]);
});

test('a candidate that was not prepared before prepares itself now', async () => {
  const { two, second, run } = await aCandidate();
  await using _ = two;
  expect(await run('prepare_candidate')).not.toMatchObject({ skipped: true });
  expect(second.calls).toContain('replication.prepareCandidate');
  second.calls.length = 0;
  expect(await run('prepare_candidate')).toMatchObject({ skipped: true });
  expect(second.calls).toEqual([]);
});

test.each([
  ['enough time is left', 8_000, false],
  ['a long replay has left too little time', 7_999, true],
])('safety.md#grant: a candidate counts its time from its request: %s', async (_, leftMs, isNew) => {
  const { two, second, run, handover } = await aCandidate();
  await using _two = two;
  const deadlineMs = () => (handover() as { good_until: { boot_ms: number } }).good_until.boot_ms;
  const beforeMs = deadlineMs();
  second.clock.pass(beforeMs - leftMs - second.outside.bootMs);
  const askedMs = second.outside.bootMs;
  await run('ask_grant');
  // The disk needs 10 ms for a new deadline, and only then the candidate asks.
  expect(deadlineMs()).toBe(isNew ? askedMs + 10 + 10_000 : beforeMs);
  expect(second.context.memory.handover.grantedId).toBe(operation.id);
  // From here on PostgreSQL must follow nobody.
  expect(second.calls).toContain('replication.clearStandbySource');
});

test('a candidate leaves the removal of its password until clients write again', async () => {
  const { two, second, run } = await aCandidate();
  await using _ = two;
  const clear = vi.spyOn(second.context.replication, 'clearStandbySource');
  await run('ask_grant');
  expect(clear.mock.calls).toEqual([[{ keepsPassword: true }]]);
});

test('safety.md#grant: a lost answer is asked for again, and a refusal is not', async () => {
  let times = 0;
  const lost = await aCandidate(() => {
    times += 1;
    return times === 1 ? new Promise(() => undefined) : { granted: true };
  });
  await using _lost = lost.two;
  const fromMs = lost.second.outside.bootMs;
  await lost.run('ask_grant');
  expect([times, lost.second.outside.bootMs - fromMs < 1_700]).toEqual([2, true]);
  times = 0;
  const refused = await aCandidate(() => ((times += 1), { granted: false, reason: 'It was rolled back.' }));
  await using _refused = refused.two;
  await expect(refused.run('ask_grant')).rejects.toThrow('It was rolled back.');
  expect([times, refused.second.context.memory.handover.grantedId]).toEqual([1, null]);
});

test('a candidate does not ask for the grant for ever', async () => {
  const { two, second, run } = await aCandidate(() => Promise.reject(new Fault('MAIN_UNREACHABLE', 'It is away.')));
  await using _ = two;
  const fromMs = second.outside.bootMs;
  await expect(run('ask_grant')).rejects.toThrow();
  expect(second.outside.bootMs - fromMs).toBeLessThan(5_500);
});

test('safety.md#grant: a candidate that main has asked to give up does not ask any more', async () => {
  const { two, second, run, handover } = await aCandidate();
  await using _ = two;
  await answerDiscard(second.context, { operation_id: operation.id }, 1);
  expect(handover()?.state).toBe('discarded');
  await expect(run('ask_grant')).rejects.toMatchObject({ code: 'GRANT_REFUSED' });
  expect(second.calls).not.toContain('grant 1');
});

test('safety.md#grant: a candidate asks only after its disk says that it asks, however slow the disk is', async () => {
  const { two, second, run } = await aCandidate();
  await using _ = two;
  const { handover } = second.context.memory;
  handover.asking = { operationId: operation.id, written: second.clock.runFor(1_000) };
  const asked = run('ask_grant');
  await second.clock.runFor(900);
  expect(second.calls).toEqual([]);
  await asked;
  expect(second.calls).toContain('grant 1');
  handover.asking = { operationId: operation.id, written: Promise.reject(new Fault('HOST_FAULT', 'It is full.')) };
  await expect(run('ask_grant')).rejects.toMatchObject({ code: 'HOST_FAULT' });
  // An earlier switchover does not matter.
  handover.asking = { operationId: 'an earlier one', written: new Promise(() => undefined) };
  await run('ask_grant');
});

test('a candidate whose PostgreSQL starts again meanwhile goes on looking', async () => {
  const { two, second, run } = await aCandidate();
  await using _ = two;
  second.outside.seeDatabase('down');
  let isReached = false;
  const reached = run('reach_end')?.then(() => (isReached = true));
  await second.clock.runFor(500);
  expect(isReached).toBe(false);
  second.outside.seeDatabase('recovery');
  await reached;
});

test('safety.md#replay: a candidate whose replay is paused does not wait for the WAL of a dead main', async () => {
  const { two, second, run } = await aCandidate(undefined, { lastLsn: null, lastIsCheckpoint: false });
  await using _ = two;
  second.outside.positions = { ...second.outside.positions, replay: { state: 'paused_by_hand', lowerSettings: [] } };
  await expect(run('reach_end')).rejects.toMatchObject({ code: 'BLOCKED' });
});

test('a candidate that has lost sight of its PostgreSQL names the position that it had reached', async () => {
  const bodies: object[] = [];
  const { two, second, run } = await aCandidate((body) => (bodies.push(body), { granted: true }));
  await using _ = two;
  second.context.memory.positions = null;
  await run('ask_grant');
  expect(bodies).toMatchObject([{ received_lsn: atStop.lastLsn }]);
});

test('a candidate that has no address of main says so', async () => {
  const { two, second, run } = await aCandidate();
  await using _ = two;
  await changeMembership(second.context, (now) => ({ ...now, peers: [peerOf(2)] }));
  await expect(run('ask_grant')).rejects.toMatchObject({ code: 'NOT_MAIN' });
});

test.each([
  ['a new timeline', 2, 1, false],
  ['its old timeline', 1, 1, true],
  ['nothing', null, 1, true],
  ['a timeline, and has never compared one', 2, null, true],
])('safety.md#promotions: main refuses a candidate that has received %s', async (_, received, proved, isCleared) => {
  const { two, second, run } = await aCandidate(() => Promise.reject(new Fault('GRANT_REFUSED', 'It takes writes.')));
  await using _two = two;
  const line = proved === null ? null : { timeline: proved, fork: null };
  await changeMembership(second.context, (now) => ({ ...now, proved_line: line }));
  second.context.memory.receivedTimeline = received;
  await expect(run('ask_grant')).rejects.toMatchObject({ code: 'GRANT_REFUSED' });
  // Without its source, it would never get the row of main's promotion, and would call itself diverged.
  expect(second.calls.includes('replication.clearStandbySource')).toBe(isCleared);
});
