import type { DatabaseState, NodeStatus } from '@proxpanel/contracts/roles';
import {
  readinessIndicators,
  type IndicatorName,
  type IndicatorFacts,
  type ReadinessIndicator,
} from '../health/indicators.ts';
import type { FailoverBlockerCode } from '../decision/decision.ts';
import type { LossForecast } from '../replication/loss-forecast.ts';
import type { ReplayFacts, Standing } from '../decision/observation.ts';
import type { Reason } from '@proxpanel/contracts/primitives';
import { whyReplayStopped } from '../replication/replay.ts';
import { inTurn, say } from '@proxpanel/contracts/messages/say';

/**
 * Above this lag, the warning before an emergency promotion has the code `lag_over_30_s`, not `lag_over_5_s`. It does not
 * block the promotion (docs/settings.md#the-clusters-settings).
 */
export const LAG_ALERT_SECONDS = 30;

export type PromotionWarningCode =
  | FailoverBlockerCode
  | 'main_never_heard'
  | 'main_silent'
  | 'main_heartbeat_old'
  | 'secondary_heartbeat_old'
  | 'lag_over_5_s'
  | 'lag_over_30_s'
  | 'lag_unknown'
  | 'slot_inactive'
  | 'slot_unknown'
  | 'versions_unknown'
  | 'text_order_differs'
  | 'node_fenced'
  | 'node_unproved'
  | 'node_diverged'
  | 'loss_expected'
  | 'loss_unknown';

/**
 * What happened to the newest calls from this server to main.
 *
 * - `answers`: main's panel or its database answered, or WAL arrives.
 * - `refuses`: main's machine answered that no program listens, neither for the panel nor for the database. So main is off.
 * - `silent`: no answer, or not known. Main is dead, or the link to it is cut.
 */
export type MainContact = 'answers' | 'refuses' | 'silent';

/** What the candidate (the secondary to be promoted) knows about itself and about main. */
export interface PromotionFacts extends Omit<IndicatorFacts, 'secondaryInRecovery'> {
  /** The result of `whatBlocks` for the asker `emergency`. */
  readonly blockers: readonly Reason[];
  /** The result of `whatWarnsAdmin`, and the warning of another order of text. */
  readonly risks: readonly Reason<PromotionWarningCode>[];
  /** Status in the candidate's row of cluster_nodes. null: it has no row. */
  readonly nodeStatus: NodeStatus | null;
  /** Whether the candidate's data match main's (docs/safety.md#standings). */
  readonly standing: Standing;
  /** Main answered the last probe and said that it takes writes. */
  readonly mainTakesWrites: boolean;
  readonly databaseState: DatabaseState;
  /** Time since main answered on any path: probe, heartbeat, database port or WAL. null: never since the panel started. */
  readonly mainAnsweredAgeMs: number | null;
  readonly offlineAfterMs: number;
  readonly mainContact: MainContact;
  readonly hasArbiter: boolean;
  readonly lossForecast: LossForecast;
  readonly replay?: ReplayFacts | null;
}

export interface PromotionEvaluation {
  /** If this list is not empty, the server refuses the promotion. The page disables its button and shows these sentences. */
  readonly blockers: readonly Reason[];
  readonly warnings: readonly Reason<PromotionWarningCode>[];
  /**
   * Whose name the admin must type before the promotion. null: none, because there is no warning
   * (docs/api.md#one-button-one-confirmation).
   */
  readonly nameToType: 'main' | 'candidate' | null;
}

/**
 * Evaluates whether an admin may promote this secondary in an emergency, and lists the warnings that the admin must see first
 * (docs/api.md#one-button-one-confirmation, docs/failover.md).
 *
 * Some facts can come only from a living main: heartbeats, the state of its slot, and the lag. After main has been silent
 * for `offlineAfterMs`, these facts are missing because main is dead. That is the reason for the promotion, so it causes no
 * further warning. The loss forecast covers the same risk. If missing facts caused warnings, every emergency would have
 * warnings, and admins would type the name without thinking.
 */
export function evaluatePromotion(facts: PromotionFacts): PromotionEvaluation {
  const warnings = [
    ...warnOfMain(facts),
    ...warnOfIndicators(facts),
    ...warnOfNode(facts),
    ...warnOfReplay(facts),
    ...facts.risks,
    ...warnOfLoss(facts),
  ];
  const blockers = [...facts.blockers, ...blockByWriter(facts)];
  return { blockers, warnings, nameToType: nameToType(facts, warnings) };
}

/**
 * If main may only be cut off, the admin must type main's name: it is main that must be off. For any other warning it is the
 * name of the candidate.
 */
function nameToType(facts: PromotionFacts, warnings: readonly Reason[]): PromotionEvaluation['nameToType'] {
  if (mainMayBeCutOff(facts)) return 'main';
  return warnings.length > 0 ? 'candidate' : null;
}

/**
 * Returns whether nobody can tell a dead main from a cut link. A promotion could then make two mains. With an arbiter that
 * answers, main loses its lease before another server takes writes (docs/safety.md#two-servers-alone).
 */
function mainMayBeCutOff({ mainContact, hasArbiter, blockers }: PromotionFacts): boolean {
  const arbiterAnswers = hasArbiter && !blockers.some(({ code }) => code === 'arbiter_away');
  return mainContact === 'silent' && !arbiterAnswers;
}

/**
 * Blocks the promotion while main takes writes and this secondary may lack some of them. If main takes no writes, an admin
 * may promote this secondary.
 */
