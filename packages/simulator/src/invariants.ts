/** What must always be true, whatever happens (docs/safety.md). */
import { configuredRole, mainPeer, otherPeers, standingOf } from '@proxpanel/cluster/state/membership';
import { readVerdict } from '@proxpanel/cluster/status/status-verdict';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { owesSwitchover } from './check-placement.ts';
import { secretWaitsUntilMs } from './exempt-unheard.ts';
import { isMain } from './world/admin.ts';
import { awaitsCopy } from './world/lifecycle.ts';
import { isInEndedCluster, membershipOf, nodeIdOf } from './world/read-membership.ts';
import { takesWrites } from './postgres/traffic.ts';
import { hasRecord } from './postgres/wal.ts';
import { isUnreachable } from './world/surroundings.ts';
import { isExempt, serverOf, undisturbedSinceMs, type Server, type World } from './world/world.ts';

/**
 * A probe that was lost before the link worked again (3 s), one whose answer is late (3 s), the pauses after them, and the time
 * until the writes are shut if the disk hangs.
 */
const SPLIT_IS_SEEN_MS = 10_000;
/** The panel shuts a PostgreSQL that somebody has promoted by hand. */
const SHUT_BY_PANEL_MS = 3_000;

/**
 * Two servers never take writes at the same time. Without an arbiter, nobody can promise that while servers take over by themselves
 * (docs/safety.md#two-servers-alone).
 */
export function checkWriters(world: World): void {
  const { arbiter, servers, config } = world;
  for (const server of servers) {
    if (!server.isPromotedByHand) continue;
    const isShut = server.postgres.state === 'recovery' && !server.postgres.isPromoting;
    // An operation may wait for this disk, and nothing shuts a PostgreSQL that an operation is promoting.
    const mayBeBusy = world.time.nowMs < server.diskHangsUntilMs;
    const isSeen = !mayBeBusy && world.time.nowMs - wellSinceMs(world, server) > SHUT_BY_PANEL_MS;
    if (isShut || isSeen) server.isPromotedByHand = false;
  }
  if (servers.filter(takesWrites).length < 2) return;
  const members = membersThatWrite(world);
  const [one, other] = members.filter((server) => members.some((second) => haveHeard(world, server, second)));
  if (one !== undefined && other !== undefined) {
    world.violation ??= `${one.name} and ${other.name} hear each other, and both go on taking writes.`;
  }
  if (arbiter === null && config.settings.auto_failover) return;
  // An admin has let a server write without a lease. So the arbiter cannot keep another one from writing (docs/safety.md#arbiter-away).
  const writers = members.filter((server) => !isExempt(world, server) && !writesWithoutLease(world, server));
  if (writers.length < 2) return;
  world.violation ??= `${writers.map(({ name }) => name).join(' and ')} take writes at the same time.`;
}

function writesWithoutLease({ arbiter }: World, server: Server): boolean {
  return (arbiter?.isUp === true || server.isChosenBesideArbiter) && membershipOf(server)?.arbiter_override != null;
}

/**
 * Returns whether nothing has kept these two servers from hearing each other for some time. Then nothing allows that both take
 * writes, whatever an admin has said (docs/safety.md#two-servers-alone).
 */
function haveHeard(world: World, one: Server, other: Server): boolean {
  const { time, network } = world;
  if (one === other || network.lossRate > 0 || !network.isConnected(one.id, other.id)) return false;
  if (isUnreachable(world, one) || isUnreachable(world, other)) return false;
  const secretsMs = Math.max(secretWaitsUntilMs(one, other), secretWaitsUntilMs(other, one));
  return time.nowMs - Math.max(wellSinceMs(world, one), wellSinceMs(world, other), secretsMs) > SPLIT_IS_SEEN_MS;
}

/**
 * Returns since when the panel of this server has run beside the present PostgreSQL, and nothing has disturbed it. For one TTL after
 * its start, a panel may find a promotion that it has to finish.
 */
function wellSinceMs(world: World, server: Server): number {
  const { panel, postgres } = server;
  const answers = postgres.state === 'writable' || postgres.state === 'recovery';
  if (server.machine.state !== 'running' || panel?.process.state !== 'running' || !answers || postgres.isPromoting)
    return Infinity;
  const panelMs = panel.startedMs + world.config.leaseTtlMs;
  return Math.max(undisturbedSinceMs(world, server), panelMs, postgres.promotedMs, postgres.upSinceMs);
}

/** Without those that have left the cluster: each of them is a panel of its own. */
function membersThatWrite({ servers, arbiter }: World): readonly Server[] {
  const writers = servers.filter(
    (server) => takesWrites(server) && membershipOf(server)?.is_active === true && !awaitsCopy(server),
  );
  // The arbiter forgets a server before main removes it, so this server has no lease any more (docs/safety.md#leavers).
  // But after the last removal, the arbiter forgets the whole cluster. An admin can then make the removed server main there.
  const counts = (server: Server): boolean => arbiter !== null && !server.isChosenUnchecked;
  return writers.filter(
    (server) => counts(server) || !writers.some((other) => other !== server && hasRemoved(other, server)),
  );
}

