import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Link } from 'react-router';
import { membersOf } from '../../../api/members.ts';
import { serverAddress } from '../../../stores/cluster-address.ts';
import { RemoveButton } from '../remove-button.tsx';

/** Lists the servers of the cluster, each with "×" to remove it. */
export function ServerList({ status }: { status: ClusterStatus }) {
  const nodes = membersOf(status);
  if (nodes.length === 0) return <p>{t`No server is known now: the database is away.`}</p>;
  return (
    <ul aria-label={t`Servers`} className="flex max-w-md flex-col divide-y divide-line rounded-md border border-line">
      {nodes.map((node) => (
        <li key={node.id} className="flex items-center gap-3 py-1 ps-3 pe-1">
          <Link
            to={serverAddress(node.id)}
            dir="auto"
            className="min-w-0 font-medium break-words text-ink underline-offset-2 hover:underline"
          >
            {node.display_name}
          </Link>
          <span className="min-w-0 flex-1 break-words text-sm">
            {node.is_main ? t`Main` : t`Secondary`} · <bdi>{node.address}</bdi>
          </span>
          <RemoveButton node={node} />
        </li>
      ))}
    </ul>
  );
}
