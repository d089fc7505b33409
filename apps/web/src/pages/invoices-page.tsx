import { t } from '@lingui/core/macro';
import { useMayCall } from '../api/session.ts';
import { InvoiceList } from '../features/panel/invoices/invoice-list.tsx';
import { TransactionList } from '../features/panel/resellers/transaction-list.tsx';
import { useTitle } from '../ui/use-title.ts';

/** Invoices of subscribers, and payments of resellers. */
export function InvoicesPage() {
  useTitle(t`Invoices`);
  const seesTransactions = useMayCall('listTransactions');
  return (
    <>
      <h1 className="mb-5 text-2xl font-semibold">{seesTransactions ? t`Invoices and transactions` : t`Invoices`}</h1>
      <div className="flex flex-col gap-5">
        <InvoiceList />
        {seesTransactions ? <TransactionList /> : null}
      </div>
    </>
  );
}
