/** Checks each answer to a sale (docs/safety.md#confirmed-writes, docs/safety.md#alone). */
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { otherPeers } from '@proxpanel/cluster/state/membership';
import { membershipOf } from '../world/read-membership.ts';
import { serverOf, undisturbedSinceMs, type Panel, type Server, type World } from '../world/world.ts';
import { SAMPLING_MS } from './margins.ts';
import { hasShownNetwork } from './network-sign.ts';
import { tillOf, type Sale, type Till } from './sale.ts';
import { asyncMembershipOf } from './watch-till.ts';
import { uplinkOf } from './watch-uplink.ts';

/** From docs/safety.md: a main that can neither reach a secondary nor prove its role says "unknown" after this time. */
export const UNKNOWN_AFTER_MS = 60_000;

export function checkAnswer(world: World, server: Server, panel: Panel, sale: Sale): void {
  const membership = asyncMembershipOf(server);
  if (membership === null) return;
  const isSaved = sale.answer?.isSaved === true;
  const till = tillOf(panel.process);
  if (!isSaved) {
    world.trace(world.time.nowMs, server.name, `answers a sale with "unknown" after ${longestWait(world, [sale])}`);
    const why = whyNotUnknown(world, server, panel, sale);
    if (why !== null) world.violation ??= `${server.name} answers a sale with "unknown", although ${why}.`;
    return;
  }
  // Main gives up on all sales at once, and answers them in any order. The oldest may have a copy of which main has not heard.
  const open = [sale, ...till.waiting];
  const beginsAlone =
    hasShownNetwork(world, panel) &&
    open.some((each) => each.mayGiveUp && hasProvedRole(world, till, membership, each));
  if (beginsAlone) Object.assign(till, { mayBeAlone: true, keepsUpSinceMs: Infinity });
  if (sale.isCopied) return;
  if (!till.mustBeAlone)
    world.trace(
      world.time.nowMs,
      server.name,
      `confirms sales without a copy, after a pause of ${longestWait(world, open)}`,
    );
  server.loneSale = sale.record;
  if (otherPeers(membership).length === 0) return;
  till.mustBeAlone = true;
  const why = whyRoleIsGone(world, server, till, membership) ?? whyNotAlone(world, panel, sale);
  if (why !== null) world.violation ??= `${server.name} confirms a sale without a copy, although ${why}.`;
}

function longestWait({ time }: World, sales: readonly Sale[]): string {
  return `${((time.nowMs - Math.min(...sales.map(({ sinceMs }) => sinceMs))) / 1_000).toFixed(1)} s`;
}

function whyNotAlone({ arbiter }: World, { process }: Panel, { mayGiveUp }: Sale): string | null {
  if (uplinkOf(process).refusesSinceMs !== Infinity) return 'it has stopped selling';
  if (tillOf(process).mayBeAlone) return null;
  if (!mayGiveUp) return 'a secondary streams and no limit has passed';
  return arbiter === null
    ? 'no witness and no member has answered since its WAL stopped'
    : 'it has not renewed its lease since the commit';
}

/** With an arbiter: by a renewal or by promises that main has asked for after the commit, or on an admin's word. */
function hasProvedRole(world: World, till: Till, membership: Membership, { record }: Sale): boolean {
  const { arbiter } = world;
  if (arbiter === null || membership.arbiter_override !== null || till.renewalAskedMs >= record.writtenMs) return true;
  // A server that the arbiter does not list cannot take the lease (docs/safety.md#newcomers).
  return otherPeers(membership).every(
    ({ node_id: nodeId }) =>
      !arbiter.view.memberNodeIds.includes(nodeId) ||
      (till.promisesAskedMs.get(serverOf(world, nodeId).id) ?? -Infinity) >= record.writtenMs,
  );
}

function whyRoleIsGone(world: World, server: Server, till: Till, membership: Membership): string | null {
  if (membership.main_node_id !== membership.node_id || membership.fence !== null) return 'it is main no more';
  // The panel cannot know what has happened since PostgreSQL's last answer.
  if (world.time.nowMs - Math.max(till.stoppedSinceMs, till.awakeSinceMs) > SAMPLING_MS)
    return 'its database takes no writes';
  if (world.arbiter === null || membership.arbiter_override !== null || server.isChosenUnchecked) return null;
  const successor = otherPeers(membership)
    .map(({ node_id: nodeId }) => serverOf(world, nodeId))
    .find((other) => hasReplaced(world, other, membership));
  return successor === undefined ? null : `${successor.name} has the lease`;
}

/** Only by the lease: an admin who goes around the arbiter may make two mains. */
function hasReplaced(world: World, other: Server, { term }: Membership): boolean {
  const its = membershipOf(other);
  const lease = world.arbiter?.view.main;
  return its !== null && lease?.nodeId === its.node_id && lease.term > term && !other.isChosenUnchecked;
}

function whyNotUnknown(world: World, server: Server, { process, context }: Panel, sale: Sale): string | null {
  const { record, incarnation, hasMetSwitchover, sinceMs } = sale;
  if (tillOf(process).wellSinceMs <= sinceMs && server.postgres.incarnation === incarnation)
    return 'it has been main all the time';
  if (!hasMetSwitchover || world.time.nowMs - sinceMs >= UNKNOWN_AFTER_MS - SAMPLING_MS) return null;
  // An earlier fault may still cost main its role in the middle of a switchover.
  const { gateShutBy } = context.roles.view();
  if (membershipOf(server)?.fence !== null || gateShutBy === 'lease' || gateShutBy === 'fence') return null;
  return undisturbedSinceMs(world, server) < record.writtenMs ? 'only a switchover has ended its writes' : null;
}
