/** Sends a secondary's heartbeat to main, and applies main's reply (docs/joining.md#after-the-join). */
import type { HeartbeatBody, HeartbeatReply } from '@proxpanel/contracts/cluster/peer';
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import { errorFields, logIfDefect } from '@proxpanel/contracts/defect';
import { Fault, messageOf, sentenceOf } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { isDisbandedByRow, markDisbanded } from '../peers/hear-of-disbanding.ts';
import type { HeartbeatContext } from './context.ts';
import { findMovedMain } from './find-moved-main.ts';
import { acceptRemoval } from '../peers/end-membership.ts';
import { withMainsReply } from '../state/member-list.ts';
import { isSameMembership, mainPeer, ownEndpoints, standingOf, targetOf } from '../state/membership.ts';
import { handleTerm } from '../peers/meet-term.ts';
import type { Membership } from '../ports/node-file.ts';
import type { PeerTarget } from '../ports/peer-ports.ts';
import { noteMainsReport, positionReportOf } from '../observing/note-mains-end.ts';
import { ownLag, receiverStreams } from '../observing/observe-replication.ts';
import { isAutoRejoining } from '../replication/auto-rejoin.ts';
import { isScriptUnderway } from '../state/script-progress.ts';
import { removeTakenEvents, journalToSend, tagOfUnchangedPeers, noteBeat } from './heartbeat-parts.ts';
import { takeRotationOfReply } from '../membership/rotation/take-rotation.ts';
import { bootMs, recordContact } from '../state/peer-contact.ts';
import { changeMembership, isSameReign, mergeHoldAndFailover, tellsThatItWasMain } from '../state/change-membership.ts';

const HEARTBEAT_TIMEOUT_MS = 5_000;

/**
 * Sends one heartbeat if this server is a secondary of an active cluster. If main does not accept the heartbeat, keeps the
 * reason in memory and does not throw.
 */
export async function sendHeartbeat(context: HeartbeatContext, signal: AbortSignal): Promise<void> {
  const { membership, server_id: serverId } = context.nodeFile.get();
  if (membership?.is_active !== true || membership.main_node_id === membership.node_id) return;
  const main = mainPeer(membership);
  if (main === null) return;
  const calledMs = bootMs(context);
  try {
    const body = heartbeatOf(context, membership, serverId);
    const { body: reply } = await callMain(context, targetOf(membership, main), body, signal);
    if (!stillFollows(context, membership)) return;
    context.memory.lastHeartbeatSentOkAtMs = context.clock.nowMs();
    context.memory.lastHeartbeatFailure = null;
    recordContact(context, main.node_id);
    noteBeat(context, main.node_id);
    await applyReply(context, membership, reply, calledMs);
    context.memory.mainAnswered = true;
  } catch (error) {
    logIfDefect(context.log, error, 'a heartbeat failed');
    if (signal.aborted) return;
    const isByMain = stillFollows(context, membership);
    if (isByMain && error instanceof Fault && error.code === 'NODE_REMOVED') {
      await acceptRemoval(context);
      return;
    }
    if (isByMain && (await isDisbandedByRow(context, membership))) {
      await markDisbanded(context);
      return;
    }
    // Log each reason only once. Otherwise a main that does not answer for a whole night would fill the log.
    if (context.memory.lastHeartbeatFailure?.sentence !== messageOf(error)) {
      context.log.warn({ ...errorFields(error), main: main.api_url }, 'sending the heartbeat to main failed');
    }
    context.memory.lastHeartbeatFailure = sentenceOf(error);
    await findMovedMain(context);
  }
}

