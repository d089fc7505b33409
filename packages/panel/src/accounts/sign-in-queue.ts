/**
 * Limits how many people can sign in at the same time. Anybody may try to sign in, and each attempt needs two queries and
 * the calculation of a password hash. Node.js has only a few threads for such calculations, and needs the same threads to
 * write node.json.
 *
 * So at most two hashes are calculated at once. One is for browsers in which the user has signed in before, and one for all
 * other callers. The command line does not wait here, because it signs its own tokens.
 */
import { Fault } from '@proxpanel/contracts/fault';
import pLimit from 'p-limit';

/** Maximum number of sign-ins in each of the two queues. Running and waiting ones count together. */
const PLACES = 8;
/** In seconds. One hash takes about 30 ms, so a place is free again soon. */
const RETRY_AFTER_S = 1;

type RunInOrder = <Result>(work: () => Promise<Result>) => Promise<Result>;

export interface SignInQueue {
  /**
   * Runs `work` if there is a free place in the queue.
   *
   * @param work gets the function `takeTurn`. It calculates one hash at a time.
   * @param isKnown true if this user has signed in before in the same browser. Such a sign-in does not wait for unknown
   *   callers.
   * @throws Fault TOO_MANY_REQUESTS at once when no place is free.
   */
  enter<Result>(isKnown: boolean, work: (takeTurn: RunInOrder) => Promise<Result>): Promise<Result>;
}

export function createSignInQueue(): SignInQueue {
  const known = createLane();
  const unauthenticated = createLane();
  return { enter: (isKnown, work) => (isKnown ? known : unauthenticated)(work) };
}

function createLane() {
  let taken = 0;
  const takeTurn = pLimit(1);
  return async <Result>(work: (takeTurn: RunInOrder) => Promise<Result>): Promise<Result> => {
    if (taken >= PLACES) {
      throw new Fault('TOO_MANY_REQUESTS', 'Too many people sign in at this moment; try again in a second.', {
        retryAfterSeconds: RETRY_AFTER_S,
      });
    }
    taken += 1;
    try {
      return await work(takeTurn);
    } finally {
      taken -= 1;
    }
  };
}
