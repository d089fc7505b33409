import { t } from '@lingui/core/macro';
import { Card } from '../../../ui/card.tsx';
import { useCursorPages } from '../../../ui/pager.tsx';
import { ExportLink, FoundInvoices } from './found-invoices.tsx';

const PAGE_ROWS = 12;

/** One subscriber's invoices, newest first. */
export function SubscriberInvoices({ id }: { id: number }) {
  const pages = useCursorPages(String(id));
  const filters = { subscriber_id: id };
  return (
    <Card title={t`Its invoices`} aside={<ExportLink filters={filters} />}>
      <FoundInvoices filters={filters} pages={pages} limit={PAGE_ROWS} emptyText={t`There is no invoice yet.`} />
    </Card>
  );
}
