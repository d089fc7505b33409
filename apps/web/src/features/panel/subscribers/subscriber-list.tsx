import { t } from '@lingui/core/macro';
import type { Matches } from '@proxpanel/contracts/api/paging';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { useState } from 'react';
import { Link } from 'react-router';
import { notLoaded } from '../../../api/not-loaded.ts';
import { mayCall, seesImport, useMayCall, useMe, useRight } from '../../../api/session.ts';
import { exportAddress } from '../../../api/subscribers.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useWrites } from '../../../api/writes.ts';
import { buttonClass } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { isFiltered } from '../filters.tsx';
import { countText, dateText, dateTimeText } from '../../../ui/format.ts';
import { InvalidFilters } from '../../../ui/invalid-filters.tsx';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Pager } from '../../../ui/pager.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { typedText } from '../../../ui/typed-text.ts';
import { WriteButton } from '../../../ui/write-button.tsx';
import { BulkBar } from './mass-changes/bulk-bar.tsx';
import { BulkDialog } from './mass-changes/bulk-dialog.tsx';
import { tickColumn } from './mass-changes/tick-column.tsx';
import { UndoLink } from '../undo-link.tsx';
import { useSelection, type Selection } from './mass-changes/use-selection.ts';
import { filtersOf, queryOf, useSubscriberAddress, type ListChange, type ListView } from './list-address.ts';
import { StateBadges } from './state-badges.tsx';
import { SubscriberDialog } from './subscriber-dialog.tsx';
import { SubscriberFilters } from './subscriber-filters.tsx';

/** Lists all subscribers that match the filters, page by page. Filters and order are in the page's address. */
export function SubscriberList() {
  const { view, invalid, change, pages } = useSubscriberAddress();
  const [edited, setEdited] = useState<Subscriber | 'new' | null>(null);
  const [bulkIds, setBulkIds] = useState<number[] | null>(null);
  const list = useApiQuery('listSubscribers', { query: queryOf(view, pages.cursor) });
  const selection = useSelection(filtersOf(view));
  const mayTick = useMayCall('bulkAction');
  if (invalid.length > 0) return <InvalidFilters invalid={invalid} onRemove={() => change({})} />;
  return (
    <Card
      title={t`All subscribers`}
      aside={
        <ListActions
          view={view}
          onAdd={() => {
            setEdited('new');
          }}
        />
      }
    >
      <div className="flex flex-col gap-4">
        <SubscriberFilters view={view} onChange={change} />
        {list.data === undefined || list.isError ? <NotLoaded {...notLoaded(list)} /> : null}
        {list.data === undefined ? null : (
          <>
            <div
              className={`flex flex-wrap items-center gap-x-3 gap-y-2 bg-surface ${selection.ids.size === 0 ? '' : 'sticky top-0 z-10 -mx-1 -my-2 px-1 py-2'}`}
            >
              <p className="text-sm text-muted" role="status">
                {matchesText(list.data.matches, view)}
              </p>
              {mayTick ? (
                <BulkBar
                  selection={selection}
                  rows={list.data.subscribers}
                  isOutdated={list.isPlaceholderData}
                  onAct={setBulkIds}
                />
              ) : null}
            </div>
            {list.data.subscribers.length === 0 ? null : (
              <SubscriberTable
                view={view}
                rows={list.data.subscribers}
                selection={mayTick ? selection : null}
                isOutdated={list.isPlaceholderData}
                onChange={change}
                onEdit={setEdited}
              />
            )}
            <Pager
              pages={pages}
              next={list.data.next}
              busy={list.isPlaceholderData}
              size={{
                value: view.limit,
                onChange: (limit) => {
                  change({ limit });
                },
              }}
            />
          </>
        )}
      </div>
      {edited === null ? null : (
        <SubscriberDialog
          subscriber={edited === 'new' ? null : edited}
          onClose={() => {
            setEdited(null);
          }}
        />
      )}
      {bulkIds === null ? null : <BulkDialog ids={bulkIds} onDone={selection.clear} onClose={() => setBulkIds(null)} />}
    </Card>
  );
}

