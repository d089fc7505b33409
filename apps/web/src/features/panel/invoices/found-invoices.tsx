import { t } from '@lingui/core/macro';
import type { CurrencyTotals, InvoiceFilters, InvoiceTotals } from '@proxpanel/contracts/panel/invoice-search';
import { invoiceStatusSchema, type Invoice } from '@proxpanel/contracts/panel/records';
import { addressOf } from '../../../api/client.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useMayCall } from '../../../api/session.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { buttonClass } from '../../../ui/button.tsx';
import { countText, moneyText } from '../../../ui/format.ts';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { Pager, type CursorPages } from '../../../ui/pager.tsx';
import { InvoiceTable } from './invoice-table.tsx';
import { statusWords } from './status-badge.tsx';

interface FoundInvoicesProps {
  filters: InvoiceFilters;
  pages: CursorPages;
  limit: number;
  /** Shown if nothing matches. */
  emptyText: string;
}

/** The matching invoices, page by page, below their total. */
export function FoundInvoices({ filters, pages, limit, emptyText }: FoundInvoicesProps) {
  const list = useApiQuery('listInvoices', { query: { ...filters, cursor: pages.cursor, limit } });
  // A request of its own, because a page must not wait for the sum of a million invoices.
  const totals = useApiQuery('invoiceTotals', { query: filters });
  if (list.data === undefined || list.isError) return <NotLoaded {...notLoaded(list)} />;
  const { rows, next } = list.data;
  const total = totals.data === undefined ? t`Counting…` : totalText(totals.data);
  return (
    <div className="flex flex-col gap-4">
      {totals.isError ? (
        <NotLoaded {...notLoaded(totals)} />
      ) : (
        <p className="text-sm whitespace-pre-line text-muted" role="status">
          {rows.length === 0 && pages.page === 1 ? emptyText : total}
        </p>
      )}
      <InvoiceTable rows={rows} />
      <Pager pages={pages} next={next} busy={list.isPlaceholderData} />
    </div>
  );
}

const statusesIn = (totals: CurrencyTotals): Invoice['status'][] =>
  invoiceStatusSchema.options.filter((status) => totals[status].count > 0);

const countOf = (totals: CurrencyTotals): number =>
  statusesIn(totals).reduce((sum, status) => sum + totals[status].count, 0);

/** "3 found · Total: €50.00 · open: €20.00 · paid: €30.00". Each further currency has a line of its own. */
function totalText(totals: InvoiceTotals): string {
  const currencies = [totals, ...totals.other_currencies].filter((each) => countOf(each) > 0);
  const count = countText(currencies.reduce((sum, each) => sum + countOf(each), 0));
  const areAllCancelled = currencies.flatMap(statusesIn).every((status) => status === 'cancelled');
  const lines = currencies.map((each) => sumsText(each, areAllCancelled));
  return [t`${count} found`, ...lines].join(lines.length > 1 ? '\n' : ' · ');
}

function sumsText(totals: CurrencyTotals, countsCancelled: boolean): string {
  const present = statusesIn(totals);
  const counted = present.filter((status) => countsCancelled || status !== 'cancelled');
  const sum = counted.reduce((minor, status) => minor + totals[status].amount_minor, 0);
  const parts = present.map((status) => {
    const amount = moneyText(totals[status].amount_minor, totals.currency);
    return status === 'cancelled' ? t`cancelled and not counted: ${amount}` : `${statusWords()[status]}: ${amount}`;
  });
  const total = t`Total: ${{ amount: moneyText(sum, totals.currency) }}`;
  return present.length === 1 && counted.length === 1 ? total : [total, ...parts].join(' · ');
}

export function ExportLink({ filters }: { filters: InvoiceFilters }) {
  if (!useMayCall('exportInvoices')) return null;
  const address = addressOf('exportInvoices', { query: { ...filters, local_times: 'true', bom: 'true' } });
  return (
    <a className={buttonClass('plain')} href={address} download="invoices.csv">
      {t`Export as CSV`}
    </a>
  );
}
