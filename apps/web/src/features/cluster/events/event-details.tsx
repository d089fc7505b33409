import { t } from '@lingui/core/macro';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import { Link } from 'react-router';
import { changeAddress } from '../../../stores/cluster-address.ts';
import { ownOrder } from '../../../stores/language.ts';
import { CARD_LINK_CLASS } from '../../../ui/card.tsx';
import { exactTimeText, measuredText } from '../../../ui/format.ts';
import { Said, sentenceOfEvent } from '../said.tsx';
import { actorText } from '../words.ts';
import { detailsOf, ruleText, typeText, type Detail } from './event-words.ts';
import { operationOf, type TimelineRow } from './timeline-rows.ts';

interface RowDetailsProps {
  row: TimelineRow;
  names: ReadonlyMap<number, string>;
}

/** The details of a row: the steps of a role change, and the facts of the event. */
export function RowDetails({ row: { head, events }, names }: RowDetailsProps) {
  const operation = operationOf(head);
  const address = operation === null ? null : changeAddress(operation);
  return (
    <div className="flex flex-col gap-3 pt-1 pb-4 text-sm">
      {events.length > 1 ? <Steps events={events} names={names} /> : null}
      <Facts event={head} />
      {address === null ? null : (
        <Link to={address} className={`${CARD_LINK_CLASS} self-start print:hidden`}>
          {t`All steps of this role change`}
        </Link>
      )}
    </div>
  );
}

/** The events of one change, each with the time since the first event. */
function Steps({ events, names }: { events: readonly ClusterEvent[]; names: ReadonlyMap<number, string> }) {
  const startMs = Date.parse(events[0]?.at ?? '');
  return (
    <ol aria-label={t`Steps`} className="flex flex-col">
      {events.map((event) => {
        const place = event.node_id === null ? '' : (names.get(event.node_id) ?? '');
        return (
          <li key={event.id} className="flex gap-3 border-s-2 border-line ps-3 not-first:pt-1.5">
            <time dateTime={event.at} className="w-14 shrink-0 text-muted">
              {Date.parse(event.at) === startMs ? t`Start` : `+ ${measuredText(Date.parse(event.at) - startMs)}`}
            </time>
            <span className="min-w-0 break-words">
              <Said of={sentenceOfEvent(event)} boldNames />
              {event.message.includes(place) ? null : <span className="text-muted"> · {ownOrder(place)}</span>}
            </span>
          </li>
        );
      })}
    </ol>
  );
}

function Facts({ event }: { event: ClusterEvent }) {
  const rows: readonly Detail[] = [
    { name: t`Time`, value: exactTimeText(event.at) },
    { name: t`Kind`, value: typeText(event.type) },
    { name: t`Done by`, value: actorText(event.actor) },
    ...(event.rule === null ? [] : [{ name: t`Rule`, value: ruleText(event.rule) }]),
    ...detailsOf(event),
  ];
  return (
    <table className="max-w-full table-fixed">
      <caption className="sr-only">{t`Details of the event`}</caption>
      <tbody>
        {rows.map(({ name, value }) => (
          <tr key={name}>
            <th scope="row" className="w-44 py-0.5 pe-4 text-start align-top font-normal text-muted max-md:w-28">
              {name}
            </th>
            <td className="py-0.5 align-top break-words">
              <bdi>{value}</bdi>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
