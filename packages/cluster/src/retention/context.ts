/** What the code in `retention/` uses. */
import type { ChecklistContext } from '../checklist/context.ts';

export type RetentionContext = ChecklistContext;

/**
 * When a job wants its next step.
 *
 * - `works`: at once. `waits`: soon, because something hinders it. `rests`: in an hour.
 * - `off`: not before `reset`.
 */
export type Pace = 'works' | 'waits' | 'rests' | 'off';

/** Work of main in small steps. It is off until the first `reset`. */
export interface Job {
  /** As `Task.failure`. */
  failure?(): unknown;
  /** @throws Fault of the database. */
  step(signal: AbortSignal): Promise<Pace>;
  /** Call it when the database has begun to take writes, or the settings have changed. */
  reset(): void;
}
