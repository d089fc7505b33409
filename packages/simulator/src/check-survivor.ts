/** A survivor that resumes alone must find no other writer, now or later (docs/safety.md#survivor). */
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { otherPeers } from '@proxpanel/cluster/state/membership';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { reachesNoWitness } from './check-isolation.ts';
import { takesWrites } from './postgres/traffic.ts';
import { isMain } from './world/admin.ts';
import { membershipOf } from './world/read-membership.ts';
import { serverOf, type Server, type World } from './world/world.ts';

/** Returns whether main's disk says that this server is off. A snapshot may bring that record back, or lose this server's own. */
export function isCountedAsOff(
  { node_id: nodeId, main_node_id: mainId }: Membership,
  server: Server,
  world: World,
): boolean {
  const main = serverOf(world, mainId);
  const former = membershipOf(main)?.former_main;
  return isMain(main) && former?.node_id === nodeId && former.is_off && (main.wasSetBack ?? server.wasSetBack) !== true;
}

/** Called when an operation begins on this server. */
export function checkLoneResume(world: World, server: Server, { kind, reason }: Operation): void {
  const membership = membershipOf(server);
  if (kind !== 'resume_main' || reason?.includes('resumes alone') !== true || membership === null) return;
  const why = whyForbidden(world, server, membership);
  if (why !== null) world.violation ??= `${server.name} resumes alone, although ${why}.`;
}

function whyForbidden(world: World, server: Server, membership: Membership): string | null {
  if (reachesNoWitness(membership, server, world)) return 'it reaches no witness';
  if (membership.fence !== null) return 'its writes were shut';
  const others = otherPeers(membership).map(({ node_id: id }) => serverOf(world, id));
  const writer = others.find((other) => takesWrites(other) && membershipOf(other)?.is_active === true);
  if (writer === undefined || writer.isChosen || writer.isPromotedByHand) return null;
  return (writer.wasSetBack ?? server.wasSetBack) === true ? null : `${writer.name} takes writes`;
}
