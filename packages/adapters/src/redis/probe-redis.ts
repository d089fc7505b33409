/** Measures whether the local Redis could be promoted, and would then take writes (docs/verdict.md#readiness). */
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import type { RedisProbe } from '@proxpanel/cluster/ports/readiness-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { readSetting } from './config-file.ts';
import { DATASET_KEY } from './dataset.ts';
import { connectToRedis, type RedisConnection } from './redis-connection.ts';

/** The commands of a promotion, with sample arguments. None of them is run. */
const COMMANDS: Readonly<Record<string, readonly string[]>> = {
  REPLICAOF: ['NO', 'ONE'],
  'CONFIG SET': ['masterauth', ''],
  'ACL SETUSER': ['replica'],
  SET: [DATASET_KEY, ''],
};

/** The caller reports a failure once, and not in each round. */
const NO_LOG: LogPort = { info: () => undefined, warn: () => undefined, error: () => undefined };

/**
 * Connects anew, because an open connection outlives a changed password.
 *
 * @throws Fault REDIS_DOWN, NOT_AVAILABLE.
 */
export async function probeRedis(url: string): Promise<RedisProbe> {
  const connection = connectToRedis(url, NO_LOG, { name: 'proxpanel-readiness' });
  try {
    const user = String(await connection.send('ACL', 'WHOAMI'));
    // Sent together, because each answer wakes the process.
    const [refusingSettings, ...denied] = await Promise.all([
      readRefusingSettings(connection),
      ...Object.entries(COMMANDS).map(async ([name, sample]) =>
        (await isDenied(connection, user, [...name.split(' '), ...sample])) ? [name] : [],
      ),
    ]);
    return { deniedCommands: denied.flat(), refusingSettings };
  } finally {
    connection.close();
  }
}

async function isDenied(connection: RedisConnection, user: string, command: readonly string[]): Promise<boolean> {
  try {
    return (await connection.send('ACL', 'DRYRUN', user, ...command)) !== 'OK';
  } catch (error) {
    if (!(error instanceof Fault) || error.code !== 'NOT_AVAILABLE') throw error;
    // Redis 6 has no dry run.
    if (/unknown subcommand/i.test(error.message)) return false;
    // The command was renamed.
    if (error.message.includes('not found')) return true;
    throw error;
  }
}

/** A replica ignores all of these, so nothing shows them before its promotion. */
async function readRefusingSettings(connection: RedisConnection): Promise<string[]> {
  const info = String(await connection.send('INFO'));
  const field = (name: string): string | undefined => new RegExp(`^${name}:(\\S*)`, 'm').exec(info)?.[1];
  const limitBytes = Number(field('maxmemory'));
  const isFull = limitBytes > 0 && Number(field('used_memory')) >= limitBytes;
  const refuses = {
    'min-replicas-to-write': Number(await readSetting(connection, 'min-replicas-to-write')) > 0,
    maxmemory: isFull && field('maxmemory_policy') === 'noeviction',
    'stop-writes-on-bgsave-error':
      field('rdb_last_bgsave_status') === 'err' &&
      (await readSetting(connection, 'save')) !== '' &&
      (await readSetting(connection, 'stop-writes-on-bgsave-error')) === 'yes',
    appendonly: field('aof_enabled') === '1' && field('aof_last_write_status') === 'err',
  };
  return Object.entries(refuses).flatMap(([name, isSo]) => (isSo ? [name] : []));
}