/** Sends the heartbeat. A main of an older version refuses the newer fields, so it gets the heartbeat without them. */
async function callMain(context: HeartbeatContext, main: PeerTarget, body: HeartbeatBody, signal: AbortSignal) {
  const options = { timeoutMs: HEARTBEAT_TIMEOUT_MS, signal };
  const { was_main: wasMain, comes_back: isRejoining, ...olderBody } = body;
  try {
    return await context.peers.call('heartbeat', main, body, options);
  } catch (error) {
    const isOlder = wasMain === undefined && isRejoining === undefined;
    if (isOlder || !(error instanceof Fault) || error.code !== 'INVALID_REQUEST') throw error;
    return context.peers.call('heartbeat', main, olderBody, options);
  }
}

/**
 * Returns whether this server still follows the main that it has called. If not, the caller ignores the reply: a late reply
 * of a former main must not change the members or settings here, and must not end this server's membership.
 */
function stillFollows(context: HeartbeatContext, asked: Membership): boolean {
  const { membership } = context.nodeFile.get();
  return membership?.is_active === true && isSameMembership(membership, asked) && isSameReign(membership, asked);
}

function heartbeatOf(context: HeartbeatContext, membership: Membership, serverId: string): HeartbeatBody {
  const { positions, resources } = context.memory;
  const script = context.nodeFile.get().join_script;
  const state = context.database.view().state;
  const lag = ownLag(context, positions);
  return {
    node_id: membership.node_id,
    server_id: serverId,
    term: membership.term,
    version: context.own.version,
    hold: membership.hold,
    last_failover: membership.last_failover,
    journal: journalToSend(context),
    standing: standingOf(membership),
    ...(tellsThatItWasMain(membership) ? { was_main: true } : {}),
    ...(isAutoRejoining(context) ? { comes_back: true } : {}),
    database_state: state,
    receiver_streaming: state === 'recovery' ? receiverStreams(positions) : null,
    receive_lsn: positions?.receiveLsn == null ? null : formatLsn(positions.receiveLsn),
    replay_lsn: positions?.replayLsn == null ? null : formatLsn(positions.replayLsn),
    cpu_percent: resources.cpuPercent,
    memory_percent: resources.memoryPercent,
    disk_percent: resources.diskPercent,
    subscriber_count: resources.subscriberCount,
    replication_lag_seconds: lag.seconds,
    replication_lag_bytes: lag.bytes,
    cloning: script !== null && isScriptUnderway(script),
    place: ownEndpoints(context),
    peers_tag: tagOfUnchangedPeers(context.memory.heardPeers, membership.peers),
  };
}

async function applyReply(
  context: HeartbeatContext,
  membership: Membership,
  reply: HeartbeatReply,
  calledMs: number,
): Promise<void> {
  if (reply.rotation !== null) {
    // This reply brings a new cluster secret, but is signed with the old secret. A removed server knows the old secret too,
    // and may have sent the reply. So use only the new secret, which main has encrypted for this server, and ignore the
    // rest.
    await takeRotationOfReply(context, membership.main_node_id, reply.rotation);
    return;
  }
  // Equivalent mutant (ConditionalExpression 1): `noteMainsReport` ignores each server that is not main.
  if (reply.main_node_id === membership.main_node_id) {
    noteMainsReport(context, positionReportOf({ ...reply, node_id: reply.main_node_id }, calledMs));
  }
  context.memory.cloneOfThisServer = reply.clone;
  await mergeHoldAndFailover(context, reply);
  await removeTakenEvents(context, reply.journal_taken);
  // Equivalent mutant (ConditionalExpression 1, EqualityOperator 1): A term that is not higher changes nothing, unless
  // its own main names it.
  if (reply.term > membership.term) {
    await handleTerm(context, {
      term: reply.term,
      mainNodeId: reply.main_node_id,
      saidBy: say('node {node_id}', { node_id: reply.main_node_id }),
    });
  }
  if (!reply.is_active) {
    await markDisbanded(context);
    return;
  }
  await changeMembership(context, (now) => withMainsReply(now, reply));
  if (reply.peers !== null) {
    const { membership: kept } = context.nodeFile.get();
    context.memory.heardPeers = { tag: reply.peers_tag, text: JSON.stringify(kept?.peers) };
  }
}
