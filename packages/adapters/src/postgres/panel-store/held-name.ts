/** Reads since when a subscriber has had its present name. */
import { sql } from 'kysely';
import type { HeldName } from '@proxpanel/panel/ports';
import type { DatabasePool } from '../connections/pool.ts';
import { requireRow } from './audit.ts';

/** That is its creation, its last rename, or the moment when another subscriber last gave the name up. */
export async function readHeldName(db: DatabasePool['db'], id: number): Promise<HeldName> {
  const { rows } = await sql<HeldName>`
    SELECT username, greatest(created_at,
             (SELECT max(until) FROM cluster_former_names WHERE subscriber_id = id AND subscriber_created_at = created_at),
             (SELECT max(until) FROM cluster_former_names AS former WHERE former.username = subscribers.username COLLATE "default")
           )::timestamptz(3) AS since
      FROM subscribers WHERE id = ${id}`.execute(db);
  return requireRow(rows[0], 'subscriber');
}
