import { t } from '@lingui/core/macro';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { Card } from '../../../ui/card.tsx';
import { dateTimeText, moneyText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Pager, useCursorPages } from '../../../ui/pager.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { typedText } from '../../../ui/typed-text.ts';

type Transaction = ReplyOf<'createTransaction'>;

/** Lists the payments and debts of all resellers, newest first. */
export function TransactionList() {
  const pages = useCursorPages('transactions');
  const list = useApiQuery('listTransactions', { query: { cursor: pages.cursor, limit: 25 } });
  const columns: Column<Transaction>[] = [
    { key: 'at', title: t`When`, cell: ({ at }) => <time dateTime={at}>{dateTimeText(at)}</time> },
    {
      key: 'reseller',
      title: t`Reseller`,
      cell: ({ reseller_name }) => <bdi className="wrap-anywhere">{reseller_name}</bdi>,
    },
    {
      key: 'amount',
      title: t`Amount`,
      alignEnd: true,
      cell: ({ amount_minor, currency = '' }) => moneyText(amount_minor, currency),
    },
    { key: 'note', title: t`Note`, onlyWide: true, cell: ({ note }) => <bdi>{typedText(note)}</bdi> },
    { key: 'actor', title: t`By`, onlyWide: true, cell: ({ actor }) => <bdi>{actor}</bdi> },
  ];
  return (
    <Card title={t`Transactions of resellers`}>
      {list.data === undefined ? (
        <NotLoaded {...notLoaded(list)} />
      ) : list.data.rows.length === 0 ? (
        <p className="text-muted">{t`There is none yet: a payment is recorded with its reseller.`}</p>
      ) : (
        <div className="flex flex-col gap-4">
          <Table label={t`Transactions`} columns={columns} rows={list.data.rows} rowKey={(row) => row.id} />
          <Pager pages={pages} next={list.data.next} busy={list.isPlaceholderData} />
        </div>
      )}
    </Card>
  );
}
