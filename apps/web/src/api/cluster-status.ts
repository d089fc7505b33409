/** Polls the status for the whole Cluster tab (docs/decisions.md#polling-no-push). */
import type { ShownOperation } from '@proxpanel/contracts/cluster/operations';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { keepPreviousData, queryOptions, useQuery, useQueryClient, type UseQueryResult } from '@tanstack/react-query';
import { useCallback } from 'react';
import { call } from './client.ts';
import { queryKeys } from './query-keys.ts';
import { meQuery } from './session.ts';
import { forViewer } from './viewer.ts';

const DEFAULT_POLL_MS = 5_000;
const FASTEST_POLL_MS = 500;
const SLOWEST_POLL_MS = 60_000;
/** A hidden browser tab polls too, but more slowly: its title and icon show the state of the cluster. */
const HIDDEN_POLL_MS = 15_000;
/** A reply younger than this never counts as old. A busy server may need some seconds for the next reply. */
const MIN_STALE_MS = 5_000;

/**
 * Returns the time until the next poll. The server sets it in `poll_after_ms`, and the page limits it. Before the first
 * reply, it is 5 s.
 */
export function pollAfterMs(status: ClusterStatus | undefined): number {
  if (status === undefined) return DEFAULT_POLL_MS;
  return Math.min(SLOWEST_POLL_MS, Math.max(FASTEST_POLL_MS, status.poll_after_ms));
}

/** Says whether an operation still runs. A role change runs until both servers have ended their steps. */
export function isRunning({ state, change }: ShownOperation): boolean {
  return (change?.state ?? state) === 'running';
}

/** Returns the role change that runs now. */
export function runningChange({ operation }: Pick<ClusterStatus, 'operation'>): ShownOperation | null {
  return operation?.change?.state === 'running' ? operation : null;
}

function pollNowMs(status: ClusterStatus | undefined): number {
  return document.visibilityState === 'hidden' ? HIDDEN_POLL_MS : pollAfterMs(status);
}

/** Says whether three polls in a row brought no reply. Then the page no longer shows any state as good. */
export function isStale({ status, receivedAtMs }: StatusReply, nowMs: number): boolean {
  return nowMs - receivedAtMs > Math.max(MIN_STALE_MS, 3 * pollNowMs(status));
}

/** How to read the cluster's status once. `usePolledStatus` repeats it. */
export const statusQuery = queryOptions({
  queryKey: queryKeys.clusterStatus,
  queryFn: async ({ client, signal }) => {
    const status = await call('clusterStatus', { signal, timeout_ms: 8_000 });
    return client.getQueryData(meQuery.queryKey)?.user.role === 'viewer' ? forViewer(status) : status;
  },
});

/**
 * Polls the cluster's status, also while the tab is hidden. `data` is what `select` takes from the newest status, and the
 * component renders again only when this has changed. If the server stops answering, `data` keeps the last good reply.
 */
export function usePolledStatus<Part>(
  select: (status: ClusterStatus) => Part,
  { enabled = true } = {},
): UseQueryResult<Part> {
  return useQuery({
    ...statusQuery,
    select,
    enabled,
    refetchInterval: (query) => pollNowMs(query.state.data),
    refetchIntervalInBackground: true,
    refetchOnWindowFocus: 'always',
    refetchOnReconnect: 'always',
  });
}

/** For a component that needs the whole status. Always the same function, so no reply is compared twice. */
export const wholeStatus = (status: ClusterStatus): ClusterStatus => status;

/** Polls the whole status. Each reply has something new, so the component renders again with each poll. */
export function useClusterStatus(options?: { enabled?: boolean }): UseQueryResult<ClusterStatus> {
  return usePolledStatus(wholeStatus, options);
}

/**
 * Returns what `select` takes from the newest status. The component renders again only when this has changed, so take only
 * what it shows. Use it below a component that polls the status and has a reply, such as the frame of the Cluster tab.
 */
export function useStatus<Part>(select: (status: ClusterStatus) => Part): Part {
  const { data } = useQuery({
    ...statusQuery,
    select,
    enabled: false,
    // After a sign-out the status is removed, a moment before the page that shows it.
    placeholderData: keepPreviousData,
    // An error that is not the poll's own is from `select`. Then this part must fail, because its old data would look new.
    throwOnError: (error, query) => error !== query.state.error,
  });
  if (data === undefined) throw new Error('There is no status yet.');
  return data;
}

/** Returns the error of the last poll. null: the server has answered it. */
export function useStatusError(): Error | null {
  return useQuery({ ...statusQuery, enabled: false }).error;
}

interface StatusReply {
  readonly status: ClusterStatus;
  /** The server's time in the reply, ms since the epoch. */
  readonly serverMs: number;
  /** When the reply arrived, by the browser's clock. */
  readonly receivedAtMs: number;
}

/**
 * Returns a function that reads the last good reply. null: there was none. Call it for texts that change with the time
 * (`useTick`). A new reply then renders nothing by itself.
 */
export function useLastReply(): () => StatusReply | null {
  const client = useQueryClient();
  return useCallback(() => {
    const { data: status, dataUpdatedAt: receivedAtMs = 0 } = client.getQueryState(statusQuery.queryKey) ?? {};
    return status === undefined ? null : { status, serverMs: Date.parse(status.as_of), receivedAtMs };
  }, [client]);
}
