/** Lets a command look at the local PostgreSQL as superuser, with the panel running, stopped or hanging. */
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import { shareNodeFile } from '@proxpanel/cluster/ports/shared-node-file';
import { Fault } from '@proxpanel/contracts/fault';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { readNodeFile } from '@proxpanel/adapters/host/state/node-file-store';
import { createLogger } from '@proxpanel/adapters/log';
import { createConnections } from '@proxpanel/adapters/postgres/connections/connection';
import type { DatabasePool } from '@proxpanel/adapters/postgres/connections/pool';
import { clock } from './clock.ts';

/**
 * Faults: HOST_FAULT without a node.json, DATABASE_DOWN, and the faults of `work`.
 *
 * @param logins stands in for node.json, on a server whose panel has not run yet.
 */
export async function withSuperuser<Result>(
  { databaseUrl, panelDatabaseUrl, stateDir }: Environment,
  work: (pool: DatabasePool) => Promise<Result>,
  logins?: NodeFile,
): Promise<Result> {
  const log = createLogger('silent');
  const write = () => Promise.reject(new Fault('HOST_FAULT', 'Only the panel may write node.json.'));
  const nodeFile = shareNodeFile({ log, write }, logins ?? (await readNodeFile(stateDir)));
  const connections = createConnections({ databaseUrl, panelDatabaseUrl, nodeFile, clock, log });
  try {
    return await work(connections.cluster);
  } finally {
    await connections.close();
  }
}
