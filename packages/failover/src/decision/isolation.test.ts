/** safety.md#isolation: what the checks change in a decision. Main has been silent for 200 s. */
import { expect, test } from 'vitest';
import { whatBlocks, whatWarnsAdmin } from '../blockers/find-blockers.ts';
import { asSecondaryAlone, candidateView, codes, kinds, NOW_MS, type Changes } from '../testing/test-observation.ts';
import type { IsolationFacts } from './observation.ts';
import { silenceOf } from './silence.ts';

const well: IsolationFacts = {
  isolatedSinceMs: null,
  outageEndedMs: null,
  longOutageEndedMs: null,
  awaitsAnswers: false,
  mainAnswersAt: null,
  mainHeardElsewhereMs: null,
};
const decideWith = (facts: Partial<IsolationFacts>, changes: Changes = {}) =>
  asSecondaryAlone({ ...changes, isolation: { ...well, ...facts } });
const isolated = { isolatedSinceMs: NOW_MS - 3_000 };
const elsewhere = { mainAnswersAt: '203.0.113.10', mainHeardElsewhereMs: NOW_MS - 1_000 };
const returned = (agoMs: number) => ({ outageEndedMs: NOW_MS - agoMs, longOutageEndedMs: NOW_MS - agoMs });

test('with a witness and no other path, the secondary takes over', () => {
  expect(kinds(decideWith({}))).toEqual(['fail_over']);
});

test.each([
  ['no_witness', isolated],
  ['main_answers_elsewhere', elsewhere],
])('%s blocks only the automatic failover, and warns an admin', (code, facts) => {
  const view = candidateView({ arbiter: null, isolation: { ...well, ...facts } });
  const askers = (['automatic', 'hand_over', 'planned', 'emergency'] as const).filter((asker) =>
    whatBlocks(asker, view).some((blocker) => blocker.code === code),
  );
  expect(askers).toEqual(['automatic']);
  expect(whatWarnsAdmin(view)).toMatchObject([{ code, sentence: expect.any(String) as string }]);
});

test('the block is announced after the real silence, however often the network has returned', () => {
  expect(kinds(decideWith({ ...isolated, ...returned(20_000), awaitsAnswers: true }))).toEqual(['tell_blocked']);
  const recent = { heardMs: NOW_MS - 119_000, databaseAnsweredMs: null };
  const before = decideWith(isolated, { peer: recent });
  expect([kinds(before), before.countdownMs]).toEqual([[], null]);
});

test('while main is heard, silent witnesses are a reason only after 15 s', () => {
  const heard = { database: { walFlows: true } };
  expect(codes(decideWith(isolated, heard))).not.toContain('no_witness');
  expect(codes(decideWith({ isolatedSinceMs: NOW_MS - 15_000 }, heard))).toContain('no_witness');
});

test.each([
  ['after a long outage, the silence counts anew', returned(30_000), 90_000],
  ['after a short one, main gets 10 s to be reached', { outageEndedMs: NOW_MS - 4_000 }, 6_000],
  ['an answer at another address restarts it', { mainHeardElsewhereMs: NOW_MS - 50_000 }, 70_000],
  ['it does not end before the witnesses were asked', { awaitsAnswers: true }, 1_000],
  ['none runs while main answers at another address', elsewhere, null],
])('the countdown: %s', (_, facts, countdownMs) => {
  expect(decideWith(facts)).toMatchObject({ actions: [], countdownMs });
});

test('after an outage, a secondary with more WAL still goes first', () => {
  const otherPeer = { receivedLsn: 2n ** 60n, walFlows: false };
  expect(codes(decideWith(returned(121_000), { otherPeer }))).toEqual(['other_is_ahead']);
});

test.each([
  ['counts anew', { countsAnew: true }, 'async', ['other_is_ahead']],
  ['counted anew when it fell silent', { countsAnew: true, apiSilent: true }, 'async', []],
  ['does not take over', {}, 'sync', []],
  ['reaches no witness', { isIsolated: true }, 'async', []],
  ['reaches no witness', { isIsolated: true }, 'sync', ['other_is_ahead']],
] as const)('after the usual wait for a secondary with more WAL that %s (%j, %s)', (_, peer, durability, blockers) => {
  const otherPeer = { receivedLsn: 2n ** 60n, walFlows: false, ...peer };
  expect(codes(decideWith({}, { otherPeer, policy: { durability } }))).toEqual(blockers);
});

test('a short outage and another path to main block nothing while main’s panel answers', () => {
  const blockers = codes(decideWith({ ...isolated, ...elsewhere }, { peer: { apiSilent: false } }));
  expect(blockers).toContain('main_answers');
  expect(blockers).not.toContain('no_witness');
  expect(blockers).not.toContain('main_answers_elsewhere');
});

test.each([
  ['without an arbiter, from the end of a pause', null, 5_000],
  ['with an arbiter, also during a pause', {}, 200_000],
])('main’s silence counts %s', (_, arbiter, countedMs) => {
  const view = candidateView({ arbiter, self: { pauseEndedMs: NOW_MS - 5_000 } });
  expect(silenceOf(view, view.policy).countedMs).toBe(countedMs);
});
