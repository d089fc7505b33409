import { randomBytes } from 'node:crypto';
import { appendFile, chown, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DEBIAN_VERSION } from './debian-cluster.ts';
import { runInitdb } from './initdb.ts';
import { makeDebianCluster } from './make-debian-cluster.ts';
import type { Account, Placement } from './placement.ts';
import { defaultPostgres, postgresPrograms } from './postgres-programs.ts';
import { copyPostgresTemplate, TEMPLATE_VARIABLE } from './postgres-template.ts';
import type { Workspace } from './workspace.ts';

/** A new data directory and the files beside it. */
export interface PostgresFiles {
  name: string;
  port: number;
  /** Major version. */
  version: string;
  binDirectory: string;
  superuserPassword: string;
  /** Contains the other directories. PostgreSQL's user owns it, so that a script can rename the data directory in it. */
  directory: string;
  dataDirectory: string;
  socketDirectory: string;
  logPath: string;
  /** Only for a Debian cluster: the command that starts PostgreSQL and waits for it. Missing: use pg_ctl. */
  startCommand?: readonly string[];
}

interface ClusterOptions {
  name?: string;
  workspace: Workspace;
  port: number;
  placement: Placement;
  account: Account;
  superuserPassword?: string;
  settings?: Record<string, string | number | boolean>;
  fsync?: boolean;
  hbaLines?: readonly string[];
  version?: string;
  layout?: 'debian';
}

/**
 * Creates a data directory below `<workspace>/<name>/postgres`, and its configuration. If the test run has a template data
 * directory, copies it. Otherwise runs `initdb`.
 */
export async function makePostgresCluster(options: ClusterOptions): Promise<PostgresFiles> {
  const name = options.name ?? 'postgres';
  const directory = join(options.workspace.directory, name, 'postgres');
  const version = options.layout === 'debian' ? DEBIAN_VERSION : (options.version ?? defaultPostgres().version);
  const files: PostgresFiles = {
    name,
    port: options.port,
    version,
    binDirectory: await postgresPrograms(version),
    superuserPassword: options.superuserPassword ?? randomBytes(12).toString('hex'),
    directory,
    dataDirectory: join(directory, 'data'),
    // Keep the socket outside the data directory. Otherwise pg_basebackup would also copy the socket's lock file, and the
    // copied PostgreSQL would not start.
    socketDirectory: join(directory, 'socket'),
    logPath: join(directory, 'postgres.log'),
  };
  options.workspace.makeDirectory(`${name}/postgres/socket`);
  for (const path of [directory, files.socketDirectory]) {
    await chown(path, options.account.uid, options.account.gid);
  }
  if (options.layout === 'debian') return makeDebianCluster({ ...options, ...files });
  const template = version === defaultPostgres().version ? process.env[TEMPLATE_VARIABLE] : undefined;
  const { account, placement } = options;
  if (template === undefined) await runInitdb({ ...files, account, wrap: (command) => placement.wrap(command) });
  else await copyPostgresTemplate(template, files);
  await writeConfiguration(files, options);
  return files;
}

async function writeConfiguration(files: PostgresFiles, options: ClusterOptions): Promise<void> {
  const settings: Record<string, string | number | boolean> = {
    listen_addresses: options.placement.listenAddresses.join(','),
    port: files.port,
    unix_socket_directories: files.socketDirectory,
    fsync: options.fsync ?? false,
    log_line_prefix: '%m [%p] %q%u@%d/%a ',
    // Use files in the data directory as shared memory. Otherwise the memory would stay in /dev/shm for ever after a
    // SIGKILL.
    dynamic_shared_memory_type: 'mmap',
    ...options.settings,
  };
  const lines = Object.entries(settings).map(([key, value]) => `${key} = '${String(value).replaceAll("'", "''")}'`);
  await appendFile(join(files.dataDirectory, 'postgresql.conf'), `\n# The testbed's own\n${lines.join('\n')}\n`);
  const hba = [
    '# TYPE DATABASE USER ADDRESS METHOD',
    'local all postgres trust',
    'host all all 127.0.0.1/32 scram-sha-256',
    ...options.placement.trustedAddresses.map((address) => `host all postgres ${address} scram-sha-256`),
    ...(options.hbaLines ?? []),
  ];
  await writeFile(join(files.dataDirectory, 'pg_hba.conf'), `${hba.join('\n')}\n`);
}
