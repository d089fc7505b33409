/**
 * Starts an operation, which holds a lock so that only one runs at a time. Saves its record after every step. So the pages
 * of both servers can show the operation, and the panel can continue it after a restart (docs/architecture.md#nodejson,
 * docs/api.md).
 */
import type { Operation, Phase, PhaseState, ReplacedMain } from '@proxpanel/contracts/cluster/operations';
import { inFields, durationInWords, type Phrase, type Sentence } from '@proxpanel/contracts/messages/say';
import { errorFields } from '@proxpanel/contracts/defect';
import { messageOf } from '@proxpanel/contracts/fault';
import { operationRunning } from '../state/operation-lock.ts';
import type { OperationsContext } from './context.ts';

/**
 * Throws if a role change already runs. The fault says who began that change, and contains its id, so that the page can
 * show it.
 */
export function requireNoOperation({ clock, lock, memory }: OperationsContext): void {
  const { operation } = memory;
  // If the last write of the record has failed, the record still says "running" after the operation has ended. So check the
  // lock too.
  if (operation?.state !== 'running' || lock.running() === null) return;
  const ago = durationInWords(Math.max(0, clock.nowMs() - Date.parse(operation.started_at)));
  throw operationRunning({ sentence: `${operation.actor} began a role change ${ago} ago.` }, operation.id);
}

/**
 * Takes the lock and calls `begin`. Resolves with the result of `begin`, usually the operation. `run` then continues in the
 * background. Throws BUSY if another operation runs, and everything that `begin` throws.
 *
 * @param name names this operation in other sentences, for example "a promotion".
 * @param run runs the steps. It records a failed step itself and does not throw for it.
 */
export function startOperation<Begun = Operation>(
  context: OperationsContext,
  name: Sentence,
  begin: () => Begun | Promise<Begun>,
  run: (begun: Begun) => Promise<unknown>,
): Promise<Begun> {
  return new Promise((resolve, reject) => {
    context.lock
      .run(name, async () => {
        const begun = await begin();
        resolve(begun);
        await run(begun);
      })
      .catch((error: unknown) => {
        // If `begin` has failed, the caller gets this error. If `run` has failed, the caller already has its result, and
        // `reject` does nothing. The operation's file then says what happened.
        context.memory.hasStoppedOperation = true;
        context.log.error({ operation: name.sentence, ...errorFields(error) }, 'an operation failed');
        reject(error instanceof Error ? error : new Error(messageOf(error)));
      });
  });
}

export interface OperationInput {
  readonly kind: Operation['kind'];
  readonly actor: string;
  readonly reason: Phrase | null;
  readonly phases: readonly string[];
  /** In a switchover, main gives the same id to both servers. Missing: this server makes a new id. */
  readonly id?: string;
  readonly withoutArbiter?: boolean;
  readonly goesBack?: boolean;
  /** Only for a failover: what this server knows of the lost main. */
  readonly replaces?: ReplacedMain;
  /** The node ids of the server that was main until now, and of the one that becomes main. */
  readonly between?: readonly [from: number, to: number];
}

/** Creates an operation. Resolves once it is on disk. */
export async function beginOperation(context: OperationsContext, input: OperationInput): Promise<Operation> {
  const { operation, written } = beginOperationWithoutWaiting(context, input);
  await written;
  return operation;
}

/**
 * Creates an operation without waiting for the disk. Use this only if the panel need not know the first steps of the
 * operation after a restart.
 */
export function beginOperationWithoutWaiting(context: OperationsContext, input: OperationInput): PendingRecord {
  return saveInBackground(context, newOperation(context, input));
}

function newOperation(context: OperationsContext, input: OperationInput): Operation {
  return {
    id: input.id ?? context.random.uuid(),
    kind: input.kind,
    state: 'running',
    actor: input.actor,
    ...(input.reason === null ? { reason: null } : inFields('reason', input.reason)),
    started_at: new Date(context.clock.nowMs()).toISOString(),
    finished_at: null,
    outcome: null,
    granted: false,
    without_arbiter: input.withoutArbiter ?? false,
    ...(input.goesBack === true ? { goes_back: true } : {}),
    ...(input.replaces === undefined ? {} : { replaces: input.replaces }),
    from_node_id: input.between?.[0] ?? null,
    to_node_id: input.between?.[1] ?? null,
    phases: input.phases.map((name) => ({ name, state: 'pending', started_at: null, finished_at: null, detail: null })),
  };
}

async function keep(context: OperationsContext, operation: Operation): Promise<Operation> {
  await context.operationFiles.save(operation);
  context.memory.operation = operation;
  return operation;
}

export interface PendingRecord {
  readonly operation: Operation;
  /** Resolves once the operation is on disk. Rejects if the operation cannot be written. A caller need not wait for it. */
  readonly written: Promise<void>;
}

export async function setPhase(
  context: OperationsContext,
  operation: Operation,
  name: string,
  state: PhaseState,
  detail: Phrase | null = null,
): Promise<Operation> {
  return keep(context, withPhase(context, operation, name, state, detail));
}

export function beginPhase(context: OperationsContext, operation: Operation, name: string): PendingRecord {
  return saveInBackground(context, withPhase(context, operation, name, 'running', null));
}

/**
 * Records the end of one phase and the start of the next, both in one write. The caller need not wait for the write, except
 * before a step with `PlanStep.onDiskFirst`.
 */
export function endPhaseAndBeginNext(
  context: OperationsContext,
  operation: Operation,
  ended: { readonly name: string; readonly state: PhaseState; readonly detail: Phrase | null },
  next: (operation: Operation) => string | null,
): PendingRecord {
  const passed = withPhase(context, operation, ended.name, ended.state, ended.detail);
  const name = next(passed);
  // Equivalent mutant (ConditionalExpression 2): No step has the name null, so nothing is changed.
  const begun = name === null ? passed : withPhase(context, passed, name, 'running', null);
  return saveInBackground(context, begun);
}

function saveInBackground(context: OperationsContext, operation: Operation): PendingRecord {
  context.memory.operation = operation;
  const written = context.operationFiles.save(operation);
  // A caller that waits for `written` still gets the error. This only prevents an unhandled rejection if nobody waits.
  written.catch(() => undefined);
  return { operation, written };
}

function withPhase(
  context: OperationsContext,
  operation: Operation,
  name: string,
  state: PhaseState,
  detail: Phrase | null,
): Operation {
  const at = new Date(context.clock.nowMs()).toISOString();
  // Equivalent mutant (ConditionalExpression 4): Nobody sets a step back to `pending`.
  const ended = state !== 'running' && state !== 'pending';
  const phases = operation.phases.map((phase): Phase => {
    if (phase.name !== name) return phase;
    const { detail_said: _, ...before } = phase;
    const told = detail === null ? { detail } : inFields('detail', detail);
    return { ...before, state, ...told, started_at: phase.started_at ?? at, finished_at: ended ? at : null };
  });
  return { ...operation, phases };
}

export async function endOperation(
  context: OperationsContext,
  operation: Operation,
  state: 'completed' | 'failed' | 'rolled_back',
  outcome: Phrase,
): Promise<Operation> {
  const finishedAt = new Date(context.clock.nowMs()).toISOString();
  return keep(context, { ...operation, state, ...inFields('outcome', outcome), finished_at: finishedAt });
}

export function phaseOf(operation: Operation, name: string): Phase | undefined {
  return operation.phases.find((phase) => phase.name === name);
}
