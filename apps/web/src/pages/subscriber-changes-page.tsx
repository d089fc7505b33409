import { t } from '@lingui/core/macro';
import { Link } from 'react-router';
import { isAdmin, useMe } from '../api/session.ts';
import { ChangeList } from '../features/panel/subscribers/mass-changes/change-list.tsx';
import { useTitle } from '../ui/use-title.ts';
import { ForbiddenPage } from './forbidden-page.tsx';

export function SubscriberChangesPage() {
  return isAdmin(useMe().data) ? <Changes /> : <ForbiddenPage />;
}

function Changes() {
  useTitle(t`Undo a change`);
  return (
    <>
      <p className="text-sm">
        <Link className="text-accent underline" to="/subscribers">
          {t`All subscribers`}
        </Link>
      </p>
      <h1 className="mb-5 text-2xl font-semibold">{t`Undo a change`}</h1>
      <ChangeList />
    </>
  );
}
