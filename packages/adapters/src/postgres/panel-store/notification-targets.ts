/** The table of notification targets: one row per channel, and one for the heartbeat URL. */
import { sql } from 'kysely';
import type { TargetChange, TargetRow, TargetTable } from '@proxpanel/cluster/ports/notifier-ports';
import type { DatabasePool } from '../connections/pool.ts';
import { differences, withAuditRow } from './audit.ts';
import { unlessTableMissing } from '../connections/before-migration.ts';

/**
 * A removed target keeps an emptied row. If both sides of a failover had deleted it, their lists of lost rows would be incomplete. An
 * older panel skips such a row, because it has no kind and no URL.
 */
const ALL_ROWS = `
  SELECT id, settings, secrets_sealed FROM notification_targets WHERE settings <> '{}' AND secrets_sealed <> ''
   ORDER BY settings->>'name', id`;

export function createTargetTable(panel: DatabasePool): TargetTable {
  return {
    list: () => unlessTableMissing(panel.query<TargetRow>(ALL_ROWS), []),
    change: (id, actor, change) => changeTarget(panel, id, actor, change),
  };
}

function changeTarget(panel: DatabasePool, id: string, actor: string, change: TargetChange): Promise<void> {
  return withAuditRow(panel, async (db, audit) => {
    await sql`LOCK TABLE notification_targets IN SHARE ROW EXCLUSIVE MODE`.execute(db);
    const { rows } = await sql.raw<TargetRow>(ALL_ROWS).execute(db);
    const before = rows.find((row) => row.id === id);
    const after = change(before, rows);
    const act = { actor, entity: 'notification_target', entityId: id };
    if (after === null) {
      if (before === undefined) return;
      await sql`UPDATE notification_targets SET settings = '{}', secrets_sealed = '' WHERE id = ${id}`.execute(db);
      await audit({ ...act, action: 'remove', changes: before.settings });
      return;
    }
    await sql`INSERT INTO notification_targets (id, settings, secrets_sealed)
      VALUES (${id}, ${JSON.stringify(after.settings)}, ${after.secrets_sealed})
      ON CONFLICT (id) DO UPDATE SET settings = excluded.settings, secrets_sealed = excluded.secrets_sealed`.execute(
      db,
    );
    if (before === undefined) await audit({ ...act, action: 'create', changes: after.settings });
    else await audit({ ...act, action: 'change', changes: differences(before.settings, after.settings) });
  });
}
