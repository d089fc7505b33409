/** The locales that a restore of the panel's database needs (docs/backup.md). */
import { Fault } from '@proxpanel/contracts/fault';
import { sqlState } from '../connections/faults.ts';
import type { DatabasePool } from '../connections/pool.ts';

const INVALID_PARAMETER_VALUE = '22023';

/** Returns the locales of the database, and of its columns and indexes. */
export async function readLocales(pool: DatabasePool): Promise<string[]> {
  const rows = await pool.query<{ locale: string }>(`
    SELECT unnest(ARRAY[datcollate, datctype]) AS locale FROM pg_database WHERE datname = current_database()
     UNION
    SELECT unnest(ARRAY[collcollate, collctype]) FROM pg_collation
     WHERE collprovider = 'c' AND oid IN (SELECT attcollation FROM pg_attribute WHERE NOT attisdropped)`);
  return rows.map(({ locale }) => locale);
}

/** Says whether the running PostgreSQL can load a locale. Faults: DATABASE_DOWN. */
export async function loadsLocale(pool: DatabasePool, locale: string): Promise<boolean> {
  try {
    await pool.query("SELECT set_config('lc_time', $1, true)", [locale]);
    return true;
  } catch (error) {
    if (error instanceof Fault && sqlState(error.cause) === INVALID_PARAMETER_VALUE) return false;
    throw error;
  }
}
