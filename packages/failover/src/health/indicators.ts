import type { Indicator } from '@proxpanel/contracts/health/status';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

/** Limit of an indicator that the admin checks before a failover (docs/verdict.md#component-codes). */
export const LAG_LIMIT_SECONDS = 5;

export type IndicatorName = Indicator['name'];

export interface ReadinessIndicator extends Sentence {
  readonly name: IndicatorName;
  /** null: not known now. Do not treat it as "fine". */
  readonly ok: boolean | null;
}

/** In every field, null means "not known now". */
export interface IndicatorFacts {
  /** The setting `late_after_ms`: a heartbeat that is as old as this is late. */
  readonly lateAfterMs: number;
  readonly mainHeartbeatAgeMs: number | null;
  readonly secondaryHeartbeatAgeMs: number | null;
  readonly replayLagSeconds: number | null;
  readonly slotActive: boolean | null;
  readonly secondaryInRecovery: boolean | null;
  readonly mainVersion: string | null;
  readonly secondaryVersion: string | null;
}

/**
 * Returns all six indicators, always in this order. If `ok` is not `true` for one of them, the admin should find out why
 * before a failover.
 */
export function readinessIndicators(facts: IndicatorFacts): readonly ReadinessIndicator[] {
  return [
    mainHeartbeat(facts.mainHeartbeatAgeMs, facts.lateAfterMs),
    secondaryHeartbeat(facts.secondaryHeartbeatAgeMs, facts.lateAfterMs),
    lag(facts.replayLagSeconds),
    slot(facts.slotActive),
    recovery(facts.secondaryInRecovery),
    versions(facts.mainVersion, facts.secondaryVersion),
  ];
}

function mainHeartbeat(ageMs: number | null, lateAfterMs: number): ReadinessIndicator {
  const name = 'main_heartbeat';
  if (ageMs === null) return { name, ok: null, ...say('No heartbeat of main is known.') };
  const ok = ageMs < lateAfterMs;
  return { name, ok, ...say('The last heartbeat of main came {age_ms} ago.', { age_ms: ageMs }) };
}

function secondaryHeartbeat(ageMs: number | null, lateAfterMs: number): ReadinessIndicator {
  const name = 'secondary_heartbeat';
  if (ageMs === null) return { name, ok: null, ...say('No heartbeat of the secondary is known.') };
  const ok = ageMs < lateAfterMs;
  return { name, ok, ...say('The last heartbeat of the secondary came {age_ms} ago.', { age_ms: ageMs }) };
}

function lag(seconds: number | null): ReadinessIndicator {
  const name = 'replication_lag';
  if (seconds === null) return { name, ok: null, ...say('Lag: unknown.') };
  const ok = seconds < LAG_LIMIT_SECONDS;
  if (seconds === 0) return { name, ok, ...say('The secondary has replayed all that main has written.') };
  return { name, ok, ...say('The secondary is {lag_ms} behind.', { lag_ms: seconds * 1000 }) };
}

function slot(active: boolean | null): ReadinessIndicator {
  const name = 'slot_active';
  if (active === null) return { name, ok: null, ...say('Replication slot: unknown.') };
  return {
    name,
    ok: active,
    ...say(active ? 'The replication slot is in use.' : 'Nobody reads from the replication slot.'),
  };
}

function recovery(inRecovery: boolean | null): ReadinessIndicator {
  const name = 'in_recovery';
  if (inRecovery === null) return { name, ok: null, ...say("The secondary's database cannot be asked now.") };
  const state = say(
    inRecovery
      ? "The secondary's database is in recovery, as it should be."
      : "The secondary's database is not in recovery: it follows nobody.",
  );
  return { name, ok: inRecovery, ...state };
}

function versions(main: string | null, secondary: string | null): ReadinessIndicator {
  const name = 'versions_equal';
  if (main === null || secondary === null) {
    return { name, ok: null, ...say('The panel version of both servers is not known.') };
  }
  if (main === secondary) return { name, ok: true, ...say('Both servers run panel version {main}.', { main }) };
  return { name, ok: false, ...say('Main runs panel version {main}, the secondary {secondary}.', { main, secondary }) };
}
