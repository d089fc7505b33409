/** The roles of people in words (docs/panel.md#people). */
import { t } from '@lingui/core/macro';
import type { UserRole } from '@proxpanel/contracts/roles';

export function userRoleText(role: UserRole): string {
  const words: Record<UserRole, string> = {
    admin: t`admin`,
    staff: t`staff`,
    viewer: t`viewer`,
    reseller: t`reseller`,
  };
  return words[role];
}
