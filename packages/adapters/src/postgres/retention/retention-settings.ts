/** Reads the periods of retention: one row, which the migration makes. */
import { byKind, RETENTION_KINDS, type RetentionSettings } from '@proxpanel/contracts/panel/retention';
import { unlessTableMissing } from '../connections/before-migration.ts';
import type { DatabasePool } from '../connections/pool.ts';

export const RETENTION_SETTINGS_SQL = `
  SELECT json_build_object(${RETENTION_KINDS.map((kind) => `'${kind}', ${kind}_days`).join(', ')}) AS keep_days, row_version
    FROM retention_settings`;

/** Before the migration, everything is kept. */
export async function readRetentionSettings(pool: DatabasePool): Promise<RetentionSettings> {
  const [stored] = await unlessTableMissing(pool.query<RetentionSettings>(RETENTION_SETTINGS_SQL), []);
  return stored ?? { keep_days: byKind(() => null), row_version: 0 };
}
