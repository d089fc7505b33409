/**
 * Going back pauses automatic failover: no other secondary may take over with main's data, and the former main must not rejoin
 * before an admin has seen its rows. After a success, an admin ends the pause (docs/safety.md#going-back).
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { isInForce } from '@proxpanel/contracts/cluster/role-change';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { RunStep } from '../../operations/run-plan.ts';
import { probePeers } from '../../peers/probe-peers.ts';
import { endHold, setHold } from '../../promotion/set-hold.ts';
import { replyOf } from '../../replication/lost-rows/find-parting.ts';
import { configuredRole, otherPeers, requireMembership } from '../../state/membership.ts';
import type { SwitchoverContext } from '../context.ts';
import { PROBE_LIMIT_MS } from './check-go-back.ts';

/** Time to add the rows and to rejoin. If the admin forgets to resume, the cluster protects itself again after it. */
const PAUSE_MS = 24 * 3_600_000;
/** Several times what the steps up to the grant may take. */
const MIN_PAUSE_MS = 3_600_000;
const REASON = 'Going back to the old main';

/** An admin's own pause stays, and is only made long enough. */
export const pauseFailover: RunStep<SwitchoverContext> = async (context, { actor }) => {
  const nowMs = context.clock.nowMs();
  const { hold: before } = requireMembership(context.nodeFile.get());
  if (!isInForce(before, nowMs + MIN_PAUSE_MS)) {
    const [lastsMs, reason] =
      before !== null && isInForce(before, nowMs) ? [MIN_PAUSE_MS, before.reason] : [PAUSE_MS, REASON];
    await setHold(context, { until: new Date(nowMs + lastsMs).toISOString(), reason }, actor);
  }
  await probePeers(context, context.clock.timeout(PROBE_LIMIT_MS));
  const membership = requireMembership(context.nodeFile.get());
  const unpaused = otherPeers(membership).find(
    (peer) => replyOf(context, peer)?.hold?.set_at !== membership.hold?.set_at,
  );
  if (unpaused !== undefined) {
    throw new Fault('BLOCKED', say('"{name}" has not paused automatic failover.', { name: unpaused.display_name }));
  }
  requirePause(context);
  return { detail: say('Automatic failover is paused on all servers.') };
};

/** @throws Fault BLOCKED if an admin has resumed automatic failover. */
export function requirePause({ nodeFile, clock }: SwitchoverContext): void {
  if (isInForce(requireMembership(nodeFile.get()).hold, clock.nowMs())) return;
  throw new Fault('BLOCKED', say('Automatic failover was resumed meanwhile.'));
}

/** Ends the pause that this operation has set, if this server has stayed main. */
export async function endOwnPause(context: SwitchoverContext, operation: Operation): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  const { hold } = membership;
  const isOwn = hold?.reason === REASON && Date.parse(hold.set_at) >= Date.parse(operation.started_at);
  if (isOwn && configuredRole(membership) === 'main') await endHold(context, operation.actor);
}
