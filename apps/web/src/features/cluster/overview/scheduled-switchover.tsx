import { t } from '@lingui/core/macro';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { Link } from 'react-router';
import { useStatus } from '../../../api/cluster-status.ts';
import { CLUSTER_SETTINGS } from '../../../stores/cluster-address.ts';
import { Banner } from '../../../ui/banner.tsx';
import { dateTimeText } from '../../../ui/format.ts';

function scheduledIn({ placement, nodes }: ClusterStatus) {
  const scheduled = placement?.scheduled ?? null;
  const target = nodes.find(({ id }) => id === scheduled?.node_id);
  return scheduled === null || target === undefined ? null : { ...scheduled, name: target.display_name };
}

/** Announces a scheduled switchover, so that it surprises no other admin. */
export function ScheduledSwitchover() {
  const scheduled = useStatus(scheduledIn);
  if (scheduled === null) return null;
  const { actor, name, at } = scheduled;
  return (
    <Banner tone="info">
      <p>
        {t`${actor} scheduled a switchover to ${name} for ${{ time: dateTimeText(at) }}.`}{' '}
        <Link to={`${CLUSTER_SETTINGS}#placement`} className="font-medium underline">
          {t`View schedule`}
        </Link>
      </p>
    </Banner>
  );
}
