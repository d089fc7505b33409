/** Runs one seed: a world, its faults, and then a time without faults in which the cluster must recover. */
import { otherPeers } from '@proxpanel/cluster/state/membership';
import { checkNoStrayList } from './check-going-back.ts';
import { checkWriters, describeWorld, isSettled } from './invariants.ts';
import { awaitsCopy, continueLifecycle } from './world/lifecycle.ts';
import { membershipOf, nodeIdOf } from './world/read-membership.ts';
import { startPanel } from './panel/start-panel.ts';
import { LARGE_DISK_BYTES } from './postgres/wal-disk.ts';
import { choose, disbandIfUnknown, isMain, isToldToLeave, leave, mainOf, remove, settleAll } from './world/admin.ts';
import { createWorld } from './world/create-world.ts';
import { place } from './schedule/fault.ts';
import { ARBITER } from './world/network.ts';
import { makeSchedule, type Schedule } from './schedule/make-schedule.ts';
import type { ScenarioName } from './schedule/scenarios.ts';
import { boot, wake } from './world/power.ts';
import { compare, needsRepair, repair } from './world/repair.ts';
import { strike } from './world/strike.ts';
import { fixSurroundings } from './world/surroundings.ts';
import { serverOf, type Server, type Trace, type World } from './world/world.ts';

/** How long the cluster may take after the last fault, beside its waits for the end of a lease. */
const SETTLE_LIMIT_MS = 120_000;
/** If only an admin can tell who is main, the admin does so after this time. */
const ADMIN_WAITS_MS = 45_000;
/** A repair needs some seconds. Only after this time the admin tries again. */
const ADMIN_REPEATS_MS = 15_000;
const COMPARES_BEFORE_MS = 2_000;
const LIFECYCLE_REPEATS_MS = 5_000;
const LOOK_MS = 1_000;
const SETTLED_LOOKS = 3;

export interface RunResult {
  readonly violation: string | null;
  /** How long the simulated world lived. */
  readonly lastedMs: number;
}

interface RunOptions {
  readonly trace?: Trace;
  /** A situation in which the faults are chosen. null: any. */
  readonly scenario?: ScenarioName | null;
  /** Only the faults with these places in the schedule happen. null: all of them. */
  readonly only?: readonly number[] | null;
}

/** Runs the schedule of a seed. The same seed always gives the same run. */
export function simulate(seed: number, { trace = () => undefined, ...options }: RunOptions = {}): Promise<RunResult> {
  return runSchedule(seed, scheduleOf(seed, options), trace);
}

export function scheduleOf(seed: number, { scenario = null, only = null }: RunOptions): Schedule {
  const schedule = makeSchedule(seed, scenario);
  return { ...schedule, faults: schedule.faults.filter((_, index) => only?.includes(index) ?? true) };
}

/** @param seed decides the delays of messages and calls. */
export async function runSchedule(seed: number, schedule: Schedule, trace: Trace): Promise<RunResult> {
  const world = await runFaults(seed, schedule, trace);
  const { brokenPlaces = [] } = schedule;
  if (brokenPlaces.length > 0) await goOnWithout(world, brokenPlaces);
  makePeace(world, []);
  let looks = 0;
  await runUntilWell(world, 'the cluster is not well', (sinceMs) => {
    looks = isSettled(world) ? looks + 1 : 0;
    if (looks === 0) intervene(world, sinceMs, ADMIN_WAITS_MS);
    return looks === SETTLED_LOOKS;
  });
  checkNoStrayList(world);
  return { violation: world.violation, lastedMs: world.time.nowMs };
}

/** Where no server takes writes, an admin has a way, also while a server or the arbiter stays away (docs/safety.md#standings). */
async function goOnWithout(world: World, places: readonly number[]): Promise<void> {
  makePeace(world, places);
  await runUntilWell(world, 'no server takes writes', (sinceMs) => {
    if (sinceMs < world.config.leaseTtlMs) return false;
    const main = mainOf(world);
    if (main?.panel?.context.roles.view().writesAllowed === true) return true;
    if (main === undefined) intervene(world, sinceMs, ADMIN_REPEATS_MS);
    return world.servers.every(
      (server) => server.isBroken || membershipOf(server)?.is_active !== true || awaitsCopy(server),
    );
  });
}

/** Asks `isWell` once a second, with the time since this call. */
async function runUntilWell(world: World, otherwise: string, isWell: (sinceMs: number) => boolean): Promise<void> {
  const { time, config, arbiter } = world;
  const beganMs = time.nowMs;
  // The panels cannot make PostgreSQL's own promotion or checkpoint faster.
  let promotingMs = 0;
  // Not even an admin can promote a server before its promise has ended (docs/safety.md#durability).
  let promisedMs = 0;
  while (world.violation === null) {
    await runUntil(world, time.nowMs + LOOK_MS);
    const sinceMs = time.nowMs - beganMs;
    if (isWell(sinceMs)) return;
    if (world.servers.some(({ postgres }) => postgres.isPromoting || postgres.checkpointer.isBusy))
      promotingMs += LOOK_MS;
    if (time.nowMs < world.promisesEndMs && mainOf(world) === undefined) promisedMs += LOOK_MS;
    if (
      sinceMs - promisedMs <=
      SETTLE_LIMIT_MS +
        2 * config.leaseTtlMs +
        (arbiter?.current.longestTtlMs ?? 0) +
        Math.min(promotingMs, SETTLE_LIMIT_MS)
    )
      continue;
    world.violation ??= `${String(sinceMs / 1_000)} s after the last fault ${otherwise}: ${describeWorld(world).join(' ')}`;
  }
}

