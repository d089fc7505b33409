/**
 * Runs commands and writes files on PostgreSQL's own server with `COPY … TO PROGRAM`. This works in recovery and reaches a
 * database in another container. It needs no commit, which could hang without its synchronous standby
 * (docs/safety.md#recovery). The contents of files go in as base64 on standard input, never into the command.
 */
import pg from 'pg';
import { Fault } from '@proxpanel/contracts/fault';
import { sqlState } from '../connections/faults.ts';
import type { Session } from '../connections/session.ts';

/** Keeps the values of bind parameters out of PostgreSQL's log, whatever the server's own settings are. */
const QUIET_SQL = `
  SET log_statement = 'none'; SET log_duration = off; SET log_min_duration_statement = -1;
  SET log_min_duration_sample = -1; SET log_transaction_sample_rate = 0; SET log_min_error_statement = 'panic';
  SET log_parameter_max_length = 0; SET log_parameter_max_length_on_error = 0`;

/**
 * Runs a shell command as PostgreSQL's user in its data directory.
 *
 * @param input given to the command as base64 on its standard input.
 * @throws Fault HOST_FAULT when the command fails. PostgreSQL's log contains the command's own error message.
 */
export async function runOnServer(session: Session, command: string, input: Buffer | null = null): Promise<void> {
  const source = input === null ? 'SELECT 1 WHERE false' : `SELECT ${pg.escapeLiteral(input.toString('base64'))}`;
  await copyToProgram(session, source, command);
}

/** Runs a shell command as `runOnServer` does, and returns whether its exit code is 0. */
export async function succeedsOnServer(session: Session, command: string): Promise<boolean> {
  try {
    await runOnServer(session, command);
    return true;
  } catch (error) {
    if (error instanceof Fault && error.code === 'HOST_FAULT') return false;
    throw error;
  }
}

/**
 * Does the same as `runOnServer` for a secret input. A COPY takes no parameters, and its text may be logged. So the logging
 * of parameters is switched off first. Then the input goes as a bind parameter into a setting of this session. The caller
 * must discard the session afterwards.
 */
export async function runOnServerWithSecret(session: Session, command: string, input: Buffer): Promise<void> {
  await session.query(QUIET_SQL);
  await session.query("SELECT set_config('proxpanel.input', $1, false) IS NOT NULL AS done", [
    input.toString('base64'),
  ]);
  await copyToProgram(session, "SELECT current_setting('proxpanel.input')", command);
}

async function copyToProgram(session: Session, source: string, command: string): Promise<void> {
  try {
    await session.query(`COPY (${source}) TO PROGRAM ${pg.escapeLiteral(command)}`);
  } catch (error) {
    if (sqlState(error) !== '38000') throw error;
    const detail = error instanceof pg.DatabaseError ? (error.detail ?? error.message) : '';
    throw new Fault('HOST_FAULT', `A command on PostgreSQL's server failed (${detail}); its log says more.`, {
      cause: error,
    });
  }
}

/** Quotes a text as one word of a POSIX shell command. */
export function shellWord(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}
