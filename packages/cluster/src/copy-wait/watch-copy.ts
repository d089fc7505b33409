/** Keeps track of whether a secondary has every confirmed write, also while nobody writes (docs/safety.md#alone). */
import { configuredRole } from '../state/membership.ts';
import { readFlushes } from './await-copy.ts';
import { changeState, noteCatchUp } from './catch-up.ts';
import type { CopyWaitContext } from './context.ts';
import { copiedLsn, needsCopy } from './copied-lsn.ts';
import { isCutOff } from './cut-off-facts.ts';
import { recordAloneEpisodes } from './record-alone-episodes.ts';

export async function watchCopy(context: CopyWaitContext): Promise<void> {
  await updateState(context);
  await recordAloneEpisodes(context);
}

async function updateState(context: CopyWaitContext): Promise<void> {
  const { clock, database, nodeFile } = context;
  const { copyWaits: waits } = context.memory;
  const { membership } = nodeFile.get();
  const isSelling = configuredRole(membership) === 'main' && database.view().state === 'writable' && !isCutOff(context);
  if (!needsCopy(membership) || !isSelling) {
    changeState(waits, 'unproved', clock.steadyMs());
    return;
  }
  if (waits.state === 'safe') return;
  const askedMs = clock.steadyMs();
  const reading = await readFlushes(context);
  if (typeof reading === 'string') return;
  const sample = { askedMs, mainLsn: reading.flushLsn, copiedLsn: copiedLsn(membership, reading.senders) };
  noteCatchUp(waits, sample, clock.steadyMs());
}

/** Returns whether this server is main, a secondary has every write that it has confirmed, and the next reply would wait too. */
export function areConfirmedWritesSafe({ memory, nodeFile }: Pick<CopyWaitContext, 'memory' | 'nodeFile'>): boolean {
  const { membership } = nodeFile.get();
  if (!needsCopy(membership) || configuredRole(membership) !== 'main' || memory.copyWaits.state !== 'safe')
    return false;
  return memory.positions?.inRecovery === false && copiedLsn(membership, memory.positions.senders) !== null;
}
