import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Link } from 'react-router';
import { serverAddress } from '../../../stores/cluster-address.ts';
import { ActRow } from '../../../ui/act-row.tsx';
import { serverText } from '../words.ts';

/** Links to each secondary's page, which compares what PostgreSQL does not replicate. */
export function ParityRow({ status: { parity, nodes } }: { status: ClusterStatus }) {
  return (
    <ActRow title={t`Not replicated`} anchor="not-replicated">
      {parity.length === 0 ? t`There is no second server to compare with.` : null}
      {parity.map(({ node_id: id }) => {
        const name = nodes.find((node) => node.id === id)?.display_name ?? serverText(id);
        return (
          <Link
            key={id}
            to={`${serverAddress(id)}#not-replicated`}
            className="touchable block w-fit underline underline-offset-2"
          >
            {t`${name} compared with main`}
          </Link>
        );
      })}
    </ActRow>
  );
}
