/** Ties the heartbeat URL to a cluster, whose members alone call it (docs/notifications.md#heartbeat-url). */
import { sql, type Kysely } from 'kysely';
import type { Tables } from '../connections/tables.ts';

export async function moveHeartbeatUrl(db: Kysely<Tables>, from: string | null, to: string | null): Promise<void> {
  // An updated secondary that leaves has the tables of an older main.
  const { rows } = await sql`SELECT WHERE to_regclass('notification_targets') IS NOT NULL`.execute(db);
  if (rows.length === 0) return;
  const isOurs = sql`id = 'heartbeat' AND (settings->>'cluster_id' IS NULL OR settings->>'cluster_id' = ${from})`;
  const change =
    to === null
      ? sql`DELETE FROM notification_targets WHERE ${isOurs}`
      : sql`UPDATE notification_targets SET settings = settings || jsonb_build_object('cluster_id', ${to}::text) WHERE ${isOurs}`;
  await change.execute(db);
}
