/** Collects facts about each copy of main's data, for the verdict: the headline of the page (docs/verdict.md). */
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import type { CloneProgress } from '@proxpanel/contracts/cluster/script';
import type { CopyFacts } from '@proxpanel/failover/health/facts';
import { diskFullInMs } from '@proxpanel/failover/health/wal-fills-disk';
import { evaluateNode } from '../heartbeat/evaluate-nodes.ts';
import { isolationReport } from '../observing/isolation-facts.ts';
import { policyOf } from '../observing/observe-for-decision.ts';
import { lagSeenByMain, ownLag, receiverStreams, senderOf, cloneOf } from '../observing/observe-replication.ts';
import { MIN_KEPT_BYTES } from '../observing/own-replication.ts';
import { freeForWal } from '../observing/watch-disks.ts';
import { isAttaching } from '../peers/settling.ts';
import type { Membership } from '../ports/node-file.ts';
import { isAutoRejoining } from '../replication/auto-rejoin.ts';
import { scriptCommand } from '../scripts/join-script.ts';
import { formerMainOf } from '../state/absences.ts';
import { isScriptUnderway, rejoinFailureOf } from '../state/script-progress.ts';
import type { StatusContext } from './context.ts';
import { configuredRole, otherPeers, peerById, slotNameOf } from '../state/membership.ts';
import { bootMs, contactWith } from '../state/peer-contact.ts';
import { rowOfPeer } from './status-nodes.ts';
import { departedMember, shutdownOf } from './status-reboot.ts';

/** A copy that attaches to main is neither good nor faulty yet. */
const ATTACHING = { streams: null, isCatchingUp: true, lagSeconds: null, lagBytes: null } as const;

/** Returns the secondaries as main sees them. On a secondary, returns only this server. */
export function readCopies(context: StatusContext, membership: Membership): CopyFacts[] {
  const settled = (copy: CopyFacts, otherId: number): CopyFacts =>
    isAttaching(context, membership, otherId) ? { ...copy, ...ATTACHING } : copy;
  if (configuredRole(membership) !== 'main') return [settled(ownCopy(context, membership), membership.main_node_id)];
  return otherPeers(membership).map((peer) => settled(copySeenByMain(context, membership, peer), peer.node_id));
}

function copySeenByMain(context: StatusContext, membership: Membership, peer: Peer): CopyFacts {
  const { memory, own } = context;
  const { positions } = memory;
  const sender = positions === null ? null : senderOf(positions, peer.node_id);
  const streams = positions === null ? null : sender?.state === 'streaming' || sender?.state === 'catchup';
  const { silentMs, answers } = silenceOfPeer(context, peer.node_id);
  const health = evaluateNode(context, membership, rowOfPeer(peer));
  const clone = cloneOf(positions, peer, membership);
  const lag = lagSeenByMain(context, positions, peer.node_id);
  // A server that was lost during its copy, or just after it, cannot say any more that the copy has ended.
  const isLost = silentMs >= membership.settings.offline_after_ms;
  const isSlotReleased = memory.releasedSlots.includes(slotNameOf(peer.node_id));
  const isCopying = clone !== null || (!isLost && memory.heartbeats.get(peer.node_id)?.cloning === true);
  return {
    nodeId: peer.node_id,
    name: peer.display_name,
    isManualOnly: membership.placement?.manual_only_node_ids.includes(peer.node_id),
    answers,
    streams,
    silentMs: streams === true ? 0 : silentMs,
    takesOverAt: inFuture(context, policyOf(context, membership).failoverAfterMs - silentMs),
    hasWitnesses: (memory.probes.get(peer.node_id)?.reply?.isolation?.witnesses.length ?? 0) > 0,
    standing: standingOfPeer(context, peer),
    isRejoining: !isLost && streams !== true && memory.heartbeats.get(peer.node_id)?.isRejoining === true,
    missing: memory.sharedVerdict.missing_rows?.find(({ node_id: nodeId }) => nodeId === peer.node_id),
    wasMain:
      memory.probes.get(peer.node_id)?.reply?.role === 'main' ||
      formerMainOf(membership) !== null ||
      departedMember(context, membership)?.nodeId === peer.node_id,
    shutdown: shutdownOf(context, membership, peer.node_id),
    isInDoubt: isInDoubt(context, peer.node_id, streams) && answers,
    isCatchingUp: sender?.state === 'catchup',
    lagSeconds: lag.seconds,
    lagBytes: lag.bytes,
    notArrivedSeconds: lag.notArrivedSeconds,
    ...lastHour(context, peer.node_id),
    version: memory.probes.get(peer.node_id)?.reply?.version ?? null,
    mainsVersion: own.version,
    joining: isCopying ? 'copying' : health.status === 'joining' ? 'script' : null,
    ...progressOf(clone),
    scriptCommand: null,
    diskFullInMs: isSlotReleased ? null : fullInMs(context, peer.node_id),
    isSlotReleased,
  };
}

