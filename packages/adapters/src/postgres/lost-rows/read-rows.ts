/**
 * Reads the rows that only this server has, because it went on after the new main was promoted. PostgreSQL's WAL says which rows were
 * changed since then, and where they are. So no table is read as a whole, and changes by plain SQL are found too.
 */
import { MERGED_TABLES } from '@proxpanel/contracts/cluster/lost-row-kinds';
import type { FoundRow } from '@proxpanel/contracts/cluster/lost-rows';
import type { FoundRows, ReadRowsOptions } from '@proxpanel/cluster/ports/lost-row-ports';
import { noRows, type RowClass } from '../formats/net-changes.ts';
import type { RowChange } from '../formats/wal-changes.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { withChanges, type FoundChanges, type WantedFiles } from './find-changes.ts';
import { readHousekeeping } from './housekeeping.ts';
import { readWriters, type WriterFiles, type Writers } from './read-writers.ts';
import {
  inSnapshot,
  namedValues,
  parentsFirst,
  placeText,
  readCatalogFiles,
  readTables,
  sealedValues,
  valuesSql,
  type TableOnDisk,
} from './row-tables.ts';
import { findUnedited } from './unedited-subscribers.ts';

const ROWS_AT_ONCE = 600;

/** An older database lacks some of these tables. */
const FILES_SQL = `
  SELECT pg_relation_filenode(to_regclass('public.audit_log'))::bigint AS audit,
         pg_relation_filenode(to_regclass('public.idempotency_keys'))::bigint AS keys,
         pg_relation_filenode(to_regclass('public.fup_counters'))::bigint AS counters,
         pg_relation_filenode(to_regclass('public.cluster_subscriber_edits'))::bigint AS edits`;

interface Files extends WriterFiles {
  readonly counters: number | null;
  readonly edits: number | null;
}

interface Source {
  readonly session: Session;
  readonly tables: ReadonlyMap<number, TableOnDisk>;
  readonly files: Files;
}

interface Counts {
  readonly vanished: Record<RowClass, number>;
  shortened: number;
}

/** A main goes on writing meanwhile. In a snapshot from the beginning, its rows stay where the WAL says. */
export function readRows(pool: DatabasePool, options: ReadRowsOptions): Promise<FoundRows> {
  return inSnapshot(pool, async (session) => {
    const tables = new Map((await readTables(session)).map((table) => [Number(table.file), table]));
    const source = { session, tables, files: onlyRow(await session.query<Files>(FILES_SQL)) };
    return withChanges(pool, await wantedFiles(pool, source), options, (found) => takeRows(source, found, options));
  });
}

async function wantedFiles(pool: DatabasePool, { session, tables, files }: Source): Promise<WantedFiles> {
  const catalogs = await readCatalogFiles(session);
  const companions = new Set([files.audit, files.keys].filter((file) => file !== null));
  const classes = new Map<number, RowClass>([...catalogs, ...companions].map((file) => [file, 'other']));
  for (const [file, { name }] of tables) classes.set(file, classOf(name));
  return {
    files: classes,
    editsFile: files.edits,
    housekeeping: await readHousekeeping(pool),
    tables: new Set(tables.keys()),
    skippedFiles: files.counters === null ? [] : [files.counters],
    catalogs,
    companions,
  };
}

function classOf(table: string): RowClass {
  if (table === 'subscribers') return table;
  return MERGED_TABLES.includes(table) ? 'accounting' : 'other';
}

