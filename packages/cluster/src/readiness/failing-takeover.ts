/** Finds out whether this server tries to take over, and does not succeed. */
import { say, type Sentence } from '@proxpanel/contracts/messages/say';
import { configuredRole } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import type { ReadinessContext } from './context.ts';

/** A failover is repeated each second. After this time without an attempt, the series has ended. */
const SERIES_GAP_MS = 10_000;
const MIN_FAILURES = 2;
/** A step that was repeated counts after this time, and a promotion without any error after the longer one. */
const MAX_REPEAT_MS = 5_000;
const MAX_PROMOTION_MS = 30_000;

export function noteFailedTakeover(context: ReadinessContext, cause: Sentence): void {
  const count = (currentSeries(context)?.count ?? 0) + 1;
  context.memory.readiness.failedTakeovers = { count, lastMs: bootMs(context), cause };
}

/**
 * Says whether this attempt belongs in History: the first of a series, or one that fails for a new cause. Two events a second
 * would push all others out of the journal.
 */
export function isNewTakeover(context: ReadinessContext, cause?: Sentence): boolean {
  const series = currentSeries(context);
  const kindOf = ({ sentence }: Sentence): string => sentence.replaceAll(/[\d.]+/g, '');
  return series === null || (cause !== undefined && kindOf(cause) !== kindOf(series.cause));
}

function currentSeries(context: ReadinessContext): ReadinessContext['memory']['readiness']['failedTakeovers'] {
  const series = context.memory.readiness.failedTakeovers;
  // An attempt may take longer than the gap, so its own time does not count.
  return series !== null && bootMs(context) - series.lastMs - attemptMs(context) <= SERIES_GAP_MS ? series : null;
}

function attemptMs({ memory: { operation }, lock, clock }: ReadinessContext): number {
  // Ask the lock, because a record that could not be written stays "running".
  const isRunning = operation?.kind === 'automatic_failover' && lock.running() !== null;
  return isRunning ? clock.nowMs() - Date.parse(operation.started_at) : 0;
}

/** Returns why the takeover keeps failing. null: it does not. */
export function whyTakeoverFails(context: ReadinessContext): Sentence | null {
  const series = configuredRole(context.nodeFile.get().membership) === 'secondary' ? currentSeries(context) : null;
  return whyStuck(context) ?? (series !== null && series.count >= MIN_FAILURES ? series.cause : null);
}

/** From the promotion on, a step is repeated inside one operation, which never fails. */
function whyStuck({ memory: { operation }, clock }: ReadinessContext): Sentence | null {
  if (operation?.state !== 'running') return null;
  if (operation.kind !== 'automatic_failover' && operation.kind !== 'emergency_promotion') return null;
  const step = operation.phases.find(({ state }) => state === 'running');
  if (step?.started_at == null) return null;
  const runningMs = clock.nowMs() - Date.parse(step.started_at);
  if (step.detail !== null && runningMs >= MAX_REPEAT_MS) return { sentence: step.detail, said: step.detail_said };
  if (step.name !== 'promote_database' || runningMs < MAX_PROMOTION_MS) return null;
  return say(
    'PostgreSQL is still in recovery. It replays WAL, or waits for its restore_command or recovery_end_command: see its log.',
  );
}
