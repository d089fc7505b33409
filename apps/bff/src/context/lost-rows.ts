/** Connects the adapters for the rows that only one server has (docs/failover.md#rows-of-the-old-main). */
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { openLostRowFiles } from '@proxpanel/adapters/host/state/lost-row-files';
import { createAddedRows } from '@proxpanel/adapters/postgres/panel-store/added-rows';
import type { Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { createLostRows } from '@proxpanel/adapters/postgres/lost-rows/lost-rows';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { createColumnSeal } from '@proxpanel/panel/seal-column';

/** @throws Fault HOST_FAULT when STATE_DIR cannot be used. */
export async function openLostRowPorts(
  connections: Connections,
  { stateDir, panelEncryptionKey }: Environment,
  log: LogPort,
) {
  const seal = createColumnSeal(panelEncryptionKey);
  return {
    lostRows: createLostRows(connections.cluster),
    lostRowFiles: await openLostRowFiles({ stateDir, log }),
    // The newest list of each side is shown. An admin may still be reading the ones before them.
    comparedRowFiles: await openLostRowFiles({ stateDir, log, name: 'compared-rows', kept: 4 }),
    addedRows: createAddedRows(connections, (sealed) => seal.open(sealed)),
  };
}
