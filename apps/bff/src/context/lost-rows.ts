/** Connects the adapters for the rows that only one server has (docs/failover.md#rows-of-the-old-main). */
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { openLostRowFiles } from '@proxpanel/adapters/host/state/lost-row-files';
import { createAddedRows } from '@proxpanel/adapters/postgres/panel-store/added-rows';
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { createLostRows } from '@proxpanel/adapters/postgres/lost-rows/lost-rows';

/** @throws Fault HOST_FAULT when STATE_DIR cannot be used. */
export async function openLostRowPorts(connections: Connections, stateDir: string, log: LogPort) {
  return {
    lostRows: createLostRows(connections.cluster),
    lostRowFiles: await openLostRowFiles({ stateDir, log }),
    // The newest list of each side is shown. An admin may still be reading the ones before them.
    comparedRowFiles: await openLostRowFiles({ stateDir, log, name: 'compared-rows', kept: 4 }),
    addedRows: createAddedRows(connections),
  };
}
