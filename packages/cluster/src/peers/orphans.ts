/** A busy backend does not notice the death of its postmaster, and keeps a new one from starting (docs/safety.md#database-down). */
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { PeersContext } from './context.ts';

const LIMIT_MS = 10_000;
const POLL_MS = 50;

/** Only logs a failure, because there are usually none, and an older agent does not know this request. */
export async function endOrphans({ postgresControl, clock, log }: PeersContext): Promise<void> {
  try {
    await postgresControl.endOrphans(clock.timeout(LIMIT_MS));
  } catch (error) {
    log.warn(errorFields(error), 'terminating orphaned PostgreSQL processes failed');
  }
}

/** Returns their process ids. Empty also if that is not known. */
export async function findOrphans({
  postgresControl,
  database,
  nodeFile,
  memory,
  clock,
}: PeersContext): Promise<number[]> {
  if (!database.view().refused || memory.wasStoppedInOrder || memory.isScriptRunning) return [];
  const signal = clock.timeout(LIMIT_MS);
  try {
    return await postgresControl.findOrphans(nodeFile.get().postgres_data_directory, signal);
  } catch (error) {
    if (!(error instanceof Fault) && !signal.aborted) throw error;
    return [];
  }
}

/**
 * If PostgreSQL's main process dies, one of its other processes may live on and still commit. So main ends them before it hands
 * over, and waits until all have ended, if the panel can see them.
 */
export async function waitForLastProcess(context: PeersContext, signal: AbortSignal): Promise<void> {
  while (((await context.postgresControl.livingProcesses()) ?? 0) > 0) {
    const { state } = await context.database.look();
    if (state === 'writable') throw new Fault('BLOCKED', say("Main's PostgreSQL takes writes again."));
    // PostgreSQL has started again in recovery, so it takes no writes.
    if (state === 'recovery') break;
    await endOrphans(context);
    signal.throwIfAborted();
    await context.clock.sleep(POLL_MS, signal);
  }
}
