import { t } from '@lingui/core/macro';
import { DurabilityCard } from '../features/cluster/durability/durability-card.tsx';
import { ReportsCard } from '../features/cluster/durability/reports-card.tsx';
import { ArbiterCard } from '../features/cluster/failover/arbiter-card.tsx';
import { ChecksCard } from '../features/cluster/failover/checks-card.tsx';
import { FailoverCard } from '../features/cluster/failover/failover-card.tsx';
import { IsolationCard } from '../features/cluster/failover/isolation-card.tsx';
import { RehearsalsCard } from '../features/cluster/failover/rehearsals-card.tsx';
import { WhatHolds } from '../features/cluster/failover/what-holds.tsx';
import { NotificationsCard } from '../features/cluster/notifications/notifications-card.tsx';
import { ParityCard } from '../features/cluster/parity/parity-card.tsx';
import { ErrorBoundary } from '../ui/error-boundary.tsx';
import { ClusterContent } from './cluster-content.tsx';
import { useClusterView } from './cluster-view.ts';

/** The cards of the page. If one fails, the others stay, and `part` says which one is missing. */
const cards = () => [
  { part: t`If main is lost`, Card: WhatHolds },
  { part: t`Automatic failover`, Card: FailoverCard },
  { part: t`Isolation checks`, Card: IsolationCard },
  { part: t`Durability`, Card: DurabilityCard },
  { part: t`The arbiter`, Card: ArbiterCard },
  { part: t`The list of rehearsals`, Card: RehearsalsCard },
  { part: t`The list of checks`, Card: ChecksCard },
  { part: t`The comparison of the servers`, Card: ParityCard },
  { part: t`Long reports on a secondary`, Card: ReportsCard },
  { part: t`The choice of notifications`, Card: NotificationsCard },
];

/** What protects the data, and how an admin changes it. */
export function ClusterProtectionPage() {
  const { status } = useClusterView();
  return (
    <ClusterContent>
      {status.cluster === null ? (
        <p className="text-muted">{t`This server is in no cluster: nothing protects it.`}</p>
      ) : null}
      {cards().map(({ part, Card }) => (
        <ErrorBoundary key={part} part={part}>
          <Card status={status} />
        </ErrorBoundary>
      ))}
    </ClusterContent>
  );
}
