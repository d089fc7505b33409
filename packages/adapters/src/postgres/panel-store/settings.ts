/** The panel's own settings. */
import { Fault } from '@proxpanel/contracts/fault';
import type { SettingsStore } from '@proxpanel/panel/ports';
import { withAuditRow, withPatientAuditRow, differences, requireSameVersion } from './audit.ts';
import { relabel, requireOwnCurrencies } from './currency.ts';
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
    update: ({ row_version: seen, relabel: isRelabelling = false, ...values }, actor) =>
      (isRelabelling ? withPatientAuditRow : withAuditRow)(panel, async (change, audit) => {
        const before = await change.selectFrom('panel_settings').select(SETTINGS).forUpdate().executeTakeFirstOrThrow();
        requireSameVersion('the settings', seen, before.row_version);
        const { currency = before.currency } = values;
        const isNewCurrency = currency !== before.currency;
        if (isNewCurrency) await requireOwnCurrencies(change);
        if (isRelabelling && !isNewCurrency) {
          throw new Fault('INVALID_REQUEST', 'To relabel, name the right currency.', { field: 'currency' });
        }
        const relabelled = isRelabelling ? await relabel(change, before.currency, currency) : {};
        const { row_version: rowVersion, ...settings } = await change
          .updateTable('panel_settings')
          .set({ ...values, row_version: seen + 1 })
          .returning(SETTINGS)
          .executeTakeFirstOrThrow();
        const changes = { ...differences(before, values), ...relabelled };
        await audit({ actor, action: 'change', entity: 'settings', entityId: 'panel', changes });
        return { settings, row_version: rowVersion };
      }),
  };
}
