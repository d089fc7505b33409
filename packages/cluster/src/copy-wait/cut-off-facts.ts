/** Reads from memory whether this main is cut off, or may be (docs/safety.md#cut-off). */
import { hasShownNetwork, nextStop, type CutOffFacts, type MemberTouch } from '@proxpanel/failover/decision/cut-off';
import { checksIsolation } from '../observing/isolation-facts.ts';
import { senderOf } from '../observing/observe-replication.ts';
import { knownWitnesses } from '../observing/witness-addresses.ts';
import type { Membership } from '../ports/node-file.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import { bootMs, contactWith, isSilent } from '../state/peer-contact.ts';
import type { CopyWaitContext } from './context.ts';
import { findSuccessors, pausedUntilMs } from './successors.ts';
import { stalledForMs, WAIT_LIMIT_MS } from './wait-for-copy.ts';

/** Early enough for the witnesses to have answered when the wait gives up. */
const DOUBT_AFTER_MS = 1_000;

/** Returns whether this main takes writes, but refuses sales. */
export function isCutOff({ memory, roles }: Pick<CopyWaitContext, 'memory' | 'roles'>): boolean {
  return memory.cutOff.stop !== null && roles.view().writesAllowed;
}

/** Returns the membership of a main that makes the isolation checks, and otherwise null. */
export function checkingMain(context: CopyWaitContext): Membership | null {
  const { membership } = context.nodeFile.get();
  const isMain = membership !== null && configuredRole(membership) === 'main';
  return isMain && checksIsolation(context, membership) ? membership : null;
}

export function streamsTo({ memory: { positions } }: CopyWaitContext, nodeId: number): boolean {
  const state = positions === null ? undefined : senderOf(positions, nodeId)?.state;
  return state === 'streaming' || state === 'catchup';
}

export function readCutOffFacts(context: CopyWaitContext, membership: Membership): CutOffFacts {
  const { clock, memory } = context;
  const { answeredMs, isolatedSinceMs } = memory.isolation.reachability;
  return {
    mayBeReplaced:
      memory.cutOff.overriddenMs === null &&
      // Witnesses that an admin chooses during a stop become known only after it.
      (memory.cutOff.stop !== null || knownWitnesses(membership).length > 0) &&
      findSuccessors(context, membership).some((successor) => pausedUntilMs(successor) <= clock.nowMs()),
    lostTouchMs: lostTouchMs(context, membership),
    witnessedMs: Math.max(answeredMs ?? -Infinity, memory.cutOff.witnessedMs),
    // A witness may have answered out of turn since the round that failed.
    isIsolated: isolatedSinceMs !== null && memory.cutOff.witnessedMs <= (memory.isolation.lastRoundMs ?? Infinity),
    members: otherPeers(membership).map(({ node_id: nodeId }) => touchOf(context, membership, nodeId)),
  };
}

/**
 * Returns the time of the earliest sign that no WAL gets through. A cut ends the WAL senders only after their time-out. A write that
 * waits shows it sooner, and its polls also see first that the senders have ended.
 */
export function lostTouchMs(context: CopyWaitContext, membership: Membership): number | null {
  const { cutOff, copyWaits } = context.memory;
  const signsMs: number[] = [];
  if (!otherPeers(membership).some(({ node_id: id }) => streamsTo(context, id)))
    signsMs.push(Math.max(context.own.startedMs, cutOff.lastStreamMs));
  const steadyMs = context.clock.steadyMs();
  const stalledMs = stalledForMs(copyWaits, steadyMs);
  if (stalledMs !== null && stalledMs >= DOUBT_AFTER_MS) signsMs.push(bootMs(context) - stalledMs + DOUBT_AFTER_MS);
  if (stalledMs !== null && copyWaits.unfollowedMs !== null)
    signsMs.push(bootMs(context) - Math.min(stalledMs, steadyMs - copyWaits.unfollowedMs));
  return signsMs.length === 0 ? null : Math.min(...signsMs);
}

function touchOf(context: CopyWaitContext, membership: Membership, nodeId: number): MemberTouch {
  const contact = contactWith(context, nodeId);
  const otherPath = context.memory.isolation.otherPaths.get(nodeId);
  return {
    isReached: streamsTo(context, nodeId) || !isSilent(contact),
    staysBack: otherPath?.isUrgent === true && otherPath.staysBack,
    heardMs: contact.heardMs ?? -Infinity,
    probedMs: Math.max(contact.probedMs ?? -Infinity, contact.failedMs ?? -Infinity),
    deniesRole: deniesRole(context, membership, nodeId),
  };
}

function deniesRole({ memory }: CopyWaitContext, { term, node_id: ownId }: Membership, nodeId: number): boolean {
  const probe = memory.probes.get(nodeId);
  if (probe?.lastFailedAtMs !== null || probe.reply === null) return false;
  const { reply } = probe;
  if (reply.term > term || (reply.term === term && reply.main_node_id !== ownId)) return true;
  // A candidate raises its term only after its first steps.
  const isBusy = reply.blocks?.automatic.some(({ code }) => code === 'operation_running') === true;
  return isBusy && reply.standing === 'following';
}

/** Returns whether a reply that no secondary has confirmed must wait on, until main knows whether it is cut off. */
export function awaitsNetwork(context: CopyWaitContext): boolean {
  const membership = checkingMain(context);
  if (membership === null) return false;
  const facts = readCutOffFacts(context, membership);
  if (hasShownNetwork(facts)) return false;
  // The checks have their result, and the next tick stops the sales.
  if (nextStop(null, facts, bootMs(context)) !== null) return true;
  // Hundreds of routers take long to ask. Any other delay is a fault of the checks, which must not stop the sales.
  const { copyWaits, isolation } = context.memory;
  const nowMs = context.clock.steadyMs();
  // While the panel hung, the checks could not run either.
  const waitedMs = Math.min(stalledForMs(copyWaits, nowMs) ?? 0, nowMs - copyWaits.awakeSinceMs);
  return isolation.isSearching || waitedMs < WAIT_LIMIT_MS;
}

/** Returns whether main must find out at once if it has a network. */
export function isInDoubt(context: CopyWaitContext): boolean {
  const membership = checkingMain(context);
  if (membership === null || lostTouchMs(context, membership) === null) return false;
  const facts = readCutOffFacts(context, membership);
  // The witnesses may have returned since a round that failed earlier.
  const hasAsked = (context.memory.isolation.lastRoundMs ?? -Infinity) >= (facts.lostTouchMs ?? Infinity);
  return !(facts.isIsolated && hasAsked) && !hasShownNetwork(facts);
}

/** Returns whether main should hear at once of a member that returns: it may have taken over. */
export function missesSuccessor(context: CopyWaitContext): boolean {
  const membership = checkingMain(context);
  if (membership === null) return false;
  if (context.memory.cutOff.stop !== null) return true;
  return lostTouchMs(context, membership) !== null && findSuccessors(context, membership).length > 0;
}
