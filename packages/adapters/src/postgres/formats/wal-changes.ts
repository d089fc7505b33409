/** Finds what committed transactions have changed since a fork. Reads the records of pg_waldump in their order. */
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import {
  NetChanges,
  NO_WRITERS,
  noRows,
  ROW_CLASSES,
  type Commit,
  type NetChange,
  type RowClass,
} from './net-changes.ts';
import { parseWalRecord, type WalRecord } from './wal-records.ts';
import { isOlderXid, xidAfter } from './xids.ts';

export interface RowChange extends NetChange {
  commit: Commit;
  /** If `place` names only a page: the places there that belong to other changes of this transaction. */
  readonly except?: readonly number[];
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
   * fork. 0: not known.
   */
  readonly nextXidAtFork: number;
  /** Each older transaction had ended at the fork, so both servers have its changes, or neither. null: not known. */
  readonly settledXid: number | null;
  /** The time of the last commit that both servers have. null: none was read. */
  readonly forkedAtMs: number | null;
  /** A transaction that committed after the fork may have begun before the first record that was read. */
  readonly mayBeginEarlier: boolean;
  /** Changes in other databases of the same PostgreSQL, without statistics. */
  readonly elsewhere: number;
  /** Files that were removed after the fork: their tables were dropped, emptied or rewritten. */
  readonly removedFiles: readonly RemovedFile[];
  /** The transactions after the fork that wrote to `markFile`. */
  readonly markedXids: ReadonlySet<number>;
  /** Changes that were left out, because there were more rows than `limits` allows. */
  readonly leftOut: Readonly<Record<RowClass, number>>;
}

export interface WalChangeOptions {
  /** WAL from here on is only on this server. */
  readonly fork: bigint;
  /** The oid of the database whose rows are wanted. */
  readonly database: number;
  /** Which files are read. The others are, for example, those of the cluster's own tables. */
  readonly files: ReadonlyMap<number, RowClass>;
  /** A transaction marks itself by a write to this file. */
  readonly markFile?: number | null;
  /** A transaction counts among the `writers` of a subscriber only if it also wrote to this file. Without one, each counts. */
  readonly editsFile?: number | null;
  /** The most rows that are kept in memory: of committed transactions, and as many again of open ones. */
  readonly limits: Readonly<Record<RowClass, number>>;
}

/**
 * The files of pg_statistic, pg_statistic_ext_data and their long values. Autovacuum writes them in every database, also while nobody
 * changes a row there.
 */
const STATISTICS: ReadonlySet<number> = new Set([2619, 2840, 3429, 3430]);

type RowRecord = Extract<WalRecord, { kind: 'row' }>;
type EndRecord = Extract<WalRecord, { kind: 'end' }>;

export interface WalChangeReader {
  /** Takes the next line of pg_waldump. */
  take(line: string): void;
  result(): WalChanges;
}

export function createWalChangeReader(options: WalChangeOptions): WalChangeReader {
  const transactions = new Transactions(options);
  const removedFiles: RemovedFile[] = [];
  const markedXids = new Set<number>();
  const settled = createSettledXid();
  let isAfterFork = false;
  let oldestCommitted: number | null = null;
  let firstNextXid: number | null = null;
  let forkedAtMs: number | null = null;
  let nextXidAtFork = 0;
  let elsewhere = 0;

  const meetXid = (next: number): void => {
    if (!isAfterFork && (nextXidAtFork === 0 || isOlderXid(nextXidAtFork, next))) nextXidAtFork = next;
  };
  const end = (record: EndRecord): void => {
    const [outer = 0] = record.xids;
    // What was committed before the fork is on both servers.
    const isOwn = record.committed && isAfterFork;
    transactions.end(record.xids, isOwn ? { xid: outer, atMs: record.atMs } : null);
    if (record.committed && !isAfterFork) forkedAtMs = record.atMs;
    if (!isOwn) {
      markedXids.delete(outer);
      return;
    }
    if (oldestCommitted === null || isOlderXid(outer, oldestCommitted)) oldestCommitted = outer;
    for (const file of record.removedFiles) removedFiles.push({ file, xid: outer });
  };
  return {
    take(line) {
      const record = parseWalRecord(line);
      if (record === null) return;
      isAfterFork ||= parseLsn(record.lsn) >= options.fork;
      if (!isAfterFork) settled.take(record);
      if (record.kind === 'running') {
        firstNextXid ??= record.nextXid;
        meetXid(record.nextXid);
      } else if (record.kind === 'end') end(record);
      else {
        meetXid(xidAfter(record.xid));
        if (record.database !== options.database) elsewhere += isAfterFork && !STATISTICS.has(record.file) ? 1 : 0;
        else if (record.file === options.markFile) markedXids.add(record.xid);
        else transactions.write(record);
      }
    },
    result: () => ({
      changes: withExceptions(transactions.committed.values() as RowChange[]).sort(
        (one, other) => other.last - one.last,
      ),
      nextXidAtFork,
      settledXid: settled.xid(),
      forkedAtMs,
      mayBeginEarlier: oldestCommitted !== null && (firstNextXid === null || isOlderXid(oldestCommitted, firstNextXid)),
      elsewhere,
      removedFiles,
      markedXids,
      leftOut: transactions.committed.leftOut,
    }),
  };
}

