/**
 * A secondary leaves: it tells main, ends replication and forgets the cluster. It loses no data. If a step fails, the admin
 * may repeat the request (docs/joining.md#leaving).
 */
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import type { Reason } from '@proxpanel/contracts/primitives';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import type { MembershipContext } from './context.ts';
import { endMembership, howToGoOn, stopWaitingForStandbys } from '../peers/end-membership.ts';
import { databaseUsersOf } from '../state/member-keys.ts';
import { configuredRole, isFormerMain, mainPeer, targetOf } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { withLeavingBegun } from '../state/begin-and-end.ts';
import { changeMembership } from '../state/change-membership.ts';
import { withoutFence } from '../state/who-may-write.ts';

/** Returns why this server cannot leave a cluster. Empty: it can. */
export function evaluateLeave(membership: Membership | null): Reason[] {
  // The former main of a disbanded cluster has nothing to leave. It keeps the old secret, to tell the others of the end.
  if (membership === null || isFormerMain(membership)) {
    return [{ code: 'not_configured', ...say('This server belongs to no cluster.') }];
  }
  return configuredRole(membership) === 'main'
    ? [{ code: 'is_main', ...say('Main does not leave; disband the cluster, or promote another server first.') }]
    : [];
}

const FAREWELL_TIMEOUT_MS = 5_000;
const PROMOTE_LIMIT_SECONDS = 60;

const leavingBegun = say('This server has begun to leave the cluster. Press Leave Cluster to end this.');

export interface LeaveReply extends Sentence {
  readonly ok: true;
  readonly told_main: boolean;
}

/**
 * Takes this server out of its cluster.
 *
 * @param promoteDatabase true: promotes this server's database, so that it accepts writes afterwards.
 * @throws Fault NOT_SECONDARY on a main (disband instead); NOT_CONFIGURED if there is no cluster to leave.
 */
export async function leaveCluster(context: MembershipContext, promoteDatabase: boolean): Promise<LeaveReply> {
  return context.lock.run(say('leaving the cluster'), async () => {
    const { membership } = context.nodeFile.get();
    const [reason] = evaluateLeave(membership);
    if (membership === null || reason !== undefined) {
      throw new Fault(reason?.code === 'is_main' ? 'NOT_SECONDARY' : 'NOT_CONFIGURED', reason?.sentence ?? '');
    }
    // Main may go on without a lease as soon as it hears of this. So this server must not take over, even after a power cut.
    await context.nodeFile.update((file) => withLeavingBegun(file, context.clock.nowMs(), leavingBegun));
    const toldMain = await tellMain(context, membership);
    const recovery = (await context.database.look()).state === 'recovery';
    if (recovery) {
      // If this server was main before, the guard (a small process beside PostgreSQL) may still run and have a deadline.
      // After a promotion, the guard would then make the database read-only.
      await context.guard.stop();
      await context.replication.clearStandbySource();
    }
    if (recovery && promoteDatabase) await promoteAlone(context, membership);
    await stopWaitingForStandbys(context);
    const fate = !recovery
      ? say('Its own database was never replaced.')
      : promoteDatabase
        ? say('Its database was promoted and accepts writes.')
        : inTurn(say('Its database stays read-only.'), howToGoOn(context));
    const told = toldMain ? say('Main was told.') : sayWhatMainKeeps(membership);
    const left = inTurn(say('This server left the cluster.'), fate);
    await endMembership(context, left);
    await context.database.look();
    return { ok: true, told_main: toldMain, ...inTurn(left, told) };
  });
}

function sayWhatMainKeeps({ is_active: isActive, is_leaving: isLeaving }: Membership): Sentence {
  return isActive || isLeaving === true
    ? say('Main could not be told. When it runs again, remove this server there, in Settings → Cluster → Settings.')
    : say(
        'The former main does not answer. When its panel runs again, it stops keeping WAL for this server by itself.',
      );
}

async function tellMain(context: MembershipContext, membership: Membership): Promise<boolean> {
  const main = mainPeer(membership);
  if (main === null) return false;
  try {
    const options = { timeoutMs: FAREWELL_TIMEOUT_MS };
    await context.peers.call('farewell', targetOf(membership, main), { node_id: membership.node_id }, options);
    return true;
  } catch (error) {
    // Main has removed this server already, so this server need not tell main.
    if (error instanceof Fault && error.code === 'NODE_REMOVED') return true;
    context.log.warn(errorFields(error), 'main could not be told that this server leaves');
    return false;
  }
}

/** Promotes the database of a server that becomes standalone, and deletes the replicated rows of the old cluster. */
async function promoteAlone(context: MembershipContext, membership: Membership): Promise<void> {
  // First remove the fence (the entry in node.json that keeps this database read-only). With this entry, the panel would
  // make the promoted database read-only again at once. The role in node.json stays secondary, so this server takes no
  // writes if the panel dies here.
  await changeMembership(context, withoutFence);
  await context.replication.promote(PROMOTE_LIMIT_SECONDS, context.ending);
  await context.database.look();
  await context.replication.restoreAfterPromotion([]);
  await context.replication.removeStandbySignal();
  await context.rows.transaction(async (rows) => {
    // This database was a copy of main's, so it accepts the logins of all other members. Lock these logins, because the
    // other members must not sign in here any more.
    const others = (await rows.listNodes()).filter((node) => node.id !== membership.node_id);
    await rows.lockLogins(others.flatMap((node) => databaseUsersOf(node.id)));
    await rows.patchConfig({ is_active: false });
    await rows.clearCluster();
    await rows.moveHeartbeatUrl(membership.cluster_id, null);
  });
}
