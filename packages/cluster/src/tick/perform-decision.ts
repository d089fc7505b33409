/**
 * Starts the actions that the panel's loop (`loops/decide-loop.ts`) has decided. Does not start an action that still runs.
 * If an action fails, the loop soon decides again.
 */
import type { Action, ActionKind, Decision, FenceCause } from '@proxpanel/failover/decision/decision';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { askConfirmation } from '../lease/ask-confirmation.ts';
import { askPromises } from '../lease/promises.ts';
import { endLeftoverProtection } from '../membership/end-protection.ts';
import { startAfterCrash, startDatabase } from '../peers/start-after-crash.ts';
import { degradeDurability, restoreDurability } from '../replication/change-durability.ts';
import { openGate } from './open-gate.ts';
import type { TickContext } from './context.ts';
import { AUTOMATIC_ACTOR, failOver } from '../promotion/fail-over.ts';
import { handOver } from '../switchover/hand-over.ts';
import { extendGuardDeadline, renewLease, takeLease } from '../lease/hold-lease.ts';
import { acceptRemoval } from '../peers/end-membership.ts';
import { fenceDatabase, enforceFence } from '../peers/fence-database.ts';
import { meetEqualTerm, handleTerm } from '../peers/meet-term.ts';
import type { Membership } from '../ports/node-file.ts';
import { configuredRole, peerById } from '../state/membership.ts';
import { policyOf } from '../observing/observe-for-decision.ts';
import { markTookWrites } from '../observing/own-standing.ts';
import { noRoomOf, watchRoom } from '../observing/watch-room.ts';
import { recordEvent } from '../state/record-event.ts';
import { resumeMain } from '../promotion/resume-main.ts';

/** Starts every action that does not run yet, and returns at once. */
export function performDecision(context: TickContext, decision: Decision): void {
  const { runningActions } = context.memory;
  for (const action of decision.actions) {
    if (runningActions.has(action.kind) || !isDue(context, action.kind)) continue;
    const work = perform(context, action, decision)
      .catch((error: unknown) => {
        const level = error instanceof Fault ? 'warn' : 'error';
        context.log[level](
          { action: action.kind, rules: decision.rules, ...errorFields(error) },
          'cluster action failed',
        );
      })
      .finally(() => runningActions.delete(action.kind));
    runningActions.set(action.kind, work);
  }
}

/**
 * The shortest time between two starts of the same action. It is long for these actions, because each attempt may stop
 * writes, call other servers and write events.
 */
const operationPausesMs: Partial<Record<ActionKind, number>> = {
  hand_over: 10_000,
  end_database: 5_000,
  restore_durability: 5_000,
  fail_over: 1_000,
  resume_main: 1_000,
  end_protection: 1_000,
};

function isDue(context: TickContext, kind: ActionKind): boolean {
  // This decision would be too old when its turn comes.
  const changesDurability = kind === 'degrade_durability' || kind === 'restore_durability';
  if (changesDurability && context.memory.durabilityTurn !== null) return false;
  const pauseMs = operationPausesMs[kind];
  // Equivalent mutant (ConditionalExpression 2): No time is less than `undefined`, so the action is due.
  if (pauseMs === undefined) return true;
  const { actionsBegunMs } = context.memory;
  const nowMs = context.clock.steadyMs();
  if (nowMs - (actionsBegunMs.get(kind) ?? -Infinity) < pauseMs) return false;
  actionsBegunMs.set(kind, nowMs);
  return true;
}

/** Waits until all started actions have ended. Called at the end of the process. */
export async function waitForStartedActions(context: TickContext): Promise<void> {
  await Promise.all(context.memory.runningActions.values());
}

async function perform(context: TickContext, action: Action, decision: Decision): Promise<void> {
  const rule = decision.rules[0] ?? 0;
  switch (action.kind) {
    case 'open_gate':
      openGate(context);
      return;
    case 'fence':
      return fence(context, action.cause, action.why, rule);
    case 'keep_standby_signal':
      await context.replication.writeStandbySignal();
      context.memory.standbySignal = await context.replication.standbySignal();
      return;
    case 'end_protection':
      return endLeftoverProtection(context);
    case 'keep_guard':
      return decision.deadlineMs === null ? undefined : extendGuardDeadline(context, decision.deadlineMs);
    case 'take_lease':
      await takeLease(context, null);
      return;
    case 'renew_lease':
      return renewLease(context);
    case 'ask_promises':
      return askPromisesOften(context);
    case 'ask_confirmation':
      return askWhetherStillMain(context);
    case 'resume_main':
      return resumeIfRoom(context, decision);
    case 'start_database':
      // Until then rule 25 decides, so no hand-over begins beside the start.
      return startDatabase(context).finally(async () => {
        await context.database.look();
        context.memory.startTried = true;
      });
    case 'start_after_crash':
      return startAfterCrash(context);
    case 'end_database':
      return context.database.crashIfReadOnly();
    case 'hand_over':
      await handOver(context, action.toNodeId, decision, action.isForRoom);
      return;
    case 'fail_over':
      return failOver(context, decision, rule);
    case 'degrade_durability':
      return degradeDurability(context, rule);
    case 'restore_durability':
      return restoreDurability(context, rule);
    case 'tell_blocked':
      return tellBlocked(context, action.reasons, decision, rule);
  }
}

