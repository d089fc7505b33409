import type { ReplicationPort } from '@proxpanel/cluster/ports/postgres-ports';
import type { DatabasePool } from '../connections/pool.ts';

/** See `ReplicationPort`. */
export async function findUnknownTimeZone(pool: DatabasePool): ReturnType<ReplicationPort['unknownTimeZone']> {
  const isMigrated = (await pool.query("SELECT WHERE to_regproc('panel_time_zone') IS NOT NULL")).length > 0;
  if (!isMigrated) return null;
  const [unknown = null] = await pool.query<{ zone: string; used: string }>(
    'SELECT time_zone AS zone, used FROM radius_settings, panel_time_zone() AS used WHERE used <> time_zone',
  );
  return unknown;
}
