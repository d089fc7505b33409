import { t } from '@lingui/core/macro';
import { useDashboard } from '../api/dashboard.ts';
import { notLoaded } from '../api/not-loaded.ts';
import { canSeeAll, useMe } from '../api/session.ts';
import { OpenList } from '../features/cluster/verdict/open-list.tsx';
import { TimeZoneNotice } from '../features/panel/company/time-zone-notice.tsx';
import { HeldNotice } from '../features/panel/held-notice.tsx';
import { Dashboard } from '../features/panel/dashboard/dashboard.tsx';
import { NotLoaded } from '../ui/loaded.tsx';
import { useTitle } from '../ui/use-title.ts';

/** The dashboard. While the server does not answer, it shows the last data and their age. */
export function DashboardPage() {
  useTitle(t`Dashboard`);
  const dashboard = useDashboard();
  const seesAll = canSeeAll(useMe().data);
  return (
    <>
      <h1 className="mb-5 text-2xl font-semibold">{t`Dashboard`}</h1>
      {seesAll ? <HeldNotice /> : null}
      <OpenList />
      <TimeZoneNotice />
      {dashboard.data === undefined || dashboard.isError ? <NotLoaded {...notLoaded(dashboard)} /> : null}
      {dashboard.data === undefined ? null : <Dashboard dashboard={dashboard.data} />}
    </>
  );
}
