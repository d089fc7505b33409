/** Exports invoices as CSV, while they are read (docs/panel.md#invoices). */
import type { InvoiceFilters } from '@proxpanel/contracts/panel/invoice-search';
import { invoiceNumberOf } from '@proxpanel/contracts/panel/records';
import { inUtc, type WriteTime } from './business-time.ts';
import { csvFile } from './csv.ts';
import type { RecordStore } from './ports.ts';

const COLUMNS = [
  'number',
  'subscriber_id',
  'subscriber_name',
  'service_name',
  'amount',
  'currency',
  'status',
  'issued_at',
  'due_at',
] as const;

interface ExportDeps {
  readonly records: Pick<RecordStore, 'streamInvoices'>;
}

/** Faults while it runs: DATABASE_DOWN. */
export async function* exportInvoices(
  { records }: ExportDeps,
  filters: InvoiceFilters,
  writeTime: WriteTime = inUtc,
): AsyncGenerator<string> {
  yield* csvFile(COLUMNS, records.streamInvoices(filters), {
    number: (invoice) => invoiceNumberOf(invoice.id),
    amount: (invoice) => (invoice.amount_minor / 100).toFixed(2),
    issued_at: (invoice) => writeTime(invoice.issued_at),
    due_at: (invoice) => (invoice.due_at === null ? null : writeTime(invoice.due_at)),
  });
}
