/**
 * Changes what node.json says of the cluster. The pure functions describe what an event changes: who is main, in which
 * term, whether main may take writes (docs/safety.md#terms, docs/safety.md#lease), and whether the data of this server are
 * a copy of main's (docs/safety.md#standings). `changeMembership` applies such a change. `mergeHoldAndFailover` takes over
 * what other members know of the hold and of the last failover.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Divergence, Promotion, Unproved, Hold, LastFailover } from '@proxpanel/contracts/cluster/role-change';
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { inFields, type Phrase } from '@proxpanel/contracts/messages/say';
import type { Sentence } from '@proxpanel/contracts/primitives';
import { withCaughtUp } from './absences.ts';
import type { StateContext } from './context.ts';
import type { Membership } from '../ports/node-file.ts';
import { attachedTo, configuredRole, isSameMembership, slotNameOf, withMain, withMembership } from './membership.ts';
import type { Fence } from '../ports/fence-schema.ts';

/** The membership directly before and after one change. If both are the same object, nothing was changed. */
export interface MembershipChange {
  readonly before: Membership | null;
  readonly after: Membership | null;
}

/**
 * Applies `change` after all earlier changes, and resolves once the result is on disk. If `change` returns its argument,
 * nothing is written. Does nothing if this server is in no cluster, or in another one than at the call.
 */
export async function changeMembership(
  { nodeFile }: Pick<StateContext, 'nodeFile'>,
  change: (membership: Membership) => Membership,
): Promise<MembershipChange> {
  const { membership: meant } = nodeFile.get();
  let done: MembershipChange = { before: null, after: null };
  await nodeFile.update((file) => {
    const next = isSameMembership(file.membership, meant) ? withMembership(file, change) : file;
    done = { before: file.membership, after: next.membership };
    return next;
  });
  return done;
}

/**
 * Returns whether main and term are the same as at an earlier check. If they are, the result of that check is still valid.
 */
export function isSameReign(now: Membership, earlier: Membership): boolean {
  return now.main_node_id === earlier.main_node_id && now.term === earlier.term;
}

/**
 * Removes every mark that says "these data may differ from main's": the fence (the stop of this server's writes),
 * `unproved` and the divergence.
 */
function withTrustedData(membership: Membership): Membership {
  return { ...membership, fence: null, divergence: null, unproved: null };
}

/**
 * Records that this secondary may not be main's copy. The time of the first doubt stays. A later reason replaces the first
 * one only if it adds that this server took writes. Changes nothing on a main, and on a server that has diverged already.
 */
export function withDoubt(membership: Membership, doubt: Unproved): Membership {
  if (configuredRole(membership) !== 'secondary' || membership.divergence !== null) return membership;
  const { unproved: before } = membership;
  if (before !== null && (before.took_writes || !doubt.took_writes)) return membership;
  return { ...membership, unproved: { ...doubt, since: before?.since ?? doubt.since } };
}

/**
 * Records that this server was compared with main, and has diverged. Changes nothing if main has changed since the
 * comparison began.
 */
export function withDivergence(membership: Membership, compared: Membership, divergence: Divergence): Membership {
  if (membership.divergence !== null || !isSameReign(membership, compared)) return membership;
  return { ...membership, divergence, unproved: null };
}

/** Records that this server has written more since it diverged. So it must be compared with main again. */
export function withDivergenceOutdated(membership: Membership, doubt: Unproved): Membership {
  return membership.divergence === null ? membership : { ...membership, divergence: null, unproved: doubt };
}

/**
 * Records that this server was compared with main, and follows it. Changes nothing if main has changed, or if this server
 * took writes, since the comparison began.
 *
 * @param line the timeline on which this server is main's copy.
 */
export function withAttachment(
  membership: Membership,
  compared: Membership,
  line: Membership['proved_line'],
): Membership {
  const { node_id: nodeId, unproved } = membership;
  if (!isSameReign(membership, compared)) return membership;
  if (unproved !== null && unproved.took_writes !== compared.unproved?.took_writes) return membership;
  const attached = { attached: attachedTo(membership), slot_name: slotNameOf(nodeId), proved_line: line };
  return { ...membership, ...attached, fence: null, unproved: null };
}

