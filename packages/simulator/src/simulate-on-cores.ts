/** Runs many seeds, on several cores at the same time. */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { ScenarioName } from './schedule/scenarios.ts';
import type { ManyResult } from './simulate-many.ts';

/** Seeds that follow each other. */
export interface Batch {
  readonly from: number;
  readonly seeds: number;
  readonly scenario: ScenarioName | null;
}

/** A worker gets so many seeds at once. They take some seconds, so all workers end at about the same time. */
const BATCH_SEEDS = 100;

/**
 * Runs each seed of `all` once. Rejects if a worker fails.
 *
 * @param onBatch gets the result of each batch. A later batch may end before an earlier one.
 */
export async function simulateOnCores(
  all: Batch,
  { cores, batchSeeds = BATCH_SEEDS }: { readonly cores: number; readonly batchSeeds?: number },
  onBatch: (result: ManyResult) => void,
): Promise<void> {
  const end = all.from + all.seeds;
  let next = all.from;
  const work = async (worker: Worker): Promise<void> => {
    while (next < end) {
      const batch: Batch = { from: next, seeds: Math.min(batchSeeds, end - next), scenario: all.scenario };
      next += batch.seeds;
      worker.postMessage(batch);
      const [result] = (await once(worker, 'message')) as [ManyResult];
      onBatch(result);
    }
  };
  const workers = Array.from(
    { length: Math.min(cores, Math.ceil(all.seeds / batchSeeds)) },
    () => new Worker(new URL('worker.ts', import.meta.url)),
  );
  try {
    await Promise.all(workers.map(work));
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}
