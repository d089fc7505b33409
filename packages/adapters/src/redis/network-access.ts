/** Finds out whether other servers can reach this Redis, and opens it to them (docs/joining.md#configure-main). */
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { Fault } from '@proxpanel/contracts/fault';
import { readSetting, rewriteConfig } from './config-file.ts';
import type { RedisConnection } from './redis-connection.ts';
import { acceptsWithoutPassword } from './replication-user.ts';

const EVERYWHERE = '* -::*';

/** Returns true when Redis listens on an address that other servers can reach, and protected mode does not refuse them. */
export async function listensBeyondLoopback(connection: RedisConnection): Promise<boolean> {
  if (isLoopbackAlone((await readSetting(connection, 'bind')) ?? '')) return false;
  const isProtected = (await readSetting(connection, 'protected-mode')) === 'yes';
  return !isProtected || !(await acceptsWithoutPassword(connection));
}

/**
 * Opens Redis to other servers. Returns null when other servers can reach it now and also after a restart. Otherwise returns
 * one sentence that tells the admin what to do.
 */
export async function openToReplicas(connection: RedisConnection, log: LogPort): Promise<string | null> {
  if (await acceptsWithoutPassword(connection)) {
    return 'Redis asks for no password: set requirepass (and REDIS_URL) before it is opened to the other server.';
  }
  if (!isLoopbackAlone((await readSetting(connection, 'bind')) ?? '')) return null;
  try {
    await connection.send('CONFIG', 'SET', 'bind', EVERYWHERE);
  } catch (error) {
    if (!(error instanceof Fault) || error.code !== 'NOT_AVAILABLE') throw error;
    return `Redis listens on this machine alone and does not let that be changed while it runs (${error.message}): set "bind ${EVERYWHERE}" in redis.conf and restart it.`;
  }
  if (await rewriteConfig(connection, log)) return null;
  return `Redis listens on every address now, but only until it restarts: give it "bind ${EVERYWHERE}" in its configuration.`;
}

/**
 * Returns true when `bind` (from CONFIG GET) has only loopback addresses. A "-" before an address means that Redis also
 * starts without this address. An empty `bind` means every address.
 */
function isLoopbackAlone(bind: string): boolean {
  const addresses = bind.split(/\s+/).filter((address) => address !== '');
  return addresses.length > 0 && addresses.every((address) => /^-?(127\.\d+\.\d+\.\d+|::1|localhost)$/.test(address));
}
