/** Gives the role `staff` only while every member knows it. On any other member, such a person could not sign in. */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { UserRole } from '@proxpanel/contracts/roles';

export interface StaffRoleDeps {
  /** Returns the names of the members that do not know the role. */
  readonly membersWithoutStaff: () => Promise<string[]>;
}

/** @throws Fault NOT_AVAILABLE, DATABASE_DOWN. */
export async function requireKnownRole(deps: StaffRoleDeps, role: UserRole | undefined): Promise<void> {
  const [name] = role === 'staff' ? await deps.membersWithoutStaff() : [];
  if (name === undefined) return;
  const sentence = say('Update "{name}" first: its version does not know the role staff.', { name });
  throw new Fault('NOT_AVAILABLE', sentence, { field: 'role' });
}
