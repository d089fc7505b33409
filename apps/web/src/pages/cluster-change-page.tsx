import { t } from '@lingui/core/macro';
import { Link, useParams } from 'react-router';
import { useOperation } from '../api/cluster-history.ts';
import { isRunning } from '../api/cluster-status.ts';
import { notLoaded } from '../api/not-loaded.ts';
import { ChangeCard } from '../features/cluster/change/change-card.tsx';
import { ExportChange } from '../features/cluster/change/export-change.tsx';
import { Topology } from '../features/cluster/overview/topology.tsx';
import { CLUSTER_TAB } from '../stores/cluster-address.ts';
import { buttonClass } from '../ui/button.tsx';
import { NotLoaded } from '../ui/loaded.tsx';
import { useSkeleton } from '../ui/skeleton.tsx';
import { ClusterContent } from './cluster-content.tsx';
import { ClusterPageSkeleton } from './cluster-skeleton.tsx';
import { ClusterVerdict } from './cluster-verdict.tsx';
import { useClusterView } from './cluster-view.ts';

/** One role change, while it runs and afterwards. A link to this page works for a second admin too. */
export function ClusterChangePage() {
  const { status, verdict } = useClusterView();
  const { id = '' } = useParams();
  const fromStatus = status.operation?.id === id ? status.operation : null;
  // The status has only the last operation. Read any other one by its id.
  const asked = useOperation(fromStatus === null ? id : null);
  const operation = fromStatus ?? asked.data ?? null;
  const isLoading = useSkeleton(operation === null && asked.isPending);
  if (isLoading || operation === null) {
    return <NotLoaded {...notLoaded(asked)} isPending={isLoading} skeleton={<ClusterPageSkeleton />} />;
  }
  const runs = isRunning(operation);
  return (
    <ClusterContent head={runs ? <ClusterVerdict verdict={verdict} change={operation} /> : null}>
      {runs ? <Topology /> : null}
      <ChangeCard operation={operation} nodes={status.nodes} isTold={runs && verdict.level === 'changing'} isWhole>
        {runs ? null : (
          <div className="flex flex-wrap gap-2">
            <Link to={CLUSTER_TAB} className={buttonClass('plain')}>
              {t`Back to the Overview`}
            </Link>
            <ExportChange operation={operation} />
          </div>
        )}
      </ChangeCard>
    </ClusterContent>
  );
}
