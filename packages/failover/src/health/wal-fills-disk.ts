import type { LsnSample } from '../replication/lsn.ts';

/** The speed at which the disk fills is measured over the last hour. */
const WINDOW_MS = 3_600_000;
/** The history must cover at least this time. Otherwise a short burst of writes would look like a constant rate. */
const MIN_MS = 60_000;
const MINUTE_MS = 60_000;

/**
 * Returns the time in ms until WAL has filled main's disk. Main must keep all new WAL for a replication slot that nobody
 * reads. null: not known, or main writes nothing. This is an estimate, so it has whole minutes. Otherwise two parts of the page
 * would show two values.
 *
 * @param history main's end of WAL over time, oldest first.
 * @param nowMs the present time, by the same clock as the history.
 */
export function diskFullInMs(history: readonly LsnSample[], freeBytes: number | null, nowMs: number): number | null {
  const first = history.find(({ atMs }) => nowMs - atMs <= WINDOW_MS);
  const last = history.at(-1);
  // Equivalent mutant (ConditionalExpression 5): A history with a first sample has a last one.
  // The condition is there for the compiler.
  if (first === undefined || last === undefined || freeBytes === null) return null;
  const spanMs = nowMs - first.atMs;
  const written = Number(last.lsn - first.lsn);
  if (spanMs < MIN_MS || written === 0) return null;
  return Math.max(1, Math.round((freeBytes / written) * (spanMs / MINUTE_MS))) * MINUTE_MS;
}
