import { sql } from 'kysely';
import type { Nas } from '@proxpanel/contracts/panel/nas';
import { unlessTableMissing } from '../connections/before-migration.ts';
import type { DatabasePool } from '../connections/pool.ts';

export interface HeardRouter extends Pick<Nas, 'id' | 'name' | 'address' | 'type'> {
  /** The time of the newest accounting record of its open sessions, by the router's own clock. null: there is none. */
  readonly newestAt: string | null;
}

/** Returns all routers by name. Reads only open sessions, which have an index of their own. Faults: DATABASE_DOWN. */
export async function listHeardRouters(panel: DatabasePool): Promise<HeardRouter[]> {
  const bySource = listBy(panel, 'coalesce(source_address, nasipaddress)');
  return (await unlessTableMissing<HeardRouter[] | null>(bySource, null)) ?? listBy(panel, 'nasipaddress');
}

function listBy(panel: DatabasePool, source: string): Promise<HeardRouter[]> {
  return panel.guard(async () => {
    const { rows } = await sql<HeardRouter>`
      WITH heard AS MATERIALIZED (
        SELECT ${sql.raw(source)} AS source, max(acctupdatetime) AS newest FROM radacct WHERE acctstoptime IS NULL GROUP BY 1)
      SELECT id, name, address, type, max(newest) AS "newestAt"
        FROM nas_devices LEFT JOIN heard ON source <<= address::inet
       GROUP BY id ORDER BY name`.execute(panel.db);
    return rows;
  });
}
