/** Says which variables of a backup a restored server gets (docs/safety.md#root, docs/safety.md#restores). */
import type { HostCommands } from '@proxpanel/contracts/messages/host-commands';
import { parseEnvFile, withVariables } from '../env-file.ts';
import { isPanelVariable } from '../variables.ts';

export interface RestoredVariables {
  /** The new content of the server's file. */
  readonly text: string;
  /** The names of the backup's variables that were refused. Never their values, which may be secrets. */
  readonly leftOut: readonly string[];
}

/**
 * The arbiter's login belongs to the old cluster. The certificates are not in the backup, and the panel does not start without
 * the files that these lines name. Port 443 is for https, and NODE_API_URL is an address of the old server.
 */
const OF_OLD_SERVER = /^(ARBITER_|TLS_|NODE_API_URL=|PORT=443$)/;

/** What proxpanel-setup writes into a new file. */
const PACKAGE_PATHS: Readonly<Record<string, string>> = {
  UPLOADS_DIR: '/var/lib/proxpanel/uploads',
  POSTGRES_AGENT: '/usr/lib/proxpanel/ask-agent',
  SCRIPT_DIR: '/var/lib/proxpanel-scripts',
  SCRIPT_RUNNER: '/usr/bin/proxpanel-script',
};
const DEFAULT_PATHS: Readonly<Record<string, string>> = {
  STATE_DIR: '/var/lib/proxpanel',
  HOOKS_DIR: '/etc/proxpanel/hooks.d',
};

/** With docker, the panel's user writes the file that a backup saves. So it must not name what root opens or runs here. */
function namesOtherPath(name: string, value: string): boolean {
  if (name === 'POSTGRES_CONTROL') return !/^pg_ctlcluster:\d+\/[\w-]+$/.test(value);
  const usual = PACKAGE_PATHS[name] ?? DEFAULT_PATHS[name];
  return usual !== undefined && value !== usual;
}

/**
 * Adds the panel's variables in a backup to a server's own file. The server keeps its own logins and addresses. Only the key
 * always comes from the backup, because it opens the passwords in the restored database.
 */
export function restoredVariables(
  own: string,
  fromBackup: string,
  installedBy: HostCommands['installed_by'],
): RestoredVariables {
  const owned = parseEnvFile(own);
  const saved = parseEnvFile(fromBackup);
  const isPackaged = installedBy !== 'hand';
  const added = new Map(isPackaged ? Object.entries(PACKAGE_PATHS).filter(([name]) => !(name in owned)) : []);
  const leftOut: string[] = [];
  for (const [name, value] of Object.entries(saved)) {
    if (name === 'PANEL_ENCRYPTION_KEY' ? value === '' : Object.hasOwn(owned, name)) continue;
    const isRefused =
      !isPanelVariable(name) || OF_OLD_SERVER.test(`${name}=${value}`) || (isPackaged && namesOtherPath(name, value));
    // The panel could not listen at the old server's address.
    const isOldAddress = name === 'HOST' && value === saved['NODE_ADDRESS'];
    if (isRefused) leftOut.push(name);
    else added.set(name, isOldAddress ? (owned['NODE_ADDRESS'] ?? value) : value);
  }
  return { text: withVariables(own, Object.fromEntries(added)), leftOut };
}
