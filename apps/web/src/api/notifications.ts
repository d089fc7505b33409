/** Notification channels, the heartbeat URL and the delivery log. */
import type { ChannelBody } from '@proxpanel/contracts/cluster/notifications';
import { useQuery } from '@tanstack/react-query';
import { call } from './client.ts';
import { queryKeys } from './query-keys.ts';

const POLL_MS = 5_000;

/** Polled, because a secondary learns of a change a moment after main. */
export function useNotificationSettings() {
  return useQuery({
    queryKey: [...queryKeys.panel, 'notifications'],
    queryFn: ({ signal }) => call('readNotifications', { signal }),
    refetchInterval: POLL_MS,
  });
}

export function useDeliveries() {
  return useQuery({
    queryKey: [...queryKeys.panel, 'deliveries'],
    queryFn: ({ signal }) => call('listDeliveries', { signal }),
    refetchInterval: POLL_MS,
  });
}

/** Without an id, it adds a channel. */
export function saveChannel(id: string | undefined, body: ChannelBody) {
  return id === undefined ? call('createChannel', { body }) : call('changeChannel', { params: { id }, body });
}
