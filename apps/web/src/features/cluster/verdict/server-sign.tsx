import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { usePolledStatus } from '../../../api/cluster-status.ts';
import { ServerChip } from './server-chip.tsx';
import { placeOf, useShownVerdict } from './shown-verdict.ts';
import { TabSign } from './tab-sign.tsx';

interface ServerSignProps {
  /** Only admins and viewers see the cluster. */
  seesAll: boolean;
  panelName: string;
  /** True if the Cluster tab is open. Then the title also shows a good state. */
  isClusterTab: boolean;
}

/**
 * Shows the state of the cluster on every page: in a small label (the chip), and in the title and the icon of the browser's
 * tab. A server that is in no cluster has none of these, so that nobody thinks that something is wrong.
 */
export function ServerSign({ seesAll, ...tab }: ServerSignProps) {
  const { data: server } = usePolledStatus((status) => status.server, { enabled: seesAll });
  if (!seesAll || server === undefined || server.role === 'standalone') return <TabSign verdict={null} {...tab} />;
  return <Signs server={server} {...tab} />;
}

function Signs({ server, ...tab }: Omit<ServerSignProps, 'seesAll'> & Pick<ClusterStatus, 'server'>) {
  const verdict = useShownVerdict();
  return (
    <>
      <TabSign verdict={verdict} {...tab} />
      <ServerChip place={placeOf({ server })} role={server.role} verdict={verdict} />
    </>
  );
}
