/**
 * Asks the other members how they are. Every server sends a signed request for the status to all others. The replies bring
 * the members' terms, and show which members are alive (docs/glossary.md#failure-detection). A secondary also checks whether
 * main's PostgreSQL answers, and whether it takes writes (docs/safety.md#silence).
 */
import { logIfDefect } from '@proxpanel/contracts/defect';
import { Fault, sentenceOf } from '@proxpanel/contracts/fault';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import type { PeersContext } from './context.ts';
import { leaveIfCopied } from './end-membership.ts';
import { otherPeers, targetOf, mainPeer, requireMembership, standbySourceOf } from '../state/membership.ts';
import { rememberMainsPromotions } from '../observing/promotions.ts';
import { hearFormerMainsReply } from './hear-former-main.ts';
import { handleTerm } from './meet-term.ts';
import { noteAgeOfReign, noteMainsReport, positionReportOf } from '../observing/note-mains-end.ts';
import type { Membership } from '../ports/node-file.ts';
import { waitAtMost } from '../ports/shared/wait-at-most.ts';
import {
  bootMs,
  recordContact,
  recordNoAnswer,
  recordNoDatabase,
  contactWith,
  recordWritable,
} from '../state/peer-contact.ts';
import { helpStuckFollower } from './watch-followers.ts';
import type { ObservingContext } from '../observing/context.ts';
import { changeMembership, mergeHoldAndFailover } from '../state/change-membership.ts';
import { withMainsVersion } from '../state/saved-facts.ts';
import { receiverStreams } from '../observing/observe-replication.ts';
import { mergePlacement } from '../state/merge-placement.ts';

export const PROBE_TIMEOUT_MS = 3_000;
/** How old the LSN in the answer of an older panel may be: it reads its positions once a second. */
const USUAL_AGE_MS = 1_000;

/** Asks all members for their status. Returns whether at least one of them has answered this question. */
export async function probePeers(context: PeersContext, signal: AbortSignal): Promise<boolean> {
  const { membership } = context.nodeFile.get();
  if (membership?.is_active !== true) return false;
  const peers = otherPeers(membership);
  // This panel does not probe a removed server. So delete its last answer, which would never be replaced.
  for (const nodeId of context.memory.probes.keys()) {
    if (!peers.some((peer) => peer.node_id === nodeId)) context.memory.probes.delete(nodeId);
  }
  const answered = await Promise.all(peers.map((peer) => probePeer(context, membership, peer, signal)));
  return answered.includes(true);
}

/** The probes of a round have had their time by then. What is left waits for the disk. */
const ROUND_LIMIT_MS = PROBE_TIMEOUT_MS + 100;

/**
 * One round of the regular probes. It does not wait long for node.json: if that disk hangs, the next round must still hear of another
 * main (docs/safety.md#terms).
 */
export async function probeRegularly(context: PeersContext, signal: AbortSignal): Promise<void> {
  await waitAtMost(context.clock, ROUND_LIMIT_MS, probePeers(context, signal));
}

