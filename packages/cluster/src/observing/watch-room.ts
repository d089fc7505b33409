/** Finds out whether this server's PostgreSQL has room for its data and WAL (docs/safety.md#cannot-save). */
import { Fault } from '@proxpanel/contracts/fault';
import type { NoRoom } from '@proxpanel/failover/decision/observation';
import type { FullDisk } from '../ports/disk-usage.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { ObservingContext } from './context.ts';
import { commitsHang } from './hanging-disk.ts';

/** Probes now, and keeps the result in `memory.noRoom`. If PostgreSQL cannot be asked, the last result stays. */
export async function watchRoom(context: ObservingContext): Promise<void> {
  const { memory } = context;
  const askedMs = bootMs(context);
  const full = await probe(context);
  if (full === undefined) return;
  if (full === null || context.database.view().state === 'writable') memory.hasHandOverFailed = false;
  if (full === null) memory.fenceRefusal = null;
  memory.noRoom = full === null ? null : { ...full, sinceMs: memory.noRoom?.sinceMs ?? askedMs, seenMs: askedMs };
}

/** undefined: not known. */
async function probe(context: ObservingContext): Promise<FullDisk | null | undefined> {
  const { state, isOutOfRoom } = context.database.view();
  if (isOutOfRoom === true) return { disk: 'data', temporaryBytes: 0 };
  const isMember = context.nodeFile.get().membership?.is_active === true;
  if (!isMember) return null;
  // On a disk that hangs, each probe would keep one more connection.
  if ((state !== 'writable' && state !== 'recovery') || commitsHang(context)) return undefined;
  try {
    return await context.replication.findFullDisk();
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    return undefined;
  }
}

/** Returns the present lack of room. undefined: there is room, or PostgreSQL does not run. Reads only memory. */
export function noRoomOf({ memory, database }: Pick<ObservingContext, 'memory' | 'database'>): NoRoom | undefined {
  const { state, isOutOfRoom } = database.view();
  const runs = state === 'writable' || state === 'recovery' || isOutOfRoom === true;
  if (memory.noRoom === null || !runs) return undefined;
  const { sinceMs, seenMs, ...full } = memory.noRoom;
  return { ...full, forMs: seenMs - sinceMs, hasHandOverFailed: memory.hasHandOverFailed };
}
