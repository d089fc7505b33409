/** Marks defects in the log, and counts them for the condition `defect_repeats` (docs/verdict.md#defects). */
import { isDefect } from '@proxpanel/contracts/defect';
import type { SteadyMs } from '../ports/clocks.ts';
import type { ClockPort, LogPort } from '../ports/ports.ts';

/** One exception may be logged twice: by an operation, and by the request that began it. */
const REPEATED_FROM = 3;
const WARNING_MS = 10 * 60_000;

/** Key: the sentence of the log line, with its loop, step or action. The code fixes all of these, so they are few. */
export type DefectCounts = Map<string, { readonly count: number; readonly lastMs: SteadyMs }>;

type Clock = Pick<ClockPort, 'steadyMs'>;
type Fields = { readonly err?: unknown } & Partial<Record<'loop' | 'step' | 'action', string>>;

/** Returns a log in which each line with a defect in `err` is counted, and becomes an error with `defect: true`. */
export function reportDefects<Log extends LogPort>(log: Log, clock: Clock, counts: DefectCounts): Log {
  const write =
    (level: keyof LogPort) =>
    (fields: Fields, sentence: string): void => {
      if (!isDefect(fields.err)) return log[level](fields, sentence);
      const place = `${fields.loop ?? fields.step ?? fields.action ?? ''}: ${sentence}`;
      counts.set(place, { count: (counts.get(place)?.count ?? 0) + 1, lastMs: clock.steadyMs() });
      log.error({ ...fields, defect: true }, sentence);
    };
  return Object.assign(Object.create(log) as Log, { info: write('info'), warn: write('warn'), error: write('error') });
}

export function hasRepeatedDefect(counts: DefectCounts, clock: Clock): boolean {
  return [...counts.values()].some(
    ({ count, lastMs }) => count >= REPEATED_FROM && clock.steadyMs() - lastMs < WARNING_MS,
  );
}
