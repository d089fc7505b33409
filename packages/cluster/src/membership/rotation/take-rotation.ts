/**
 * A member gets the next shared values (the new cluster secret) in one of three ways:
 *
 * - Another member sends them.
 * - Main's reply to a heartbeat contains them.
 * - The member reads them from its own copy of the database (`watch-rotation.ts`), where main has encrypted them for this
 *   member.
 *
 * The last way needs no other server. Example: a server was removed while a member's panel was down. When this panel runs
 * again, it finds the removal in its own database, and refuses the removed server at once.
 */
import { rotationGrantSchema, type RotationGrant } from '@proxpanel/contracts/cluster/member-keys';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import type { MembershipContext } from '../context.ts';
import { copyMemberRows, databaseUsersOf } from '../../state/member-keys.ts';
import { configuredRole, peerById, requireMembership } from '../../state/membership.ts';
import type { Membership } from '../../ports/node-file.ts';
import type { VerifiedPeer } from '../../ports/peer-ports.ts';
import {
  isLater,
  newestRotationFrom,
  withRotationReceived,
  withNextSecretInUse,
  type Giver,
} from '../../state/shared-values.ts';

type Caller = Pick<VerifiedPeer, 'nodeId' | 'usedPreviousSecret'>;

/**
 * Accepts shared values that another member sends.
 *
 * @throws Fault BAD_TOKEN if the caller names another member as the sender; BAD_REPLY if the sender did not encrypt the
 * values itself; STALE_TERM if this server already has the values of a later rotation (change of the secret);
 * SECRET_MISMATCH if only main may send these values to this server.
 */
export async function takeRotation(
  context: MembershipContext,
  body: { readonly by_node_id: number; readonly sealed: string },
  caller: Caller,
): Promise<void> {
  if (caller.nodeId !== body.by_node_id) throw new Fault('BAD_TOKEN', 'A server may hand out only what it has sealed.');
  const grant = await openGrant(context, body.by_node_id, body.sealed);
  const membership = requireMembership(context.nodeFile.get());
  const giver: Giver = grant.by_main && caller.nodeId === membership.main_node_id ? 'main' : 'member';
  if (isLater(newestRotationFrom(membership, giver), grant)) {
    throw new Fault('STALE_TERM', 'This server has the values of a newer rotation.');
  }
  if (!mayBring(membership, grant, caller)) {
    throw new Fault('SECRET_MISMATCH', 'Only main gives new values to a server that has others already.');
  }
  await adopt(context, grant, giver);
}

/**
 * Returns whether this server accepts these values from this caller. It always accepts values that are not newer than its
 * own, and values that main itself has encrypted. For newer values from any other member there are two rules:
 *
 * - The caller must sign with the present secret. If it signs with a former secret, it may not know of a removal yet, and a
 *   removed server may have given it false values.
 * - If this server is main, the values must be from an earlier term. Only this main itself makes values of its own term.
 */
function mayBring(membership: Membership, grant: RotationGrant, { usedPreviousSecret }: Caller): boolean {
  if (grant.by_main || !isLater(grant, membership.rotation)) return true;
  const isOfFormerMain = configuredRole(membership) !== 'main' || grant.term < membership.term;
  return isOfFormerMain && !usedPreviousSecret;
}

/** Opens the shared values that this member has encrypted for this server. */
export async function openGrant(context: MembershipContext, byNodeId: number, sealed: string): Promise<RotationGrant> {
  const own = context.nodeFile.get().member_keys;
  const keyOf = (): string | undefined => {
    const membership = requireMembership(context.nodeFile.get());
    return byNodeId === membership.node_id ? own.public_key : peerById(membership, byNodeId)?.public_key;
  };
  // The member that encrypted the values may have joined while this panel was down. Then read its key from the database.
  if (keyOf() === undefined) await copyMemberRows(context);
  const key = keyOf();
  if (key === undefined)
    throw new Fault('NODE_UNKNOWN', 'This server does not know the key of the one that sealed it.');
  return rotationGrantSchema.parse(await context.seal.open('rotation', own, key, sealed));
}

/** Writes the shared values to node.json. Ends the database connections of members that are no longer listed. */
export async function adopt(context: MembershipContext, grant: RotationGrant, giver: Giver): Promise<void> {
  const before = context.nodeFile.get();
  const after = await context.nodeFile.update((file) =>
    withRotationReceived(file, grant, context.clock.nowMs(), giver),
  );
  const listed = (before.membership?.peers ?? []).map((peer) => peer.node_id);
  const left = listed.filter((id) => after.membership !== null && peerById(after.membership, id) === null);
  if (left.length === 0) return;
  // Main has locked the logins of these servers, but a connection that is already open would stay open.
  await context.replication.endSessionsOf(left.flatMap((id) => databaseUsersOf(id))).catch((error: unknown) => {
    context.log.warn(errorFields(error), 'terminating the database connections of removed members failed');
  });
}

/** Accepts the shared values that main has encrypted in its heartbeat reply. */
export async function takeRotationOfReply(
  context: MembershipContext,
  mainNodeId: number,
  sealed: string,
): Promise<void> {
  await adopt(context, await openGrant(context, mainNodeId, sealed), 'main');
}

/**
 * Makes this server sign with the next secret. Called when another member already signs with it. Does nothing on main, which
 * switches in `continueRotation`.
 */
export async function switchSecret({ nodeFile }: Pick<MembershipContext, 'nodeFile'>): Promise<void> {
  await nodeFile.update((file) => (configuredRole(file.membership) === 'main' ? file : withNextSecretInUse(file)));
}
