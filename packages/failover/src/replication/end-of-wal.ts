/**
 * What a secondary knows about the end of main's WAL (docs/safety.md#fresh). The functions below change nothing: each
 * returns a new copy of this knowledge with one more fact. The panel stores the copy, and `freshness.ts`
 * evaluates it. All instants are milliseconds of this machine's boot clock.
 */
import { recordLsnSample, type LsnSample } from './lsn.ts';

/**
 * The value of `maxAbsenceMs`: how long this server may have been away after a power cut or a kill, and still take over. The
 * limit is long, because the same power cut has probably stopped main too.
 */
export const DEFAULT_ABSENCE_LIMIT_MS = 15 * 60_000;

/** Used for an absence of unknown length. It is longer than any limit. */
const UNKNOWN_ABSENCE_MS = 365 * 86_400_000;

/**
 * Main's LSN normally arrives every few seconds. After a longer gap, main may have written at any moment since the last
 * known LSN.
 */
export const SILENCE_MS = 10_000;

export interface MainsEnd {
  /** Names main and its present promotion. LSNs from different promotions cannot be compared. */
  readonly reign: string;
  /**
   * Known LSNs of main's WAL, oldest first. `atMs`: when main was first known to have reached that LSN. After a silence or
   * an absence: the earliest moment at which main could have reached it.
   */
  readonly history: readonly LsnSample[];
  /**
   * When main's PostgreSQL was asked for its LSN, for the last question that it answered. This time changes even if the LSN
   * is still the same.
   */
  readonly askedMs: number | null;
  /**
   * Like `askedMs`, but it does not change while main takes no writes. So the age of the missing writes does not grow during
   * that time.
   */
  readonly wroteMs: number | null;
  /** When this server's WAL receiver got main's last message. */
  readonly receivedMs: number | null;
  /**
   * When main last gave a sign that it could take writes. Such a sign is a signed reply, or a renewal of its lease, that
   * does not say "my database is read-only".
   */
  readonly couldWriteMs: number | null;
  /** Set if this server was away and has received no LSN of main since then. Otherwise null. */
  readonly absence: Absence | null;
  /**
   * Set if `askedMs` is only the time at which a stored position was read: main may have died long before. `knownMs` is the
   * time for people. It counts until `askedMs` changes. No decision uses it.
   */
  readonly undated?: { readonly askedMs: number | null; readonly knownMs: number | null };
}

/**
 * A time in which this server's panel or PostgreSQL did not run. This server cannot know what main wrote during that time.
 */
export interface Absence {
  /** Duration by the wall clock. null: not known, because the clock was set back during the absence. */
  readonly forMs: number | null;
  /** The absence began with an orderly shutdown, not with a power cut or a kill. */
  readonly wasOrderly: boolean;
  /** Further time in which it ran, but reached no witness (docs/safety.md#isolation). Missing: none. */
  readonly isolatedMs?: number;
  /** When this server was running again. */
  readonly endedMs: number;
}

/**
 * The part of `MainsEnd` that node.json stores. It has durations, not instants: the boot clock restarts with the machine.
 */
export interface KeptMainsEnd {
  readonly reign: string;
  readonly lsn: bigint;
  /** Age of the oldest write that was missing here. 0: none was missing. */
  readonly behindMs: number;
  /** Time from `lsn` to the last sign that main could write. 0: no such sign came after `lsn`. */
  readonly unheardMs: number;
}

/**
 * Returns the state before anything is known about main's present promotion. Pass `absence` after a start of this server, if
 * node.json had nothing stored.
 */
export function unknownEnd(reign: string, absence: Absence | null = null): MainsEnd {
  return {
    reign,
    history: [],
    askedMs: null,
    wroteMs: null,
    receivedMs: null,
    couldWriteMs: null,
    absence,
  };
}

/**
 * Returns the state for a new promotion: main was promoted again, or another server is main now. The fork is the LSN at
 * which the new main was promoted. Its WAL contains everything up to the fork, so the fork is its first known LSN. WAL that
 * the old main wrote after the fork does not count.
 */
