/** Before an old main rejoins by itself, main merges the rows of its harmless list (docs/safety.md#merging-radius-rows). */
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { summarizeList } from '@proxpanel/contracts/cluster/lost-row-kinds';
import type { AddAllResult, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { Membership } from '../../ports/node-file.ts';
import type { VerifiedPeer } from '../../ports/peer-ports.ts';
import { mainPeer, requireMembership, targetOf } from '../../state/membership.ts';
import type { ReplicationContext } from '../context.ts';
import { addAllRows } from './add-all-rows.ts';
import { requireList } from './read-lost-rows.ts';

/** Main begins no new batch after 15 s. */
const TIMEOUT_MS = 30_000;

/**
 * On the old main: asks main to merge the list, and notes the outcome in `memory.merged`. The caller may repeat the call.
 *
 * @throws Fault of main or of the way there. The rows that main has merged stay merged.
 */
export async function requestMerge(
  context: ReplicationContext,
  membership: Membership,
  list: LostRowList,
  signal: AbortSignal,
): Promise<void> {
  const main = mainPeer(membership);
  if (main === null) throw new Fault('NOT_AVAILABLE', say('This server does not know yet where the new main is.'));
  const target = targetOf(membership, main);
  const refused: AddAllResult['skipped'] = [];
  for (let after: number | null = 0; after !== null;) {
    const body: BodyOf<'mergeLostRows'> = { list_id: list.id, after };
    const reply = await context.peers.call('mergeLostRows', target, body, { timeoutMs: TIMEOUT_MS, signal });
    refused.push(...reply.body.skipped);
    after = reply.body.next;
  }
  const [first] = refused;
  if (first !== undefined)
    context.log.warn({ list_id: list.id, row: first }, 'main refused to merge a row from this server');
  context.memory.merged = { listId: list.id, term: membership.term, outcome: first === undefined ? 'done' : 'refused' };
}

/**
 * On main. No admin has seen the list, so main checks by itself that it is harmless.
 *
 * @throws Fault NOT_MAIN; NOT_FOUND; NODE_UNKNOWN; BLOCKED; the faults of `addAllRows`.
 */
export async function acceptMerge(
  context: ReplicationContext,
  { list_id: id, after }: BodyOf<'mergeLostRows'>,
  caller: VerifiedPeer,
): Promise<AddAllResult> {
  const membership = requireMembership(context.nodeFile.get());
  if (membership.main_node_id !== membership.node_id) throw new Fault('NOT_MAIN', 'This server is not main.');
  const list = requireList(context, id);
  if (caller.usedPreviousSecret || list.node_id !== caller.nodeId) {
    throw new Fault('NODE_UNKNOWN', 'A server hands over only its own rows.');
  }
  if (!summarizeList(list).isHarmless) throw new Fault('BLOCKED', 'Only an admin adds the rows of this list.');
  return addAllRows(context, id, { preview: false, after, with_changes: true }, 'system');
}