/** Creates a world, and lets the faults of this schedule happen in it. */
export async function runFaults(seed: number, schedule: Schedule, trace: Trace): Promise<World> {
  const world = createWorld(seed, schedule.config, trace);
  world.strike = (fault) => strike(world, fault);
  for (const { atMs, fault } of schedule.faults) world.time.after(atMs, () => strike(world, fault));
  if (schedule.faults.some(({ fault }) => fault.kind === 'arbiter_added')) awaitArbiter(world);
  await runUntil(world, schedule.peaceMs);
  return world;
}

/** The promises of an arbiter hold once every panel uses it, and main has its lease. */
function awaitArbiter(world: World): void {
  const { servers, etcd, time } = world;
  const isUsed = servers.every(({ panel }) => panel?.context.arbiter.configured === true);
  if (isUsed && etcd.view.main !== null && isSettled(world)) world.arbiter = etcd;
  else time.after(LOOK_MS, () => awaitArbiter(world));
}

async function runUntil(world: World, untilMs: number): Promise<void> {
  await world.time.runUntil(untilMs, () => {
    checkWriters(world);
    return world.violation !== null;
  });
}

/** Ends all faults. The `broken` places end their work, and do not start again. */
function makePeace(world: World, broken: readonly number[]): void {
  if (world.violation !== null) return;
  const except = broken.length === 0 ? '' : `, but ${broken.map(place).join(' and ')} cannot be started`;
  world.trace(world.time.nowMs, 'world', `peace: everything is fixed${except}`);
  world.disturbedMs = world.time.nowMs;
  world.network.fixAll();
  fixSurroundings(world);
  world.network.lossRate = 0;
  for (const { postgres } of world.servers) {
    // An admin has run the command that the page shows.
    postgres.connectionLimit = 'enough';
    postgres.resumeReplay();
    postgres.goOnArchiving();
    postgres.isDiskFull = false;
    postgres.noRoom = null;
    postgres.walDisk.sizeBytes = LARGE_DISK_BYTES;
  }
  const { arbiter } = world;
  if (arbiter !== null) {
    arbiter.isBroken = broken.includes(ARBITER);
    if (arbiter.isBroken) arbiter.isUp = false;
    else if (!arbiter.isUp) arbiter.start();
  }
  for (const server of world.servers) {
    server.isBroken = broken.includes(server.id);
    if (server.isBroken) {
      strike(world, { kind: 'power_cut', node: server.id, forMs: 0 });
      continue;
    }
    Object.assign(server, {
      version: '1.0.0',
      receivesNothing: false,
      diskHangsUntilMs: 0,
      isDiskFull: false,
      trap: null,
      callTrap: null,
      saleTrap: null,
    });
    boot(world, server);
    wake(world, server);
    server.panel?.process.goOn();
    server.postgres.start();
    server.redis.state = 'up';
    startPanel(world, server);
  }
}

/** A server that left while main was away told its admin to remove it on main. */
function removeDepartedMembers(world: World, main: Server): void {
  const membership = membershipOf(main);
  if (membership === null) return;
  for (const { node_id: id } of otherPeers(membership)) {
    const its = membershipOf(serverOf(world, id));
    if (its?.is_active !== true || its.node_id !== id) remove(world, id);
  }
}

/** Does what an admin would do now: ends a hold, has servers repaired, and chooses a main if no server can. */
function intervene(world: World, sinceMs: number, waitsMs: number): void {
  settleAll(world);
  const isBeforeAct = (sinceMs + COMPARES_BEFORE_MS) % ADMIN_REPEATS_MS < LOOK_MS;
  if (isBeforeAct && world.config.isAdminCareful) for (const server of world.servers) compare(world, server);
  if (sinceMs % LIFECYCLE_REPEATS_MS < LOOK_MS) continueLifecycle(world);
  if (sinceMs % ADMIN_REPEATS_MS >= LOOK_MS) return;
  const main = mainOf(world);
  if (main !== undefined) {
    removeDepartedMembers(world, main);
    disbandIfUnknown(world, main);
    for (const server of world.servers) {
      if (isToldToLeave(server)) leave(world, server);
      else if (needsRepair(server)) repair(world, server);
    }
    return;
  }
  if (sinceMs < waitsMs) return;
  const candidates = world.servers.filter(
    (server) => server.panel !== null && server.postgres.process === 'up' && membershipOf(server)?.is_active === true,
  );
  const termOf = (server: (typeof candidates)[number]): number => membershipOf(server)?.term ?? 0;
  // Of two servers with the same data, a main that waits is chosen: its page offers that.
  candidates.sort(
    (left, right) =>
      termOf(right) - termOf(left) ||
      right.postgres.end.lsn - left.postgres.end.lsn ||
      Number(isMain(right)) - Number(isMain(left)),
  );
  // If a page refuses, the admin tries the next server.
  const best = candidates[Math.floor((sinceMs - waitsMs) / (2 * ADMIN_REPEATS_MS)) % candidates.length];
  if (best === undefined) return;
  const listed = world.arbiter?.isUp === true ? world.arbiter.view.memberNodeIds : [];
  if (listed.length === 0 || listed.includes(nodeIdOf(best))) choose(world, best);
  else leave(world, best);
}
