/** On main: deletes expired rows once a day, one batch with each step (docs/safety.md#retention). */
import { byKind, RETENTION_KINDS, type RetentionKind } from '@proxpanel/contracts/panel/retention';
import type { SteadyMs } from '../ports/clocks.ts';
import type { PrunedKind, RetentionPort } from '../ports/retention-ports.ts';
import type { Job, Pace, RetentionContext } from './context.ts';
import { isListOpen, whyWait } from './why-wait.ts';

/** Retention's time may run this much faster than real time, so that it makes up for the time in which no main ran. */
const CATCH_UP = 1.25;

/** One walk through the tables. */
interface Pass {
  readonly day: string;
  /** The tables that are left, and the position in the first. */
  readonly kinds: PrunedKind[];
  page: number;
  readonly deleted: Record<PrunedKind, number>;
}

interface Progress {
  /** The tables that have a period. null: not read yet. */
  kinds: readonly RetentionKind[] | null;
  advancedMs: SteadyMs;
  pass: Pass | null;
  doneDay: string | null;
}

export function createDeletionJob(context: RetentionContext, port: RetentionPort): Job {
  let progress: Progress | null = null;
  /** The end of the WAL after the last batch. So an old main has at most one batch that its successor lacks. */
  let batchLsn = 0n;
  return {
    reset() {
      progress = { kinds: null, advancedMs: context.clock.steadyMs(), pass: null, doneDay: null };
      // After a rejoin, the WAL may end earlier.
      batchLsn = 0n;
    },
    async step(): Promise<Pace> {
      // A reset during this step replaces `progress`, and the step then changes only the old one.
      const now = progress;
      if (now === null || context.database.view().state !== 'writable') return 'off';
      now.kinds ??= await readKinds(port);
      if ((await whyWait(context, batchLsn)) !== null) return 'waits';
      const kind = now.pass?.kinds[0];
      if (now.pass === null || kind === undefined) return beginPass(context, port, now);
      const isNeeded = kind === 'journal' && isListOpen(context);
      const { rows, nextPage } = isNeeded ? { rows: 0, nextPage: null } : await port.deleteBatch(kind, now.pass.page);
      if (rows > 0) batchLsn = (await context.replication.positions()).currentLsn ?? 0n;
      now.pass.deleted[kind] += rows;
      now.pass.page = nextPage ?? 0;
      if (nextPage === null) now.pass.kinds.shift();
      if (now.pass.kinds.length === 0) endPass(context, now, now.pass);
      return 'works';
    },
  };
}

async function readKinds(port: RetentionPort): Promise<RetentionKind[]> {
  const periods = await port.readPeriods();
  return RETENTION_KINDS.filter((kind) => periods[kind] !== null);
}

/** Only time that this process has measured counts, because the wall clock may jump. */
async function beginPass(context: RetentionContext, port: RetentionPort, progress: Progress): Promise<Pace> {
  const { clock, log } = context;
  const nowMs = clock.steadyMs();
  const elapsedMs = nowMs - progress.advancedMs;
  // Before the call, which may fail after its commit: the same time must not count twice.
  progress.advancedMs = nowMs;
  const day = await port.advanceTime(elapsedMs * CATCH_UP);
  // A new journal would forget which entries were added.
  const journal = isListOpen(context) ? null : await port.ensureJournal();
  if (journal === 'restarted') log.info({}, 'began a new change journal, after a restore or a change of its triggers');
  if (day === progress.doneDay) return 'rests';
  if (journal === 'off') log.warn({}, 'a trigger of the change journal is off or missing, so recovery cannot use it');
  progress.pass = {
    day,
    kinds: [...(progress.kinds ?? []), 'revocations', 'journal'],
    page: 0,
    deleted: { ...byKind(() => 0), journal: 0, revocations: 0 },
  };
  return 'works';
}

function endPass({ log }: RetentionContext, progress: Progress, { day, deleted }: Pass): void {
  if (progress.kinds?.length !== 0 || deleted.journal > 0)
    log.info({ deleted }, 'retention has deleted the expired rows');
  progress.doneDay = day;
  progress.pass = null;
}
