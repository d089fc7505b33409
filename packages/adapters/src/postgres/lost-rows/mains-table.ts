/**
 * On main: writes one row of a list into its table. Each name in a statement is from main's own catalog, and each value is a
 * parameter. So a list can contain no SQL.
 */
import pg from 'pg';
import { Fault } from '@proxpanel/contracts/fault';
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import type { MainsTable } from '@proxpanel/cluster/ports/lost-row-ports';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { writtenSinceSql } from '../formats/xids.ts';
import { lookupsOf, type OpenSealed } from './mains-lookups.ts';
import { mayBeSecret, namedValues, readTables, valuesSql, type TableOnDisk } from './row-tables.ts';

type Transaction = Pick<Session, 'query'>;

const FACTS_SQL = `
  SELECT (SELECT bool_and(has_table_privilege($1::regclass, kind))
            FROM unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) AS kind) AS may_change,
         (SELECT coalesce(json_agg(json_build_object(
                   'rule', conname,
                   'is_unique', contype = 'u',
                   'table', (CASE contype WHEN 'u' THEN conrelid ELSE confrelid END)::regclass::text,
                   'columns', (SELECT json_agg(json_build_array(own.attname, coalesce(theirs.attname, own.attname)))
                                 FROM unnest(conkey, confkey) AS pair (own_number, their_number)
                                 JOIN pg_attribute AS own ON own.attrelid = conrelid AND own.attnum = own_number
                                 LEFT JOIN pg_attribute AS theirs ON theirs.attrelid = confrelid AND theirs.attnum = their_number))), '[]')
            FROM pg_constraint
           WHERE conrelid = $1::regclass
             AND (contype = 'u' OR contype = 'f' AND has_table_privilege(confrelid, 'SELECT'))) AS keys`;

/** A unique key, whose values must not be in `table`, or a foreign key, whose values must. */
interface Key {
  readonly rule: string;
  readonly is_unique: boolean;
  readonly table: string;
  readonly columns: readonly (readonly [own: string, theirs: string])[];
}

interface Description {
  readonly table: TableOnDisk;
  readonly oid: string;
  readonly keys: readonly Key[];
  /** For each counted column, a number that its sequence has passed. */
  readonly passed: Map<string, bigint>;
}

/** What earlier transactions have found out about each table. Reading the catalog takes as long as adding ten rows. */
export type Catalog = Map<string, Description | null>;

async function describe(transaction: Transaction, superuser: DatabasePool, name: string): Promise<Description | null> {
  const table = (await readTables(superuser, [name]))[0];
  if (table === undefined) return null;
  const { oid } = onlyRow(
    await superuser.query<{ oid: string }>('SELECT $1::regclass::oid::text AS oid', [table.sql_name]),
  );
  const facts = onlyRow(await transaction.query<{ may_change: boolean; keys: Key[] }>(FACTS_SQL, [oid]));
  return facts.may_change ? { table, oid, keys: facts.keys, passed: new Map() } : null;
}

/**
 * Returns null if there is no such table, or if the role of the transaction may not change it.
 *
 * @param superuser reads the catalog and moves the sequences: the panel's role may do neither in every schema.
 */
export async function openMainsTable(
  transaction: Transaction,
  superuser: DatabasePool,
  name: string,
  { open, catalog }: { readonly open: OpenSealed; readonly catalog: Catalog },
): Promise<MainsTable | null> {
  if (!catalog.has(name)) catalog.set(name, await describe(transaction, superuser, name));
  const description = catalog.get(name);
  if (description == null) return null;
  const { table, oid, keys } = description;
  return {
    columns: table.columns.map((column) => ({
      ...column,
      may_be_secret: mayBeSecret(column.name),
      is_required: table.required.includes(column.name),
    })),
    references: table.references,
    uniques: keys.filter((key) => key.is_unique).map(({ columns }) => columns.map(([own]) => own)),
    check: (row) => checkKeys(transaction, keys, row),
    checkRemoval: (key) => checkDependants(transaction, oid, key),
    ...lookupsOf(transaction, table, open),
    ...statementsOf(transaction, superuser, description),
  };
}

