import { t } from '@lingui/core/macro';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import type { SubscriberRejects } from '@proxpanel/contracts/radius/rejects';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { Card, Fact } from '../../../ui/card.tsx';
import { countText, dateTimeText, unknownText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Sign } from '../../../ui/sign.tsx';
import { rejectWords, unknownLogText } from './reject-words.ts';

type ServerReject = SubscriberRejects['rejects'][number];

/** A subscriber's latest refused sign-ins, from the reject logs of all servers. */
export function RejectsCard({ subscriber }: { subscriber: Subscriber }) {
  const query = useApiQuery('subscriberRejects', { params: { id: subscriber.id } });
  return (
    <Card title={t`Refused sign-ins`}>
      {query.data === undefined || query.isError ? (
        <NotLoaded {...notLoaded(query)} />
      ) : (
        <Rejects found={query.data} name={subscriber.username} />
      )}
    </Card>
  );
}

function Rejects({ found: { rejects, servers }, name }: { found: SubscriberRejects; name: string }) {
  // A modem tries again every few seconds.
  const repeats = Map.groupBy(rejects, (reject) => JSON.stringify({ ...reject, at: null }));
  const read = servers.filter(({ state }) => state === 'read');
  return (
    <div className="flex flex-col gap-3 wrap-anywhere">
      {servers.map(({ node_id: nodeId, name: server, state }) =>
        state === 'read' ? null : (
          <p key={nodeId} className="flex gap-2">
            <Sign state="unknown" word={t`unknown`} />
            <span>{unknownLogText(state, server)}</span>
          </p>
        ),
      )}
      {rejects.length > 0 ? (
        <ul className="divide-y divide-line">
          {[...repeats].map(([key, same]) => (
            <RejectItem key={key} repeats={same} name={name} />
          ))}
        </ul>
      ) : read.length === servers.length ? (
        <p className="text-muted">{t`No recent sign-in with this name was refused.`}</p>
      ) : (
        read.map(({ node_id: nodeId, name: server }) => (
          <p key={nodeId} className="text-muted">{t`${server} has refused no recent sign-in with this name.`}</p>
        ))
      )}
    </div>
  );
}

/** @param repeats differ only in their time; the newest is first. */
function RejectItem({ repeats, name }: { repeats: readonly ServerReject[]; name: string }) {
  const [newest] = repeats;
  if (newest === undefined) return null;
  const { cause, remedy } = rejectWords(newest, name);
  const [count, since] = [countText(repeats.length), dateTimeText((repeats.at(-1) ?? newest).at)];
  return (
    <li className="flex flex-col gap-3 py-3 first:pt-0 last:pb-0">
      <p>
        <strong className="font-medium whitespace-pre-wrap">{cause}</strong> {remedy}
      </p>
      <dl className="grid grid-cols-2 gap-x-6 gap-y-3 md:grid-cols-4">
        <Fact label={t`Last refused`}>
          {dateTimeText(newest.at)}
          {repeats.length > 1 ? (
            <span className="block text-sm text-muted">{t`${count} times since ${since}`}</span>
          ) : null}
        </Fact>
        <Fact label={t`Server`}>
          <bdi>{newest.server.name}</bdi>
        </Fact>
        <Fact label={t`Router`}>
          {newest.nas_identifier === null ? null : (
            <span className="block">
              <bdi>{newest.nas_identifier}</bdi>
            </span>
          )}
          <bdi dir="ltr">{newest.router_address}</bdi>
        </Fact>
        <Fact label={t`Modem`}>
          {newest.calling_station_id === null ? unknownText() : <bdi dir="ltr">{newest.calling_station_id}</bdi>}
        </Fact>
      </dl>
    </li>
  );
}
