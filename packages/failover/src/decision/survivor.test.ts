/** What a shutdown and a former main that is off decide (docs/safety.md#shutdown, docs/safety.md#survivor). */
import { expect, test } from 'vitest';
import { asMain, asSecondaryAlone, codes, kinds, NOW_MS, type Changes } from '../testing/test-observation.ts';

const connected = {
  isolatedSinceMs: null,
  outageEndedMs: null,
  longOutageEndedMs: null,
  awaitsAnswers: false,
  mainAnswersAt: null,
  mainHeardElsewhereMs: null,
};

function afterBoot({ database, peer, self, ...rest }: Changes = {}) {
  return asMain({
    arbiter: null,
    ...rest,
    self: { lease: null, isFormerMainOff: true, startedMs: NOW_MS - 30_000, ...self },
    peer: { apiSilent: true, ...peer },
    database: { state: 'recovery', ...database },
  });
}

test.each([undefined, connected])('the survivor resumes after 30 s (witnesses: %j)', (isolation) => {
  expect(kinds(afterBoot({ isolation }))).toEqual(['resume_main']);
});

test.each<[string, Changes]>([
  ['the former main is only silent', { self: { isFormerMainOff: false } }],
  ['the former main answers', { peer: { apiSilent: false } }],
  ['a third server answers', { otherPeer: { apiSilent: false } }],
  ['it is fenced', { self: { fenced: true } }],
  ['it shuts down itself', { self: { shutdown: 'departing' } }],
  ['there is an arbiter', { arbiter: { silent: true } }],
  ['its panel has just started', { self: { startedMs: NOW_MS - 29_999 } }],
  ['its database has just started', { database: { sinceMs: NOW_MS - 29_999 } }],
  ['its network has just returned', { isolation: { ...connected, outageEndedMs: NOW_MS - 29_999 } }],
  ['no witness answers', { isolation: { ...connected, isolatedSinceMs: NOW_MS } }],
  ['no witness was asked yet', { isolation: { ...connected, awaitsAnswers: true } }],
])('the survivor does not resume if %s', (_, changes) => {
  expect(kinds(afterBoot(changes))).not.toContain('resume_main');
});

test('a server that was shut down does not take over before it has caught up', () => {
  expect(codes(asSecondaryAlone({ self: { mustCatchUp: true } }))).toEqual(['not_caught_up']);
});

test('the survivor says what it waits for', () => {
  expect(afterBoot({ self: { startedMs: NOW_MS - 10_000 } }).sentence).toContain('resumes by itself in 20');
  expect(afterBoot({ isolation: { ...connected, isolatedSinceMs: NOW_MS } }).sentence).toContain(
    'when it reaches a witness',
  );
});
