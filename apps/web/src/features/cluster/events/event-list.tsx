import { t } from '@lingui/core/macro';
import { matchesFilters, type ClusterEvent, type EventFilters as Filters } from '@proxpanel/contracts/cluster/events';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { ArrowUp } from 'lucide-react';
import { useRef } from 'react';
import { useEventPages } from '../../../api/cluster-history.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { sentenceOf } from '../../../api/errors.ts';
import { Failure } from '../../../ui/banner.tsx';
import { Button } from '../../../ui/button.tsx';
import { InvalidFilters } from '../../../ui/invalid-filters.tsx';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Skeleton, Skeletons, useSkeleton } from '../../../ui/skeleton.tsx';
import { countText } from '../../../ui/format.ts';
import { useAddress } from '../../../ui/use-address.ts';
import { addressOf, chosenText, filtersOf, invalidIn, viewOf, type EventView } from './event-address.ts';
import { EventExport, EventFilters } from './event-filters.tsx';
import { daysOf, rowsOf } from './timeline-rows.ts';
import { Timeline } from './timeline.tsx';

/** Returns how many new events are not in the list yet. The status contains the newest events, of all kinds. */
function countNew(shown: readonly ClusterEvent[], hasMore: boolean, status: ClusterStatus, filters: Filters): number {
  const ids = new Set(shown.map(({ id }) => id));
  const oldestMs = hasMore ? Date.parse(shown.at(-1)?.at ?? '') : -Infinity;
  return status.events.filter(
    (event) => !ids.has(event.id) && Date.parse(event.at) > oldestMs && matchesFilters(event, filters),
  ).length;
}

/** Everything that has happened in the cluster, the newest first. The filters are kept in the page's address. */
export function EventList({ status }: { status: ClusterStatus }) {
  const [address, changeAddress] = useAddress();
  const view = viewOf(address);
  const filters = filtersOf(view);
  const list = useEventPages(filters);
  const isLoading = useSkeleton(list.isPending);
  const top = useRef<HTMLDivElement>(null);
  const names = new Map(status.nodes.map((node) => [node.id, node.display_name]));
  const pages = list.data?.pages ?? [];
  const events = pages.flatMap((page) => page.events);
  const isComplete = pages.every((page) => page.complete);
  // The list of another filter or of the last visit is about to be replaced. A button would vanish under the pointer.
  const isReplacing = list.isPlaceholderData || list.isRefetching;
  const newCount = list.isSuccess && !isReplacing ? countNew(events, list.hasNextPage, status, filters) : 0;
  const change = (part: EventView): void => {
    changeAddress((now) => addressOf({ ...viewOf(now), ...part }));
  };
  const invalid = invalidIn(address);
  if (invalid.length > 0) return <InvalidFilters invalid={invalid} onRemove={() => change({})} />;
  return (
    <div ref={top} className="flex scroll-mt-4 flex-col gap-3">
      <div role="search" aria-label={t`Events`} className="flex flex-wrap gap-2 print:hidden">
        <EventFilters view={view} onChange={change} names={names} />
        {isComplete ? <EventExport filters={filters} /> : null}
      </div>
      <section
        aria-label={t`History`}
        aria-busy={isReplacing}
        className={`relative min-w-0 rounded-lg border border-line bg-surface ${isReplacing ? 'text-muted' : ''}`}
      >
        <NewEvents
          count={newCount}
          onShow={() => {
            void list.refetch().then(() => {
              top.current?.scrollIntoView();
            });
          }}
        />
        {isComplete ? null : <OwnEventsOnly />}
        {isLoading || list.data === undefined ? (
          <div className="p-5">
            <NotLoaded {...notLoaded(list)} isPending={isLoading} skeleton={<RowSkeletons />} />
          </div>
        ) : (
          <Timeline days={daysOf(rowsOf(events), status.as_of)} names={names} />
        )}
        {!isLoading && list.isSuccess && events.length === 0 ? (
          <Nothing
            chosen={chosenText(view, names)}
            onShowAll={() => {
              changeAddress(() => new URLSearchParams());
            }}
          />
        ) : null}
        {list.isFetchNextPageError ? <Failure sentence={sentenceOf(list.error)} /> : null}
        {list.hasNextPage ? (
          <Button
            kind="quiet"
            className="my-2 ms-2 print:hidden"
            busy={list.isFetchingNextPage}
            onClick={() => void list.fetchNextPage()}
          >
            {t`Older`}
          </Button>
        ) : null}
      </section>
    </div>
  );
}

function OwnEventsOnly() {
  return (
    <p className="px-5 py-3 text-warn max-md:px-3.5">
      {t`This server’s PostgreSQL does not answer. These are only the events that this server has noted itself.`}
    </p>
  );
}

function RowSkeletons() {
  return (
    <Skeletons>
      {[1, 2, 3, 4, 5, 6].map((row) => (
        <Skeleton key={row} className="h-7" />
      ))}
    </Skeletons>
  );
}

/**
 * Shows the number of new events above the list. The list does not move, and the number stays visible while the person
 * scrolls.
 */
function NewEvents({ count, onShow }: { count: number; onShow: () => void }) {
  return (
    <div role="status" className="sticky top-3 z-10 flex h-0 justify-center print:hidden">
      {count === 0 ? null : (
        <Button kind="primary" compact className="-mt-3 self-start rounded-full! shadow-lg" onClick={onShow}>
          <ArrowUp aria-hidden="true" className="size-4" />
          {t`${{ count: countText(count) }} new`}
        </Button>
      )}
    </div>
  );
}

function Nothing({ chosen, onShowAll }: { chosen: string; onShowAll: () => void }) {
  if (chosen === '')
    return <p className="px-5 py-8 text-center text-muted">{t`Nothing has happened in this cluster yet.`}</p>;
  return (
    <div className="flex flex-col items-center gap-3 px-5 py-8 text-center">
      <p className="text-muted">{t`No event matches: ${chosen}`}</p>
      <Button onClick={onShowAll}>{t`Show all`}</Button>
    </div>
  );
}
