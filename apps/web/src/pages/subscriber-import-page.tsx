import { t } from '@lingui/core/macro';
import { Link } from 'react-router';
import { SubscriberImport } from '../features/panel/subscribers/import/subscriber-import.tsx';
import { useTitle } from '../ui/use-title.ts';

export function SubscriberImportPage() {
  useTitle(t`Import subscribers`);
  return (
    <>
      <p className="text-sm">
        <Link className="text-accent underline" to="/subscribers">
          {t`All subscribers`}
        </Link>
      </p>
      <h1 className="mb-5 text-2xl font-semibold">{t`Import subscribers`}</h1>
      <SubscriberImport />
    </>
  );
}
