/** Finishes a message for people at its delivery, so that neither a countdown nor an advice is stale (docs/notifications.md#wording). */
import type { Brief, Notification } from '@proxpanel/contracts/cluster/notification-ledger';
import { inTurn, say, type Sentence } from '@proxpanel/contracts/messages/say';

const MINUTE_MS = 60_000;

interface Moment {
  readonly nowMs: number;
  /** The server whose page has the action still answers. */
  readonly isReporterHeard: boolean;
}

export function wordsForPeople(
  { brief, title, text, data, at_ms: atMs }: Notification,
  { nowMs, isReporterHeard }: Moment,
): Pick<Notification, 'title' | 'text'> {
  const age = nowMs - atMs < MINUTE_MS ? null : say('(As of {at}.)', { at: new Date(atMs).toISOString() });
  if (brief === undefined) return { title: inTurn(title, age), text };
  const { effect, takeover } = brief;
  const isOverdue = takeover !== undefined && Date.parse(takeover.at) <= nowMs;
  // A warning or a remedy holds without the reporter. Its countdown and its buttons do not.
  const needsReporter = takeover !== undefined || /\bpress /i.test(brief.action.sentence);
  const action = isOverdue || (needsReporter && !isReporterHeard) ? say('Check the present state.') : brief.action;
  const countdown = takeover && sayTakeover({ ...takeover, is_certain: takeover.is_certain && isReporterHeard }, nowMs);
  const urgency = data['severity'] === 'critical' ? say('Severity: critical.') : null;
  return { title: inTurn(effect, age, countdown ?? null, action), text: inTurn(brief.text, urgency) };
}

function sayTakeover({ name, at, is_certain: isCertain }: NonNullable<Brief['takeover']>, nowMs: number): Sentence {
  const leftMs = Date.parse(at) - nowMs;
  if (leftMs <= 0) return say('{name} may have taken over at {at}.', { name, at });
  // Rounded down, because the reader may have to act before it.
  const stepMs = leftMs >= 2 * MINUTE_MS ? MINUTE_MS : leftMs >= 10_000 ? 10_000 : 1_000;
  const values = { name, at, left_ms: leftMs - (leftMs % stepMs) };
  return say(
    isCertain ? '{name} takes over in {left_ms} ({at}).' : '{name} may take over in {left_ms} ({at}).',
    values,
  );
}
