/** The loops that delete old rows and build the index of sessions. Both sleep until `wake`, and again when their job is off. */
import type { RetentionPort, SessionIndexPort } from '../ports/retention-ports.ts';
import { createIndexJob } from '../retention/build-session-index.ts';
import type { Job, Pace } from '../retention/context.ts';
import { createDeletionJob } from '../retention/delete-old-rows.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { Task } from './service.ts';

const PAUSE_MS = { works: 250, off: 86_400_000 } as const;
/** While a job waits, its pause doubles up to this. */
const MAX_WAIT_MS = 60_000;

export interface RetentionTasks {
  readonly rows: Task;
  readonly sessionIndex: Task;
  /** Call it when the database has been prepared for writes, and after each change of the periods. */
  wake(): void;
}

export function createRetentionTasks(
  context: ClusterContext,
  port: RetentionPort,
  index: SessionIndexPort,
): RetentionTasks {
  const rows = createJobTask(createDeletionJob(context, port));
  const sessionIndex = createJobTask(createIndexJob(context, index));
  return {
    rows,
    sessionIndex,
    wake() {
      rows.wake();
      sessionIndex.wake();
    },
  };
}

function createJobTask(job: Job): Task & { wake(): void } {
  let pace: Pace = 'off';
  let waitMs: number = PAUSE_MS.works;
  let wakeLoop: (() => void) | undefined;
  return {
    pauseMs: (intervalMs) => ({ ...PAUSE_MS, rests: intervalMs, waits: waitMs })[pace],
    failure: () => job.failure?.(),
    async tick(signal) {
      waitMs = pace === 'waits' ? Math.min(waitMs * 2, MAX_WAIT_MS) : PAUSE_MS.works;
      pace = 'waits';
      pace = await job.step(signal);
    },
    run(ticks, wake) {
      wakeLoop = wake;
      return ticks();
    },
    wake() {
      job.reset();
      pace = 'works';
      wakeLoop?.();
    },
  };
}
