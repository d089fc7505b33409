/** Lets a command work on the panel's own tables, with the panel running or stopped. */
import type { Environment } from '@proxpanel/adapters/environment/environment';
import type { NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { Fault } from '@proxpanel/contracts/fault';
import { followNodeFile, openNodeFile } from '@proxpanel/adapters/host/state/node-file-store';
import { takeStateLock } from '@proxpanel/adapters/host/state/state-lock';
import { createLogger } from '@proxpanel/adapters/log';
import { createConnections, type Connections } from '@proxpanel/adapters/postgres/connections/connection';
import { switchToOwnerOf } from './cli-environment.ts';
import { clock } from './clock.ts';
import { openCopyWait, type CommandsCopyWait } from './copy-wait.ts';
import { prepareDatabase } from '@proxpanel/adapters/postgres/panel-store/panel-role';

export interface DatabaseWork {
  readonly environment: Environment;
  /** The name that other processes see when they find STATE_DIR in use. */
  readonly program: string;
  /**
   * The sentence with which a secondary refuses: its tables come from main and cannot be written here. null: the work only reads,
   * so a secondary can do it too.
   */
  readonly readOnlySentence: string | null;
  /** A main that is cut off does this work too (docs/safety.md#cut-off). */
  readonly isNoSale?: boolean;
}

/**
 * Prepares the database, then runs `work`. Faults: READ_ONLY on a secondary or a main that is cut off, STARTING, DATABASE_DOWN, HOST_FAULT if the panel
 * was never started here, and the faults of `work`.
 */
export async function withDatabase<Result>(
  { environment, program, readOnlySentence, isNoSale }: DatabaseWork,
  work: (connections: Connections, copyWait: CommandsCopyWait, nodeFile: Pick<NodeFilePort, 'get'>) => Promise<Result>,
): Promise<Result> {
  const { databaseUrl, panelDatabaseUrl, stateDir } = environment;
  const log = createLogger('warn');
  switchToOwnerOf(stateDir);
  const lock = await takeStateLock(stateDir, program);
  const nodeFile = lock.taken ? await openNodeFile({ stateDir, log }) : followNodeFile(stateDir);
  if (!lock.taken && nodeFile.get().panel_database === null) {
    // Preparing the database writes node.json. While the panel runs, only the panel may write that file.
    throw new Fault('STARTING', 'The panel has not prepared its database yet; try again in a moment.');
  }
  const connections = createConnections({ databaseUrl, panelDatabaseUrl, nodeFile, clock, log });
  const isSale = readOnlySentence !== null && isNoSale !== true;
  const copyWait = openCopyWait(environment, nodeFile, connections.cluster, isSale);
  try {
    const outcome = await prepareDatabase({ connections, nodeFile, log, radius: null });
    if (outcome === 'in_recovery' && readOnlySentence !== null) {
      throw new Fault('READ_ONLY', readOnlySentence);
    }
    await copyWait.requireSelling();
    return await work(connections, copyWait, nodeFile);
  } finally {
    await copyWait.close();
    await connections.close();
    if (lock.taken) lock.release();
  }
}