/** The end of its WAL stream starts a probe, which has answered or failed within this time. */
const DOUBT_MS = 6_000;

function isInDoubt(context: StatusContext, nodeId: number, streams: boolean | null): boolean {
  const { streamedMs } = context.memory.verdict;
  if (streams === true) streamedMs.set(nodeId, bootMs(context));
  const lastMs = streamedMs.get(nodeId) ?? -Infinity;
  return (
    streams === false && bootMs(context) - lastMs < DOUBT_MS && (contactWith(context, nodeId).heardMs ?? 0) <= lastMs
  );
}

/**
 * Returns for how long a member has been silent (boot clock). If it was never heard, counts from the start of this panel.
 */
function silenceOfPeer(context: StatusContext, nodeId: number): { silentMs: number; answers: boolean } {
  const { heardMs, failedMs } = contactWith(context, nodeId);
  const answers = heardMs !== null && (failedMs === null || failedMs < heardMs);
  return { silentMs: answers ? 0 : bootMs(context) - Math.max(heardMs ?? 0, context.own.startedMs), answers };
}

/** Returns what the member last said about itself, in a heartbeat or in the answer to a probe. */
function standingOfPeer({ memory }: StatusContext, { node_id: nodeId, status }: Peer): CopyFacts['standing'] {
  const heartbeat = memory.heartbeats.get(nodeId);
  const probe = memory.probes.get(nodeId);
  const isProbeNewer = (probe?.lastGoodAtMs ?? 0) > (heartbeat?.atWallMs ?? 0);
  const said = isProbeNewer ? probe?.reply?.standing : heartbeat?.standing;
  return said ?? (status === 'diverged' || status === 'fenced' ? status : 'following');
}

function fullInMs(context: StatusContext, nodeId: number): number | null {
  const { positions, lsnHistory } = context.memory;
  const slot = positions?.slots.find(({ name }) => name === slotNameOf(nodeId));
  if (slot === undefined || slot.active) return null;
  const end = lsnHistory.at(-1)?.lsn ?? null;
  if (slot.restartLsn !== null && end !== null && Number(end - slot.restartLsn) < MIN_KEPT_BYTES) return null;
  return diskFullInMs(lsnHistory, freeForWal(context.memory), bootMs(context));
}

