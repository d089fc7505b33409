/**
 * What main does after it has given the grant, its permission for the candidate to be promoted (docs/safety.md#grant). Main
 * waits until the candidate is main, and then follows it. If the candidate gives up, main takes its role back.
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { say, type Phrase } from '@proxpanel/contracts/messages/say';
import { absenceWaitMs } from '@proxpanel/failover/decision/lease';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { askToDiscard, candidatePeer, candidateGaveUpSentence } from './ask-candidate.ts';
import type { SwitchoverContext } from './context.ts';
import { gateCodesOfTick } from '../state/gate.ts';
import {
  changeHandover,
  endHandover,
  remainingGrantMs,
  requireHandover,
  rolledBackAfterGrant,
  waitForHandoverChange,
} from '../state/handover.ts';
import { mainPeer, requireMembership } from '../state/membership.ts';
import type { MainsHandover } from '../ports/handover-schema.ts';
import { probePeer } from '../peers/probe-peers.ts';
import { GrantRevoked, type RunStep, type StepResult } from '../operations/run-plan.ts';
import { askConfirmation } from '../lease/ask-confirmation.ts';
import { takeLease } from '../lease/hold-lease.ts';
import { handleTerm } from '../peers/meet-term.ts';
import { observeForDecision, policyOf } from '../observing/observe-for-decision.ts';
import { readArbiter } from '../lease/read-arbiter.ts';
import { changeMembership, withTermAtLeast } from '../state/change-membership.ts';
import { attachToMain, restoreSource } from '../replication/attach-to-main.ts';
import { observeReplication, receiverStreams } from '../observing/observe-replication.ts';
import { bootMs } from '../state/peer-contact.ts';
import { recordEvent } from '../state/record-event.ts';

/**
 * Time between two probes of the candidate. A shorter time would slow the promotion down: each answer costs main and the
 * candidate some milliseconds.
 */
const POLL_MS = 250;

export const awaitNewMain: RunStep<SwitchoverContext> = async (context, operation, signal) => {
  for (let isFirst = true; ; isFirst = false) {
    const membership = requireMembership(context.nodeFile.get());
    if (membership.main_node_id !== membership.node_id) {
      await endHandover(context, operation.id);
      // Open the gate (the panel's own stop for writes), so that the page no longer says "writes go on in a moment". This
      // server is a secondary now, so it takes no writes anyway.
      context.roles.openGate('handover', ...gateCodesOfTick);
      return {
        detail: say('"{name}" is main now.', { name: mainPeer(membership)?.display_name ?? '' }),
      };
    }
    const handover = requireHandover(context, 'main', operation.id);
    const givenUp = context.memory.handover.givenUp.get(operation.id);
    const needsLease = context.arbiter.configured && context.memory.handover.endedByAdminId !== operation.id;
    if (givenUp !== undefined && !needsLease) await goBack(context, operation, givenUp);
    if (givenUp !== undefined || remainingGrantMs(context, handover) <= 0) await settle(context, operation, handover);
    signal.throwIfAborted();
    // Probe the candidate, because its reply names the new main early. The candidate sends its announcement only after it has
    // promoted Redis. Directly after the grant it cannot be main yet, and a probe would only delay it.
    if (!isFirst) await probePeer(context, membership, candidatePeer(context, handover.candidate_node_id), signal);
    if (context.nodeFile.get().membership?.main_node_id === membership.node_id) {
      await waitForHandoverChange(context, POLL_MS, signal);
    }
  }
};

/**
 * Called when the grant has run out, or the candidate has given up. Main may take writes again only if the candidate
 * confirms that it has not used the grant, or if main can take the lease.
 */
async function settle(context: SwitchoverContext, operation: Operation, handover: MainsHandover): Promise<void> {
  const answer = await askToDiscard(context, operation.id, handover.candidate_node_id);
  const hasArbiter = context.arbiter.configured;
  const live = context.memory.handover;
  if (answer.kind === 'promoted' || answer.kind === 'unsettled') {
    live.unheardId = null;
    return;
  }
  const [discardedTerm, saidReason] = answer.kind === 'discarded' ? [answer.term, answer.reason] : [null, null];
  const reason =
    discardedTerm === null
      ? say('The candidate did not answer, and the lease is this server’s.')
      : saidReason === null
        ? say('The candidate did not use the grant.')
        : candidateGaveUpSentence(saidReason);
  if (!hasArbiter && discardedTerm !== null) await goBack(context, operation, reason);
  if (hasArbiter && (await regainLease(context, handover.candidate_node_id, discardedTerm))) {
    await goBack(context, operation, reason);
  }
  live.unheardId = operation.id;
  if (discardedTerm !== null && isArbiterLost(context)) {
    // The candidate has not used the grant. So this server is a main without a lease, and may write by the others' promises.
    await ensureTermAtLeast(context, discardedTerm);
    await goBack(context, operation, reason);
  }
}

