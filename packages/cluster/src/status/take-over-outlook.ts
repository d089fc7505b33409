/**
 * Tells whether a secondary would take over without an admin if main were lost now. All parts of the page use this answer,
 * so that they never contradict each other.
 */
import type { Reason } from '@proxpanel/contracts/primitives';
import { sayArbiterMissing } from '@proxpanel/failover/blockers/main-blockers';
import { isSignOfLife } from '@proxpanel/failover/blockers/find-blockers';
import { quoteServer, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { areCompatible } from '@proxpanel/failover/versions/panel-versions';
import type { StatusContext } from './context.ts';
import { configuredRole, otherPeers } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { findOffOrPaused } from '../observing/off-or-paused.ts';
import { policyOf } from '../observing/observe-for-decision.ts';
import { senderOf } from '../observing/observe-replication.ts';
import { bootMs } from '../state/peer-contact.ts';

export interface TakeOverOutlook extends Sentence {
  /** Reasons why no secondary takes over; empty if a secondary would take over. */
  readonly blockers: readonly Reason[];
}

/** On main, uses the last replies of the secondaries. On a secondary, answers only for this secondary. */
export function takeOverOutlook(context: StatusContext, membership: Membership): TakeOverOutlook {
  const isMain = configuredRole(membership) === 'main';
  const blockers = withoutBursts(context, isMain ? blockersSeenByMain(context, membership) : ownBlockers(context));
  if (blockers.length === 0) return { blockers, ...whenItTakesOver(context, membership) };
  const nobody = isMain
    ? say('If this server is lost now, no other one takes over by itself.')
    : say('If main is lost now, this server does not take over by itself.');
  return { blockers, ...nobody };
}

/**
 * Ignores the reason "too much of main's WAL is missing" for its first 30 s. Otherwise the answer would change at each
 * short burst of writes. The decision to take over does not use this function: there, this reason counts at once.
 */
function withoutBursts(context: StatusContext, blockers: readonly Reason[]): readonly Reason[] {
  const { verdict } = context.memory;
  if (!blockers.some(isOfFreshness)) {
    verdict.staleSinceMs = null;
    return blockers;
  }
  verdict.staleSinceMs ??= bootMs(context);
  const hasLasted = bootMs(context) - verdict.staleSinceMs >= BURST_MS;
  return hasLasted ? blockers : blockers.filter((blocker) => !isOfFreshness(blocker));
}

const BURST_MS = 30_000;

function isOfFreshness({ code }: Reason): boolean {
  return code === 'stale' || code === 'freshness_unknown';
}

function ownBlockers({ memory: { decision } }: StatusContext): readonly Reason[] {
  if (decision === null) {
    return [{ code: 'just_started', ...say('This server has just started and has not decided yet.') }];
  }
  return decision.blockers.filter((blocker) => !isSignOfLife(blocker));
}

/**
 * Finds the secondary with the fewest reasons against it, and returns those reasons. One secondary that can take over is
 * enough.
 */
function blockersSeenByMain(context: StatusContext, membership: Membership): readonly Reason[] {
  const peers = otherPeers(membership);
  const eligible = peers.filter((peer) => membership.placement?.manual_only_node_ids.includes(peer.node_id) !== true);
  const candidates = (eligible.length > 0 ? eligible : peers).map((peer): readonly Reason[] => {
    const name = peer.display_name;
    const probe = context.memory.probes.get(peer.node_id);
    const { positions } = context.memory;
    // If this peer receives no WAL, main's own list of WAL senders shows this at once. A probe may be half a minute old.
    if (positions !== null && senderOf(positions, peer.node_id) === null) {
      return [{ code: 'not_streaming', ...say('"{name}" does not receive what this server writes.', { name }) }];
    }
    if (probe?.reply == null || probe.lastFailure !== null) {
      return [{ code: 'candidate_silent', ...say('The panel of "{name}" does not answer.', { name }) }];
    }
    // The secondary says this too, but only after it has asked main.
    if (context.arbiter.configured && probe.reply.has_arbiter === false) {
      return [{ code: 'arbiter_missing', ...sayArbiterMissing(name) }];
    }
    const { blocks, standing, receiver_streaming: streams, version } = probe.reply;
    if (standing !== 'following' || !streams) {
      return [{ code: 'not_streaming', ...say('"{name}" does not receive what this server writes.', { name }) }];
    }
    if (!areCompatible(version, context.own.version)) {
      return [
        { code: 'versions_differ', ...say('"{name}" runs another panel version, {version}.', { name, version }) },
      ];
    }
    return (blocks?.automatic ?? []).map((reason) => ({
      code: reason.code,
      ...quoteServer(name, reason),
    }));
  });
  const [least] = candidates.toSorted((left, right) => left.length - right.length);
  // Main knows of the setting and the pauses before its secondaries do.
  const offOrPaused = findOffOrPaused(membership, context.clock.nowMs(), 'actor');
  return [...offOrPaused, ...(least ?? [noOther])].filter(isFirstOfItsCode);
}

const noOther: Reason = { code: 'no_candidate', ...say('There is no other server that could take over.') };

function isFirstOfItsCode({ code }: Reason, index: number, all: readonly Reason[]): boolean {
  return all.findIndex((other) => other.code === code) === index;
}

function whenItTakesOver(context: StatusContext, membership: Membership): Sentence {
  const { failoverAfterMs, leaseTtlMs } = policyOf(context, membership);
  return context.arbiter.configured
    ? say('When main is lost, a secondary takes over once its lease of {lease_ttl_ms} has ended.', {
        lease_ttl_ms: leaseTtlMs,
      })
    : say('When main is silent on every path for {failover_after_ms}, a secondary takes over.', {
        failover_after_ms: failoverAfterMs,
      });
}
