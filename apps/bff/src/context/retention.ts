/** Connects retention: its loops and what its routes need. */
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { createRetentionPort } from '@proxpanel/adapters/postgres/retention/delete-batches';
import { countExpiredRows, readTableSizes } from '@proxpanel/adapters/postgres/retention/measure-tables';
import { changeRetentionSettings } from '@proxpanel/adapters/postgres/panel-store/change-retention';
import { readRetentionSettings } from '@proxpanel/adapters/postgres/retention/retention-settings';
import { createSessionIndex } from '@proxpanel/adapters/postgres/retention/session-index';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { createRetentionTasks, type RetentionTasks } from '@proxpanel/cluster/loops/retention-loops';
import { whyWait } from '@proxpanel/cluster/retention/why-wait';
import type { RetentionDeps } from '../routes/retention-routes.ts';

export type Retention = RetentionTasks & RetentionDeps;

export function connectRetention(cluster: ClusterContext, connections: Connections): Retention {
  const superuser = connections.cluster;
  return {
    ...createRetentionTasks(cluster, createRetentionPort(superuser), createSessionIndex(superuser)),
    read: () => readRetentionSettings(connections.panel),
    change: (body, actor) => changeRetentionSettings(connections, body, actor),
    sizes: () => readTableSizes(connections.panel),
    count: (periods) => countExpiredRows(connections, periods),
    whyWait: async () => (cluster.database.view().state === 'writable' ? whyWait(cluster) : null),
  };
}
