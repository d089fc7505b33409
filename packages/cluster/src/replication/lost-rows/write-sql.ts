/**
 * Writes SQL that brings the rows of an old main to main. A person reads it first, and runs it. So everything that main has changed too
 * is only a comment.
 */
import {
  forkTimeOf,
  HIDDEN,
  type LostRowList,
  type LostTable,
  type RowValues,
  type StoredRow,
} from '@proxpanel/contracts/cluster/lost-rows';
import { RECOVERY_FILE_KEY } from '@proxpanel/contracts/panel/undo';
import { paymentOf } from './claimed-rows.ts';
import { lacksCurrency, withCurrency } from './list-currency.ts';

/** Only a list of an older panel has these rows. The database counts them from `radacct`, so they would count twice. */
export const COUNTED_TABLES: ReadonlySet<string> = new Set(['fup_counters']);

/** For a list of an older panel, which does not say which columns are required. */
const REQUIRED_SECRETS: readonly string[] = ['password_hash', 'secret_sealed'];
/** These tell a row from another one to which main has given the same key. */
const IDENTIFYING: ReadonlySet<string> = new Set(['username', 'name', 'created_at']);
const CURRENCY = { name: 'currency', is_key: false, is_counted: false, is_generated: false };

type RowsIn = (table: LostTable) => AsyncIterable<readonly StoredRow[]>;
/** Returns the SQL conditions under which main has the rows to which these columns of a row refer. */
type ParentChecks = (row: RowValues, names: readonly string[]) => string[];
/** Returns all SQL conditions under which these columns of a row are written. */
type Checks = (row: StoredRow, names: readonly string[]) => string[];

/**
 * Yields the file in pieces, one table after the other: a row can only be inserted after the rows to which it refers.
 *
 * @param rowsIn returns the rows of one table.
 * @param currency see `currencyOfList`.
 */
export async function* asSql(
  list: LostRowList,
  tables: readonly LostTable[],
  rowsIn: RowsIn,
  currency: string | null = null,
): AsyncGenerator<string> {
  yield [
    `-- Rows that only ${inComment(list.node_name)} had. Read this file before you run it on main.`,
    '-- Lines that begin with -- do nothing: main has changed these rows too, or a person has to decide.',
    '-- Passwords and other secrets are not in this file. "Add all" on the page Recovery brings those of subscribers and routers.',
    '-- A statement does nothing if main may have its row already. The page Recovery asks about such rows.',
    ...list.gaps.map(({ sentence }) => `-- ${inComment(sentence)}`),
    `SET timezone = 'UTC';`,
    'SET standard_conforming_strings = on;',
    'BEGIN;',
    `SET LOCAL proxpanel.request_key = '${RECOVERY_FILE_KEY}';`,
    '',
  ].join('\n');
  for (const listed of tables) {
    const table = lacksCurrency(listed) ? { ...listed, columns: [...listed.columns, CURRENCY] } : listed;
    const parentChecks = await parentChecksOf(list, table, rowsIn);
    const checks: Checks = (row, names) => [
      ...parentChecks(row.old ?? {}, names),
      ...duplicateChecks(list, table, row),
      ...resellerChecks(list, row, names),
    ];
    for await (const rows of rowsIn(table)) {
      if (rows.length > 0)
        yield `${rows.map((row) => statementFor(table, withCurrency(row, currency), checks)).join('\n')}\n`;
    }
    if (table.created > 0) yield sequencesOf(table).join('');
  }
  yield 'COMMIT;\n';
}

/** A new parent may be skipped, and its key may belong to another row on main. Its invoices must not go to that row. */
async function parentChecksOf(
  list: LostRowList,
  { references = [] }: LostTable,
  rowsIn: RowsIn,
): Promise<ParentChecks> {
  const checks: ParentChecks[] = [];
  for (const { table: name, sql_name: sqlName, columns } of references) {
    const keyOf = (row: RowValues, side: 0 | 1): string =>
      columns.map((pair) => `${identifier(pair[1])} = ${literal(row[pair[side]] ?? null)}`).join(' AND ');
    const identities = new Map<string, string[]>();
    const parent = list.tables.find((each) => each.name === name);
    for await (const rows of parent === undefined ? [] : rowsIn(parent)) {
      for (const { act, old } of rows)
        if (act === 'created' && old !== null) identities.set(keyOf(old, 1), identityOf(old));
    }
    checks.push((row, names) => {
      if (columns.some(([own]) => row[own] == null) || !columns.some(([own]) => names.includes(own))) return [];
      const key = keyOf(row, 0);
      return [`EXISTS (SELECT FROM ${sqlName} WHERE ${[key, ...(identities.get(key) ?? [])].join(' AND ')})`];
    });
  }
  return (row, names) => checks.flatMap((check) => check(row, names));
}

/** As `settleDuplicate`, but nobody can be asked. The rows of this very transaction are no duplicates of each other. */
function duplicateChecks(list: LostRowList, table: LostTable, { act, old, requests = [] }: StoredRow): string[] {
  const ids = requests.flatMap((key) => (key === null ? [] : [literal(key.id)]));
  const checks = ids.length === 0 ? [] : [`public.idempotency_keys WHERE id IN (${ids.join(', ')})`];
  const payment = act === 'created' && old !== null ? paymentOf(table.name, old) : null;
  if (payment !== null) {
    const equal = Object.entries(payment.values).map(([name, value]) => `${identifier(name)} = ${literal(value)}`);
    const isNew = `${identifier(payment.timeColumn)} > ${literal(forkTimeOf(list))} AND xmin <> pg_current_xact_id()::xid`;
    checks.push(`${table.sql_name} WHERE ${[...equal, isNew].join(' AND ')}`);
  }
  return checks.map((check) => `NOT EXISTS (SELECT FROM ${check})`);
}

