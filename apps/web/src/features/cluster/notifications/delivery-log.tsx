import { t } from '@lingui/core/macro';
import type { Delivery } from '@proxpanel/contracts/cluster/notifications';
import { Check, Clock, X } from 'lucide-react';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useDeliveries } from '../../../api/notifications.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { Badge } from '../../../ui/badge.tsx';
import { countText, dateTimeText, exactTimeText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Said } from '../said.tsx';

export function DeliveryLog() {
  const log = useDeliveries();
  const deliveries = log.data?.deliveries ?? [];
  if (deliveries.length === 0 || log.isError) {
    return (
      <ActRow title={t`Delivery log`}>{log.isSuccess ? t`No messages yet.` : <NotLoaded {...notLoaded(log)} />}</ActRow>
    );
  }
  const count = deliveries.filter(({ state }) => state !== 'delivered').length;
  const list = (
    <ul className="divide-y divide-line">
      {deliveries.map((each) => (
        <DeliveryRow key={`${each.message_id} ${each.channel_id} ${each.server_name}`} delivery={each} />
      ))}
    </ul>
  );
  return (
    <ActRow title={t`Delivery log`} details={list}>
      {count === 0 ? t`All delivered` : <Badge tone="warn">{t`Not delivered: ${{ count: countText(count) }}`}</Badge>}
    </ActRow>
  );
}

function DeliveryRow({ delivery }: { delivery: Delivery }) {
  const { server_name: server, channel_name: channel, created_at: at, attempts } = delivery;
  return (
    <li className="grid gap-x-6 gap-y-1 py-2.5 first:pt-0 last:pb-0 md:grid-cols-3">
      <div className="min-w-0 break-words md:col-span-2">
        <p>
          <Said of={delivery.title} />
        </p>
        <p className="text-sm text-muted">
          <time dateTime={at} title={exactTimeText(at)}>
            {dateTimeText(at)}
          </time>{' '}
          · {t`From ${server} to ${channel}`}
          {attempts > 1 ? <> · {t`Attempts: ${attempts}`}</> : null}
        </p>
      </div>
      <DeliveryState state={delivery.state} cause={delivery.cause} />
    </li>
  );
}

const states = () =>
  ({
    delivered: { tone: 'good', Icon: Check, word: t`Delivered` },
    pending: { tone: 'warn', Icon: Clock, word: t`Queued` },
    failed: { tone: 'bad', Icon: X, word: t`Not delivered` },
  }) as const;

export function DeliveryState({ state, cause }: Pick<Delivery, 'state' | 'cause'>) {
  const { tone, Icon, word } = states()[state];
  return (
    <div className="min-w-0 text-sm break-words">
      <Badge tone={tone}>
        <Icon aria-hidden className="size-3.5" />
        {word}
      </Badge>
      {cause === null ? null : (
        <p className="text-ink-2">
          <Said of={cause} />
        </p>
      )}
    </div>
  );
}