async function checkKeys(transaction: Transaction, keys: readonly Key[], row: RowValues): Promise<void> {
  for (const { rule, is_unique: isUnique, table, columns } of keys) {
    const values = columns.map(([own]) => row[own] ?? null);
    if (values.includes(null)) continue;
    const equal = columns.map(([, theirs], index) => `${pg.escapeIdentifier(theirs)} = $${String(index + 1)}`);
    const found = await transaction.query(`SELECT FROM ${table} WHERE ${equal.join(' AND ')}`, values);
    if (isUnique && found.length > 0) throw duplicate(rule);
    if (!isUnique && found.length === 0) throw missingParent(rule);
  }
}

/** The foreign keys that keep a row from being deleted. */
const DEPENDANTS_SQL = `
  SELECT conname AS rule, conrelid::regclass::text AS "table", own.attname AS own, theirs.attname AS theirs
    FROM pg_constraint
    JOIN pg_attribute AS own ON own.attrelid = conrelid AND own.attnum = conkey[1]
    JOIN pg_attribute AS theirs ON theirs.attrelid = confrelid AND theirs.attnum = confkey[1]
   WHERE confrelid = $1::regclass AND confdeltype IN ('a', 'r') AND cardinality(conkey) = 1 AND has_table_privilege(conrelid, 'SELECT')`;

async function checkDependants(transaction: Transaction, oid: string, key: RowValues): Promise<void> {
  const dependants = await transaction.query<Record<'rule' | 'table' | 'own' | 'theirs', string>>(DEPENDANTS_SQL, [
    oid,
  ]);
  for (const { rule, table, own, theirs } of dependants) {
    const sql = `SELECT FROM ${table} WHERE ${pg.escapeIdentifier(own)} = $1 LIMIT 1`;
    if ((await transaction.query(sql, [key[theirs] ?? null])).length > 0) throw missingParent(rule);
  }
}

function statementsOf(
  transaction: Transaction,
  superuser: DatabasePool,
  { table, passed }: Description,
): Pick<MainsTable, 'lock' | 'createdSince' | 'nextNumber' | 'insert' | 'update' | 'remove'> {
  const columnsIn = (row: RowValues) => table.columns.filter(({ name }) => Object.hasOwn(row, name));
  const valuesIn = (row: RowValues) => columnsIn(row).map(({ name }) => row[name]);
  const equals = (row: RowValues, first = 1): string[] =>
    columnsIn(row).map(({ name }, index) => `${pg.escapeIdentifier(name)} = $${String(first + index)}`);
  const where = (key: RowValues): string => `WHERE ${equals(key).join(' AND ')}`;
  // A new row's name is looked up twice. A row that is missing has no lock, so a second look would prove no more.
  const missing = new Set<string>();
  const run = async (text: string, values: readonly unknown[]): Promise<void> => {
    missing.clear();
    await transaction.query('SAVEPOINT one_row');
    await transaction.query(text, values).catch(async (error: unknown) => {
      const refusal = refusalOf(error);
      await transaction.query('ROLLBACK TO one_row; RELEASE one_row');
      throw refusal;
    });
    await transaction.query('RELEASE one_row');
  };
  const passNumber = async (column: string, number: string | null): Promise<void> => {
    const known = passed.get(column);
    if (number === null || (known !== undefined && BigInt(number) <= known)) return;
    const values = [table.sql_name, column, number];
    const found = await superuser.query<{ passed: string }>(PASS_NUMBER_SQL, values, { name: 'pass_number' });
    passed.set(column, BigInt(onlyRow(found).passed));
  };
  let isInUtc = false;
  return {
    async lock(key, hide = () => '') {
      if (missing.has(JSON.stringify(key))) return null;
      // A list has its times in UTC.
      if (!isInUtc) await transaction.query("SET LOCAL timezone = 'UTC'");
      isInUtc = true;
      const [found] = await transaction.query<{ values: (string | null)[] }>(
        `SELECT ${valuesSql(table, 'mains')} AS values FROM ONLY ${table.sql_name} AS mains ${where(key)} FOR UPDATE`,
        valuesIn(key),
      );
      if (found === undefined) missing.add(JSON.stringify(key));
      return found === undefined ? null : namedValues(table, found.values, hide).row;
    },
    async createdSince(row, { column, at, xid }) {
      const after = (more: number): string => `$${String(columnsIn(row).length + more)}`;
      // A relabelled currency leaves the version as it is.
      const isUnchanged = `coalesce(to_jsonb(mains) ->> 'row_version', '0') = '0' AND NOT EXISTS (
        SELECT FROM public.cluster_journal WHERE row_id = mains.id AND table_name = ${after(3)} AND old_values ? 'currency')`;
      const found = await transaction.query<{ id: string }>(
        `SELECT id::text FROM ONLY ${table.sql_name} AS mains ${where(row)}
            AND (${pg.escapeIdentifier(column)} > ${after(1)} OR ${writtenSinceSql('xmin', after(2))} AND ${isUnchanged})
          ORDER BY mains.id`,
        [...valuesIn(row), at, xid ?? null, table.name],
      );
      return found.map(({ id }) => id);
    },
    async nextNumber(column) {
      const sql = 'SELECT nextval(pg_get_serial_sequence($1, $2))::text AS number';
      const { number } = onlyRow(await superuser.query<{ number: string }>(sql, [table.sql_name, column]));
      passed.set(column, BigInt(number));
      return number;
    },
    async insert(row) {
      const columns = columnsIn(row);
      const names = columns.map(({ name }) => pg.escapeIdentifier(name)).join(', ');
      const places = columns.map((_, index) => `$${String(index + 1)}`).join(', ');
      await run(`INSERT INTO ${table.sql_name} (${names}) OVERRIDING SYSTEM VALUE VALUES (${places})`, valuesIn(row));
      for (const { name, is_counted: isCounted } of columns) {
        if (isCounted) await passNumber(name, row[name] ?? null);
      }
    },
    update(key, row) {
      const sets = equals(row, columnsIn(key).length + 1).join(', ');
      return run(`UPDATE ONLY ${table.sql_name} SET ${sets} ${where(key)}`, [...valuesIn(key), ...valuesIn(row)]);
    },
    remove: (key) => run(`DELETE FROM ONLY ${table.sql_name} ${where(key)}`, valuesIn(key)),
  };
}

