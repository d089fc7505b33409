/**
 * Lets downloads take turns, so that many of them leave database connections and the event loop to others (docs/api.md#errors).
 * A turn is for making one piece, not for sending it. So a slow reader delays nobody.
 */
import pLimit from 'p-limit';
import { nextTurn } from '@proxpanel/panel/next-turn';
import { Fault } from '@proxpanel/contracts/fault';

/** While one download waits for PostgreSQL, the other can use the processor. */
const PIECES_AT_ONCE = 2;
/** Each open download keeps one batch of rows in memory. The limit is per user, so that nobody can use up the places of others. */
export const MAX_DOWNLOADS_PER_USER = 64;
const RETRY_AFTER_S = 5;

/**
 * Returns the same pieces, each made in a turn.
 *
 * @param closed aborts when the reply has ended, completely or not.
 * @throws Fault BUSY if this user has too many open downloads.
 */
export type TakeTurns = (pieces: AsyncIterable<string>, username: string, closed: AbortSignal) => AsyncIterable<string>;

export function createDownloadTurns(): TakeTurns {
  const limit = pLimit(PIECES_AT_ONCE);
  const open = new Map<AbortSignal, string>();

  async function* inTurns(pieces: AsyncIterable<string>, closed: AbortSignal): AsyncGenerator<string> {
    const iterator = pieces[Symbol.asyncIterator]();
    const makePiece = async (): Promise<IteratorResult<string> | null> => {
      // Pieces of rows that are in memory already would otherwise follow each other without a pause.
      await nextTurn();
      return closed.aborted ? null : iterator.next();
    };
    try {
      for (;;) {
        const piece = await limit(makePiece);
        if (piece === null || piece.done === true) return;
        yield piece.value;
      }
    } finally {
      await iterator.return?.();
    }
  }

  return (pieces, username, closed) => {
    // A read that is tried again during a switchover keeps its place.
    if (!closed.aborted && !open.has(closed)) {
      if ([...open.values()].filter((name) => name === username).length >= MAX_DOWNLOADS_PER_USER) {
        const sentence = 'You have too many downloads running. Try again when one has ended.';
        throw new Fault('BUSY', sentence, { retryAfterSeconds: RETRY_AFTER_S });
      }
      open.set(closed, username);
      closed.addEventListener('abort', () => open.delete(closed));
    }
    return inTurns(pieces, closed);
  };
}
