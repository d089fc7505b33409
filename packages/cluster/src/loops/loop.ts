/** The kinds of row in the table of loops, and how a row becomes a running service. */
import type { HookPort } from '../ports/hook-ports.ts';
import type { NotificationPorts } from '../notifications/context.ts';
import type { Membership } from '../ports/node-file.ts';
import type { RadiusPort } from '../ports/radius-ports.ts';
import type { ReadinessPort } from '../ports/readiness-ports.ts';
import type { ClusterContext } from './cluster-context.ts';
import { resting } from './resting.ts';
import { createTicker, type Service, type Task, type TickerService } from './service.ts';
import { watchService, watchTask } from './task-failures.ts';

/** What only a real server has. The tasks are those whose code lies outside this package. */
export interface ServerParts {
  readonly watchDatabase: Service['run'];
  /** Creates tables, roles and the first admin. */
  readonly prepare: (allowSlowMigration: () => AbortSignal | null) => Promise<'done' | 'postponed'>;
  readonly radius: RadiusPort;
  readonly readiness: ReadinessPort;
  readonly notifications: NotificationPorts;
  readonly retention: Record<'rows' | 'sessionIndex', Task>;
  readonly panel: Record<
    'targets' | 'accounts' | 'apiTokens' | 'revocations' | 'signIns' | 'coa' | 'routerWatch',
    Task
  >;
  /** null while a command does the panel's work. */
  readonly served: { readonly radiusConfiguration: Task; readonly hooks: HookPort; readonly https: Task } | null;
}

/** The pause between two ticks. */
type Interval = number | ((context: ClusterContext) => number);

/** Starts the next tick of the loop with this name now. */
export type Wake = (name: string) => void;

type Work<Parts> =
  | { readonly intervalMs: Interval; tick(context: ClusterContext, signal: AbortSignal, parts: Parts): Promise<void> }
  /** A loop with a memory of its own. Without a task, it does not run. */
  | { readonly intervalMs: Interval; create(context: ClusterContext, parts: Parts, wake: Wake): Task | null }
  /** A loop that waits for events, or keeps its own time. */
  | { run(context: ClusterContext, signal: AbortSignal, parts: Parts): Promise<void> };

interface Row {
  readonly name: string;
  /** Asked once, at the start. Default: always. */
  readonly runsIf?: (context: ClusterContext) => boolean;
  /** Whether the loop has nothing to do with this membership. It then ticks rarely, and wakes as soon as that ends. */
  readonly restsWhile?: (membership: Membership | null) => boolean;
}

/** The simulator runs every loop that gives no reason against it. */
export type Loop = Row &
  ((Work<unknown> & { readonly notSimulated?: never }) | (Work<ServerParts> & { readonly notSimulated: string }));

/** @param parts null in the simulator. */
export function createLoops(loops: readonly Loop[], context: ClusterContext, parts: ServerParts | null): Service[] {
  const tickers = new Map<string, TickerService>();
  const wake: Wake = (name) => tickers.get(name)?.wake();
  function serve<Parts>({ name, restsWhile }: Row, work: Work<Parts>, given: Parts): Service[] {
    if ('run' in work) return [watchService(context, { name, run: (signal) => work.run(context, signal, given) })];
    const task: Task | null =
      'create' in work ? work.create(context, given, wake) : { tick: (signal) => work.tick(context, signal, given) };
    if (task === null) return [];
    const { intervalMs } = work;
    const watched = watchTask(context, name, task);
    const ticker = createTicker(context, {
      ...(restsWhile === undefined ? watched : resting(watched, context.nodeFile, restsWhile)),
      name,
      intervalMs: () => (typeof intervalMs === 'number' ? intervalMs : intervalMs(context)),
    });
    tickers.set(name, ticker);
    return [ticker];
  }
  return loops.flatMap((loop) => {
    if (loop.runsIf?.(context) === false) return [];
    if (loop.notSimulated === undefined) return serve(loop, loop, null);
    return parts === null ? [] : serve(loop, loop, parts);
  });
}