/** A removed server may not have heard of that yet, and main counts it no more. */
function hasRemoved(main: Server, server: Server): boolean {
  const membership = membershipOf(main);
  if (membership?.removed_nodes.some(({ node_id: id }) => id === nodeIdOf(server)) === true) return true;
  return (
    membership !== null && isMain(main) && !otherPeers(membership).some(({ node_id: id }) => id === nodeIdOf(server))
  );
}

/** Returns whether one main takes writes, and every other member follows it. */
export function isSettled(world: World): boolean {
  const writers = membersThatWrite(world);
  const main = writers.find(isMain);
  if (main?.panel == null) return false;
  const { context } = main.panel;
  if (context.roles.view().gateShutBy !== null || context.lock.running() !== null) return false;
  if (writers.length > 1 || owesSwitchover(main)) return false;
  const membership = membershipOf(main);
  if (membership === null) return false;
  const others = otherPeers(membership).map(({ node_id: id }) => serverOf(world, id));
  if (!others.every((server) => follows(server, main)) || !world.servers.every(hasRightRedis)) return false;
  // A removed server may not have heard of that yet.
  const members = [main, ...others].filter((server) => membershipOf(server) !== null);
  return members.every((server) => hasEnded(server) && saysTheTruth(server));
}

/** Redis of a secondary follows main's, and no other Redis follows anybody (docs/safety.md#redis). */
function hasRightRedis(server: Server): boolean {
  const { follows: source, hasUsers } = server.redis;
  const membership = membershipOf(server);
  // A disbanding ends no replication.
  if (membership === null) return source === null || isInEndedCluster(server);
  if (isMain(server)) return source === null && hasUsers;
  // A server that leaves, or was removed and has not heard of that yet, needs no copy of main's Redis.
  return !membership.is_active || server.postgres.receiver === null || source === mainPeer(membership)?.address;
}

/** Every operation ends, also if a panel was killed in the middle of it. */
function hasEnded({ panel, disk }: Server): boolean {
  if (panel === null || panel.context.lock.running() !== null) return false;
  return [...disk.operations.values()].every((text) => (JSON.parse(text) as Operation).state !== 'running');
}

/** What no verdict may say while one main takes writes, and every other member follows it (docs/verdict.md). */
const UNTRUE: ReadonlySet<string> = new Set([
  ...['split_brain', 'diverged_here', 'promoted_outside', 'fenced', 'not_compared', 'demoted_by_admin'],
  ...['main_lost_counting', 'main_lost_blocked', 'main_lost_by_hand', 'main_lost_arbiter', 'main_waiting'],
  ...['database_down', 'copy_down', 'no_wal', 'no_candidate_diverged', 'switching', 'taking_over'],
]);

function saysTheTruth({ panel }: Server): boolean {
  if (panel === null) return false;
  const { code, also } = readVerdict(panel.context);
  return [code, ...also.map((other) => other.code)].every((said) => !UNTRUE.has(said));
}

function follows(server: Server, main: Server): boolean {
  const membership = membershipOf(server);
  // A removed server may not have heard of its removal yet.
  if (configuredRole(membership) !== 'secondary' || membership === null) return membership === null;
  const isCopy = hasRecord(main.postgres.end, server.postgres.end);
  return (
    isCopy &&
    !membership.awaits_copy &&
    standingOf(membership) === 'following' &&
    server.postgres.receiver?.fromNodeId === main.id
  );
}

export function describeWorld({ servers, arbiter }: World): readonly string[] {
  const lease = arbiter?.view.main ?? null;
  const held =
    lease === null
      ? 'Nobody has the lease.'
      : `Server ${String(serverOf({ servers }, lease.nodeId).id)} has the lease.`;
  return [...servers.map(describeServer), ...(arbiter === null ? [] : [held])];
}

function describeServer(server: Server): string {
  const { name, machine, postgres, panel } = server;
  if (machine.state !== 'running') return `${name} is ${machine.state}`;
  const membership = membershipOf(server);
  const role = `${configuredRole(membership)} of term ${String(membership?.term)}`;
  const standing = membership === null ? '' : `, ${standingOf(membership)}`;
  const sentence = panel?.context.memory.decision?.sentence ?? '';
  const running = hasEnded(server) ? '' : ' An operation has not ended.';
  const redis = hasRightRedis(server) ? '' : ` Its Redis follows ${server.redis.follows ?? 'nobody'}.`;
  const waits =
    isMain(server) && owesSwitchover(server)
      ? ` It owes a switchover: ${panel?.context.memory.placement.waiting?.sentence ?? ''}`
      : '';
  const verdict = panel === null ? '' : ` Its verdict: ${readVerdict(panel.context).code}.`;
  return `${name} is ${role}, ${postgres.state}${standing}. ${sentence}${running}${redis}${verdict}${waits}`;
}
