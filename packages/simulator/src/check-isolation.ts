/** Checks that a server which begins an automatic failover is not the one that is cut off (docs/safety.md#isolation). */
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { isMain } from './world/admin.ts';
import { GATEWAY, isUnreachable, ROUTER, unreachedSinceMs } from './world/surroundings.ts';
import { serverOf, undisturbedSinceMs, type Server, type World } from './world/world.ts';

/** An answer may be this old when the failover begins. */
const ANSWER_COUNTS_MS = 10_500;
/** Longer than the product's limit by one round, so that the panel must have noticed it. */
const LONG_OUTAGE_MS = 20_000;
/** Main's WAL sender ends after 10 s, and then the other path is asked. */
const OTHER_PATH_IS_ASKED_MS = 16_000;

/** Once a server has got an arbiter, the lease decides instead. */
function makesChecks({ panel }: Server, { config }: World): boolean {
  return config.isolation !== undefined && panel?.context.arbiter.configured === false;
}

function hadWitnesses({ witnesses = [] }: Membership, server: Server, world: World): boolean {
  return makesChecks(server, world) && witnesses.length > 0;
}

export function reachesNoWitness(membership: Membership, server: Server, world: World): boolean {
  const times = [GATEWAY, ROUTER].map((witness) => unreachedSinceMs(world, server, witness) ?? Infinity);
  return hadWitnesses(membership, server, world) && world.time.nowMs - Math.max(...times) > ANSWER_COUNTS_MS;
}

export function hasJustReturned(membership: Membership, server: Server, world: World): boolean {
  const outage = world.surroundings.outages.get(server.id);
  if (outage === undefined || !hadWitnesses(membership, server, world)) return false;
  // A panel that hung or slept may have missed the outage.
  if (outage.untilMs - outage.sinceMs < LONG_OUTAGE_MS || server.disturbedMs >= outage.sinceMs) return false;
  const backMs = world.time.nowMs - outage.untilMs;
  return backMs >= 0 && backMs < 0.99 * membership.settings.failover_after_ms;
}

export function isMainOnOtherPath(membership: Membership, server: Server, world: World): boolean {
  const { config, surroundings } = world;
  const main = serverOf(world, membership.main_node_id);
  const isKnown = membership.member_urls?.[membership.main_node_id] !== undefined;
  if (config.isolation?.hasOtherPath !== true || !isKnown) return false;
  return mainServes(membership, server, world) && surroundings.otherPath.isSteady(server.id, main.id);
}

export function isCalledByMain(membership: Membership, server: Server, world: World): boolean {
  const main = serverOf(world, membership.main_node_id);
  const isCalled =
    isUnreachable(world, main) && !isUnreachable(world, server) && world.network.isSteady(server.id, main.id);
  // A shorter time may pass between two reports, if a message is late.
  return (
    isCalled && membership.settings.failover_after_ms > OTHER_PATH_IS_ASKED_MS && mainServes(membership, server, world)
  );
}

function mainServes(membership: Membership, server: Server, world: World): boolean {
  const { config, network, time } = world;
  const main = serverOf(world, membership.main_node_id);
  if (config.settings.durability === 'sync') return false;
  const isWell =
    [server, main].every((each) => makesChecks(each, world)) &&
    isMain(main) &&
    main.machine.state === 'running' &&
    main.panel?.process.state === 'running' &&
    main.postgres.state === 'writable' &&
    main.panel.context.nodeFile.get().membership?.secret === membership.secret &&
    [GATEWAY, ROUTER].some((witness) => unreachedSinceMs(world, main, witness) === null);
  const isCalm =
    network.lossRate === 0 && time.nowMs - undisturbedSinceMs(world, server, main) > OTHER_PATH_IS_ASKED_MS;
  return isWell && isCalm;
}