/** Asks one member for its status, and keeps the reply in memory.probes. Returns whether the member answered. */
export async function probePeer(
  context: PeersContext,
  membership: Membership,
  peer: Peer,
  signal: AbortSignal,
): Promise<boolean> {
  const contact = contactWith(context, peer.node_id);
  const askedMs = bootMs(context);
  // A slow call may end after a later one. Then only the later answer counts.
  const isOvertaken = (): boolean => (contact.probedMs ?? -Infinity) > askedMs;
  try {
    const options = { timeoutMs: PROBE_TIMEOUT_MS, signal };
    const { body, roundTripMs } = await context.peers.call(
      'peerStatus',
      targetOf(membership, peer),
      undefined,
      options,
    );
    const atMs = context.clock.nowMs();
    recordContact(context, peer.node_id);
    if (isOvertaken()) return true;
    contact.probedMs = askedMs;
    contact.receivedAskedMs = askedMs - (body.receive_lsn_age_ms ?? USUAL_AGE_MS);
    context.memory.probes.set(peer.node_id, {
      lastGoodAtMs: atMs,
      lastFailedAtMs: null,
      lastFailure: null,
      reply: body,
      clockAheadMs: Date.parse(body.at) - (atMs - roundTripMs / 2),
      roundTripMs,
    });
    if (body.role === 'main' && body.promotions_whole) {
      const { node_id: nodeId, term, promotions, timeline, forks } = body;
      rememberMainsPromotions(context, { nodeId, term, promotions, timeline, forks, askedMs });
    }
    await handleTerm(context, {
      term: body.term,
      mainNodeId: body.main_node_id,
      saidBy: `"${peer.display_name}"`,
      speakerIsMain: body.main_node_id === peer.node_id,
    });
    await hearFormerMainsReply(context, body);
    // Do this after `handleTerm`: it may have written a new main to node.json, and the next calls read it there.
    if (body.role === 'main') {
      noteMainsReport(context, positionReportOf(body, askedMs));
      noteAgeOfReign(context, body, askedMs);
      await saveMainsVersion(context, body.node_id, body.version);
    }
    await mergeHoldAndFailover(context, body);
    if (body.placement != null) await mergePlacement(context, body.placement);
    await helpStuckFollower(context, peer.node_id, body);
    return true;
  } catch (error) {
    logIfDefect(context.log, error, 'a probe failed');
    if (signal.aborted) return false;
    if (error instanceof Fault && error.code === 'COPIED_SERVER' && (await leaveIfCopied(context, error))) return false;
    recordNoAnswer(context, peer.node_id, askedMs, error);
    if (isOvertaken()) return false;
    const before = context.memory.probes.get(peer.node_id);
    context.memory.probes.set(peer.node_id, {
      lastGoodAtMs: before?.lastGoodAtMs ?? null,
      lastFailedAtMs: context.clock.nowMs(),
      lastFailure: sentenceOf(error),
      reply: before?.reply ?? null,
    });
    return false;
  }
}

/**
 * Writes the version of main's panel to node.json when it has changed. A secondary takes over by itself only if its
 * version is compatible with main's. It must know main's version even if its own panel starts only after main is lost.
 */
async function saveMainsVersion(context: ObservingContext, nodeId: number, version: string): Promise<void> {
  const change = (now: Membership): Membership => withMainsVersion(now, nodeId, version);
  const { membership } = context.nodeFile.get();
  // Equivalent mutant (ConditionalExpression 2, ConditionalExpression 4): `changeMembership` writes nothing either if
  // there is no membership, or if it stays the same.
  if (membership === null || change(membership) === membership) return;
  await changeMembership(context, change);
}

/**
 * Asks main's PostgreSQL directly. The panel does this in three cases: no WAL arrives from main, nobody holds the lease, or an
 * admin starts an emergency promotion.
 */
export async function probeMainPort(context: PeersContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  const main = membership === null ? null : mainPeer(membership);
  // Equivalent mutant (ConditionalExpression 4): Without a membership, the second condition is true too.
  if (membership === null || main === null || main.node_id === membership.node_id) return;
  const contact = contactWith(context, main.node_id);
  const askedMs = bootMs(context);
  try {
    await context.portProbes.postgresAnswers(main.address, main.postgres_port);
    contact.databaseAnsweredMs = bootMs(context);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    recordNoDatabase(contact, askedMs, error);
    context.memory.upstreamInRecovery = null;
    return;
  }
  const source = standbySourceOf(membership);
  // Equivalent mutant (ConditionalExpression 2): Only a server that knows another main comes here, and it has a source.
  context.memory.upstreamInRecovery = source === null ? null : await context.replication.upstreamInRecovery(source);
  if (context.memory.upstreamInRecovery === false) recordWritable(contact, askedMs);
}

/**
 * Returns whether this server receives WAL from a PostgreSQL that takes writes. If so, a caller that says "I am main, and my
 * database is read-only" is not main. It runs on a copy of main's disk, while main's own panel is away
 * (docs/safety.md#copies).
 */
export async function mainTakesWrites(context: PeersContext): Promise<boolean> {
  const source = standbySourceOf(requireMembership(context.nodeFile.get()));
  if (source === null || !receiverStreams(context.memory.positions)) return false;
  return (await context.replication.upstreamInRecovery(source)) === false;
}
