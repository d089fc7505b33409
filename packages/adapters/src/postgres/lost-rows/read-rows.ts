/**
 * Reads the rows that only this server has, because it went on after the new main was promoted. PostgreSQL's WAL says which rows were
 * changed since then, and where they are. So no table is read as a whole, and changes by plain SQL are found too.
 */
import type { FoundRow } from '@proxpanel/contracts/cluster/lost-rows';
import type { FoundRows, MissingRows, ReadRowsOptions } from '@proxpanel/cluster/ports/lost-row-ports';
import { createWalChangeReader, type RowChange, type WalChanges } from '../formats/wal-changes.ts';
import { partsOfWal, segmentOf } from '../formats/wal-files.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { readTimelineHistory } from '../server/timeline-history.ts';
import { dumpWal } from './dump-wal.ts';
import { readHousekeeping, withoutHousekeeping } from './housekeeping.ts';
import {
  inRowSession,
  namedValues,
  parentsFirst,
  readCatalogFiles,
  readTables,
  sealedValues,
  valuesSql,
  type TableOnDisk,
} from './row-tables.ts';
import { findUnedited } from './unedited-subscribers.ts';

/** Each change needs some 300 bytes of the panel's memory while the list is made. */
const MAX_CHANGES = 200_000;
const ROWS_AT_ONCE = 500;
const STATEMENT_LIMIT_MS = 30_000;

type Tables = ReadonlyMap<number, TableOnDisk>;

export async function readRows(pool: DatabasePool, options: ReadRowsOptions): Promise<FoundRows> {
  const [tables, catalogs, housekeeping] = await inRowSession(pool, STATEMENT_LIMIT_MS, async (session) => [
    new Map((await readTables(session)).map((table) => [Number(table.file), table])),
    await readCatalogFiles(session),
    await readHousekeeping(session),
  ]);
  const isWanted = (file: number): boolean => tables.has(file) || catalogs.has(file);
  const { found: all, ...ofWal } = await findChanges(pool, { isWanted, markFile: housekeeping.markFile }, options);
  const found = withoutHousekeeping(all, housekeeping, catalogs);
  const ofRows = found.changes.filter(({ file }) => tables.has(file));
  const users = await readUsers(pool, tables, ofRows);
  const counts = { vanished: 0, shortened: 0 };
  const met = new Set<TableOnDisk>();
  for (let index = 0; index < ofRows.length; index += ROWS_AT_ONCE) {
    options.signal.throwIfAborted();
    const changes = ofRows.slice(index, index + ROWS_AT_ONCE);
    const versions = await readVersions(pool, tables, changes, options.hide, counts);
    const rows = await withoutSessionCounts(pool, versions, found.settledXid);
    for (const { table } of rows) met.add(table);
    await options.take(
      rows.map(({ table, change, old, ...secrets }) => ({
        ...describe(table, change, old, users),
        ...secrets,
        ...(table.name === 'subscribers' && found.settledXid !== null ? { settled_xid: found.settledXid } : {}),
      })),
      found.nextXidAtFork,
    );
  }
  return {
    tables: parentsFirst([...met]).map(({ file: _file, arrays: _arrays, ...table }) => table),
    missing: {
      ...counts,
      removedTables: found.removedFiles.length,
      structure: found.changes.length - ofRows.length,
      elsewhere: found.elsewhere,
      leftOut: found.leftOut,
      mayBeginEarlier: found.mayBeginEarlier,
      ...ofWal,
    },
  };
}

/**
 * Reads the WAL after the fork, and as much of the WAL before it as is necessary: a transaction that committed after the fork may
 * have begun earlier.
 */
async function findChanges(
  pool: DatabasePool,
  files: { readonly isWanted: (file: number) => boolean; readonly markFile: number | null },
  { fork, end, signal, maxChanges = MAX_CHANGES }: ReadRowsOptions,
): Promise<{ readonly found: WalChanges } & Pick<MissingRows, 'unreadable' | 'isStartRemoved'>> {
  const {
    database,
    segment_bytes: segmentBytes,
    oldest,
  } = onlyRow(
    await pool.query<{ database: number; segment_bytes: number; oldest: string }>(
      `SELECT (SELECT oid::bigint FROM pg_database WHERE datname = current_database()) AS database,
              (SELECT setting::bigint FROM pg_settings WHERE name = 'wal_segment_size') AS segment_bytes,
              (SELECT min(substr(name, 9)) FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$') AS oldest`,
    ),
  );
  const history = await readTimelineHistory(pool, true);
  const first = segmentOf(oldest, segmentBytes);
  for (let back = 0n; ; back = back * 4n + 1n) {
    const wanted = fork - (fork % BigInt(segmentBytes)) - back * BigInt(segmentBytes);
    const from = wanted < first ? first : wanted;
    const reader = createWalChangeReader({
      fork,
      database,
      ...files,
      limit: maxChanges,
    });
    const problems: (string | null)[] = [];
    for (const part of partsOfWal(history, from, end)) problems.push(await dumpWal(pool, part, reader.take, signal));
    const found = reader.result();
    const isWhole = !found.mayBeginEarlier && found.nextXidAtFork !== 0;
    if (!isWhole && from !== first) continue;
    return { found, isStartRemoved: first > fork, unreadable: problems.find((each) => each !== null) ?? null };
  }
}

