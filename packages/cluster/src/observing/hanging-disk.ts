/** Finds out whether a disk of main's PostgreSQL hangs (docs/verdict.md#a-disk-that-hangs), or is read-only. */
import { Fault } from '@proxpanel/contracts/fault';
import type { DatabaseDisk, ReadinessPort } from '../ports/readiness-ports.ts';
import { untilAborted } from '../ports/shared/until-aborted.ts';
import { configuredRole } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { ObservingContext } from './context.ts';

/** Twice the time after which the panel gives up a statement of its own. */
const HANG_AFTER_MS = 10_000;

/** Writes to each disk, and waits however long that takes. The data come first, so `wal` means a disk of its own. */
export async function probeDisks(
  context: ObservingContext,
  port: Pick<ReadinessPort, 'disk'>,
  signal: AbortSignal,
): Promise<void> {
  let isReadOnly = false;
  try {
    for (const disk of ['data', 'wal'] as const) {
      // An operation that has shut the gate stops PostgreSQL, and waits for its processes.
      const mayStop = context.lock.running() !== null && context.roles.view().gateShutBy !== null;
      if (!isWritableMain(context) || mayStop) return;
      context.memory.diskWrite = { disk, sinceMs: bootMs(context) };
      isReadOnly = (await untilAborted(signal, port.disk(disk))) === 'read_only';
      if (isReadOnly) return;
    }
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
  } finally {
    context.memory.diskWrite = null;
    context.memory.isDiskReadOnly = isReadOnly;
  }
}

/** Returns the disk on which this server's commits hang; null if there is none. Reads only memory. */
export function hangingDisk(context: ObservingContext): DatabaseDisk | null {
  const write = context.memory.diskWrite;
  // A PostgreSQL that answers nothing at all says nothing about its disk.
  return write !== null && isWritableMain(context) && bootMs(context) - write.sinceMs >= HANG_AFTER_MS
    ? write.disk
    : null;
}

/** True while this server is main, and its commits are seen to hang on a disk. Reads only memory. */
export function commitsHang(context: ObservingContext): boolean {
  return hangingDisk(context) !== null;
}

function isWritableMain({ nodeFile, database }: ObservingContext): boolean {
  return configuredRole(nodeFile.get().membership) === 'main' && database.view().state === 'writable';
}
