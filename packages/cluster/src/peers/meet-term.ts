/**
 * What a server does when another member names a term (docs/safety.md#terms). If main meets a higher term, another server
 * has replaced it. So main fences itself: it stops its own writes. A secondary remembers the higher term. This file deletes
 * no data, and does not choose between two mains.
 */
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { inTurn, say, type Phrase } from '@proxpanel/contracts/messages/say';
import { yieldsTo } from '@proxpanel/failover/decision/lease';
import { formatLsn } from '@proxpanel/failover/replication/lsn';
import { errorFields } from '@proxpanel/contracts/defect';
import type { PeersContext } from './context.ts';
import { enforceFence, fenceWithoutRecord } from './fence-database.ts';
import { configuredRole, otherPeers, peerById, withMain, targetOf } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { bootMs } from '../state/peer-contact.ts';
import { recordEvent } from '../state/record-event.ts';
import { changeMembership, hasBeenMain, isArbiterOverridden, withoutLease } from '../state/change-membership.ts';
import { withMainFenced, withMainHandedOver, withMetTerm } from '../state/who-may-write.ts';
import { ownPromotions, idsOf } from '../observing/promotions.ts';
import type { LeaseContext } from '../lease/context.ts';

interface NamedTerm {
  readonly term: number;
  /** Main of that term; null when the member that named the term does not know it (yet). */
  readonly mainNodeId: number | null;
  /** The member that named the term, in words for the event. */
  readonly saidBy: Phrase;
  /**
   * True if the member that named the term is already main of that term, and not only a candidate. Then both servers may
   * have taken writes.
   */
  readonly speakerIsMain?: boolean;
}

/** Acts on a term that another member named. Returns true when this server was main and is now fenced. */
export async function handleTerm(context: PeersContext, met: NamedTerm): Promise<boolean> {
  const { membership } = context.nodeFile.get();
  if (membership?.is_active !== true || met.term < membership.term) return false;
  const wasMain = configuredRole(membership) === 'main';
  if (met.term === membership.term) {
    if (!wasMain) await learnMain(context, met);
    return false;
  }
  if (!wasMain) {
    await changeMembership(context, (now) => withMetTerm(now, met));
    return false;
  }
  // The arbiter gave this term to this server itself, but the arbiter's answer was lost. `recoverLease` finds the lease.
  if (context.arbiter.configured && met.mainNodeId === membership.node_id) return false;
  if (isGivingAway(membership)) {
    // The candidate uses the higher term before it is main, and may still give up.
    if (met.speakerIsMain !== true) return false;
    if (isGrantedTo(membership, met.mainNodeId)) {
      await handOver(context, met);
      return false;
    }
  }
  const reason = say('Superseded: {said_by} is at term {term}, this server was main of term {own_term}.', {
    said_by: met.saidBy,
    term: met.term,
    own_term: membership.term,
  });
  const { state } = context.database.view();
  const tookWrites = takesWrites(context);
  const isFirst = await shut(context, reason, met);
  if (!isFirst) return true;
  const other = { nodeId: met.mainNodeId, term: met.term };
  const event = { actor: inTurn(met.saidBy).sentence, severity: 'critical', nodeId: membership.node_id } as const;
  const details = splitBrainDetails(context, membership, other);
  if (state === 'recovery' || state === 'starting') {
    // No writes had to be stopped. A database that comes up writable gets its own event (loops/fence-service.ts).
    const message = say('"{name}" is back, read-only: another server has taken over.', {
      name: membership.display_name,
    });
    await recordEvent(context, { ...event, details, type: 'main_fenced', actor: 'system', severity: 'info', message });
    return true;
  }
  if (met.speakerIsMain === true && tookWrites) {
    // This happens when a broken link between two servers works again: the next probe names the higher term
    // (docs/safety.md#two-servers-alone). Both servers keep their rows, and an admin chooses between them.
    const message = say('Two servers took writes: "{name}" and {said_by}. The rows of both are kept.', {
      name: membership.display_name,
      said_by: met.saidBy,
    });
    await recordEvent(context, { ...event, details, type: 'split_brain_detected', message });
  }
  const message = say('"{name}" no longer accepts writes, because {said_by} reported a newer main server.', {
    said_by: met.saidBy,
    name: membership.display_name,
  });
  // A database that does not answer, as while its machine starts, has no writes to stop.
  const severity = state === 'writable' ? 'critical' : 'warning';
  await recordEvent(context, { ...event, details, type: 'main_fenced', severity, message });
  return true;
}

/** A few checks of PostgreSQL: each may take 2 s. */
const SLOW_ANSWER_MS = 10_000;

/** A busy PostgreSQL that answers a check too late counts as down for a moment, and still takes writes. */
function takesWrites(context: PeersContext): boolean {
  if (!context.roles.view().writesAllowed) return false;
  const { state, refused } = context.database.view();
  if (state === 'writable') return true;
  const { lastWritable } = context.memory;
  return !refused && lastWritable !== null && bootMs(context) - lastWritable.askedMs < SLOW_ANSWER_MS;
}

