/**
 * Main asks every listed secondary to promise that it will not be promoted for a while, and the secondary answers. Main asks
 * regularly while it cannot reach the arbiter (docs/safety.md#arbiter-away). Main also asks once when an admin lets commits
 * end without a synchronous standby.
 */
import { LONGEST_PROMISE_MS } from '@proxpanel/contracts/cluster/role-change';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import type { LeaseContext } from './context.ts';
import { assumePromises } from './newcomers.ts';
import { otherPeers, requireMembership, targetOf, configuredRole, withMembership } from '../state/membership.ts';
import { bootMs, recordContact, recordNoAnswer, contactWith } from '../state/peer-contact.ts';
import type { Membership } from '../ports/node-file.ts';
import { isPromoting, isPromotedOutside } from '../observing/own-promotion-state.ts';
import { withPromise } from '../state/who-may-write.ts';

/**
 * Asks all secondaries at once and keeps their promises in memory.peerContacts. If a secondary refuses or does not answer,
 * its earlier promise stays valid until its time has passed.
 */
export async function askPromises(context: LeaseContext, wantedMs: number): Promise<void> {
  // LEASE_TTL_MS may be longer than the longest promise. A secondary refuses a longer one.
  const durationMs = Math.min(wantedMs, LONGEST_PROMISE_MS);
  const membership = requireMembership(context.nodeFile.get());
  const body = { node_id: membership.node_id, term: membership.term, duration_ms: durationMs };
  // While the arbiter does not answer, main repeats this question each time a fifth of `durationMs` has passed. Each
  // question ends within the same time. So a secondary that does not answer does not delay the next promises of the others.
  // The limit is 5 s at most: when an admin lets commits end without a standby, commits wait until all questions have ended.
  const timeoutMs = Math.min(5_000, Math.max(300, Math.floor(durationMs / 5)));
  assumePromises(context, durationMs);
  await Promise.all(
    otherPeers(membership).map(async (peer) => {
      const askedMs = bootMs(context);
      try {
        const { body: reply } = await context.peers.call('promise', targetOf(membership, peer), body, { timeoutMs });
        recordContact(context, peer.node_id);
        if (!reply.promised) {
          context.log.warn(
            { node_id: peer.node_id, reason: reply.reason },
            'peer refused to promise that it will not be promoted',
          );
          return;
        }
        const contact = contactWith(context, peer.node_id);
        contact.promiseAskedMs = askedMs;
        contact.promisedForMs = durationMs;
      } catch (error) {
        recordNoAnswer(context, peer.node_id, askedMs, error);
        context.log.info(
          { node_id: peer.node_id, ...errorFields(error) },
          'asking a peer for its promise not to be promoted failed',
        );
      }
    }),
  );
}

export interface PromiseAnswer {
  readonly promised: boolean;
  readonly reason: string | null;
}

/** Writes the promise to node.json, and only then answers main. If this server refuses, an earlier promise stays valid. */
export async function acceptPromise(
  context: LeaseContext,
  body: { readonly node_id: number; readonly term: number; readonly duration_ms: number },
  callerNodeId: number | null,
): Promise<PromiseAnswer> {
  if (callerNodeId !== body.node_id) throw new Fault('BAD_TOKEN', 'A server may ask for a promise only for itself.');
  recordContact(context, body.node_id);
  let refusal: string | null = null;
  await context.nodeFile.update((file) => {
    const membership = requireMembership(file);
    // Do this check in the same change of node.json that writes the promise. So the check also sees a promotion that has
    // begun since main's call arrived.
    refusal = whyNot(context, membership, body);
    if (refusal !== null) return file;
    const until = {
      boot_id: context.clock.bootId(),
      boot_ms: bootMs(context) + body.duration_ms,
      until: new Date(context.clock.nowMs() + body.duration_ms).toISOString(),
      duration_ms: body.duration_ms,
    };
    return withMembership(file, (now) => withPromise(now, { ...until, to_node_id: body.node_id, term: body.term }));
  });
  return { promised: refusal === null, reason: refusal };
}

function whyNot(
  context: LeaseContext,
  membership: Membership,
  { node_id: nodeId, term }: { readonly node_id: number; readonly term: number },
): string | null {
  if (configuredRole(membership) !== 'secondary') return 'This server is main itself.';
  if (membership.main_node_id !== nodeId) return `Main is node ${String(membership.main_node_id)}.`;
  if (membership.term > term) return `This server has seen term ${String(membership.term)}.`;
  if (isPromotedOutside(context)) return 'This database takes writes.';
  const { handover } = membership;
  if (handover?.side === 'candidate' && handover.state !== 'discarded') {
    return 'A switchover is running.';
  }
  return isPromoting(context) ? 'A promotion of this server runs.' : null;
}
