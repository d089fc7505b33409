/**
 * Asks the local PostgreSQL over a replication connection. After a restart on a full disk, it accepts no other: a session must
 * first write a cache file (docs/safety.md#cannot-save).
 */
import pg from 'pg';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { isConnectionFault, isLoginRefused } from '../connections/faults.ts';
import { clientConfig, type DatabasePool, type Target } from '../connections/pool.ts';

const LIMIT_MS = 2_000;

/**
 * Returns how far PostgreSQL has replayed its WAL. null: it is not in recovery, does not answer, or pg_hba.conf allows the
 * panel no replication.
 */
export async function askReplayedLsn(pool: DatabasePool): Promise<bigint | null> {
  for (const target of pool.targets()) {
    try {
      return await askAs(target);
    } catch (error) {
      if (isLoginRefused(error)) continue;
      if (isConnectionFault(error) || error instanceof pg.DatabaseError) return null;
      throw error;
    }
  }
  return null;
}

async function askAs(target: Target): Promise<bigint | null> {
  const config = clientConfig(target, { applicationName: 'proxpanel-cluster', statementTimeoutMs: LIMIT_MS });
  const client = new pg.Client({ ...config, replication: 'true' } as pg.ClientConfig);
  client.on('error', () => undefined);
  try {
    await client.connect();
    const standby = await client.query<{ in_hot_standby: string }>('SHOW in_hot_standby');
    if (standby.rows[0]?.in_hot_standby !== 'on') return null;
    const lsn = (await client.query<{ xlogpos: string }>('IDENTIFY_SYSTEM')).rows[0]?.xlogpos;
    return lsn === undefined ? null : parseLsn(lsn);
  } finally {
    // Do not wait for this: a server that hangs never closes the connection.
    void client.end().catch(() => undefined);
  }
}
