/**
 * Keeps passwords in refused statements out of PostgreSQL's log (docs/radius.md#other-programs). Settings of the database need no
 * restart, and reach every server by replication. They are no migration, because `pg_restore` without `--create` loses them.
 */
import pg from 'pg';
import type { Session } from '../connections/session.ts';

const SETTINGS = {
  // No STATEMENT line.
  log_min_error_statement: 'panic',
  // No DETAIL and CONTEXT lines, which quote the refused row, a line of COPY, or the parameters.
  log_error_verbosity: 'terse',
} as const;

/** A value that an admin has set for the database stays. */
export async function keepStatementsOutOfLog(session: Session): Promise<void> {
  const missing = await session.query<{ database: string; name: keyof typeof SETTINGS }>(
    `SELECT datname AS database, name FROM pg_database, unnest($1::text[]) AS name
      WHERE datname = current_database() AND NOT EXISTS (
        SELECT FROM pg_db_role_setting, unnest(setconfig) AS setting
         WHERE setdatabase = pg_database.oid AND setrole = 0 AND split_part(setting, '=', 1) = name)`,
    [Object.keys(SETTINGS)],
  );
  for (const { database, name } of missing) {
    await session.query(`ALTER DATABASE ${pg.escapeIdentifier(database)} SET ${name} = ${SETTINGS[name]}`);
  }
}
