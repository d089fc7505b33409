/**
 * After a long split, an old main needs minutes to read its WAL. So it first shows the rows of its journal, as a comparison. Nobody can
 * add them yet, because they may refer to new panel accounts, which only the WAL has.
 */
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { say } from '@proxpanel/contracts/messages/say';
import { lsnDistanceBytes, parseLsn } from '@proxpanel/failover/replication/lsn';
import type { Membership } from '../../ports/node-file.ts';
import type { ReplicationContext } from '../context.ts';
import { makeList, type ListOrder } from './make-list.ts';

/** Less is read within a few seconds. */
const MIN_WAL_BYTES = 64 * 1024 * 1024;
const STILL_READING = 'still_reading';

export const isPreview = ({ gaps }: LostRowList): boolean => gaps[0]?.code === STILL_READING;

export function findPreview(
  { comparedRowFiles }: ReplicationContext,
  nodeId: number,
  fork: string,
): LostRowList | undefined {
  return comparedRowFiles.list().find((list) => isPreview(list) && list.node_id === nodeId && list.fork_lsn === fork);
}

/** @throws Fault as `makeList`. */
export async function makePreview(
  context: ReplicationContext,
  membership: Membership,
  { other, head }: Pick<ListOrder, 'other' | 'head'>,
  signal: AbortSignal,
): Promise<void> {
  const fork = parseLsn(head.fork_lsn);
  if (lsnDistanceBytes(parseLsn(head.last_lsn), fork) < MIN_WAL_BYTES) return;
  if (context.memory.probes.get(other.node_id)?.reply?.offers_journal !== true) return;
  if (findPreview(context, membership.node_id, head.fork_lsn) !== undefined) return;
  const sentence = say('Sessions and other rows are still being read. You can add rows when that has ended.');
  await makeList(context, membership, {
    other,
    head,
    route: 'takeComparedRows',
    files: context.comparedRowFiles,
    read: { fork, end: fork, signal },
    gapsOf: () => [{ code: STILL_READING, ...sentence }],
  });
}
