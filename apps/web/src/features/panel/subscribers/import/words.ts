import { t } from '@lingui/core/macro';
import type { ImportAction, ImportField } from '@proxpanel/contracts/panel/subscriber-import';

export const fieldLabels = (): Readonly<Record<ImportField, string>> => ({
  username: t`User name`,
  password: t`Password`,
  service_name: t`Service`,
  reseller_name: t`Reseller`,
  expires_at: t`Expires`,
  is_active: t`Active`,
  fixed_ip: t`Fixed IP address`,
  note: t`Note`,
});

export const actionLabels = (): Readonly<Record<ImportAction, string>> => ({
  added: t`New`,
  updated: t`Changed`,
  unchanged: t`Unchanged`,
  skipped: t`Skipped`,
});

export function columnLabel(heading: string, index: number): string {
  return heading === '' ? t`Column ${{ number: String(index + 1) }}` : heading;
}
