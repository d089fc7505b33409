import { t } from '@lingui/core/macro';
import { ForwardingCard } from '../features/cluster/cluster-settings/forwarding-card.tsx';
import { NumbersCard } from '../features/cluster/cluster-settings/numbers-card.tsx';
import { TlsCard } from '../features/cluster/cluster-settings/tls-card.tsx';
import { DangerZone } from '../features/cluster/membership/danger-zone.tsx';
import { SetupCard } from '../features/cluster/setup-card.tsx';
import { PlacementCard } from '../features/cluster/placement/placement-card.tsx';
import { Said, sentenceIn } from '../features/cluster/said.tsx';
import { ErrorBoundary } from '../ui/error-boundary.tsx';
import { ClusterContent } from './cluster-content.tsx';
import { useClusterView } from './cluster-view.ts';

/** The timers and limits of the cluster, TLS between its servers, and dangerous actions, such as leaving the cluster. */
export function ClusterConfigurePage() {
  const { status } = useClusterView();
  const { cluster, actions, join } = status;
  return (
    <ClusterContent>
      <ErrorBoundary part={t`The list of timers`}>
        <NumbersCard status={status} />
      </ErrorBoundary>
      <ForwardingCard status={status} />
      <PlacementCard status={status} />
      <TlsCard status={status} />
      <SetupCard shownFor="declined" />
      {cluster === null && !actions.leave.allowed ? (
        <p className="text-muted">{t`This server is in no cluster: there is nothing to configure.`}</p>
      ) : (
        <DangerZone status={status} />
      )}
      {join?.finished === true ? (
        <p className="text-sm text-muted">
          <Said of={sentenceIn(join, 'old_database_note')} />
        </p>
      ) : null}
    </ClusterContent>
  );
}
