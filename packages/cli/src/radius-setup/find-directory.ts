/** Finds the configuration that was generated for this panel. Earlier versions left no record of it. */
import { existsSync } from 'node:fs';
import { realpath, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { commandsOfHost } from '@proxpanel/adapters/environment/own-server';
import { readConfiguration } from '@proxpanel/adapters/host/account-files';
import { readRadiusRecord, readUnitDirectories } from '@proxpanel/adapters/radius/setup/installation';
import { CONTAINER_DIRECTORY } from '@proxpanel/adapters/radius/setup/radius-service';

const USUAL_DIRECTORY = '/etc/freeradius/proxpanel';

/** Returns null if RADIUS is not set up. */
export async function findDirectory(environment: Environment): Promise<string | null> {
  const found = await findMachineDirectory(environment);
  // Root takes no path from a file that the panel's user writes (docs/safety.md#root).
  if (found !== null || (await stat(environment.stateDir)).uid !== process.getuid?.()) return found;
  const record = await readRadiusRecord(environment.stateDir);
  return record !== null && (await isOurs(record.directory)) ? record.directory : null;
}

/** Returns the directory that this machine's own FreeRADIUS uses, if it is ours. */
export async function findMachineDirectory(environment: Environment): Promise<string | null> {
  // A demo or a test on the same machine must not put its key and members there.
  const isPackaged = ['debian', 'docker'].includes(commandsOfHost(environment).installed_by);
  if (!isPackaged && environment.stateDir !== '/var/lib/proxpanel') return null;
  const { configuration, serviceFile } = await readUnitDirectories();
  for (const path of [CONTAINER_DIRECTORY, configuration ?? '/etc/freeradius/3.0', serviceFile]) {
    if (path !== null && (await isOurs(path))) return realpath(path);
  }
  // An admin's own unit may run this one. Set-up's --undo has deleted the service file.
  return existsSync(join(USUAL_DIRECTORY, 'pg_service.conf')) && (await isOurs(USUAL_DIRECTORY))
    ? USUAL_DIRECTORY
    : null;
}

async function isOurs(path: string): Promise<boolean> {
  if (!existsSync(join(path, 'servers.conf'))) return false;
  return /^\s*server proxpanel\b/m.test((await readConfiguration(path, 'servers.conf')) ?? '');
}
