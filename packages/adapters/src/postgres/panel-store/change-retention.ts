/** Changes the periods of retention, and audits that. */
import { sql } from 'kysely';
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { byKind, RETENTION_KINDS, type RetentionSettings } from '@proxpanel/contracts/panel/retention';
import { onlyRow } from '../connections/session.ts';
import { differences, requireSameVersion, withAuditRow } from './audit.ts';
import { countExpiredRows, type Pools } from '../retention/measure-tables.ts';
import { RETENTION_SETTINGS_SQL } from '../retention/retention-settings.ts';

/** Two samples of a table that grows differ a little. */
const ESTIMATE_TOLERANCE = 1.1;

/** @throws Fault ROW_CHANGED; CONFIRMATION_NEEDED if more rows would be deleted than the caller has confirmed; the database's. */
export function changeRetentionSettings(
  pools: Pools,
  body: BodyOf<'changeRetention'>,
  actor: string,
): Promise<RetentionSettings> {
  return withAuditRow(pools.panel, async (change, audit) => {
    const before = onlyRow(
      (await sql<RetentionSettings>`${sql.raw(RETENTION_SETTINGS_SQL)} FOR UPDATE`.execute(change)).rows,
    );
    requireSameVersion('the settings', body.row_version, before.row_version);
    const periods = byKind((kind) =>
      body.keep_days[kind] === undefined ? before.keep_days[kind] : body.keep_days[kind],
    );
    // All periods count, also unchanged ones: the change confirms the present time for each of them.
    const { total, is_estimate: isEstimate } = await countExpiredRows(pools, periods);
    if (total > body.confirmed_rows * (isEstimate ? ESTIMATE_TOLERANCE : 1)) {
      const why = say('Rows that these periods would delete: {count}. Confirm this number.', { count: total });
      throw new Fault('CONFIRMATION_NEEDED', why, { field: 'confirmed_rows' });
    }
    const columns = RETENTION_KINDS.map((kind) => sql`${sql.ref(`${kind}_days`)} = ${periods[kind]}`);
    await sql`UPDATE retention_settings SET ${sql.join(columns)}, confirmed_at = now(), row_version = row_version + 1`.execute(
      change,
    );
    const changed = Object.entries(differences(before.keep_days, periods));
    const changes = {
      ...Object.fromEntries(changed.map(([kind, both]) => [`${kind}_days`, both])),
      rows_to_delete: total,
    };
    await audit({ actor, action: 'change', entity: 'settings', entityId: 'retention', changes });
    return { keep_days: periods, row_version: before.row_version + 1 };
  });
}
