/**
 * Writes SQL that brings the rows of an old main to main. A person reads it first, and runs it. So everything that main has changed too
 * is only a comment.
 */
import { HIDDEN, type LostRow, type LostRowList, type LostTable, type RowValues } from '@proxpanel/contracts/lost-rows';

/** The database counts these rows from `radacct`, so they would count twice. */
export const COUNTED_TABLES: ReadonlySet<string> = new Set(['fup_counters']);

/**
 * Yields the file in pieces, one table after the other: a row can only be inserted after the rows to which it refers.
 *
 * @param rowsIn returns the rows of one table.
 */
export async function* asSql(
  list: LostRowList,
  tables: readonly LostTable[],
  rowsIn: (table: LostTable) => AsyncIterable<readonly LostRow[]>,
): AsyncGenerator<string> {
  yield [
    `-- Rows that only ${inComment(list.node_name)} had. Read this file before you run it on main.`,
    '-- Lines that begin with -- do nothing: main has changed these rows too, or a person has to decide.',
    '-- Passwords and other secrets are not in this file. Set them again on the page.',
    ...list.gaps.map(({ sentence }) => `-- ${inComment(sentence)}`),
    ...['SET standard_conforming_strings = on;', 'BEGIN;', ''],
  ].join('\n');
  for (const table of tables) {
    for await (const rows of rowsIn(table)) {
      if (rows.length > 0) yield `${rows.map((row) => statementFor(table, row)).join('\n')}\n`;
    }
    if (table.created > 0) yield sequencesOf(table).join('');
  }
  yield 'COMMIT;\n';
}

function statementFor(table: LostTable, row: LostRow): string {
  const statement = sqlOf(table, row);
  const isComment = row.is_changed_on_main || row.act === 'deleted' || COUNTED_TABLES.has(table.name);
  // Equivalent mutant (Regex 1): It may match nothing, so it always matches at the beginning.
  return isComment || statement.startsWith('--') ? inComment(statement.replace(/^(-- )?/, '-- ')) : statement;
}

function sqlOf(table: LostTable, { act, old, main }: LostRow): string {
  if (act === 'created' && old !== null) return insertOf(table, old);
  const where = whereOf(table, main ?? old ?? {});
  if (where === null) return `-- ${table.sql_name} has no key. Change this row by hand: ${JSON.stringify(old ?? main)}`;
  if (old === null) return `DELETE FROM ${table.sql_name} WHERE ${where};`;
  const changes = writableIn(table, old).filter(([name, value]) => main?.[name] !== value && !isHidden(value));
  if (changes.length === 0) return `-- Only a secret differs in ${table.sql_name} WHERE ${where}`;
  const sets = changes.map(([name, value]) => `${identifier(name)} = ${literal(value)}`);
  return `UPDATE ${table.sql_name} SET ${sets.join(', ')} WHERE ${where};`;
}

function insertOf(table: LostTable, row: RowValues): string {
  const values = writableIn(table, row);
  const names = values.map(([name]) => identifier(name)).join(', ');
  // A secret may be required. This word is no valid password, and opens nothing.
  const literals = values.map(([, value]) => literal(isHidden(value) ? 'hidden' : value)).join(', ');
  return `INSERT INTO ${table.sql_name} (${names}) OVERRIDING SYSTEM VALUE VALUES (${literals});`;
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
