import { t } from '@lingui/core/macro';
import { acceptableGaps } from '@proxpanel/contracts/cluster/lost-row-kinds';
import type { LostRowList, LostTable } from '@proxpanel/contracts/cluster/lost-rows';
import { useState } from 'react';
import { lostRowsAddress, useIsKept, useLostRowLists, useRowOutcomes } from '../../../api/lost-rows.ts';
import { Badge } from '../../../ui/badge.tsx';
import { Button, buttonClass } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { countText, dateTimeText } from '../../../ui/format.ts';
import { Table, type Column } from '../../../ui/table.tsx';
import { Said } from '../said.tsx';
import { AddAll } from './add-all.tsx';
import { GiveUpAll } from './give-up-all.tsx';
import { LostRowPages } from './lost-row-pages.tsx';
import { actText } from './row-words.ts';
import { lacksNothing } from './sides.ts';
import { byImportance, thingsIn } from '../table-words.ts';

/** Shows the lists of a comparison, and the kept lists, which stay after a repair. `except`: the list that the steps show. */
export function LostRows({ except }: { except: string | undefined }) {
  const { data } = useLostRowLists();
  const preview = data?.parting?.preview;
  const lists = new Map(
    [...(preview === undefined ? [] : [preview]), ...(data?.parting?.lists ?? []), ...(data?.lists ?? [])].map(
      (list) => [list.id, list],
    ),
  );
  return [...lists.values()]
    .filter((list) => list.id !== except && list.tables.length + list.gaps.length > 0)
    .map((list) => <ListCard key={list.id} list={list} />);
}

/** The rows of a kept list may be added to main. The list of a comparison is only for reading. `title`: it is a step. */
export function ListCard({ list, title, isNext = false }: { list: LostRowList; title?: string; isNext?: boolean }) {
  const isKept = useIsKept(list);
  const isSettled = lacksNothing(list, useRowOutcomes(list).missing);
  const [shown, setShown] = useState<string | null>(null);
  const table = list.tables.find(({ name }) => name === shown);
  return (
    <Card
      title={
        title ??
        (isKept
          ? t`Rows that only “${{ name: list.node_name }}” had on ${{ time: dateTimeText(list.made_at) }}`
          : t`Rows that only “${{ name: list.node_name }}” has`)
      }
      beside={isKept && isSettled ? <Badge tone="good">{t`Nothing is missing`}</Badge> : null}
      aside={list.tables.length === 0 ? null : <Downloads list={list} formats={isKept ? FORMATS : ['csv']} />}
    >
      <div className="flex flex-col gap-3">
        {isKept ? <AddAll list={list} isStep={title !== undefined} isNext={isNext} /> : null}
        {isKept ? <GiveUpAll list={list} /> : null}
        {list.gaps.length === 0 ? null : (
          <ul className="list-disc ps-5">
            {list.gaps.map((gap) => (
              <li key={gap.code}>
                <Said of={gap} />
              </li>
            ))}
            {isOnlyWalMissing(list) ? (
              <li>{t`Subscribers, invoices, payments, services and routers are complete: they come from the change journal.`}</li>
            ) : null}
          </ul>
        )}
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
      </div>
    </Card>
  );
}

const isOnlyWalMissing = (list: LostRowList): boolean => acceptableGaps(list).length === list.gaps.length;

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
