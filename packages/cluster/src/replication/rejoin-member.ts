/** An admin starts the rejoin of a diverged server from main's page (docs/safety.md#rejoin). */
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { VerifiedPeer } from '../ports/peer-ports.ts';
import { otherPeers, requireMembership, targetOf } from '../state/membership.ts';
import type { ReplicationContext } from './context.ts';
import { listOf } from './lost-rows/keep-lost-rows.ts';
import { requireList } from './lost-rows/read-lost-rows.ts';
import { rejoinNode } from './rejoin-node.ts';

const TIMEOUT_MS = 25_000;

/**
 * On main: asks the server whose rows are in this list to rejoin.
 *
 * @throws Fault NOT_FOUND; READ_ONLY; NOT_AVAILABLE; the faults of `acceptRejoin`.
 */
export async function rejoinMember(context: ReplicationContext, listId: string): Promise<ReplyOf<'rejoinMember'>> {
  const { node_id: nodeId, node_name: name } = requireList(context, listId);
  const membership = requireMembership(context.nodeFile.get());
  // A main that takes no writes may have been replaced.
  if (!context.roles.view().writesAllowed) throw new Fault('READ_ONLY', say('This server takes no changes now.'));
  const peer = otherPeers(membership).find((each) => each.node_id === nodeId);
  if (peer === undefined)
    throw new Fault('NOT_AVAILABLE', say('"{name}" is not a secondary of this server.', { name }));
  try {
    const options = { timeoutMs: TIMEOUT_MS, signal: context.ending };
    return (await context.peers.call('takeRejoin', targetOf(membership, peer), { list_id: listId }, options)).body;
  } catch (error) {
    // An older panel does not know this call, so it does not sign its refusal.
    if (!(error instanceof Fault) || error.code !== 'BAD_REPLY') throw error;
    const sentence = say('"{name}" did not understand the request. Press Rejoin on its own page.', { name });
    throw new Fault('NOT_AVAILABLE', sentence, { cause: error });
  }
}

/**
 * On the diverged server. The admin has agreed to remove the rows of one list, so a request for any other list is refused.
 *
 * @throws Fault NOT_MAIN; NOT_AVAILABLE; the faults of `rejoinNode`.
 */
export async function acceptRejoin(
  context: ReplicationContext,
  listId: string,
  caller: VerifiedPeer,
): Promise<ReplyOf<'takeRejoin'>> {
  const membership = requireMembership(context.nodeFile.get());
  const { divergence, display_name: name } = membership;
  if (caller.usedPreviousSecret || caller.nodeId !== membership.main_node_id) {
    throw new Fault('NOT_MAIN', 'Only main may ask for a rejoin.');
  }
  if (divergence === null || listOf(context, membership.node_id, divergence)?.id !== listId) {
    throw new Fault('NOT_AVAILABLE', say('"{name}" has changed since this list was made.', { name }));
  }
  const { script_command: command } = await rejoinNode(context, { without_list: false });
  return { script_command: context.own.runScripts ? null : command };
}
