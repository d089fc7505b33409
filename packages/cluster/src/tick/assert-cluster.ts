/**
 * Checks and repairs settings that an admin or another program may have changed (docs/safety.md#following-main,
 * docs/safety.md#access). A loop of the panel calls this regularly. Examples: pg_hba lines and passwords, the password file
 * that primary_conninfo names, Redis replication, and the read-only state of a fenced server.
 */
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import {
  KEEP_TLS,
  SERVER_UPKEEP,
  type ServerFacts,
  type ServerTask,
  type ServerUpkeep,
} from '@proxpanel/failover/decision/reconcile-tasks';
import { undoFailedDisbanding } from '../membership/disband-cluster.ts';
import type { TickContext } from './context.ts';
import { completeRejoinWhenStreaming, needsRepair } from '../replication/rejoin-node.ts';
import { copyMainsPromotions, restoreSource } from '../replication/attach-to-main.ts';
import { makeSetupScript } from '../scripts/make-script.ts';
import { followMainRedis } from '../peers/follow-main-redis.ts';
import { advanceTls, tlsIdentityOf } from '../membership/advance-tls.ts';
import { lockEndedCopies } from '../membership/end-copies.ts';
import { enforceFence } from '../peers/fence-database.ts';
import { dropIdleSlots, ensureSlotsOfMembers } from '../replication/ensure-slots.ts';
import { endLongReports, releaseRowsOfAbsent } from '../replication/limit-reports.ts';
import { copyMemberRows, withMainsAccounts } from '../state/member-keys.ts';
import { configuredRole, hbaLinesFor, otherPeers } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { isFedByMain } from '../observing/note-mains-end.ts';
import { receiverStreams } from '../observing/observe-replication.ts';
import { isWalRemoved } from '../observing/watch-receiver.ts';
import { newestTimelineOf } from '../observing/own-standing.ts';
import { changeMembership } from '../state/change-membership.ts';
import { withProvedLine } from '../state/saved-facts.ts';
import { ownPromotions, hasUnrecordedPromotion } from '../observing/promotions.ts';
import { saveMissingPromotion } from '../promotion/promote-database.ts';
import { completePromotion } from '../promotion/record-promotion.ts';
import { ensureOwnLogins } from '../membership/renew-logins.ts';
import { recordEvent } from '../state/record-event.ts';
import { isRejoinScript, withScriptFinished } from '../state/script-progress.ts';

/** What the panel does for each row of the table in `packages/failover/src/decision/reconcile-tasks.ts`. */
const work: Record<ServerTask, (context: TickContext, membership: Membership) => Promise<void>> = {
  keep_tls: ({ replication }, membership) => replication.keepTls(tlsIdentityOf(membership)),
  write_hba: ({ replication, own }, membership) => replication.writeHbaBlock(hbaLinesFor(membership, own.databaseName)),
  read_member_keys: copyMemberRows,
  record_promotion: async (context, membership) => {
    await recordLastPromotion(context, membership);
    await undoFailedDisbanding(context);
  },
  ensure_own_logins: ensureOwnRoles,
  renew_own_logins: ensureOwnLogins,
  remove_standby_signal: ({ replication }) => replication.removeStandbySignal(),
  clear_source: clearSourceSetByHand,
  ensure_slots: async (context, membership) => {
    await ensureSlotsOfMembers(context, membership);
    await releaseRowsOfAbsent(context, membership);
  },
  detach_redis: async ({ redis }) => {
    if (redis.view().follows !== null) await redis.stopFollowing();
  },
  open_redis: async ({ redis }, membership) => {
    await redis.ensureReplicationUsers();
    // While this server was a secondary, its Redis may have been closed to other servers. Now they must reach it.
    if (otherPeers(membership).length > 0) await redis.openToReplicas();
  },
  attach_redis: followMainRedis,
  make_join_script: async (context) => {
    // The size of main's database was only in main's answer.
    await makeSetupScript(context, 0);
  },
  complete_rejoin: completeRejoinWhenStreaming,
  ensure_source: ensureSource,
  drop_idle_slots: async (context, membership) => {
    await copyMainsPromotions(context);
    await dropIdleSlots(context, membership);
  },
  end_long_reports: endLongReports,
  lock_copies: lockEndedCopies,
  advance_tls: advanceTls,
};

