/** Makes the verdict that this server shows from its own one, and from the headlines of the members that it hears. */
import type { Condition } from '@proxpanel/contracts/health/conditions';
import type { SharedHeadline } from '@proxpanel/contracts/health/shared-verdict';
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import { chooseHeadline, shareHeadline, withHeadline } from '@proxpanel/failover/health/shared-headline';
import type { Membership } from '../ports/node-file.ts';
import { otherPeers } from '../state/membership.ts';
import type { StatusContext } from './context.ts';

/** If a finding disappears for less than this time, it counts as uninterrupted: a short lag does not end "Protected for 34 days". */
export const GRACE_MS = 30_000;
/** A shorter finding would reach the other page after its end. */
const SHARE_AFTER_MS = 3_000;

export function identityOf(code: string, nodeId: number | null, subject: string | null): string {
  return JSON.stringify([code, nodeId, subject]);
}

/** @param conditions those of `own`, the headline first. */
export function showVerdict(context: StatusContext, own: Verdict, conditions: readonly Condition[]): Verdict {
  const { membership } = context.nodeFile.get();
  const { memory } = context;
  const [first] = conditions;
  if (membership?.is_active !== true || first === undefined) {
    memory.sharedVerdict.headline = undefined;
    return withTrueSince(context, own);
  }
  const mine = shareHeadline(first, { nodeId: membership.node_id, name: membership.display_name });
  const others = headlinesHeard(context, membership).filter(
    (other) => !hasEndedHere(context, membership.term, other, conditions),
  );
  const chosen = chooseHeadline(mine, others);
  const firstMs = memory.verdict.seen.get(identityOf(first.code, first.node_id, first.subject))?.firstMs ?? 0;
  const lasting = context.clock.nowMs() - firstMs >= SHARE_AFTER_MS ? mine : null;
  // Main passes a secondary's headline on to the other secondaries.
  const passedOn = membership.main_node_id === membership.node_id ? chosen : null;
  memory.sharedVerdict.headline = passedOn ?? lasting ?? undefined;
  return withTrueSince(context, chosen === null ? own : withHeadline(own, chosen));
}

/** A secondary listens only to main. Both must hear each other, and agree on who is main. */
function headlinesHeard({ memory }: StatusContext, membership: Membership): SharedHeadline[] {
  const { node_id: self, main_node_id: main, term } = membership;
  return otherPeers(membership).flatMap(({ node_id: nodeId }) => {
    const probe = memory.probes.get(nodeId);
    if (probe?.lastFailedAtMs !== null || probe.reply === null || (self !== main && nodeId !== main)) return [];
    const { headline, sees, ...reply } = probe.reply;
    const hearsMe = sees?.members.some(({ node_id: id, answers }) => id === self && answers) === true;
    const isInStep = reply.term === term && reply.main_node_id === main;
    return headline !== undefined && headline.seen_by !== self && hearsMe && isInStep ? [headline] : [];
  });
}

/**
 * The other server hears a moment later of what has ended here, for example by Resume. A finding that has disappeared with a
 * role change has not ended: it is now the other server's to report.
 */
function hasEndedHere(
  { memory }: StatusContext,
  term: number,
  other: SharedHeadline,
  conditions: readonly Condition[],
): boolean {
  const identity = identityOf(other.code, other.node_id, other.subject);
  const isTrue = conditions.some(
    (own) => identityOf(own.code, own.node_id, own.subject) === identity && own.suppressed_by === null,
  );
  return !isTrue && memory.verdict.seen.get(identity)?.lastTerm === term;
}

/** The page says "Protected for 2 min" or "At risk for 7 min". That time must not reach back over the opposite level. */
function withTrueSince({ memory: { verdict: memory }, clock }: StatusContext, verdict: Verdict): Verdict {
  const nowMs = clock.nowMs();
  const { level, since } = verdict;
  const isCalm = level === 'protected' || level === 'by_hand';
  const earliestMs = isCalm ? memory.troubledMs : level === 'at_risk' ? memory.calmMs : 0;
  const sinceMs = Math.max(earliestMs, since === null ? nowMs : Date.parse(since));
  if (isCalm) memory.calmMs = nowMs;
  else if (level === 'act_now' || (level !== 'no_news' && nowMs - sinceMs >= GRACE_MS)) memory.troubledMs = nowMs;
  return since !== null && earliestMs > Date.parse(since)
    ? { ...verdict, since: new Date(earliestMs).toISOString() }
    : verdict;
}