export function beginReign(before: MainsEnd | null, reign: string, forkLsn: bigint, atMs: number): MainsEnd {
  const { history = [], absence = null } = before ?? {};
  // When did main reach the fork? Use the first time at which main's known LSN was at or past the fork. If there is no such
  // time, use the earliest possible moment.
  const reachedMs = history.find(({ lsn }) => lsn >= forkLsn)?.atMs ?? heardSinceMs(before, atMs);
  const sinceMs = absence === null ? reachedMs : Math.min(reachedMs, awaySinceMs(absence));
  const shared = history.filter(({ lsn, atMs: knownMs }) => lsn < forkLsn && knownMs <= sinceMs);
  // Keep the absence: the fork does not say what the new main has written since. Only an LSN from main ends the absence.
  return {
    ...unknownEnd(reign, absence),
    history: [...shared, { lsn: forkLsn, atMs: sinceMs }],
    askedMs: atMs,
    wroteMs: atMs,
  };
}

/**
 * Records that main's WAL reaches `lsn`. An LSN lower than a known one comes from a delayed answer and adds nothing.
 *
 * @param askedMs when main's PostgreSQL was asked for the LSN, not when the answer was sent.
 * @param takesWrites false for a main in recovery.
 */
export function notePosition(end: MainsEnd, lsn: bigint, askedMs: number, takesWrites = true): MainsEnd {
  const last = end.history.at(-1);
  const covers = end.absence !== null && askedMs >= end.absence.endedMs;
  const isNews = last === undefined || lsn > last.lsn;
  const known = {
    ...end,
    askedMs: Math.max(end.askedMs ?? -Infinity, askedMs),
    wroteMs: takesWrites || isNews ? Math.max(end.wroteMs ?? -Infinity, askedMs) : end.wroteMs,
    absence: covers ? null : end.absence,
  };
  if (!isNews) return known;
  // This LSN is new here, but main may have reached it while this server was away or heard nothing from main. In that case,
  // use the earliest possible moment. This is also right if PostgreSQL was asked for the LSN before the absence ended.
  const sinceMs = end.absence !== null ? awaySinceMs(end.absence) : heardSinceMs(end, askedMs);
  const atMs = Math.max(last?.atMs ?? -Infinity, Math.min(askedMs, sinceMs));
  return { ...known, history: recordLsnSample(end.history, { lsn, atMs }) };
}

/** Returns the last moment at which main is known to have had no more WAL than its last known LSN. null: not known. */
export function knownAtMs({ askedMs, undated }: MainsEnd): number | null {
  return undated?.askedMs === askedMs ? undated.knownMs : askedMs;
}

/** Marks the last position as read from a record of unknown age. The time of `before` stays if the record adds no WAL. */
export function markUndated(end: MainsEnd, before: MainsEnd | null): MainsEnd {
  const isSame = before !== null && before.history.at(-1)?.lsn === end.history.at(-1)?.lsn;
  return { ...end, undated: { askedMs: end.askedMs, knownMs: isSame ? knownAtMs(before) : null } };
}

/**
 * Records that main had written at least up to `lsn`. What main wrote after that stays as unknown as before: an absence does
 * not end. Without an earlier position, this one alone says too little, and nothing changes.
 */
export function noteAtLeast(end: MainsEnd, lsn: bigint, atMs: number): MainsEnd {
  const last = end.history.at(-1);
  if (last === undefined || lsn <= last.lsn) return end;
  return { ...notePosition(end, lsn, atMs), askedMs: end.askedMs, absence: end.absence };
}

/**
 * Records when main was promoted at this fork. It has written past the fork since then. A server may learn of a main long after
 * that, for example an old main whose panel hung. Without this, its missing writes would seem to be new.
 */
export function noteReignBegan(end: MainsEnd, forkLsn: bigint, beganMs: number): MainsEnd {
  const place = end.history.findIndex(({ lsn }) => lsn > forkLsn);
  const first = end.history[place];
  if (first === undefined || first.atMs <= beganMs) return end;
  const begin = { lsn: forkLsn + 1n, atMs: beganMs };
  return { ...end, history: end.history.toSpliced(place, first.lsn === begin.lsn ? 1 : 0, begin) };
}

/**
 * Records where main's WAL ends after a restart of its machine. Main has lost the WAL that it had written after `lsn`. So
 * that WAL does not count as missing here (docs/safety.md#returned-main).
 *
 * @param askedMs when main's PostgreSQL was asked. An answer that is older than the last known LSN changes nothing.
 */
export function noteLostWal(end: MainsEnd, lsn: bigint, askedMs: number): MainsEnd {
  const reachedMs = end.history.find((sample) => sample.lsn >= lsn)?.atMs;
  // Equivalent mutant (ConditionalExpression 5): In a comparison null counts as 0, and the boot clock is above 0.
  if (reachedMs === undefined || (end.askedMs !== null && askedMs < end.askedMs)) {
    return notePosition(end, lsn, askedMs, false);
  }
  const history = [...end.history.filter((sample) => sample.lsn < lsn), { lsn, atMs: reachedMs }];
  return notePosition({ ...end, history }, lsn, askedMs, false);
}

