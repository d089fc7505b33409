/**
 * Runs an operation: the steps of its plan, one after the other. Records each step before and after it runs. The plan also
 * says what to do if a step fails (packages/failover/src/operations/plans.ts).
 */
import { Defect, errorFields } from '@proxpanel/contracts/defect';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import {
  afterFailure,
  nextStep,
  type OnFailure,
  type Plan,
  type PlanStep,
  type StepName,
} from '@proxpanel/failover/operations/plans';
import { sentenceOf, SpokenError } from '@proxpanel/contracts/fault';
import { inTurn, say, type Phrase, type Sentence } from '@proxpanel/contracts/messages/say';
import type { OperationsContext } from './context.ts';
import { beginPhase, endOperation, endPhaseAndBeginNext, phaseOf, setPhase } from './operation-record.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { StateContext } from '../state/context.ts';

export interface StepResult {
  readonly detail: Phrase;
  readonly skipped?: boolean;
  /**
   * True if main gave the grant in this step: the permission to take over. This is the point of no return
   * (docs/safety.md#grant).
   */
  readonly granted?: boolean;
}

/**
 * Runs one step. After an interruption the step may run again, and must then end with the same result. The signal aborts at
 * the step's time limit, and the step then stops.
 */
export type RunStep<Context extends OperationsContext> = (
  context: Context,
  operation: Operation,
  signal: AbortSignal,
) => Promise<StepResult>;
export type StepTable<Context extends OperationsContext> = Partial<Record<StepName, RunStep<Context>>>;

/**
 * Thrown by a step that can no longer succeed, because this server's lease has ended. The panel has then stopped the writes
 * of the promoted database again. The operation ends, and the decision loop decides again what to do.
 */
export class StepObsolete extends SpokenError {
  constructor(phrase: Phrase) {
    super(phrase);
    this.name = 'StepObsolete';
  }
}

/**
 * Thrown by a step when its operation must be undone although main has already given the grant (the permission to take
 * over). For example, the candidate sent a signed "discarded": it will never promote itself in this operation.
 */
export class GrantRevoked extends SpokenError {
  constructor(phrase: Phrase) {
    super(phrase);
    this.name = 'GrantRevoked';
  }
}

/** Pause between two attempts of a step that has to succeed. */
const REPEAT_PAUSE_MS = 500;

/**
 * `Context` is the type of the ports and the memory that the steps use. The folder to which the plan belongs defines it in
 * its `context.ts`.
 */
export interface PlanRun<Context extends OperationsContext> {
  readonly plan: Plan;
  readonly steps: StepTable<Context>;
  /** Returns the sentence with which a successful operation ends. */
  readonly outcome: (context: Context) => Phrase;
  /** Called once to record the event, if the operation failed or was rolled back. */
  readonly onFailed: (context: Context, operation: Operation, failed: FailedRun) => Promise<void>;
}

export interface FailedRun {
  readonly step: string;
  readonly reason: Sentence;
  /** If the operation was undone: for how long no server took writes. null: the operation failed and was not undone. */
  readonly pause: WritePause | null;
}

/**
 * Runs the plan and returns the ended operation. Does not throw when a step fails. Throws when the operation cannot be
 * written to disk, or when this process ends.
 *
 * @param onDisk resolves when `begun` is on disk, if the caller has not waited for that.
 */
export async function runPlan<Context extends OperationsContext>(
  context: Context,
  run: PlanRun<Context>,
  begun: Operation,
  onDisk = Promise.resolve(),
): Promise<Operation> {
  let operation = begun;
  let written = onDisk;
  const next = (passed: Operation): string | null => nextStep(run.plan, passed)?.name ?? null;
  for (;;) {
    const step = nextStep(run.plan, operation);
    if (step === null) {
      await written;
      return endOperation(context, operation, 'completed', run.outcome(context));
    }
    // Usually the record already says that this step runs, because it was written at the end of the previous step.
    // Exceptions: the operation has just begun, or continues after a restart.
    if (!isRunning(operation, step.name)) ({ operation, written } = beginPhase(context, operation, step.name));
    if (step.onDiskFirst === true) await written;
    const outcome = await attempt(context, run, step, operation);
    // Do not begin the next step before the start of this step is on disk. So the record on disk is at most one step late. A
    // light step is an exception: it changes nothing that the panel needs to know after a restart.
    if (step.isLight !== true) await written;
    if ('error' in outcome) {
      const ended = await fail(context, run, operation, step, outcome.error);
      if (ended.state !== 'running') return ended;
      operation = ended;
      continue;
    }
    const { result } = outcome;
    const granted = result.granted === true ? { ...operation, granted: true } : operation;
    const ended = { name: step.name, state: stateOf(result), detail: result.detail };
    ({ operation, written } = endPhaseAndBeginNext(context, granted, ended, next));
  }
}

type Outcome = { readonly result: StepResult } | { readonly error: unknown };

async function attempt<Context extends OperationsContext>(
  context: Context,
  run: PlanRun<Context>,
  step: PlanStep,
  operation: Operation,
): Promise<Outcome> {
  try {
    return { result: await perform(context, run, step.name, operation, step.limitMs) };
  } catch (error) {
    // If this process ends, the step was interrupted and has not failed. Its record stays `running`, and the panel continues
    // the operation after its next start.
    context.ending.throwIfAborted();
    context.log.warn(
      { operation_id: operation.id, step: step.name, ...errorFields(error) },
      'a step of a role change failed',
    );
    return { error };
  }
}

