/** On main: builds the index of one user's sessions, unless it exists (docs/safety.md#retention). */
import { Fault } from '@proxpanel/contracts/fault';
import { watchDisks } from '../observing/watch-disks.ts';
import type { SessionIndexPort } from '../ports/retention-ports.ts';
import type { Job, Pace, RetentionContext } from './context.ts';
import { isSettledMain, whyWait } from './why-wait.ts';

/** Only while a build runs. */
const WATCH_MS = 100;

export function createIndexJob(context: RetentionContext, port: SessionIndexPort): Job {
  let isDue = false;
  let failure: Fault | undefined;
  return {
    failure: () => (isDue && context.database.view().state === 'writable' ? failure : undefined),
    reset() {
      isDue = true;
    },
    async step(signal): Promise<Pace> {
      if (!isDue || context.database.view().state !== 'writable') return 'off';
      const { state, tableBytes, isBusy } = await port.inspect();
      if (state === 'valid') {
        [isDue, failure] = [false, undefined];
        return 'off';
      }
      if (isBusy || (await whyWait(context)) !== null) return 'waits';
      if (state === 'missing' && !(await hasSpace(context, tableBytes))) {
        context.log.warn(
          { needed_bytes: tableBytes },
          'postponed building the session index: not enough free disk space',
        );
        return 'rests';
      }
      try {
        await whileSettled(context, signal, (stop) =>
          state === 'missing' ? port.build(stop) : port.dropInvalid(stop),
        );
      } catch (error) {
        if (!(error instanceof Fault)) throw error;
        context.log.warn({ reason: error.message }, 'building the session index failed; will retry');
        failure = error;
        return 'rests';
      }
      if (state === 'missing') context.log.info({ table_bytes: tableBytes }, 'built the session index');
      return 'works';
    },
  };
}

/** The index, its sort and its WAL together need less than the table. */
async function hasSpace(context: RetentionContext, tableBytes: number): Promise<boolean> {
  if (tableBytes === 0) return true;
  await watchDisks(context);
  return context.memory.disks.every(
    ({ name, freeBytes }) => name === 'state' || name === 'tablespace' || freeBytes > tableBytes,
  );
}

/** Ends `work` when an operation begins, because a switchover would wait for its connection and its WAL. */
async function whileSettled(
  context: RetentionContext,
  signal: AbortSignal,
  work: (stop: AbortSignal) => Promise<void>,
): Promise<void> {
  const stop = new AbortController();
  const end = (): void => stop.abort(new Fault('BUSY', 'Another operation has begun.'));
  const watch = async (): Promise<void> => {
    while (!stop.signal.aborted && !signal.aborted && isSettledMain(context))
      await context.clock.sleep(WATCH_MS, stop.signal);
    end();
  };
  await Promise.all([work(stop.signal).finally(end), watch()]);
}
