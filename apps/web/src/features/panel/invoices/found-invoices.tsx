import { t } from '@lingui/core/macro';
import type { InvoiceFilters, InvoiceTotals } from '@proxpanel/contracts/panel/invoice-search';
import { invoiceStatusSchema } from '@proxpanel/contracts/panel/records';
import { addressOf } from '../../../api/client.ts';
import { notLoaded } from '../../../api/not-loaded.ts';
import { useCurrency } from '../../../api/panel-settings.ts';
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
  const currency = useCurrency();
  if (list.data === undefined || list.isError) return <NotLoaded {...notLoaded(list)} />;
  const { rows, next } = list.data;
  const total = totals.data === undefined ? t`Counting…` : totalText(totals.data, currency);
  return (
    <div className="flex flex-col gap-4">
      {totals.isError ? (
        <NotLoaded {...notLoaded(totals)} />
      ) : (
        <p className="text-sm text-muted" role="status">
          {rows.length === 0 && pages.page === 1 ? emptyText : total}
        </p>
      )}
      <InvoiceTable rows={rows} />
      <Pager pages={pages} next={next} busy={list.isPlaceholderData} />
    </div>
  );
}

/** "3 found · Total €50.00 · paid €30.00 · open €20.00 · cancelled, not in the total: €9.00" */
function totalText(totals: InvoiceTotals, currency: string): string {
  const present = invoiceStatusSchema.options.filter((status) => totals[status].count > 0);
  const count = countText(present.reduce((sum, status) => sum + totals[status].count, 0));
  const counted = present.length === 1 ? present : present.filter((status) => status !== 'cancelled');
  const sum = counted.reduce((minor, status) => minor + totals[status].amount_minor, 0);
  const parts = present.map((status) => {
    const amount = moneyText(totals[status].amount_minor, currency);
    return status === 'cancelled' ? t`cancelled and not counted: ${amount}` : `${statusWords()[status]}: ${amount}`;
  });
  const total = t`Total: ${{ amount: moneyText(sum, currency) }}`;
  return [t`${count} found`, total, ...(present.length > 1 ? parts : [])].join(' · ');
}

export function ExportLink({ filters }: { filters: InvoiceFilters }) {
  const address = addressOf('exportInvoices', { query: { ...filters, local_times: 'true', bom: 'true' } });
  return (
    <a className={buttonClass('plain')} href={address} download="invoices.csv">
      {t`Export as CSV`}
    </a>
  );
}
