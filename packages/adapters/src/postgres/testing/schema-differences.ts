/**
 * Compares the tables before and after a migration. Servers are updated one after the other, so the version before works with
 * the new tables too. It must find everything that it uses, and its writes must not be refused.
 */
interface Column {
  /** For example `users.username`. */
  readonly name: string;
  readonly type: string;
  /** True if an INSERT must name the column. */
  readonly is_needed: boolean;
}

interface Constraint {
  readonly text: string;
  readonly columns: readonly string[];
}

export interface Schema {
  readonly columns: readonly Column[];
  readonly functions: readonly { readonly name: string }[];
  /** Checks, keys and unique indexes. */
  readonly constraints: readonly Constraint[];
}

type Query = <Row extends object>(text: string) => Promise<Row[]>;

const COLUMNS = `
  SELECT relname || '.' || attname AS name, format_type(atttypid, atttypmod) AS type,
         relkind = 'r' AND attnotnull AND NOT atthasdef AND attidentity = '' AS is_needed
    FROM pg_attribute JOIN pg_class ON attrelid = pg_class.oid
   WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'v') AND attnum > 0 AND NOT attisdropped
     AND relname NOT LIKE 'kysely%'`;

const FUNCTIONS = `
  SELECT oid::regprocedure || ' ' || pg_get_function_result(oid) AS name
    FROM pg_proc WHERE pronamespace = 'public'::regnamespace`;

const CONSTRAINTS = `
  SELECT relname || ': ' || rule AS text,
         ARRAY(SELECT relname || '.' || attname FROM pg_attribute WHERE attrelid = pg_class.oid AND attnum = ANY (keys))::text[]
           AS columns
    FROM (SELECT conrelid, conkey, pg_get_constraintdef(oid) FROM pg_constraint WHERE contype IN ('c', 'f', 'x')
          UNION ALL
          SELECT indrelid, indkey::int2[], pg_get_indexdef(indexrelid) FROM pg_index WHERE indisunique) AS found (owner, keys, rule)
    JOIN pg_class ON owner = pg_class.oid
   WHERE relnamespace = 'public'::regnamespace AND relname NOT LIKE 'kysely%'`;

export async function readSchema(query: Query): Promise<Schema> {
  return {
    columns: await query<Column>(COLUMNS),
    functions: await query<{ name: string }>(FUNCTIONS),
    constraints: await query<Constraint>(CONSTRAINTS),
  };
}

/** Returns one line for each thing that can stop the version before. An empty list: the migration only adds. */
export function differencesForOlderPanel(before: Schema, after: Schema): string[] {
  const known = new Map(before.columns.map((column) => [column.name, column]));
  const present = new Map(after.columns.map((column) => [column.name, column]));
  const functions = new Set(after.functions.map(({ name }) => name));
  const tables = new Set(before.columns.map(({ name }) => tableOf(name)));
  const constraints = new Set(before.constraints.map(({ text }) => text));
  // A unique index on an expression, such as lower(name), has no columns here.
  const isOnKnown = ({ text, columns }: Constraint) =>
    columns.length === 0 ? tables.has(text.replace(/:.*/s, '')) : columns.some((column) => known.has(column));
  return [
    ...before.columns.filter(({ name }) => !present.has(name)).map(({ name }) => `gone: ${name}`),
    ...before.columns
      .filter(({ name, type }) => present.has(name) && present.get(name)?.type !== type)
      .map(({ name, type }) => `another type: ${name} was ${type}`),
    ...before.functions.filter(({ name }) => !functions.has(name)).map(({ name }) => `gone: ${name}`),
    ...after.columns
      .filter(({ name, is_needed }) => is_needed && tables.has(tableOf(name)) && known.get(name)?.is_needed !== true)
      .map(({ name }) => `must have a value now: ${name}`),
    ...after.constraints
      .filter((constraint) => !constraints.has(constraint.text) && isOnKnown(constraint))
      .map(({ text }) => `a new rule: ${text}`),
  ].sort();
}

const tableOf = (column: string): string => column.replace(/\..*/, '');
