/** What an admin does in the simulated world: real calls of the panel's operations, also at the worst moment. */
import { disbandCluster } from '@proxpanel/cluster/membership/disband-cluster';
import { leaveCluster } from '@proxpanel/cluster/membership/leave-cluster';
import { changeSettings } from '@proxpanel/cluster/membership/change-settings';
import { removeNode } from '@proxpanel/cluster/membership/remove-node';
import { installUpdate as installOnAll } from '@proxpanel/cluster/peers/install-update';
import { claimMain } from '@proxpanel/cluster/promotion/claim-main';
import { demoteMain, endDemotion } from '@proxpanel/cluster/promotion/demote-main';
import { promoteSecondary } from '@proxpanel/cluster/promotion/fail-over';
import { evaluateOwnPromotion } from '@proxpanel/cluster/promotion/evaluate-promotion';
import { acknowledgeFailover, endHold, setHold } from '@proxpanel/cluster/promotion/set-hold';
import { isShutTwin } from '@proxpanel/cluster/state/change-membership';
import { configuredRole, otherPeers } from '@proxpanel/cluster/state/membership';
import { readVerdict } from '@proxpanel/cluster/status/status-verdict';
import { switchOver } from '@proxpanel/cluster/switchover/switch-over';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { takesWrites } from '../postgres/traffic.ts';
import { mayOverride } from '../sales/watch-uplink.ts';
import { membershipOf, nodeIdOf } from './read-membership.ts';
import { serverOf, type Server, type World } from './world.ts';

/** Stands in each operation that an admin has begun. */
export const ADMIN = 'admin';

export function isMain(server: Server): boolean {
  return configuredRole(membershipOf(server)) === 'main';
}

/** Returns the main that takes writes. */
export function mainOf({ servers }: World): Server | undefined {
  return servers.find((server) => isMain(server) && takesWrites(server));
}

/** Asks the panel of this server. A refusal is no fault of the product, and ends nothing. */
export function ask(
  world: World,
  { panel, name }: Server,
  what: string,
  work: (context: ClusterContext) => Promise<unknown>,
): void {
  panel?.process.after(1, () => {
    work(panel.context).catch((error: unknown) => {
      if (!(error instanceof Fault)) world.violation ??= `${what} on ${name} ends with a defect: ${messageOf(error)}`;
      world.trace(world.time.nowMs, name, `refuses "${what}": ${messageOf(error)}`);
    });
  });
}

export function makeMain(world: World, nodeId: number): void {
  const main = mainOf(world);
  if (main === undefined || main.id === nodeId) return;
  const candidate = serverOf(world, nodeId);
  ask(world, main, 'a switchover', (context) =>
    switchOver(context, { mode: 'switchover', node_id: nodeIdOf(candidate), confirm: candidate.name }, ADMIN),
  );
}

/** All panels install the update. Main gives its role away before that, so it begins later. */
export function installUpdate(world: World): void {
  const main = mainOf(world);
  if (main !== undefined) ask(world, main, 'an update', (context) => installOnAll(context, main.version));
}

export function remove(world: World, nodeId: number): void {
  const main = mainOf(world);
  if (main === undefined || nodeIdOf(main) === nodeId) return;
  ask(world, main, 'a removal', (context) => removeNode(context, nodeId, ADMIN));
}

export function demote(world: World, forMs: number): void {
  const main = mainOf(world);
  if (main === undefined) return;
  ask(world, main, 'a demotion', (context) => demoteMain(context, { confirm: main.name }, ADMIN));
  world.time.after(forMs, () => ask(world, main, 'the end of a demotion', endDemotion));
}

/** The others had removed this server just before it became main. So the admin ends its cluster, and goes on with the others. */
export function disbandIfUnknown(world: World, main: Server): void {
  const known = (server: Server): readonly number[] => {
    const membership = membershipOf(server);
    return membership === null ? [] : otherPeers(membership).map(({ node_id: id }) => id);
  };
  const members = world.servers.filter(
    (other) => known(main).includes(nodeIdOf(other)) && membershipOf(other) !== null,
  );
  const isUnknown =
    members.length > 0 && members.every((other) => !known(other).includes(nodeIdOf(main)) && !isToldToLeave(other));
  if (isUnknown) ask(world, main, 'the end of its cluster', (context) => disbandCluster(context, ADMIN));
}

/** Returns whether the page of this member offers "Leave Cluster" as the next step. */
export function isToldToLeave(server: Server): boolean {
  if (server.panel === null || membershipOf(server)?.is_active !== true) return false;
  return readVerdict(server.panel.context).act?.code === 'leave';
}

export function leave(world: World, server: Server): void {
  ask(world, server, 'leaving the cluster', (context) => leaveCluster(context, false));
}