/**
 * Moves a sequence to a number, but never back. Other sessions take numbers meanwhile, so `setval` could move it back. It is used
 * only for a number that they cannot reach so soon.
 */
export const PASS_NUMBER_SQL = `
  SELECT CASE WHEN missing > 100000 THEN setval(sequence, $3::bigint)
              ELSE cardinality(ARRAY(SELECT nextval(sequence) FROM generate_series(1, missing))) END,
         ($3::bigint - least(missing, 0))::text AS passed
    FROM (SELECT pg_get_serial_sequence($1, $2)::regclass AS sequence) AS found,
         LATERAL (SELECT $3::bigint - coalesce(pg_sequence_last_value(sequence), 0) AS missing) AS gap`;

/** Class 23: a constraint. P0001: a trigger. 428C9: a column that only the database may set. */
const REFUSALS = /^(23...|P0001|428C9)$/;

/** Says which rule of the database refuses the row. PostgreSQL's `detail` has the row's values, so it is left out. */
function refusalOf(error: unknown): Fault {
  if (!(error instanceof pg.DatabaseError) || !REFUSALS.test(error.code ?? '')) throw error;
  if (error.code === '23505') return duplicate(error.constraint ?? '');
  if (error.code === '23503') return missingParent(error.constraint ?? '');
  return new Fault('NOT_AVAILABLE', say('Main’s database refuses this row: {fault}', { fault: error.message }), {
    cause: error,
  });
}

function duplicate(rule: string): Fault {
  return new Fault('DUPLICATE', say('Main has another row with the same value ({rule}).', { rule }));
}

function missingParent(rule: string): Fault {
  return new Fault('IN_USE', sayMissingParent(rule));
}

function sayMissingParent(rule: string): Sentence {
  if (rule.endsWith('_service_id_fkey')) return say('A row would then have a service that main does not have.');
  if (rule.endsWith('_reseller_id_fkey')) return say('A row would then have a reseller that main does not have.');
  return say('A row would then refer to a row that main does not have ({rule}).', { rule });
}
