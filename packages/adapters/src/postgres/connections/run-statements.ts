import { sql, type Kysely } from 'kysely';

/**
 * Runs the statements in order, in the migration's own transaction. They must be fixed texts without any input from outside.
 */
export async function runStatements(db: Kysely<unknown>, ...statements: readonly string[]): Promise<void> {
  for (const statement of statements) await sql.raw(statement).execute(db);
}
