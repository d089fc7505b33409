/**
 * Main gives its role to a secondary without an admin, in three cases: its PostgreSQL is dead while its panel runs
 * (docs/safety.md#database-down), has lost WAL that a secondary holds (docs/safety.md#returned-main), or has no room
 * (docs/safety.md#cannot-save).
 */
import { AUTOMATIC_ACTOR } from '../promotion/fail-over.ts';
import { PLANS, stepNames } from '@proxpanel/failover/operations/plans';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';
import { candidatePeer } from './ask-candidate.ts';
import { awaitNewMain } from './await-new-main.ts';
import type { SwitchoverContext } from './context.ts';
import { beginOperation, startOperation } from '../operations/operation-record.ts';
import { recordEvent } from '../state/record-event.ts';
import { runPlan, type PlanRun, type RunStep } from '../operations/run-plan.ts';
import { requireMembership } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { awaitGrant, handOverStep, shutGate, tellFailure } from './switchover-main.ts';
import { rollbackSteps } from './rollback-steps.ts';
import { watchRoom } from '../observing/watch-room.ts';
import { shutDatabase } from '../promotion/shut-database.ts';
import { waitForLastProcess } from '../peers/orphans.ts';

/**
 * Pause after a failed hand-over. The panel's loop decides ten times a second, and without a pause each attempt would fail
 * in the same way.
 */
const AGAIN_AFTER_MS = 5_000;

/**
 * Starts a hand-over. Resolves once the operation is on disk and running. Does nothing within 5 s after a failed hand-over.
 *
 * @param why one sentence, for the event.
 * @param isForRoom main's database still runs, and must be fenced first.
 * @throws Fault BUSY when another operation runs.
 */
export async function handOver(
  context: SwitchoverContext,
  toNodeId: number,
  why: Sentence,
  isForRoom = false,
): Promise<void> {
  if (bootMs(context) - context.memory.handOverFailedMs < AGAIN_AFTER_MS) return;
  if (isForRoom && !(await mayFenceForRoom(context))) return;
  const run = isForRoom ? runForRoom(toNodeId) : handOverRun(toNodeId);
  const candidate = candidatePeer(context, toNodeId);
  const view = context.database.view();
  const full = say("{main}'s disk is full.", { main: requireMembership(context.nodeFile.get()).display_name });
  const down = say("Main's PostgreSQL is down ({fault})", { fault: view.sentence });
  const [reason, cause] = isForRoom ? [full, full] : view.state === 'recovery' ? [why, why] : [view, down];
  await startOperation(
    context,
    say('a hand-over'),
    async () => {
      const operation = await beginOperation(context, {
        kind: 'hand_over',
        actor: AUTOMATIC_ACTOR,
        reason,
        phases: stepNames(run.plan.kind),
        between: [requireMembership(context.nodeFile.get()).node_id, toNodeId],
      });
      await recordEvent(context, {
        type: 'failover_started',
        message: inTurn(cause, say('"{name}" is to take over.', { name: candidate.display_name })),
        actor: AUTOMATIC_ACTOR,
        severity: 'critical',
        details: { operation_id: operation.id },
      });
      return operation;
    },
    (operation) => runPlan(context, run, operation),
  );
}

export function handOverRun(candidateNodeId: number): PlanRun<SwitchoverContext> {
  return {
    plan: PLANS.hand_over,
    steps: {
      ...rollbackSteps,
      shut_gate: shutGate({ candidateNodeId, way: 'dead' }),
      hand_over: handOverWhenDead,
      await_grant: awaitGrant,
      await_new_main: awaitNewMain,
    },
    outcome: (context) =>
      say('"{name}" is the main server.', { name: candidatePeer(context, candidateNodeId).display_name }),
    onFailed: (context, operation, failed) => {
      context.memory.handOverFailedMs = bootMs(context);
      // Otherwise a candidate that fails again and again would keep main from starting a PostgreSQL that could run.
      context.memory.startTried = false;
      return tellFailure(context, operation, failed);
    },
  };
}

/** Somebody may have freed space since the last probe. And a fence that PostgreSQL refuses must not first end the clients. */
async function mayFenceForRoom(context: SwitchoverContext): Promise<boolean> {
  const { memory, database, replication } = context;
  await watchRoom(context);
  if (memory.noRoom === null) return false;
  const refusals = database.view().state === 'writable' ? (await replication.checkForShutdown()).refusals : [];
  memory.fenceRefusal = refusals.find(({ code }) => code === 'RESTART_AFTER_CRASH_OFF') ?? null;
  return memory.fenceRefusal === null;
}

/** As after a demotion, main gives the grant only to a candidate that has replayed all of its WAL. */
function runForRoom(candidateNodeId: number): PlanRun<SwitchoverContext> {
  const run = handOverRun(candidateNodeId);
  const fence: RunStep<SwitchoverContext> = (context, operation, signal) => {
    context.memory.handover.withoutRoomId = operation.id;
    return shutDatabase(context, operation, signal);
  };
  const steps = {
    shut_gate: shutGate({ candidateNodeId, way: 'demote' }),
    shut_database: fence,
    hand_over: handOverStep,
  };
  return { ...run, plan: PLANS.hand_over_for_room, steps: { ...run.steps, ...steps } };
}

const handOverWhenDead: RunStep<SwitchoverContext> = async (context, operation, signal) => {
  await waitForLastProcess(context, signal);
  return handOverStep(context, operation, signal);
};
