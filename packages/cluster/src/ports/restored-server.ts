/** How node.json marks a server that was made out of a backup (docs/safety.md#restores). */
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { NodeFile } from './node-file.ts';

/** Invoice numbers: ten times a failover's gap, because there may have been failovers since the backup. */
export const SKIPPED_BY_RESTORE = 1_000_000;

/** What node.json says of a restored server until it is in a cluster again. proxpanel-setup knows this sentence too. */
export const sayRestored = (): Sentence => say('This server was restored from a backup. It is in no cluster.');

export function isRestored({ ended_membership: ended }: Pick<NodeFile, 'ended_membership'>): boolean {
  return ended?.sentence === sayRestored().sentence;
}
