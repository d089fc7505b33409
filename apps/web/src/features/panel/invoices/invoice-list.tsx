import { t } from '@lingui/core/macro';
import type { Invoice } from '@proxpanel/contracts/panel/records';
import { useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { toast } from 'sonner';
import { notLoaded } from '../../../api/not-loaded.ts';
import { shownFault } from '../../../api/faults.ts';
import { useCurrency } from '../../../api/panel-settings.ts';
import { rowIdOf } from '../../../api/row-id.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useWrites } from '../../../api/writes.ts';
import { leftToRight } from '../../../stores/language.ts';
import { Card } from '../../../ui/card.tsx';
import { FormFault } from '../../../ui/form-fault.tsx';
import { dateText, moneyText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Pager, useCursorPages } from '../../../ui/pager.tsx';
import { Table, type Column } from '../../../ui/table.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { InvoiceDialog } from './invoice-dialog.tsx';
import { StatusBadge } from './status-badge.tsx';

const actionWords = (): Record<Invoice['status'], string> => ({ open: t`Reopen`, paid: t`Paid`, cancelled: t`Cancel` });

function changedText({ number, status }: Invoice): string {
  const invoice = leftToRight(number);
  if (status === 'open') return t`The invoice ${invoice} is open.`;
  return status === 'paid' ? t`The invoice ${invoice} is paid.` : t`The invoice ${invoice} is cancelled.`;
}

/** Lists invoices, newest first. With `?subscriber=<id>` in the address, the form for a new invoice opens. */
export function InvoiceList() {
  const [address, setAddress] = useSearchParams();
  const subscriberId = rowIdOf(address.get('subscriber'));
  const [isOpen, setIsOpen] = useState(false);
  const pages = useCursorPages('invoices');
  const list = useApiQuery('listInvoices', { query: { cursor: pages.cursor, limit: 25 } });
  const { reasons } = useWrites();
  const change = useApiAction('changeInvoice', (invoice) => {
    toast.success(changedText(invoice));
  });
  const close = (): void => {
    setIsOpen(false);
    setAddress({}, { replace: true });
  };
  return (
    <Card
      title={t`All invoices`}
      aside={
        <WriteButton
          kind="primary"
          reasons={reasons}
          onClick={() => {
            setIsOpen(true);
          }}
        >
          {t`Make an invoice`}
        </WriteButton>
      }
    >
      <div className="flex flex-col gap-4">
        {subscriberId === null ? null : <InvoiceFor id={subscriberId} onClose={close} />}
        <FormFault fault={shownFault(change.error)} />
        {list.data === undefined ? (
          <NotLoaded {...notLoaded(list)} />
        ) : list.data.rows.length === 0 ? (
          <p className="text-muted">{t`There is no invoice yet.`}</p>
        ) : (
          <>
            <InvoiceTable
              rows={list.data.rows}
              busy={change.isPending}
              onChange={({ invoice: { id, row_version }, status }) => {
                change.mutate({ params: { id }, body: { row_version, status } });
              }}
            />
            <Pager pages={pages} next={list.data.next} busy={list.isPlaceholderData} />
          </>
        )}
      </div>
      {isOpen ? <InvoiceDialog subscriber={null} onClose={close} /> : null}
    </Card>
  );
}

function InvoiceFor({ id, onClose }: { id: number; onClose: () => void }) {
  const subscriber = useApiQuery('readSubscriber', { params: { id } });
  if (subscriber.data === undefined) return <NotLoaded {...notLoaded(subscriber)} />;
  return <InvoiceDialog subscriber={subscriber.data} onClose={onClose} />;
}

interface InvoiceTableProps {
  rows: readonly Invoice[];
  busy: boolean;
  onChange: (change: { invoice: Invoice; status: Invoice['status'] }) => void;
}

function InvoiceTable({ rows, busy, onChange }: InvoiceTableProps) {
  const currency = useCurrency();
  const { reasons } = useWrites();
  const columns: Column<Invoice>[] = [
    { key: 'number', title: t`Invoice`, cell: (invoice) => <InvoiceCell invoice={invoice} currency={currency} /> },
    {
      key: 'subscriber',
      title: t`Subscriber`,
      onlyWide: true,
      cell: ({ subscriber_name }) => <bdi>{subscriber_name}</bdi>,
    },
    {
      key: 'amount',
      title: t`Amount`,
      onlyWide: true,
      alignEnd: true,
      cell: ({ amount_minor }) => moneyText(amount_minor, currency),
    },
    { key: 'issued', title: t`Issued`, onlyWide: true, cell: ({ issued_at }) => dateText(issued_at) },
    {
      key: 'due',
      title: t`Due`,
      onlyWide: true,
      cell: ({ due_at }) => (due_at === null ? '–' : dateText(due_at)),
    },
    {
      key: 'actions',
      title: t`Actions`,
      hideTitle: true,
      alignEnd: true,
      cell: (invoice) => (
        <span className="inline-flex flex-wrap justify-end gap-1 md:flex-nowrap">
          {(invoice.status === 'open' ? (['paid', 'cancelled'] as const) : (['open'] as const)).map((status) => (
            <WriteButton
              compact
              key={status}
              busy={busy}
              reasons={reasons}
              onClick={() => {
                onChange({ invoice, status });
              }}
            >
              {actionWords()[status]} <bdi className="sr-only">{invoice.number}</bdi>
            </WriteButton>
          ))}
        </span>
      ),
    },
  ];
  return <Table label={t`Invoices`} columns={columns} rows={rows} rowKey={(row) => row.id} />;
}

/** On a phone it also has the subscriber and the amount, whose columns would push the buttons out. */
function InvoiceCell({ invoice, currency }: { invoice: Invoice; currency: string }) {
  return (
    <>
      <span className="inline-flex flex-wrap items-center gap-2 font-medium">
        <Link className="text-accent underline" to={`/invoices/${String(invoice.id)}`}>
          <bdi>{invoice.number}</bdi>
        </Link>{' '}
        <StatusBadge status={invoice.status} />
      </span>
      <div className="wrap-anywhere md:hidden">
        <bdi>{invoice.subscriber_name}</bdi>
        <br />
        {moneyText(invoice.amount_minor, currency)}
      </div>
    </>
  );
}
