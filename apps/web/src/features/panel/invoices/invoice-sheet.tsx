import { t } from '@lingui/core/macro';
import type { Invoice, PanelSettings } from '@proxpanel/contracts/panel/records';
import { imageAddress, useImage } from '../../../api/uploads.ts';
import { Fact } from '../../../ui/card.tsx';
import { dateText, moneyText } from '../../../ui/format.ts';
import { typedText } from '../../../ui/typed-text.ts';
import { Logo } from '../../../ui/logo.tsx';
import { StatusBadge } from './status-badge.tsx';

/** An invoice as the subscriber gets it, on the screen and on paper. */
export function InvoiceSheet({ invoice, company }: { invoice: Invoice; company: PanelSettings }) {
  const logo = useImage('logo');
  return (
    <article className="flex flex-col gap-8 rounded-lg border border-line bg-surface p-4 md:p-8 print:border-0 print:p-0">
      <header className="flex flex-wrap items-start justify-between gap-x-8 gap-y-4">
        <div className="min-w-0 wrap-anywhere">
          {logo === null ? null : <Logo src={imageAddress(logo)} alt="" className="mb-2 max-h-16 max-w-48" />}
          <p className="text-lg font-semibold">
            <bdi>{typedText(company.company_name)}</bdi>
          </p>
          <p className="whitespace-pre-line text-muted">
            <bdi>{typedText(company.support_contact)}</bdi>
          </p>
        </div>
        <h1 className="text-2xl font-semibold">
          {t`Invoice`} <bdi>{invoice.number}</bdi>
        </h1>
      </header>
      <dl className="grid grid-cols-2 gap-x-6 gap-y-3 sm:flex sm:flex-wrap sm:justify-between">
        <Fact label={t`Subscriber`}>
          <bdi>{invoice.subscriber_name}</bdi>
        </Fact>
        {invoice.service_name == null ? null : (
          <Fact label={t`Service`}>
            <bdi>{invoice.service_name}</bdi>
          </Fact>
        )}
        <Fact label={t`Issued`}>{dateText(invoice.issued_at)}</Fact>
        {invoice.due_at === null ? null : <Fact label={t`Due`}>{dateText(invoice.due_at)}</Fact>}
        <Fact label={t`Status`}>
          <StatusBadge status={invoice.status} />
        </Fact>
      </dl>
      <dl className="flex flex-wrap justify-between gap-x-6 border-t border-line-strong pt-4 text-lg font-semibold">
        <dt>{t`Amount`}</dt>
        <dd>{moneyText(invoice.amount_minor, invoice.currency ?? company.currency)}</dd>
      </dl>
    </article>
  );
}
