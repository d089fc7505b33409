/** Turns errors of PostgreSQL and its driver into Faults. Their codes come from a fixed list (CONTRIBUTING.md#style). */
import pg from 'pg';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';

/** Returns the SQLSTATE of an error that PostgreSQL itself reported; null for any other error. */
export function sqlState(error: unknown): string | null {
  return error instanceof pg.DatabaseError && typeof error.code === 'string' ? error.code : null;
}

/**
 * Returns true for a wrong password, an unknown role, or a missing line in pg_hba.conf. Another login may still be accepted.
 */
export function isLoginRefused(error: unknown): boolean {
  const state = sqlState(error);
  return state === '28P01' || state === '28000';
}

/** Returns true for `data_corrupted` and `index_corrupted`. */
export function isCorruption(error: unknown): boolean {
  const state = sqlState(error);
  return state === 'XX001' || state === 'XX002';
}

/** Such as `base/5/16384_fsm.1`. The file of a temporary table begins with `t`, and does not match. */
const RELATION_FILE = /(?:base\/\d+|global|pg_tblspc\/\d+\/\w+\/\d+)\/\d+(?:_[a-z]+)?(?:\.\d+)?/;

/**
 * Returns the path of the table's or index's file that PostgreSQL could not use. null: any other error, or a lack of room,
 * memory or descriptors. The SQLSTATE only mirrors `errno`, and the message may be translated, so neither can decide.
 *
 * @param source the source file of PostgreSQL that raised the error. md.c handles the files of relations and no others.
 */
export function unusableFileOf(error: unknown, source = 'md.c'): string | null {
  if (!(error instanceof pg.DatabaseError) || error.file !== source) return null;
  if (error.code?.startsWith('53') === true || isDiskFull(error)) return null;
  return RELATION_FILE.exec(error.message)?.[0] ?? null;
}

/** Returns true if no session can begin, because PostgreSQL has no room for its cache file. It never translates this message. */
export function isOutOfRoom(error: unknown): boolean {
  const cause = error instanceof Fault ? error.cause : error;
  return cause instanceof pg.DatabaseError && cause.message.startsWith('could not write init file');
}

/** The functions of md.c that may need a new block or file. */
const WRITING_ROUTINE = /^md(?:create|extend|zeroextend|writev?)$/;

/** PostgreSQL has no code for an exceeded quota or file size limit, and their messages may be translated. */
export function isDiskFull(error: unknown): boolean {
  if (!(error instanceof pg.DatabaseError)) return false;
  const { code, routine = '', message } = error;
  return code === '53100' || (code === 'XX000' && (WRITING_ROUTINE.test(routine) || /quota exceeded$/i.test(message)));
}

/**
 * With one of these codes no query is possible now: PostgreSQL ended the connection, has too many clients, refuses the
 * login, or does not have the database.
 */
const downStates = new Set(['57P01', '57P02', '57P03', '57P04', '57P05', '53300', '3D000', '28P01', '28000']);

/** The driver reports a lost or silent server by a plain Error. It is recognised by these words, or by Node's error code. */
const LOST_SENTENCES =
  /connection terminated|connection ended|timeout|terminating connection|client was closed|not queryable|socket/i;

/** Returns true when the connection that reported this error can no longer be used. */
export function isConnectionFault(error: unknown): boolean {
  const state = sqlState(error);
  if (state !== null) return state.startsWith('08') || downStates.has(state) || isOutOfRoom(error);
  if (!(error instanceof Error) || error instanceof Fault) return false;
  if (error instanceof AggregateError) return error.errors.every(isConnectionFault);
  return /^E[A-Z]+$/.test(String((error as NodeJS.ErrnoException).code ?? '')) || LOST_SENTENCES.test(error.message);
}

/** Returns true when PostgreSQL is starting, and will accept connections by itself (57P03, but not for a shutdown). */
export function isStarting(error: unknown): boolean {
  return sqlState(error) === '57P03' && !/shutting down/i.test(messageOf(error));
}

/**
 * Returns true when nothing listens at the address, so PostgreSQL is not running. False when it is slow, full or refuses a
 * login.
 */
export function isNotRunning(error: unknown): boolean {
  return ['ECONNREFUSED', 'ENOENT'].includes(errorCode(error) ?? '');
}

/**
 * Returns one sentence for a person: why the database cannot be asked. It never contains a password, because the driver's
 * messages contain none.
 */
export function downSentence(error: unknown): Sentence {
  const told = toldFault(error);
  return typeof told === 'string' ? { sentence: told } : told;
}

