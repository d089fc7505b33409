/** Finds out why this secondary gets no WAL although main works (docs/troubleshooting.md#why-no-wal-arrives). */
import type { ReceiverError } from '@proxpanel/contracts/cluster/own-replication';
import { Fault } from '@proxpanel/contracts/fault';
import type { Ports } from '../ports/ports.ts';
import { failedStep } from '../ports/shared/step-watch.ts';
import { isAttached, mainPeer } from '../state/membership.ts';
import { isRejoinScript } from '../state/script-progress.ts';
import type { ObservingContext } from './context.ts';
import { receiverStreams } from './observe-replication.ts';

type ReceiverContext = ObservingContext & Pick<Ports, 'portProbes'>;

/**
 * Keeps the cause in `memory.receiverError`. It asks only at the second call in a row: after a restart or a role change,
 * the receiver needs a moment. If a new connection works, it ends a receiver that still waits on an older one.
 *
 * @throws Fault if PostgreSQL cannot be asked. The cause is then unknown.
 */
export async function watchReceiver(context: ReceiverContext): Promise<void> {
  const { memory } = context;
  if (!shouldReceive(context)) memory.receiverError = null;
  else if (memory.receiverError === null) memory.receiverError = 'unasked';
  else {
    try {
      memory.receiverError = await withStep(context, await context.replication.receiverError());
    } catch (error) {
      memory.receiverError = null;
      throw error;
    }
    if (memory.receiverError === null && (await context.replication.endStuckReceiver())) {
      context.log.warn({}, 'ended a WAL receiver that was stuck connecting to main');
    }
  }
}

/** libpq says only "timeout expired", whichever step did not end. */
async function withStep(context: ReceiverContext, error: ReceiverError | null): Promise<ReceiverError | null> {
  const { membership } = context.nodeFile.get();
  const main = membership === null ? null : mainPeer(membership);
  if (error?.kind !== 'no_connection' || main === null) return error;
  try {
    await context.portProbes.postgresHandshake(main.address, main.postgres_port);
    return { ...error, step: 'login' };
  } catch (fault) {
    if (!(fault instanceof Fault)) throw fault;
    return { ...error, step: failedStep(fault) };
  }
}

/** Returns whether main has removed WAL that this secondary still needs. */
export function isWalRemoved({ receiverError }: ObservingContext['memory']): boolean {
  return receiverError !== 'unasked' && receiverError?.kind === 'slot_lost';
}

/** While main is lost or changes, no WAL can arrive. And the question must not be in the way of a promotion. */
function shouldReceive({ memory, nodeFile, lock }: ObservingContext): boolean {
  const { membership, join_script: script } = nodeFile.get();
  if (membership === null || !isAttached(membership)) return false;
  if (script?.finished === false && !isRejoinScript(script)) return false;
  const main = memory.probes.get(membership.main_node_id);
  if (main?.lastFailedAtMs !== null || main.reply?.database_state !== 'writable') return false;
  if (lock.running() !== null || memory.positions?.inRecovery !== true) return false;
  // A receiver that asks for removed WAL says "streaming" for a moment at each attempt.
  return !receiverStreams(memory.positions) || isWalRemoved(memory);
}
