/** On main: finds its own versions of the rows that an old main has changed. */
import pg from 'pg';
import { HIDDEN, type FoundRow, type MainsVersion, type RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import type { CompareOptions } from '@proxpanel/cluster/ports/lost-row-ports';
import type { DatabasePool } from '../connections/pool.ts';
import type { Session } from '../connections/session.ts';
import { writtenSinceSql } from '../formats/xids.ts';
import { compareJournalled } from './compare-journalled.ts';
import { inRowSession, namedValues, readTables, valuesSql, type TableOnDisk } from './row-tables.ts';
import { findUnedited } from './unedited-subscribers.ts';

const STATEMENT_LIMIT_MS = 10_000;

export async function compareRows(
  pool: DatabasePool,
  rows: readonly FoundRow[],
  options: CompareOptions,
): Promise<MainsVersion[]> {
  const versions = new Map<FoundRow, MainsVersion>();
  await inRowSession(pool, STATEMENT_LIMIT_MS, async (session) => {
    const byTable = Map.groupBy(rows, (row) => row.table);
    const tables = new Map((await readTables(session, [...byTable.keys()])).map((table) => [table.name, table]));
    for (const [name, ofTable] of byTable) {
      const table = tables.get(name);
      if (table === undefined) continue;
      if (ofTable[0]?.shared_lsn !== undefined) {
        for (const [row, version] of await compareJournalled(session, table, ofTable, options))
          versions.set(row, version);
        continue;
      }
      const unchanged = await findByPlace(session, table, ofTable, options);
      const others = ofTable.filter((row) => !unchanged.has(row));
      const sameKey = await findByKey(session, table, others, options);
      for (const row of ofTable) versions.set(row, evaluate(row, unchanged.get(row), sameKey.get(row)));
    }
  });
  return rows.map((row) => versions.get(row) ?? evaluate(row, undefined, undefined));
}

interface SameKey {
  readonly row: RowValues;
  /** Main has not touched this row since the fork. */
  readonly is_from_before: boolean;
  /** The same, but for `open_sessions`. */
  readonly is_unedited: boolean;
}

function evaluate(row: FoundRow, atFork: RowValues | undefined, sameKey: SameKey | undefined): MainsVersion {
  if (atFork !== undefined) return { act: row.act, main: atFork, is_changed_on_main: false };
  const main = sameKey?.row ?? null;
  if (sameKey?.is_unedited === true) return { act: 'changed', main, is_changed_on_main: false };
  if (main === null && row.may_be_new && row.act === 'changed')
    return { act: 'created', main, is_changed_on_main: false };
  if (row.act !== 'created') return { act: row.act, main, is_changed_on_main: true };
  // The old main has deleted the row with this key, and has created it again.
  if (sameKey?.is_from_before === true) return { act: 'changed', main, is_changed_on_main: false };
  return { act: 'created', main, is_changed_on_main: main !== null };
}

/** Finds the rows that main has not touched since the fork: they are still where they were on both servers. */
async function findByPlace(
  session: Session,
  table: TableOnDisk,
  rows: readonly FoundRow[],
  { nextXid, hide }: CompareOptions,
): Promise<ReadonlyMap<FoundRow, RowValues>> {
  const wanted = new Map(rows.flatMap((row) => (row.place === null ? [] : [[row.place, row] as const])));
  if (wanted.size === 0) return new Map();
  const found = await session.query<{ place: string; values: (string | null)[] }>(
    `SELECT ctid::text AS place, ${valuesSql(table, 'mains')} AS values FROM ${table.sql_name} AS mains
      WHERE ctid = ANY ($1::tid[]) AND NOT ${writtenSinceSql('xmin', '$2')}`,
    [[...wanted.keys()], String(nextXid)],
  );
  return new Map(
    found.flatMap(({ place, values }) => {
      const row = wanted.get(place);
      return row === undefined ? [] : [[row, namedValues(table, values, hide).row] as const];
    }),
  );
}

async function findByKey(
  session: Session,
  table: TableOnDisk,
  rows: readonly FoundRow[],
  { nextXid, hide }: CompareOptions,
): Promise<ReadonlyMap<FoundRow, SameKey>> {
  const keys = table.columns.filter((column) => column.is_key).map(({ name }) => name);
  const keyOf = ({ old }: FoundRow): string[] | null => {
    const values = keys.map((name) => old?.[name] ?? null);
    return values.every((value) => value !== null && !value.startsWith(HIDDEN)) ? (values as string[]) : null;
  };
  const wanted = rows.flatMap((row) => {
    const key = keyOf(row);
    return key === null ? [] : [{ row, key }];
  });
  if (keys.length === 0 || wanted.length === 0) return new Map();
  const lists = keys.map((name, index) => `$${String(index + 1)}::text[]::${table.arrays[name] ?? 'text[]'}`);
  const names = keys.map((_, index) => `k${String(index)}`);
  const equal = keys.map((name, index) => `mains.${pg.escapeIdentifier(name)} = wanted.${names[index] ?? ''}`);
  const found = await session.query<{ place: number; is_from_before: boolean; values: (string | null)[] }>(
    `SELECT wanted.place::int AS place, NOT ${writtenSinceSql('mains.xmin', `$${String(keys.length + 1)}`)} AS is_from_before,
            ${valuesSql(table, 'mains')} AS values
       FROM unnest(${lists.join(', ')}) WITH ORDINALITY AS wanted (${names.join(', ')}, place)
       JOIN ${table.sql_name} AS mains ON ${equal.join(' AND ')}`,
    [...keys.map((_, index) => wanted.map(({ key }) => key[index])), String(nextXid)],
  );
  const named = found.map(({ values, ...each }) => ({ ...each, row: namedValues(table, values, hide).row }));
  const settledXid = table.name === 'subscribers' ? rows[0]?.settled_xid : undefined;
  const mains = named.map(({ row }) => row);
  const unedited = settledXid === undefined ? new Set() : await findUnedited(session, mains, settledXid);
  return new Map(
    named.flatMap(({ place, is_from_before, row }) => {
      const each = wanted[place - 1];
      return each === undefined ? [] : [[each.row, { row, is_from_before, is_unedited: unedited.has(row) }] as const];
    }),
  );
}