/** Nets each open transaction by itself, and adds it to the rest at its commit. Row locks keep the commits of one row in order. */
class Transactions {
  readonly committed = new NetChanges();
  readonly #options: WalChangeOptions;
  readonly #open = new Map<number, NetChanges>();
  readonly #openCounts = noRows();
  readonly #editing = new Set<number>();
  #position = 0;

  constructor(options: WalChangeOptions) {
    this.#options = options;
  }

  write({ file, xid, from: before, to }: RowRecord): void {
    if (file === this.#options.editsFile) this.#editing.add(xid);
    const rowClass = this.#options.files.get(file);
    if (rowClass === undefined) return;
    const changes = this.#open.get(xid) ?? new NetChanges();
    this.#open.set(xid, changes);
    const at = (this.#position += 1);
    for (const place of to.length === 0 ? [null] : to) {
      const count = changes.counts[rowClass];
      changes.apply(
        { file, rowClass, place, before, mayBeNew: false, xid, commit: null, writers: NO_WRITERS, first: at, last: at },
        this.#openCounts[rowClass] < this.#options.limits[rowClass],
      );
      this.#openCounts[rowClass] += changes.counts[rowClass] - count;
    }
  }

  /** @param commit null: the changes do not count. */
  end(xids: readonly number[], commit: Commit | null): void {
    const parts: NetChanges[] = [];
    let isEdit = this.#options.editsFile == null;
    for (const xid of xids) {
      isEdit = this.#editing.delete(xid) || isEdit;
      const part = this.#open.get(xid);
      if (part === undefined) continue;
      this.#open.delete(xid);
      parts.push(part);
      for (const each of ROW_CLASSES) this.#openCounts[each] -= part.counts[each];
    }
    if (commit !== null) this.#commit(parts, commit, isEdit);
  }

  #commit(parts: readonly NetChanges[], commit: Commit, isEdit: boolean): void {
    const { committed } = this;
    const { limits } = this.#options;
    const own = [commit.xid];
    const changes = parts.length === 1 ? (parts[0]?.values() ?? []) : parts.flatMap((part) => part.values());
    // An inner transaction may go on with a row of the outer one, and the other way round.
    if (changes.length > 1) changes.sort((one, other) => one.first - other.first);
    for (const change of changes) {
      const { rowClass } = change;
      change.commit = commit;
      change.writers = rowClass === 'other' || (rowClass === 'subscribers' && isEdit) ? own : NO_WRITERS;
      committed.apply(change, committed.counts[rowClass] < limits[rowClass]);
    }
    for (const part of parts) for (const each of ROW_CLASSES) committed.leftOut[each] += part.leftOut[each];
  }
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
      while (oldest !== null && ended.has(oldest)) oldest = xidAfter(oldest);
    },
    xid: () => oldest,
  };
}

/** A transaction may write to a page by a COPY and also in other ways. Each of these rows must be in the list only once. */
function withExceptions(changes: RowChange[]): RowChange[] {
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
