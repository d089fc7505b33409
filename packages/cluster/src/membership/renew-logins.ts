/**
 * A member renews its own logins. Each member has two sets of logins, the halves `a` and `b`, and uses one of them. Main
 * opens the unused half with new passwords, the member starts to use it, then main locks the old half. Other members are not
 * needed for this (docs/safety.md#leavers).
 *
 * In older versions all members shared one login. A member changes from the shared login to its own logins in the same way.
 */
import { memberLoginsSchema, type MemberLogins, type RenewLoginsBody } from '@proxpanel/contracts/cluster/member-keys';
import type { Login, Peer } from '@proxpanel/contracts/cluster/peer';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { areCompatible } from '@proxpanel/failover/versions/panel-versions';
import { recordMemberKey, lockLoginHalf, lockSharedLogins, openLoginHalf } from './answer-renewal.ts';
import type { MembershipContext } from './context.ts';
import { restoreSource } from '../replication/attach-to-main.ts';
import { followMainRedis } from '../peers/follow-main-redis.ts';
import { loginHalfOf, otherHalf, withRenewalEnded, withRenewedLogins, type LoginHalf } from '../state/member-keys.ts';
import {
  configuredRole,
  mainPeer,
  peerById,
  requireMembership,
  targetOf,
  standbySourceOf,
} from '../state/membership.ts';
import type { JoinScript, Membership } from '../ports/node-file.ts';
import { receiverStreams } from '../observing/observe-replication.ts';
import { bootMs } from '../state/peer-contact.ts';
import { changeMembership } from '../state/change-membership.ts';

const RENEW_TIMEOUT_MS = 5_000;
/**
 * Shortest time between two requests for new passwords. Main's PostgreSQL also refuses a login if its pg_hba.conf has no
 * line for this server's address yet. Then new passwords do not help.
 */
const ASK_ANEW_AFTER_MS = 30_000;

/**
 * Renews this server's own logins if this is necessary (see `isDue`). The panel calls this regularly on every member. If the
 * panel dies during a renewal, the next call continues the renewal.
 */
export async function ensureOwnLogins(context: MembershipContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership?.is_active !== true) return;
  await (configuredRole(membership) === 'main' ? renewOnMain(context) : renewOnSecondary(context, membership));
}

/**
 * Returns whether this member must renew its logins now. After an admin has replaced the secret, every member renews its
 * logins. A member that still uses the shared login waits until all members run this version: a member of an older version
 * could become main, and it accepts only the shared login.
 */
function isDue({ node_id: nodeId, replication, renewal, peers }: Membership): boolean {
  const isShared = loginHalfOf(nodeId, replication) === null;
  return isShared ? peers.every((peer) => peer.public_key !== undefined) : renewal === 'due';
}

async function renewOnMain(context: MembershipContext): Promise<void> {
  const before = requireMembership(context.nodeFile.get());
  const { node_id: nodeId } = before;
  const { public_key: key } = context.nodeFile.get().member_keys;
  await recordMemberKey(context, nodeId, key);
  if (isDue(requireMembership(context.nodeFile.get()))) {
    await useLogins(context, nodeId, await openLoginHalf(context, nodeId, key, nextHalf(before)));
  }
  const { replication, renewal } = requireMembership(context.nodeFile.get());
  const half = loginHalfOf(nodeId, replication);
  if (renewal === 'old_open' && half !== null) {
    await lockLoginHalf(context, nodeId, otherHalf(half));
    await endRenewal(context);
  }
  await lockSharedLogins(context);
}

async function renewOnSecondary(context: MembershipContext, membership: Membership): Promise<void> {
  const main = mainPeer(membership);
  const { mains_version: version, node_id: nodeId } = membership;
  // A main with an older, incompatible version cannot renew logins. So wait until it is updated.
  if (main === null) return;
  if (version?.node_id === main.node_id && !areCompatible(version.version, context.own.version)) return;
  const { join_script: script } = context.nodeFile.get();
  const ask = askOf(context, main);
  if (peerById(membership, nodeId)?.public_key === undefined) await ask('key_known', 'a');
  // While this server's PostgreSQL is down, this server cannot test which login its PostgreSQL accepts.
  const { state } = context.database.view();
  if (state !== 'recovery' && state !== 'writable') return;
  if (await isLockedOut(context, membership)) {
    // Ask main to open the half that this server uses now. So the user names stay the same, and a script that contains them
    // still works.
    const opened = await ask('open', loginHalfOf(nodeId, membership.replication) ?? 'a');
    await useLogins(context, nodeId, opened);
    context.log.warn({}, "this server's database logins were refused; main has recreated them");
  } else if (isDue(membership) && !isScriptOpen(script)) {
    await useLogins(context, nodeId, await ask('open', nextHalf(membership)));
  }
  await endOnSecondary(context, ask);
}

