import type { Verdict } from '@proxpanel/contracts/health/verdict';
import { isOnlyLost } from '@proxpanel/contracts/health/verdict-levels';
import { findingText } from '../finding-text.ts';

/**
 * Returns what the browser tells a person about a new verdict: that somebody has to act now, or that another server has
 * taken over. null: nothing, because the state is not new, or because it can wait until the next working day.
 *
 * @param before the verdict of the last poll. null: the page was opened just now, so the person sees the state on the page.
 */
export function notificationOf(before: Verdict | null, now: Verdict): { title: string; body: string } | null {
  if (before === null) return null;
  // At first the other server would take over by itself, and nobody had to act. If it does not do so any more, somebody must.
  const wasCalmed = isOnlyLost(before) && !isOnlyLost(now);
  const mustAct = now.level === 'act_now' && (before.level !== 'act_now' || wasCalmed);
  const hasTakenOver = now.code === 'took_over' && before.code !== 'took_over';
  if (!mustAct && !hasTakenOver) return null;
  const { sentence, consequence } = findingText(now);
  return { title: sentence, body: consequence };
}
