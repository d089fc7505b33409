/**
 * Finds what committed transactions have changed in the end: a row that was changed ten times is one change, and a row that was
 * created and deleted again is none. Reads the records of pg_waldump in their order.
 */
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { parseWalRecord, type RowPlace, type WalRecord } from './wal-records.ts';

/** The end of the transaction that made a change. */
export interface Commit {
  readonly xid: number;
  readonly at: Date | null;
}

/** A row as it was left, or a row that is gone. */
export interface RowChange {
  readonly file: number;
  /** Where the row's last version is. null: the row is deleted. */
  readonly place: RowPlace | null;
  /** If `place` names only a page: the places there that belong to other changes of this transaction. */
  readonly except: readonly number[];
  /** Where the row was before the first change. null: it is new. */
  readonly before: RowPlace | null;
  /** The row may be new in spite of `before`: a COPY wrote to its page, and the WAL does not say to which places. */
  readonly mayBeNew: boolean;
  /** The transaction that wrote the last version. It may be an inner one; `commit` then has the outer one's number. */
  readonly xid: number;
  readonly commit: Commit;
  readonly lsn: bigint;
}

interface RemovedFile {
  readonly file: number;
  readonly xid: number;
}

export interface WalChanges {
  /** Newest first. */
  readonly changes: readonly RowChange[];
  /**
   * Main's next transaction after the fork has this number. So a row there that an earlier transaction wrote is as it was at the
   * fork.
   */
  readonly nextXidAtFork: number;
  /** Each older transaction had ended at the fork, so both servers have its changes, or neither. null: not known. */
  readonly settledXid: number | null;
  /** A transaction that committed after the fork may have begun before the first record that was read. */
  readonly mayBeginEarlier: boolean;
  /** Changes in other databases of the same PostgreSQL, without statistics. */
  readonly elsewhere: number;
  /** Files that were removed after the fork: their tables were dropped, emptied or rewritten. */
  readonly removedFiles: readonly RemovedFile[];
  /** The transactions after the fork that wrote to `markFile`. */
  readonly markedXids: ReadonlySet<number>;
  /** Changes that were left out, because there were more than `limit`. */
  readonly leftOut: number;
}

interface Options {
  /** WAL from here on is only on this server. */
  readonly fork: bigint;
  /** The oid of the database whose rows are wanted. */
  readonly database: number;
  /** Which files are read. The others are, for example, those of the cluster's own tables. */
  readonly isWanted: (file: number) => boolean;
  /** A transaction marks itself by a write to this file. */
  readonly markFile?: number | null;
  /** The most changes that are kept in memory. */
  readonly limit: number;
}

/**
 * The files of pg_statistic, pg_statistic_ext_data and their long values. Autovacuum writes them in every database, also while nobody
 * changes a row there.
 */
const STATISTICS: ReadonlySet<number> = new Set([2619, 2840, 3429, 3430]);

type RowRecord = Extract<WalRecord, { kind: 'row' }>;

interface CommittedRecord {
  readonly record: RowRecord;
  readonly commit: Commit;
  readonly lsn: bigint;
}

/** Returns whether transaction `left` is older than `right`. Numbers begin again after 2^32. */
export const isOlderXid = (left: number, right: number): boolean => ((left - right) | 0) < 0;

export interface WalChangeReader {
  /** Takes the next line of pg_waldump. */
  take(line: string): void;
  result(): WalChanges;
}