function blockByWriter({ standing, mainTakesWrites }: PromotionFacts): readonly Reason[] {
  if (standing === 'attached' || !mainTakesWrites) return [];
  const why = say('Main takes writes, and this server may lack them: it has to follow main, or to be repaired, first.');
  return [{ code: 'main_takes_writes', ...why }];
}

function mainIsSilent({ mainAnsweredAgeMs, offlineAfterMs }: PromotionFacts): boolean {
  // Equivalent mutant (ConditionalExpression 3): In a comparison null counts as 0, which is below the limit.
  return mainAnsweredAgeMs !== null && mainAnsweredAgeMs >= offlineAfterMs;
}

function warnOfMain(facts: PromotionFacts): readonly Reason<PromotionWarningCode>[] {
  if (mainMayBeCutOff(facts)) {
    const why = say(
      'Main does not answer: it is dead, or only the link to it is cut. If it still takes writes, there would be two mains.',
    );
    return [{ code: 'main_silent', ...why }];
  }
  if (mainIsSilent(facts)) return [];
  if (facts.mainAnsweredAgeMs === null) {
    const why = say(
      'Main has not answered since this server started: it may be alive and only out of reach from here.',
    );
    return [{ code: 'main_never_heard', ...why }];
  }
  const age = { age_ms: facts.mainAnsweredAgeMs };
  const why = say('Main answered {age_ms} ago: if it is alive, there would be two mains.', age);
  return [{ code: 'main_answers', ...why }];
}

function warnOfIndicators(facts: PromotionFacts): readonly Reason<PromotionWarningCode>[] {
  const silent = mainIsSilent(facts);
  // Equivalent mutant (ConditionalExpression 1, ConditionalExpression 2, EqualityOperator 1): This indicator never
  // becomes a warning.
  const secondaryInRecovery = facts.databaseState === 'recovery';
  return readinessIndicators({ ...facts, secondaryInRecovery }).flatMap((indicator) => {
    if (indicator.ok === true || (silent && onlyMainCouldTell(indicator))) return [];
    const code = warningCode(indicator, facts.replayLagSeconds);
    return code === undefined ? [] : [{ code, sentence: indicator.sentence, said: indicator.said }];
  });
}

const TOLD_BY_MAIN: ReadonlySet<IndicatorName> = new Set(['slot_active', 'replication_lag']);

/**
 * Returns true if only a living main could give this fact. This is always so for heartbeats. For the lag and the state of
 * the slot, it is so only while they are unknown. If they are known and bad, they still cause a warning.
 */
function onlyMainCouldTell({ name, ok }: ReadinessIndicator): boolean {
  return name === 'main_heartbeat' || name === 'secondary_heartbeat' || (ok === null && TOLD_BY_MAIN.has(name));
}

/** Returns undefined for `in_recovery`: that is already a blocker, so it needs no warning. */
function warningCode(
  { name, ok }: ReadinessIndicator,
  replayLagSeconds: number | null,
): PromotionWarningCode | undefined {
  switch (name) {
    case 'main_heartbeat':
      return 'main_heartbeat_old';
    case 'secondary_heartbeat':
      return 'secondary_heartbeat_old';
    case 'replication_lag':
      if (replayLagSeconds === null) return 'lag_unknown';
      return replayLagSeconds > LAG_ALERT_SECONDS ? 'lag_over_30_s' : 'lag_over_5_s';
    case 'slot_active':
      return ok === null ? 'slot_unknown' : 'slot_inactive';
    case 'versions_equal':
      return ok === null ? 'versions_unknown' : 'versions_differ';
    // Equivalent mutant (ConditionalExpression 1): A function that ends without a value returns undefined, too.
    case 'in_recovery':
      return undefined;
  }
}

/** Warns of a stopped replay. A stopped replay blocks an automatic failover, but an admin's promotion first repairs it. */
function warnOfReplay({ replay }: PromotionFacts): readonly Reason<PromotionWarningCode>[] {
  const why = whyReplayStopped(replay);
  if (why === null) return [];
  if (why.code === 'replay_paused') {
    const remedy = say('The promotion resumes it, and all that was received is replayed.');
    return [{ code: why.code, ...inTurn(why, remedy) }];
  }
  if (replay?.remedy !== null) return [];
  return [{ code: why.code, ...inTurn(why, say("So it is restarted with main's values first.")) }];
}

function warnOfNode({ nodeStatus, standing }: PromotionFacts): readonly Reason<PromotionWarningCode>[] {
  if (standing === 'diverged') {
    const why = say('This server lacks what main wrote since they parted. It would go on with its own data.');
    return [{ code: 'node_diverged', ...why }];
  }
  if (standing === 'unproved') {
    const why = say(
      'This server was not compared with main: it may hold rows that main does not have, and lack some of main’s.',
    );
    return [{ code: 'node_unproved', ...why }];
  }
  if (nodeStatus !== 'fenced') return [];
  const why = say('The writes of this server were shut because another main was met, whose rows it may not have.');
  return [{ code: 'node_fenced', ...why }];
}

function warnOfLoss({ lossForecast }: PromotionFacts): readonly Reason<PromotionWarningCode>[] {
  if (lossForecast.lossBytes === 0) return [];
  const code = lossForecast.lossBytes === null ? 'loss_unknown' : 'loss_expected';
  return [{ code, sentence: lossForecast.sentence, said: lossForecast.said }];
}
