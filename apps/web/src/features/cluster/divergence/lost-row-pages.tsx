import { t } from '@lingui/core/macro';
import {
  type AddedRow,
  type LostRow,
  type LostRowList,
  type LostTable,
  type NumberedRow,
} from '@proxpanel/contracts/cluster/lost-rows';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import { Check } from 'lucide-react';
import { useState } from 'react';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useAddedRows } from '../../../api/lost-rows.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { Button } from '../../../ui/button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { dateTimeText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Pager, useCursorPages } from '../../../ui/pager.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { fieldWord } from '../../field-words.ts';
import { listText } from '../words.ts';
import { DecisionCard } from './decision-card.tsx';
import { actText, fieldOfColumn, rowTitle, shownName, valuesOf, type RowWords } from './row-words.ts';
import { useRowWords } from './use-row-words.ts';
import { thingsIn } from '../table-words.ts';

const SHOWN_VALUES = 6;

interface LostRowPagesProps {
  list: LostRowList;
  table: LostTable;
  /** An admin may add these rows to main. */
  canAdd: boolean;
}

/** The rows of one table, newest first. */
export function LostRowPages({ list, table, canAdd }: LostRowPagesProps) {
  const pages = useCursorPages(`${list.id} ${table.name}`);
  const rows = useApiQuery('lostRows', {
    params: { id: list.id },
    query: { table: table.name, after: pages.cursor ?? 0 },
  });
  const added = useAddedRows(list.id, canAdd);
  const [adding, setAdding] = useState<NumberedRow | null>(null);
  const words = useRowWords(list, table);
  const close = (): void => setAdding(null);
  if (rows.data === undefined) return <NotLoaded {...notLoaded(rows)} skeleton={null} />;
  const addedAs = ({ number }: NumberedRow) => added.data?.added.find((each) => each.number === number);
  const remarkOf = (row: NumberedRow): string | null => {
    if (added.data?.given_up?.includes(row.number) === true) return t`Given up.`;
    return row.is_changed_on_main ? (canAdd ? mainsPart : othersPart)(row) : null;
  };
  const add: Column<NumberedRow> = {
    key: 'add',
    title: t`Add to main`,
    hideTitle: true,
    alignEnd: true,
    cell: (row) =>
      addedAs(row) === undefined ? (
        <Button
          compact
          aria-label={t`Add to main: ${{ row: shownName(row.old ?? row.main) ?? valuesOf(table, row, words).slice(0, 2).join(' · ') }}`}
          onClick={() => {
            setAdding(row);
          }}
        >
          {t`Add…`}
        </Button>
      ) : null,
  };
  return (
    <div className="flex flex-col gap-2">
      {added.isError ? <p className="text-sm text-muted">{t`Main does not say now which rows were added.`}</p> : null}
      <Table
        label={`${t`Rows of ${{ table: thingsIn(table.name) }}`} (${list.node_name}, ${dateTimeText(list.made_at)})`}
        columns={[...columnsFor(table, words, addedAs, remarkOf), ...(canAdd ? [add] : [])]}
        rows={rows.data.rows}
        rowKey={({ number }) => number}
      />
      <Pager pages={pages} next={rows.data.next?.toString() ?? null} busy={rows.isFetching} />
      {adding === null ? null : (
        <Dialog
          wide
          focusSelf
          title={t`Add to main`}
          description={rowTitle(adding)}
          footer={<Button onClick={close}>{t`Cancel`}</Button>}
          onClose={close}
        >
          <DecisionCard list={list} table={table} row={adding} onDecided={close} />
        </Dialog>
      )}
    </div>
  );
}

function columnsFor(
  table: LostTable,
  words: RowWords,
  addedAs: (row: NumberedRow) => AddedRow | undefined,
  remarkOf: (row: NumberedRow) => string | null,
): Column<NumberedRow>[] {
  const timeOf = ({ at }: LostRow): string => (at === null ? '–' : dateTimeText(at));
  return [
    { key: 'at', title: t`Time`, onlyWide: true, cell: timeOf },
    { key: 'act', title: t`What`, onlyWide: true, cell: ({ act }) => actText(act) },
    {
      key: 'row',
      title: t`Row`,
      cell: (row) => (
        <>
          <span className="block text-sm text-muted md:hidden">
            {actText(row.act)} · {timeOf(row)}
          </span>
          <span className="block font-medium wrap-anywhere">
            <bdi>{shownName(row.old ?? row.main)}</bdi>
          </span>
          <bdi className="text-sm wrap-anywhere">{valuesOf(table, row, words).slice(0, SHOWN_VALUES).join(' · ')}</bdi>
          <Remark row={row} remark={remarkOf(row)} added={addedAs(row)} />
        </>
      ),
    },
    { key: 'by', title: t`By`, onlyWide: true, cell: ({ by }) => (by === null ? '–' : <bdi>{by}</bdi>) },
  ];
}

function Remark({ row, remark, added }: { row: LostRow; remark: string | null; added: AddedRow | undefined }) {
  if (added === undefined) return remark === null ? null : <span className="block text-sm text-muted">{remark}</span>;
  const { at, by, new_key: newKey, missing_secrets: secrets } = added;
  return (
    <span className="block text-sm">
      <span className="text-good">
        <Check aria-hidden="true" className="me-1 inline size-3.5" />
        {added.was_there === true
          ? t`Already on main.`
          : added.had_conflict === true
            ? t`Conflict resolved ${{ time: dateTimeText(at) }}, by ${{ actor: by }}.`
            : t`Added to main ${{ time: dateTimeText(at) }}, by ${{ actor: by }}.`}
      </span>{' '}
      {newKey === null ? null : newKeyText(row, Object.values(newKey).join(' '))}{' '}
      {secrets.length === 0
        ? null
        : t`Set this again: ${{ secrets: listText(secrets.map((column) => fieldWord(fieldOfColumn(column)))) }}.`}
    </span>
  );
}

function newKeyText({ table, old }: LostRow, number: string): string {
  if (table !== 'invoices') return t`Its new number is ${number}.`;
  return t`${{ from: invoiceNumberOf(old?.['id'] ?? '') }} is now ${{ to: invoiceNumberOf(number) }}.`;
}

function mainsPart({ act, main }: LostRow): string {
  if (act === 'created') return t`Main has given this key to another row.`;
  return main === null ? t`Main has no such row any more.` : t`Main has changed this row too.`;
}

/** In the list of a comparison, `main` is the version of the other server. */
function othersPart({ act, main }: LostRow): string {
  if (act === 'created') return t`The other server has given this key to another row.`;
  return main === null ? t`The other server has no such row any more.` : t`The other server has changed this row too.`;
}
