/**
 * Nets the changes of rows: a row that was changed ten times is one change, and a row that was created and deleted again is none. So the
 * memory grows with the rows, and not with how often they were written.
 */
import type { RowPlace } from './wal-records.ts';

/** The end of the transaction that made a change. */
export interface Commit {
  readonly xid: number;
  readonly atMs: number | null;
}

/** Each class has a limit of its own, so that accounting displaces no other row. Each session also changes its subscriber. */
export const ROW_CLASSES = ['accounting', 'subscribers', 'other'] as const;
export type RowClass = (typeof ROW_CLASSES)[number];

export const noRows = (): Record<RowClass, number> => ({ accounting: 0, subscribers: 0, other: 0 });

/** A row as it was left, or a row that is gone. It is changed in place, because a copy for each record doubles the time. */
export interface NetChange {
  readonly file: number;
  readonly rowClass: RowClass;
  /** Where the row's last version is. null: the row is deleted. */
  readonly place: RowPlace | null;
  /** Where the row was before the first change. null: it is new. */
  before: RowPlace | null;
  /** The row may be new in spite of `before`: a COPY wrote to its page, and the WAL does not say to which places. */
  mayBeNew: boolean;
  /** The transaction that wrote the last version. It may be an inner one; `commit` then has the outer one's number. */
  readonly xid: number;
  /** null: the transaction has not ended. */
  commit: Commit | null;
  /** The committed transactions that have edited the row, oldest first. 0 stands for several that were left out. */
  writers: readonly number[];
  /** The positions of its first and its last record among those that were read. */
  first: number;
  readonly last: number;
}

export const NO_WRITERS: readonly number[] = [];
const MAX_WRITERS = 10;

export class NetChanges {
  readonly counts = noRows();
  /** Records that found no room. */
  readonly leftOut = noRows();
  readonly #changes = new Map<number | string, NetChange>();
  #copiedPages: Set<string> | null = null;

  values(): NetChange[] {
    return [...this.#changes.values()];
  }

  /** @param hasRoom false: only a row that is known already is followed. */
  apply(change: NetChange, hasRoom: boolean): void {
    const { file, rowClass, before, place, xid } = change;
    const oldKey = before === null ? null : keyOf(file, before, xid);
    const earlier = oldKey === null ? undefined : this.#changes.get(oldKey);
    if (oldKey !== null && earlier !== undefined) {
      this.#changes.delete(oldKey);
      this.counts[rowClass] -= 1;
    } else if (!hasRoom || this.leftOut[rowClass] > 0) {
      // After one record is left out, `before` may be a place from after the fork, where main has another row.
      this.leftOut[rowClass] += 1;
      return;
    }
    if (earlier !== undefined) inherit(change, earlier);
    else if (before !== null && this.#copiedPages?.has(pageOf(file, before)) === true) change.mayBeNew = true;
    if (place === null && change.before === null) return;
    if (place?.item === null) (this.#copiedPages ??= new Set()).add(pageOf(file, place));
    const key = place === null ? `deleted ${String(change.last)}` : keyOf(file, place, xid);
    if (!this.#changes.has(key)) this.counts[rowClass] += 1;
    this.#changes.set(key, change);
  }
}

function inherit(change: NetChange, earlier: NetChange): void {
  change.before = earlier.before;
  change.mayBeNew = earlier.mayBeNew;
  change.first = earlier.first;
  change.writers = withWriter(earlier.writers, change.writers[0]);
}

/** Keeps the transaction that created the row, and the newest ones. */
function withWriter(writers: readonly number[], xid: number | undefined): readonly number[] {
  if (xid === undefined || writers.at(-1) === xid) return writers;
  return writers.length < MAX_WRITERS ? [...writers, xid] : [...writers.slice(0, 1), 0, ...writers.slice(3), xid];
}

const pageOf = (file: number, { page }: RowPlace): string => `${String(file)} ${String(page)}`;

/** Short numbers for the files, so that a place fits into one number: these are much quicker keys than texts. */
const fileNumbers = new Map<number, number>();
const MAX_FILE_NUMBERS = 2 ** 9;

/** Several transactions may write to a page without naming the places. */
function keyOf(file: number, place: RowPlace, xid: number): number | string {
  if (place.item === null) return `${pageOf(file, place)} of ${String(xid)}`;
  if (!fileNumbers.has(file)) fileNumbers.set(file, fileNumbers.size);
  const number = fileNumbers.get(file) ?? 0;
  if (number >= MAX_FILE_NUMBERS) return `${pageOf(file, place)} ${String(place.item)}`;
  return (number * 2 ** 32 + place.page) * 2 ** 12 + place.item;
}
