/** Connects Disconnect and CoA: the sender's loop, and what the routes need. */
import { createCoaClient } from '@proxpanel/adapters/coa/send-requests';
import type { DatabasePool } from '@proxpanel/adapters/postgres/connections/pool';
import { createCoaQueue } from '@proxpanel/adapters/postgres/panel-store/coa/queue';
import { createCoaStore } from '@proxpanel/adapters/postgres/panel-store/coa/store';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import type { Task } from '@proxpanel/cluster/loops/service';
import { addressOfMain } from '@proxpanel/cluster/state/membership';
import { bootMs } from '@proxpanel/cluster/state/peer-contact';
import { createSender } from '@proxpanel/panel/coa/sender';
import type { TestDeps } from '@proxpanel/panel/coa/test-router';
import type { ColumnSeal } from '@proxpanel/panel/seal-column';

export interface Coa extends TestDeps {
  readonly task: Task;
}

export function connectCoa(cluster: ClusterContext, pool: DatabasePool, seal: ColumnSeal): Coa {
  const { clock, log, roles, database } = cluster;
  const takesWrites = (): boolean => roles.view().writesAllowed && database.view().state === 'writable';
  const send = createCoaClient({ clock, ownAddress: () => addressOfMain(cluster) });
  const sender = createSender({
    queue: createCoaQueue(pool),
    send,
    seal,
    takesWrites,
    bootMs: () => bootMs(cluster),
    log,
  });
  const task: Task = {
    pauseMs: (intervalMs) => sender.pauseMs(intervalMs),
    tick: (signal) => sender.tick(signal),
    run: (ticks, wake) => ticks().finally(roles.onChange(wake)),
  };
  return { task, store: createCoaStore(pool), send, seal, takesWrites };
}
