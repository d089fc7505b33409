/** Decides when people get a notification about writes and failover, and when that incident ends (docs/notifications.md#incidents). */
import type { Incident, Situation } from '@proxpanel/contracts/cluster/notification-ledger';
import { compareRanks } from '../health/harm.ts';
import { FLAP_WINDOW_MS, flapsAfter, isFlapping } from './flapping.ts';
import { STAGE_AFTER_FAILOVER, STAGE_OF_REBOOT, STAGE_OF_SPLIT } from './situation.ts';

export interface IncidentFacts {
  readonly nowMs: number;
  /** Begins the id of a new incident. The same on all members. */
  readonly scope: string;
  readonly situation: Situation | null;
  /** A condition of this incident has lasted long enough for an alert. */
  readonly hasAlert: boolean;
  /** That is true of the situation's own condition. */
  readonly isDue: boolean;
  /** The situation's alert has just announced an outage. */
  readonly isNewOutage: boolean;
}

/** So long must a new stage last before it is told. An admin at work, or a rejoin, passes through several. */
const SETTLE_MS: Readonly<Record<Situation['state'], number>> = {
  calm: 10_000,
  paused: 10_000,
  trouble: 60_000,
  changing: 120_000,
};

/** An old main learns the new term a moment before its conditions change. Its old warning must not count as news of that term. */
const NEW_TERM_MS = 10_000;

export function isOpen(incident: Incident | undefined): incident is Incident & { ended_ms: null } {
  return incident?.ended_ms === null;
}

function opened(before: Incident | undefined, { nowMs, scope }: Pick<IncidentFacts, 'nowMs' | 'scope'>): Incident {
  if (isOpen(before)) return before;
  const serial = (before?.serial ?? 0) + 1;
  const flaps = flapsAfter(before, nowMs);
  return { id: `${scope}-${String(serial)}`, serial, version: 0, began_ms: nowMs, ended_ms: null, flaps, told: null };
}

/** `tells`: people get the situation now. */
export function decideIncident(
  before: Incident | undefined,
  facts: IncidentFacts,
): { incident: Incident | undefined; tells: boolean } {
  const { situation, nowMs } = facts;
  const incident = facts.hasAlert ? opened(before, facts) : before;
  if (!isOpen(incident) || situation === null || !isNews(incident, situation, facts)) return { incident, tells: false };
  const { stage, rank, term, state, level } = situation;
  const next = {
    ...incident,
    version: incident.version + 1,
    told: { stage, rank, term },
    ended_ms: state === 'calm' ? nowMs : null,
  };
  // Nobody has heard of the beginning; or the notification about a departure has said that no spare is left.
  return { incident: next, tells: state !== 'calm' || (incident.told !== null && level !== 'unprotected') };
}

function isNews(incident: Incident, situation: Situation, { isDue, isNewOutage }: IncidentFacts): boolean {
  const { told } = incident;
  const { state, stage, term } = situation;
  if (told === null) return state === 'trouble' || situation.lasted_ms >= SETTLE_MS[state];
  if (term < told.term) return false;
  const isCurrent = situation.level === 'act_now' || situation.lasted_ms >= NEW_TERM_MS;
  if (isNewOutage || (isDue && isCurrent && compareRanks(situation, told) < 0)) return true;
  if (stage === told.stage && term === told.term) return false;
  // A rejoin or a clone after the loss of the spare ends with good news of its own.
  if (state === 'changing' && situation.rank === told.rank) return false;
  const isGood = state === 'calm' || state === 'paused';
  return situation.lasted_ms >= (isGood && isFlapping(incident) ? FLAP_WINDOW_MS : SETTLE_MS[state]);
}

/** A failover has a notification of its own, and is an incident even if no alert came before it. */
export function afterFailover(
  before: Incident | undefined,
  term: number,
  facts: Pick<IncidentFacts, 'nowMs' | 'scope'>,
): Incident {
  const first = { first_failover_ms: facts.nowMs };
  if (before?.told != null && before.told.term >= term) return { ...first, ...before };
  const incident = { ...first, ...opened(before, facts) };
  const told = { stage: STAGE_AFTER_FAILOVER, rank: 'no_spare', term } as const;
  return { ...incident, version: incident.version + 1, flaps: 0, told };
}

/** A hand-over at a shutdown leaves no spare, so people also hear when one is back. */
export function afterShutdown(
  before: Incident | undefined,
  term: number,
  facts: Pick<IncidentFacts, 'nowMs' | 'scope'>,
): Incident {
  if (before?.told != null && before.told.term >= term) return before;
  const incident = opened(before, facts);
  return {
    ...incident,
    version: incident.version + 1,
    flaps: 0,
    told: { stage: STAGE_OF_REBOOT, rank: 'no_spare', term },
  };
}

/** `tells` is false for going back to an old main: that is one step of a repair, and the next notification names the new main. */
export function afterSwitchover(
  before: Incident | undefined,
  term: number,
): { incident: Incident | undefined; tells: boolean } {
  if (before?.told == null) return { incident: before, tells: true };
  if (before.told.stage.startsWith(STAGE_OF_SPLIT) || before.told.term >= term)
    return { incident: before, tells: false };
  if (!isOpen(before)) return { incident: before, tells: true };
  return { incident: { ...before, version: before.version + 1, told: { ...before.told, term } }, tells: true };
}

/** After a split, the side that has told of the failover goes on. */
export function mergeIncidents(own: Incident | undefined, other: Incident | undefined): Incident | undefined {
  if (own === undefined || other === undefined) return own ?? other;
  const lead =
    other.serial - own.serial ||
    (other.told?.term ?? 0) - (own.told?.term ?? 0) ||
    other.version - own.version ||
    own.began_ms - other.began_ms;
  return lead > 0 ? other : own;
}
