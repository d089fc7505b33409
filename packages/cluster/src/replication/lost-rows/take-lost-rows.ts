/** Main compares the rows of an old main with its own, and keeps the list too (docs/failover.md#rows-of-the-old-main). */
import type { BodyOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import type { MainsVersion, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import type { LostRowFilesPort } from '../../ports/lost-row-ports.ts';
import type { VerifiedPeer } from '../../ports/peer-ports.ts';
import { requireMembership } from '../../state/membership.ts';
import type { ReplicationContext } from '../context.ts';
import { asLostRow } from './lost-row.ts';
import { codeOfSecret } from './make-list.ts';

/**
 * Takes one part of a list. The last part makes the list valid.
 *
 * @throws Fault NOT_MAIN; NODE_UNKNOWN if the list is another member's; DUPLICATE if it is complete; the faults of the database and of the disk.
 */
export async function takeLostRows(
  context: ReplicationContext,
  body: BodyOf<'takeLostRows'>,
  caller: VerifiedPeer,
): Promise<ReplyOf<'takeLostRows'>> {
  const membership = requireMembership(context.nodeFile.get());
  if (membership.main_node_id !== membership.node_id) throw new Fault('NOT_MAIN', 'This server is not main.');
  return takePart(context, context.lostRowFiles, body, caller);
}

/** As `takeLostRows`, for a comparison of both sides. Every member answers: after a split, no server is main. */
export function takeComparedRows(
  context: ReplicationContext,
  body: BodyOf<'takeComparedRows'>,
  caller: VerifiedPeer,
): Promise<ReplyOf<'takeComparedRows'>> {
  return takePart(context, context.comparedRowFiles, body, caller);
}

async function takePart(
  context: ReplicationContext,
  files: LostRowFilesPort,
  body: BodyOf<'takeLostRows'>,
  caller: VerifiedPeer,
): Promise<ReplyOf<'takeLostRows'>> {
  const membership = requireMembership(context.nodeFile.get());
  const { list_id: id, list, rows } = body;
  if (caller.usedPreviousSecret || (list !== null && (list.node_id !== caller.nodeId || list.id !== id))) {
    throw new Fault('NODE_UNKNOWN', 'A server hands over only its own rows.');
  }
  if (files.list().some((kept) => kept.id === id)) {
    throw new Fault('DUPLICATE', 'This list of rows is complete already.');
  }
  if (body.is_first) await files.begin(id);
  const hide = (secret: string): string => codeOfSecret(context, membership, secret);
  const versions: readonly MainsVersion[] =
    rows.length === 0 ? [] : await context.lostRows.compare(rows, { nextXid: body.next_xid, hide });
  const lost = rows.flatMap((row, index): StoredRow[] => {
    const version = versions[index];
    const both = version === undefined ? null : asLostRow(row, version);
    return both === null ? [] : [both];
  });
  await files.append(id, lost);
  // An older panel does not send this field.
  if (list !== null) await files.finish({ ...list, cluster_id: membership.cluster_id }, context.memory.openListIds);
  return { versions: [...versions] };
}