/**
 * Returns the earliest moment at which main may have written the WAL that is new at `askedMs`. After a gap longer than
 * `SILENCE_MS`, this is the moment when main was last asked for its LSN.
 */
function heardSinceMs(end: MainsEnd | null, askedMs: number): number {
  const lastMs = end?.askedMs ?? null;
  return lastMs !== null && askedMs - lastMs > SILENCE_MS ? lastMs : askedMs;
}

function awaySinceMs({ endedMs, forMs, isolatedMs = 0 }: Absence): number {
  return endedMs - Math.max(0, forMs ?? UNKNOWN_ABSENCE_MS) - isolatedMs;
}

/** Records that this server's WAL receiver got a message from main. */
export function noteReceiverMessage(end: MainsEnd, atMs: number): MainsEnd {
  return { ...end, receivedMs: Math.max(end.receivedMs ?? -Infinity, atMs) };
}

/** Records a sign that main could take writes. Do not call this if main said that its database is read-only. */
export function noteCouldWrite(end: MainsEnd, atMs: number): MainsEnd {
  return { ...end, couldWriteMs: Math.max(end.couldWriteMs ?? -Infinity, atMs) };
}

/** Records that this server was away. If it was away several times before an LSN of main arrived, the times are added. */
export function noteAbsence(end: MainsEnd, absence: Absence): MainsEnd {
  const { absence: before } = end;
  if (before === null) return { ...end, absence };
  const forMs = before.forMs === null || absence.forMs === null ? null : before.forMs + absence.forMs;
  return { ...end, absence: { ...before, ...absence, forMs, wasOrderly: before.wasOrderly && absence.wasOrderly } };
}

/**
 * Records that this server has reached no witness since `sinceMs`. Only the time after main's last position and after an
 * earlier absence counts. It is kept apart, so that its long limit does not extend that of an orderly absence.
 */
export function noteIsolation(end: MainsEnd, sinceMs: number, nowMs: number): MainsEnd {
  const addedMs = nowMs - Math.max(sinceMs, end.askedMs ?? sinceMs, end.absence?.endedMs ?? sinceMs);
  if (addedMs <= 0) return end;
  const isolatedMs = (end.absence?.isolatedMs ?? 0) + addedMs;
  return noteAbsence(end, { forMs: 0, wasOrderly: true, isolatedMs, endedMs: nowMs });
}

/**
 * Returns the age of the oldest write that a server with WAL up to `heldLsn` lacks. The age is measured at the moment when
 * main was last asked for its LSN. 0: no write is missing.
 */
export function behindMs({ history, wroteMs }: MainsEnd, heldLsn: bigint): number {
  const oldestMissing = history.find(({ lsn }) => lsn > heldLsn);
  return oldestMissing === undefined ? 0 : Math.max(0, (wroteMs ?? oldestMissing.atMs) - oldestMissing.atMs);
}

/**
 * Returns the time from main's last known LSN to the last sign that main could write. 0: no such sign came after the LSN.
 */
export function unheardMs({ couldWriteMs, askedMs, receivedMs }: MainsEnd): number {
  return couldWriteMs === null
    ? 0
    : Math.max(0, couldWriteMs - Math.max(askedMs ?? -Infinity, receivedMs ?? -Infinity));
}

/**
 * Returns what node.json should store. null: do not change node.json. This is so if nothing is known yet, or if no LSN of
 * main has arrived since this server was away. In the second case, node.json must keep the state from before the absence.
 */
export function endToSave(end: MainsEnd, heldLsn: bigint): KeptMainsEnd | null {
  const last = end.history.at(-1);
  if (last === undefined || end.absence !== null) return null;
  return { reign: end.reign, lsn: last.lsn, behindMs: behindMs(end, heldLsn), unheardMs: unheardMs(end) };
}

/** Rebuilds the state after a start of this server, from the stored part and the absence since then. */
export function restoreEnd(kept: KeptMainsEnd, absence: Absence): MainsEnd {
  const couldWriteMs = awaySinceMs(absence);
  const askedMs = couldWriteMs - kept.unheardMs;
  const history: readonly LsnSample[] = [{ lsn: kept.lsn, atMs: askedMs - kept.behindMs }];
  return { ...unknownEnd(kept.reign), history, askedMs, wroteMs: askedMs, couldWriteMs, absence };
}
