/**
 * Main opens (unlocks) and locks the logins of its members. Each member has two sets of logins, the halves `a` and `b`: it
 * uses one half while main renews the other (docs/safety.md#leavers).
 */
import type { MemberLogins, RenewLoginsBody } from '@proxpanel/contracts/cluster/member-keys';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { requireWritableMain } from './answer-preflight.ts';
import type { MembershipContext } from './context.ts';
import {
  copyMemberRows,
  openMember,
  databaseUsersOf,
  loginHalfOf,
  makeLogins,
  otherHalf,
  redisUserOf,
  redisVerifierOf,
  sharedDatabaseUsers,
  sharedRedisUser,
  SHARED_ROW_ID,
  type LoginHalf,
} from '../state/member-keys.ts';
import { otherPeers, peerById, requireMembership } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';

/**
 * Answers a member that renews its own logins.
 *
 * @returns `sealed`: the logins that main has opened, encrypted for the member's key; null if the member did not ask for
 * any. `by`: main's public key.
 * @throws Fault BAD_TOKEN if the caller names another member; BLOCKED if main knows another key of this member; NODE_REMOVED
 * if the member was removed.
 */
export async function answerRenewal(
  context: MembershipContext,
  body: RenewLoginsBody,
  callerNodeId: number | null,
): Promise<{ sealed: string | null; by: string }> {
  requireWritableMain(context);
  const { node_id: nodeId, public_key: key, half, wants } = body;
  if (callerNodeId !== nodeId) throw new Fault('BAD_TOKEN', 'A server may renew only its own logins.');
  const keys = context.nodeFile.get().member_keys;
  await recordMemberKey(context, nodeId, key);
  if (wants === 'open') {
    const logins = await openLoginHalf(context, nodeId, key, half);
    return { sealed: await context.seal.seal('logins', keys, key, logins), by: keys.public_key };
  }
  if (wants === 'locked') {
    await lockLoginHalf(context, nodeId, half);
    // The member uses its other half now. So end all sessions that still use the locked half.
    await context.replication.endSessionsOf(databaseUsersOf(nodeId, [half]));
  }
  return { sealed: null, by: keys.public_key };
}

/**
 * Records a member's public key. Main does not know the key yet if the member ran an older version of the panel until now.
 * Never replaces a known key.
 *
 * @throws Fault BLOCKED if main knows another key of this member.
 */
export async function recordMemberKey(context: MembershipContext, nodeId: number, key: string): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  if (peerById(membership, nodeId)?.public_key === key) return;
  // First save the Redis login that all members shared in older versions. As soon as the database has a row for one member,
  // Redis accepts only the users in these rows.
  if (loginHalfOf(membership.node_id, membership.replication) === null) await noteSharedLogins(context, membership);
  await context.rows.transaction(async (rows) => {
    const row = (await rows.listMembers()).find((member) => member.node_id === nodeId);
    if ((row?.public_key ?? key) !== key) {
      throw new Fault('BLOCKED', 'This member is known by another key; remove it and join it again.');
    }
    await rows.saveMember({ node_id: nodeId, redis_users: {}, is_settled: false, ...row, public_key: key });
  });
  await copyMemberRows(context);
}

/** Opens one half of a member's logins, always with new passwords, even if this half is open already. */
export async function openLoginHalf(
  context: MembershipContext,
  nodeId: number,
  publicKey: string,
  half: LoginHalf,
): Promise<MemberLogins> {
  const logins = makeLogins(nodeId, half);
  await context.rows.transaction((rows) => openMember(rows, { nodeId, publicKey, logins }));
  await copyMemberRows(context);
  await context.redis.ensureReplicationUsers().catch((error: unknown) => {
    // The panel tries this again regularly. PostgreSQL already accepts the member.
    context.log.warn(errorFields(error), "creating a member's Redis user failed; will retry");
  });
  return logins;
}

/**
 * Locks one half of a member's logins. Call this when the member uses the other half. Does nothing if the other half is not
 * open: if both halves were locked, the member could sign in neither to main nor to its own copy of the database.
 */
export async function lockLoginHalf(context: MembershipContext, nodeId: number, half: LoginHalf): Promise<void> {
  await context.rows.transaction(async (rows) => {
    const row = (await rows.listMembers()).find((member) => member.node_id === nodeId);
    if (row?.redis_users[redisUserOf(nodeId, otherHalf(half))] === undefined) return;
    await rows.lockLogins(databaseUsersOf(nodeId, [half]));
    const { [redisUserOf(nodeId, half)]: _, ...users } = row.redis_users;
    await rows.saveMember({ ...row, redis_users: users, is_settled: true });
  });
  await copyMemberRows(context);
}

/**
 * In older versions, all members shared one Redis login. Saves this login in a database row, because Redis must accept it
 * until each member has its own login.
 */
async function noteSharedLogins(context: MembershipContext, membership: Membership): Promise<void> {
  if (membership.redis_users?.[sharedRedisUser] !== undefined) return;
  const users = redisVerifierOf(membership.redis_replication);
  await context.rows.transaction((rows) =>
    rows.saveMember({ node_id: SHARED_ROW_ID, public_key: null, redis_users: users, is_settled: false }),
  );
  await copyMemberRows(context);
}

/**
 * In older versions, all members shared the same logins. Locks these logins, but only if each listed member already has its
 * own logins. This includes the login that this server's panel used before there was a cluster.
 */
export async function lockSharedLogins(context: MembershipContext): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  const listed = [membership.node_id, ...otherPeers(membership).map((peer) => peer.node_id)];
  const members = await context.rows.listMembers();
  if (!listed.every((id) => members.some((row) => row.node_id === id && row.is_settled))) return;
  const locked = await context.rows.lockLogins(sharedDatabaseUsers);
  if (locked.length > 0) {
    await context.replication.endSessionsOf(locked);
    context.log.info({ locked }, 'locked the shared database logins, because each member now has its own');
  }
  if (membership.redis_users?.[sharedRedisUser] === undefined) return;
  await context.rows.saveMember({ node_id: SHARED_ROW_ID, public_key: null, redis_users: {}, is_settled: true });
  await copyMemberRows(context);
}
