import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { forecastLoss } from '../replication/loss-forecast.ts';
import type { ReplayFacts } from '../decision/observation.ts';
import { evaluatePromotion, type PromotionFacts, type PromotionWarningCode } from './promotion-blockers.ts';

const heard = { mainKnownAt: '2026-11-27T20:40:37Z', mainHeardAt: null, receivedLsn: 9n, replayedLsn: 9n };
const noLoss = forecastLoss({ ...heard, mainWriteLsn: 9n });
const someLoss = forecastLoss({ ...heard, mainWriteLsn: 99n });
const unknownLoss = forecastLoss({ ...heard, mainWriteLsn: null });

/**
 * Main's processes died five minutes ago, and its machine says so. This secondary has received all that main wrote. The cluster
 * has no arbiter.
 */
const mainDead: PromotionFacts = {
  blockers: [],
  risks: [],
  nodeStatus: 'online',
  standing: 'attached',
  databaseState: 'recovery',
  mainTakesWrites: false,
  mainAnsweredAgeMs: 300_000,
  lateAfterMs: 60_000,
  offlineAfterMs: 120_000,
  mainContact: 'refuses',
  hasArbiter: false,
  mainHeartbeatAgeMs: 300_000,
  secondaryHeartbeatAgeMs: 300_000,
  replayLagSeconds: null,
  slotActive: null,
  mainVersion: '1.0.0',
  secondaryVersion: '1.0.0',
  lossForecast: noLoss,
};

/** Main lives and all is well. An admin who clicks Promote without care finds this. */
const mainAlive: PromotionFacts = {
  ...mainDead,
  mainAnsweredAgeMs: 1_000,
  mainContact: 'answers',
  mainHeartbeatAgeMs: 1_000,
  secondaryHeartbeatAgeMs: 1_000,
  replayLagSeconds: 0,
  slotActive: true,
};

function warnings(facts: PromotionFacts): PromotionWarningCode[] {
  return evaluatePromotion(facts).warnings.map(({ code }) => code);
}

test('main’s machine refuses all calls, and nothing is lost: one click, no name', () => {
  expect(evaluatePromotion(mainDead)).toEqual({ blockers: [], warnings: [], nameToType: null });
});

test('safety.md#two-servers-alone: a silent main may only be cut off, so main’s name is asked', () => {
  const silent: PromotionFacts = { ...mainDead, mainContact: 'silent' };
  for (const mainAnsweredAgeMs of [300_000, 20_000, null]) {
    const evaluation = evaluatePromotion({ ...silent, mainAnsweredAgeMs, ...livelySigns() });
    expect(evaluation.blockers).toEqual([]);
    expect(evaluation.warnings.map(({ code }) => code)).toEqual(['main_silent']);
    expect(evaluation.nameToType).toBe('main');
  }
  // Another warning does not change whose name it is.
  expect(evaluatePromotion({ ...silent, lossForecast: someLoss }).nameToType).toBe('main');
});

test('safety.md#two-servers-alone: an arbiter can tell a dead main from a cut link, but only while it answers', () => {
  const silent: PromotionFacts = { ...mainDead, mainContact: 'silent', hasArbiter: true };
  expect(evaluatePromotion(silent)).toMatchObject({ warnings: [], nameToType: null });
  const blockers = [{ code: 'arbiter_away', sentence: 'The arbiter does not answer.' }];
  expect(evaluatePromotion({ ...silent, blockers })).toMatchObject({ nameToType: 'main' });
});

test('main answers: the name is asked, for this one reason', () => {
  const evaluation = evaluatePromotion(mainAlive);
  expect(evaluation.blockers).toEqual([]);
  expect(evaluation.nameToType).toBe('candidate');
  expect(evaluation.warnings).toMatchObject([
    { code: 'main_answers', sentence: 'Main answered 1 s ago: if it is alive, there would be two mains.' },
  ]);
});

test('an arbiter that answers can tell a dead main, whatever else blocks the promotion', () => {
  const blockers = [{ code: 'cloning', sentence: 'The copy is not complete.' }];
  const silent: PromotionFacts = { ...mainDead, mainContact: 'silent', hasArbiter: true, blockers };
  expect(evaluatePromotion(silent)).toMatchObject({ warnings: [], nameToType: null });
});

test('main answered just within offline_after_ms, and just not', () => {
  expect(evaluatePromotion({ ...mainDead, mainAnsweredAgeMs: 119_999 }).nameToType).toBe('candidate');
  expect(evaluatePromotion({ ...mainDead, mainAnsweredAgeMs: 120_000 }).nameToType).toBeNull();
});

test('safety.md#standings: one that is not proved goes on by its typed name where nobody takes writes, and never beside a main', () => {
  for (const standing of ['unproved', 'diverged'] as const) {
    const evaluation = evaluatePromotion({ ...mainDead, standing });
    expect(evaluation.blockers).toEqual([]);
    expect(evaluation.nameToType).toBe('candidate');
    expect(evaluation.warnings.map(({ code }) => code)).toEqual([`node_${standing}`]);
    const beside = evaluatePromotion({ ...mainAlive, standing, mainTakesWrites: true });
    expect(beside.blockers.map(({ code }) => code)).toEqual(['main_takes_writes']);
  }
  expect(evaluatePromotion({ ...mainAlive, mainTakesWrites: true }).blockers).toEqual([]);
});

