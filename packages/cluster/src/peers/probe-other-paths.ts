/** Calls a member at its other addresses, to tell a cut link from a dead server (docs/safety.md#isolation). */
import type { Peer, PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import { isolationReport, otherUrlsOf, sharesWal } from '../observing/isolation-facts.ts';
import { noteMainsReport, positionReportOf } from '../observing/note-mains-end.ts';
import type { Membership } from '../ports/node-file.ts';
import { isSameReign, mergeHoldAndFailover } from '../state/change-membership.ts';
import { configuredRole, targetOf } from '../state/membership.ts';
import { bootMs, contactWith } from '../state/peer-contact.ts';
import type { PeersContext } from './context.ts';
import { hearFormerMainsReply } from './hear-former-main.ts';
import { handleTerm } from './meet-term.ts';
import { PROBE_TIMEOUT_MS } from './probe-peers.ts';

/** These blockers need WAL or an admin to end, or main's silence is counted anew afterwards. */
const LASTING_BLOCKERS: readonly string[] = [
  'no_witness',
  'switched_off',
  'hold',
  'flapping',
  'manual_only',
  'diverged',
  'lag',
  'versions_differ',
];

/** One round of calls to a member. Each reply is signed for its own request, so none can be old. */
export async function probeOtherPaths(
  context: PeersContext,
  membership: Membership,
  peer: Peer,
  signal: AbortSignal,
): Promise<void> {
  const { otherPaths } = context.memory.isolation;
  const { node_id: nodeId } = peer;
  const askedMs = bootMs(context);
  const isUrgent = !sharesWal(context, membership, nodeId);
  const answered: string[] = [];
  let preventsFailover = false;
  let staysBack = false;
  const record = (): void => {
    otherPaths.set(nodeId, { endedMs: bootMs(context), isUrgent, answered, preventsFailover, staysBack });
  };
  const replies = await Promise.all(
    otherUrlsOf(context, membership, nodeId).map(async (url) => {
      const reply = await ask(context, membership, peer, url, signal);
      if (reply === null) return null;
      answered.push(url);
      staysBack = reply.blocks?.automatic.some(({ code }) => LASTING_BLOCKERS.includes(code)) === true;
      // While WAL seems to flow, a main with `sync` has not noticed yet that its commits will wait.
      if (isUrgent && isFailoverPrevented(context, membership, reply)) {
        preventsFailover = true;
        if (nodeId === membership.main_node_id) noteMainServes(context, reply, askedMs);
        record();
      }
      return reply;
    }),
  );
  record();
  const reply = replies.find((each) => each !== null);
  if (reply !== undefined) await takeNews(context, peer, reply);
}

async function ask(
  context: PeersContext,
  membership: Membership,
  peer: Peer,
  apiUrl: string,
  signal: AbortSignal,
): Promise<PeerStatusReply | null> {
  try {
    const target = { ...targetOf(membership, peer), apiUrl };
    const { body } = await context.peers.call('peerStatus', target, undefined, { timeoutMs: PROBE_TIMEOUT_MS, signal });
    return body.node_id === peer.node_id ? body : null;
  } catch (error) {
    if (signal.aborted || error instanceof Fault) return null;
    throw error;
  }
}

/** On main, the secondary must also say that its own calls get through. */
function isFailoverPrevented(context: PeersContext, asked: Membership, reply: PeerStatusReply): boolean {
  const { membership } = context.nodeFile.get();
  if (membership === null || !isSameReign(membership, asked) || reply.main_node_id !== asked.main_node_id) return false;
  if (configuredRole(membership) !== 'main') return reply.isolation?.is_serving === true;
  const paths = reply.isolation?.other_paths ?? [];
  const isReached = paths.some(({ node_id: id, answers }) => id === membership.node_id && answers === true);
  return isReached && isolationReport(context, membership)?.is_serving === true;
}

function noteMainServes(context: PeersContext, reply: PeerStatusReply, askedMs: number): void {
  contactWith(context, reply.node_id).heardElsewhereMs = bootMs(context);
  noteMainsReport(context, positionReportOf(reply, askedMs));
}

/** A pause of failover and a newer main count on every path. A mere claim does not: it could not be checked here. */
async function takeNews(context: PeersContext, peer: Peer, reply: PeerStatusReply): Promise<void> {
  const { term, main_node_id: mainNodeId } = reply;
  const ownTerm = context.nodeFile.get().membership?.term ?? Infinity;
  if (term > ownTerm && mainNodeId === peer.node_id && reply.database_state === 'writable') {
    await handleTerm(context, { term, mainNodeId, saidBy: `"${peer.display_name}"`, speakerIsMain: true });
  }
  await hearFormerMainsReply(context, reply);
  await mergeHoldAndFailover(context, reply);
}
