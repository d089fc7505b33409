/**
 * An answer that takes this long is a sign of a bad link, or of a server that has too much to do. The Cluster tab loads this
 * file. So it imports nothing, not even zod.
 */
export const SLOW_ANSWER_MS = 250;
