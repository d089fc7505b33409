/** Connects the adapters for the rows that only one server has (docs/failover.md#rows-of-the-old-main). */
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { openLostRowFiles } from '../host/state/lost-row-files.ts';
import { createAddedRows } from '../panel/store/added-rows.ts';
import type { Connections } from '../postgres/connections/connection.ts';
import { createLostRows } from '../postgres/lost-rows/lost-rows.ts';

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
