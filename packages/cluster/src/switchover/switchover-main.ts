/**
 * Main's operation in a planned change (docs/safety.md#stop, docs/safety.md#demote, docs/safety.md#grant,
 * docs/failover.md#switchover). Main first ends its writes, and then gives the candidate the grant: the permission to be
 * promoted.
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { PLANS } from '@proxpanel/failover/operations/plans';
import { logIfDefect } from '@proxpanel/contracts/defect';
import { Fault, isReplyLost, messageOf } from '@proxpanel/contracts/fault';
import { inTurn, say, type Phrase } from '@proxpanel/contracts/messages/say';
import { askToPrepare, candidatePeer } from './ask-candidate.ts';
import { awaitNewMain, followNewMain } from './await-new-main.ts';
import { checkForShutdown } from './check-for-shutdown.ts';
import type { SwitchoverContext } from './context.ts';
import {
  beginHandover,
  changeHandover,
  isDeparting,
  requireHandover,
  rolledBackBeforeGrant,
  waitForHandoverChange,
} from '../state/handover.ts';
import { requireMembership } from '../state/membership.ts';
import type { MainsHandover } from '../ports/handover-schema.ts';
import { untilAborted } from '../ports/shared/until-aborted.ts';
import { recordEvent } from '../state/record-event.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { FailedRun, PlanRun, RunStep, StepResult } from '../operations/run-plan.ts';
import { watchRoom } from '../observing/watch-room.ts';
import { shutDatabase } from '../promotion/shut-database.ts';
import { rollbackSteps } from './rollback-steps.ts';

const CALL_TIMEOUT_MS = 2_000;
const CHECK_TIMEOUT_MS = 10_000;
const PAUSE_MS = 50;
const POLL_MS = 1_000;

export interface SwitchoverPlan {
  readonly candidateNodeId: number;
  readonly way: MainsHandover['way'];
  /** If it aborts while writes still go on, the switchover is cancelled. */
  readonly shutBefore?: AbortSignal | undefined;
}

export function switchoverRun(plan: SwitchoverPlan): PlanRun<SwitchoverContext> {
  return {
    plan: PLANS.switchover_main,
    steps: {
      ...rollbackSteps,
      check: check(plan),
      shut_gate: shutGate(plan),
      shut_database: shutDatabase,
      hand_over: handOverStep,
      await_grant: awaitGrant,
      await_new_main: awaitNewMain,
      follow_new_main: followNewMain,
    },
    outcome: (context) =>
      say(
        isDeparting(context) ? '"{name}" is the main server.' : '"{name}" is the main server, and this one follows it.',
        { name: candidateName(context, plan) },
      ),
    onFailed: tellFailure,
  };
}

function candidateName(context: SwitchoverContext, { candidateNodeId }: SwitchoverPlan): string {
  return candidatePeer(context, candidateNodeId).display_name;
}

export async function tellFailure(
  context: SwitchoverContext,
  operation: Operation,
  { step, reason, pause }: FailedRun,
): Promise<void> {
  if (pause !== null) context.memory.hasHandOverFailed = true;
  const what =
    operation.kind === 'hand_over'
      ? say('The failover was cancelled.')
      : say(pause === null ? 'The switchover was cancelled before writes paused.' : 'The switchover was rolled back.');
  await recordEvent(context, {
    type: 'switchover_failed',
    message: inTurn(what, reason, pause),
    actor: operation.actor,
    severity: 'warning',
    details: { operation_id: operation.id, step, ...(pause === null ? {} : { without_writes_ms: pause.ms }) },
  });
}

/**
 * Prepares the change while main still takes writes, so that the pause for writes is short. The candidate gets ready, and
 * main's PostgreSQL writes its changed pages to disk (CHECKPOINT).
 */
const check =
  ({ candidateNodeId, shutBefore }: SwitchoverPlan): RunStep<SwitchoverContext> =>
  async (context, operation, stepSignal) => {
    const signal = shutBefore === undefined ? stepSignal : AbortSignal.any([stepSignal, shutBefore]);
    const order = { stage: 'check', kind: 'switchover', last_lsn: null, last_is_checkpoint: false } as const;
    const options = { timeoutMs: CHECK_TIMEOUT_MS, signal };
    const prepare = async (): Promise<void> => {
      const reasons = await askToPrepare(context, operation, candidateNodeId, order, options);
      if (reasons.length > 0) throw new Fault('BLOCKED', reasons.join(' '));
    };
    const askedMs = bootMs(context);
    await Promise.all([prepare(), checkpointIfRoom(context, operation.id, signal)]);
    // During a long checkpoint the candidate may have failed or fallen behind, and a backup may have begun on main.
    if (bootMs(context) - askedMs > CHECK_TIMEOUT_MS) {
      const [refusal] = (await checkForShutdown(context)).refusals;
      if (refusal !== undefined) throw new Fault('BLOCKED', refusal);
      await prepare();
    }
    signal.throwIfAborted();
    return { detail: say('"{name}" is ready.', { name: candidatePeer(context, candidateNodeId).display_name }) };
  };