function ownCopy(context: StatusContext, membership: Membership): CopyFacts {
  const { memory, own, nodeFile } = context;
  const { join_script: script } = nodeFile.get();
  const { silentMs, answers } = silenceOfPeer(context, membership.main_node_id);
  const lag = ownLag(context, memory.positions);
  const waits = script !== null && !script.finished;
  return {
    nodeId: membership.node_id,
    name: membership.display_name,
    isManualOnly: membership.placement?.manual_only_node_ids.includes(membership.node_id),
    answers,
    shutdown: memory.shutdown === null ? undefined : 'announced',
    silentMs: 0,
    takesOverAt: inFuture(context, policyOf(context, membership).failoverAfterMs - silentMs),
    hasWitnesses: (isolationReport(context, membership)?.witnesses.length ?? 0) > 0,
    standing: 'following',
    isRejoining: isAutoRejoining(context),
    failedRejoin: ownFailedRejoin(context),
    streams: memory.positions === null ? null : receiverStreams(memory.positions),
    isCatchingUp: false,
    lagSeconds: lag.seconds,
    lagBytes: lag.bytes,
    notArrivedSeconds: lag.notArrivedSeconds,
    ...lastHour(context, membership.node_id),
    version: own.version,
    mainsVersion:
      memory.probes.get(membership.main_node_id)?.reply?.version ?? membership.mains_version?.version ?? null,
    joining: !waits ? null : isScriptUnderway(script) ? 'copying' : 'script',
    ...progressOf(memory.cloneOfThisServer),
    scriptCommand: waits ? scriptCommand(own, script.script_path) : null,
    diskFullInMs: null,
  };
}

function ownFailedRejoin({ nodeFile, memory, database }: StatusContext): CopyFacts['failedRejoin'] {
  const reason = rejoinFailureOf(nodeFile.get().join_script);
  if (reason === null) return undefined;
  const isAllowed = memory.autoRejoin !== null && memory.autoRejoin.state !== 'waits';
  return { reason, isRetried: isAllowed && database.view().state === 'recovery' };
}

/** One minute, with one point every 10 s. */
const TREND_POINTS = 7;

/** Returns how the lag of this copy has been in the last hour (docs/api.md#metrics). */
function lastHour({ memory }: StatusContext, nodeId: number): Pick<CopyFacts, 'lagTrend' | 'worstLagSeconds'> {
  let worstLagSeconds: number | null = null;
  let knownMs: number | null = null;
  // Begins anew each time the lag is unknown. The lags before that do not say whether the copy catches up now.
  let newest: { readonly atMs: number; readonly seconds: number }[] = [];
  for (const { at, secondaries } of memory.figures.points) {
    const copy = secondaries.find((one) => one.node_id === nodeId);
    if (copy === undefined) {
      // Another server was main at that time, so this point says nothing about this copy.
      newest = [];
      knownMs = null;
      continue;
    }
    const atMs = Date.parse(at);
    const seconds = copy.lag_seconds;
    newest = seconds === null ? [] : [...newest.slice(1 - TREND_POINTS), { atMs, seconds }];
    if (seconds !== null) knownMs = atMs;
    // While the lag is unknown, the copy receives nothing. So it is behind by the time since the lag was last known.
    const least = seconds ?? (knownMs === null ? null : (atMs - knownMs) / 1_000);
    if (least !== null) worstLagSeconds = Math.max(worstLagSeconds ?? 0, least);
  }
  const [first, last] = [newest.at(0), newest.at(-1)];
  const isKnown = first !== undefined && last !== undefined && last.atMs > first.atMs;
  return {
    lagTrend: isKnown ? ((last.seconds - first.seconds) * 1_000) / (last.atMs - first.atMs) : null,
    worstLagSeconds,
  };
}

function progressOf(clone: CloneProgress | null): Pick<CopyFacts, 'percentCopied' | 'copyLeftMs'> {
  const leftSeconds = clone?.left_s ?? null;
  return { percentCopied: clone?.percent ?? null, copyLeftMs: leftSeconds === null ? null : leftSeconds * 1_000 };
}

/** Returns the time that is `ms` from now, in the format that the page's sentences use. */
export function inFuture({ clock }: Pick<StatusContext, 'clock'>, ms: number): string {
  return `${new Date(clock.nowMs() + ms).toISOString().slice(0, 19)}Z`;
}

/** Returns the display name of a member, for a sentence. */
export function nameOf(membership: Membership, nodeId: number): string {
  return peerById(membership, nodeId)?.display_name ?? `node ${String(nodeId)}`;
}