type Ask = ReturnType<typeof askOf>;

function askOf(context: MembershipContext, main: Peer) {
  return async (wants: RenewLoginsBody['wants'], half: LoginHalf): Promise<MemberLogins | null> => {
    const membership = requireMembership(context.nodeFile.get());
    const keys = context.nodeFile.get().member_keys;
    const request = { node_id: membership.node_id, public_key: keys.public_key, half, wants };
    const options = { timeoutMs: RENEW_TIMEOUT_MS };
    const { body } = await context.peers.call('renewLogins', targetOf(membership, main), request, options);
    if (body.sealed === null) return null;
    return memberLoginsSchema.parse(await context.seal.open('logins', keys, body.by, body.sealed));
  };
}

/**
 * Returns whether main refuses this server's logins. This can happen after a role change: the former main made the
 * logins, and died before the new main received them. This server then gets no WAL, so it must ask the new main for new
 * logins.
 */
async function isLockedOut(context: MembershipContext, membership: Membership): Promise<boolean> {
  const { memory, replication } = context;
  const source = standbySourceOf(membership);
  const { join_script: script } = context.nodeFile.get();
  const runs = isScriptOpen(script) && (script?.phases.length ?? 0) > 0;
  if (source === null || runs || receiverStreams(memory.positions)) return false;
  if (bootMs(context) - memory.loginsMadeAnewMs < ASK_ANEW_AFTER_MS || !(await replication.refusesLogin(source))) {
    return false;
  }
  memory.loginsMadeAnewMs = bootMs(context);
  return true;
}

/**
 * Returns true if there is a join script that has not finished. An admin may still run this script, and it contains the
 * present login.
 */
function isScriptOpen(script: JoinScript | null): boolean {
  return script !== null && !script.finished;
}

function nextHalf({ node_id: nodeId, replication }: Membership): LoginHalf {
  const half = loginHalfOf(nodeId, replication);
  return half === null ? 'a' : otherHalf(half);
}

/** Writes the new logins to node.json before this server uses them. */
async function useLogins(context: MembershipContext, nodeId: number, logins: MemberLogins | null): Promise<void> {
  if (logins === null) throw new Fault('BAD_REPLY', 'Main opened no logins for this server.');
  const known = await loginKnownHere(context);
  await context.nodeFile.update((file) => withRenewedLogins(file, nodeId, logins, known));
}

async function loginKnownHere({ nodeFile, replication }: MembershipContext): Promise<Login | null> {
  const { cluster_database: login, former_logins: former } = nodeFile.get();
  for (const each of [login, ...former.map((of) => of.cluster_database)]) {
    if (each !== null && (await replication.letsIn(each))) return each;
  }
  return null;
}

/**
 * Completes the renewal. First makes PostgreSQL and Redis use the new logins to follow main. Then checks whether main's
 * PostgreSQL and this server's own copy accept the new logins. If both do, asks main to lock the old half. If not, the next
 * call checks again.
 */
async function endOnSecondary(context: MembershipContext, ask: Ask): Promise<void> {
  const { cluster_database: superuser } = context.nodeFile.get();
  const membership = requireMembership(context.nodeFile.get());
  const half = loginHalfOf(membership.node_id, membership.replication);
  const source = standbySourceOf(membership);
  if (membership.renewal !== 'old_open' || half === null || source === null || superuser === null) return;
  if (!(await restoreSource(context))) return;
  await followMainRedis(context).catch((error: unknown) => {
    context.log.info(errorFields(error), 'switching Redis replication to the new login failed; will retry');
  });
  const [onMain, here] = await Promise.all([
    context.replication.upstreamInRecovery(source),
    context.replication.letsIn(superuser),
  ]);
  if (onMain === null || !here) return;
  await ask('locked', otherHalf(half));
  await endRenewal(context);
}

async function endRenewal(context: MembershipContext): Promise<void> {
  await changeMembership(context, withRenewalEnded);
}
