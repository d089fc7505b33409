import { t } from '@lingui/core/macro';
import type { LostRowList, LostTable } from '@proxpanel/contracts/cluster/lost-rows';
import { totalOf } from '@proxpanel/contracts/cluster/missing-rows';
import { tallyOf } from '@proxpanel/contracts/cluster/row-tally';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { useId, useState } from 'react';
import { lostRowsAddress, useIsKept, useLostRowLists, useRowOutcomes } from '../../../api/lost-rows.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Button, buttonClass } from '../../../ui/button.tsx';
import { Disclosure } from '../../../ui/disclosure.tsx';
import { countText, dateTimeText } from '../../../ui/format.ts';
import { Table, type Column } from '../../../ui/table.tsx';
import type { Repair } from './use-repair.ts';
import { BothSides } from './both-sides.tsx';
import { GiveUpAll } from './give-up-all.tsx';
import { Gaps } from './list-notes.tsx';
import { LostRowPages } from './lost-row-pages.tsx';
import { actText } from './row-words.ts';
import { lacksNothing } from './sides.ts';
import { byImportance, rowsText, thingsIn } from '../table-words.ts';

interface LostRowsProps {
  status: ClusterStatus;
  repair: Repair;
  /** Makes another list the subject of the steps. */
  onChoose: (listId: string) => void;
}

/** Unfolds to the lists of a comparison, and the kept lists, which stay after a repair. */
export function LostRows({ status, repair, onChoose }: LostRowsProps) {
  const { data } = useLostRowLists();
  const preview = data?.parting?.preview;
  const lists = new Map(
    [...(preview === undefined ? [] : [preview]), ...(data?.parting?.lists ?? []), ...(data?.lists ?? [])].map(
      (list) => [list.id, list],
    ),
  );
  const shown = [...lists.values()].filter((list) => list.tables.length + list.gaps.length > 0);
  if (shown.length + repair.sides.length === 0) return null;
  return (
    <Disclosure title={t`All rows`}>
      {shown.map((list) => (
        <OneList
          key={list.id}
          list={list}
          onChoose={repair.isListOpen && list.id === repair.list?.id ? null : () => onChoose(list.id)}
        />
      ))}
      {repair.sides.length === 0 ? null : <BothSides status={status} parting={repair.parting} sides={repair.sides} />}
    </Disclosure>
  );
}

/** The rows of a kept list may be added to main. The list of a comparison is only for reading. */
function OneList({ list, onChoose }: { list: LostRowList; onChoose: (() => void) | null }) {
  const titleId = useId();
  const isKept = useIsKept(list);
  const { open, reply } = useRowOutcomes(list);
  const givenUp = rowsText(tallyOf(reply?.given_up_counts, reply?.given_up_changes, reply?.given_up_renewals));
  const [shown, setShown] = useState<string | null>(null);
  const table = list.tables.find(({ name }) => name === shown);
  return (
    <section aria-labelledby={titleId} className="flex flex-col gap-3">
      <div className="flex flex-wrap items-center gap-2">
        <h2 id={titleId} className="me-auto font-semibold">
          {isKept
            ? t`Rows that only “${{ name: list.node_name }}” had on ${{ time: dateTimeText(list.made_at) }}`
            : t`Rows that only “${{ name: list.node_name }}” has`}
        </h2>
        {isKept && givenUp === null && lacksNothing(list, open) ? (
          <Badge tone="good">{t`Nothing is missing`}</Badge>
        ) : null}
        <GiveUpAll list={list} />
        {isKept && onChoose !== null && totalOf(open) > 0 ? <Button onClick={onChoose}>{t`Add all…`}</Button> : null}
        {list.tables.length === 0 ? null : <Downloads list={list} formats={isKept ? FORMATS : ['csv']} />}
      </div>
      {givenUp === null ? null : <p>{t`Given up: ${{ rows: givenUp }}`}</p>}
      <Gaps list={list} />
      {list.tables.length === 0 ? null : (
        <>
          <Table
            label={`${t`Rows by table`} (${list.node_name}, ${dateTimeText(list.made_at)})`}
            columns={columnsOf(shown, setShown)}
            rows={byImportance(list)}
            rowKey={({ name }) => name}
          />
          {table === undefined ? null : <LostRowPages key={table.name} list={list} table={table} canAdd={isKept} />}
        </>
      )}
      <p className="text-sm text-muted">{noteOf(list, isKept)}</p>
    </section>
  );
}

function noteOf({ made_at: madeAt }: LostRowList, isKept: boolean): string {
  const time = dateTimeText(madeAt);
  if (isKept) return t`Listed ${time}. The list stays after the rejoin. Show a table to add single rows.`;
  return t`Changes after ${time} are not in this list.`;
}

/** A narrow screen has no space for three columns of counts, so they stand below the name. */
function TableName({ table }: { table: LostTable }) {
  const acts = (['created', 'changed', 'deleted'] as const).filter((act) => table[act] > 0);
  return (
    <>
      <bdi>{thingsIn(table.name)}</bdi>
      <span className="block text-sm text-muted md:hidden">
        {acts.map((act) => `${actText(act)}: ${countText(table[act])}`).join(' · ')}
      </span>
    </>
  );
}

function columnsOf(shown: string | null, show: (name: string | null) => void): Column<LostTable>[] {
  return [
    { key: 'table', title: t`Table`, cell: (table) => <TableName table={table} /> },
    { key: 'created', title: t`Created`, alignEnd: true, onlyWide: true, cell: ({ created }) => countText(created) },
    { key: 'changed', title: t`Changed`, alignEnd: true, onlyWide: true, cell: ({ changed }) => countText(changed) },
    { key: 'deleted', title: t`Deleted`, alignEnd: true, onlyWide: true, cell: ({ deleted }) => countText(deleted) },
    {
      key: 'newest',
      title: t`Newest`,
      onlyWide: true,
      cell: ({ newest_at: at }) => (at === null ? '–' : dateTimeText(at)),
    },
    {
      key: 'show',
      title: t`Show the rows`,
      hideTitle: true,
      alignEnd: true,
      cell: ({ name }) => (
        <Button
          aria-expanded={shown === name}
          onClick={() => {
            show(shown === name ? null : name);
          }}
        >
          {shown === name ? t`Hide` : t`Show`}{' '}
          <span className="sr-only">{t`Rows of ${{ table: thingsIn(name) }}`}</span>
        </Button>
      ),
    },
  ];
}

const FORMATS = ['csv', 'sql'] as const;

interface DownloadsProps {
  list: LostRowList;
  formats: readonly (typeof FORMATS)[number][];
}

/** The SQL is for a person who reads it before it runs on main. */
function Downloads({ list, formats }: DownloadsProps) {
  return (
    <div className="flex flex-wrap gap-2">
      {formats.map((format) => (
        <a key={format} href={lostRowsAddress(format, list)} download className={buttonClass('plain')}>
          {t`${{ format: format.toUpperCase() }} file`}
        </a>
      ))}
    </div>
  );
}
