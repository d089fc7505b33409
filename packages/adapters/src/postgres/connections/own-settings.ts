/**
 * The settings on which our own statements depend. An admin may have changed them for a database or a role (ALTER DATABASE … SET,
 * ALTER ROLE … SET). These changes replicate, so they reach every server. A setting that a connection names itself is stronger.
 *
 * These are not here: TimeZone, because it is the first business time zone. `transaction_timeout`, because PostgreSQL 15 and
 * 16 refuse a connection that names it. And settings that only a superuser may name, because the panel's role is none.
 */

const SETTINGS = {
  // A standby refuses every query of a `serializable` transaction.
  default_transaction_isolation: 'read committed',
  default_transaction_read_only: 'off',
  default_transaction_deferrable: 'off',
  // The statements name our tables without their schema.
  search_path: 'public',
  role: 'none',
  // The forms in which `sql-types.ts` and the driver read values.
  DateStyle: 'ISO',
  IntervalStyle: 'postgres',
  bytea_output: 'hex',
  extra_float_digits: '1',
  // How PostgreSQL reads the texts of our statements.
  standard_conforming_strings: 'on',
  array_nulls: 'on',
  transform_null_equals: 'off',
  quote_all_identifiers: 'off',
  // With a limit, a search for a part of a name returns only some of the rows.
  gin_fuzzy_search_limit: '0',
  row_security: 'on',
  // An expected error, such as a name that exists already, would end the connection.
  exit_on_error: 'off',
  // `statement_timeout` already ends what takes too long. The pools keep idle connections open on purpose.
  lock_timeout: '0',
  idle_in_transaction_session_timeout: '0',
  idle_session_timeout: '0',
  // PostgreSQL compiles a statement whose estimated cost is high, at each run. That takes seconds, and none of ours gains by it.
  jit: 'off',
  // A library that is missing on this server would end each new connection.
  local_preload_libraries: '',
} as const;

/**
 * Returns the text for the connection's parameter `options`, which PostgreSQL reads before the first statement.
 *
 * @param synchronousCommit `local`: commits do not wait for a standby. `on`: they wait for the standbys that `durability` names.
 */
export function ownSettings(synchronousCommit: 'on' | 'local'): string {
  return Object.entries({ ...SETTINGS, synchronous_commit: synchronousCommit })
    .map(([name, value]) => `-c ${name}=${value.replaceAll(' ', String.raw`\ `)}`)
    .join(' ');
}
