/** Makes the local Redis follow main's Redis, or stop following it (docs/joining.md#join). */
import { Redis } from 'ioredis';
import type { LogPort, RedisSource } from '@proxpanel/cluster/ports/ports';
import { Fault } from '@proxpanel/contracts/fault';
import { readSetting, rewriteConfig } from './config-file.ts';
import { DATASET_KEY, parseDatasetId, type Dataset } from './dataset.ts';
import { isRefusal, REDIS_TIMEOUT_MS, safeMessage, type RedisConnection } from './redis-connection.ts';
import { readInfo } from './redis-info.ts';

/** `name`: the other Redis, as messages to an admin show it. */
export interface FollowSource extends Pick<RedisSource, 'host' | 'port' | 'login'> {
  readonly name: string;
}

interface Parts {
  readonly connection: RedisConnection;
  readonly dataset: Dataset;
  readonly log: LogPort;
}

/**
 * Makes the local Redis follow another server's Redis (see RedisPort.follow). Before it changes anything here, it checks the
 * name of the other server's data.
 */
export async function followSource(parts: Parts, source: FollowSource): Promise<void> {
  const { connection, log } = parts;
  const { host, port, login, name } = source;
  const { source: current } = await readInfo(connection);
  const follows = current?.host === host && current.port === port;
  const hasLogin =
    (await readSetting(connection, 'masteruser')) === login.user &&
    (await readSetting(connection, 'masterauth')) === login.password;
  if (follows && hasLogin) return;
  if (!follows) refuseLostData(parts.dataset.remembered(), await readDatasetOf(source), name);
  await connection.send('CONFIG', 'SET', 'masteruser', login.user);
  await connection.send('CONFIG', 'SET', 'masterauth', login.password);
  if (!follows) {
    await connection.send('REPLICAOF', host, port);
    log.info({ host, port, name }, 'started Redis replication from main');
  }
  await rewriteConfig(connection, log);
}

/** Makes the local Redis stop following. Its data stays, and Redis takes writes again. */
export async function stopFollowing({ connection, log }: Pick<Parts, 'connection' | 'log'>): Promise<void> {
  const { source } = await readInfo(connection);
  if (source !== null) {
    await connection.send('REPLICAOF', 'NO', 'ONE');
    log.info({}, 'stopped Redis replication (REPLICAOF NO ONE)');
  }
  let forgot = false;
  for (const name of ['masteruser', 'masterauth']) {
    if (!(await readSetting(connection, name))) continue;
    await connection.send('CONFIG', 'SET', name, '');
    forgot = true;
  }
  if (source !== null || forgot) await rewriteConfig(connection, log);
}

function refuseLostData(known: string | null, found: string | null, address: string): void {
  if (known === null || found === known) return;
  const what = found === null ? 'has lost the data that this server holds' : 'holds the data of another cluster';
  throw new Fault('BLOCKED', `Redis at ${address} ${what}; this server keeps its own and does not follow it.`, {
    reasons: [{ code: 'redis_data_lost', sentence: `Redis at ${address} ${what}.` }],
  });
}

/** Reads the name of the other server's data over a short connection. The replicas' login may read only this key. */
async function readDatasetOf({ host, port, login, name }: FollowSource): Promise<string | null> {
  const client = new Redis({
    host,
    port,
    username: login.user,
    password: login.password,
    lazyConnect: true,
    connectTimeout: REDIS_TIMEOUT_MS,
    commandTimeout: REDIS_TIMEOUT_MS,
    maxRetriesPerRequest: 0,
    retryStrategy: () => null,
    // Do not send INFO and CLIENT, because this user may not use them.
    enableReadyCheck: false,
    disableClientInfo: true,
    protocol: 2,
  });
  let lastFault: unknown;
  // Keep the reason here, because `connect` rejects only with "Connection is closed".
  client.on('error', (error: unknown) => {
    lastFault = error;
  });
  try {
    await client.connect();
    return parseDatasetId(await client.get(DATASET_KEY));
  } catch (error) {
    throw remoteFault(name, lastFault ?? error, error);
  } finally {
    client.disconnect();
  }
}

function remoteFault(address: string, first: unknown, thrown: unknown): Fault {
  if (isRefusal(thrown) || isRefusal(first)) {
    const reason = safeMessage(isRefusal(thrown) ? thrown : first);
    return new Fault('MAIN_REFUSED', `Redis at ${address} refuses the replication login: ${reason}`);
  }
  return new Fault('MAIN_UNREACHABLE', `Redis at ${address} does not answer: ${safeMessage(first)}.`);
}
