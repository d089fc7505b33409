/** Events, operations, metric history and generated scripts. They are read only when a part of the page shows them. */
import type { EventFilters, EventListReply } from '@proxpanel/contracts/cluster/events';
import type { ShownOperation } from '@proxpanel/contracts/cluster/operations';
import type { FiguresReply } from '@proxpanel/contracts/health/metrics';
import { keepPreviousData, useInfiniteQuery, useQuery, useQueryClient } from '@tanstack/react-query';
import { addressOf, call, callText } from './client.ts';
import { isRunning } from './cluster-status.ts';
import { queryKeys } from './query-keys.ts';

const EVENTS_PAGE_SIZE = 50;
const SHOWN_REHEARSALS = 5;

/**
 * Reads the events that match the filters, page by page. After that, the list changes only when `refetch` is called: a line
 * must not move while a person reads it.
 */
export function useEventPages(filters: EventFilters) {
  return useInfiniteQuery({
    queryKey: queryKeys.events(filters),
    queryFn: ({ pageParam, signal }) =>
      call('events', {
        signal,
        query: { limit: EVENTS_PAGE_SIZE, ...(pageParam === null ? {} : { before: pageParam }), ...filters },
      }),
    initialPageParam: null as string | null,
    getNextPageParam: (last: EventListReply) => last.next_before,
    placeholderData: keepPreviousData,
    staleTime: Infinity,
    refetchOnMount: 'always',
  });
}

/** Returns the actors (people and programs) of all events that the page has read so far, with any filter. */
export function useKnownActors(): string[] {
  const lists = useQueryClient().getQueriesData<{ pages: EventListReply[] }>({ queryKey: queryKeys.allEvents });
  const pages = lists.flatMap(([, list]) => list?.pages ?? []);
  return [...new Set(pages.flatMap(({ events }) => events.map(({ actor }) => actor)))].sort();
}

/** Returns the address of a file with all events that match the filters. */
export function eventFileAddress(format: 'csv' | 'json', filters: EventFilters): string {
  return format === 'csv'
    ? addressOf('eventsAsCsv', { query: { ...filters, bom: 'true' } })
    : addressOf('eventsAsJson', { query: filters });
}

/** Reads the last rehearsals of a switchover. `lastAt`: the time of the newest one. */
export function useRehearsals(lastAt: string) {
  return useQuery({
    queryKey: queryKeys.rehearsals(lastAt),
    queryFn: ({ signal }) => call('events', { signal, query: { type: 'rehearsed', limit: SHOWN_REHEARSALS } }),
    staleTime: Infinity,
  });
}

/**
 * Reads the figures of the last hour every 10 s, because the server adds a point every 10 s. `data` is what `select` takes from
 * them, and the component renders again only when this has changed.
 */
export function useFigures<Part>(select: (figures: FiguresReply) => Part) {
  return useQuery({
    queryKey: queryKeys.figures,
    queryFn: ({ signal }) => call('figures', { signal }),
    select,
    refetchInterval: 10_000,
    refetchIntervalInBackground: false,
  });
}

/** Reads a node's metric history for its charts, twice a minute while they are shown. */
export function useNodeMetrics(nodeId: number) {
  return useQuery({
    queryKey: queryKeys.metrics(nodeId),
    queryFn: ({ signal }) => call('nodeMetrics', { params: { id: nodeId }, signal }),
    refetchInterval: 30_000,
    refetchIntervalInBackground: false,
    staleTime: 15_000,
  });
}

const scriptCalls = { 'setup_replica.sh': 'setupReplicaScript', 'rejoin.sh': 'rejoinScript' } as const;

/** Reads the text of a generated script. `madeFor` must change with each new script, so that no old text is shown. */
export function useScript(file: keyof typeof scriptCalls, madeFor: string) {
  return useQuery({
    queryKey: queryKeys.script(`${file} ${madeFor}`),
    queryFn: ({ signal }) => callText(scriptCalls[file], { signal }),
    staleTime: Infinity,
  });
}

/** Reads one operation each second until it has ended on all its servers. Reads nothing while `id` is null. */
export function useOperation(id: string | null) {
  return useQuery<ShownOperation>({
    queryKey: queryKeys.operation(id ?? 'none'),
    queryFn: async ({ client, signal }) => {
      const operation = await call('operation', { params: { id: id ?? '' }, signal });
      // Until its next poll, the status would name the former main.
      if (!isRunning(operation)) void client.invalidateQueries({ queryKey: queryKeys.clusterStatus, exact: true });
      return operation;
    },
    enabled: id !== null,
    refetchInterval: ({ state: { data } }) => (data === undefined || isRunning(data) ? 1_000 : false),
  });
}
