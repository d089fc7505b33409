import { Fault } from '@proxpanel/contracts/fault';
import { comeBack } from '../replication/come-back.ts';
import { swapLists } from '../replication/lost-rows/swap-lists.ts';
import { isGoingBack } from '../state/handover.ts';
import { readCurrentOperation } from '../status/read-change.ts';
import { endStaleReservation } from '../switchover/go-back/accept-go-back.ts';
import type { ClusterContext } from './cluster-context.ts';
import { createTicker, type Service } from './service.ts';

/** Short, because there is no spare server until the old main is back. Without a divergence, a round costs nothing. */
const INTERVAL_MS = 200;
const GOING_BACK_MS = 1_000;
/** After a fault, for example while main is away. */
const RETRY_MS = 30_000;

/**
 * Creates the loop that brings an old main back after it has diverged. It keeps the rows of this server also if an admin has to decide
 * about the repair: PostgreSQL may remove its old WAL later, and without it these rows cannot be found any more.
 */
export function createOldMainLoop(context: ClusterContext): Service {
  let hasFailed = false;
  return createTicker(context, {
    name: 'old main',
    intervalMs: () => (hasFailed ? RETRY_MS : isGoingBack(context) ? GOING_BACK_MS : INTERVAL_MS),
    tick: async (signal) => {
      hasFailed = false;
      try {
        if (context.lock.running() === null) await swapLists(context);
        await endStaleReservation(context, signal);
        // The verdict needs main's steps also while no page is open.
        await (isGoingBack(context) ? readCurrentOperation(context) : comeBack(context, signal));
      } catch (error) {
        if (signal.aborted) return;
        if (!(error instanceof Fault)) throw error;
        hasFailed = true;
        context.log.warn({ code: error.code, reason: error.message }, 'this old main could not come back now');
      }
    },
  });
}