/** Returns whether the arbiter has been silent for so long that this server cannot count on its old lease any more. */
function isArbiterLost(context: SwitchoverContext): boolean {
  const { arbiter, lease } = context.memory;
  const { leaseTtlMs } = policyOf(context, requireMembership(context.nodeFile.get()));
  const heardMs = Math.max(arbiter.heardMs ?? context.own.startedMs, lease?.renewedMs ?? -Infinity);
  return arbiter.silent && bootMs(context) - heardMs > leaseTtlMs;
}

/** Rolls the change back, and always throws. */
async function goBack(context: SwitchoverContext, operation: Operation, reason: Phrase): Promise<never> {
  await changeHandover(context, 'main', operation.id, (handover, membership) =>
    rolledBackAfterGrant(handover, membership, context.arbiter.configured),
  );
  throw new GrantRevoked(reason);
}

const LOOK_LIMIT_MS = 3_000;

/**
 * With an arbiter: decides whether main may take writes again after it has given the grant.
 *
 * Takes the lease back, if no other server can have used it. Three leases are safe to take. The first is this server's own
 * lease: it takes a new one, so that a late request of the candidate for the lease fails. The second is the candidate's
 * lease, after the candidate has said "discarded". The third is a lease that has ended, and whose term the candidate does not
 * know. It is safe only if all other servers say that this server is still main. In all other cases the candidate may be main
 * by its lease, and this function takes nothing.
 *
 * @param discardedTerm the term that the candidate sent with "discarded"; null if the candidate does not answer.
 * @returns whether this server holds the lease now. If the arbiter says that another server has taken a higher term, this
 * server accepts that server as main.
 */
async function regainLease(
  context: SwitchoverContext,
  candidateNodeId: number,
  discardedTerm: number | null,
): Promise<boolean> {
  await readArbiter(context, context.clock.timeout(LOOK_LIMIT_MS));
  const { view, silent, seenEnd } = context.memory.arbiter;
  // Equivalent mutant (ConditionalExpression 3): A read that has brought no view marks the arbiter as silent. The
  // condition is there for the compiler.
  if (view === null || silent) return false;
  // Equivalent mutant (ConditionalExpression 1): In a comparison null counts as 0. No term is lower, so nothing is
  // written.
  if (discardedTerm !== null) await ensureTermAtLeast(context, discardedTerm);
  // The arbiter has lost its data. So the panel's loop must find out again whether this server is still main.
  if (view.term === null) return discardedTerm !== null;
  const membership = requireMembership(context.nodeFile.get());
  // This server has heard of the new main while it waited for the answers. Its term is that main's term now.
  if (membership.main_node_id !== membership.node_id) return false;
  const holder = view.main;
  if (holder === null && mustWait(context)) return false;
  // Older data that somebody has restored do not know the term of the candidate.
  const isTermKnown = seenEnd?.isTrue !== false;
  const isOwn =
    holder?.nodeId === membership.node_id || (holder === null && isTermKnown && view.term <= membership.term);
  const isGiven = view.term === discardedTerm && (holder === null || holder.nodeId === candidateNodeId);
  // The candidate may have taken a term at the arbiter and died before it wrote that term to disk. Then its answer lacks the
  // term, so ask all other servers whether this server is still main.
  const isUnused = !isOwn && !isGiven && discardedTerm !== null && holder === null && (await isVouchedFor(context));
  if (!isOwn && !isGiven && !isUnused) {
    // Equivalent mutant (ConditionalExpression 4, EqualityOperator 2): On main, `handleTerm` does nothing with a term
    // that is not higher.
    if (discardedTerm === null && view.term > membership.term) {
      const mainNodeId = holder?.nodeId ?? candidateNodeId;
      await handleTerm(context, { term: view.term, mainNodeId, saidBy: say('the arbiter'), speakerIsMain: true });
    }
    return false;
  }
  try {
    await takeLease(context, holder === null ? null : { nodeId: holder.nodeId, term: holder.term });
    return true;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    context.log.info(errorFields(error), 'taking the lease back failed; retrying');
    return false;
  }
}

async function isVouchedFor(context: SwitchoverContext): Promise<boolean> {
  const { asked, confirmed } = await askConfirmation(context);
  return confirmed.length === asked;
}

/**
 * Returns whether to wait although the arbiter shows no lease. The arbiter may have lost its data, or this server did not
 * see the lease expire. Then another server may still believe that it holds the lease.
 */
