/** Says why main may neither delete old rows nor build an index now (docs/safety.md#retention). */
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { isObsolete } from '../checklist/is-obsolete.ts';
import { lagSeenByMain, senderOf } from '../observing/observe-replication.ts';
import type { WalPositions } from '../ports/postgres-ports.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import type { RetentionContext } from './context.ts';

/** A busy main is always a little ahead. */
const MAX_LAG_BYTES = 1024 * 1024;
/** An admin compares rows for these lines, and the proof of the loss is read from events. */
const RECOVERY_LINES: ReadonlySet<string> = new Set(['old_main', 'kept_rows']);

/** Returns whether this server takes writes, and nothing is about to change that. */
export function isSettledMain({ roles, database, lock }: RetentionContext): boolean {
  return roles.view().writesAllowed && database.view().state === 'writable' && lock.running() === null;
}

/**
 * null: nothing hinders.
 *
 * @param replayedLsn each secondary must have replayed at least this, such as the last batch.
 * @throws Fault of the database.
 */
export async function whyWait(context: RetentionContext, replayedLsn = 0n): Promise<Sentence | null> {
  const unsettled = say('A role change or another operation is running.');
  if (!isSettledMain(context)) return unsettled;
  const { membership } = context.nodeFile.get();
  if (membership === null || configuredRole(membership) === 'standalone') return null;
  if (await isRecoveryOpen(context)) return say('The old main and its rows are still open on the checklist.');
  const positions = await context.replication.positions();
  for (const peer of otherPeers(membership)) {
    const why = whyWaitFor(context, peer, positions, replayedLsn);
    if (why !== null) return why;
  }
  if (positions.clones.length > 0) return say('A server is copying the database.');
  return isSettledMain(context) ? null : unsettled;
}

/** Returns whether rows of an old main may still be added. Until this server has counted its lists, each one may be open. */
export function isListOpen({ memory, lostRowFiles, nodeFile }: RetentionContext): boolean {
  if (nodeFile.get().membership === null) return false;
  if (memory.sharedVerdict.followed_lists === undefined) return lostRowFiles.list().length > 0;
  // A third server that has become main does not have the list.
  return (
    memory.openListIds.size > 0 ||
    [...memory.probes.values()].some(({ reply }) => reply?.headline?.code === 'rows_missing')
  );
}

async function isRecoveryOpen(context: RetentionContext): Promise<boolean> {
  const list = await context.rows.newestChecklist();
  if (list === null || !list.lines.some(({ kind, state }) => RECOVERY_LINES.has(kind) && state === 'open'))
    return false;
  return !(await isObsolete(context, list));
}

function whyWaitFor(
  context: RetentionContext,
  { node_id: nodeId, display_name: name }: Peer,
  positions: WalPositions,
  replayedLsn: bigint,
): Sentence | null {
  const reply = context.memory.probes.get(nodeId)?.reply;
  const sender = senderOf(positions, nodeId);
  const { bytes } = lagSeenByMain(context, positions, nodeId);
  if (reply?.standing !== 'following' || sender?.state !== 'streaming' || bytes === null) {
    return say('"{name}" does not follow main now.', { name });
  }
  // An older panel would list the deleted rows as lost.
  if (reply.version !== context.own.version) return say('"{name}" has another version of the panel.', { name });
  const isBehind = bytes > MAX_LAG_BYTES || (sender.replayLsn ?? 0n) < replayedLsn;
  return isBehind ? say('"{name}" has not caught up yet.', { name }) : null;
}