export function hold(world: World, server: Server, forMs: number): void {
  const until = new Date(server.machine.wallMs() + forMs).toISOString();
  ask(world, server, 'a hold', (context) => setHold(context, { until, reason: 'a trial' }, ADMIN));
}

/** From now on, writes may be lost if the admin says `async`. With `sync` they must not, as soon as main has agreed. */
export function setDurability(world: World, isSync: boolean): void {
  const main = mainOf(world);
  if (main === undefined) return;
  if (!isSync) world.isLossAllowed = true;
  ask(world, main, 'a change of settings', async (context) => {
    await changeSettings(context, { durability: isSync ? 'sync' : 'async' }, ADMIN);
    world.isLossAllowed = !isSync || world.arbiter === null;
    world.protectedRecord = null;
  });
}

/** The admin decides that this server is main. What only others have is then lost, or waits for a repair. */
export function choose(world: World, server: Server): void {
  sayThatOthersAreOff(world, server);
  const membership = membershipOf(server);
  // Of two mains that shut each other, too, the page offers "I am the only main" (docs/safety.md#terms).
  if (isMain(server) || (membership !== null && isShutTwin(membership))) {
    ask(world, server, 'the choice of main', (context) =>
      mayOverride(world, server, () => countChoice(world, claimMain(context, { confirm: server.name }, ADMIN))),
    );
    return;
  }
  ask(world, server, 'an emergency promotion', async (context) => {
    server.askedToPromote = server.panel;
    try {
      await countChoice(world, promoteWithName(context, world.arbiter?.isUp === false));
    } finally {
      server.askedToPromote = null;
    }
  });
}

/** A choice that the panel refuses changes nothing, and so allows no loss. */
async function countChoice(world: World, choice: Promise<unknown>): Promise<void> {
  world.choices += 1;
  try {
    await choice;
  } catch (error) {
    world.choices = Math.max(0, world.choices - 1);
    throw error;
  }
}

/**
 * Without an arbiter, only the admin can tell whether a main that is not heard is off. The admin types its name, and may be wrong
 * (docs/safety.md#two-servers-alone).
 */
function sayThatOthersAreOff({ arbiter, servers }: World, chosen: Server): void {
  // An arbiter without data is no help either: main of a new cluster has no lease and no guard yet.
  // A main that has removed its last secondary has no lease either. An older state of the arbiter does not change that.
  const isArbiterNoHelp = arbiter?.view.term === null || servers.some((other) => isAloneAfterRemoval(other, chosen));
  chosen.isChosenUnchecked ||= arbiter?.isUp === false || isArbiterNoHelp;
  chosen.isChosenBesideArbiter = arbiter?.isUp === true && !isArbiterNoHelp;
  if (chosen.isChosenBesideArbiter) return;
  for (const other of servers) {
    if (arbiter?.isUp === true && other.guard.isAlive()) continue;
    // It takes writes, or something makes it main just now. Or it was main, and its panel will roll a change back.
    const isBusy = other.panel?.context.lock.running() != null;
    const canWrite = other.postgres.state === 'writable' || other.postgres.isPromoting;
    const isOn = canWrite || other.isChosen || isBusy || isMain(other);
    if (other !== chosen && isOn) other.saidToBeOff = other.postgres.incarnation;
  }
  chosen.isChosen = true;
}

function isAloneAfterRemoval(main: Server, removed: Server): boolean {
  const membership = membershipOf(main);
  if (membership === null || otherPeers(membership).length > 0) return false;
  return membership.removed_nodes.some(({ node_id: id }) => id === nodeIdOf(removed));
}

/** The servers may change while the admin types. Then the page asks for another name. */
const NAMES_TYPED = 3;

/** The page says which name the admin has to type: that of main, or that of a server with a warning. */
async function promoteWithName(
  context: ClusterContext,
  withoutArbiter: boolean,
  namesLeft = NAMES_TYPED,
): Promise<unknown> {
  const confirm = evaluateOwnPromotion(context).confirmName ?? '';
  try {
    return await promoteSecondary(context, { mode: 'emergency', confirm, without_arbiter: withoutArbiter }, ADMIN);
  } catch (error) {
    if (!(error instanceof Fault) || error.code !== 'CONFIRMATION_NEEDED' || namesLeft === 0) throw error;
    return promoteWithName(context, withoutArbiter, namesLeft - 1);
  }
}

/** Ends what only people can end: a hold, and the wait after an automatic failover. */
export function settleAll(world: World): void {
  for (const server of world.servers) {
    const membership = membershipOf(server);
    if (membership?.is_active !== true) continue;
    if (membership.last_failover?.acknowledged === false) {
      ask(world, server, 'the word of an admin', (context) => acknowledgeFailover(context, ADMIN));
    }
    if (membership.hold !== null && Date.parse(membership.hold.until) > server.machine.wallMs()) {
      ask(world, server, 'the end of a hold', (context) => endHold(context, ADMIN));
    }
  }
}