function mustWait(context: SwitchoverContext): boolean {
  const membership = requireMembership(context.nodeFile.get());
  const { nowMs, arbiter } = observeForDecision(context, membership);
  // Equivalent mutant (BooleanLiteral 1, ConditionalExpression 2): Only a server with an arbiter calls this. The line
  // is there for the compiler.
  if (arbiter === null) return false;
  return absenceWaitMs(nowMs, arbiter, context.memory.decisionMemory, policyOf(context, membership)) > 0;
}

/**
 * Raises this server's term to the candidate's term. The candidate may have used that term without being promoted, so this
 * server's next term must be higher.
 */
async function ensureTermAtLeast(context: SwitchoverContext, term: number): Promise<void> {
  await changeMembership(context, (now) => withTermAtLeast(now, term));
}

const FOLLOW_POLL_MS = 50;
const START_EVERY_MS = 2_000;

/**
 * Last step of a planned change on the old main: it follows the new main, and records an event
 * (docs/safety.md#following-main).
 */
export const followNewMain: RunStep<SwitchoverContext> = async (context, operation, signal) => {
  if (context.memory.shutdown !== null)
    return { detail: say('This server follows after its next boot.'), skipped: true };
  if (context.memory.noRoom !== null) return { detail: say('This server follows when it has room.'), skipped: true };
  await untilCompared(context, signal, follows);
  return tellDemoted(context, operation);
};

/** Starts the former main's PostgreSQL as a standby, and asks `isDone` until it says yes. */
export async function untilCompared(
  context: SwitchoverContext,
  signal: AbortSignal,
  isDone: (context: SwitchoverContext, signal: AbortSignal) => Promise<boolean>,
): Promise<void> {
  // Start PostgreSQL in this step and not earlier: a start during the promotion of the new main would delay that promotion.
  let nextStartMs = -Infinity;
  while (!signal.aborted) {
    // Root's helper would not start PostgreSQL any more.
    if (context.memory.shutdown !== null) throw new Fault('DATABASE_DOWN', say('This server is shutting down.'));
    const { state } = await context.database.look();
    // Somebody has promoted it by hand, beside the new main. No operation may run while the panel's loop shuts it.
    if (state === 'writable') throw new Fault('NOT_SECONDARY', say('Its database was promoted and accepts writes.'));
    if (state === 'recovery' && (await isDone(context, signal))) return;
    if (state === 'down' && context.postgresControl.kind !== null && context.clock.steadyMs() >= nextStartMs) {
      nextStartMs = context.clock.steadyMs() + START_EVERY_MS;
      await startAgain(context, signal);
    }
    // If the signal aborts during this pause, the loop ends at its next check.
    await context.clock.sleep(FOLLOW_POLL_MS, signal);
  }
  throw new Fault('DATABASE_DOWN', say('No WAL of the new main has arrived yet; it is tried again by itself.'));
}

async function startAgain(context: SwitchoverContext, signal: AbortSignal): Promise<void> {
  const { postgresControl: control } = context;
  try {
    // The stopping PostgreSQL may still wait for its archiver. End it now: it has written all data, and cannot start as a
    // standby before it has ended.
    await control.endStop(signal);
    await control.start(signal);
  } catch (error) {
    context.log.warn(errorFields(error), 'restarting PostgreSQL as a standby failed; retrying');
  }
}

async function follows(context: SwitchoverContext, signal: AbortSignal): Promise<boolean> {
  try {
    const state = await attachToMain(context, signal);
    if (state === 'diverged') throw new Fault('BLOCKED', say('This server has diverged from the new main.'));
    if (state === 'attached') {
      const positions = await observeReplication(context);
      // An earlier panel may have ended between node.json and PostgreSQL's settings.
      if (positions?.receiver === null) await restoreSource(context);
      return receiverStreams(positions);
    }
    const membership = requireMembership(context.nodeFile.get());
    const main = mainPeer(membership);
    // Main's list of promotions decides whether this server may follow. The probe brings that list.
    if (main !== null) await probePeer(context, membership, main, signal);
    return false;
  } catch (error) {
    if (!(error instanceof Fault) || error.code === 'BLOCKED') throw error;
    context.log.info(errorFields(error), 'attaching to the new main failed; retrying');
    return false;
  }
}

async function tellDemoted(
  context: SwitchoverContext,
  { id, actor }: Pick<Operation, 'id' | 'actor'>,
): Promise<StepResult> {
  const membership = requireMembership(context.nodeFile.get());
  const name = mainPeer(membership)?.display_name ?? 'the new main';
  await recordEvent(context, {
    type: 'main_demoted',
    message: say('"{self}" handed over to "{name}" and follows it.', { self: membership.display_name, name }),
    actor,
    nodeId: membership.node_id,
    details: { operation_id: id, term: membership.term },
  });
  return { detail: say('WAL of "{name}" arrives here.', { name }) };
}
