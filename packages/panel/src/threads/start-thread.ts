/** Runs work whose time depends on a file's content in a worker thread, where it cannot hold up the lease (docs/safety.md#event-loop). */
import { extname } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { BirpcReturn } from 'birpc';
import pTimeout from 'p-timeout';
import { Fault } from '@proxpanel/contracts/fault';
import { openChannel } from './channel.ts';

/** V8's default would multiply the thread's memory. */
const YOUNG_HEAP_MB = 4;

export interface ThreadLimits {
  /** For the work of all calls together. The thread's idle time between them does not count. */
  readonly timeMs: number;
  readonly heapMb: number;
  /** For work that makes much short-lived garbage. */
  readonly youngHeapMb?: number;
}

interface ThreadOrder {
  /** Without its ending, which differs between the source and the bundle. apps/bff/build.mjs must list it. */
  readonly entry: URL;
  readonly data?: unknown;
  /** The functions that the thread may call. */
  readonly offered?: object;
  readonly limits: ThreadLimits;
  /** Returns the error at a limit, such as "30 s". */
  readonly overLimit: (limit: string) => Fault;
}

export interface Thread<Remote extends object> {
  /** @throws the fault of `overLimit`, and what the called function throws. */
  call<Result>(work: (remote: BirpcReturn<Remote>) => Promise<Result>): Promise<Result>;
  /** Ends the thread, even in the middle of a call. Call it in any case. */
  close(): Promise<void>;
}

/** The `overLimit` for a file that somebody has uploaded. */
export function fileOverLimit(remedy: string): ThreadOrder['overLimit'] {
  return (limit) =>
    new Fault('BODY_TOO_LARGE', `Reading the file needs more than ${limit}. Nothing was saved. ${remedy}`);
}

export function startThread<Remote extends object>(order: ThreadOrder): Thread<Remote> {
  const { entry, limits, overLimit } = order;
  const worker = new Worker(new URL(entry.href + extname(import.meta.url)), {
    workerData: order.data,
    resourceLimits: {
      maxOldGenerationSizeMb: limits.heapMb,
      maxYoungGenerationSizeMb: limits.youngHeapMb ?? YOUNG_HEAP_MB,
    },
  });
  const remote = openChannel<Remote>(worker, order.offered ?? {});
  let failure: Error | undefined;
  worker.on('error', (error: NodeJS.ErrnoException) => {
    failure = error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? overLimit(`${String(limits.heapMb)} MB of memory`) : error;
  });
  worker.on('exit', () => remote.$close(failure));
  return {
    async call(work) {
      if (failure !== undefined) throw failure;
      const leftMs = limits.timeMs - worker.performance.eventLoopUtilization().active;
      return pTimeout(work(remote), {
        milliseconds: Math.max(1, leftMs),
        fallback: () => Promise.reject(overLimit(`${String(limits.timeMs / 1_000)} s`)),
      });
    },
    async close() {
      await worker.terminate();
    },
  };
}
