/** Builds the conditions of searches. */
import { sql, type Expression, type RawBuilder, type SqlBool } from 'kysely';

export type Condition = Expression<SqlBool>;

function joined(parts: readonly Condition[], operator: 'AND' | 'OR'): RawBuilder<SqlBool> {
  return sql`(${sql.join(
    parts.map((part) => sql`(${part})`),
    sql.raw(` ${operator} `),
  )})`;
}

export const allOf = (parts: readonly Condition[]): RawBuilder<SqlBool> =>
  parts.length === 0 ? sql`true` : joined(parts, 'AND');

export const anyOf = (parts: readonly Condition[]): RawBuilder<SqlBool> =>
  parts.length === 0 ? sql`false` : joined(parts, 'OR');

/** An empty parameter, as an HTML form sends it, filters nothing. */
export const isGiven = (text: string | undefined): text is string => text !== undefined && text !== '';
