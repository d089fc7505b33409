/**
 * Evaluates whether this secondary has enough of main's writes to become main (docs/safety.md#fresh). The caller must ask again
 * for each decision, because an earlier answer may be out of date.
 */
import { lsnDistanceBytes } from './lsn.ts';
import { behindMs, unheardMs, type MainsEnd } from './end-of-wal.ts';
import type { Policy } from '../decision/observation.ts';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';

export type UnknownCause = 'never_heard' | 'own_position' | 'went_on_unheard' | 'own_absence';

export type Freshness =
  | { readonly state: 'fresh'; readonly lackingBytes: number; readonly behindMs: number }
  | { readonly state: 'stale'; readonly lackingBytes: number; readonly behindMs: number; readonly why: Sentence }
  | { readonly state: 'unknown'; readonly cause: UnknownCause; readonly why: Sentence };

export type FreshnessPolicy = Pick<
  Policy,
  'maxFailoverLagBytes' | 'maxFailoverLagMs' | 'unheardWritesMs' | 'maxAbsenceMs'
>;

/**
 * Evaluates whether the data is fresh enough. First checks whether main may have written something that this server never heard
 * of. In that case, a small number of missing bytes proves nothing, and the result is `unknown`.
 *
 * @param heldLsn the higher of the received and the replayed LSN. null: not known.
 */
export function evaluateFreshness(end: MainsEnd | null, heldLsn: bigint | null, policy: FreshnessPolicy): Freshness {
  const last = end?.history.at(-1);
  // Equivalent mutant (ConditionalExpression 3): Without `end` there is no `last` either.
  if (end === null || last === undefined)
    return unknown('never_heard', say('How far main has written was never heard here.'));
  if (heldLsn === null) return unknown('own_position', say('How much this server has received is not known.'));
  const doubt = whyUnknown(end, policy);
  if (doubt !== null) return doubt;
  const lackingBytes = lsnDistanceBytes(last.lsn, heldLsn);
  const forMs = behindMs(end, heldLsn);
  const tooMuch = policy.maxFailoverLagBytes !== null && lackingBytes > policy.maxFailoverLagBytes;
  const tooLong = policy.maxFailoverLagMs !== null && forMs > policy.maxFailoverLagMs;
  // Equivalent mutant (ConditionalExpression 3): If nothing is missing, nothing is missing for too long either.
  if (lackingBytes === 0 || !(tooMuch || tooLong)) return { state: 'fresh', lackingBytes, behindMs: forMs };
  const missing = { lacking_bytes: lackingBytes, behind_ms: forMs };
  const why = inTurn(
    say('{lacking_bytes} that main wrote are missing here, the oldest for {behind_ms}.', missing),
    sayLimits(policy),
  );
  return { state: 'stale', lackingBytes, behindMs: forMs, why };
}

function whyUnknown(end: MainsEnd, policy: FreshnessPolicy): Freshness | null {
  const { absence } = end;
  if (absence !== null) {
    const limitMs = absence.wasOrderly ? policy.maxFailoverLagMs : policy.maxAbsenceMs;
    if (absence.forMs === null || absence.forMs < 0) {
      return unknown('own_absence', say('This server was away, and its clock does not say for how long.'));
    }
    // If `maxFailoverLagMs` is null, there is no limit for a known amount of missing WAL. After an absence the amount is not
    // known, so `maxAbsenceMs` applies.
    if (absence.forMs > (limitMs ?? policy.maxAbsenceMs)) {
      const why = say('This server was away for {away_ms}, and what main wrote meanwhile is not known.', {
        away_ms: absence.forMs,
      });
      return unknown('own_absence', why);
    }
    const cutOffMs = absence.forMs + (absence.isolatedMs ?? 0);
    if (absence.isolatedMs !== undefined && cutOffMs > policy.maxAbsenceMs) {
      const why = say('This server was cut off for {away_ms}, and what main wrote meanwhile is not known.', {
        away_ms: cutOffMs,
      });
      return unknown('own_absence', why);
    }
  }
  const wentOnMs = unheardMs(end);
  if (wentOnMs <= policy.unheardWritesMs) return null;
  const why = say('Main could write for another {went_on_ms} after its last known position.', { went_on_ms: wentOnMs });
  return unknown('went_on_unheard', why);
}

function unknown(cause: UnknownCause, why: Sentence): Freshness {
  return { state: 'unknown', cause, why };
}

/** Names the limits that are set. At least one is: without a limit, no lag is too much. */
function sayLimits({ maxFailoverLagBytes: bytes, maxFailoverLagMs: forMs }: FreshnessPolicy): Sentence {
  if (bytes === null) return say('Allowed are {for_ms}.', { for_ms: forMs ?? 0 });
  return forMs === null
    ? say('Allowed are {bytes}.', { bytes })
    : say('Allowed are {bytes} and {for_ms}.', { bytes, for_ms: forMs });
}
