import { Navigate, useParams } from 'react-router';
import { haveVersionsThatDiffer, membersOf } from '../api/members.ts';
import { DataCard } from '../features/cluster/nodes/data-card.tsx';
import { ForeignSlots } from '../features/cluster/nodes/foreign-slots.tsx';
import { NodeCard } from '../features/cluster/nodes/node-card.tsx';
import { ServerFacts } from '../features/cluster/nodes/server-facts.tsx';
import { WhyNoWal } from '../features/cluster/overview/why-no-wal.tsx';
import { SixHours } from '../features/cluster/overview/six-hours.tsx';
import { ParityCard } from '../features/cluster/parity/parity-card.tsx';
import { LastHour } from '../features/cluster/overview/last-hour.tsx';
import { isSilent } from '../features/cluster/overview/node-words.ts';
import { CLUSTER_TAB } from '../stores/cluster-address.ts';
import { ClusterContent } from './cluster-content.tsx';
import { useClusterView } from './cluster-view.ts';

/** One server of the cluster: its replication, its slot and its load. */
export function ClusterServerPage() {
  const { status } = useClusterView();
  const { id } = useParams();
  const node = membersOf(status).find((member) => String(member.id) === id);
  // The server was removed, or the database with the list of servers does not answer.
  if (node === undefined) return <Navigate to={CLUSTER_TAB} replace />;
  const parity = status.parity.filter(({ node_id: comparedId }) => comparedId === node.id);
  return (
    <ClusterContent>
      <NodeCard node={node} isSilent={isSilent(node, status)} versionsDiffer={haveVersionsThatDiffer(status)} />
      <WhyNoWal node={node} status={status} />
      <DataCard node={node} status={status} />
      <ForeignSlots node={node} status={status} />
      <LastHour node={node} />
      <SixHours node={node} />
      {parity.length === 0 ? null : <ParityCard status={{ ...status, parity }} />}
      {node.is_self ? <ServerFacts status={status} /> : null}
    </ClusterContent>
  );
}
