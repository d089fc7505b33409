/** Extends main's lease while its panel restarts, and restores its length afterwards (docs/safety.md#planned-restart). */
import { leaseMarginMs } from '@proxpanel/failover/decision/lease';
import { errorFields } from '@proxpanel/contracts/defect';
import { isInForce } from '@proxpanel/contracts/cluster/role-change';
import type { LeaseContext } from './context.ts';
import { policyOf } from '../observing/observe-for-decision.ts';
import type { Membership } from '../ports/node-file.ts';
import { changeMembership } from '../state/change-membership.ts';
import { configuredRole, requireMembership } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { withLeaseReplaced } from '../state/who-may-write.ts';
import { extendGuardDeadline, renewLease } from './hold-lease.ts';

type Lease = NonNullable<LeaseContext['memory']['lease']>;

/** A restart under a hold may be an update, which takes about 30 s. */
const HELD_RESTART_MS = 120_000;
/** Without a hold, the panel may never come back. Then a failover waits this long. */
const PLAIN_RESTART_MS = 25_000;
/** A host that shuts down signals all containers at once. PostgreSQL gets this time to show it. */
const CONTAINERS_STOP_MS = 1_000;

/**
 * Extends the lease. Called when this panel was told to end; not called after a crash. Does nothing if this server has no
 * lease. Also does nothing in the middle of its promotion, or if its database is in recovery: then another server may need
 * the lease.
 *
 * If the lease cannot be extended, only logs the reason, so that the panel can end. In that case the lease ends after its
 * usual time, and the guard (a small process beside PostgreSQL) makes the database read-only.
 *
 * @param isSystemStopping true if the machine is known to reboot or power off.
 */
export async function extendLeaseForRestart(context: LeaseContext, isSystemStopping: boolean): Promise<void> {
  const { membership } = context.nodeFile.get();
  // Equivalent mutant (ConditionalExpression 3): A server without a membership is not main.
  if (membership === null || configuredRole(membership) !== 'main') return;
  if (isInForce(membership.hold, context.clock.nowMs())) {
    // A busy database may seem to be down.
    if (context.database.view().state === 'recovery') return;
    await stopRestoring(context);
    await extendLease(context);
    return;
  }
  if (context.memory.lease === null) return;
  const reason = isSystemStopping ? 'The machine shuts down.' : await whyNotWithoutHold(context, membership);
  if (reason !== null) {
    context.log.info({ reason }, 'not extending the lease for this shutdown or restart');
    return;
  }
  await stopRestoring(context);
  if ((context.memory.lease?.ttlMs ?? Infinity) < PLAIN_RESTART_MS) await extendLease(context, PLAIN_RESTART_MS);
}

/** Returns why a longer lease would delay a needed failover, or risk more rows than the admin allows. null: it would not. */
async function whyNotWithoutHold(context: LeaseContext, membership: Membership): Promise<string | null> {
  const { memory, own, clock, database, nodeFile } = context;
  const { durability, maxFailoverLagMs, leaseTtlMs } = policyOf(context, membership);
  // Main writes no position meanwhile, so a secondary that is cut off cannot know what it misses (docs/safety.md#fresh).
  if (durability === 'async' && PLAIN_RESTART_MS - leaseTtlMs > (maxFailoverLagMs ?? Infinity)) {
    return 'A failover could lose more than max_failover_lag_seconds.';
  }
  // A container does not see its host's systemd.
  if (own.installation.installed_by === 'docker') await clock.sleep(CONTAINERS_STOP_MS, context.ending);
  if ((await database.look()).state !== 'writable') return 'PostgreSQL takes no writes.';
  if (memory.guardAlive === false) return 'The guard does not run.';
  return nodeFile.lastWriteFailed?.() === true ? 'node.json cannot be written.' : null;
}

