/**
 * Lists the nodes of the cluster for the page, as this server sees them. Reads them from the database, or from node.json if
 * the database cannot be read.
 */
import type { ClusterNodeRow, StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { OwnReplication } from '@proxpanel/contracts/cluster/own-replication';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import { inFields, inTurn, say, type Phrase, type Sentence } from '@proxpanel/contracts/messages/say';
import type { StatusContext } from './context.ts';
import { commandsOfMember } from '../ports/host-commands.ts';
import { evaluateNode } from '../heartbeat/evaluate-nodes.ts';
import { configuredRole, peerById, slotNameOf, standingOf } from '../state/membership.ts';
import { reasonOf } from '../state/change-membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { ownReplication } from '../observing/own-replication.ts';
import { isAttaching } from '../peers/settling.ts';
import { hasHttps } from '../state/own-https.ts';
import { lastHeardAtMs, lastSignOfLifeAtMs } from '../state/peer-contact.ts';
import type { ProbeMemory } from '../state/context.ts';
import {
  lagSeenByMain,
  ownLag,
  receiverStreams,
  senderOf,
  unknownLag,
  cloneOf,
  type Lag,
} from '../observing/observe-replication.ts';

export function readNodes(
  context: StatusContext,
  membership: Membership,
  rows: readonly ClusterNodeRow[],
): StatusNode[] {
  // Before the clone, the database of a joining server may contain the rows of another cluster. Do not show those servers.
  const ours = rows.filter((row) => peerById(membership, row.id)?.server_id === row.server_id);
  const byId = new Map(ours.map((row) => [row.id, row]));
  return membership.peers.map((peer) =>
    readNode(context, membership, byId.get(peer.node_id) ?? rowOfPeer(peer), byId.has(peer.node_id)),
  );
}

/** Returns a member's row as far as node.json knows it. Used when the database cannot be read. */
export function rowOfPeer(peer: Peer): ClusterNodeRow {
  return {
    id: peer.node_id,
    display_name: peer.display_name,
    role: peer.role,
    server_id: peer.server_id,
    status: peer.status,
    address: peer.address,
    api_url: peer.api_url,
    postgres_port: peer.postgres_port,
    redis_port: peer.redis_port,
    version: 'unknown',
    last_heartbeat_at: null,
    cpu_percent: null,
    memory_percent: null,
    disk_percent: null,
    subscriber_count: null,
    replication_lag_seconds: null,
    replication_lag_bytes: null,
    slot_name: peer.role === 'main' ? null : slotNameOf(peer.node_id),
    joined_at: new Date(0).toISOString(),
    removed_at: null,
  };
}

function readNode(context: StatusContext, membership: Membership, row: ClusterNodeRow, fromRow: boolean): StatusNode {
  const isSelf = row.id === membership.node_id;
  const isMain = row.id === membership.main_node_id;
  const probe = context.memory.probes.get(row.id);
  const lag = lagOf(context, membership, row);
  const health = healthOf(context, membership, row, isSelf, isMain);
  const own = isSelf ? ownFigures(context) : outdatedFigures(membership);
  const probedVersion = isSelf ? context.own.version : (probe?.reply?.version ?? row.version);
  return {
    ...row,
    ...own,
    role: isMain ? 'main' : 'secondary',
    version: fromRow && !isSelf && probe?.reply == null ? row.version : probedVersion,
    status: health.status,
    ...inFields('status_reason', health.reason),
    replication_lag_bytes: lag.bytes,
    replication_lag_seconds: lag.seconds,
    is_self: isSelf,
    is_main: isMain,
    takes_writes: takesWrites(context, membership, row.id),
    last_seen_at: lastSeen(context, row, isSelf),
    wal: walOf(context, membership, row),
    clone: cloneShown(context, membership, row, isSelf),
    remove: removable(context, membership, row),
    commands: isSelf ? context.own.commands : commandsOfMember(probe?.reply?.installation),
    has_https: isSelf ? hasHttps(context) : probe?.reply?.parity?.has_https,
    ...(isSelf ? ownReplication(context.memory) : toldReplication(context, row.id)),
  };
}

/** What a silent member said before may not be true any more. */
export function toldReplication({ memory }: StatusContext, nodeId: number): OwnReplication {
  const probe = memory.probes.get(nodeId);
  if (probe?.reply == null || probe.lastFailedAtMs !== null) return {};
  return {
    foreign_slots: probe.reply.foreign_slots,
    receiver_error: probe.reply.receiver_error,
    recovery_settings: probe.reply.recovery_settings,
  };
}

/** A server that does not follow main has only old rows about the others. */
function outdatedFigures(membership: Membership): Partial<StatusNode> {
  if (standingOf(membership) === 'following') return {};
  return { cpu_percent: null, memory_percent: null, disk_percent: null, subscriber_count: null };
}

function ownFigures(context: StatusContext): Partial<StatusNode> {
  const { cpuPercent, memoryPercent, diskPercent, subscriberCount } = context.memory.resources;
  return {
    cpu_percent: cpuPercent,
    memory_percent: memoryPercent,
    disk_percent: diskPercent,
    subscriber_count: subscriberCount,
  };
}

/**
 * Returns the status of a node and the reason for it. Main evaluates the other nodes by their heartbeats. A secondary evaluates
 * main by its own probes. For the other secondaries it repeats main's last status.
 */
function healthOf(
  context: StatusContext,
  membership: Membership,
  row: ClusterNodeRow,
  isSelf: boolean,
  isMain: boolean,
): Health {
  const weAreMain = configuredRole(membership) === 'main';
  if (isSelf) return ownHealth(context, membership);
  if (weAreMain) return evaluateNode(context, membership, row);
  if (!isMain) return { status: row.status, reason: say('Main reported this. Secondaries do not check each other.') };
  const probe = context.memory.probes.get(row.id);
  if (probe === undefined) return { status: row.status, reason: say('Not probed yet.') };
  if (probe.lastFailedAtMs === null) {
    // WAL that arrives now outranks the last probe.
    const state = receiverStreams(context.memory.positions) ? null : probe.reply?.database_state;
    if (state === 'down')
      return { status: 'offline', reason: say("Main's panel answers, but its PostgreSQL is down.") };
    if (state === 'starting') return { status: 'unreachable', reason: say("Main's PostgreSQL is starting.") };
    return { status: 'online', reason: say('Main answered the last probe.') };
  }
  const silentMs = context.clock.nowMs() - (lastHeardAtMs(context, row.id) ?? 0);
  const offline = silentMs >= membership.settings.offline_after_ms;
  return { status: offline ? 'offline' : 'unreachable', reason: probe.lastFailure ?? say('The last probe failed.') };
}

interface Health {
  readonly status: StatusNode['status'];
  readonly reason: Phrase;
}

function ownHealth(context: StatusContext, membership: Membership): Health {
  const database = context.database.view();
  const { state } = database;
  const script = context.nodeFile.get().join_script;
  if (membership.divergence !== null) return { status: 'diverged', reason: reasonOf(membership.divergence) };
  if (membership.fence !== null) return { status: 'fenced', reason: reasonOf(membership.fence) };
  if (membership.unproved !== null) return { status: 'fenced', reason: reasonOf(membership.unproved) };
  if (configuredRole(membership) === 'main') {
    if (state === 'writable') return { status: 'online', reason: say('This server is main.') };
    return { status: 'offline', reason: inTurn(say("This server's database:"), database) };
  }
  if (script !== null && !script.finished) {
    const begun = script.phases.length > 0;
    return begun
      ? { status: 'syncing', reason: say("The script copies main's database.") }
      : { status: 'joining', reason: say('Joined; run the script to copy main’s database.') };
  }
  if (receiverStreams(context.memory.positions)) return { status: 'online', reason: say('WAL flows from main.') };
  const silent = context.memory.probes.get(membership.main_node_id)?.lastFailedAtMs != null;
  // Say "late" and not "syncing": while main does not answer, nothing is copied.
  if (silent) return { status: 'late', reason: say('No WAL arrives, and main does not answer.') };
  return { status: 'syncing', reason: say('No WAL arrives from main now.') };
}

function lagOf(context: StatusContext, membership: Membership, row: ClusterNodeRow): Pick<Lag, 'bytes' | 'seconds'> {
  const { positions } = context.memory;
  if (row.id === membership.main_node_id) return unknownLag;
  if (configuredRole(membership) === 'main') return lagSeenByMain(context, positions, row.id);
  if (row.id === membership.node_id) return ownLag(context, positions);
  return { bytes: row.replication_lag_bytes, seconds: row.replication_lag_seconds };
}

function lastSeen(context: StatusContext, row: ClusterNodeRow, isSelf: boolean): string | null {
  if (isSelf) return new Date(context.clock.nowMs()).toISOString();
  // WAL that still flows must not hide a silent panel from the heartbeat's indicator.
  const heardAtMs = (receiverStreams(context.memory.positions) ? lastHeardAtMs : lastSignOfLifeAtMs)(context, row.id);
  // Only main hears the heartbeats of another secondary.
  const { membership } = context.nodeFile.get();
  const isOwnPath = membership?.main_node_id === row.id || configuredRole(membership) === 'main';
  if (heardAtMs === null) return row.last_heartbeat_at;
  const storedAtMs = isOwnPath || row.last_heartbeat_at === null ? 0 : Date.parse(row.last_heartbeat_at);
  return new Date(Math.max(heardAtMs, storedAtMs)).toISOString();
}

function walOf(context: StatusContext, membership: Membership, row: ClusterNodeRow): StatusNode['wal'] {
  const { positions } = context.memory;
  const nothing = { sent_lsn: null, replay_lsn: null, slot_active: null, measured_at: null };
  if (positions === null) return { ...nothing, state: 'unknown' };
  const measured = new Date(positions.atMs).toISOString();
  if (row.id === membership.main_node_id) return { ...nothing, state: 'source', measured_at: measured };
  if (row.id === membership.node_id && positions.inRecovery) {
    const replay = positions.replayLsn === null ? null : formatLsn(positions.replayLsn);
    const received = positions.receiveLsn === null ? null : formatLsn(positions.receiveLsn);
    const state = receiverStreams(positions) ? 'streaming' : 'unknown';
    return { state, sent_lsn: received, replay_lsn: replay, slot_active: null, measured_at: measured };
  }
  if (positions.inRecovery) return { ...nothing, state: 'unknown', measured_at: measured };
  const slot = positions.slots.find((candidate) => candidate.name === (row.slot_name ?? slotNameOf(row.id)));
  const sender = senderOf(positions, row.id);
  return {
    state: senderState(sender?.state),
    sent_lsn: sender?.sentLsn == null ? null : formatLsn(sender.sentLsn),
    replay_lsn: sender?.replayLsn == null ? null : formatLsn(sender.replayLsn),
    slot_active: slot?.active ?? null,
    measured_at: measured,
  };
}

function senderState(state: string | undefined): StatusNode['wal']['state'] {
  if (state === 'streaming' || state === 'catchup' || state === 'backup') return state;
  return 'none';
}

function cloneShown(
  context: StatusContext,
  membership: Membership,
  row: ClusterNodeRow,
  isSelf: boolean,
): StatusNode['clone'] {
  if (isSelf && configuredRole(membership) === 'secondary') return context.memory.cloneOfThisServer;
  return cloneOf(context.memory.positions, peerById(membership, row.id), membership);
}

function removable(context: StatusContext, membership: Membership, row: ClusterNodeRow): StatusNode['remove'] {
  const no = (code: string, why: Sentence) => ({ allowed: false, reasons: [{ code, ...why }] });
  if (row.id === membership.main_node_id)
    return no('is_main', say('Main cannot be removed; promote another server first, or disband the cluster.'));
  if (configuredRole(membership) !== 'main') return no('not_main', say('Nodes are removed on the main server.'));
  const state = context.database.view().state;
  if (state !== 'writable') return no('database_down', say('The database cannot be written now.'));
  return { allowed: true, reasons: [] };
}

/**
 * Says whether this server takes writes now. null: not known, because it does not answer.
 *
 * Main takes writes if its panel allows them. A secondary whose writes should be stopped takes writes as long as its
 * PostgreSQL is writable: somebody has promoted it by hand, or the panel could not stop its writes.
 */
export function takesWrites(context: StatusContext, membership: Membership, nodeId: number): boolean | null {
  const isMain = nodeId === membership.main_node_id;
  if (nodeId === membership.node_id) {
    const isOpen = isMain ? context.roles.view().writesAllowed : standingOf(membership) !== 'following';
    return isOpen && context.database.view().state === 'writable';
  }
  const reply = lastReply(context, nodeId);
  if (reply === null || (reply.term < membership.term && isAttaching(context, membership, nodeId))) return null;
  const { effective_role: role, gate_open: isGateOpen, database_state: state, standing } = reply;
  return state === 'writable' && (isMain ? role === 'main' && isGateOpen : standing !== 'following');
}

/** If the last probe failed, the reply before it is too old. */
function lastReply({ memory }: StatusContext, nodeId: number): ProbeMemory['reply'] {
  const probe = memory.probes.get(nodeId);
  return probe === undefined || probe.lastFailedAtMs !== null ? null : probe.reply;
}
