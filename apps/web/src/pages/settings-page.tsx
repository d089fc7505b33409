import { t } from '@lingui/core/macro';
import type { MeReply } from '@proxpanel/contracts/accounts/auth';
import { Suspense } from 'react';
import { NavLink, Outlet, useLocation } from 'react-router';
import { canSeeAll, useMe } from '../api/session.ts';
import { CLUSTER_TAB } from '../stores/cluster-address.ts';
import { ErrorBoundary } from '../ui/error-boundary.tsx';
import { useTabInView } from '../ui/use-tab-in-view.ts';
import { ClusterSkeleton } from './cluster-skeleton.tsx';

const tabClass = ({ isActive }: { isActive: boolean }): string =>
  `border-b-2 py-3 font-medium focus-visible:-outline-offset-2 ${isActive ? 'border-ink text-ink' : 'border-transparent text-muted hover:text-ink'}`;

interface Tab {
  address: string;
  name: string;
}

const everybodysTabs = (): readonly Tab[] => [
  { address: '/settings/appearance', name: t`Appearance` },
  { address: '/settings/account', name: t`Account` },
];

const tabsOfAll = (): readonly Tab[] => [
  { address: '/settings/people', name: t`People` },
  { address: '/settings/tokens', name: t`API tokens` },
  { address: '/settings/company', name: t`Company` },
  { address: '/settings/branding', name: t`Branding` },
  { address: '/settings/license', name: t`License` },
  { address: CLUSTER_TAB, name: t`Cluster` },
];

/** The tabs that this person may open. The search lists them too. */
export function settingsTabs(me: MeReply | null | undefined): readonly Tab[] {
  return [...everybodysTabs(), ...(canSeeAll(me) ? tabsOfAll() : [])];
}

/** The settings, with one tab for each group. Staff and resellers see only the first two. */
export function SettingsPage() {
  const me = useMe();
  const { pathname } = useLocation();
  const tabs = useTabInView(`${pathname} ${me.data?.user.role ?? ''}`);
  // On a phone, the Cluster tab's own row is the only one. The menu leads to the other settings.
  const isCluster = pathname.startsWith(CLUSTER_TAB);
  return (
    <div className="mx-auto max-w-250">
      <div
        className={`-mt-2 flex flex-wrap items-baseline gap-x-6 border-line print:hidden ${isCluster ? 'md:mb-3 md:border-b' : 'mb-3 border-b'}`}
      >
        <h1 className={`text-xl font-semibold ${isCluster ? 'max-md:sr-only' : ''}`}>{t`Settings`}</h1>
        <nav
          ref={tabs}
          aria-label={t`Settings`}
          className={`flex min-w-0 gap-x-5 overflow-x-auto whitespace-nowrap ${isCluster ? 'max-md:hidden' : ''}`}
        >
          {settingsTabs(me.data).map(({ address, name }) => (
            <NavLink key={address} to={address} className={tabClass}>
              {name}
            </NavLink>
          ))}
        </nav>
      </div>
      <Suspense fallback={isCluster ? <ClusterSkeleton /> : <p className="text-muted">{t`Loading…`}</p>}>
        <ErrorBoundary key={pathname.split('/')[2]} part={t`This page`}>
          <Outlet />
        </ErrorBoundary>
      </Suspense>
    </div>
  );
}
