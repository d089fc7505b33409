/** Records the facts by which a panel's answers to sales are judged (docs/safety.md#alone). */
import type { Membership } from '@proxpanel/cluster/ports/node-file';
import { otherPeers } from '@proxpanel/cluster/state/membership';
import { hasValidLease, isWorking } from '../check-fence.ts';
import { openSenders, type Sender } from '../postgres/senders.ts';
import { hasRecord, type WalRecord } from '../postgres/wal.ts';
import { membershipOf } from '../world/read-membership.ts';
import { serverOf, type Panel, type Server, type World } from '../world/world.ts';
import { catchUpMs, SAMPLING_MS } from './margins.ts';
import { mayAwaitNetwork } from './network-sign.ts';
import { tillOf, type Sale, type Till } from './sale.ts';
import { uplinkOf, watchUplink } from './watch-uplink.ts';

// From docs/safety.md. Not the product's constants, which a mutant may change.
const STALL_LIMIT_MS = 5_000;
const WAIT_LIMIT_MS = 20_000;
/** A secondary that is further behind has not caught up: 3 s, and a margin. */
const FAR_BEHIND_MS = 3_500;
/** WAL needs two rounds of traffic. */
const KEEPS_UP_MS = 200;

/** null: this server is in no cluster, or `durability` is `sync`. */
export function asyncMembershipOf(server: Server): Membership | null {
  const membership = membershipOf(server);
  return membership?.is_active === true && membership.settings.durability === 'async' ? membership : null;
}

/** Called in each round of traffic, and when a sale begins or ends its wait. */
export function watchTill(world: World, server: Server, panel: Panel): void {
  const { nowMs } = world.time;
  const { postgres, machine } = server;
  watchUplink(world, server, panel);
  const till = tillOf(panel.process);
  const { refusesSinceMs } = uplinkOf(panel.process);
  const membership = asyncMembershipOf(server);
  const since = (sinceMs: number, holds: boolean): number => (holds ? Math.min(sinceMs, nowMs) : Infinity);
  const isAwake = machine.state === 'running' && panel.process.state === 'running';
  const counted = membership === null ? [] : countedSenders(world, server, membership);
  const flushLsn = counted.length === 0 ? null : Math.max(...counted.map((sender) => sender.flushLsn));
  if (flushLsn !== null && flushLsn > (till.flushLsn ?? -Infinity)) till.progressMs = nowMs;
  till.flushLsn = flushLsn;
  const isWithin = (ageMs: number): boolean => flushLsn !== null && hasAllUpTo(postgres.end, flushLsn, nowMs - ageMs);
  const isMainWell = membership !== null && refusesSinceMs === Infinity && isWell(world, server, panel, membership);
  const keepsUp = isAwake && postgres.state === 'writable' && isWithin(KEEPS_UP_MS);
  till.awakeSinceMs = since(till.awakeSinceMs, isAwake);
  till.wellSinceMs = since(till.wellSinceMs, isMainWell);
  till.stoppedSinceMs = since(till.stoppedSinceMs, postgres.state !== 'writable');
  till.roleGoneSinceMs = since(till.roleGoneSinceMs, postgres.state !== 'writable' && !mayRollBack(server));
  till.unfollowedSinceMs = since(till.unfollowedSinceMs, postgres.standbys.size === 0);
  till.keepsUpSinceMs = since(till.keepsUpSinceMs, keepsUp);
  const stoppedMs = Math.max(refusesSinceMs, till.awakeSinceMs);
  if (nowMs - Math.min(till.keepsUpSinceMs, stoppedMs) > catchUpMs(world)) till.mayBeAlone = false;
  if (till.mustBeAlone && (!isMainWell || isWithin(FAR_BEHIND_MS))) till.mustBeAlone = false;
  const [oldest] = till.waiting;
  const mustGiveUp = oldest !== undefined && givesUp(till, oldest, nowMs) && !mayAwaitNetwork(world, panel, oldest);
  const isDue = oldest !== undefined && (keepsUp || till.mustBeAlone || mustGiveUp);
  till.dueSinceMs = since(till.dueSinceMs, isDue);
  for (const sale of till.waiting) {
    sale.mayGiveUp ||= givesUp(till, sale, nowMs + SAMPLING_MS);
    if (membership === null) continue;
    sale.isCopied ||= keepersOf(world, membership, counted).some((each) => hasRecord(each.postgres.end, sale.record));
    sale.hasMetSwitchover ||= handsOverAllWal(server, panel, membership);
  }
}

function givesUp({ flushLsn, progressMs }: Till, { sinceMs }: Sale, nowMs: number): boolean {
  return (
    flushLsn === null || nowMs - Math.max(sinceMs, progressMs) >= STALL_LIMIT_MS || nowMs - sinceMs >= WAIT_LIMIT_MS
  );
}

/** Returns whether a standby at `flushLsn` has every record that was written until `untilMs`. */
function hasAllUpTo(end: WalRecord, flushLsn: number, untilMs: number): boolean {
  for (let at: WalRecord | null = end; at !== null && at.lsn > flushLsn; at = at.before) {
    if (at.writtenMs <= untilMs) return false;
  }
  return true;
}

function isManual({ placement }: Membership, nodeId: number): boolean {
  return placement?.manual_only_node_ids.includes(nodeId) === true;
}

/** A member that only an admin may promote counts only while no other one streams. */
function countedSenders(world: World, server: Server, membership: Membership): Sender[] {
  const senders = openSenders(world, server);
  if (senders.length === 0) return senders;
  const peers = otherPeers(membership);
  const members = senders.filter(({ nodeId }) => peers.some((peer) => peer.node_id === nodeId));
  const automatic = members.filter(({ nodeId }) => !isManual(membership, nodeId));
  return automatic.length > 0 ? automatic : members;
}

/** Returns the servers on whose disks a copy counts. */
function keepersOf(world: World, membership: Membership, counted: readonly Sender[]): Server[] {
  const { handover, main_node_id: mainId } = membership;
  const nextMainId = handover?.side === 'main' ? handover.candidate_node_id : mainId;
  const isAnyEnough = counted.every(({ nodeId }) => isManual(membership, nodeId));
  return otherPeers(membership)
    .filter(({ node_id: nodeId }) => isAnyEnough || nodeId === nextMainId || !isManual(membership, nodeId))
    .map(({ node_id: nodeId }) => serverOf(world, nodeId));
}

function isWell(world: World, server: Server, { context }: Panel, membership: Membership): boolean {
  if (server.postgres.state !== 'writable' || server.postgres.noRoom !== null || !isWorking(world, server))
    return false;
  if (membership.main_node_id !== membership.node_id || membership.fence !== null) return false;
  if (context.roles.view().gateShutBy !== null) return false;
  return !context.arbiter.configured || (hasValidLease(world, server, membership) && server.guard.isAlive());
}

function mayRollBack(server: Server): boolean {
  const handover = membershipOf(server)?.handover;
  return handover?.side === 'main' && handover.way !== 'dead' && handover.state !== 'granted';
}

/** Not so in going back, with a dead database, or on a full disk. */
function handsOverAllWal({ noRoomSinceMs }: Server, { context }: Panel, { handover }: Membership): boolean {
  if (handover?.side !== 'main' || handover.way === 'dead') return false;
  return noRoomSinceMs === 0 && context.memory.operation?.goes_back !== true;
}
