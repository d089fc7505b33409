/**
 * Checks each server that becomes main (docs/safety.md#becoming-main). This check reads the databases of all servers at once. No
 * real server can do that.
 */
import { standingOf } from '@proxpanel/cluster/state/membership';
import { checkGoingBack } from './check-going-back.ts';
import { checkAllWal } from './check-room.ts';
import { exemptUnheard } from './exempt-unheard.ts';
import { hasRecord, type WalRecord } from './postgres/wal.ts';
import { ADMIN } from './world/admin.ts';
import { membershipOf, nodeIdOf } from './world/read-membership.ts';
import { FENCE_LIMIT_MS, GUARD_PERIOD_MS } from './world/guard.ts';
import { isExempt, type Server, undisturbedSinceMs, type World, walTimeoutMs } from './world/world.ts';

/** Probes, renewals and answers may be late, and main may write for a moment after it was last heard. */
const SLACK_MS = 4_000;
/** A main that has not written for so long takes no writes. */
const PAUSE_MS = 500;
const LONG_PROMOTION_MS = 1_000;
/** So long a panel may need to notice that PostgreSQL takes writes, and to shut it. */
const SHUT_AGAIN_MS = 1_000;
/** A panel reads once a second whether its replay is paused. */
const PAUSE_IS_SEEN_MS = 4_000;

/** @param last the last record that the server got as a standby, or that it had written itself before it was started anew. */
export function checkPromotion(world: World, server: Server, last: WalRecord): void {
  if (membershipOf(server)?.is_active !== true) return;
  const { violation, time } = world;
  // This promotion may have begun with a lease that has ended since. Its guard stops the writes a moment later.
  const isLong = time.nowMs - server.postgres.promotionBeganMs > LONG_PROMOTION_MS;
  if (isLong && world.arbiter !== null && world.arbiter.view.main?.nodeId !== nodeIdOf(server)) {
    server.exemptUntilMs = time.nowMs + GUARD_PERIOD_MS + FENCE_LIMIT_MS;
  }
  if (wasSupersededMeanwhile(world, server)) server.exemptUntilMs = time.nowMs + SHUT_AGAIN_MS;
  if (world.arbiter === null) exemptUnheard(world, server);
  const operation = server.panel?.context.memory.operation;
  if (operation?.actor === ADMIN && operation.kind !== 'switchover') endChoice(world);
  // The admin may have begun to promote two servers. Each of these promotions may lose rows.
  if (operation?.kind === 'emergency_promotion' && operation.state === 'running') world.protectedRecord = null;
  if (operation?.goes_back === true && operation.state === 'running' && operation.to_node_id === nodeIdOf(server)) {
    checkGoingBack(world, server, operation, last);
    // Main's acknowledged writes are in a list now.
    world.protectedRecord = null;
  }
  if (violation !== null || world.choices > 0 || isExempt(world, server)) return;
  const { protectedRecord } = world;
  if (protectedRecord !== null && !hasRecord(last, protectedRecord)) {
    world.violation = `${server.name} becomes main without the acknowledged write at ${String(protectedRecord.lsn)}.`;
    return;
  }
  const kind = operation?.kind;
  if (kind === 'automatic_failover') {
    checkFreshness(world, server, last);
    // Somebody who pauses the replay wants to read old rows, and a promotion would end that (docs/safety.md#replay).
    if (server.postgres.promotionBeganMs - server.postgres.pausedMs > PAUSE_IS_SEEN_MS) {
      world.violation ??= `${server.name} makes itself main, although somebody has paused its replay.`;
    }
  }
  if (kind === 'automatic_failover' || kind === 'switchover') checkAllWal(world, server, last);
  if (kind === 'resume_main') checkOthersHoldLess(world, server, last);
}

/** The main that an admin has chosen takes writes. From now on, no server may lose them. */
function endChoice(world: World): void {
  if (world.choices === 0) return;
  world.choices = 0;
  world.protectedRecord = null;
}