/** Returns who made the changes of each transaction. The panel writes its audit log in the same transaction. */
async function readUsers(
  pool: DatabasePool,
  tables: Tables,
  changes: readonly RowChange[],
): Promise<ReadonlyMap<number, string>> {
  const users = new Map<number, string>();
  const audited = changes.filter(({ file, before }) => before === null && tables.get(file)?.name === 'audit_log');
  for (let index = 0; index < audited.length; index += ROWS_AT_ONCE) {
    const places = new Map(
      audited.slice(index, index + ROWS_AT_ONCE).map((change) => [placeText(change.place), change]),
    );
    const rows = await inRowSession(pool, STATEMENT_LIMIT_MS, (session) =>
      session.query<{ place: string; actor: string }>(
        'SELECT ctid::text AS place, actor FROM public.audit_log WHERE ctid = ANY ($1::tid[])',
        [[...places.keys()]],
      ),
    );
    for (const { place, actor } of rows) {
      const change = places.get(place);
      if (change !== undefined) users.set(change.commit.xid, actor);
    }
  }
  return users;
}

interface Version extends Pick<FoundRow, 'sealed'> {
  readonly table: TableOnDisk;
  readonly change: RowChange;
  readonly old: FoundRow['old'];
}

/** Reads the present versions of the changed rows, in the order of the changes. */
async function readVersions(
  pool: DatabasePool,
  tables: Tables,
  changes: readonly RowChange[],
  hide: (secret: string) => string,
  counts: { vanished: number; shortened: number },
): Promise<Version[]> {
  const versions = new Map<RowChange, Version[]>();
  await inRowSession(pool, STATEMENT_LIMIT_MS, async (session) => {
    for (const [file, ofTable] of Map.groupBy(changes, (change) => change.file)) {
      const table = tables.get(file);
      if (table === undefined) continue;
      for (const change of ofTable) if (change.place === null) versions.set(change, [{ table, change, old: null }]);
      for (const { change, values } of await readPlaces(session, table, ofTable)) {
        const { row, shortened } = namedValues(table, values, hide);
        counts.shortened += shortened;
        versions.set(change, [
          ...(versions.get(change) ?? []),
          { table, change, old: row, ...sealedValues(table, values) },
        ]);
      }
    }
  });
  counts.vanished += changes.filter((change) => !versions.has(change)).length;
  return changes.flatMap((change) => versions.get(change) ?? []);
}

/** Leaves out the subscribers of whom only `open_sessions` has changed. Main counts that from its own `radacct`. */
async function withoutSessionCounts(
  pool: DatabasePool,
  versions: readonly Version[],
  settledXid: number | null,
): Promise<readonly Version[]> {
  const subscribers = versions.flatMap(({ table, old }) => (table.name === 'subscribers' && old !== null ? [old] : []));
  if (settledXid === null || subscribers.length === 0) return versions;
  const unedited = await inRowSession(pool, STATEMENT_LIMIT_MS, (session) =>
    findUnedited(session, subscribers, settledXid),
  );
  return versions.filter(({ old }) => old === null || !unedited.has(old));
}

interface PlacedRow {
  readonly place: string;
  readonly xid: string;
  readonly values: (string | null)[];
}

async function readPlaces(session: Session, table: TableOnDisk, changes: readonly RowChange[]) {
  const select = `SELECT ctid::text AS place, xmin::text AS xid, ${valuesSql(table, 'own')} AS values FROM ${table.sql_name} AS own`;
  const known = new Map(
    changes.filter(({ place }) => place?.item != null).map((each) => [placeText(each.place), each]),
  );
  const rows = await session.query<PlacedRow>(`${select} WHERE ctid = ANY ($1::tid[])`, [[...known.keys()]]);
  const found = rows.flatMap(({ place, xid, values }) => {
    const change = known.get(place);
    // Another row may have got this place since then.
    return change === undefined || Number(xid) !== change.xid ? [] : [{ change, values }];
  });
  for (const change of changes) {
    if (change.place === null || change.place.item !== null) continue;
    const { page } = change.place;
    const others = change.except.map((item) => placeText({ page, item }));
    const ofPage = await session.query<PlacedRow>(
      `${select} WHERE ctid > $1::tid AND ctid < $2::tid AND xmin::text = $3 AND ctid <> ALL ($4::tid[])`,
      [...[page, page + 1].map((each) => `(${String(each)},0)`), String(change.xid), others],
    );
    found.push(...ofPage.map(({ values }) => ({ change, values })));
  }
  return found;
}

const placeText = (place: RowChange['place']): string =>
  place === null ? '' : `(${String(place.page)},${String(place.item)})`;

function describe(
  table: TableOnDisk,
  { before, place, mayBeNew, commit }: RowChange,
  old: FoundRow['old'],
  users: ReadonlyMap<number, string>,
): FoundRow {
  return {
    table: table.name,
    act: before === null ? 'created' : place === null ? 'deleted' : 'changed',
    at: commit.at?.toISOString() ?? null,
    by: users.get(commit.xid) ?? null,
    old,
    place: before === null ? null : placeText(before),
    may_be_new: mayBeNew,
  };
}
