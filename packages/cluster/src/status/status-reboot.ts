/** Finds the servers whose absence is expected, because they have shut down in order (docs/failover.md#reboots). */
import { SHUTDOWN_REASON } from '@proxpanel/contracts/cluster/placement';
import type { CopyFacts } from '@proxpanel/failover/health/facts';
import type { Membership } from '../ports/node-file.ts';
import { isDeparting } from '../state/handover.ts';
import { configuredRole } from '../state/membership.ts';
import { bootMs, contactWith } from '../state/peer-contact.ts';
import type { StatusContext } from './context.ts';

/** A server with a slow firmware needs minutes to boot. */
const REBOOT_MS = 10 * 60_000;
/** After its panel's start, a fault is no part of the boot any more. */
const ATTACH_MS = 60_000;
/** A secondary's panel and PostgreSQL usually end within this time of its last reply. A later sign may come from its next boot. */
const LAST_SIGNS_MS = 20_000;

/** On main: returns what the member has said about its shutdown, unless it has been back since. */
export function shutdownOf(context: StatusContext, membership: Membership, nodeId: number): CopyFacts['shutdown'] {
  const { probes, verdict } = context.memory;
  const reply = probes.get(nodeId)?.reply;
  // Nobody probes during a switchover, so this reply may be older than the hand-over.
  if (reply?.role === 'main' && departedMember(context, membership)?.nodeId === nodeId) return 'announced';
  const { heardMs, probedMs } = contactWith(context, nodeId);
  const lastSignMs = Math.max(heardMs ?? 0, verdict.streamedMs.get(nodeId) ?? 0);
  if (reply?.is_staying_up !== false || lastSignMs - (probedMs ?? 0) > LAST_SIGNS_MS) return undefined;
  return reply.blocks?.automatic.some(({ code }) => code === 'not_caught_up') === true ? 'must_catch_up' : 'announced';
}

/** On main: the member that has not followed since that hand-over, however long ago. */
export function departedMember(
  { memory: { operation } }: StatusContext,
  membership: Membership,
): { nodeId: number; at: string } | null {
  const { placement, node_id: self } = membership;
  if (placement?.main_node_id === self) {
    const { shutdown } = placement;
    return shutdown?.is_away === true ? { nodeId: shutdown.node_id, at: shutdown.at } : null;
  }
  // The placement follows some seconds after the promotion.
  if (operation?.reason !== SHUTDOWN_REASON || operation.to_node_id !== self || operation.from_node_id === null)
    return null;
  return { nodeId: operation.from_node_id, at: operation.started_at };
}

export function rebootingNodeId(context: StatusContext, membership: Membership): number | undefined {
  if (configuredRole(membership) === 'main') {
    const departed = departedMember(context, membership);
    const isRecent = departed !== null && Math.abs(context.clock.nowMs() - Date.parse(departed.at)) < REBOOT_MS;
    return isRecent ? departed.nodeId : undefined;
  }
  const { must_catch_up: due, node_id: self } = membership;
  const isBooting = due === 'as_former_main' && bootMs(context) - context.own.startedMs < ATTACH_MS;
  return isDeparting(context) || isBooting ? self : undefined;
}
