import { useLocation } from 'react-router';
import { usePolledStatus } from '../api/cluster-status.ts';
import { IncidentBanner, isIncident } from '../features/cluster/verdict/incident-banner.tsx';
import { useShownVerdict } from '../features/cluster/verdict/shown-verdict.ts';
import { ReadOnlyBanner } from '../features/cluster/writes/read-only-banner.tsx';
import { CLUSTER_TAB, isRecoveryPage, pageBehind } from '../stores/cluster-address.ts';

/** At most one banner above a page: an incident for those who may see the cluster, or else that this server is read-only. */
export function PanelBanners({ seesAll }: { seesAll: boolean }) {
  const page = pageBehind(useLocation().pathname);
  const { data: role } = usePolledStatus((status) => status.server.role, { enabled: seesAll });
  return seesAll && role !== undefined ? <WithVerdict page={page} /> : <ReadOnly page={page} />;
}

function WithVerdict({ page }: { page: string }) {
  const verdict = useShownVerdict();
  if (!isIncident(verdict)) return <ReadOnly page={page} />;
  return page === CLUSTER_TAB || isRecoveryPage(page) ? null : <IncidentBanner verdict={verdict} />;
}

/** The pages of the Cluster tab say themselves what cannot be changed on this server. */
function ReadOnly({ page }: { page: string }) {
  return page.startsWith(CLUSTER_TAB) ? null : <ReadOnlyBanner />;
}
