import { t } from '@lingui/core/macro';
import type { LostRowList, LostTable } from '@proxpanel/contracts/lost-rows';
import { useState } from 'react';
import { lostRowsAddress, useLostRowLists } from '../../../api/lost-rows.ts';
import { Button, buttonClass } from '../../../ui/button.tsx';
import { Card } from '../../../ui/card.tsx';
import { countText, dateTimeText } from '../../../ui/format.ts';
import { Table, type Column } from '../../../ui/table.tsx';
import { Said } from '../said.tsx';
import { LostRowPages } from './lost-row-pages.tsx';
import { thingsIn } from './sides.ts';

/** Shows each kept list of rows that only an old main had. They stay here after its repair. */
export function LostRows() {
  const { data } = useLostRowLists();
  return data?.lists.map((list) => <ListCard key={list.id} list={list} />);
}

function ListCard({ list }: { list: LostRowList }) {
  const [shown, setShown] = useState<string | null>(null);
  const table = list.tables.find(({ name }) => name === shown);
  return (
    <Card title={t`Rows that only “${{ name: list.node_name }}” had`}>
      <div className="flex flex-col gap-3">
        <p className="max-w-prose text-muted">
          {list.tables.length === 0
            ? t`No rows differ. This was checked ${{ time: dateTimeText(list.made_at) }}.`
            : t`Both servers keep this list from ${{ time: dateTimeText(list.made_at) }}, also after a repair.`}
        </p>
        {list.gaps.length === 0 ? null : (
          <ul className="list-disc ps-5">
            {list.gaps.map((gap) => (
              <li key={gap.code}>
                <Said of={gap} />
              </li>
            ))}
          </ul>
        )}
        {list.tables.length === 0 ? null : (
          <>
            <Table
              label={t`Rows by table`}
              columns={columnsOf(shown, setShown)}
              rows={list.tables}
              rowKey={({ name }) => name}
            />
            {table === undefined ? null : <LostRowPages key={table.name} list={list} table={table} canAdd />}
            <Downloads list={list} />
          </>
        )}
      </div>
    </Card>
  );
}

function columnsOf(shown: string | null, show: (name: string | null) => void): Column<LostTable>[] {
  return [
    { key: 'table', title: t`Table`, cell: ({ name }) => <bdi>{thingsIn(name)}</bdi> },
    { key: 'created', title: t`Created`, alignEnd: true, cell: ({ created }) => countText(created) },
    { key: 'changed', title: t`Changed`, alignEnd: true, cell: ({ changed }) => countText(changed) },
    { key: 'deleted', title: t`Deleted`, alignEnd: true, cell: ({ deleted }) => countText(deleted) },
    {
      ...{ key: 'newest', title: t`Newest`, onlyWide: true },
      cell: ({ newest_at: at }) => (at === null ? '–' : dateTimeText(at)),
    },
    {
      ...{ key: 'show', title: t`Show the rows`, hideTitle: true, alignEnd: true },
      cell: ({ name }) => (
        <Button
          aria-expanded={shown === name}
          aria-label={t`Rows of ${{ table: thingsIn(name) }}`}
          onClick={() => {
            show(shown === name ? null : name);
          }}
        >
          {shown === name ? t`Hide` : t`Show`}
        </Button>
      ),
    },
  ];
}

/** The SQL is for a person who reads it before it runs on main. */
export function Downloads({ list, onDownload }: { list: LostRowList; onDownload?: () => void }) {
  return (
    <div className="flex flex-wrap gap-2">
      {(['csv', 'sql'] as const).map((format) => (
        <a
          key={format}
          href={lostRowsAddress(format, list)}
          download
          className={buttonClass('plain')}
          onClick={onDownload}
        >
          {t`${{ format: format.toUpperCase() }} file`}
        </a>
      ))}
    </div>
  );
}
