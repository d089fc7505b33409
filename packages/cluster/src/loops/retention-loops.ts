/** The loops that delete old rows and build the index of sessions. Both sleep until `wake`, and again when nothing is left to do. */
import type { RetentionPort, SessionIndexPort } from '../ports/retention-ports.ts';
import { createIndexJob } from '../retention/build-session-index.ts';
import type { Job, Pace } from '../retention/context.ts';
import { createDeletionJob } from '../retention/delete-old-rows.ts';
import type { ClusterContext } from './cluster-context.ts';
import { ignoringFaults } from './cluster-loops.ts';
import { createTicker, type Service, type TickerService } from './service.ts';

const PAUSE_MS = { works: 250, rests: 3_600_000, off: 86_400_000 } as const;
/** While a job waits, its pause doubles up to this. */
const MAX_WAIT_MS = 60_000;

export interface RetentionLoops {
  readonly services: readonly Service[];
  /** Call it when the database has been prepared for writes, and after each change of the periods. */
  wake(): void;
}

export function createRetentionLoops(
  context: ClusterContext,
  rows: RetentionPort,
  index: SessionIndexPort,
): RetentionLoops {
  const services = [
    createJobLoop(context, 'retention', createDeletionJob(context, rows)),
    createJobLoop(context, 'session index', createIndexJob(context, index)),
  ];
  return {
    services,
    wake() {
      for (const service of services) service.wake();
    },
  };
}

function createJobLoop(context: ClusterContext, name: string, job: Job): TickerService {
  let pace: Pace = 'off';
  let waitMs: number = PAUSE_MS.works;
  const ticker = createTicker(context, {
    name,
    intervalMs: () => (pace === 'waits' ? waitMs : PAUSE_MS[pace]),
    async tick(signal) {
      waitMs = pace === 'waits' ? Math.min(waitMs * 2, MAX_WAIT_MS) : PAUSE_MS.works;
      pace = 'waits';
      await ignoringFaults(context, async () => {
        pace = await job.step(signal);
      });
    },
  });
  return {
    ...ticker,
    wake() {
      job.reset();
      pace = 'works';
      ticker.wake();
    },
  };
}
