/** Connects Disconnect and CoA: its loops, and what the routes need. */
import { createCoaClient } from '@proxpanel/adapters/coa/send-requests';
import { unlessTableMissing } from '@proxpanel/adapters/postgres/connections/before-migration';
import type { DatabasePool } from '@proxpanel/adapters/postgres/connections/pool';
import { createCoaQueue } from '@proxpanel/adapters/postgres/panel-store/coa/queue';
import { createRouterWatch } from '@proxpanel/adapters/postgres/panel-store/coa/router-watch';
import { createCoaStore } from '@proxpanel/adapters/postgres/panel-store/coa/store';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import type { Task } from '@proxpanel/cluster/loops/service';
import { addressOfMain } from '@proxpanel/cluster/state/membership';
import { bootMs } from '@proxpanel/cluster/state/peer-contact';
import type { RouterProblems } from '@proxpanel/contracts/radius/coa';
import { probeSilentRouters } from '@proxpanel/panel/coa/probe-silent-routers';
import { createSender } from '@proxpanel/panel/coa/sender';
import type { TestDeps } from '@proxpanel/panel/coa/test-router';
import type { ColumnSeal } from '@proxpanel/panel/seal-column';

export interface Coa extends TestDeps {
  readonly tasks: Record<'coa' | 'routerWatch', Task>;
}

export function connectCoa(cluster: ClusterContext, pool: DatabasePool, seal: ColumnSeal): Coa {
  const { clock, log, roles, database, memory } = cluster;
  const takesWrites = (): boolean => roles.view().writesAllowed && database.view().state === 'writable';
  const send = createCoaClient({ clock, ownAddress: () => addressOfMain(cluster) });
  const deps = { send, seal, takesWrites, bootMs: () => bootMs(cluster), log };
  const sender = createSender({ ...deps, queue: createCoaQueue(pool) });
  const coa: Task = {
    pauseMs: (intervalMs) => sender.pauseMs(intervalMs),
    tick: (signal) => sender.tick(signal),
    failure: () => sender.failure(),
    run: (ticks, wake) => ticks().finally(roles.onChange(wake)),
  };
  const watch = createRouterWatch(pool);
  const watchRouters = async (signal: AbortSignal): Promise<void> => {
    let problems: RouterProblems | null = null;
    try {
      if (takesWrites()) problems = await unlessTableMissing<RouterProblems | null>(watch.problems(), null);
    } finally {
      memory.routerProblems = problems;
    }
    if (problems !== null && problems.silent.length > 0) await probeSilentRouters(deps, watch, signal);
  };
  const routerWatch: Task = {
    tick: watchRouters,
    run: (ticks, wake) => ticks().finally(roles.onChange(wake)),
  };
  return { tasks: { coa, routerWatch }, store: createCoaStore(pool), send, seal, takesWrites };
}
