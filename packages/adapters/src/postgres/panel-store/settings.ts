/** The panel's own settings. */
import type { SettingsStore } from '@proxpanel/panel/ports';
import { withAuditRow, differences, requireSameVersion } from './audit.ts';
import type { DatabasePool } from '../connections/pool.ts';

const SETTINGS = ['company_name', 'currency', 'support_contact', 'row_version'] as const;

/** The settings are one row, which the migration makes. For the faults, see the port. */
export function createSettingsStore(panel: DatabasePool): SettingsStore {
  const { db } = panel;
  return {
    read: () =>
      panel.guard(async () => {
        const { row_version: rowVersion, ...settings } = await db
          .selectFrom('panel_settings')
          .select(SETTINGS)
          .executeTakeFirstOrThrow();
        return { settings, row_version: rowVersion };
      }),
    update: ({ row_version: seen, ...values }, actor) =>
      withAuditRow(panel, async (change, audit) => {
        const before = await change.selectFrom('panel_settings').select(SETTINGS).forUpdate().executeTakeFirstOrThrow();
        requireSameVersion('the settings', seen, before.row_version);
        const { row_version: rowVersion, ...settings } = await change
          .updateTable('panel_settings')
          .set({ ...values, row_version: seen + 1 })
          .returning(SETTINGS)
          .executeTakeFirstOrThrow();
        const changes = differences(before, values);
        await audit({ actor, action: 'change', entity: 'settings', entityId: 'panel', changes });
        return { settings, row_version: rowVersion };
      }),
  };
}
