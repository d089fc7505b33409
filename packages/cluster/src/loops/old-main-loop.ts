import { Fault } from '@proxpanel/contracts/fault';
import { autoRejoin } from '../replication/auto-rejoin.ts';
import { swapLists } from '../replication/lost-rows/swap-lists.ts';
import { isGoingBack } from '../state/handover.ts';
import { readCurrentOperation } from '../status/read-change.ts';
import { endStaleReservation } from '../switchover/go-back/accept-go-back.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { Task } from './service.ts';

const GOING_BACK_MS = 1_000;
/** After a fault, for example while main is away. */
const RETRY_MS = 30_000;

/**
 * Brings an old main back after it has diverged. It keeps the rows of this server also if an admin has to decide
 * about the repair: PostgreSQL may remove its old WAL later, and without it these rows cannot be found any more.
 */
export function createOldMainTask(context: ClusterContext): Task {
  let hasFailed = false;
  return {
    pauseMs: (intervalMs) => (hasFailed ? RETRY_MS : isGoingBack(context) ? GOING_BACK_MS : intervalMs),
    tick: async (signal) => {
      hasFailed = false;
      try {
        if (context.lock.running() === null) await swapLists(context);
        await endStaleReservation(context, signal);
        // The verdict needs main's steps also while no page is open.
        await (isGoingBack(context) ? readCurrentOperation(context) : autoRejoin(context, signal));
      } catch (error) {
        if (signal.aborted) return;
        hasFailed = error instanceof Fault;
        throw error;
      }
    },
  };
}
