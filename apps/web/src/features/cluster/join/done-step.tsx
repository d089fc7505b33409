import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Link } from 'react-router';
import { CLUSTER_TAB } from '../../../stores/cluster-address.ts';
import { buttonClass } from '../../../ui/button.tsx';

/** The end of a join: the button to what comes next. */
export function DoneStep({ status: { setup = [] } }: { status: ClusterStatus }) {
  // Routers that are in use do not know the new server yet, and the set-up list does not ask for them again.
  const hasRouters = setup.some(({ name, state }) => name === 'routers' && state === 'done');
  return (
    <Link to={hasRouters ? '/routers' : CLUSTER_TAB} className={`self-start ${buttonClass('primary')}`}>
      {hasRouters ? t`Add it to your routers` : t`Open the Overview`}
    </Link>
  );
}