/** On a full disk, a checkpoint crashes PostgreSQL (docs/safety.md#cannot-save). */
async function checkpointIfRoom(context: SwitchoverContext, operationId: string, signal: AbortSignal): Promise<void> {
  await watchRoom(context);
  if (context.memory.noRoom !== null) {
    context.memory.handover.withoutRoomId = operationId;
    return;
  }
  try {
    await untilAborted(signal, context.replication.checkpoint());
  } catch (error) {
    if (!signal.aborted) throw error;
    throw new Fault('BLOCKED', say('PostgreSQL did not finish its checkpoint in time. Check the load on its disk.'));
  }
}

export const shutGate =
  ({ candidateNodeId, way }: SwitchoverPlan): RunStep<SwitchoverContext> =>
  async (context, operation) => {
    const { term } = requireMembership(context.nodeFile.get());
    // Write standby.signal before the stop, so that the next start is read-only. Read the WAL position now: if PostgreSQL
    // does not end in time, the position shows whether its control file describes this stop or an earlier stop.
    const [positions] =
      way === 'stop'
        ? await Promise.all([context.replication.positions(), context.replication.writeStandbySignal()])
        : [null];
    const { timeline, systemIdentifier } = context.database.view();
    // Write the handover (the state of this change) to node.json before any writes are stopped: after a restart, the panel
    // must know why its database takes no writes.
    await beginHandover(context, {
      operation_id: operation.id,
      side: 'main',
      candidate_node_id: candidateNodeId,
      term,
      state: 'shutting',
      way,
      own_timeline: timeline,
      good_until: null,
    });
    const seen = { lsn: positions?.currentLsn ?? null, timeline, systemIdentifier };
    context.memory.handover.shut = { operationId: operation.id, atBootMs: bootMs(context), ...seen };
    context.roles.shutGate('handover');
    return { detail: say('The panel takes no writes.') };
  };

export const handOverStep: RunStep<SwitchoverContext> = async (context, operation, signal) => {
  const handover = requireHandover(context, 'main', operation.id);
  const isDead = handover.way === 'dead';
  const { end } = context.memory.handover;
  const known = end?.operationId === operation.id ? end : null;
  // Look at the database again. If it still accepts writes, a client that is still connected could write, and `answerGrant`
  // refuses the grant.
  const looked = context.database.look();
  const order = {
    stage: 'take_over',
    kind: isDead || operation.kind === 'hand_over' ? 'automatic_failover' : 'switchover',
    last_lsn: known?.lastLsn ?? null,
    last_is_checkpoint: known?.isCheckpoint ?? false,
  } as const;
  // If main's database is dead, the candidate uses the WAL that it has received. Otherwise main must know where its WAL
  // ends.
  if (known === null && !isDead) throw new Fault('BLOCKED', say('Where this server’s WAL ends is not known any more.'));
  for (;;) {
    try {
      const options = { timeoutMs: CALL_TIMEOUT_MS, signal };
      const reasons = await askToPrepare(context, operation, handover.candidate_node_id, order, options);
      await looked;
      if (reasons.length > 0) throw new Fault('BLOCKED', reasons.join(' '));
      return { detail: say('The candidate has begun.') };
    } catch (error) {
      logIfDefect(context.log, error, 'a call to the candidate failed');
      // After a lost reply ask again: the candidate may have begun. A refusal or the time limit ends the step.
      const isLost = isReplyLost(error) && !signal.aborted;
      if (isLost) await context.clock.sleep(PAUSE_MS, signal);
      else if (error === signal.reason)
        return withdrawUnlessGranted(context, operation, say('The candidate did not answer in time.'));
      else return withdrawUnlessGranted(context, operation, messageOf(error));
    }
  }
};

export const awaitGrant: RunStep<SwitchoverContext> = async (context, operation, signal) => {
  for (;;) {
    if (isHandedOver(context) || requireHandover(context, 'main', operation.id).state === 'granted')
      return grantedResult;
    const givenUp = context.memory.handover.givenUp.get(operation.id);
    if (givenUp !== undefined) return withdrawUnlessGranted(context, operation, givenUp);
    if (signal.aborted) {
      return withdrawUnlessGranted(context, operation, say('The candidate did not ask for the grant in time.'));
    }
    await waitForHandoverChange(context, POLL_MS, signal);
  }
};

/**
 * Returns whether the candidate is main already. It can be promoted within 0.3 s, and its announcement may arrive before its other
 * answers. The change is then no longer under way in node.json. If yet another server has become main, this one is fenced.
 */
function isHandedOver({ nodeFile }: SwitchoverContext): boolean {
  const { main_node_id: mainId, node_id: ownId, fence } = requireMembership(nodeFile.get());
  return mainId !== ownId && fence === null;
}

const grantedResult: StepResult = {
  detail: say('Granted: it can no longer be rolled back.'),
  granted: true,
};

/**
 * Rolls the change back, unless main has already given the grant. The state in node.json decides: it is either "granted" or
 * "rolled back", never both.
 *
 * @throws Fault BLOCKED if the change is rolled back.
 */
async function withdrawUnlessGranted(
  context: SwitchoverContext,
  operation: Operation,
  reason: Phrase,
): Promise<StepResult> {
  const after = await changeHandover(context, 'main', operation.id, rolledBackBeforeGrant);
  if (isHandedOver(context) || after?.state === 'granted') return grantedResult;
  throw new Fault('BLOCKED', reason);
}