/**
 * A candidate waits 20 s for the answer to its claim (promotion/fence-main.ts). The sender of a heartbeat waits 5 s.
 * Main needs most of this time to end its writes.
 */
const ASK_LIMIT_MS = 3_000;

/**
 * Meets a term whose sender was not main of it when it sent the request. Usually the sender is a candidate.
 *
 * Acts on the term, unless its sender has given it up meanwhile. A candidate gives its term up if main does not answer in
 * time. If main's panel hung, it reads this request only later. Main would then shut its writes for a candidate that does not
 * become main, and no server would take writes. So main first asks the sender for its present term. If the sender does not
 * answer, main believes the request: two main servers would be worse.
 *
 * @returns false if the sender has given the term up.
 */
export async function meetClaimedTerm(context: PeersContext, senderId: number, met: NamedTerm): Promise<boolean> {
  const { membership } = context.nodeFile.get();
  // Equivalent mutant (ConditionalExpression 4): Without a membership, the configured role is standalone.
  if (membership !== null && configuredRole(membership) === 'main' && met.term > membership.term) {
    const present = await presentStatusOf(context, membership, senderId);
    if (present !== null && present.term < met.term) return false;
    // A cut link delivers the request when it heals. If the sender has become main meanwhile, both have taken writes.
    if (present?.main_node_id === senderId) {
      await handleTerm(context, { ...met, term: present.term, mainNodeId: senderId, speakerIsMain: true });
      return true;
    }
  }
  await handleTerm(context, met);
  return true;
}

/** Returns null if the sender does not answer. */
async function presentStatusOf(
  context: PeersContext,
  membership: Membership,
  senderId: number,
): Promise<PeerStatusReply | null> {
  const sender = peerById(membership, senderId);
  // Equivalent mutant (ConditionalExpression 2): The question to nobody then fails, and the claim is believed too.
  if (sender === null) return null;
  try {
    const target = targetOf(membership, sender);
    return (await context.peers.call('peerStatus', target, undefined, { timeoutMs: ASK_LIMIT_MS })).body;
  } catch (error) {
    context.log.warn(errorFields(error), "verifying a peer's higher term failed; accepting the term");
    return null;
  }
}

/**
 * Fences this main when another server is, or was, main of the same term: admins said "I am the only main" on both servers,
 * or two secondaries that did not hear each other were promoted. The other main does the same as soon as it hears of this
 * one. An admin then chooses which server continues as main (docs/safety.md#terms). With an arbiter, the lease decides
 * instead. Does nothing if this server is not main any more, or has no reason to shut itself.
 */
export async function meetEqualTerm(context: PeersContext, otherNodeId?: number): Promise<void> {
  const { membership } = context.nodeFile.get();
  // Equivalent mutant (ConditionalExpression 3): Without a membership, the configured role is standalone.
  if (membership === null || configuredRole(membership) !== 'main') return;
  const twin = otherNodeId ?? twinOf(context, membership);
  if (twin === null || !isShutBy(context, membership, twin)) return;
  const replaced = hasLease(context, twin);
  const { term } = membership;
  const reason = replaced
    ? say('Node {node_id} is main of the same term {term} and has the lease, so this server was shut.', {
        node_id: twin,
        term,
      })
    : say('Node {node_id} is main of the same term {term}: both were shut, and an admin chooses which one goes on.', {
        node_id: twin,
        term,
      });
  const details = splitBrainDetails(context, membership, { nodeId: twin, term });
  const isFirst = await shut(context, reason, { term, mainNodeId: twin, saidBy: '' });
  if (!isFirst) return;
  const event = { actor: 'system', severity: 'critical', nodeId: membership.node_id, details } as const;
  const name = peerById(membership, twin)?.display_name ?? `node ${String(twin)}`;
  const both = { self: membership.display_name, other: name };
  const found = say(
    'Two servers took writes as main at the same time: "{self}" and "{other}". The rows of both are kept.',
    both,
  );
  const shutNow = replaced
    ? say('"{self}" and "{other}" were both main. "{other}" has the lease, so "{self}" takes no writes now.', both)
    : say(
        '"{self}" and "{other}" were both main, so both take no writes now. An admin chooses which one goes on.',
        both,
      );
  // With a lease, the two were main one after the other.
  if (!replaced) await recordEvent(context, { ...event, type: 'split_brain_detected', message: found });
  await recordEvent(context, { ...event, type: 'main_fenced', message: shutNow });
}

function twinOf(context: PeersContext, membership: Membership): number | null {
  const twin = otherPeers(membership).find(({ node_id: nodeId }) => {
    const reply = context.memory.probes.get(nodeId)?.reply ?? null;
    return reply?.term === membership.term && hasBeenMain(reply) && isShutBy(context, membership, nodeId);
  });
  return twin?.node_id ?? null;
}

/** Returns whether this main shuts itself for that other main of its term. The panel's loop uses the same rule. */
function isShutBy({ arbiter, memory }: PeersContext, membership: Membership, nodeId: number): boolean {
  const self = { lease: memory.lease, overridden: isArbiterOverridden(membership) };
  const lease = memory.arbiter.view?.main ?? null;
  return yieldsTo({ self, arbiter: arbiter.configured ? { lease } : null }, nodeId);
}

