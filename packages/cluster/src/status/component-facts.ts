/** Collects the facts about each server's parts for the conditions. Reads only memory and node.json. */
import { certificateAge } from '@proxpanel/contracts/health/certificate-age';
import { dropSlotCommand, panelCommand, radiusCommands, sqlCommand } from '@proxpanel/contracts/messages/host-commands';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { ComponentFacts, NodeFacts } from '@proxpanel/failover/health/component-facts';
import { whyReplayStopped } from '@proxpanel/failover/replication/replay';
import { withoutCommand } from '@proxpanel/contracts/messages/say';
import { loweredProblem } from '../observing/lowered-settings.ts';
import { replayRemedy } from '../observing/replay-remedy.ts';
import { freeForWal } from '../observing/watch-disks.ts';
import { textOrderProblem } from '../parity/watch-text-order.ts';
import { fenceFaultOf } from '../peers/fence-database.ts';
import type { Membership } from '../ports/node-file.ts';
import { readRadiusStatus } from '../radius/read-radius.ts';
import { sayReleased } from '../replication/release-slots.ts';
import { configuredRole, otherPeers, slotNameOf } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { nodeIdsWithoutNewestSecret } from '../state/shared-values.ts';
import type { StatusContext } from './context.ts';
import { hasRepeatedDefect } from './defects.ts';
import { loweredSettings, safeRestartCommand } from './pending-restart.ts';
import { readIndicators } from './status-indicators.ts';
import { readNodes } from './status-nodes.ts';
import { readParity } from './status-parity.ts';
import { readPaths } from './status-paths.ts';
import { readPromote } from './status-promote.ts';
import { nameOf } from './verdict-copies.ts';
import { placementFacts } from './status-placement.ts';
import { damageOf } from '../observing/damage.ts';
import { cloneFailureOf } from '../replication/settle-clone.ts';

const LOOPBACKS: readonly string[] = ['localhost', '127.0.0.1', '::1', '[::1]'];
/** If few programs write, there are pauses between the waiting commits. The condition must outlast such a pause. */
const HELD_COMMITS_MS = 60_000;

/** The parts of the status from which conditions follow. */
export type Evidence = Pick<ClusterStatus, 'nodes' | 'paths' | 'indicators' | 'parity' | 'radius'>;

export function readEvidence(context: StatusContext): Evidence {
  const { membership } = context.nodeFile.get();
  // After a disbanding, the old members are in node.json until they leave.
  const isMember = membership?.is_active === true;
  const nodes = isMember
    ? readNodes(context, membership, context.memory.nodeRows).map((node) => withDatabase(context, node))
    : [];
  return {
    nodes,
    paths: isMember ? readPaths(context, membership) : [],
    indicators: readIndicators(context, nodes),
    parity: readParity(context, nodes),
    radius: readRadiusStatus(context),
  };
}

function withDatabase(context: StatusContext, node: StatusNode): StatusNode {
  const probe = context.memory.probes.get(node.id);
  const told = probe?.lastFailedAtMs === null ? probe.reply?.database_state : undefined;
  const state = node.is_self ? context.database.view().state : told;
  return { ...node, damage: damageOf(context, node.id), database_state: state };
}

export function readComponentFacts(
  context: StatusContext,
  { nodes, radius = [], ...evidence }: Evidence,
): ComponentFacts {
  const { memory, own } = context;
  const { membership, damage, join_script: script } = context.nodeFile.get();
  const isArbiterExposed =
    nodes.length > 0 && context.arbiter.configured && own.arbiterHosts.some((host) => !LOOPBACKS.includes(host));
  return {
    ...evidence,
    ...mainsFacts(context, membership),
    lateSince: new Date(context.clock.nowMs() - (membership?.settings.late_after_ms ?? 0)).toISOString(),
    nodes: membership === null ? [] : nodes.map((node) => nodeFacts(context, membership, node)),
    radius: radius.map((server) => {
      const host = nodes.find(({ id }) => id === server.node_id)?.commands ?? own.commands;
      const [turnOn, replay] = [panelCommand(host, 'radius --on'), panelCommand(host, 'radius-replay')];
      return { ...server, commands: { ...radiusCommands(host), turnOn, replay } };
    }),
    orphans: orphanFacts(context),
    ownDamage: damage,
    cloneFailure: cloneFailureOf(script, context.clock.nowMs()),
    disks: memory.disks,
    freeForWalBytes: freeForWal(memory),
    failedTasks: memory.standingFaults,
    hasRepeatedDefect: hasRepeatedDefect(memory.defects, context.clock),
    fenceFault: fenceFaultOf(context),
    heartbeatFailure: memory.lastHeartbeatFailure,
    failedHooks: memory.failedHooks,
    placement: placementFacts(context, membership),
    failingChannels: memory.failingChannels,
    heartbeatUrl: memory.heartbeatUrl,
    unknownTimeZone: memory.unknownTimeZone,
    pendingRestart: memory.pendingRestart.map(({ name }) => name),
    replacedProgram: memory.isProgramReplaced ? { command: safeRestartCommand(context) } : null,
    loweredSettings: loweredProblem(own.commands, loweredSettings(context)),
    textOrder: textOrderProblem(context),
    promoteCommand: membership === null ? null : promoteCommand(context, membership),
    https: httpsFacts(context),
    arbiterGap: isArbiterExposed ? own.arbiterGap : null,
  };
}

function orphanFacts({ memory: { orphans }, own }: StatusContext): ComponentFacts['orphans'] {
  const pids = orphans.join(' ');
  return pids === '' ? null : { pids, command: `${own.commands.in_postgres}kill -KILL ${pids}` };
}