export function createWalChangeReader(options: Options): WalChangeReader {
  /** Changes of transactions that have not ended yet, by their number. */
  const open = new Map<number, RowRecord[]>();
  const done: CommittedRecord[] = [];
  const removedFiles: RemovedFile[] = [];
  const markedXids = new Set<number>();
  let oldestCommitted: number | null = null;
  let firstNextXid: number | null = null;
  let nextXidAtFork = 0;
  let elsewhere = 0;
  let kept = 0;
  let leftOut = 0;
  const settled = createSettledXid();

  const meetXid = (next: number): void => {
    if (nextXidAtFork === 0 || isOlderXid(nextXidAtFork, next)) nextXidAtFork = next;
  };
  const end = (record: Extract<WalRecord, { kind: 'end' }>, isAfterFork: boolean): void => {
    const [outer = 0] = record.xids;
    for (const xid of record.xids) {
      const records = open.get(xid) ?? [];
      open.delete(xid);
      // What was committed before the fork is on both servers.
      if (!record.committed || !isAfterFork) {
        kept -= records.length;
        continue;
      }
      if (oldestCommitted === null || isOlderXid(xid, oldestCommitted)) oldestCommitted = xid;
      const commit = { xid: outer, at: record.at };
      for (const each of records) done.push({ record: each, commit, lsn: parseLsn(each.lsn) });
    }
    if (!record.committed || !isAfterFork) markedXids.delete(outer);
    else removedFiles.push(...record.removedFiles.map((file) => ({ file, xid: outer })));
  };
  const keep = (record: RowRecord): void => {
    if (kept >= options.limit) {
      leftOut += 1;
      return;
    }
    kept += 1;
    const records = open.get(record.xid);
    if (records === undefined) open.set(record.xid, [record]);
    else records.push(record);
  };
  return {
    take(line) {
      const record = parseWalRecord(line);
      if (record === null) return;
      const isAfterFork = parseLsn(record.lsn) >= options.fork;
      if (!isAfterFork) settled.take(record);
      if (record.kind === 'running') {
        firstNextXid ??= record.nextXid;
        if (!isAfterFork) meetXid(record.nextXid);
      } else if (record.kind === 'end') end(record, isAfterFork);
      else {
        if (!isAfterFork) meetXid(record.xid + 1);
        if (record.database !== options.database) elsewhere += isAfterFork && !STATISTICS.has(record.file) ? 1 : 0;
        else if (record.file === options.markFile) markedXids.add(record.xid);
        else if (options.isWanted(record.file)) keep(record);
      }
    },
    result() {
      return {
        changes: netChanges(done.toSorted(byLsn)).toSorted((one, other) => byLsn(other, one)),
        nextXidAtFork,
        settledXid: settled.xid(),
        mayBeginEarlier:
          oldestCommitted !== null && (firstNextXid === null || isOlderXid(oldestCommitted, firstNextXid)),
        elsewhere,
        removedFiles,
        markedXids,
        leftOut,
      };
    },
  };
}

/** Follows the oldest transaction that has not ended. */
function createSettledXid() {
  let oldest: number | null = null;
  const ended = new Set<number>();
  return {
    take(record: WalRecord): void {
      if (record.kind === 'end') for (const xid of record.xids) ended.add(xid);
      if (record.kind === 'running') {
        oldest = record.oldestXid;
        for (const xid of ended) if (isOlderXid(xid, oldest)) ended.delete(xid);
      }
      while (oldest !== null && ended.has(oldest)) oldest += 1;
    },
    xid: () => oldest,
  };
}

const byLsn = (one: { readonly lsn: bigint }, other: { readonly lsn: bigint }): number =>
  one.lsn === other.lsn ? 0 : one.lsn < other.lsn ? -1 : 1;

function netChanges(records: readonly CommittedRecord[]): RowChange[] {
  const present = new Map<string, RowChange>();
  const copiedPages = new Set<string>();
  const deleted: RowChange[] = [];
  for (const { record, commit, lsn } of records) {
    const { file, xid, from, to } = record;
    const earlier = from === null ? undefined : present.get(keyOf(file, from, xid));
    if (from !== null) present.delete(keyOf(file, from, xid));
    const before = earlier === undefined ? from : earlier.before;
    const mayBeNew = earlier?.mayBeNew ?? (from !== null && copiedPages.has(`${String(file)} ${String(from.page)}`));
    const change = { file, xid, commit, lsn, before, mayBeNew, except: [] };
    for (const place of to) {
      if (place.item === null) copiedPages.add(`${String(file)} ${String(place.page)}`);
      present.set(keyOf(file, place, xid), { ...change, place });
    }
    if (to.length === 0 && before !== null) deleted.push({ ...change, place: null });
  }
  return [...withExceptions([...present.values()]), ...deleted];
}

/** A transaction may write to a page by a COPY and also in other ways. Each of these rows must be in the list only once. */
function withExceptions(changes: readonly RowChange[]): readonly RowChange[] {
  const writeOf = ({ file, place, xid }: RowChange): string => [file, place?.page, xid].join(' ');
  const copies = new Map(
    changes.filter(({ place }) => place?.item === null).map((copy) => [writeOf(copy), [] as number[]]),
  );
  if (copies.size === 0) return changes;
  for (const change of changes) if (change.place?.item != null) copies.get(writeOf(change))?.push(change.place.item);
  return changes.map((change) =>
    change.place?.item === null ? { ...change, except: copies.get(writeOf(change)) ?? [] } : change,
  );
}

/** Several transactions may write to a page without naming the places. */
const keyOf = (file: number, { page, item }: RowPlace, xid: number): string =>
  [file, page, item ?? `of ${String(xid)}`].join(' ');
