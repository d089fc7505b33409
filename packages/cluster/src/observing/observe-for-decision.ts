/**
 * Converts what this server has seen into the observation for the decision code in `packages/failover`. No other file does
 * this (docs/architecture.md#tables).
 */
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { DEFAULT_ABSENCE_LIMIT_MS } from '@proxpanel/failover/replication/end-of-wal';
import { leaseMarginMs } from '@proxpanel/failover/decision/lease';
import type {
  ArbiterFacts,
  DatabaseFacts,
  HandoverFacts,
  Observation,
  PeerFacts,
  Policy,
  SelfFacts,
} from '@proxpanel/failover/decision/observation';
import { LONGEST_PROMISE_MS } from '@proxpanel/contracts/cluster/role-change';
import type { Peer, PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { formerMainOf } from '../state/absences.ts';
import { isDeparting } from '../state/handover.ts';
import type { ObservingContext } from './context.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import { standingForDecision } from './own-standing.ts';
import type { Handover } from '../ports/handover-schema.ts';
import type { Membership } from '../ports/node-file.ts';
import { arbitersEndOf, mainsEndOf } from './note-mains-end.ts';
import { receiverStreams } from './observe-replication.ts';
import { pausesOf } from './off-or-paused.ts';
import { pauseEndedMs } from './pause-end.ts';
import { replayFacts } from './replay-remedy.ts';
import { isolationFacts } from './isolation-facts.ts';
import { noRoomOf } from './watch-room.ts';
import { bootMs, contactWith, isAfter, isSilent } from '../state/peer-contact.ts';
import { leavesDataIncomplete } from '../state/script-progress.ts';
import { hasBeenMain, isArbiterOverridden } from '../state/change-membership.ts';

/**
 * An admin can limit how much WAL may be missing at a failover. The panel never uses a lower limit than this number of
 * segments: on a busy main, this much WAL is always on its way to the secondary (docs/safety.md#fresh).
 */
const MIN_LAG_SEGMENTS = 4;
const DEFAULT_SEGMENT_BYTES = 16 * 1024 * 1024;

/**
 * Reads only what is in memory. The decision loop calls this several times a second, and must not wait for the disk or the
 * network.
 */
export function observeForDecision(context: ObservingContext, membership: Membership): Observation {
  const nowMs = bootMs(context);
  return {
    nowMs,
    wallMs: context.clock.nowMs(),
    self: selfFacts(context, membership),
    database: databaseFacts(context, membership),
    peers: otherPeers(membership).map((peer) => peerFacts(context, membership, peer)),
    arbiter: context.arbiter.configured ? arbiterFacts(context, membership) : null,
    isolation: isolationFacts(context, membership),
    names: new Map(membership.peers.map((peer) => [peer.node_id, peer.display_name])),
  };
}

export function policyOf(context: ObservingContext, membership: Membership): Policy {
  const { settings } = membership;
  const { max_failover_lag_bytes: bytes, max_failover_lag_seconds: seconds } = settings;
  const segmentBytes = context.memory.positions?.walSegmentBytes ?? DEFAULT_SEGMENT_BYTES;
  // The arbiter's value replaces this server's own setting, because all servers must use the same length of the lease.
  const leaseTtlMs = context.memory.lease?.ttlMs ?? context.memory.arbiter.view?.main?.ttlMs ?? context.own.leaseTtlMs;
  return {
    autoFailover: settings.auto_failover,
    failoverAfterMs: settings.failover_after_ms,
    dbDownAfterMs: settings.db_down_after_ms,
    durability: settings.durability,
    maxFailoverLagBytes: bytes === 'no_limit' ? null : Math.max(bytes, MIN_LAG_SEGMENTS * segmentBytes),
    maxFailoverLagMs: seconds === 'no_limit' ? null : seconds * 1_000,
    unheardWritesMs: context.own.walTimeoutMs + settings.probe_interval_ms,
    maxAbsenceMs: DEFAULT_ABSENCE_LIMIT_MS,
    selfPromoteAfterMs: settings.self_promote_after_ms,
    leaseTtlMs,
    leaseMarginMs: leaseMarginMs(leaseTtlMs),
  };
}

function selfFacts(context: ObservingContext, membership: Membership): SelfFacts {
  const { join_script: script } = context.nodeFile.get();
  const { handover, own_end: ownEnd } = membership;
  const lease = context.memory.lease;
  return {
    nodeId: membership.node_id,
    role: configuredRole(membership) === 'main' ? 'main' : 'secondary',
    mainNodeId: membership.main_node_id,
    term: membership.term,
    version: context.own.version,
    startedMs: context.own.startedMs,
    isManualOnly: membership.placement?.manual_only_node_ids.includes(membership.node_id),
    fenced: membership.fence !== null,
    standing: standingForDecision(context, membership),
    cloning: script !== null && (leavesDataIncomplete(script) || (context.memory.isScriptRunning && !script.finished)),
    operation: context.lock.running(),
    shutdown: context.memory.shutdown === null ? undefined : isDeparting(context) ? 'departing' : 'announced',
    mustCatchUp: membership.must_catch_up !== undefined,
    isFormerMainOff: formerMainOf(membership)?.is_off,
    gateOpen: context.roles.view().gateShutBy === null,
    promisedUntilMs: promisedUntilMs(context, membership),
    handover: handoverFacts(context, handover),
    ...pausesOf(membership),
    pauseEndedMs: pauseEndedMs(context, membership),
    overridden: isArbiterOverridden(membership) && membership.main_node_id === membership.node_id,
    lease: lease === null ? null : { renewedMs: lease.renewedMs, ttlMs: lease.ttlMs, lost: lease.lost },
    isRenewalUnanswered: lease?.isUnanswered === true && context.nodeFile.lastWriteFailed?.() !== true,
    renewalWantedMs: context.memory.renewalWantedMs ?? undefined,
    machineRestarted: ownEnd !== null && ownEnd.boot.boot_id !== context.clock.bootId(),
    keptEndLsn: ownEnd === null ? null : parseLsn(ownEnd.lsn),
  };
}

function handoverFacts(context: ObservingContext, handover: Handover | null): HandoverFacts | null {
  if (handover?.side !== 'candidate' || handover.state === 'discarded') return handover;
  const { side, state, good_until: until } = handover;
  return { side, state, goodUntilMs: ownInstant(context, until) };
}

/**
 * Returns until when this server has promised main not to be promoted (boot clock, ms). null: no promise is known.
 *
 * After a restart of the machine, the wall clock says when the promise ends. That clock may be wrong. But this panel
 * started after the promise was given, so it ends at the latest its own duration after that start. The boot clock's 0 would not
 * do: a container may have its host's clock.
 */
export function promisedUntilMs(context: ObservingContext, { promise }: Membership): number | null {
  if (promise === null) return null;
  if (promise.boot_id === context.clock.bootId()) return promise.boot_ms;
  if (promise.until === undefined) return null;
  const leftMs = Date.parse(promise.until) - context.clock.nowMs();
  return Math.min(bootMs(context) + leftMs, context.own.startedMs + (promise.duration_ms ?? LONGEST_PROMISE_MS));
}

/**
 * Returns the end of a grant (main's permission to take over) on the boot clock, ms. null: the machine was restarted since
 * this server asked for the grant, so the grant has ended.
 */
function ownInstant(context: ObservingContext, instant: { boot_id: string; boot_ms: number }): number | null {
  return instant.boot_id === context.clock.bootId() ? instant.boot_ms : null;
}

function databaseFacts(context: ObservingContext, membership: Membership): DatabaseFacts {
  const { memory } = context;
  const view = context.database.view();
  const { positions, lastWritable } = memory;
  const isSamePostmaster =
    positions?.inRecovery === true && positions.postmasterStart === lastWritable?.postmasterStart;
  const received = positions?.receiveLsn ?? null;
  return {
    state: view.state,
    sinceMs: memory.databaseSinceMs,
    refusesConnections: view.refused,
    walFlows: view.state === 'recovery' && receiverStreams(positions),
    upstreamInRecovery: memory.upstreamInRecovery,
    receivedLsn: received,
    replayedLsn: positions?.replayLsn ?? null,
    // `receiveLsn` is already the later of the two positions, received and replayed.
    heldLsn: received,
    endOfWal: memory.endOfWal,
    mainsEnd: mainsEndOf(context),
    replay: replayFacts(context),
    disks: memory.disks,
    noRoom: noRoomOf(context),
    isDiskReadOnly: memory.isDiskReadOnly,
    standbySignal: memory.standbySignal,
    guardAlive: memory.guardAlive,
    guardDeadlineMs: memory.guardAlive === true ? memory.guardDeadlineMs : null,
    startTried: memory.startTried,
    wasWritableMs: isSamePostmaster ? (lastWritable?.askedMs ?? null) : null,
    canStart: context.postgresControl.kind !== null && context.postgresControl.kind !== 'supervised',
    synchronous:
      memory.synchronous === null
        ? null
        : {
            nodeIds: memory.synchronous.nodeIds,
            recordedNodeIds: membership.durability?.node_ids ?? [],
            stalledSinceMs: memory.stalledSinceMs,
          },
  };
}

function peerFacts(context: ObservingContext, membership: Membership, peer: Peer): PeerFacts {
  const { mains_version: kept } = membership;
  const contact = contactWith(context, peer.node_id);
  const reply = context.memory.probes.get(peer.node_id)?.reply ?? null;
  return {
    nodeId: peer.node_id,
    heardMs: contact.heardMs,
    apiSilent: isSilent(contact),
    databaseAnsweredMs: contact.databaseAnsweredMs,
    databaseSilent: isAfter(contact.databaseFailedMs, contact.databaseAnsweredMs),
    version: reply?.version ?? (kept?.node_id === peer.node_id ? kept.version : null),
    term: reply?.term ?? null,
    mainNodeId: reply?.main_node_id ?? null,
    databaseIsDown: reply?.database_state === 'down',
    hasBeenMain: reply !== null && hasBeenMain(reply),
    writesWithoutLease: reply?.writes_without_lease === true,
    hasArbiter: reply?.has_arbiter === true,
    promotionIds: reply?.promotions.map((promotion) => promotion.promotion_id) ?? [],
    receivedLsn: reply?.receive_lsn == null ? null : parseLsn(reply.receive_lsn),
    receivedAskedMs: contact.receivedAskedMs,
    replayedLsn: reply === null ? null : replayedBy(membership, reply),
    isCopy: reply === null || reply.standing === 'following',
    isProved: reply?.blocks === undefined ? null : !reply.blocks.planned.some(({ code }) => code === 'unproved'),
    walFlows: reply?.receiver_streaming ?? false,
    mayTakeOver:
      reply?.blocks === undefined ? null : reply.blocks.hand_over.every(({ code }) => code === 'manual_only'),
    isReadyForSwitchover: reply?.blocks?.planned.length === 0,
    hasNoRoom: reply?.has_no_room,
    isManualOnly: membership.placement?.manual_only_node_ids.includes(peer.node_id),
    isIsolated: reply?.isolation?.is_isolated,
    countsAnew: reply?.isolation?.counts_anew,
    following: reply?.standing === 'following' && reply.database_state === 'recovery',
    promiseAskedMs: contact.promiseAskedMs,
    promisedForMs: contact.promisedForMs,
    confirmsMain: contact.confirmsMain,
    confirmAskedMs: contact.confirmAskedMs,
  };
}

/**
 * Returns how far this member has replayed; null when that is not known. Also null if the member does not have this server's
 * last promotion: then its WAL positions cannot be compared with this server's.
 */
function replayedBy(
  { promotions }: Membership,
  { replay_lsn: replayed, promotions: its }: PeerStatusReply,
): bigint | null {
  const last = promotions.at(-1);
  const isShared = last === undefined || its.some(({ promotion_id: id }) => id === last.promotion_id);
  return replayed === null || !isShared ? null : parseLsn(replayed);
}

function arbiterFacts(context: ObservingContext, membership: Membership): ArbiterFacts {
  const { view, heardMs, silent, forgotMs, forgottenTtlMs, seenEnd } = context.memory.arbiter;
  const { node_id: ownNodeId } = membership;
  const all = arbitersEndOf(context)?.acknowledged ?? [];
  const acknowledged = all.find(({ nodeId }) => nodeId === ownNodeId);
  return {
    heardMs,
    silent,
    lease: view?.main == null ? null : { nodeId: view.main.nodeId, term: view.main.term },
    term: view?.term ?? null,
    isMember: view?.memberNodeIds.includes(membership.node_id) ?? false,
    memberNodeIds: view?.memberNodeIds ?? [],
    durability: view?.durability.record ?? null,
    acknowledgedLsn: acknowledged?.lsn ?? null,
    acknowledgedByOthers: all.filter((each) => each !== acknowledged),
    ownLsn: view?.end?.nodeId === ownNodeId ? view.end.lsn : null,
    forgotMs,
    forgottenTtlMs,
    isOld: seenEnd?.isTrue === false,
  };
}