function isRunning(operation: Operation, name: string): boolean {
  return phaseOf(operation, name)?.state === 'running';
}

function stateOf({ skipped }: StepResult): 'skipped' | 'completed' {
  return skipped === true ? 'skipped' : 'completed';
}

async function perform<Context extends OperationsContext>(
  context: Context,
  run: PlanRun<Context>,
  name: StepName,
  operation: Operation,
  limitMs: number,
): Promise<StepResult> {
  const step = run.steps[name];
  if (step === undefined) throw new Defect(`Nothing performs the step ${name} of ${run.plan.kind}.`);
  return step(context, operation, context.clock.timeout(limitMs));
}

/**
 * Handles a failed step as the plan says. Returns the operation: either it has ended, or it continues, because the failed
 * step is skipped or repeated.
 */
async function fail<Context extends OperationsContext>(
  context: Context,
  run: PlanRun<Context>,
  operation: Operation,
  step: PlanStep,
  error: unknown,
): Promise<Operation> {
  const reason = sentenceOf(error);
  const next = whatFollows(error, step, operation);
  if (next === 'note') return setPhase(context, operation, step.name, 'skipped', reason);
  if (next === 'repeat') {
    const waiting = await setPhase(context, operation, step.name, 'running', inTurn(say('Tried again:'), reason));
    await waitBeforeRetry(context, REPEAT_PAUSE_MS);
    return waiting;
  }
  const failed = await setPhase(context, operation, step.name, 'failed', reason);
  if (next === 'give_up') {
    const outcome = inTurn(reason, await stateNow(context));
    const ended = await endOperation(context, failed, 'failed', outcome);
    await run.onFailed(context, ended, { step: step.name, reason, pause: null });
    return ended;
  }
  return rollBack(context, run, failed, { step: step.name, reason });
}

function whatFollows(error: unknown, step: PlanStep, operation: Operation): OnFailure {
  if (error instanceof GrantRevoked) return 'roll_back';
  return error instanceof StepObsolete ? 'give_up' : afterFailure(step, operation);
}

/** Says whether this server accepts writes after the failure, for the admin who has to decide what to do. */
async function stateNow(context: OperationsContext): Promise<Sentence> {
  const { state } = await context.database.look();
  return say(state === 'writable' ? 'This server accepts writes all the same.' : 'This server is read-only as before.');
}

/**
 * Undoes the switchover. Repeats each step until it succeeds, because no server takes writes until all these steps are
 * done.
 */
export async function rollBack<Context extends OperationsContext>(
  context: Context,
  run: PlanRun<Context>,
  operation: Operation,
  failed: Omit<FailedRun, 'pause'>,
): Promise<Operation> {
  for (const name of run.plan.rollBack) {
    for (;;) {
      try {
        await perform(context, run, name, operation, ROLLBACK_LIMIT_MS);
        break;
      } catch (error) {
        // Its fence may have shut main again. To repeat the step would never help, and nothing else could begin meanwhile. So end
        // the operation: the panel's loop then makes main take writes again.
        if (error instanceof StepObsolete) {
          context.log.warn({ operation_id: operation.id, step: name, ...errorFields(error) }, 'skipping rollback step');
          break;
        }
        context.log.error({ operation_id: operation.id, step: name, ...errorFields(error) }, 'retrying rollback step');
        await waitBeforeRetry(context, REPEAT_PAUSE_MS);
      }
    }
  }
  const pause = await measureWritePause(context, operation);
  const ended = await endOperation(context, operation, 'rolled_back', inTurn(failed.reason, pause));
  await run.onFailed(context, ended, { ...failed, pause });
  return ended;
}

/**
 * Throws if this process ends during the wait. So the caller does not try again. The next start of the panel continues the
 * work.
 */
export async function waitBeforeRetry(
  { clock, ending }: Pick<StateContext, 'clock' | 'ending'>,
  durationMs: number,
): Promise<void> {
  await clock.sleep(durationMs, ending);
  ending.throwIfAborted();
}

const ROLLBACK_LIMIT_MS = 60_000;

/** The sentence tells an admin how long the pause was, and whether it has ended. */
interface WritePause extends Sentence {
  readonly ms: number;
}

/** Measures the time since main shut its gate (the panel's own switch for writes). */
export async function measureWritePause(context: OperationsContext, operation: Operation): Promise<WritePause> {
  const view = await context.database.look();
  const ms = pauseMs(context, operation);
  const roles = context.roles.view();
  if (view.state === 'writable' && roles.writesAllowed) {
    return { ms, ...say('This server is main as before. Nobody could write for {shut_ms}.', { shut_ms: ms }) };
  }
  const pause = say('This server has taken no writes for {shut_ms}, and takes none yet.', { shut_ms: ms });
  return { ms, ...inTurn(pause, roles.writesAllowed ? view : roles) };
}

function pauseMs(context: OperationsContext, operation: Operation): number {
  const { shut } = context.memory.handover;
  if (shut?.operationId === operation.id) return Math.max(0, bootMs(context) - shut.atBootMs);
  // This process was restarted after main had shut its gate. So use the operation's record, which has the time by the wall
  // clock.
  const begun = phaseOf(operation, 'shut_gate')?.started_at ?? operation.started_at;
  return Math.max(0, context.clock.nowMs() - Date.parse(begun));
}
