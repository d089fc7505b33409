/** Lifetimes of sessions. The first page loads this file. So it imports nothing, not even zod. */

/** An access token is valid for 15 minutes. */
export const ACCESS_LIFETIME_MS = 15 * 60_000;
/** A session ends 30 days after the sign-in. A new access token does not make the session longer. */
export const SESSION_LIFETIME_MS = 30 * 24 * 3_600_000;
/**
 * After a join, main's accounts replace the server's own accounts. If an admin signed in before the join, that session stays
 * valid on this server for this time.
 */
export const LOCAL_ADMIN_MS = 2 * 3_600_000;
