/** Ids under which things other than sessions are stored in the list of revoked sessions (docs/safety.md#credentials). */
import { hash } from 'node:crypto';

/** For what must never work again. No entry lasts longer, so that a secondary with a wrong clock cannot fill the table for ever. */
export const LONGEST_REVOCATION_MS = 10 * 365 * 24 * 3_600_000;

/** Names an account's password, second factor and state between two changes. */
export interface Credentials {
  readonly username: string;
  /** Tells the account from a namesake, such as the admin that a server had before its join. */
  readonly createdAtMs: number;
  /** `users.sessions_valid_from` in ms since 1970, or 0 if it is empty. Each change of the account raises it. */
  readonly sessionsFromMs: number;
}

export function idOfCredentials({ username, createdAtMs, sessionsFromMs }: Credentials): string {
  return uuidOf(['proxpanel/credentials', username, createdAtMs, sessionsFromMs]);
}

/** The id does not reveal the code. */
export function idOfUsedCode(...parts: readonly string[]): string {
  return uuidOf(['proxpanel/used-code', ...parts]);
}

/** Older members accept only ids in the form of a session's. */
function uuidOf(parts: readonly (string | number)[]): string {
  const hex = hash('sha256', JSON.stringify(parts), 'hex');
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-8${hex.slice(13, 16)}-8${hex.slice(17, 20)}-${hex.slice(20, 32)}`;
}
