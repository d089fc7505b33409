/**
 * Reads many rows as one JSON array for each column. The driver takes several times as long for the same values, because it decodes
 * each one separately (docs/measured.md#exports-and-locked-rows).
 */
import { sql, type RawBuilder } from 'kysely';
import { unlessTableMissing } from '../connections/before-migration.ts';
import type { DatabasePool } from '../connections/pool.ts';

/** How to read a column. A `time` arrives as ISO 8601 in UTC with milliseconds, like the times of other queries. */
export type ColumnKinds<Row> = Readonly<Record<keyof Row & string, 'time' | 'plain'>>;

/** Returns the rows of `query`, in its order. */
export async function readColumns<Row>(
  panel: DatabasePool,
  query: RawBuilder<unknown>,
  kinds: ColumnKinds<Row>,
): Promise<Row[]> {
  const columns = Object.entries<string>(kinds);
  const arrays = columns.map(([name, kind]) => {
    const value = kind === 'time' ? sql`${sql.ref(name)} AT TIME ZONE 'UTC'` : sql.ref(name);
    return sql`json_agg(${value}) AS ${sql.ref(name)}`;
  });
  const statement = sql<Record<string, unknown[] | null>>`SELECT ${sql.join(arrays)} FROM (${query}) AS found`;
  const [found] = (await panel.guard(() => statement.execute(panel.db))).rows;
  // Copies of one object share its layout, which makes them much faster to fill.
  const empty: Record<string, unknown> = Object.fromEntries(columns.map(([name]) => [name, null]));
  const rows: Record<string, unknown>[] = [];
  for (const [name, kind] of columns) {
    found?.[name]?.forEach((value, index) => {
      const row = (rows[index] ??= { ...empty });
      row[name] = kind === 'time' && typeof value === 'string' ? isoOf(value) : value;
    });
  }
  return rows as Row[];
}

/** The length of `2027-04-03T08:30:00`. */
const WHOLE_SECONDS = 19;

/** PostgreSQL leaves out the zeros at the end of a second's fraction. */
function isoOf(text: string): string {
  const end = text[4] === '-' ? '.000Z'.slice(text.length - WHOLE_SECONDS) : '';
  if (end !== '' && !text.endsWith('BC')) return text + end;
  // JavaScript writes a year after 9999 with a sign and six digits.
  const time = new Date(`${text.replace(/^\d{5,}/, (year) => `+${year.padStart(6, '0')}`)}Z`);
  // Only plain SQL can store a value such as `infinity`.
  return Number.isNaN(time.getTime()) ? text : time.toISOString();
}

/** Returns the column, or NULL if the table lacks it because main is not updated yet. */
export async function columnOrNull(panel: DatabasePool, table: string, column: string): Promise<RawBuilder<unknown>> {
  const probe = sql`SELECT ${sql.ref(column)} FROM ${sql.table(table)} LIMIT 0`;
  const found = await panel.guard(() => unlessTableMissing(probe.execute(panel.db), null));
  return found === null ? sql`NULL::text` : sql.ref(`${table}.${column}`);
}
