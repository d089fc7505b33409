import { t } from '@lingui/core/macro';
import type { Matches } from '@proxpanel/contracts/api/paging';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { notLoaded } from '../../../api/not-loaded.ts';
import { canSeeAll, useMe } from '../../../api/session.ts';
import { exportAddress } from '../../../api/subscribers.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useWrites } from '../../../api/writes.ts';
import { buttonClass } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { countText, dateText, dateTimeText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Pager, useCursorPages } from '../../../ui/pager.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { addressOf, filtersOf, pageSizes, queryOf, viewOf, type ListChange, type ListView } from './list-address.ts';
import { StateBadges } from './state-badges.tsx';
import { SubscriberDialog } from './subscriber-dialog.tsx';
import { SubscriberFilters } from './subscriber-filters.tsx';

/** Lists all subscribers that match the filters, page by page. Filters and order are in the page's address. */
export function SubscriberList() {
  const [address, setAddress] = useSearchParams();
  const [edited, setEdited] = useState<Subscriber | 'new' | null>(null);
  const view = viewOf(address);
  const pages = useCursorPages(addressOf(view).toString());
  const list = useApiQuery('listSubscribers', { query: queryOf(view, pages.cursor) });
  const change = (changed: ListChange): void => {
    // Replace the entry in the browser's history. So "Back" leaves the list, and does not undo the search letter by letter.
    setAddress((now) => addressOf({ ...viewOf(now), ...changed } as ListView), { replace: true });
  };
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
            <p className="text-sm text-muted" role="status">
              {matchesText(list.data.matches, view)}
            </p>
            {list.data.subscribers.length === 0 ? null : (
              <SubscriberTable view={view} rows={list.data.subscribers} onChange={change} onEdit={setEdited} />
            )}
            <Pager
              pages={pages}
              next={list.data.next}
              busy={list.isPlaceholderData}
              size={{
                value: view.limit,
                choices: pageSizes,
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
    </Card>
  );
}

function ListActions({ view, onAdd }: { view: ListView; onAdd: () => void }) {
  const writes = useWrites();
  return (
    <div className="flex flex-wrap gap-2">
      <Link className={buttonClass('plain')} to="/subscribers/import">{t`Import`}</Link>
      <a className={buttonClass('plain')} href={exportAddress(filtersOf(view))} download="subscribers.csv">
        {t`Export as CSV`}
      </a>
      <WriteButton kind="primary" reasons={writes.reasons} onClick={onAdd}>
        {t`Add subscriber`}
      </WriteButton>
    </div>
  );
}

function matchesText({ count, more }: Matches, view: ListView): string {
  const isFiltered = Object.values(filtersOf(view)).some((value) => value !== undefined && value !== '');
  if (count === 0) return isFiltered ? t`Nobody matches.` : t`No subscribers yet.`;
  return more ? t`More than ${{ count: countText(count) }} match.` : t`${{ count: countText(count) }} found`;
}

interface SubscriberTableProps {
  view: ListView;
  rows: readonly Subscriber[];
  onChange: (change: ListChange) => void;
  onEdit: (subscriber: Subscriber) => void;
}

function SubscriberTable({ view, rows, onChange, onEdit }: SubscriberTableProps) {
  const seesAll = canSeeAll(useMe().data);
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
    { key: 'username', title: t`User name`, order: order('username'), cell: (row) => <NameLink subscriber={row} /> },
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

function NameLink({ subscriber }: { subscriber: Subscriber }) {
  return (
    <Link className="font-medium break-all text-accent underline" to={`/subscribers/${String(subscriber.id)}`}>
      <bdi>{subscriber.username}</bdi>
    </Link>
  );
}

function Day({ at }: { at: string }) {
  return (
    <time dateTime={at} title={dateTimeText(at)} className="whitespace-nowrap">
      {dateText(at)}
    </time>
  );
}
