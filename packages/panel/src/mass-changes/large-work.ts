/** Limits how many imports, bulk actions and undos run at once, and knows how far they are. */
import { Fault } from '@proxpanel/contracts/fault';
import type { MassProgress } from '@proxpanel/contracts/panel/bulk-actions';
import { noLongerWritable } from './batches.ts';

/** Each holds a connection of the panel's pool. */
const MAX_RUNNING = 3;

export interface LargeWork {
  /** Faults: BUSY; `onProgress` throws READ_ONLY, because the read-only guard has seen only the start of a long request. */
  run<Result>(actor: string, work: (onProgress: (progress?: MassProgress) => void) => Promise<Result>): Promise<Result>;
  progressOf(actor: string): MassProgress | null;
}

export function createLargeWork(takesWrites: () => boolean): LargeWork {
  const running = new Set<{ readonly actor: string; progress: MassProgress | undefined }>();
  return {
    async run(actor, work) {
      if (running.size >= MAX_RUNNING)
        throw new Fault('BUSY', 'Other imports or large changes are running. Try again when they have ended.');
      const own: Parameters<typeof running.add>[0] = { actor, progress: undefined };
      running.add(own);
      try {
        return await work((progress) => {
          if (!takesWrites()) throw noLongerWritable();
          own.progress = progress;
        });
      } finally {
        running.delete(own);
      }
    },
    progressOf: (actor) =>
      running.values().find((each) => each.actor === actor && each.progress !== undefined)?.progress ?? null,
  };
}
