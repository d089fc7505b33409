/** Converts between an account's role and the columns that hold it. `migrations/staff-role.ts` says why they differ for staff. */
import type { StoredUser } from '@proxpanel/panel/ports';
import type { UserRole } from '@proxpanel/contracts/roles';

type Standing = Pick<StoredUser, 'role' | 'isActive'>;

export interface RoleColumns {
  readonly role: Exclude<UserRole, 'staff'>;
  readonly is_active: boolean;
  /** null: not staff. Missing until a new main has migrated its tables. */
  readonly staff_state?: 'active' | 'disabled' | null;
}

export function standingOf({ role, is_active: isActive, staff_state: state = null }: RoleColumns): Standing {
  return state === null ? { role, isActive } : { role: 'staff', isActive: state === 'active' };
}

/** @param was null: the account is new. */
export function roleColumnsOf(
  was: Standing | null,
  { role, isActive }: Standing,
): Pick<RoleColumns, 'role'> & Partial<RoleColumns> {
  if (role !== 'staff') return { role, is_active: isActive, ...(was?.role === 'staff' ? { staff_state: null } : {}) };
  // Naming `is_active` without a new `staff_state` would switch the account by the trigger.
  if (was?.role === 'staff' && was.isActive === isActive) return { role: 'viewer' };
  return { role: 'viewer', is_active: false, staff_state: isActive ? 'active' : 'disabled' };
}
