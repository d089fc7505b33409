/**
 * Creates a PostgreSQL as on a normal Debian server. Debian's program pg_createcluster creates it, and pg_ctlcluster starts
 * it. Its configuration is in /etc/postgresql, and its data in /var/lib/postgresql. This needs root. The new PostgreSQL has
 * a random name, so the machine's own PostgreSQL servers never change.
 */
import { randomBytes } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { runChecked } from './command.ts';
import { debianConfiguration, debianDataDirectory, DEBIAN_VERSION } from './debian-cluster.ts';
import type { Placement } from './placement.ts';
import type { Workspace } from './workspace.ts';

interface DebianClusterOptions {
  /** Name of the server. Its PostgreSQL has another, random name. */
  name: string;
  workspace: Workspace;
  placement: Placement;
  port: number;
  superuserPassword: string;
  socketDirectory: string;
  binDirectory: string;
}

interface DebianClusterFiles extends Pick<
  DebianClusterOptions,
  'name' | 'port' | 'superuserPassword' | 'binDirectory'
> {
  version: string;
  directory: string;
  dataDirectory: string;
  socketDirectory: string;
  logPath: string;
  startCommand: readonly string[];
}

/**
 * Creates a PostgreSQL with Debian's configuration and the one change from docs/install.md (`listen_addresses`). For tests
 * there are three more changes: PostgreSQL does not sync its data, shared memory is a file, and the test may connect over
 * the Unix socket without a password.
 */
export async function makeDebianCluster(options: DebianClusterOptions): Promise<DebianClusterFiles> {
  const { workspace, placement, port, socketDirectory } = options;
  const cluster = `testbed_${randomBytes(4).toString('hex')}`;
  workspace.recordDebianCluster(cluster);
  const create = ['pg_createcluster', DEBIAN_VERSION, cluster, '--port', String(port), '--socketdir', socketDirectory];
  await runChecked([...create, '--locale', 'C.UTF-8', '--', '--no-sync']);
  const configuration = debianConfiguration(cluster);
  const lines = [`listen_addresses = '*'`, 'fsync = off', 'dynamic_shared_memory_type = mmap'];
  await writeFile(join(configuration, 'conf.d/testbed.conf'), `${lines.join('\n')}\n`);
  const hba = join(configuration, 'pg_hba.conf');
  await writeFile(hba, `local all postgres trust\n${await readFile(hba, 'utf8')}`);
  const dataDirectory = debianDataDirectory(cluster);
  return {
    name: options.name,
    port,
    superuserPassword: options.superuserPassword,
    socketDirectory,
    dataDirectory,
    version: DEBIAN_VERSION,
    binDirectory: options.binDirectory,
    directory: dirname(socketDirectory),
    logPath: `/var/log/postgresql/postgresql-${DEBIAN_VERSION}-${cluster}.log`,
    startCommand: placement.wrap(['pg_ctlcluster', DEBIAN_VERSION, cluster, 'start']),
  };
}
