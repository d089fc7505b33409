/**
 * When a main without an arbiter stops selling because it is cut off, and when it resumes (docs/safety.md#cut-off). Pure functions.
 * Instants are milliseconds of the boot clock.
 */

export interface MemberTouch {
  /** WAL flows to it, or its panel answers at the usual address. Either keeps it from taking over. */
  readonly isReached: boolean;
  /** It has just said at another address that it would not take over. */
  readonly staysBack: boolean;
  /** When its panel last answered or called. */
  readonly heardMs: number;
  /** When the last probe began that has ended, with or without an answer. */
  readonly probedMs: number;
  /** Its answer to that probe names another main, or it may be becoming one. */
  readonly deniesRole: boolean;
}

export interface CutOffFacts {
  /** Main has witnesses, a secondary could take over now, and no admin has told main to sell anyway. */
  readonly mayBeReplaced: boolean;
  /** Since when no WAL gets through to any member. null: it does. */
  readonly lostTouchMs: number | null;
  /** When the last round began that a witness answered. */
  readonly witnessedMs: number;
  /** In the last round, no witness and no router answered. */
  readonly isIsolated: boolean;
  readonly members: readonly MemberTouch[];
}

export interface SalesStop {
  readonly sinceMs: number;
  /** Since when main no longer counts as cut off. null: it still does. */
  readonly backMs: number | null;
}

/** Returns whether a witness or a member has answered since the WAL stopped. Until then, main may be cut off without knowing it. */
export function hasShownNetwork({ mayBeReplaced, lostTouchMs, witnessedMs, members }: CutOffFacts): boolean {
  if (!mayBeReplaced || lostTouchMs === null) return true;
  return witnessedMs >= lostTouchMs || members.some(({ heardMs, staysBack }) => heardMs >= lostTouchMs || staysBack);
}

/** Returns null if main may sell. */
export function nextStop(stop: SalesStop | null, facts: CutOffFacts, nowMs: number): SalesStop | null {
  const { mayBeReplaced, isIsolated, members } = facts;
  const isCutOff = mayBeReplaced && isIsolated && !members.some(({ isReached, staysBack }) => isReached || staysBack);
  if (isCutOff) return { sinceMs: stop?.sinceMs ?? nowMs, backMs: null };
  if (stop === null) return null;
  // A probe that began earlier may have failed only because the network was still down.
  const backMs = stop.backMs ?? nowMs;
  return members.every(({ probedMs, deniesRole }) => probedMs >= backMs && !deniesRole) ? null : { ...stop, backMs };
}
