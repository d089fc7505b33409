/** Finds out why this secondary gets no WAL although main works (docs/postgresql-replication.md#why-no-wal-arrives). */
import { isAttached } from '../state/membership.ts';
import type { ObservingContext } from './context.ts';
import { receiverStreams } from './observe-replication.ts';

/**
 * Keeps the cause in `memory.receiverError`. It asks only at the second call in a row: after a restart or a change of main,
 * the receiver needs a moment.
 *
 * @throws Fault if PostgreSQL cannot be asked. The cause is then unknown.
 */
export async function watchReceiver(context: ObservingContext): Promise<void> {
  const { memory } = context;
  if (!shouldReceive(context)) memory.receiverError = null;
  else if (memory.receiverError === null) memory.receiverError = 'unasked';
  else {
    try {
      memory.receiverError = await context.replication.receiverError();
    } catch (error) {
      memory.receiverError = null;
      throw error;
    }
  }
}

/** While main is lost or changes, no WAL can arrive. And the question must not be in the way of a promotion. */
function shouldReceive({ memory, nodeFile, lock }: ObservingContext): boolean {
  const { membership, join_script: script } = nodeFile.get();
  if (membership === null || !isAttached(membership) || script?.finished === false) return false;
  const main = memory.probes.get(membership.main_node_id);
  if (main?.lastFailedAtMs !== null || main.reply?.database_state !== 'writable') return false;
  return lock.running() === null && memory.positions?.inRecovery === true && !receiverStreams(memory.positions);
}