export async function assertCluster(context: TickContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (context.lock.running() !== null) return;
  if (membership === null) return endReplication(context);
  if (membership.is_active && membership.fence !== null) await enforceFence(context);
  const facts = factsOf(context, membership);
  const rows = SERVER_UPKEEP.filter((row) => row.when(facts));
  // After a change of role some checks no longer run. Delete their faults, so that the page does not show an old notice.
  const notices = new Set(rows.map(({ notice }) => notice));
  for (const { notice } of SERVER_UPKEEP) if (!notices.has(notice)) context.memory.standingFaults.delete(notice);
  for (const row of rows) {
    // An operation or a role change may have begun during the last task. A repair by the older facts would undo its work.
    const { membership: now } = context.nodeFile.get();
    if (now === null || context.lock.running() !== null) return;
    if (row.when(factsOf(context, now))) await attempt(context, row, () => work[row.task](context, now));
  }
}

function factsOf({ database, nodeFile }: TickContext, membership: Membership): ServerFacts {
  const role = configuredRole(membership) === 'main' ? 'main' : 'secondary';
  return {
    role: membership.is_active ? role : 'disbanded',
    state: database.view().state,
    isAlone: otherPeers(membership).length === 0,
    needsRepair: needsRepair(membership),
    lacksJoinScript: membership.awaits_copy && nodeFile.get().join_script === null,
  };
}

/**
 * Writes main's last promotion to the database if its row is missing, for example because the database stopped during the
 * promotion (docs/safety.md#promotions).
 */
async function recordLastPromotion(context: TickContext, membership: Membership): Promise<void> {
  if (membership.proved_line === null && ownPromotions(context).length === 0)
    await saveFirstTimeline(context, membership);
  const isUnseen = hasUnrecordedPromotion(context);
  const last = isUnseen ? await saveMissingPromotion(context) : membership.promotions.at(-1);
  if (last?.node_id !== membership.node_id) return;
  const { gateShutBy } = context.roles.view();
  const listed = await context.rows.listPromotions();
  const isRecorded = listed.some((promotion) => promotion.promotion_id === last.promotion_id);
  if (isRecorded && gateShutBy !== 'promotion') return;
  const cause = {
    id: last.promotion_id,
    kind: 'emergency_promotion',
    actor: 'system',
    reason: null,
    started_at: last.at,
  } as const;
  await completePromotion(context, last, cause);
}

/** The first main of a cluster has no promotion. With its first timeline, it notices later that somebody has promoted it by hand. */
async function saveFirstTimeline(context: TickContext, membership: Membership): Promise<void> {
  const line = newestTimelineOf(await context.replication.timelineHistory());
  await changeMembership(context, (now) => withProvedLine(now, membership, line));
}

/**
 * On main: empties `primary_conninfo` and `primary_slot_name`. After a crash or a demotion, this server would otherwise follow
 * whatever they name, before anything is compared (docs/safety.md#fail-safe).
 */
async function clearSourceSetByHand(context: TickContext, membership: Membership): Promise<void> {
  // The promotion is not recorded yet. The panel itself made these settings while this server was a secondary, and
  // `record_promotion` empties them. So do not record an event that warns of them.
  if (context.roles.view().gateShutBy === 'promotion') return;
  if (!(await context.replication.clearStandbySource())) return;
  await recordEvent(context, {
    type: 'settings_changed',
    message: say(
      'PostgreSQL on "{name}" had a setting to follow another server (primary_conninfo or primary_slot_name). It was emptied, because "{name}" is main.',
      { name: membership.display_name },
    ),
    actor: 'system',
    nodeId: membership.node_id,
    severity: 'warning',
    rule: 82,
  });
}

