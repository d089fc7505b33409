/** Lets a command look at the local PostgreSQL as superuser, with the panel running, stopped or hanging. */
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import { shareNodeFile } from '@proxpanel/cluster/ports/shared-node-file';
import { Fault } from '@proxpanel/contracts/fault';
import type { Environment } from '../environment/environment.ts';
import { readNodeFile } from '../host/state/node-file-store.ts';
import { createLogger } from '../log.ts';
import { createConnections } from '../postgres/connections/connection.ts';
import type { DatabasePool } from '../postgres/connections/pool.ts';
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
