/** Makes this server's configuration and spool. All values come from node.json and the environment, so no panel has to run. */
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { parse as parseConnectionString } from 'pg-connection-string';
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import { radiusLogin } from '@proxpanel/cluster/ports/own-server';
import { Fault } from '@proxpanel/contracts/fault';
import { withoutBrackets } from '@proxpanel/contracts/values/address';
import {
  SET_ASIDE_DIRECTORY,
  SPOOL_DIRECTORIES,
  type ConfigurationFile,
  type DatabaseHost,
} from '@proxpanel/adapters/radius/radius-settings';
import type { RadiusLayout } from '@proxpanel/adapters/radius/recognise-configuration';
import { renderConfiguration } from '@proxpanel/adapters/radius/render-configuration';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { databaseNameOf, postgresPortOf } from '@proxpanel/adapters/environment/shapes';
import { openConfigurationDirectory, type Account } from '@proxpanel/adapters/host/account-files';
import { peersOf } from './membership.ts';

export const ACCOUNT_NAME = 'freerad';
/** The panel watches the sizes and times of the files. Only FreeRADIUS can read the records. */
const SPOOL_MODE = 0o755;

/** @throws Fault NOT_AVAILABLE without PANEL_ENCRYPTION_KEY; INVALID_REQUEST for a path or an address. */
export function generateFiles(
  environment: Environment,
  nodeFile: NodeFile,
  layout: RadiusLayout,
  owner: Account | null,
  logReader: number | null,
): ConfigurationFile[] {
  const { panelEncryptionKey: encryptionKey, databaseUrl } = environment;
  if (encryptionKey === null) {
    throw new Fault(
      'NOT_AVAILABLE',
      'This server has no PANEL_ENCRYPTION_KEY: no password is stored that RADIUS could check, and it has no role in the database.',
    );
  }
  const local = localDatabase(databaseUrl);
  return renderConfiguration({
    ...layout,
    hasIpv6: Object.values(networkInterfaces()).some((each) => each?.some(({ family }) => family === 'IPv6')),
    account: owner === null ? null : ACCOUNT_NAME,
    isRejectLogShared: logReader !== null,
    login: radiusLogin(encryptionKey),
    databaseName: databaseNameOf(databaseUrl),
    local,
    members: [local, ...peersOf(nodeFile)],
    encryptionKey,
  });
}

export async function openSpool(spool: string, owner: Account | null): Promise<void> {
  for (const name of ['', ...SPOOL_DIRECTORIES, SET_ASIDE_DIRECTORY, 'heard']) {
    await openConfigurationDirectory(join(spool, name), owner, SPOOL_MODE);
  }
}

/**
 * Returns the database's TCP address, even when the panel itself connects through a Unix socket. FreeRADIUS cannot
 * use that socket: PostgreSQL checks the system account there, and FreeRADIUS runs under another account.
 */
function localDatabase(databaseUrl: string): DatabaseHost {
  const { host } = parseConnectionString(databaseUrl);
  const isNetwork = host !== null && host !== undefined && host !== '' && !host.startsWith('/');
  return { host: isNetwork ? withoutBrackets(host) : '127.0.0.1', port: postgresPortOf(databaseUrl) };
}
