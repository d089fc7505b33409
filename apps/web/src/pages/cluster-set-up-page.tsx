import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Link, Navigate } from 'react-router';
import { blockedBy } from '../api/reasons.ts';
import { MainWizard } from '../features/cluster/configure-main/main-wizard.tsx';
import { JoinWizard } from '../features/cluster/join/join-wizard.tsx';
import { JoinedWizard } from '../features/cluster/join/joined-wizard.tsx';
import { isRejoin } from '../features/cluster/join/script-steps.tsx';
import { Notices } from '../features/cluster/overview/notices.tsx';
import { CLUSTER_TAB } from '../stores/cluster-address.ts';
import { ClusterContent } from './cluster-content.tsx';
import { useClusterView } from './cluster-view.ts';
import { SetUpWays } from './set-up-ways.tsx';

/**
 * The two ways into a cluster: make this server main, or join an existing main. Each way has a wizard, and the server's
 * state decides which step is shown. If the chosen way is not possible any more, the Overview opens. For example, a main
 * cannot join another main.
 */
export function ClusterSetUpPage({ way = null }: { way?: 'main' | 'join' | null }) {
  const { status } = useClusterView();
  const content = contentOf(status, way);
  return content === null ? <Navigate to={CLUSTER_TAB} replace /> : <ClusterContent>{content}</ClusterContent>;
}

function contentOf(status: ClusterStatus, way: 'main' | 'join' | null) {
  const { actions, server, database, join } = status;
  const isAlone = server.role === 'standalone';
  if (way === 'main') return isAlone || server.role === 'main' ? <MainWizard status={status} /> : null;
  if (way === null) return isAlone ? <SetUpWays status={status} /> : null;
  if (isAlone) return <JoinWizard ownSubscriberCount={database.subscriber_count} reasons={blockedBy(actions.join)} />;
  if (server.role === 'main' || (join !== null && isRejoin(join))) return null;
  if (join === null) {
    return (
      <p className="text-muted">
        {t`This server follows a main server already.`}{' '}
        <Link to={CLUSTER_TAB} className="font-medium text-accent">
          {t`Open the Overview`}
        </Link>
      </p>
    );
  }
  return (
    <>
      <JoinedWizard status={status} join={join} />
      {join.finished ? null : <Notices hasVerdict={false} />}
    </>
  );
}
