/** Records the facts by which a main's stop of its sales is judged (docs/safety.md#cut-off). No panel may read them. */
import { isCutOff } from '@proxpanel/cluster/copy-wait/cut-off-facts';
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { configuredRole, otherPeers } from '@proxpanel/cluster/state/membership';
import { Fault } from '@proxpanel/contracts/fault';
import { isWorking } from '../check-fence.ts';
import type { PanelProcess } from '../panel/panel-process.ts';
import { streamsFrom } from '../truth.ts';
import { membershipOf, storedMembershipOf } from '../world/read-membership.ts';
import { GATEWAY, ROUTER, unreachedSinceMs } from '../world/surroundings.ts';
import { serverOf, type Panel, type Server, type World } from '../world/world.ts';
import { heardOf } from './heard.ts';
import { forgetSuccessors, watchSuccessors, type Answer } from './watch-successors.ts';

/** Of one panel process. Times are the world's. A time named `…SinceMs` is Infinity while its condition does not hold. */
export interface Uplink {
  /** Whether this main must stop selling if it is cut off: it has witnesses and a successor, and no admin has overridden it. */
  isGuarded: Answer;
  guardedSinceMs: number;
  unguardedSinceMs: number;
  /** Its panel works, and takes writes. */
  servesSinceMs: number;
  /** The read-only guard refuses the sales. */
  refusesSinceMs: number;
  /** No witness is within reach. */
  isolatedSinceMs: number;
  /** A witness is within reach, and no message is lost. */
  connectedSinceMs: number;
  /** A member's WAL connection lives. */
  streamsSinceMs: number;
  streamedMs: number;
  /** When WAL last got through to a member. */
  walMs: number;
  /** When a member last had a higher term, another main or an operation under way. */
  rivalMs: number;
  /** `isSure`: the panel has accepted "Sell anyway". Otherwise an admin has begun something that may override the stop. */
  override: { atMs: number; readonly isSure: boolean; isRunning: boolean } | null;
  /** The last stop, until main sells again. `backMs`: the earliest moment at which one of its reasons may have ended. */
  stop: { readonly sinceMs: number; backMs: number } | null;
}

const UPLINKS = new WeakMap<PanelProcess, Uplink>();

export function uplinkOf(process: PanelProcess): Uplink {
  return UPLINKS.getOrInsertComputed(process, () => ({
    isGuarded: 'no',
    guardedSinceMs: Infinity,
    unguardedSinceMs: Infinity,
    servesSinceMs: Infinity,
    refusesSinceMs: Infinity,
    isolatedSinceMs: Infinity,
    connectedSinceMs: Infinity,
    streamsSinceMs: Infinity,
    streamedMs: -Infinity,
    walMs: -Infinity,
    rivalMs: -Infinity,
    override: null,
    stop: null,
  }));
}

/** Returns the membership of a main that has members and makes the isolation checks, and otherwise null. */
export function checkingMainOf({ config }: World, server: Server, { context }: Panel): Membership | null {
  if (config.isolation === undefined || context.arbiter.configured) return null;
  const membership = storedMembershipOf(server);
  if (membership?.is_active !== true || configuredRole(membership) !== 'main') return null;
  return otherPeers(membership).length === 0 ? null : membership;
}

export function watchUplink(world: World, server: Server, panel: Panel): void {
  const { nowMs } = world.time;
  const { context, process } = panel;
  const uplink = uplinkOf(process);
  const since = (sinceMs: number, holds: boolean): number => (holds ? Math.min(sinceMs, nowMs) : Infinity);
  const membership = checkingMainOf(world, server, panel);
  const refuses = isCutOff(context);
  const serves = isWorking(world, server) && server.postgres.state === 'writable' && context.roles.view().writesAllowed;
  uplink.refusesSinceMs = since(uplink.refusesSinceMs, refuses);
  uplink.servesSinceMs = since(uplink.servesSinceMs, serves);
  if (membership === null) {
    forgetSuccessors(server);
    uplink.isGuarded = 'no';
    uplink.stop = null;
  } else {
    const members = otherPeers(membership).map(({ node_id: nodeId }) => serverOf(world, nodeId));
    const streaming = members.filter((member) => streamsFrom(member, server));
    const hasWitness = [GATEWAY, ROUTER].some((witness) => unreachedSinceMs(world, server, witness) === null);
    uplink.isolatedSinceMs = since(uplink.isolatedSinceMs, !hasWitness);
    uplink.connectedSinceMs = since(uplink.connectedSinceMs, hasWitness && world.network.lossRate === 0);
    uplink.streamsSinceMs = since(uplink.streamsSinceMs, streaming.length > 0);
    if (streaming.length > 0) uplink.streamedMs = nowMs;
    if (streaming.some(({ receivesNothing }) => !receivesNothing)) uplink.walMs = nowMs;
    if (members.some((member) => isRival(member, membership))) uplink.rivalMs = nowMs;
    watchOverride(world, panel, members);
    const hasSuccessor = watchSuccessors(world, server, { panel, membership, hasNetwork: hasWitness && !refuses });
    uplink.isGuarded = isGuarded(uplink, membership, hasSuccessor);
  }
  uplink.guardedSinceMs = since(uplink.guardedSinceMs, uplink.isGuarded === 'yes');
  uplink.unguardedSinceMs = since(uplink.unguardedSinceMs, uplink.isGuarded === 'no');
}

function isGuarded({ override }: Uplink, { witnesses = [] }: Membership, hasSuccessor: Answer): Answer {
  if (witnesses.length === 0 || hasSuccessor === 'no') return 'no';
  return override === null ? hasSuccessor : 'unsure';
}

function isRival(member: Server, { term, node_id: mainId }: Membership): boolean {
  const its = membershipOf(member);
  if (its === null) return false;
  const isBusy = member.panel?.context.lock.running() != null;
  return isBusy || its.term > term || (its.term === term && its.main_node_id !== mainId);
}

/** The override ends when a member answers. */
function watchOverride({ time }: World, { context, process }: Panel, members: readonly Server[]): void {
  const uplink = uplinkOf(process);
  const { override } = uplink;
  if (override === null) return;
  // The choice of main goes on after its request was answered.
  if (override.isRunning || (!override.isSure && context.lock.running() !== null)) override.atMs = time.nowMs;
  if (members.some(({ id }) => heardOf(process, id).repliedMs > override.atMs)) uplink.override = null;
}

/** Called when a panel has accepted "Sell anyway". */
export function noteSellAnyway({ time }: World, { panel }: Server): void {
  if (panel !== null) uplinkOf(panel.process).override = { atMs: time.nowMs, isSure: true, isRunning: false };
}

/** Runs another request of an admin that overrides a stop. One that the panel refuses overrides nothing. */
export async function mayOverride({ time }: World, { panel }: Server, work: () => Promise<unknown>): Promise<void> {
  if (panel === null) return;
  const uplink = uplinkOf(panel.process);
  const before = uplink.override;
  const override = { atMs: time.nowMs, isSure: false, isRunning: true };
  uplink.override = override;
  try {
    await work();
  } catch (error) {
    if (uplink.override === override && error instanceof Fault && error.code === 'BLOCKED') uplink.override = before;
    throw error;
  } finally {
    Object.assign(override, { atMs: time.nowMs, isRunning: false });
  }
}
