/** Reads a database's schema from the catalog as SQL, for `schema.sql`. The order is for readers, and ignores dependencies. */
import type { PostgresServer } from '@proxpanel/testbed/postgres-server';

/** One object and the things that belong to it, such as a table with its indexes and triggers. */
export interface SchemaEntry {
  readonly section: string;
  readonly statements: readonly string[];
}

const EXTENSIONS = `
  SELECT ARRAY(SELECT format('CREATE EXTENSION %I', extname) FROM pg_extension WHERE extname <> 'plpgsql' ORDER BY extname)
           AS statements`;

const COLUMNS = `
  SELECT concat_ws(' ', quote_ident(attname), format_type(atttypid, atttypmod),
                   'COLLATE ' || nullif(attcollation, typcollation)::regcollation,
                   CASE WHEN attnotnull THEN 'NOT NULL' END,
                   CASE attidentity WHEN 'a' THEN 'GENERATED ALWAYS AS IDENTITY' END,
                   CASE attgenerated WHEN 's' THEN 'GENERATED ALWAYS AS (' || expression || ') STORED'
                                     ELSE 'DEFAULT ' || expression END)
    FROM pg_attribute JOIN pg_type ON pg_type.oid = atttypid
    LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum), pg_get_expr(adbin, adrelid, true) AS expression
   WHERE attrelid = relation.oid AND attnum > 0 AND NOT attisdropped ORDER BY attnum`;

/** Without NOT NULL, which the columns show. */
const CONSTRAINTS = `
  SELECT format('CONSTRAINT %I %s', conname, pg_get_constraintdef(oid, true))
    FROM pg_constraint WHERE conrelid = relation.oid AND contype <> 'n' ORDER BY strpos('pufc', contype::text), conname`;

/** Those of serial columns. An identity column implies its own. */
const SEQUENCES = `
  SELECT unnest(ARRAY[format('CREATE SEQUENCE %s AS %s', seqrelid::regclass, seqtypid::regtype),
                      format('ALTER SEQUENCE %s OWNED BY %I.%I', seqrelid::regclass, relation.relname, attname)])
    FROM pg_sequence JOIN pg_depend ON (classid, objid, deptype) = ('pg_class'::regclass, seqrelid, 'a')
    JOIN pg_attribute ON (attrelid, attnum) = (refobjid, refobjsubid)
   WHERE attrelid = relation.oid ORDER BY attnum`;

/** Without those that a constraint implies. */
const INDEXES = `
  SELECT replace(pg_get_indexdef(indexrelid, 0, true), ' USING btree ', ' ')
    FROM pg_index JOIN pg_class ON pg_class.oid = indexrelid
   WHERE indrelid = relation.oid AND NOT EXISTS (SELECT FROM pg_constraint WHERE (conrelid, conindid) = (indrelid, indexrelid) AND contype <> 'f')
   ORDER BY relname`;

const STATISTICS = `
  SELECT CASE relkind WHEN 'i' THEN format('ALTER INDEX %I ALTER COLUMN %s', relname, attnum)
                      ELSE format('ALTER TABLE %I ALTER COLUMN %I', relname, attname) END || ' SET STATISTICS ' || attstattarget
    FROM pg_attribute JOIN pg_class ON pg_class.oid = attrelid LEFT JOIN pg_index ON indexrelid = attrelid
   WHERE relation.oid IN (attrelid, indrelid) AND attstattarget > 0 ORDER BY relname, attnum`;

/** By name, which is also the order in which the triggers of one event fire. */
const TRIGGERS = `
  SELECT statement FROM pg_trigger,
         unnest(ARRAY[regexp_replace(pg_get_triggerdef(oid, true), ' (FOR EACH|EXECUTE FUNCTION) ', E'\\n  \\\\1 ', 'g'),
                      CASE tgenabled WHEN 'A' THEN format('ALTER TABLE %I ENABLE ALWAYS TRIGGER %I', relation.relname, tgname) END])
           WITH ORDINALITY AS found (statement, place)
   WHERE tgrelid = relation.oid AND NOT tgisinternal AND statement IS NOT NULL ORDER BY tgname, place`;

const OPTIONS = `' WITH (' || array_to_string(reloptions, ', ') || ')'`;

const TABLES = `
  SELECT format(E'CREATE TABLE %I (\\n  %s\\n)%s', relname, array_to_string(ARRAY(${COLUMNS}) || ARRAY(${CONSTRAINTS}), E',\\n  '), ${OPTIONS})
           || ARRAY(${SEQUENCES}) || ARRAY(${INDEXES}) || ARRAY(${STATISTICS}) || ARRAY(${TRIGGERS}) AS statements
    FROM pg_class AS relation WHERE relnamespace = 'public'::regnamespace AND relkind = 'r' ORDER BY relname`;

const VIEWS = `
  SELECT format(E'CREATE VIEW %I%s AS\\n%s', relname, ${OPTIONS}, rtrim(pg_get_viewdef(oid, true), ';')) || ARRAY(${TRIGGERS}) AS statements
    FROM pg_class AS relation WHERE relnamespace = 'public'::regnamespace AND relkind = 'v' ORDER BY relname`;

/** Without those of the extensions. */
const FUNCTIONS = `
  SELECT regexp_replace(rtrim(pg_get_functiondef(oid), E'\\n'), '^CREATE OR REPLACE FUNCTION public[.]', 'CREATE FUNCTION ')
           || ARRAY(SELECT format('REVOKE ALL ON FUNCTION %s FROM PUBLIC', oid::regprocedure)
                     WHERE NOT has_function_privilege('public', oid, 'EXECUTE')) AS statements
    FROM pg_proc
   WHERE pronamespace = 'public'::regnamespace
     AND NOT EXISTS (SELECT FROM pg_depend WHERE (classid, objid, deptype) = ('pg_proc'::regclass, pg_proc.oid, 'e'))
   ORDER BY oid::regprocedure::text COLLATE "C"`;

const SECTIONS: Readonly<Record<string, string>> = {
  Extensions: EXTENSIONS,
  Tables: TABLES,
  Views: VIEWS,
  Functions: FUNCTIONS,
};

/** The catalog's names sort by their bytes, so the order does not depend on the locale. */
export async function describeSchema(server: Pick<PostgresServer, 'query'>): Promise<SchemaEntry[]> {
  const entries: SchemaEntry[] = [];
  for (const [section, query] of Object.entries(SECTIONS)) {
    const rows = await server.query<{ statements: string[] }>(query);
    entries.push(...rows.map(({ statements }) => ({ section, statements })));
  }
  return entries;
}

export function formatSchema(entries: readonly SchemaEntry[]): string {
  const blocks = entries.flatMap(({ section, statements }, index) => [
    ...(section === entries[index - 1]?.section ? [] : [`-- ${section} `.padEnd(80, '-')]),
    statements.map((statement) => `${statement};`).join('\n'),
  ]);
  return `${blocks.join('\n\n')}\n`;
}
