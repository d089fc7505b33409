/** Names a background task that keeps failing, by the condition `task_failed` (docs/verdict.md#background-tasks). */
import { Fault, sentenceOf, type ErrorCode } from '@proxpanel/contracts/fault';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { isOutage } from '../tick/assert-cluster.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { Service, Task } from './service.ts';

/** A few failures in a row are normal at a start, and during a role change. */
const MIN_FAILURES = 3;
const MIN_FAILING_MS = 30_000;

/** The role, a full disk, and a member or an arbiter that is away have conditions of their own. */
const REPORTED_ELSEWHERE: ReadonlySet<ErrorCode> = new Set([
  'READ_ONLY',
  'NOT_MAIN',
  'NOT_SECONDARY',
  'STALE_TERM',
  'SHUTTING_DOWN',
  'DISK_FULL',
  'ARBITER_AWAY',
  'MAIN_UNRESOLVABLE',
  'MAIN_UNREACHABLE',
  'MAIN_TIMEOUT',
  'MAIN_IS_SECONDARY',
]);

interface FailureSeries {
  add(error: unknown): void;
  end(): void;
}

function createSeries(context: ClusterContext, loop: string): FailureSeries {
  const notice = `task_${loop.toLowerCase().replaceAll(/\W+/g, '_')}`;
  let series: { count: number; readonly sinceMs: number } | null = null;
  const end = (): void => {
    if (series === null) return;
    series = null;
    if (context.memory.standingFaults.delete(notice)) context.log.info({ loop }, 'background task no longer fails');
  };
  const add = (error: unknown): void => {
    if (isOutage(context, error) || (error instanceof Fault && REPORTED_ELSEWHERE.has(error.code))) return end();
    const nowMs = context.clock.steadyMs();
    series ??= { count: 0, sinceMs: nowMs };
    series.count += 1;
    if (series.count < MIN_FAILURES || nowMs - series.sinceMs < MIN_FAILING_MS) return;
    const { standingFaults } = context.memory;
    const cause = sentenceOf(error);
    if (!standingFaults.has(notice))
      context.log.warn({ loop, reason: cause.sentence }, 'background task keeps failing');
    standingFaults.set(notice, inTurn(say('The background task "{task}" keeps failing:', { task: loop }), cause));
  };
  return { add, end };
}

/** Returns the same task, whose failures are counted. */
export function watchTask(context: ClusterContext, name: string, task: Task): Task {
  const series = createSeries(context, name);
  let counted: unknown;
  return {
    ...task,
    async tick(signal) {
      try {
        await task.tick(signal);
      } catch (error) {
        counted = error;
        if (!signal.aborted) series.add(error);
        throw error;
      }
      const failure = task.failure?.();
      if (failure === undefined) series.end();
      else if (failure !== counted) series.add(failure);
      counted = failure;
    },
  };
}

/** The same for a service without ticks. It has recovered when it has kept running for a while. */
export function watchService(context: ClusterContext, { name, run }: Service): Service {
  const series = createSeries(context, name);
  let isRestart = false;
  return {
    name,
    async run(signal) {
      const ended = new AbortController();
      const stop = AbortSignal.any([signal, ended.signal]);
      if (isRestart) void context.clock.sleep(MIN_FAILING_MS, stop).then(() => stop.aborted || series.end());
      try {
        await run(signal);
        series.end();
      } catch (error) {
        isRestart = true;
        series.add(error);
        throw error;
      } finally {
        ended.abort();
      }
    },
  };
}
