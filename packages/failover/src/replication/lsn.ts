/** A position in PostgreSQL's write-ahead log (WAL): an unsigned 64-bit number of bytes. */
export type Lsn = bigint;

const TEXT = /^[0-9A-Fa-f]{1,8}\/[0-9A-Fa-f]{1,8}$/;
const HALF_BITS = 32n;
const HALF_MASK = 0xffff_ffffn;
const MAX_LSN = 0xffff_ffff_ffff_ffffn;

/**
 * Parses PostgreSQL's text form, which has two hexadecimal halves: `16/B374D848`.
 *
 * @throws RangeError when the text is not an LSN.
 */
export function parseLsn(text: string): bigint {
  if (!TEXT.test(text)) throw new RangeError(`Not an LSN: ${JSON.stringify(text.slice(0, 40))}`);
  const slash = text.indexOf('/');
  const high = BigInt(`0x${text.slice(0, slash)}`);
  return (high << HALF_BITS) | BigInt(`0x${text.slice(slash + 1)}`);
}

/**
 * Formats an LSN as PostgreSQL does: upper case, no leading zeros (`0/3000060`).
 *
 * @throws RangeError when the number is negative or does not fit into 64 bits.
 */
export function formatLsn(lsn: bigint): string {
  if (lsn < 0n || lsn > MAX_LSN) throw new RangeError(`Not an LSN: ${lsn.toString()}`);
  return `${hex(lsn >> HALF_BITS)}/${hex(lsn & HALF_MASK)}`;
}

function hex(half: bigint): string {
  return half.toString(16).toUpperCase();
}

/**
 * Returns how many bytes `behind` is behind `ahead`. 0 if it is not behind. Exact up to 2^53 bytes (9 PB), more than any
 * real standby can be behind.
 */
export function lsnDistanceBytes(ahead: bigint, behind: bigint): number {
  // Equivalent mutant (EqualityOperator 1): The distance between equal LSNs is 0 in both ways.
  return ahead > behind ? Number(ahead - behind) : 0;
}

/** One point of the history from which `replayLagSeconds` computes the replay lag. */
export interface LsnSample {
  /** Main's end of WAL. */
  readonly lsn: bigint;
  /** When main was first known to have reached this LSN. Uses the same clock as `nowMs`. This clock must never jump. */
  readonly atMs: number;
}

const DEFAULT_KEEP = 512;
/** Lowest allowed `keep`. With only two samples, none could be removed, because the oldest and the newest always stay. */
const MIN_KEEP = 3;

/**
 * Returns the history with one more sample: oldest first, LSN strictly rising, at most `keep` samples.
 *
 * - If the LSN has not changed, the history stays the same. The last write happened at the earlier time.
 * - If the LSN is lower than the last one, it belongs to another timeline or another main. So a new history begins.
 * - If the history is full, it loses a sample in the middle, not its oldest one. So a standby that is hours behind still
 *   shows hours. For older writes, the lag may be shown a little too small.
 *
 * @throws RangeError when `keep` is under 3.
 */
export function recordLsnSample(
  history: readonly LsnSample[],
  sample: LsnSample,
  keep: number = DEFAULT_KEEP,
): readonly LsnSample[] {
  if (keep < MIN_KEEP) throw new RangeError(`keep must be at least ${String(MIN_KEEP)}`);
  const last = history.at(-1);
  if (last !== undefined && sample.lsn === last.lsn) return history;
  // Equivalent mutant (EqualityOperator 2): The line before has returned for equal LSNs.
  if (last !== undefined && sample.lsn < last.lsn) return [sample];
  let next: readonly LsnSample[] = [...history, sample];
  while (next.length > keep) next = thin(next, sample.atMs);
  return next;
}

/**
 * Removes one sample, never the oldest or the newest. Removing a sample leaves a gap in the history. This function chooses
 * the sample whose gap is smallest in relation to its age. So the gaps stay at a few per cent of their age: about a second
 * for new writes, and minutes for writes that are a day old.
 *
 * A simpler way would be to remove every second sample of the older half. But this would widen the oldest gap each time,
 * until it is nearly as long as the whole history.
 */
function thin(history: readonly LsnSample[], nowMs: number): readonly LsnSample[] {
  let cheapest = 1;
  let cheapestCost = Number.POSITIVE_INFINITY;
  for (let index = 1; index < history.length - 1; index += 1) {
    const before = history[index - 1]?.atMs ?? nowMs;
    const after = history[index + 1]?.atMs ?? nowMs;
    const cost = (after - before) / Math.max(1, nowMs - before);
    if (cost < cheapestCost) [cheapest, cheapestCost] = [index, cost];
  }
  return history.filter((_, index) => index !== cheapest);
}

/**
 * Returns the age of the oldest write that a standby at `replayLsn` has not replayed, in seconds with three decimals. 0:
 * everything known is replayed. null: nothing is known about main.
 *
 * `now() - pg_last_xact_replay_timestamp()` does not measure this. It is the age of the last *replayed commit*, so it grows
 * while nobody writes: an idle standby that has replayed everything would look hours behind. Instead, `recordLsnSample`
 * stores samples of main's end of WAL with their time, and this function looks up the standby's replay LSN in them.
 *
 * This function does not check whether the samples are still recent. If the WAL receiver is down and main does not answer,
 * the caller must show "unknown" and not call it.
 */
export function replayLagSeconds(history: readonly LsnSample[], replayLsn: bigint, nowMs: number): number | null {
  if (history.length === 0) return null;
  const oldestMissing = history.find(({ lsn }) => lsn > replayLsn);
  if (oldestMissing === undefined) return 0;
  return Math.max(0, Math.round(nowMs - oldestMissing.atMs)) / 1000;
}