/** Records a finished repair: this server now has main's data and main's promotions, and follows main. */
export function withRepairedData(membership: Membership, promotions: Promotion[]): Membership {
  return {
    ...withTrustedData(membership),
    proved_line: null,
    attached: attachedTo(membership),
    promotions,
    slot_name: slotNameOf(membership.node_id),
  };
}

interface TakenLease {
  readonly leaseId: string;
  readonly term: number;
  /** Missing: not known. */
  readonly arbiterId?: string | undefined;
}

const leaseInFile = ({ leaseId, term, arbiterId }: TakenLease): Membership['lease'] => ({
  lease_id: leaseId,
  term,
  ...(arbiterId === undefined ? {} : { arbiter_id: arbiterId }),
});

/**
 * Records that this server took the lease, and a new term with it. Removes an admin's earlier permission to write without a
 * lease.
 */
export function withLeaseTaken(membership: Membership, taken: TakenLease): Membership {
  const { term } = taken;
  return { ...membership, term, lease: leaseInFile(taken), taken_term: term, arbiter_override: null };
}

/**
 * Records that this server found a lease that it had taken before. If it has met a higher term since then, keeps the higher
 * term.
 */
export function withLeaseRecovered(membership: Membership, found: TakenLease): Membership {
  const { term } = found;
  return {
    ...membership,
    term: Math.max(term, membership.term),
    lease: leaseInFile(found),
    taken_term: Math.max(term, membership.taken_term),
  };
}

export function withoutLease(membership: Membership): Membership {
  return membership.lease === null ? membership : { ...membership, lease: null };
}

/** Records that an admin lets this main write without a lease, in its present term only. */
export function withArbiterOverridden(membership: Membership): Membership {
  return { ...membership, arbiter_override: { term: membership.term } };
}

/** Records that this main has renewed a lease, so that it needs the admin's permission no more. */
export function withoutArbiterOverride(membership: Membership): Membership {
  return membership.arbiter_override === null ? membership : { ...membership, arbiter_override: null };
}

/** Returns whether an admin lets this main write without a lease, in its present term. */
export function isArbiterOverridden({ arbiter_override: override, term }: Membership): boolean {
  return override?.term === term;
}

export function withTermAtLeast(membership: Membership, term: number): Membership {
  return membership.term >= term ? membership : { ...membership, term };
}

/**
 * Gives back a term that this secondary claimed and did not use. Changes nothing if the server has met another term since.
 */
export function withClaimUndone(membership: Membership, term: number): Membership {
  const isClaimed = membership.term === term && membership.main_node_id !== membership.node_id;
  return isClaimed ? { ...membership, term: term - 1 } : membership;
}

/**
 * Returns whether a member is main of the term that it names, or was main of it until it met the other main of that term.
 */
export function hasBeenMain({ role, was_main: wasMain }: Pick<PeerStatusReply, 'role' | 'was_main'>): boolean {
  return role === 'main' || wasMain === true;
}

/** Returns the reason of a fence, a divergence or a doubt as a sentence. */
export function reasonOf({ reason, reason_said: said }: Pick<Fence, 'reason' | 'reason_said'>): Sentence {
  return { sentence: reason, said };
}

/**
 * Returns whether this server is one of two mains of its present term. It takes no writes until an admin has chosen between
 * the two. After the choice, one of them has a higher term, and the other one learns that term.
 */
export function isShutTwin({ fence, term }: Membership): boolean {
  return fence?.kind === 'equal_term' && fence.term === term;
}

/**
 * Returns whether this server tells the others that it was main of its present term. The other main of that term then shuts
 * its writes too. False if an older version of the panel shut this server: that version did not tell, so the other main has
 * gone on alone, perhaps for weeks. An update must not shut it.
 */
export function tellsThatItWasMain(membership: Membership): boolean {
  return isShutTwin(membership) && membership.fence?.is_told === true;
}