/** A full disk may have crashed PostgreSQL since the last probe. The next tick then decides with that fact. */
async function resumeIfRoom(context: TickContext, decision: Decision): Promise<void> {
  if (context.memory.noRoom === null) {
    await watchRoom(context);
    if (noRoomOf(context) !== undefined) return;
  }
  await resumeMain(context, { actor: 'system', reason: decision, claimed: false });
}

/** A main that was replaced and removed while it was off sends no heartbeat. So only these answers tell it of its removal. */
async function askWhetherStillMain(context: TickContext): Promise<void> {
  const { isRemoved } = await askConfirmation(context);
  if (!isRemoved || context.lock.running() !== null || context.database.view().state !== 'recovery') return;
  await context.lock.run(say('leaving the cluster'), () => acceptRemoval(context));
}

/**
 * Asks the secondaries to promise that they will not be promoted for a while. While the arbiter is away, the panel's loop
 * calls this ten times a second. This function asks only five times during the length of a lease.
 */
async function askPromisesOften(context: TickContext): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership === null) return;
  const { leaseTtlMs } = policyOf(context, membership);
  const askedMs = context.clock.steadyMs();
  if (askedMs - context.memory.promisesAskedMs < leaseTtlMs / 5) return;
  context.memory.promisesAskedMs = askedMs;
  await askPromises(context, leaseTtlMs);
}

async function fence(context: TickContext, cause: FenceCause, why: Sentence, rule: number): Promise<void> {
  const { membership } = context.nodeFile.get();
  if (membership === null) return;
  if (cause === 'superseded') {
    await meetNewerMain(context, membership);
    if (!writesBesideNewerLease(context, membership)) return;
  }
  if (cause === 'equal_term') return meetEqualTerm(context);
  // This server is fenced (must stay read-only) already, and its database may still be going into recovery. Wait for that,
  // but do not record the fence again.
  if (membership.fence !== null) return enforceFence(context);
  // Shut the gate (the panel's own stop for writes) first: the panel must not start a new write while the database goes into
  // recovery.
  context.roles.shutGate('lease');
  // Record before the fence that this secondary took writes. If the panel died after the fence, no other trace of these
  // writes would be left.
  // Equivalent mutant (ConditionalExpression 1): `withDoubt` changes nothing on a server that is not a secondary.
  if (configuredRole(membership) === 'secondary') await markTookWrites(context);
  await fenceDatabase(context);
  await context.database.look();
  await recordEvent(context, {
    type: 'main_fenced',
    message: why,
    actor: 'system',
    nodeId: membership.node_id,
    severity: 'critical',
    rule,
  });
}

/**
 * After a grant, main does not give up its role for a server that is not main yet. But with an arbiter, a higher term means that
 * another server has got the lease. So main must not write any more (docs/safety.md#terms).
 */
function writesBesideNewerLease({ nodeFile, arbiter, database }: TickContext, before: Membership): boolean {
  return arbiter.configured && nodeFile.get().membership?.term === before.term && database.view().state === 'writable';
}

async function meetNewerMain(context: TickContext, membership: Membership): Promise<void> {
  const lease = context.memory.arbiter.view?.main ?? null;
  const saidBy = [...context.memory.probes.values()]
    .flatMap(({ reply }) => (reply === null ? [] : [reply]))
    // The decision ignores such a reply, and so does `handleTerm`. It must not hide the reply or the lease that counts.
    .filter((reply) => !context.arbiter.configured || reply.main_node_id !== membership.node_id)
    .find(({ term }) => term > membership.term);
  if (saidBy !== undefined) {
    const peer = peerById(membership, saidBy.node_id);
    await handleTerm(context, {
      term: saidBy.term,
      mainNodeId: saidBy.main_node_id,
      saidBy: peer === null ? say('node {node_id}', { node_id: saidBy.node_id }) : `"${peer.display_name}"`,
      speakerIsMain: saidBy.main_node_id === saidBy.node_id,
    });
    // Equivalent mutant (ConditionalExpression 4, EqualityOperator 2): `handleTerm` ignores a lease whose term is not
    // higher.
  } else if (lease !== null && lease.term > membership.term) {
    await handleTerm(context, { term: lease.term, mainNodeId: lease.nodeId, saidBy: say('the arbiter') });
  }
}

async function tellBlocked(
  context: TickContext,
  reasons: readonly { readonly code: string }[],
  why: Sentence,
  rule: number,
): Promise<void> {
  await recordEvent(context, {
    type: 'failover_blocked',
    message: why,
    actor: AUTOMATIC_ACTOR,
    severity: 'critical',
    rule,
    details: { reasons: reasons.map(({ code }) => code) },
  });
}
