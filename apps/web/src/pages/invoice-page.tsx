import { t } from '@lingui/core/macro';
import { Link, useParams } from 'react-router';
import { notLoaded } from '../api/not-loaded.ts';
import { rowIdOf } from '../api/row-id.ts';
import { useApiQuery } from '../api/use-api-query.ts';
import { AuditLink } from '../features/panel/audit/audit-link.tsx';
import { InvoiceSheet } from '../features/panel/invoices/invoice-sheet.tsx';
import { Button } from '../ui/button.tsx';
import { NotLoaded } from '../ui/loaded.tsx';
import { useTitle } from '../ui/use-title.ts';
import { NotFoundPage } from './not-found-page.tsx';

export function InvoicePage() {
  const id = rowIdOf(useParams()['id']);
  return id === null ? <NotFoundPage /> : <Shown id={id} />;
}

function Shown({ id }: { id: number }) {
  const invoice = useApiQuery('readInvoice', { params: { id } });
  // Without the settings, it would be printed without the company's name.
  const company = useApiQuery('readPanelSettings');
  const isLoaded = invoice.data !== undefined && company.data !== undefined;
  useTitle(invoice.data?.number ?? t`Invoice`);
  return (
    <div className="max-w-3xl print:max-w-none">
      <div className="mb-3 flex items-center justify-between gap-4 print:hidden">
        <Link className="text-sm text-accent underline" to="/invoices">
          {t`All invoices`}
        </Link>
        {isLoaded ? (
          <div className="flex flex-wrap justify-end gap-2">
            <AuditLink entity="invoice" id={id} />
            <Button
              kind="primary"
              onClick={() => {
                window.print();
              }}
            >
              {t`Print`}
            </Button>
          </div>
        ) : null}
      </div>
      {isLoaded ? (
        <InvoiceSheet invoice={invoice.data} company={company.data.settings} />
      ) : (
        <>
          <h1 className="mb-5 text-2xl font-semibold">{t`Invoice`}</h1>
          <NotLoaded {...notLoaded(invoice.data === undefined ? invoice : company)} />
        </>
      )}
    </div>
  );
}