/**
 * Records that an admin chose this one of two mains of the same term. It needs a higher term than the other one: with the
 * same term, the two would shut each other again. With an arbiter, the new lease has brought that term already. Changes
 * nothing if this server has met a newer main since it was shut.
 */
export function withTwinChosen(membership: Membership): Membership {
  const { fence, term, lease, node_id: nodeId } = membership;
  if (fence?.kind !== 'equal_term') return membership;
  const isRaised = term > fence.term;
  if (isRaised && lease?.term !== term) return membership;
  const chosen = withTrustedData(withMain(membership, nodeId, isRaised ? term : term + 1));
  return isArbiterOverridden(membership) ? withArbiterOverridden(chosen) : chosen;
}

/**
 * Records that the database of this server was promoted, so that this server is main.
 *
 * @param earlier all promotions before this one.
 * @param ownEnd the end of this server's WAL, and the boot of the machine in which it was promoted.
 */
export function withOwnPromotion(
  membership: Membership,
  promotion: Promotion,
  earlier: readonly Promotion[],
  ownEnd: Membership['own_end'],
): Membership {
  return {
    ...withTrustedData(withMain(withCaughtUp(membership), promotion.node_id, promotion.term)),
    handover: null,
    promotions: [...earlier, promotion],
    own_end: ownEnd,
  };
}

/**
 * Records that an admin stopped the writes of this main. Changes nothing if this server has learned in the meantime that
 * another server is main. Its fence (the record why its writes are stopped) then names the new main's term, and must stay.
 */
export function withDemotion(membership: Membership, at: string, reason: Phrase): Membership {
  if (configuredRole(membership) !== 'main') return membership;
  return { ...membership, fence: { kind: 'ordered', at, ...inFields('reason', reason), term: membership.term } };
}

/** Undoes an admin's demotion. Any other fence stays. */
export function withoutDemotion(membership: Membership): Membership {
  return membership.fence?.kind === 'ordered' ? { ...membership, fence: null } : membership;
}

/**
 * Two notes that are shared with every server, also while main is dead: the hold (an admin's pause of automatic failover),
 * and the last automatic failover. Heartbeats, their replies and probes carry them
 * (docs/settings.md#the-clusters-settings).
 */
export interface Notes {
  readonly hold: Hold | null;
  readonly last_failover: LastFailover | null;
}

/**
 * Returns the hold with the later `set_at`. To end a hold, a server sets a new hold whose `until` has passed. So the end
 * reaches all servers in the same way as the hold did.
 */
export function newerHold(left: Hold | null, right: Hold | null): Hold | null {
  if (left === null || right === null) return left ?? right;
  return Date.parse(right.set_at) > Date.parse(left.set_at) ? right : left;
}

/**
 * Returns the failover of the higher term; in the same term, the later failover. If an admin has acknowledged a failover on
 * any server, it stays acknowledged.
 */
export function newerFailover(left: LastFailover | null, right: LastFailover | null): LastFailover | null {
  if (left === null || right === null) return left ?? right;
  if (left.term !== right.term) return left.term > right.term ? left : right;
  const [older, newer] = Date.parse(left.at) > Date.parse(right.at) ? [right, left] : [left, right];
  return { ...newer, acknowledged: newer.acknowledged || (older.acknowledged && older.at === newer.at) };
}

/**
 * Saves the hold and the failover that another member reports, if they are newer. Writes node.json only when something has
 * changed.
 */
export async function mergeHoldAndFailover(context: Pick<StateContext, 'nodeFile'>, said: Notes): Promise<void> {
  const known = context.nodeFile.get().membership;
  if (known === null || !isNews(known, said)) return;
  await changeMembership(context, (now) => ({
    ...now,
    hold: newerHold(now.hold, said.hold),
    last_failover: newerFailover(now.last_failover, said.last_failover),
  }));
}

function isNews(known: Notes, said: Notes): boolean {
  const hold = newerHold(known.hold, said.hold);
  const lastFailover = newerFailover(known.last_failover, said.last_failover);
  return !isDeepStrictEqual([known.hold, known.last_failover], [hold, lastFailover]);
}