async function takeRows(source: Source, found: FoundChanges, options: ReadRowsOptions): Promise<FoundRows> {
  const { session, files } = source;
  const { settledXid, forkedAtMs, leftOut } = found;
  const counts: Counts = { vanished: noRows(), shortened: 0 };
  const met = new Set<TableOnDisk>();
  const readFrom = async (start: number): Promise<FoundRow[]> => {
    if (start >= found.rows) return [];
    const { changes, companions } = await found.page(start, ROWS_AT_ONCE);
    const writers = await readWriters(session, files, companions);
    const versions = await readVersions(source, changes, options.hide, counts);
    const rows = await withoutSessionCounts(session, versions, settledXid);
    for (const { table } of rows) met.add(table);
    return rows.map((version) => describe(version, writers, settledXid));
  };
  let page = await readFrom(0);
  for (let start = 0; start < found.rows; start += ROWS_AT_ONCE) {
    options.signal.throwIfAborted();
    // The next rows are read while the other server works on these.
    [page] = await Promise.all([readFrom(start + ROWS_AT_ONCE), options.take(page, found.nextXidAtFork)]);
  }
  const { removedTables, structure, elsewhere, mayBeginEarlier, isStartRemoved, unreadable } = found;
  return {
    tables: parentsFirst([...met]).map(({ file: _file, arrays: _arrays, ...table }) => table),
    forkedAt: forkedAtMs === null ? null : new Date(forkedAtMs).toISOString(),
    missing: {
      ...{ removedTables, structure, elsewhere, mayBeginEarlier, isStartRemoved, unreadable },
      shortened: counts.shortened,
      vanished: counts.vanished.subscribers + counts.vanished.other,
      leftOut: leftOut.subscribers + leftOut.other,
      accountingVanished: counts.vanished.accounting,
      accountingLeftOut: leftOut.accounting,
    },
  };
}

interface Version extends Pick<FoundRow, 'sealed'> {
  readonly table: TableOnDisk;
  readonly change: RowChange;
  readonly old: FoundRow['old'];
}

/** Reads the present versions of the changed rows, in the order of the changes. */
async function readVersions(
  { session, tables }: Source,
  changes: readonly RowChange[],
  hide: (secret: string) => string,
  counts: Counts,
): Promise<Version[]> {
  const versions = new Map<RowChange, Version[]>();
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
  for (const change of changes) if (!versions.has(change)) counts.vanished[change.rowClass] += 1;
  return changes.flatMap((change) => versions.get(change) ?? []);
}

/** Leaves out the subscribers of whom only `open_sessions` has changed. Main counts that from its own `radacct`. */
async function withoutSessionCounts(
  session: Session,
  versions: readonly Version[],
  settledXid: number | null,
): Promise<readonly Version[]> {
  const subscribers = versions.flatMap(({ table, old }) => (table.name === 'subscribers' && old !== null ? [old] : []));
  if (settledXid === null) return versions;
  const unedited = await findUnedited(session, subscribers, settledXid);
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
    const others = (change.except ?? []).map((item) => placeText({ page, item }));
    const ofPage = await session.query<PlacedRow>(
      `${select} WHERE ctid > $1::tid AND ctid < $2::tid AND xmin::text = $3 AND ctid <> ALL ($4::tid[])`,
      [...[page, page + 1].map((each) => `(${String(each)},0)`), String(change.xid), others],
    );
    found.push(...ofPage.map(({ values }) => ({ change, values })));
  }
  return found;
}

function describe(version: Version, { actors, keys }: Writers, settledXid: number | null): FoundRow {
  const { table, change, old, ...secrets } = version;
  const { before, place, mayBeNew, commit, writers } = change;
  const requests = table.name === 'audit_log' ? [] : writers.map((xid) => keys.get(xid) ?? null);
  return {
    table: table.name,
    act: before === null ? 'created' : place === null ? 'deleted' : 'changed',
    at: commit.atMs === null ? null : new Date(commit.atMs).toISOString(),
    by: actors.get(writers.at(-1) ?? 0)?.actor ?? null,
    old,
    place: before === null ? null : placeText(before),
    may_be_new: mayBeNew,
    ...secrets,
    ...(requests.some((key) => key !== null) ? { requests } : {}),
    ...(table.name === 'subscribers' && settledXid !== null ? { settled_xid: settledXid } : {}),
  };
}
