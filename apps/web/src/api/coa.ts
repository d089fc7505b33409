/** Disconnect and CoA (docs/radius-setup.md#disconnect-and-coa). */
import type { SubscriberSessions } from '@proxpanel/contracts/radius/coa';
import { useQuery } from '@tanstack/react-query';
import { call } from './client.ts';
import { queryKeys } from './query-keys.ts';

const POLL_MS = 5_000;
const QUEUED_POLL_MS = 1_000;

export function useCoaStatus({ poll }: { poll: boolean }) {
  return useQuery({
    queryKey: queryKeys.coaStatus,
    queryFn: ({ signal }) => call('coaStatus', { signal }),
    refetchInterval: poll ? POLL_MS : false,
  });
}

function awaitsAnswer(reply: SubscriberSessions | undefined): boolean {
  const requests = reply?.sessions.flatMap((session) => [session.disconnect, session.speed_change]) ?? [];
  return requests.some((request) => request?.state === 'queued');
}

/** Polls a subscriber's sessions, and faster while a router's answer is due. */
export function useSubscriberSessions(id: number) {
  return useQuery({
    queryKey: queryKeys.subscriberSessions(id),
    queryFn: ({ signal }) => call('subscriberSessions', { params: { id }, signal }),
    refetchInterval: ({ state }) => (awaitsAnswer(state.data) ? QUEUED_POLL_MS : POLL_MS),
  });
}
