import { Fault } from '@proxpanel/contracts/fault';
import type { ParityContext } from './context.ts';

/** The zone's name is replicated and restored, but each machine has its own tzdata. Keeps the last answer while PostgreSQL is away. */
export async function watchTimeZone({ database, memory, replication }: ParityContext): Promise<void> {
  const { state } = database.view();
  if (state !== 'writable' && state !== 'recovery') return;
  try {
    memory.unknownTimeZone = await replication.unknownTimeZone();
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
  }
}
