/** Converts between an account's role and the columns that hold it. `migrations/staff-role.ts` says why they differ for staff. */
import type { StoredUser } from '@proxpanel/panel/ports';
import type { UserRole } from '@proxpanel/contracts/roles';

type Standing = Pick<StoredUser, 'role' | 'isActive'>;

export interface RoleColumns {
  readonly role: Exclude<UserRole, 'staff'>;
  readonly is_active: boolean;
  /** null: not staff. */
  readonly staff_state: 'active' | 'disabled' | null;
}

export function standingOf({ role, is_active: isActive, staff_state: state }: RoleColumns): Standing {
  return state === null ? { role, isActive } : { role: 'staff', isActive: state === 'active' };
}

export function roleColumnsOf({ role, isActive }: Standing): RoleColumns {
  if (role !== 'staff') return { role, is_active: isActive, staff_state: null };
  return { role: 'viewer', is_active: false, staff_state: isActive ? 'active' : 'disabled' };
}