/** A list with a gap may lack a new reseller, whose id main has given to another one. */
function resellerChecks({ gaps }: LostRowList, { old, reseller }: StoredRow, names: readonly string[]): string[] {
  if (gaps.length === 0 || reseller === undefined || !names.includes('reseller_id')) return [];
  const id = literal(old?.['reseller_id'] ?? null);
  return [`EXISTS (SELECT FROM public.users WHERE id = ${id} AND created_at = ${literal(reseller.created_at)})`];
}

function identityOf(row: RowValues): string[] {
  const known = Object.entries(row).filter(([, value]) => value !== null && !isHidden(value));
  const identifying = known.filter(([name]) => IDENTIFYING.has(name));
  return (identifying.length > 0 ? identifying : known).map(
    ([name, value]) => `${identifier(name)}::text = ${literal(value)}`,
  );
}

function statementFor(table: LostTable, row: StoredRow, checks: Checks): string {
  const statement = sqlOf(table, row, checks);
  const isComment = row.is_changed_on_main || row.act === 'deleted' || COUNTED_TABLES.has(table.name);
  // Equivalent mutant (Regex 1): It may match nothing, so it always matches at the beginning.
  return isComment || statement.startsWith('--') ? inComment(statement.replace(/^(-- )?/, '-- ')) : statement;
}

function sqlOf(table: LostTable, row: StoredRow, checks: Checks): string {
  const { act, old, main, earlier } = row;
  if (act === 'created' && old !== null) return insertOf(table, old, checks(row, Object.keys(old)));
  const where = whereOf(table, main ?? old ?? {});
  if (where === null) return `-- ${table.sql_name} has no key. Change this row by hand: ${JSON.stringify(old ?? main)}`;
  if (old === null) return `DELETE FROM ${table.sql_name} WHERE ${where};`;
  const isOwn = (name: string): boolean => earlier === undefined || Object.hasOwn(earlier, name);
  const changes = writableIn(table, old).filter(
    ([name, value]) => isOwn(name) && main?.[name] !== value && !isHidden(value),
  );
  if (changes.length === 0) return `-- Only a secret differs in ${table.sql_name} WHERE ${where}`;
  const sets = changes.map(([name, value]) => `${identifier(name)} = ${literal(value)}`);
  const conditions = [
    where,
    ...checks(
      row,
      changes.map(([name]) => name),
    ),
  ];
  return `UPDATE ${table.sql_name} SET ${sets.join(', ')} WHERE ${conditions.join(' AND ')};`;
}

function insertOf(table: LostTable, row: RowValues, conditions: readonly string[]): string {
  const values = writableIn(table, row);
  const names = values.map(([name]) => identifier(name)).join(', ');
  const literals = values.map(([, value]) => literal(isHidden(value) ? null : value)).join(', ');
  const source =
    conditions.length === 0 ? `VALUES (${literals})` : `SELECT ${literals} WHERE ${conditions.join(' AND ')}`;
  // Without the foreign keys, the dependants of a skipped row are unknown. Then a conflict must stop the whole file.
  const onConflict = table.references === undefined ? '' : ' ON CONFLICT DO NOTHING';
  const insert = `INSERT INTO ${table.sql_name} (${names}) OVERRIDING SYSTEM VALUE ${source}${onConflict};`;
  const needsSecret = values.some(
    ([name, value]) => isHidden(value) && (table.required ?? REQUIRED_SECRETS).includes(name),
  );
  return needsSecret ? `-- This row needs a secret: ${insert}` : insert;
}

/** Otherwise, main would give a number to its next new row that an inserted row has already. */
function sequencesOf({ sql_name: table, columns }: LostTable): string[] {
  return columns
    .filter((column) => column.is_counted)
    .map(({ name }) => {
      const sequence = `pg_get_serial_sequence(${literal(table)}, ${literal(name)})`;
      const highest = `(SELECT max(${identifier(name)}) FROM ${table})`;
      return `SELECT setval(${sequence}, greatest(${highest}, pg_sequence_last_value(${sequence}::regclass), 1));\n`;
    });
}

function whereOf({ columns }: LostTable, row: RowValues): string | null {
  const keys = columns.filter((column) => column.is_key).map(({ name }) => [name, row[name] ?? null] as const);
  if (keys.length === 0 || keys.some(([, value]) => value === null || isHidden(value))) return null;
  return keys.map(([name, value]) => `${identifier(name)} = ${literal(value)}`).join(' AND ');
}

function writableIn({ columns }: LostTable, row: RowValues): (readonly [string, string | null])[] {
  return columns.flatMap(({ name, is_generated: isGenerated }) => {
    const value = row[name];
    return isGenerated || value === undefined ? [] : [[name, value] as const];
  });
}

const isHidden = (value: string | null): boolean => value?.startsWith(HIDDEN) === true;
const identifier = (name: string): string => `"${name.replaceAll('"', '""')}"`;
/** A comment ends with its line. So a line break in a value must not end it. */
const inComment = (text: string): string => text.replaceAll(/[\r\n]+/g, ' ');

/** The file sets standard_conforming_strings, so a backslash is a normal character. */
function literal(value: string | null): string {
  return value === null ? 'NULL' : `'${value.replaceAll("'", "''")}'`;
}
