/**
 * Continues operations that have stopped in the middle. After a start of the panel, these are the operations that the restart
 * interrupted. Later, an operation stops if its record cannot be written, for example because the disk is full.
 */
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import type { ClusterContext } from './cluster-context.ts';
import { listInterruptedOperations, resumeOperations } from '../tick/resume-operations.ts';
import { mayHaveShutItsDatabase } from '../switchover/resume-switchover.ts';

const LOOK_INTERVAL_MS = 200;
const STOPPED_INTERVAL_MS = 1_000;
/** After an attempt. If the operation stops again, another reason than a full disk is likely. */
const RETRY_MS = 10_000;

export async function resumeStoppedOperations(context: ClusterContext, signal: AbortSignal): Promise<void> {
  const { clock } = context;
  let stopped = await listInterruptedOperations(context);
  if (!mayHaveShutItsDatabase(context, stopped)) await untilSeen(context, signal);
  while (!signal.aborted) {
    if (!(await resume(context, stopped))) context.memory.hasStoppedOperation = true;
    await clock.sleep(RETRY_MS, signal);
    while (!signal.aborted && !(await mayContinue(context))) await clock.sleep(STOPPED_INTERVAL_MS, signal);
    // Before the list is read: an operation that stops now is found the next time.
    context.memory.hasStoppedOperation = false;
    stopped = await listInterruptedOperations(context);
  }
}

/** Returns false if a fault has prevented this, so that it has to be tried again. */
async function resume(context: ClusterContext, stopped: readonly Operation[]): Promise<boolean> {
  const { memory, log, ending } = context;
  try {
    await resumeOperations(context, stopped);
    memory.standingFaults.delete('resume');
    return true;
  } catch (error) {
    if (ending.aborted) return true;
    const sentence = inTurn(say('A promotion that was cut off could not go on:'), messageOf(error));
    memory.standingFaults.set('resume', sentence);
    log.error({ err: error }, 'resuming an interrupted operation failed');
    return !(error instanceof Fault);
  }
}

/** Returns whether an operation has stopped in the middle, and the disk can be written again. */
async function mayContinue({ memory, lock, operationFiles }: ClusterContext): Promise<boolean> {
  const { operation, hasStoppedOperation } = memory;
  if (!hasStoppedOperation || lock.running() !== null) return false;
  if (operation?.state !== 'running') return true;
  try {
    await operationFiles.save(operation);
    return true;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return false;
  }
}

/** Waits until the database answers. The state of the database decides how an interrupted operation continues. */
async function untilSeen(context: ClusterContext, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    const { state } = context.database.view();
    if (state === 'writable' || state === 'recovery') return;
    await context.clock.sleep(LOOK_INTERVAL_MS, signal);
  }
}
