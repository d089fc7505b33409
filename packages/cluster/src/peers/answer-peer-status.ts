/**
 * Answers a probe of another member: this server's role, term, WAL positions and promotions, and how it sees the others.
 */
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import { Fault } from '@proxpanel/contracts/fault';
import type { MemberSeen, WhatIsSeen } from '@proxpanel/contracts/health/paths';
import { areConfirmedWritesSafe } from '../copy-wait/watch-copy.ts';
import { formerMainOf } from '../state/absences.ts';
import type { PeersContext } from './context.ts';
import { configuredRole, mainPeer, otherPeers, standingOf } from '../state/membership.ts';
import { receiverStreams, senderOf } from '../observing/observe-replication.ts';
import { isolationReport } from '../observing/isolation-facts.ts';
import { ownWalPosition } from '../observing/own-end.ts';
import { ownReplication } from '../observing/own-replication.ts';
import { isArbiterOverridden, tellsThatItWasMain } from '../state/change-membership.ts';
import { isPromotionListComplete, ownForks, ownPromotions } from '../observing/promotions.ts';
import { blocksForOthers } from '../observing/what-blocks-here.ts';
import type { Membership } from '../ports/node-file.ts';
import { bootMs, contactWith } from '../state/peer-contact.ts';

function text(lsn: bigint | null | undefined): string | null {
  return lsn == null ? null : formatLsn(lsn);
}

export function answerPeerStatus(context: PeersContext): PeerStatusReply {
  const file = context.nodeFile.get();
  const membership = file.membership;
  if (membership === null) throw new Fault('NOT_CONFIGURED', 'This server belongs to no cluster.');
  const { positions } = context.memory;
  const roles = context.roles.view();
  return {
    server_id: file.server_id,
    start_id: context.own.startId,
    node_id: membership.node_id,
    role: configuredRole(membership),
    effective_role: roles.effective,
    term: membership.term,
    version: context.own.version,
    main_node_id: membership.main_node_id,
    database_state: context.database.view().state,
    gate_open: roles.gateShutBy === null,
    ...ownWalPosition(context),
    receive_lsn: text(positions?.receiveLsn),
    receive_lsn_age_ms: positions === null ? 0 : Math.max(0, bootMs(context) - positions.askedMs),
    replay_lsn: text(positions?.replayLsn),
    promotions: ownPromotions(context),
    promotions_whole: isPromotionListComplete(context) && formerMainOf(membership) === null,
    timeline: context.database.view().timeline,
    forks: ownForks(context),
    receiver_streaming: receiverStreams(positions),
    hold: membership.hold,
    last_failover: membership.last_failover,
    standing: standingOf(membership),
    fork_lsn: membership.divergence?.fork_lsn ?? undefined,
    was_main: tellsThatItWasMain(membership),
    ...(isArbiterOverridden(membership) && roles.writesAllowed ? { writes_without_lease: true } : {}),
    has_arbiter: context.arbiter.configured,
    blocks: blocksForOthers(context),
    sees: whatIsSeen(context, membership),
    installation: context.own.installation,
    placement: membership.placement ?? null,
    placement_waiting: context.memory.placement.waiting ?? undefined,
    reboot_pending: context.memory.placement.isRebootPending,
    has_no_room: context.memory.noRoom !== null,
    is_staying_up: context.memory.shutdown === null,
    isolation: isolationReport(context, membership),
    ...ownReplication(context.memory),
    damage: file.damage,
    sync_node_ids: context.memory.synchronous?.nodeIds.slice(),
    confirmed_writes_safe: areConfirmedWritesSafe(context),
    ...context.memory.sharedVerdict,
    offers_journal: true,
    offers_serving_report: true,
    main_address: mainPeer(membership)?.address,
    parity: context.memory.parity,
    at: new Date(context.clock.nowMs()).toISOString(),
  };
}

type SeeingContext = Pick<PeersContext, 'clock' | 'memory' | 'redis'>;

/**
 * Describes each other member as this server sees it: whether the member answers, and whether WAL flows between the two
 * servers. The other member may see this differently, so each server reports its own view.
 */
export function whatIsSeen(context: SeeingContext, membership: Membership): WhatIsSeen {
  const { state, linkUp, software } = context.redis.view();
  return {
    members: otherPeers(membership).map(({ node_id: nodeId }) => memberSeen(context, membership, nodeId)),
    redis: { state, link_up: linkUp, software },
  };
}

function memberSeen(context: SeeingContext, membership: Membership, nodeId: number): MemberSeen {
  const { heardMs, failedMs } = contactWith(context, nodeId);
  return {
    node_id: nodeId,
    heard_ms: heardMs === null ? null : Math.max(0, bootMs(context) - heardMs),
    // Equivalent mutant (ConditionalExpression 5): In a comparison null counts as 0, and the boot clock is above 0.
    answers: heardMs !== null && (failedMs === null || failedMs < heardMs),
    rtt_ms: context.memory.probes.get(nodeId)?.roundTripMs ?? null,
    wal: walFlows(context, membership, nodeId),
    way_back: context.memory.waysBack.get(nodeId)?.result,
  };
}

function walFlows({ memory }: SeeingContext, membership: Membership, nodeId: number): boolean | null {
  const { positions } = memory;
  if (positions === null) return null;
  if (configuredRole(membership) !== 'main') {
    return nodeId === membership.main_node_id ? receiverStreams(positions) : null;
  }
  const state = senderOf(positions, nodeId)?.state;
  return state === 'streaming' || state === 'catchup';
}