test('what the one table says is passed on as it is', () => {
  const blockers = [{ code: 'operation_running', sentence: 'This server is busy with the join.' }];
  expect(evaluatePromotion({ ...mainDead, blockers }).blockers).toEqual(blockers);
});

const WARNED_WHILE_ALIVE: readonly [code: PromotionWarningCode, facts: Partial<PromotionFacts>][] = [
  ['main_heartbeat_old', { mainHeartbeatAgeMs: 60_000 }],
  ['secondary_heartbeat_old', { secondaryHeartbeatAgeMs: null }],
  ['lag_over_5_s', { replayLagSeconds: 5 }],
  ['lag_over_5_s', { replayLagSeconds: 30 }],
  ['lag_over_30_s', { replayLagSeconds: 30.001 }],
  ['lag_unknown', { replayLagSeconds: null }],
  ['slot_inactive', { slotActive: false }],
  ['slot_unknown', { slotActive: null }],
];

test.each(WARNED_WHILE_ALIVE)('%s warns while main answers: %j', (code, facts) => {
  expect(warnings({ ...mainAlive, ...facts })).toEqual(['main_answers', code]);
});

const WARNED_ALWAYS: readonly [code: PromotionWarningCode, facts: Partial<PromotionFacts>][] = [
  ['main_never_heard', { mainAnsweredAgeMs: null, ...livelySigns() }],
  ['lag_over_5_s', { replayLagSeconds: 12 }],
  ['slot_inactive', { slotActive: false }],
  ['versions_differ', { mainVersion: '1.1.0' }],
  ['versions_unknown', { mainVersion: null }],
  ['node_fenced', { nodeStatus: 'fenced' }],
  ['other_is_ahead', { risks: [{ code: 'other_is_ahead', sentence: 'Tripoli has 1.2 MB more.' }] }],
  ['replay_paused', { replay: { state: 'paused_by_hand', lowerSettings: [] } }],
  ['replay_cannot_end', { replay: { state: 'stopped', lowerSettings: [], remedy: null } }],
  ['loss_expected', { lossForecast: someLoss }],
  ['loss_unknown', { lossForecast: unknownLoss }],
];

/** Facts that cause no other warning when nobody knows whether main is dead. */
function livelySigns(): Partial<PromotionFacts> {
  return { mainHeartbeatAgeMs: 0, secondaryHeartbeatAgeMs: 0, replayLagSeconds: 0, slotActive: true };
}

test.each(WARNED_ALWAYS)('%s warns and asks the name, though main is dead', (code, facts) => {
  const evaluation = evaluatePromotion({ ...mainDead, ...facts });
  expect(evaluation.warnings.map((warning) => warning.code)).toEqual([code]);
  expect(evaluation.nameToType).toBe('candidate');
});

test('a replay that runs is no warning, and one that the promotion cannot repair is a blocker instead', () => {
  expect(warnings({ ...mainDead, replay: { state: 'runs', lowerSettings: [], remedy: null } })).toEqual([]);
  expect(warnings({ ...mainDead, replay: { state: 'stopped', lowerSettings: [], remedy: 'psql' } })).toEqual([]);
});

test('a main that may be alive always asks for the name', async () => {
  await fc.assert(
    fc.property(fc.option(fc.nat({ max: 300_000 })), fc.boolean(), (mainAnsweredAgeMs, refuses) => {
      const mainContact = refuses ? 'refuses' : 'silent';
      const evaluation = evaluatePromotion({ ...mainDead, mainAnsweredAgeMs, mainContact });
      for (const { sentence } of evaluation.warnings) expect(sentence).toMatch(/^[A-Z].*\.$/);
      const wasAlive = mainAnsweredAgeMs === null || mainAnsweredAgeMs < 120_000;
      expect(evaluation.nameToType !== null).toBe(wasAlive || !refuses);
    }),
  );
});

test('safety.md#two-servers-alone: an arbiter that answers tells, also if something else blocks the promotion', () => {
  const blockers = [{ code: 'operation_running', sentence: 'This server is busy with the join.' }];
  const silent: PromotionFacts = { ...mainDead, mainContact: 'silent', hasArbiter: true, blockers };
  expect(evaluatePromotion(silent).nameToType).toBeNull();
});

test('safety.md#replay: an admin reads what the promotion does about a stopped replay', () => {
  const warned = (replay: ReplayFacts) =>
    evaluatePromotion({ ...mainDead, replay }).warnings.map(({ code, sentence }) => [code, sentence]);
  const lowerSettings = [{ name: 'max_connections', own: 100, mains: 200 }];
  expect(warned({ state: 'runs', lowerSettings: [] })).toEqual([]);
  expect(warned({ state: 'paused_by_hand', lowerSettings: [] })).toEqual([
    ['replay_paused', expect.stringMatching(/The promotion resumes it, and all that was received is replayed\.$/)],
  ]);
  expect(warned({ state: 'stopped', lowerSettings, remedy: null })).toEqual([
    ['replay_cannot_end', expect.stringMatching(/So it is restarted with main's values first\.$/)],
  ]);
  // Only an admin can repair this one. That blocks the promotion.
  expect(warned({ state: 'stopped', lowerSettings, remedy: 'systemctl restart postgresql' })).toEqual([]);
});

test('a database that is not in recovery is a reason against the promotion, and no warning without a code', () => {
  expect(evaluatePromotion({ ...mainDead, databaseState: 'down' }).warnings).toEqual(
    evaluatePromotion(mainDead).warnings,
  );
});