function ListActions({ view, onAdd }: { view: ListView; onAdd: () => void }) {
  const writes = useWrites();
  const me = useMe().data;
  return (
    <div className="flex flex-wrap gap-2">
      <UndoLink className={buttonClass('plain')} />
      {seesImport(me) ? <Link className={buttonClass('plain')} to="/subscribers/import">{t`Import`}</Link> : null}
      {mayCall(me, 'exportSubscribers') ? (
        <a className={buttonClass('plain')} href={exportAddress(filtersOf(view))} download="subscribers.csv">
          {t`Export as CSV`}
        </a>
      ) : null}
      <WriteButton kind="primary" reasons={writes.reasons} onClick={onAdd}>
        {t`Add subscriber`}
      </WriteButton>
    </div>
  );
}

function matchesText({ count, more }: Matches, view: ListView): string {
  if (count === 0) return isFiltered(filtersOf(view)) ? t`Nobody matches.` : t`No subscribers yet.`;
  return more ? t`More than ${{ count: countText(count) }} match.` : t`${{ count: countText(count) }} found`;
}

interface SubscriberTableProps {
  view: ListView;
  rows: readonly Subscriber[];
  /** null: this person has no bulk actions. */
  selection: Selection | null;
  /** The rows are still those of the previous filters or page. */
  isOutdated: boolean;
  onChange: (change: ListChange) => void;
  onEdit: (subscriber: Subscriber) => void;
}

function SubscriberTable({ view, rows, selection, isOutdated, onChange, onEdit }: SubscriberTableProps) {
  const seesAll = useRight('seeAllSubscribers');
  const writes = useWrites();
  const order = (sort: ListView['sort']): NonNullable<Column<Subscriber>['order']> => {
    // The default order is newest first, so for `newest` the meaning of `descending` is reversed.
    const falls = (sort === 'newest') !== view.descending;
    return {
      direction: view.sort === sort ? (falls ? 'descending' : 'ascending') : 'none',
      onPress: () => {
        onChange({ sort, descending: view.sort === sort ? !view.descending : false });
      },
    };
  };
  const columns: Column<Subscriber>[] = [
    ...(selection === null ? [] : [tickColumn(selection, rows, isOutdated)]),
    {
      key: 'username',
      title: t`User name`,
      order: order('username'),
      cell: (row) => <Name subscriber={row} withNote={view.search !== ''} />,
    },
    { key: 'state', title: t`State`, cell: (row) => <StateBadges subscriber={row} /> },
    { key: 'service', title: t`Service`, onlyWide: true, cell: (row) => <bdi>{row.service_name ?? '–'}</bdi> },
    ...(seesAll
      ? [
          {
            key: 'reseller',
            title: t`Reseller`,
            onlyWide: true,
            cell: (row: Subscriber) => <bdi>{row.reseller_name ?? '–'}</bdi>,
          },
        ]
      : []),
    {
      key: 'expires',
      title: t`Expires`,
      onlyWide: true,
      order: order('expires_at'),
      cell: (row) => (row.expires_at === null ? t`never` : <Day at={row.expires_at} />),
    },
    {
      key: 'added',
      title: t`Added`,
      onlyWide: true,
      order: order('newest'),
      cell: (row) => <Day at={row.created_at} />,
    },
    {
      key: 'edit',
      title: t`Actions`,
      hideTitle: true,
      alignEnd: true,
      cell: (row) => (
        <WriteButton
          compact
          reasons={writes.reasons}
          onClick={() => {
            onEdit(row);
          }}
        >
          {t`Edit`} <bdi className="sr-only">{row.username}</bdi>
        </WriteButton>
      ),
    },
  ];
  return <Table label={t`Subscribers`} columns={columns} rows={rows} rowKey={(row) => row.id} />;
}

/** In a search, the note tells people apart, and shows why the row matches. */
function Name({ subscriber: { id, username, note }, withNote }: { subscriber: Subscriber; withNote: boolean }) {
  return (
    <>
      <Link className="font-medium break-all text-accent underline" to={`/subscribers/${String(id)}`}>
        <bdi>{username}</bdi>
      </Link>
      {withNote && note !== '' ? (
        <p className="line-clamp-3 max-w-sm text-sm wrap-anywhere text-muted">
          <bdi>{typedText(note)}</bdi>
        </p>
      ) : null}
    </>
  );
}

function Day({ at }: { at: string }) {
  return (
    <time dateTime={at} title={dateTimeText(at)} className="whitespace-nowrap">
      {dateText(at)}
    </time>
  );
}