/** Another server may have become main since pg_promote began. If the panel cancels it too late, it shuts this one again. */
function wasSupersededMeanwhile({ time }: World, server: Server): boolean {
  const membership = membershipOf(server);
  if (server.promotedInTerm !== null && (membership?.term ?? 0) > server.promotedInTerm) return true;
  const fence = membership?.fence ?? null;
  const beganMs = server.machine.wallMs() - (time.nowMs - server.postgres.promotionBeganMs);
  return fence !== null && Date.parse(fence.at) >= beganMs;
}

/** No server makes itself main after it has missed main's writes for longer than the settings allow. */
function checkFreshness(world: World, server: Server, last: WalRecord): void {
  const { config, arbiter, servers } = world;
  const { max_failover_lag_seconds: limit, probe_interval_ms: probeMs } = config.settings;
  // Without an arbiter, a cut link looks like a dead main (docs/safety.md#two-servers-alone).
  if (limit === 'no_limit' || arbiter === null) return;
  // What a secondary wrote after somebody had promoted it by hand is no write of main.
  const isByHand = (each: Server): boolean =>
    each.isPromotedByHand || membershipOf(each)?.unproved?.took_writes === true;
  // A server that has left the cluster may write too. These are no writes of main either.
  const isOnItsOwn = (each: Server): boolean =>
    membershipOf(each)?.is_active !== true && each.postgres.end.timeline !== last.timeline;
  const lawful = servers.filter((each) => !isByHand(each) && !isOnItsOwn(each));
  // Main reports no position while its panel is restarted. So a server that was away does not know of these writes.
  const untold = server.disturbedMs > last.writtenMs ? world.restartWrites : new Set<WalRecord>();
  const missedMs = Math.max(0, ...lawful.map(({ postgres }) => missingMs(postgres.end, last, untold)));
  const allowedMs = limit * 1_000 + walTimeoutMs(config) + probeMs + config.leaseTtlMs + SLACK_MS;
  if (missedMs <= allowedMs) return;
  world.violation ??= `${server.name} makes itself main, and had missed main's writes for ${String(missedMs)} ms.`;
}

/** Returns for how long a main wrote what is missing after `last`, without the records of `untold`. */
function missingMs(end: WalRecord, last: WalRecord, untold: ReadonlySet<WalRecord>): number {
  if (end === last || !hasRecord(end, last)) return 0;
  let totalMs = 0;
  for (let at = end; at.before !== null && at.before !== last; at = at.before) {
    // Clients write ten times a second. So in a longer pause, main took no writes.
    if (!untold.has(at)) totalMs += Math.min(at.writtenMs - at.before.writtenMs, PAUSE_MS);
  }
  return totalMs;
}

/**
 * A main whose machine was started anew does not go on without WAL that another server still has. This is checked only if nothing
 * went wrong since its panel began: only then it must have heard the others.
 */
function checkOthersHoldLess(world: World, server: Server, last: WalRecord): void {
  const startedMs = server.panel?.startedMs ?? Infinity;
  if (world.network.lossRate > 0) return;
  const holder = world.servers.find((other) => {
    if (other.panel?.process.state !== 'running' || !world.network.isConnected(server.id, other.id)) return false;
    if (other.machine.state !== 'running' || undisturbedSinceMs(world, server, other) >= startedMs) return false;
    const membership = membershipOf(other);
    const isCopy = other !== server && membership !== null && standingOf(membership) === 'following';
    return (
      isCopy &&
      other.postgres.state === 'recovery' &&
      // Only replayed records count, and main waits 10 s for a replay.
      other.postgres.pausedAt === null &&
      other.postgres.end !== last &&
      hasRecord(other.postgres.end, last) &&
      hasLastPromotion(other, server)
    );
  });
  if (holder === undefined) return;
  world.violation ??= `${server.name} goes on as main without WAL that ${holder.name} has.`;
}

/** Without the row of main's last promotion, a secondary cannot show that its newest WAL is main's (docs/safety.md#returned-main). */
function hasLastPromotion({ postgres }: Server, main: Server): boolean {
  const last = membershipOf(main)?.promotions.at(-1);
  return last === undefined || postgres.end.tables.promotions.some((row) => row.promotion_id === last.promotion_id);
}
