/** The tables whose rows are compared between an old main and main, and how their rows are read as texts. */
import pg from 'pg';
import { HIDDEN, type RowValues, type StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import type { RowTable } from '@proxpanel/cluster/ports/lost-row-ports';
import type { DatabasePool } from '../connections/pool.ts';
import { CLIENT_GRACE_MS, onlyRow, type Session } from '../connections/session.ts';
import type { RowPlace } from '../formats/wal-records.ts';

export interface TableOnDisk extends RowTable {
  readonly file: number;
  /** For each column, the name of the type of an array of its values. */
  readonly arrays: Readonly<Record<string, string>>;
  readonly required: string[];
  readonly references: NonNullable<RowTable['references']>;
}

/** Longer values are left out: they would fill the list. */
const LONGEST_VALUE = 10_000;
/** So that a row always fits into one call to main. */
const LONGEST_ROW = 50_000;
/** The columns of the panel's own secrets, and others that probably contain one. FreeRADIUS has a column `pass`. */
const SECRET = /pass|secret|sealed|token|private_key|second_factor/i;
/** FreeRADIUS' table `radcheck` has a password in the column `value` if `attribute` says so. */
const SECRET_ATTRIBUTE = /pass|secret/i;
/** These secrets are encrypted or hashed, so they may go to main. Any other may be in clear, and never leaves its server. */
const SEALED_COLUMNS: ReadonlyMap<string, readonly string[]> = new Map([
  ['subscribers', ['password_sealed']],
  ['nas_devices', ['secret_sealed']],
  ['users', ['password_hash', 'second_factor']],
  ['api_tokens', ['token_hash']],
  ['notification_targets', ['secrets_sealed']],
]);

/**
 * Every table that keeps rows on disk. Left out are the cluster's own tables, which describe servers, `fup_counters`, `reseller_counts`
 * and `newest_sessions`, which the database fills by itself, `added_rows`, which describes these lists, and `idempotency_keys`,
 * because a key goes to main only together with its write.
 */
const TABLES_SQL = `
  SELECT pg_relation_filenode(class.oid)::bigint AS file,
         CASE WHEN space.nspname = 'public' THEN class.relname ELSE space.nspname || '.' || class.relname END AS name,
         format('%I.%I', space.nspname, class.relname) AS sql_name,
         (SELECT json_agg(json_build_object(
                   'name', attname,
                   'is_key', attnum = ANY (coalesce(key.indkey::int2[], '{}')),
                   'is_counted', pg_get_serial_sequence(format('%I.%I', space.nspname, class.relname), attname) IS NOT NULL,
                   'is_generated', attgenerated <> '') ORDER BY attnum)
            FROM pg_attribute WHERE attrelid = class.oid AND attnum > 0 AND NOT attisdropped) AS columns,
         (SELECT json_object_agg(attname, format_type(typarray, NULL))
            FROM pg_attribute JOIN pg_type ON pg_type.oid = atttypid
           WHERE attrelid = class.oid AND attnum > 0 AND NOT attisdropped) AS arrays,
         ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = class.oid AND attnum > 0 AND attnotnull) AS required,
         (SELECT coalesce(json_agg(json_build_object(
                   'table', CASE WHEN nspname = 'public' THEN relname ELSE nspname || '.' || relname END,
                   'sql_name', format('%I.%I', nspname, relname),
                   'columns', (SELECT json_agg(json_build_array(own.attname, theirs.attname))
                                 FROM unnest(conkey, confkey) AS pair (own_number, their_number)
                                 JOIN pg_attribute AS own ON own.attrelid = conrelid AND own.attnum = own_number
                                 JOIN pg_attribute AS theirs ON theirs.attrelid = confrelid AND theirs.attnum = their_number))), '[]')
            FROM pg_constraint
            JOIN pg_class ON pg_class.oid = confrelid
            JOIN pg_namespace ON pg_namespace.oid = relnamespace
           WHERE conrelid = class.oid AND contype = 'f') AS "references"
    FROM pg_class AS class
    JOIN pg_namespace AS space ON space.oid = class.relnamespace
    LEFT JOIN pg_index AS key ON key.indrelid = class.oid AND key.indisprimary
   WHERE class.relkind = 'r' AND class.relpersistence = 'p'
     AND space.nspname NOT IN ('pg_catalog', 'information_schema')
     AND NOT (space.nspname = 'public' AND (class.relname LIKE 'cluster\\_%' OR class.relname IN (
       'fup_counters', 'reseller_counts', 'newest_sessions', 'added_rows', 'idempotency_keys')))`;

/** @param names only these, which is much quicker. */
export const readTables = (session: Pick<Session, 'query'>, names?: readonly string[]): Promise<TableOnDisk[]> =>
  names === undefined
    ? session.query<TableOnDisk>(TABLES_SQL)
    : session.query<TableOnDisk>(`SELECT * FROM (${TABLES_SQL}) AS found WHERE name = ANY ($1)`, [names]);

/**
 * The tables in which PostgreSQL describes tables, functions and rights, and keeps large objects. Left out are its statistics,
 * because it renews them by itself.
 */
const CATALOG_FILES_SQL = `
  SELECT pg_relation_filenode(oid)::bigint AS file
    FROM pg_class
   WHERE relkind = 'r' AND NOT relisshared AND relnamespace = 'pg_catalog'::regnamespace
     AND relname NOT IN ('pg_statistic', 'pg_statistic_ext_data')`;

/** Returns the files whose changes are no rows of the panel, but would be lost too. */
export async function readCatalogFiles(session: Session): Promise<ReadonlySet<number>> {
  return new Set((await session.query<{ file: string }>(CATALOG_FILES_SQL)).map(({ file }) => Number(file)));
}

/** Puts each table after the ones to which its rows refer, so that its rows can be inserted in this order. */
export function parentsFirst(tables: readonly TableOnDisk[]): TableOnDisk[] {
  const ordered = new Set<TableOnDisk>();
  const met = new Set<TableOnDisk>();
  const add = (table: TableOnDisk): void => {
    // Two tables may refer to each other.
    if (met.has(table)) return;
    met.add(table);
    for (const parent of tables) if (table.references.some((each) => each.table === parent.name)) add(parent);
    ordered.add(table);
  };
  for (const table of tables.toSorted((one, other) => (one.name < other.name ? -1 : 1))) add(table);
  return [...ordered];
}

/** Writes all values as every other server does, and never reads a whole table if there is another way. */
const BEGIN_SQL = `
  BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;
  SET LOCAL timezone = 'UTC'; SET LOCAL enable_seqscan = off`;
const SNAPSHOT_STATEMENT_MS = 30_000;

/** Runs `work` in a short transaction that only reads. */
export function inRowSession<T>(
  pool: DatabasePool,
  timeoutMs: number,
  work: (session: Session) => Promise<T>,
): Promise<T> {
  return pool.session((session) => inTransaction(session, work), { timeoutMs });
}

/** As `inRowSession`, but it may take minutes. So it has a connection of its own, and leaves the pool to the lease and the probes. */
export async function inSnapshot<T>(pool: DatabasePool, work: (session: Session) => Promise<T>): Promise<T> {
  const { name } = onlyRow(await pool.query<{ name: string }>('SELECT current_database() AS name'));
  const limits = { statement_timeout: SNAPSHOT_STATEMENT_MS, query_timeout: SNAPSHOT_STATEMENT_MS + CLIENT_GRACE_MS };
  return pool.elsewhere(name, (session) => inTransaction(session, work), limits);
}

/** After an error, the caller closes the connection. */
async function inTransaction<T>(session: Session, work: (session: Session) => Promise<T>): Promise<T> {
  await session.query(BEGIN_SQL);
  const result = await work(session);
  await session.query('COMMIT');
  return result;
}

export const placeText = (place: RowPlace | null): string =>
  place === null ? '' : `(${String(place.page)},${String(place.item)})`;

/** SQL for all columns of a row as one array of texts. `alias`: the table's name in the statement. */
export function valuesSql({ columns }: RowTable, alias: string): string {
  const texts = columns.map(
    ({ name }) => `left(${alias}.${pg.escapeIdentifier(name)}::text, ${String(LONGEST_VALUE + 1)})`,
  );
  return `ARRAY[${texts.join(', ')}]::text[]`;
}

export const isSecretColumn = (column: string): boolean => SECRET.test(column);

/** Returns whether a list hides values of this column. */
export const mayBeSecret = (column: string): boolean => SECRET.test(column) || column === 'value';

/** Returns the row's secrets that may go to main. */
export function sealedValues(
  { name, columns }: RowTable,
  values: readonly (string | null)[],
): Pick<StoredRow, 'sealed'> {
  const sealed = (SEALED_COLUMNS.get(name) ?? []).flatMap((column) => {
    const value = values[columns.findIndex((each) => each.name === column)];
    return value == null || value.length > LONGEST_VALUE ? [] : [[column, value] as const];
  });
  return sealed.length === 0 ? {} : { sealed: Object.fromEntries(sealed) };
}

/** Names the values, hides the secrets, and leaves out what is too long. */
export function namedValues(
  { columns }: RowTable,
  values: readonly (string | null)[],
  hide: (secret: string) => string,
): { readonly row: RowValues; readonly shortened: number } {
  const attribute = values[columns.findIndex(({ name }) => name === 'attribute')] ?? '';
  const isSecret = (name: string): boolean =>
    SECRET.test(name) || (name === 'value' && SECRET_ATTRIBUTE.test(attribute));
  let shortened = 0;
  let length = 0;
  const entries = columns.flatMap(({ name }, index): [string, string | null][] => {
    const value = values[index] ?? null;
    if (value === null) return [[name, null]];
    if (isSecret(name)) return [[name, `${HIDDEN}${hide(value)}`]];
    if (value.length <= LONGEST_VALUE && length + value.length <= LONGEST_ROW) {
      length += value.length;
      return [[name, value]];
    }
    shortened += 1;
    return [];
  });
  return { row: Object.fromEntries(entries), shortened };
}
