/** Finds the programs that are installed on this machine, whoever installed them. */
import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { delimiter, dirname, isAbsolute, join } from 'node:path';
import { TRIED_VERSIONS } from '@proxpanel/failover/versions/postgres-versions';
import { toolsDirectory } from '../paths.ts';
import { postgresAccount } from '../placement.ts';

export const POSTGRES_VERSIONS: readonly string[] = TRIED_VERSIONS.map(String);
export const MIN_REDIS_VERSION = 7;

/** micromamba's prefix for every program but PostgreSQL, which has one for each version. */
export const condaPrefix = join(toolsDirectory, 'programs');
export const condaPostgresPrefix = (version: string): string => join(toolsDirectory, `postgres-${version}`);

const homebrew = process.env['HOMEBREW_PREFIX'] ?? '/home/linuxbrew/.linuxbrew';

/** Debian installs daemons in /usr/sbin, which is not in the PATH of an ordinary user. */
export const searchPath: readonly string[] = [
  ...(process.env['PATH'] ?? '').split(delimiter).filter(isAbsolute),
  '/usr/sbin',
  '/sbin',
  join(homebrew, 'bin'),
  join(condaPrefix, 'bin'),
];

/** Returns every program with one of these names, the first name first. */
export function findPrograms(names: readonly string[], directories = searchPath): string[] {
  return names.flatMap((name) => directories.map((directory) => join(directory, name))).filter(existsSync);
}

export interface InstalledPostgres {
  /** Major version, such as `17`. */
  version: string;
  binDirectory: string;
}

/** A package of PostgreSQL's client has pg_config and some of these, but not all. */
const POSTGRES_PROGRAMS = ['postgres', 'initdb', 'pg_ctl', 'pg_basebackup', 'pg_rewind', 'psql'];

/** Returns the first complete PostgreSQL with one of these major versions. */
export function findPostgres(versions: readonly string[], directories = searchPath): InstalledPostgres | undefined {
  const { uid, gid } = postgresAccount();
  for (const binDirectory of postgresDirectories(versions, directories)) {
    if (!POSTGRES_PROGRAMS.every((name) => existsSync(join(binDirectory, name)))) continue;
    // Ask as the account that will run it: root's PATH may lead to places that only root can read.
    const account = process.getuid?.() === 0 ? { uid, gid } : {};
    const [, version = ''] =
      /\(PostgreSQL\) (\d+)/.exec(ask(join(binDirectory, 'postgres'), '--version', account)) ?? [];
    if (versions.includes(version)) return { version, binDirectory };
  }
  return undefined;
}

function* postgresDirectories(versions: readonly string[], directories: readonly string[]): Generator<string> {
  for (const program of findPrograms(['postgres'], directories)) yield dirname(realpathSync(program));
  for (const program of findPrograms(['pg_config'], directories)) yield ask(program, '--bindir');
  for (const version of versions) {
    yield `/usr/lib/postgresql/${version}/bin`;
    yield join(homebrew, `opt/postgresql@${version}/bin`);
  }
  for (const prefix of versions.map(condaPostgresPrefix)) {
    if (existsSync(join(prefix, 'complete'))) yield join(prefix, 'bin');
  }
}

/** Returns the server program of a supported Redis or Valkey. */
export function findRedis(directories = searchPath): string | undefined {
  return findPrograms(['redis-server', 'valkey-server'], directories).find(
    (program) => Number(/ v=(\d+)\./.exec(ask(program, '--version'))?.[1]) >= MIN_REDIS_VERSION,
  );
}

/** The headless shell comes first: it is the same engine, and needs a third less CPU time. */
const BROWSERS = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];

/** Returns a Chromium that starts. Ubuntu has a program of this name that only asks for a snap. */
export function findChromium(): string | undefined {
  return process.env['CHROMIUM_PATH'] ?? findPrograms(BROWSERS).find((program) => ask(program, '--version') !== '');
}

/** Returns what the program prints for this option, or an empty text if it fails. */
function ask(program: string, option: string, account: { uid?: number; gid?: number } = {}): string {
  const { status, stdout } = spawnSync(program, [option], { ...account, cwd: '/', encoding: 'utf8', timeout: 30_000 });
  return status === 0 ? stdout.trim() : '';
}
