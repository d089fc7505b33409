import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Suspense } from 'react';
import { Link, Outlet, useLocation } from 'react-router';
import { usePolledStatus, useStatus } from '../api/cluster-status.ts';
import { notLoaded } from '../api/not-loaded.ts';
import { areRowsMissing, isRepairNeeded } from '../features/cluster/divergence/sides.ts';
import { Freshness } from '../features/cluster/verdict/freshness.tsx';
import { ShownSecretDialog } from '../features/cluster/secret/shown-secret.tsx';
import { openListIn } from '../features/cluster/shown-findings.ts';
import { CLUSTER_SETTINGS, CLUSTER_TAB, isRecoveryPage, pageBehind } from '../stores/cluster-address.ts';
import { ErrorBoundary } from '../ui/error-boundary.tsx';
import { NotLoaded } from '../ui/loaded.tsx';
import { useSkeleton } from '../ui/skeleton.tsx';
import { useUnfoldedOnPaper } from '../ui/use-printing.ts';
import { useTitle } from '../ui/use-title.ts';
import { ClusterPageSkeleton, ClusterSkeleton } from './cluster-skeleton.tsx';
import { PrintedHead } from './printed-head.tsx';

/**
 * Settings → Cluster: the frame around its pages. One poll reads the data for all pages. While the server does not answer,
 * the pages show the last data.
 */
export function ClusterPage() {
  const query = usePolledStatus((status) => status.server);
  const { data: server } = query;
  useTitle(server?.display_name ?? t`Cluster`);
  const isLoading = useSkeleton(query.isPending);
  if (isLoading || server === undefined) {
    return <NotLoaded {...notLoaded(query)} isPending={isLoading} skeleton={<ClusterSkeleton />} />;
  }
  return <Shown server={server.display_name ?? server.address} />;
}

function Shown({ server }: { server: string }) {
  const page = pageBehind(useLocation().pathname);
  useUnfoldedOnPaper();
  return (
    <>
      <PrintedHead server={server} />
      <div className="mb-3 flex min-h-8 items-center justify-between gap-4 max-sm:mb-1 print:hidden">
        <Pages />
        <Freshness />
      </div>
      <Suspense fallback={<ClusterPageSkeleton />}>
        {/* If one page has failed, the key makes sure that the other pages can still open. */}
        <ErrorBoundary key={isRecoveryPage(page) ? 'recovery' : page} part={t`This page`}>
          <Outlet />
        </ErrorBoundary>
      </Suspense>
      {/* This dialog is not on a page, because a change of role may replace the page. The secret is shown only once. */}
      <ShownSecretDialog />
    </>
  );
}

const pages = () => [
  { address: CLUSTER_TAB, name: t`Overview` },
  { address: `${CLUSTER_TAB}/history`, name: t`History` },
  { address: CLUSTER_SETTINGS, name: t`Settings` },
];

/** "Recovery" appears only while two servers hold different rows, main lacks saved rows, or a failover has open tasks. */
function recovery(status: ClusterStatus, pathname: string) {
  const repair = `${CLUSTER_TAB}/repair`;
  const isOpen = isRecoveryPage(pathname);
  if (!isOpen && !isRepairNeeded(status) && !areRowsMissing(status) && openListIn(status) === null) return [];
  return [{ address: isOpen ? pathname : repair, name: t`Recovery` }];
}

/** A standalone server has these links too, because its notifications are under Settings. */
function Pages() {
  const page = pageBehind(useLocation().pathname);
  const shown = useStatus((status) => [...pages(), ...recovery(status, page)]);
  return (
    <nav aria-label={t`Cluster`} className="flex min-w-0 sm:gap-1">
      {shown.map(({ address, name }) => (
        <Link
          key={address}
          to={address}
          aria-current={address === page ? 'page' : undefined}
          className={`flex min-h-(--touch) items-center rounded-md px-2.5 py-1.5 max-sm:px-1.5 font-medium whitespace-nowrap focus-visible:-outline-offset-2 ${address === page ? 'bg-sunken text-ink' : 'text-muted hover:text-ink'}`}
        >
          {name}
        </Link>
      ))}
    </nav>
  );
}
