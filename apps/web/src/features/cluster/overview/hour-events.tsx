import { t } from '@lingui/core/macro';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import { clockText } from '../../../ui/format.ts';
import { Said, sentenceOfEvent } from '../said.tsx';

/** The events whose marks are in the charts above. Shows nothing if there are none. */
export function HourEvents({ events }: { events: readonly ClusterEvent[] }) {
  if (events.length === 0) return null;
  return (
    <ol aria-label={t`Events in the charts`} className="mt-4 flex flex-col gap-1.5 text-sm">
      {events.map(({ id, at, ...event }) => (
        <li key={id} className="flex gap-3">
          <time dateTime={at} className="w-13 shrink-0 border-s-2 border-dashed border-muted ps-2 text-muted">
            {clockText(at)}
          </time>
          <span className="min-w-0 break-words">
            <Said of={sentenceOfEvent(event)} boldNames />
          </span>
        </li>
      ))}
    </ol>
  );
}