function hasLease({ memory }: PeersContext, nodeId: number | null): boolean {
  return memory.arbiter.view?.main?.nodeId === nodeId;
}

/**
 * Shuts the gate (the panel's own switch for writes), writes the fence to node.json, then fences the database. Returns
 * whether this call wrote the fence.
 */
async function shut(context: PeersContext, reason: Phrase, met: NamedTerm): Promise<boolean> {
  const { gateShutBy: shutBefore } = context.roles.view();
  // Shut the gate first: the panel must not start a new write while the database is being made read-only.
  context.roles.shutGate('fence', reason);
  const at = new Date(context.clock.nowMs()).toISOString();
  const recorded = changeMembership(context, (now) =>
    withMainFenced(now, met, { at, reason, hasLease: hasLease(context, met.mainNodeId) }),
  );
  await fenceWithoutRecord(context, recorded);
  const { before, after } = await recorded;
  if (configuredRole(after) === 'main') {
    // This server has got a newer term in the meantime, so it stays main. With `asking`, the panel's loop (`tick/`) opens the
    // gate again.
    if (shutBefore !== 'fence') context.roles.shutGate(shutBefore ?? 'asking');
    return false;
  }
  await enforceFence(context);
  // Another server is main now. So this server's lease has ended, or the new main has it. Only forget the lease here, and do
  // not end it at the arbiter.
  await forgetLease(context);
  // Two calls may bring the same new term at the same time. Only the first call records the events.
  return before !== after;
}

/**
 * Deletes the lease from this server's memory and node.json, but does not tell the arbiter. The caller uses this for a lease
 * that has ended, or that the new main has taken over.
 */
async function forgetLease(context: LeaseContext): Promise<void> {
  context.memory.lease = null;
  await changeMembership(context, withoutLease);
}

/**
 * Returns whether this main has allowed a candidate to take over (the grant), or has taken this permission back. After a
 * grant, main takes no writes, and the candidate uses a higher term before it is main. So the higher term alone does not
 * mean that the candidate is main already. Before a grant, a higher term comes from another promotion, for example an admin's.
 */
function isGivingAway({ handover }: Membership): boolean {
  return (
    handover?.side === 'main' &&
    (handover.state === 'granted' || handover.state === 'rolled_back') &&
    handover.good_until !== null
  );
}

/** Returns whether this main has allowed that server to take over. Any other new main may lack rows of this one. */
function isGrantedTo({ handover }: Membership, nodeId: number | null): boolean {
  return handover?.state === 'granted' && handover.candidate_node_id === nodeId;
}

/** Ends a switchover: the candidate is main now, this server follows it, and nothing is fenced. */
async function handOver(context: PeersContext, met: NamedTerm): Promise<void> {
  context.memory.lease = null;
  await changeMembership(context, (now) => withMainHandedOver(now, met));
}

/**
 * Writes to node.json who is main of the present term. A server often learns a new term before that term has a main. A later
 * probe or announcement then names the main.
 */
async function learnMain(context: PeersContext, met: NamedTerm): Promise<void> {
  const { mainNodeId, term } = met;
  if (met.speakerIsMain !== true || mainNodeId === null) return;
  await changeMembership(context, (now) => {
    if (now.term !== term || now.main_node_id === mainNodeId) return now;
    // If two servers are main of one term, this server keeps its main until the writes of that main are stopped. Without
    // this rule, it would change its main with each probe.
    const known = context.memory.probes.get(now.main_node_id);
    const isMain = known?.lastFailedAtMs === null && known.reply?.role === 'main' && known.reply.term === term;
    return isMain ? now : withMain(now, mainNodeId, term);
  });
}

/**
 * Returns the `details` of an event. The other server's values come from its last reply to a probe, or from its
 * announcement. A value that is not known yet is null.
 */
function splitBrainDetails(
  context: PeersContext,
  membership: Membership,
  other: { readonly nodeId: number | null; readonly term: number },
): Record<string, unknown> {
  const { positions, mainsPromotions, probes } = context.memory;
  // Equivalent mutant (ConditionalExpression 2): No probe is kept under the key null.
  const reply = other.nodeId === null ? null : (probes.get(other.nodeId)?.reply ?? null);
  const announced = mainsPromotions?.nodeId === other.nodeId ? mainsPromotions.promotions : null;
  const theirs = announced ?? reply?.promotions ?? null;
  const last = theirs?.at(-1) ?? null;
  const ownLsn = positions?.currentLsn ?? positions?.receiveLsn ?? null;
  return {
    own_term: membership.term,
    own_timeline: context.database.view().timeline,
    own_promotion_ids: idsOf(ownPromotions(context)),
    own_last_lsn: ownLsn === null ? null : formatLsn(ownLsn),
    met_term: other.term,
    other_node_id: other.nodeId,
    other_timeline: last?.timeline ?? null,
    other_promotion_ids: theirs === null ? null : idsOf(theirs),
    other_fork_lsn: last?.fork_lsn ?? null,
    other_last_lsn: reply?.write_lsn ?? null,
  };
}
