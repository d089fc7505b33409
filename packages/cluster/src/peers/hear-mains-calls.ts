/** A secondary that cannot call main may still be called by it (docs/safety.md#isolation). */
import type { ServingBody, ServingReply } from '@proxpanel/contracts/cluster/peer';
import { checksIsolation, sharesWal } from '../observing/isolation-facts.ts';
import { noteMainsReport, positionReportOf } from '../observing/note-mains-end.ts';
import { canonicalAddress } from '../observing/witness-addresses.ts';
import type { Membership } from '../ports/node-file.ts';
import type { VerifiedPeer } from '../ports/peer-ports.ts';
import { configuredRole, mainPeer } from '../state/membership.ts';
import { bootMs, contactWith, isSilent } from '../state/peer-contact.ts';
import type { PeersContext } from './context.ts';
import { PROBE_TIMEOUT_MS } from './probe-peers.ts';

/** Main needs one round trip to repeat a challenge. A later report has waited in a buffer, and main may have died since. */
const CHALLENGE_VALID_MS = 2 * PROBE_TIMEOUT_MS;

/** Returns the membership if the caller is main, and this secondary reaches it neither by calls nor by replication. */
function whileMainIsUnreachable(context: PeersContext, caller: VerifiedPeer): Membership | null {
  const { membership } = context.nodeFile.get();
  if (membership?.main_node_id !== caller.nodeId || configuredRole(membership) !== 'secondary') return null;
  if (caller.usedPreviousSecret || !checksIsolation(context, membership)) return null;
  const isReached = sharesWal(context, membership, caller.nodeId) || !isSilent(contactWith(context, caller.nodeId));
  return isReached ? null : membership;
}

/** Makes the source of main's call another path to try. Only a signed reply on that path counts. */
export function noteMainsSource(context: PeersContext, caller: VerifiedPeer, remoteAddress: string): void {
  const membership = whileMainIsUnreachable(context, caller);
  const main = membership && mainPeer(membership);
  const address = main && canonicalAddress(remoteAddress);
  if (main === null || address === null) return;
  const url = new URL(main.api_url);
  url.hostname = address.includes(':') ? `[${address}]` : address;
  context.memory.isolation.sourceUrls.set(main.node_id, url.origin);
}

/** A main that does not serve, for example because its commits wait, is replaced as if it were silent. */
export function acceptServingReport(
  context: PeersContext,
  { challenge, term, is_serving: isServing, ...end }: ServingBody,
  caller: VerifiedPeer,
  remoteAddress: string,
): ServingReply {
  const membership = whileMainIsUnreachable(context, caller);
  if (membership?.term !== term || !isServing) return { challenge: null, heard_from: null };
  const { main_node_id: nodeId } = membership;
  const nowMs = bootMs(context);
  const next = { start_id: context.own.startId, boot_ms: nowMs };
  if (challenge?.start_id !== next.start_id || nowMs - challenge.boot_ms > CHALLENGE_VALID_MS)
    return { challenge: next, heard_from: null };
  const address = canonicalAddress(remoteAddress) ?? remoteAddress;
  contactWith(context, nodeId).heardElsewhereMs = nowMs;
  context.memory.isolation.servingReports.set(nodeId, { atMs: nowMs, address });
  noteMainsReport(
    context,
    positionReportOf({ ...end, node_id: nodeId, database_state: 'writable' }, challenge.boot_ms),
  );
  return { challenge: null, heard_from: address };
}
