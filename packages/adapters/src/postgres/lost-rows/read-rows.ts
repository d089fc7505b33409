/**
 * Reads the rows that only this server has, because it went on after the new main was promoted. The change journal gives those of its tables,
 * if both servers have it since the fork. The WAL gives all others.
 */
import type { FoundRows, ReadRowsOptions } from '@proxpanel/cluster/ports/lost-row-ports';
import { JOURNALLED_TABLES, type FoundRow } from '@proxpanel/contracts/cluster/lost-rows';
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import type { DatabasePool } from '../connections/pool.ts';
import { noRows } from '../formats/net-changes.ts';
import { findOwnEntries, type OwnEntries } from '../journal/compare-journals.ts';
import { withChanges, type FoundChanges } from './find-changes.ts';
import { readJournal, type JournalCounts } from './read-journal.ts';
import { openWalSource, readWalRows, wantedFiles, type WalCounts } from './read-wal-rows.ts';
import { inSnapshot, parentsFirst, readTables } from './row-tables.ts';

const ROWS_AT_ONCE = 600;
/** A row has the time at which its transaction began, which is a little before its entry. */
const BEFORE_ENTRY_MS = 5_000;

/** A main goes on writing meanwhile. In a snapshot from the beginning, its rows stay where the WAL says. */
export function readRows(pool: DatabasePool, options: ReadRowsOptions): Promise<FoundRows> {
  return inSnapshot(pool, async (session) => {
    const tables = await readTables(session);
    const { compareJournals: ask } = options;
    const own = ask === undefined ? null : await findOwnEntries(session, formatLsn(options.fork), ask);
    const fromWal = tables.filter(({ name }) => own === null || !JOURNALLED_TABLES.includes(name));
    const source = await openWalSource(session, fromWal);
    return withChanges(pool, await wantedFiles(pool, source), options, async (found) => {
      const counts = { vanished: noRows(), shortened: 0, leftOut: 0 };
      const walRows = readWalRows(source, found, options, counts);
      const rows = own === null ? walRows : newestFirst(walRows, readJournal(session, tables, own, options, counts));
      const met = await handOver(rows, found.nextXidAtFork, options);
      const listed = parentsFirst(tables.filter(({ name }) => met.has(name)));
      return {
        tables: listed.map(({ file: _file, arrays: _arrays, ...table }) => table),
        forkedAt: forkTimeOf(found, own),
        missing: missingOf(found, counts),
        usesJournal: own !== null,
      };
    });
  });
}

async function* newestFirst(one: AsyncIterable<FoundRow>, other: AsyncIterator<FoundRow>): AsyncGenerator<FoundRow> {
  let next = await other.next();
  for await (const row of one) {
    for (; next.done !== true && (next.value.at ?? '') >= (row.at ?? ''); next = await other.next()) yield next.value;
    yield row;
  }
  for (; next.done !== true; next = await other.next()) yield next.value;
}

/** Returns the names of the rows' tables. */
async function handOver(
  rows: AsyncIterator<FoundRow>,
  nextXid: number,
  { take, signal }: ReadRowsOptions,
): Promise<Set<string>> {
  const met = new Set<string>();
  const readPage = async (): Promise<FoundRow[]> => {
    const page: FoundRow[] = [];
    while (page.length < ROWS_AT_ONCE) {
      const next = await rows.next();
      if (next.done === true) break;
      met.add(next.value.table);
      page.push(next.value);
    }
    return page;
  };
  for (let page = await readPage(); page.length > 0;) {
    signal.throwIfAborted();
    // The next rows are read while the other server works on these.
    [page] = await Promise.all([readPage(), take(page, nextXid)]);
  }
  return met;
}

function forkTimeOf({ forkedAtMs }: FoundChanges, own: OwnEntries | null): string | null {
  const atMs = forkedAtMs ?? (own?.firstAt == null ? null : Date.parse(own.firstAt) - BEFORE_ENTRY_MS);
  return atMs === null ? null : new Date(atMs).toISOString();
}

function missingOf(found: FoundChanges, counts: WalCounts & JournalCounts): FoundRows['missing'] {
  const { removedTables, structure, elsewhere, mayBeginEarlier, isStartRemoved, unreadable, leftOut } = found;
  return {
    ...{ removedTables, structure, elsewhere, mayBeginEarlier, isStartRemoved, unreadable },
    shortened: counts.shortened,
    vanished: counts.vanished.subscribers + counts.vanished.other,
    leftOut: leftOut.subscribers + leftOut.other + counts.leftOut,
    accountingVanished: counts.vanished.accounting,
    accountingLeftOut: leftOut.accounting,
  };
}
