import { t } from '@lingui/core/macro';
import { groupOfEvent, type ClusterEvent, type EventGroup } from '@proxpanel/contracts/cluster/events';
import type { Severity } from '@proxpanel/contracts/roles';
import { Activity, ArrowLeftRight, ChevronDown, Server, SlidersHorizontal, type LucideIcon } from 'lucide-react';
import { useId, useState } from 'react';
import { ownOrder } from '../../../stores/language.ts';
import { countText } from '../../../ui/format.ts';
import { Said, sentenceOfEvent } from '../said.tsx';
import { actorText } from '../words.ts';
import { RowDetails } from './event-details.tsx';
import { EventTime } from './event-time.tsx';
import { groupText } from './event-words.ts';
import { SeverityMark } from './severity-mark.tsx';
import { severityOf, operationOf, type Day, type TimelineRow } from './timeline-rows.ts';

const icons: Record<EventGroup, LucideIcon> = {
  change_of_main: ArrowLeftRight,
  members: Server,
  trouble: Activity,
  settings: SlidersHorizontal,
};

const colours: Record<Severity, string> = { info: 'text-muted', warning: 'text-warn', critical: 'text-bad' };

interface TimelineProps {
  days: readonly Day[];
  /** Names of the servers by their numbers. */
  names: ReadonlyMap<number, string>;
}

/** Events by day, the newest first. */
export function Timeline({ days, names }: TimelineProps) {
  return days.map(({ name, rows }) => (
    <section key={name} aria-label={name}>
      <h2 className="border-b border-line bg-sunken/60 px-5 py-1.5 text-sm font-medium text-ink-2 max-md:px-3.5">
        {name}
      </h2>
      <ol aria-label={t`Events: ${name}`} className="divide-y divide-line border-b border-line">
        {rows.map((row) => (
          <Row key={operationOf(row.head) ?? row.head.id} row={row} names={names} />
        ))}
      </ol>
    </section>
  ));
}

/** On a narrow screen the sentence is below the time, and the name of the server is below the sentence. */
const rowClass =
  'group/row grid min-h-(--touch) w-full grid-cols-[1rem_1fr_1rem] gap-x-3 gap-y-1 px-5 py-2.5 text-start hover:bg-sunken/60 ' +
  'focus-visible:-outline-offset-2 max-md:px-3.5 md:grid-cols-[4rem_1rem_1fr_auto_1rem]';

/**
 * Returns the name of the server that the event is about, and who caused the event. If the servers caused it themselves,
 * returns only the name.
 */
function whereAndWho({ actor }: ClusterEvent, place: string | undefined): string {
  const who = actor === 'system' || actor === place ? undefined : actorText(actor);
  return [place, who].flatMap((part) => (part === undefined ? [] : [ownOrder(part)])).join(' · ');
}

function Row({ row, names }: { row: TimelineRow; names: ReadonlyMap<number, string> }) {
  const [isOpen, setIsOpen] = useState(false);
  const id = useId();
  const { head, events } = row;
  const group = groupOfEvent[head.type];
  const Icon = icons[group];
  const place = head.node_id === null ? undefined : names.get(head.node_id);
  return (
    <li className="break-inside-avoid">
      <button
        type="button"
        aria-expanded={isOpen}
        aria-controls={id}
        className={rowClass}
        onClick={() => {
          setIsOpen(!isOpen);
        }}
      >
        <span className="max-md:order-2">
          <EventTime at={head.at} />
        </span>
        <span className="mt-0.5 max-md:order-1">
          <Icon aria-hidden="true" className={`size-4 ${colours[severityOf(row)]}`} />
          <span className="sr-only">{groupText(group)}: </span>
        </span>
        <span className="min-w-0 break-words max-md:order-4 max-md:col-span-2 max-md:col-start-2">
          <Said of={sentenceOfEvent(head)} boldNames />
          {events.length > 1 ? (
            <span className="text-sm text-muted"> {t`${{ count: countText(events.length) }} events`}</span>
          ) : null}
        </span>
        <span className="flex flex-wrap items-center gap-x-2 text-sm text-muted max-md:order-5 max-md:col-start-2 md:max-w-90 md:justify-end">
          <SeverityMark severity={severityOf(row)} />
          <span className="break-words">{whereAndWho(head, place)}</span>
        </span>
        <ChevronDown
          aria-hidden="true"
          className={`mt-0.5 size-4 text-muted max-md:order-3 print:hidden ${isOpen ? 'rotate-180' : ''}`}
        />
      </button>
      <div id={id} className={`ps-10.5 pe-5 md:ps-31 print:block ${isOpen ? '' : 'hidden'}`}>
        <RowDetails row={row} names={names} />
      </div>
    </li>
  );
}
