import { t } from '@lingui/core/macro';
import type { Invoice } from '@proxpanel/contracts/panel/records';
import { Link, useLocation } from 'react-router';
import { toast } from 'sonner';
import { shownFault } from '../../../api/faults.ts';
import { useApiAction } from '../../../api/use-api-action.ts';
import { useWrites } from '../../../api/writes.ts';
import { leftToRight } from '../../../stores/language.ts';
import { FormFault } from '../../../ui/form-fault.tsx';
import { dateText, moneyText } from '../../../ui/format.ts';
import { Table, type Column } from '../../../ui/table.tsx';
import { WriteButton } from '../../../ui/write-button.tsx';
import { StatusBadge } from './status-badge.tsx';

const actionWords = (): Record<Invoice['status'], string> => ({
  open: t`Reopen`,
  paid: t`Mark paid`,
  cancelled: t`Cancel`,
});

const amountText = (invoice: Invoice): string => moneyText(invoice.amount_minor, invoice.currency ?? '');

function changedText({ number, status }: Invoice): string {
  const invoice = leftToRight(number);
  if (status === 'open') return t`The invoice ${invoice} is open.`;
  return status === 'paid' ? t`The invoice ${invoice} is paid.` : t`The invoice ${invoice} is cancelled.`;
}

/** Invoices, with the buttons that change their status. */
export function InvoiceTable({ rows }: { rows: readonly Invoice[] }) {
  const { reasons } = useWrites();
  const change = useApiAction('changeInvoice', (invoice) => {
    toast.success(changedText(invoice));
  });
  const columns: Column<Invoice>[] = [
    { key: 'number', title: t`Invoice`, cell: (invoice) => <InvoiceCell invoice={invoice} /> },
    {
      key: 'subscriber',
      title: t`Subscriber`,
      onlyDesktop: true,
      cell: (invoice) => (
        <div className="min-w-24 wrap-anywhere">
          <SubscriberLink invoice={invoice} />
        </div>
      ),
    },
    {
      key: 'amount',
      title: t`Amount`,
      onlyDesktop: true,
      alignEnd: true,
      cell: amountText,
    },
    { key: 'issued', title: t`Issued`, onlyDesktop: true, cell: ({ issued_at }) => <Day at={issued_at} /> },
    {
      key: 'due',
      title: t`Due`,
      onlyDesktop: true,
      cell: ({ due_at }) => (due_at === null ? '–' : <Day at={due_at} />),
    },
    {
      key: 'actions',
      title: t`Actions`,
      hideTitle: true,
      alignEnd: true,
      cell: (invoice) => (
        <span className="inline-flex flex-wrap justify-end gap-1 xl:flex-nowrap">
          {(invoice.status === 'open' ? (['paid', 'cancelled'] as const) : (['open'] as const)).map((status) => (
            <WriteButton
              compact
              key={status}
              busy={change.isPending}
              reasons={reasons}
              onClick={() => {
                change.mutate({ params: { id: invoice.id }, body: { row_version: invoice.row_version, status } });
              }}
            >
              {actionWords()[status]} <bdi className="sr-only">{invoice.number}</bdi>
            </WriteButton>
          ))}
        </span>
      ),
    },
  ];
  return (
    <>
      <FormFault fault={shownFault(change.error)} />
      {rows.length === 0 ? null : <Table label={t`Invoices`} columns={columns} rows={rows} rowKey={(row) => row.id} />}
    </>
  );
}

/** On a phone or tablet it also has the subscriber, the amount and the date, whose columns would push the buttons out. */
function InvoiceCell({ invoice }: { invoice: Invoice }) {
  return (
    <>
      <span className="inline-flex flex-wrap items-center gap-2 font-medium">
        <Link className="whitespace-nowrap text-accent underline" to={`/invoices/${String(invoice.id)}`}>
          <bdi>{invoice.number}</bdi>
        </Link>{' '}
        <StatusBadge status={invoice.status} />
      </span>
      <div className="wrap-anywhere lg:hidden">
        <SubscriberLink invoice={invoice} />
        <br />
        {amountText(invoice)}
        <br />
        {dateText(invoice.issued_at)}
      </div>
    </>
  );
}

/** In a wide table, a long name must not make the dates wrap. */
function Day({ at }: { at: string }) {
  return <span className="xl:whitespace-nowrap">{dateText(at)}</span>;
}

function SubscriberLink({ invoice: { subscriber_id: id, subscriber_name: name } }: { invoice: Invoice }) {
  const path = `/subscribers/${String(id)}`;
  if (useLocation().pathname === path || id === null) return <bdi>{name}</bdi>;
  return (
    <Link className="inline-block py-0.5 underline" to={path}>
      <bdi>{name}</bdi>
    </Link>
  );
}
