/** Runs the hooks once per transition (docs/hooks.md). It only watches the role, so no promotion waits for it. */
import { say } from '@proxpanel/contracts/messages/say';
import type { Hook, HookPort, HookState } from '../ports/hook-ports.ts';
import { recordEvent } from '../state/record-event.ts';
import type { ClusterContext } from './cluster-context.ts';
import { createTransitionReader, hookVariables, type Transition } from './hook-transition.ts';
import type { Task } from './service.ts';

/** The directory is also read between transitions, so that a refused hook shows before it is needed. */
const SCAN_MS = 10_000;

export function createHookTask(context: ClusterContext, port: HookPort): Task {
  const readTransition = createTransitionReader(context);
  let state: HookState | null = null;
  let seenId: string | undefined;
  let outdated = new AbortController();
  let nextScanMs = 0;
  let wake: (() => void) | undefined;

  function observe(): Transition | null {
    const transition = readTransition();
    if (transition?.id !== seenId) {
      seenId = transition?.id;
      outdated.abort();
      outdated = new AbortController();
      nextScanMs = 0;
      wake?.();
    }
    return transition;
  }

  async function tick(stopping: AbortSignal): Promise<void> {
    const transition = observe();
    if (context.clock.steadyMs() < nextScanMs) return;
    nextScanMs = context.clock.steadyMs() + SCAN_MS;
    const { signal } = outdated;
    const hooks = await port.list();
    context.memory.hookNames = hooks.map(({ name }) => name);
    if (transition !== null && transition.id !== state?.transition) {
      state = begin(transition, state, hooks);
      await port.save(state);
    }
    showFailures(context, state, hooks);
    if (transition === null || state === null) return;
    for (const hook of hooks) {
      observe();
      if (signal.aborted || stopping.aborted) return;
      if (!isDue(state, hook)) continue;
      state = await runHook(context, port, { state, hook }, AbortSignal.any([signal, stopping]));
      showFailures(context, state, hooks);
    }
  }

  return {
    tick,
    async run(ticks, wakeLoop) {
      wake = wakeLoop;
      state = await port.load();
      const subscriptions = [context.roles.onChange(observe), context.nodeFile.onChange(observe)];
      await ticks().finally(() => {
        for (const unsubscribe of subscriptions) unsubscribe();
      });
    },
  };
}

function begin({ id, role }: Transition, last: HookState | null, hooks: readonly Hook[]): HookState {
  const runs = role === 'standalone' ? [] : hooks.map(({ name }) => ({ name, version: null, failure: null }));
  return { format: 1, transition: id, role, previous_role: last?.role ?? '', runs };
}

function isDue({ runs }: HookState, hook: Hook): boolean {
  const run = runs.find(({ name }) => name === hook.name);
  return run !== undefined && (run.version === null || (run.failure !== null && run.version !== hook.version));
}

function showFailures({ memory }: ClusterContext, state: HookState | null, hooks: readonly Hook[]): void {
  memory.failedHooks = hooks.flatMap(({ name, refusal }) => {
    const message = refusal ?? state?.runs.find((run) => run.name === name)?.failure ?? null;
    return message === null ? [] : [{ name, message }];
  });
}

/** Returns the saved state. An interrupted hook stays due. */
async function runHook(
  context: ClusterContext,
  port: HookPort,
  { state, hook: { name, version } }: { state: HookState; hook: Hook },
  signal: AbortSignal,
): Promise<HookState> {
  const startedMs = context.clock.steadyMs();
  const { failure, output } = await port.run(name, hookVariables(context, state.role, state.previous_role), signal);
  const durationMs = Math.round(context.clock.steadyMs() - startedMs);
  const isInterrupted = failure !== null && signal.aborted;
  const runs = state.runs.map((run) => (run.name === name && !isInterrupted ? { name, version, failure } : run));
  await port.save({ ...state, runs });
  // The output may contain the admin's secrets, so it is not replicated or shown to viewers.
  if (output !== '') context.log.info({ hook: name, output }, 'output of a hook');
  await recordEvent(context, {
    type: 'hook_ran',
    actor: 'system',
    nodeId: context.nodeFile.get().membership?.node_id ?? null,
    severity: failure === null || isInterrupted ? 'info' : 'warning',
    message: isInterrupted
      ? say('The hook "{name}" was interrupted, because the role changed or the panel stopped.', { name })
      : (failure ?? say('The hook "{name}" succeeded.', { name })),
    details: { hook: name, role: state.role, duration_ms: durationMs },
  });
  return { ...state, runs };
}
