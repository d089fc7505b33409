/** Finds the locales of a backup that this server's PostgreSQL lacks. */
import { spawnSync } from 'node:child_process';
import type { Backup } from './backup/read-backup.ts';
import { Fault } from '@proxpanel/contracts/fault';
import type { Environment } from '@proxpanel/adapters/environment/environment';
import { commandsOfHost, isThisMachine } from '@proxpanel/adapters/environment/own-server';
import { databaseHostOf } from '@proxpanel/adapters/environment/shapes';
import { minimalEnvironment } from '@proxpanel/adapters/host/run-program';
import { loadsLocale } from '@proxpanel/adapters/postgres/server/database-locales';
import { withSuperuser } from './with-superuser.ts';

/** Asks PostgreSQL. A new server has no login yet: then asks this machine, if PostgreSQL uses its C library. */
export async function findMissingLocales(
  environment: Environment,
  { manifest: { locales }, nodeFile }: Backup,
): Promise<string[]> {
  try {
    const loads = await withSuperuser(
      environment,
      (pool) => Promise.all(locales.map((name) => loadsLocale(pool, name))),
      nodeFile,
    );
    return locales.filter((_, index) => loads[index] === false);
  } catch (error) {
    if (!(error instanceof Fault) || error.code !== 'DATABASE_DOWN') throw error;
    const isHere =
      isThisMachine(databaseHostOf(environment.databaseUrl)) && commandsOfHost(environment).in_postgres === '';
    return isHere ? locales.filter(isMissingHere) : [];
  }
}

/** Only the C library knows which spellings are equal. `locale` complains of an unknown one, but still exits with 0. */
function isMissingHere(name: string): boolean {
  const { status, stderr } = spawnSync('locale', ['charmap'], {
    env: { ...minimalEnvironment, LC_ALL: name },
    timeout: 10_000,
  });
  return status === 0 && stderr.length > 0;
}
