/**
 * How an admin holds automatic failover, and lets it go on. A hold is a pause with an end and an optional reason. The admin may set
 * it on any server. No server that knows of the hold takes over by itself (docs/safety.md#becoming-main).
 *
 * Also records that an admin has seen an automatic failover.
 */
import type { Hold } from '@proxpanel/contracts/cluster/role-change';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { PromotionContext } from './context.ts';
import { otherPeers, requireMembership, targetOf, withMembership } from '../state/membership.ts';
import { withFailoverAcknowledged, withHold } from '../state/who-may-write.ts';
import { recordEvent } from '../state/record-event.ts';
import { mergeHoldAndFailover } from '../state/change-membership.ts';

const LONGEST_MS = 7 * 24 * 3_600_000;
const PUSH_TIMEOUT_MS = 3_000;

/**
 * Sets a hold. It replaces the present hold.
 *
 * @throws Fault INVALID_REQUEST if the hold would end in the past or later than in 7 days.
 */
export async function setHold(
  context: PromotionContext,
  body: { readonly until: string; readonly reason: string },
  actor: string,
): Promise<Hold> {
  const nowMs = context.clock.nowMs();
  const untilMs = Date.parse(body.until);
  if (untilMs <= nowMs) throw new Fault('INVALID_REQUEST', 'The pause would end in the past.', { field: 'until' });
  if (untilMs > nowMs + LONGEST_MS) {
    throw new Fault('INVALID_REQUEST', 'A pause lasts at most 7 days.', {
      field: 'until',
    });
  }
  const hold = await spreadHold(context, { until: new Date(untilMs).toISOString(), actor, reason: body.reason });
  await recordEvent(context, {
    type: 'hold_set',
    actor,
    severity: 'warning',
    nodeId: requireMembership(context.nodeFile.get()).node_id,
    message:
      hold.reason === ''
        ? say('{actor} paused automatic failover until {until}.', { actor, until: hold.until })
        : say('{actor} paused automatic failover until {until}: {reason}', {
            actor,
            until: hold.until,
            reason: hold.reason,
          }),
    details: { until: hold.until, reason: hold.reason },
  });
  return hold;
}

/**
 * Ends the present hold on all servers. Writes nothing if there is no hold now.
 *
 * @returns the last hold; null if there was none.
 */
export async function endHold(context: PromotionContext, actor: string): Promise<Hold | null> {
  const membership = requireMembership(context.nodeFile.get());
  const until = new Date(context.clock.nowMs()).toISOString();
  if (membership.hold === null || Date.parse(membership.hold.until) <= Date.parse(until)) return membership.hold;
  const hold = await spreadHold(context, { until, actor, reason: membership.hold.reason });
  await recordEvent(context, {
    type: 'hold_ended',
    actor,
    nodeId: membership.node_id,
    message: say('{actor} resumed automatic failover.', { actor }),
  });
  return hold;
}

/**
 * Writes the hold to this server's disk before it tells the other servers. A server that is away learns of the hold from its
 * next heartbeat or probe.
 */
async function spreadHold(context: PromotionContext, said: Omit<Hold, 'set_at'>): Promise<Hold> {
  const file = await context.nodeFile.update((current) => {
    requireMembership(current);
    return withMembership(current, (now) => withHold(now, said, context.clock.nowMs()));
  });
  const membership = requireMembership(file);
  const { hold } = membership;
  // Equivalent mutant (CallExpression 1, ConditionalExpression 2): `withHold` always writes a hold. The line is there
  // for the compiler.
  if (hold === null) throw new Error('The pause that was just written is gone.');
  await Promise.all(
    otherPeers(membership).map(async (peer) => {
      try {
        await context.peers.call('noteHold', targetOf(membership, peer), { hold }, { timeoutMs: PUSH_TIMEOUT_MS });
      } catch (error) {
        context.log.warn(
          { node_id: peer.node_id, ...errorFields(error) },
          'notifying a peer of the failover pause failed',
        );
      }
    }),
  );
  return hold;
}

/** Accepts a hold that an admin has set on another server. */
export async function acceptHold(context: PromotionContext, hold: Hold): Promise<void> {
  requireMembership(context.nodeFile.get());
  await mergeHoldAndFailover(context, { hold, last_failover: null });
}

/**
 * Records in node.json that an admin has seen the last automatic failover. Without this, the next automatic failover waits
 * until an hour has passed. The next heartbeats and probes tell the other servers. A repeated call changes nothing.
 *
 * @throws Fault BLOCKED if there was no automatic failover.
 */
export async function acknowledgeFailover(context: PromotionContext, actor: string): Promise<void> {
  const { last_failover: last } = requireMembership(context.nodeFile.get());
  if (last === null) throw new Fault('BLOCKED', 'There has been no automatic failover.');
  if (last.acknowledged) return;
  await context.nodeFile.update((file) => {
    requireMembership(file);
    return withMembership(file, (now) => withFailoverAcknowledged(now, last.at));
  });
  await recordEvent(context, {
    type: 'failover_acknowledged',
    actor,
    nodeId: requireMembership(context.nodeFile.get()).node_id,
    message: say('{actor} ended the pause after the failover of {at}.', { actor, at: last.at }),
    details: { at: last.at, term: last.term },
  });
}
