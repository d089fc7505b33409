/** Exports invoices as CSV, while they are read (docs/panel.md#invoices). */
import type { InvoiceFilters } from '@proxpanel/contracts/panel/invoice-search';
import { csvFile, type CsvCell } from './csv.ts';
import type { RecordStore, SettingsStore } from './ports.ts';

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
  readonly settings: Pick<SettingsStore, 'read'>;
}

type Line = Partial<Record<(typeof COLUMNS)[number], CsvCell | undefined>>;

/** Faults while it runs: DATABASE_DOWN. */
export function exportInvoices(deps: ExportDeps, filters: InvoiceFilters): AsyncGenerator<string> {
  return csvFile(COLUMNS, readLines(deps, filters));
}

async function* readLines({ records, settings }: ExportDeps, filters: InvoiceFilters): AsyncGenerator<Line[]> {
  const { currency } = (await settings.read()).settings;
  for await (const invoices of records.streamInvoices(filters))
    yield invoices.map((invoice) => ({ ...invoice, amount: (invoice.amount_minor / 100).toFixed(2), currency }));
}