/** A restore that ended after the extension would leave the guard with a deadline beyond the lease. */
async function stopRestoring({ memory }: LeaseContext): Promise<void> {
  memory.isRestarting = true;
  await Promise.allSettled(memory.leaseRestores);
}

/**
 * Extends the lease, with or without a hold. The command-line tool calls this on main when the tool ends, because main's
 * panel then needs some time to start. Returns false if the lease was not extended.
 */
export async function extendLease(context: LeaseContext, lengthMs = HELD_RESTART_MS): Promise<boolean> {
  const { lease } = context.memory;
  if (lease === null || lease.lost) return false;
  try {
    const ttlMs = Math.max(lengthMs, lease.ttlMs);
    const deadlineMs = await replaceLease(context, lease, ttlMs);
    if (deadlineMs === null) return false;
    await extendGuardDeadline(context, deadlineMs);
    context.log.info({ ttl_ms: ttlMs }, 'extended the lease for the restart');
    return true;
  } catch (error) {
    context.log.warn(errorFields(error), 'the lease could not be extended for the restart');
    return false;
  }
}

/** After the restart, sets the lease back to its usual length, so that the other servers notice the next crash in time. */
export async function restoreLeaseLength(context: LeaseContext): Promise<void> {
  const { memory } = context;
  const ttlMs = restoredLengthMs(context);
  if (ttlMs === null || memory.isRestarting) return;
  const restore = shortenLease(context, ttlMs).finally(() => memory.leaseRestores.delete(restore));
  memory.leaseRestores.add(restore);
  await restore;
}

/** Returns the length that the lease should get back. null: it is not extended, although it may be configured as long. */
function restoredLengthMs({ memory, own }: LeaseContext): number | null {
  const lengthMs = memory.lease?.ttlMs;
  const configuredMs = [own.leaseTtlMs, memory.arbiter.view?.main?.ttlMs ?? own.leaseTtlMs];
  if ((lengthMs !== HELD_RESTART_MS && lengthMs !== PLAIN_RESTART_MS) || configuredMs.includes(lengthMs)) return null;
  // Equivalent mutant (EqualityOperator 1): No configured length equals the lease's here.
  return configuredMs.find((ttlMs) => ttlMs < lengthMs) ?? null;
}

async function shortenLease(context: LeaseContext, ttlMs: number): Promise<void> {
  await renewLease(context);
  const { lease } = context.memory;
  if (lease === null || lease.lost || restoredLengthMs(context) !== ttlMs) return;
  const deadlineMs = lease.renewedMs + ttlMs - leaseMarginMs(ttlMs);
  // The lease was not renewed a moment ago, so this deadline would end main's writes. Wait for the next renewal.
  if (deadlineMs <= bootMs(context)) return;
  // First shorten the time for writes, here and at the guard. If this panel dies now, the guard must not count on the long lease.
  const short = { ...lease, ttlMs };
  context.memory.lease = short;
  // If PostgreSQL does not run, the panel cannot reach the guard, and no client writes.
  if (!context.database.view().refused) await extendGuardDeadline(context, deadlineMs);
  await replaceLease(context, short, ttlMs);
}

/** Returns the new deadline for writes (boot clock, ms), or null when this server no longer holds the lease. */
async function replaceLease(context: LeaseContext, lease: Lease, ttlMs: number): Promise<number | null> {
  const { cluster_id: clusterId } = requireMembership(context.nodeFile.get());
  const result = await context.arbiter.replaceLease(clusterId, lease.leaseId, ttlMs);
  if (!result.taken) {
    context.log.warn({ reason: result.sentence }, 'the lease was not replaced');
    return null;
  }
  const { leaseId, startedMs, ttlMs: grantedMs } = result;
  context.memory.lease = { ...lease, leaseId, ttlMs: grantedMs, renewedMs: startedMs };
  await changeMembership(context, (now) => withLeaseReplaced(now, leaseId, lease.term));
  return startedMs + grantedMs - leaseMarginMs(grantedMs);
}
