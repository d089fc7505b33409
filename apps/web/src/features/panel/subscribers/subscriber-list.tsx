import { t } from '@lingui/core/macro';
import type { Matches } from '@proxpanel/contracts/api/paging';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { useState } from 'react';
import { Link } from 'react-router';
import { notLoaded } from '../../../api/not-loaded.ts';
import { canSeeAll, useMe } from '../../../api/session.ts';
import { exportAddress } from '../../../api/subscribers.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useWrites } from '../../../api/writes.ts';
import { buttonClass } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { isFiltered } from '../filters.tsx';
import { countText, dateText, dateTimeText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Pager } from '../../../ui/pager.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { typedText } from '../../../ui/typed-text.ts';
import { WriteButton } from '../../../ui/write-button.tsx';
import { filtersOf, queryOf, useSubscriberAddress, type ListChange, type ListView } from './list-address.ts';
import { StateBadges } from './state-badges.tsx';
import { SubscriberDialog } from './subscriber-dialog.tsx';
import { SubscriberFilters } from './subscriber-filters.tsx';

/** Lists all subscribers that match the filters, page by page. Filters and order are in the page's address. */
export function SubscriberList() {
  const { view, change, pages } = useSubscriberAddress();
  const [edited, setEdited] = useState<Subscriber | 'new' | null>(null);
  const list = useApiQuery('listSubscribers', { query: queryOf(view, pages.cursor) });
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
  if (count === 0) return isFiltered(filtersOf(view)) ? t`Nobody matches.` : t`No subscribers yet.`;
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
