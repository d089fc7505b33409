import { t } from '@lingui/core/macro';
import type { StatusNode } from '@proxpanel/contracts/cluster/nodes';
import { Link } from 'react-router';
import { useStatus } from '../../../api/cluster-status.ts';
import { wasReplaced } from '../../../api/members.ts';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { Banner } from '../../../ui/banner.tsx';

/** Before a removal: warns that an old main may have the only copy of some rows. */
export function UnrescuedRows({ node }: { node: StatusNode }) {
  const isAwaited = useStatus((status) => wasReplaced(node, status));
  const { status, display_name: name } = node;
  if (!isAwaited && status !== 'diverged' && status !== 'fenced') return null;
  return (
    <Banner tone="warn">
      <p>
        {t`${name} may have rows that main lacks. Rescue them before you remove it.`}{' '}
        {status === 'diverged' ? (
          <Link to={`${CLUSTER_TAB}/repair`} className="font-medium underline">
            {t`Repair`}
          </Link>
        ) : null}
      </p>
    </Banner>
  );
}
