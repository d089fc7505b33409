/** The error codes of the API in sentences, for a page that is not in English (docs/api.md#errors). */
import { i18n, type MessageDescriptor } from '@lingui/core';
import { msg } from '@lingui/core/macro';
import type { ErrorCode } from '@proxpanel/contracts/fault';
import { language } from '../stores/language.ts';

const sentences: Readonly<Record<ErrorCode, MessageDescriptor>> = {
  // Problems of the request itself.
  INVALID_REQUEST: msg`The server cannot accept this input.`,
  INVALID_JSON: msg`The request is not valid JSON.`,
  INVALID_SECRET_FORMAT: msg`This is not a cluster secret.`,
  BODY_TOO_LARGE: msg`This is too large for the server.`,
  NOT_AN_IMAGE: msg`This image format is not supported.`,
  UNSUPPORTED_MEDIA_TYPE: msg`The server does not accept this kind of content.`,
  NOT_FOUND: msg`This does not exist, or does not exist any more.`,
  METHOD_NOT_ALLOWED: msg`The server does not know this request.`,
  TOO_MANY_REQUESTS: msg`These were too many attempts. Wait a moment, then try again.`,
  // Sign-in and access rights.
  NOT_SIGNED_IN: msg`You are not signed in.`,
  BAD_CREDENTIALS: msg`The user name or the password is wrong.`,
  SECOND_FACTOR_NEEDED: msg`Type the code of your app, too.`,
  WRONG_CODE: msg`The code is wrong, or was used already.`,
  ADMIN_ONLY: msg`Only administrators may do this.`,
  CROSS_SITE: msg`The request came from another site, so the server refused it.`,
  // Calls between servers.
  SECRET_MISMATCH: msg`The two servers have different cluster secrets.`,
  BAD_TOKEN: msg`The other server did not accept the signature.`,
  TOKEN_EXPIRED: msg`The signature of the request was too old.`,
  TOKEN_REPLAYED: msg`The same request arrived twice, so the server refused it.`,
  TOKEN_SPENT: msg`This permission was used already.`,
  CLOCK_SKEW: msg`The clocks of the two servers differ too much.`,
  NODE_REMOVED: msg`This server was removed from the cluster.`,
  NODE_UNKNOWN: msg`The cluster does not know this server.`,
  COPIED_SERVER: msg`This server is a copy of another server that still runs.`,
  STALE_TERM: msg`Another server has become main meanwhile.`,
  BAD_REPLY: msg`The other server sent an unexpected reply.`,
  // The present state of this server or cluster does not allow it.
  READ_ONLY: msg`This server takes no changes now.`,
  DATABASE_DOWN: msg`The database does not answer.`,
  REDIS_DOWN: msg`Redis does not answer.`,
  STARTING: msg`The server is starting. Try again in a moment.`,
  NOT_MAIN: msg`Only the main server can do this.`,
  NOT_SECONDARY: msg`Only a secondary server can do this.`,
  NOT_CONFIGURED: msg`This server belongs to no cluster.`,
  ALREADY_CONFIGURED: msg`This server belongs to a cluster already.`,
  ALREADY_JOINED: msg`This server has joined already.`,
  SAME_SERVER: msg`This is the address of the same server.`,
  VERSION_MISMATCH: msg`The two servers run different versions of the panel.`,
  POSTGRES_MISMATCH: msg`The two servers run different versions of PostgreSQL.`,
  POSTGRES_UNTRIED: msg`The panel was not tried with this version of PostgreSQL.`,
  PREFLIGHT_FAILED: msg`A check before the action failed.`,
  BUSY: msg`Another operation is running. Wait for its end.`,
  BLOCKED: msg`This cannot be done now.`,
  CONFIRMATION_NEEDED: msg`This needs your confirmation.`,
  NOT_AVAILABLE: msg`This is not available now.`,
  GRANT_REFUSED: msg`The main server refused the switchover.`,
  LEASE_HELD: msg`Another server still holds the right to be main.`,
  ARBITER_AWAY: msg`The arbiter does not answer.`,
  DUPLICATE: msg`This exists already.`,
  ROW_CHANGED: msg`Somebody else has changed this meanwhile.`,
  IN_USE: msg`This is still in use, so it cannot be removed.`,
  KEY_REUSED: msg`The key of this request was used for another request.`,
  ALREADY_DONE: msg`This change was already saved.`,
  // This server cannot reach another server, or got a bad reply from it.
  MAIN_UNRESOLVABLE: msg`The name of the main server leads to no address.`,
  MAIN_UNREACHABLE: msg`The main server cannot be reached.`,
  OUTCOME_UNKNOWN: msg`It is unknown whether the change was saved.`,
  MAIN_TIMEOUT: msg`The main server did not answer in time.`,
  MAIN_IS_SECONDARY: msg`The server at this address is not the main server.`,
  MAIN_REFUSED: msg`The main server refused this.`,
  // Problems of this server.
  SHUTTING_DOWN: msg`The server is stopping.`,
  DISK_FULL: msg`The disk of the database is full, so nothing was saved. An admin must free some space there.`,
  HOST_FAULT: msg`The server could not do this on its own system.`,
  INTERNAL: msg`An unexpected error happened on the server.`,
};

/**
 * Returns a sentence for the code in the language of the page. null: the page is in English, and the server's own sentence says
 * more.
 */
export function translatedFault(code: ErrorCode): string | null {
  return language() === 'en' ? null : i18n._(sentences[code]);
}

export function isErrorCode(code: string): code is ErrorCode {
  return Object.hasOwn(sentences, code);
}
