import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Link } from 'react-router';
import { useStatus } from '../../../api/cluster-status.ts';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { locale } from '../../../stores/language.ts';
import { Card, CARD_LINK_CLASS } from '../../../ui/card.tsx';
import { clockText, dateTimeText } from '../../../ui/format.ts';
import { useServerTime } from '../../../ui/server-time.tsx';
import { Said, sentenceOfEvent } from '../said.tsx';
import { importantOf } from './important-events.ts';

const SHOWN_EVENTS = 3;

/** The last three events that matter. The history has all of them. */
export function Recent() {
  const events = useStatus((status) => importantOf(status.events).slice(0, SHOWN_EVENTS));
  const whyEmpty = useStatus(whyNoEvents);
  const today = useServerTime((nowMs) => new Date(nowMs).toDateString());
  return (
    <Card
      title={t`Recent`}
      aside={
        <Link to={`${CLUSTER_TAB}/history`} className={CARD_LINK_CLASS}>
          {t`History`}
        </Link>
      }
    >
      {events.length === 0 ? <p className="text-muted">{whyEmpty}</p> : null}
      <ol aria-label={t`Recent events`} className="flex flex-col gap-1.5">
        {events.map(({ id, at, ...event }) => (
          <li key={id} className="flex gap-3">
            <time dateTime={at} title={dateTimeText(at)} className="w-13 shrink-0 text-muted">
              {dayText(at, today)}
            </time>
            <span className="line-clamp-2 min-w-0 break-words md:line-clamp-1 print:line-clamp-none">
              <Said of={sentenceOfEvent(event)} boldNames />
            </span>
          </li>
        ))}
      </ol>
    </Card>
  );
}

/** The events are in PostgreSQL. While it does not answer, the server knows none of them. */
function whyNoEvents({ database: { state } }: ClusterStatus): string {
  const isRead = state === 'writable' || state === 'recovery';
  return isRead ? t`Nothing has happened yet.` : t`Not known while PostgreSQL does not answer.`;
}

/** Returns the time for an event of today, and the day for an older event. */
function dayText(at: string, today: string): string {
  const isToday = new Date(at).toDateString() === today;
  return isToday ? clockText(at) : new Date(at).toLocaleDateString(locale(), { day: 'numeric', month: 'short' });
}
