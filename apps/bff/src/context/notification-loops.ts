import { openListFile } from '@proxpanel/adapters/host/state/list-file';
import { loadRenderer } from '@proxpanel/adapters/render-sentence';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { createNotificationLoops } from '@proxpanel/cluster/loops/notification-loops';
import type { Service } from '@proxpanel/cluster/loops/service';
import type { NotifierPort } from '@proxpanel/cluster/ports/notifier-ports';
import { ledgerSchema } from '@proxpanel/contracts/cluster/notification-ledger';

export async function openNotificationLoops(
  cluster: ClusterContext,
  notifier: NotifierPort,
  stateDir: string,
): Promise<Service[]> {
  const file = await openListFile({ stateDir, log: cluster.log, name: 'outbox', entry: ledgerSchema });
  return createNotificationLoops(cluster, { notifier, file, loadRenderer });
}
