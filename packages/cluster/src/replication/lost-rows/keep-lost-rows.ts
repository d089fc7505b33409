/**
 * An old main keeps the rows that only it has, before a repair removes them (docs/failover.md#rows-of-the-old-main). Main gets the same
 * list, so that the rows survive the loss of either server.
 */
import type { Divergence } from '@proxpanel/contracts/cluster/role-change';
import { Fault } from '@proxpanel/contracts/fault';
import { isListOf, type LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { say } from '@proxpanel/contracts/messages/say';
import { mainPeer } from '../../state/membership.ts';
import type { ReplicationContext } from '../context.ts';
import { gapsOf } from './lost-row.ts';
import { makeList } from './make-list.ts';
import { makePreview } from './preview-list.ts';

/**
 * Returns the list of the rows that only this server has. Makes the list if there is none yet. null: this server has not diverged.
 * Concurrent callers wait for one attempt.
 *
 * @throws Fault of the database, of the disk, or of main. Then there is no list, and the caller may try again.
 */
export function keepLostRows(context: ReplicationContext, signal: AbortSignal): Promise<LostRowList | null> {
  const { memory } = context;
  memory.keepingRows ??= keepOnce(context, signal).finally(() => {
    memory.keepingRows = null;
  });
  return memory.keepingRows;
}

/** Returns the kept list of this divergence. undefined: there is none yet. */
export function listOf(
  { lostRowFiles }: Pick<ReplicationContext, 'lostRowFiles'>,
  nodeId: number,
  divergence: Divergence,
): LostRowList | undefined {
  return lostRowFiles.list().find((list) => list.node_id === nodeId && isListOf(list, divergence));
}

async function keepOnce(context: ReplicationContext, signal: AbortSignal): Promise<LostRowList | null> {
  const { membership } = context.nodeFile.get();
  if (membership === null || membership.divergence === null) return null;
  const { fork_lsn: fork, own_last_lsn: end } = membership.divergence;
  const kept = listOf(context, membership.node_id, membership.divergence);
  if (kept !== undefined) return kept;
  if (fork === null) {
    throw new Fault('NOT_AVAILABLE', say('It is not known where the data of the two servers part.'));
  }
  const main = mainPeer(membership);
  if (main === null) throw new Fault('NOT_AVAILABLE', say('This server does not know yet where the new main is.'));
  const head = { fork_lsn: fork, last_lsn: end };
  await makePreview(context, membership, { other: main, head }, signal);
  const list = await makeList(context, membership, {
    other: main,
    route: 'takeLostRows',
    files: context.lostRowFiles,
    gapsOf,
    read: { fork: parseLsn(fork), end: parseLsn(end), signal },
    head,
  });
  context.log.info(
    { list_id: list.id, tables: list.tables.length },
    'saved the list of rows that only this server has',
  );
  return list;
}