/**
 * Undoes what belongs to a cluster that this server has left: the certificates of PostgreSQL, and the replication of
 * Redis. If Redis did not answer when this server left, Redis still follows the former main after Redis comes back.
 */
async function endReplication(context: TickContext): Promise<void> {
  const { state } = context.database.view();
  if (context.nodeFile.get().ended_membership === null) return;
  if (state === 'writable' || state === 'recovery') {
    await attempt(context, KEEP_TLS, () => context.replication.keepTls(null));
  }
  if (context.redis.view().follows === null) return;
  const row = { notice: 'redis_follow', otherwise: say('Redis still follows the former main:') };
  await attempt(context, row, () => context.redis.stopFollowing());
}

/**
 * On main: makes sure that main's own logins exist in its PostgreSQL. Main uses them for its own database, and to follow the
 * next main after a change.
 */
async function ensureOwnRoles({ replication, nodeFile }: TickContext): Promise<void> {
  const { cluster_database: superuser, membership } = nodeFile.get();
  // Read node.json here, not earlier. This server may have renewed its logins a moment ago. An older copy of node.json would
  // still contain the old login, and the calls below would unlock it.
  // Equivalent mutant (ConditionalExpression 1): The round has just found a membership.
  if (membership !== null) await replication.ensureReplicatorRole(membership.replication);
  if (superuser !== null) await replication.ensureClusterRole(superuser);
}

/**
 * Sets main as the source of WAL in PostgreSQL, if `attachToMain` has attached this server to main. After a role change,
 * this server is not attached any more. Then this function does nothing until `attachToMain` has attached it to the new
 * main.
 */
async function ensureSource(context: TickContext): Promise<void> {
  const { membership, join_script: script } = context.nodeFile.get();
  if (script !== null && !script.finished) {
    // The old data may stream too, so `settleClone` ends this script.
    if (script.clone_again !== undefined) return;
    // The panel may have been away when the join script reported its end. If this server receives WAL, the script has ended.
    // But before the script, it may still follow the main of a disbanded cluster.
    const { positions } = context.memory;
    if (!receiverStreams(positions) || !isFedByMain(positions?.receiver ?? null, membership)) return;
    // A receiver that asks for removed WAL streams for a moment too.
    if (isWalRemoved(context.memory)) return;
    await context.nodeFile.update((file) => {
      if (file.join_script === null || file.membership === null) return file;
      return withScriptFinished(isRejoinScript(script) ? file : withMainsAccounts(file, context.clock.nowMs()));
    });
    return;
  }
  await restoreSource(context);
}

async function attempt(
  context: TickContext,
  { notice, otherwise }: Pick<ServerUpkeep, 'notice' | 'otherwise'>,
  attempted: () => Promise<void>,
): Promise<void> {
  try {
    await attempted();
    context.memory.standingFaults.delete(notice);
  } catch (error) {
    if (!(error instanceof Fault)) context.log.error({ assertion: notice, ...errorFields(error) }, otherwise.sentence);
    if (isOutage(context, error)) context.memory.standingFaults.delete(notice);
    else context.memory.standingFaults.set(notice, inTurn(otherwise, messageOf(error)));
  }
}

/**
 * Returns whether a check failed only because PostgreSQL or Redis does not run. The page says that already, so it must not
 * say it again for each check.
 */
export function isOutage({ database, redis }: Pick<TickContext, 'database' | 'redis'>, error: unknown): boolean {
  if (!(error instanceof Fault)) return false;
  const { state } = database.view();
  if (error.code === 'DATABASE_DOWN') return state === 'down' || state === 'starting';
  return error.code === 'REDIS_DOWN' && redis.view().state === 'down';
}