function httpsFacts({ memory: { https }, clock }: StatusContext): ComponentFacts['https'] {
  if (https === null) return { problem: null, isListening: false, expiresInDays: null };
  const { daysLeft, isDue } = certificateAge(https, clock.nowMs());
  return { problem: https.problem, isListening: https.isListening, expiresInDays: isDue ? daysLeft : null };
}

function nodeFacts(context: StatusContext, membership: Membership, node: StatusNode): NodeFacts {
  const commands = node.commands ?? context.own.commands;
  const isCalledWithTls = !node.is_self && membership.settings.tls !== 'off';
  return {
    ...node,
    name: node.display_name,
    version: node.version === 'unknown' ? null : node.version,
    foreignSlots: (node.foreign_slots ?? []).map((slot) => ({
      ...slot,
      dropCommand: dropSlotCommand(commands, slot.name),
    })),
    offlineReason: node.status === 'offline' ? { sentence: node.status_reason, said: node.status_reason_said } : null,
    callFailure: context.memory.probes.get(node.is_self ? membership.main_node_id : node.id)?.lastFailure ?? null,
    whyInClear: isCalledWithTls ? context.panelTls.whyInClear(node.api_url) : null,
    replayStops: node.is_main ? [] : replayStops(context, node),
    idleSlot: configuredRole(membership) === 'main' && !node.is_self ? idleSlot(context, node) : null,
    rejoinCommand: node.is_self ? panelCommand(commands, 'rejoin') : null,
  };
}

function replayStops(context: StatusContext, node: StatusNode): NodeFacts['replayStops'] {
  if (node.is_self) {
    const why = whyReplayStopped(context.memory.positions?.replay);
    return why === null ? [] : [{ ...why, command: replayRemedy(context) }];
  }
  const reasons = context.memory.probes.get(node.id)?.reply?.blocks?.planned ?? [];
  return reasons
    .filter(({ code }) => code.startsWith('replay_'))
    .map((reason) => {
      const { rest, command } = withoutCommand(reason);
      return { code: reason.code, ...rest, command };
    });
}

function idleSlot({ memory }: StatusContext, node: StatusNode): NodeFacts['idleSlot'] {
  const { slots = [], currentLsn = null } = memory.positions ?? {};
  const slot = slots.find(({ name }) => name === slotNameOf(node.id));
  if (slot === undefined || slot.active) return null;
  return {
    name: slot.name,
    keptBytes: currentLsn === null ? 0 : Number(currentLsn - (slot.restartLsn ?? currentLsn)),
    released: memory.releasedSlots.includes(slot.name) ? sayReleased(node.display_name) : null,
  };
}

function mainsFacts(
  context: StatusContext,
  membership: Membership | null,
): Pick<ComponentFacts, 'heldCommits' | 'rotation' | 'tls'> {
  if (membership === null || configuredRole(membership) !== 'main') {
    return { heldCommits: null, rotation: { waiting: [], tooOld: [] }, tls: { waiting: [], isStarting: false } };
  }
  const name = (nodeId: number): string => nameOf(membership, nodeId);
  const tooOld = otherPeers(membership)
    .filter((peer) => membership.next_secret !== null && peer.public_key === undefined)
    .map((peer) => peer.display_name);
  return {
    heldCommits: heldCommits(context),
    rotation: { waiting: nodeIdsWithoutNewestSecret(membership).map(name), tooOld },
    tls: { waiting: context.memory.tlsAwaits.map(name), isStarting: membership.settings.tls === 'starting' },
  };
}

function heldCommits(context: StatusContext): ComponentFacts['heldCommits'] {
  const { commitsHeldMs, synchronous } = context.memory;
  if (commitsHeldMs === null || synchronous === null || bootMs(context) - commitsHeldMs > HELD_COMMITS_MS) return null;
  const { names, nodeIds } = synchronous;
  // During a promotion, commits have to wait.
  if (names === '' || nodeIds.length > 0 || context.roles.view().gateShutBy === 'promotion') return null;
  const statements = ["ALTER SYSTEM SET synchronous_standby_names = ''", 'SELECT pg_reload_conf()'];
  return { names, command: sqlCommand(context.own.commands, ...statements) };
}

/** A server that is fenced, has diverged or was not compared with main never takes over by itself. */
function promoteCommand(context: StatusContext, membership: Membership): string | null {
  const isSilent = context.memory.probes.get(membership.main_node_id)?.lastFailedAtMs != null;
  if (!isSilent || (membership.divergence ?? membership.fence ?? membership.unproved) === null) return null;
  const { allowed, mode, reasons } = readPromote(context);
  // An admin may promote this server without the arbiter, with a separate confirmation (docs/safety.md#arbiter-away).
  if (mode !== 'emergency' || !(allowed || reasons.every(({ code }) => code === 'arbiter_away'))) return null;
  return panelCommand(context.own.commands, allowed ? 'promote --emergency' : 'promote --emergency --without-arbiter');
}

/** Returns the members of the cluster on whose machines the arbiter runs. */
export function arbiterNeighbour(context: StatusContext, membership: Membership): string[] {
  const { display_name: self } = membership;
  const places = new Map([[context.nodeFile.get().address ?? context.own.address, self]]);
  for (const peer of otherPeers(membership)) places.set(peer.address, peer.display_name);
  return context.own.arbiterHosts.flatMap((host) => places.get(host) ?? (LOOPBACKS.includes(host) ? [self] : []));
}
