import { t } from '@lingui/core/macro';
import { invoiceFiltersSchema, invoiceIdOf, type InvoiceFilters } from '@proxpanel/contracts/panel/invoice-search';
import { useState } from 'react';
import { z } from 'zod';
import { notLoaded } from '../../../api/not-loaded.ts';
import { rowIdOf } from '../../../api/row-id.ts';
import { useApiQuery } from '../../../api/use-api-query.ts';
import { useWrites } from '../../../api/writes.ts';
import { Card } from '../../../ui/card.tsx';
import { ChoiceFilter, choicesOf, DayFilters, isFiltered, TextFilter, typedSearchSchema } from '../filters.tsx';
import { InvalidFilters } from '../../../ui/invalid-filters.tsx';
import { NotLoaded } from '../../../ui/loaded.tsx';
import { useListAddress, type ListAddress } from '../../../ui/use-list-address.ts';
import { WriteButton } from '../../../ui/write-button.tsx';
import { ExportLink, FoundInvoices } from './found-invoices.tsx';
import { InvoiceDialog } from './invoice-dialog.tsx';
import { statusWords } from './status-badge.tsx';

/** `subscriber` is an id, for whom the form of a new invoice opens. */
type View = Omit<InvoiceFilters, 'subscriber_id'> & { subscriber?: string | undefined };

const SHAPE = {
  ...invoiceFiltersSchema.pick({ status: true, from: true, to: true }).shape,
  number: typedSearchSchema,
  search: typedSearchSchema,
  subscriber: z.string(),
};
const PAGE_ROWS = 25;

const isMistyped = (number = ''): boolean => number.trim() !== '' && invoiceIdOf(number) === null;

/** Lists the invoices that match the filters in the page's address, newest first. */
export function InvoiceList() {
  const address = useListAddress<View>(SHAPE, {});
  const { subscriber, ...filters } = address.view;
  const subscriberId = rowIdOf(subscriber);
  const [isOpen, setIsOpen] = useState(false);
  const { reasons } = useWrites();
  const close = (): void => {
    setIsOpen(false);
    address.change({ subscriber: undefined });
  };
  if (address.invalid.length > 0)
    return <InvalidFilters invalid={address.invalid} onRemove={() => address.change({})} />;
  return (
    <Card
      title={t`All invoices`}
      aside={
        <div className="flex flex-wrap gap-2">
          {isMistyped(filters.number) ? null : <ExportLink filters={filters} />}
          <WriteButton
            kind="primary"
            reasons={reasons}
            onClick={() => {
              setIsOpen(true);
            }}
          >
            {t`Make an invoice`}
          </WriteButton>
        </div>
      }
    >
      <div className="flex flex-col gap-4">
        {subscriberId === null ? null : <InvoiceFor id={subscriberId} onClose={close} />}
        <Filters {...address} />
        {isMistyped(filters.number) ? (
          <p className="text-sm text-muted">{t`No invoice matches.`}</p>
        ) : (
          <FoundInvoices
            filters={filters}
            pages={address.pages}
            limit={PAGE_ROWS}
            emptyText={isFiltered(filters) ? t`No invoice matches.` : t`There is no invoice yet.`}
          />
        )}
      </div>
      {isOpen ? <InvoiceDialog subscriber={null} onClose={close} /> : null}
    </Card>
  );
}

function Filters({ view, change }: ListAddress<View>) {
  return (
    <div role="search" className="grid grid-cols-2 gap-3 max-lg:*:first:col-span-2 lg:grid-cols-[3fr_2fr_2fr_2fr_2fr]">
      <TextFilter
        label={t`Subscriber`}
        placeholder={t`User name or note`}
        value={view.search}
        onChange={(search) => {
          change({ search });
        }}
      />
      <TextFilter
        label={t`Number`}
        dir="ltr"
        placeholder="INV-000042"
        error={isMistyped(view.number) ? t`An invoice number looks like INV-000042 or 42.` : undefined}
        value={view.number}
        onChange={(number) => {
          change({ number });
        }}
      />
      <ChoiceFilter
        label={t`Status`}
        everything={t`Every status`}
        id={view.status}
        choices={choicesOf(statusWords())}
        onChange={(status) => {
          change({ status });
        }}
      />
      <DayFilters days={view} onChange={change} />
    </div>
  );
}

function InvoiceFor({ id, onClose }: { id: number; onClose: () => void }) {
  const subscriber = useApiQuery('readSubscriber', { params: { id } });
  if (subscriber.data === undefined) return <NotLoaded {...notLoaded(subscriber)} />;
  return <InvoiceDialog subscriber={subscriber.data} onClose={onClose} />;
}