// Made once, because a view of the database counts as new if one of its values is another object.
const ended = say('PostgreSQL ended the connection: it was stopped, or an administrator ended it.');
const notRunning = say('PostgreSQL refuses connections: it is not running.');
const tooSlow = say('PostgreSQL did not answer in time.');
const closed = say('PostgreSQL closed the connection.');
const shuttingDown = say('PostgreSQL is shutting down and takes no connections.');
const outOfRoom = say('PostgreSQL takes no connections, because its disk is full.');

export const LOCKED_SENTENCE = say('Other work, such as an import, is using the same records. Try again in a moment.');

export function isTooSlow(error: unknown): boolean {
  return toldFault(error) === tooSlow;
}

function toldFault(error: unknown): string | Sentence {
  if (isOutOfRoom(error)) return outOfRoom;
  const message = firstMessage(error);
  switch (sqlState(error)) {
    case '57P03':
      return isStarting(error) ? `PostgreSQL is starting: ${message}.` : shuttingDown;
    case '28P01':
      return `PostgreSQL refused the login: ${message}. Check user and password in DATABASE_URL.`;
    case '28000':
      return `PostgreSQL refused the login: ${message}. Check the role in DATABASE_URL and pg_hba.conf.`;
    case '3D000':
      return `The database in DATABASE_URL is missing: ${message}.`;
    case '53300':
      return `PostgreSQL has no free connection: ${message}.`;
    case '57P01':
    case '57P02':
      return ended;
    default:
      break;
  }
  const code = errorCode(error);
  if (code === 'ECONNREFUSED' || code === 'ENOENT') return notRunning;
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return `The host in DATABASE_URL does not resolve: ${message}.`;
  if (/timeout/i.test(message) || code === 'ETIMEDOUT') return tooSlow;
  if (code === 'ECONNRESET' || code === 'EPIPE' || LOST_SENTENCES.test(message)) return closed;
  return `PostgreSQL cannot be asked: ${message}.`;
}

/**
 * The caller sent a value that does not fit its column: a NUL in a text (22021, in jsonb 22P05), a number or a time out of
 * range (22003, 22008), a time zone that does not exist (22009), a text of the wrong form (22P02, 22007).
 */
const unfitStates = new Set(['22021', '22P05', '22003', '22008', '22009', '22007', '22P02']);

/**
 * Returns the Fault for an error of a query. READ_ONLY: error 25006 (docs/api.md#read-only-servers). DATABASE_DOWN:
 * PostgreSQL is away or too slow. BUSY: another operation holds a lock that this query needs. DUPLICATE: the row exists
 * already. INVALID_REQUEST: one of the values does not fit its column. VERSION_MISMATCH: a table or a column is missing, because
 * main has another version of the panel. DISK_FULL: no room. INTERNAL: any other error of PostgreSQL. Errors from elsewhere (a Fault, a mistake in
 * the caller's code) are returned unchanged.
 */
export function toFault(error: unknown): unknown {
  const state = sqlState(error);
  if (state === null && !isConnectionFault(error)) return error;
  const details = { cause: error };
  if (state === '25006')
    return new Fault('READ_ONLY', 'The database is read-only: this server is in recovery.', details);
  if (state === '57014') return new Fault('DATABASE_DOWN', 'PostgreSQL did not answer in time.', details);
  if (state === '55P03' || state === '40001' || state === '40P01') return new Fault('BUSY', LOCKED_SENTENCE, details);
  if (state !== null && unfitStates.has(state)) {
    return new Fault('INVALID_REQUEST', 'The database cannot store one of the values.', details);
  }
  if (state === '42P01' || state === '42703') {
    const remedy = 'Install the same version on all servers, main last.';
    return new Fault(
      'VERSION_MISMATCH',
      `The database has the tables of another version of the panel. ${remedy}`,
      details,
    );
  }
  if (state === '23505') return new Fault('DUPLICATE', 'PostgreSQL holds this already.', details);
  if (isConnectionFault(error)) return new Fault('DATABASE_DOWN', downSentence(error), details);
  if (isDiskFull(error)) {
    const why = 'The disk of the database is full, so nothing was saved. An admin must free some space there.';
    return new Fault('DISK_FULL', why, details);
  }
  return new Fault('INTERNAL', `PostgreSQL refused what was asked: ${messageOf(error)}.`, details);
}

function errorCode(error: unknown): string | null {
  const first: unknown = error instanceof AggregateError ? error.errors[0] : error;
  const code = first instanceof Error ? (first as NodeJS.ErrnoException).code : undefined;
  return typeof code === 'string' ? code : null;
}

/**
 * localhost may have two addresses. If both fail, the driver throws one error without a message, which contains both errors.
 */
function firstMessage(error: unknown): string {
  const first: unknown = error instanceof AggregateError ? error.errors[0] : error;
  return messageOf(first).replace(/\.$/, '');
}
