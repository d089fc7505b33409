/** Creates the user `admin` at the first start of a panel, so that somebody can sign in (docs/settings.md#environment). */
import { Fault } from '@proxpanel/contracts/fault';
import { createUser } from './create-user.ts';
import type { UserStore } from '../ports.ts';

export const FIRST_ADMIN = 'admin';

export interface FirstAdminDeps {
  readonly users: UserStore;
  /** The value of ADMIN_PASSWORD. null: `ensureFirstAdmin` creates a random password and shows it. */
  readonly adminPassword: string | null;
  /** Shows the random password to the person who starts the server. It must not get into the log. */
  readonly show: (username: string, password: string) => Promise<void>;
}

/**
 * Creates the first admin. Does nothing when there is already a user. Returns `not_writable` when this database takes no
 * writes now. For example, a secondary gets its users from main. Faults: DATABASE_DOWN; INVALID_REQUEST if ADMIN_PASSWORD is
 * too short.
 */
export async function ensureFirstAdmin(deps: FirstAdminDeps): Promise<'created' | 'exists' | 'not_writable'> {
  if ((await deps.users.count()) > 0) return 'exists';
  try {
    const { madePassword } = await createUser(deps, {
      username: FIRST_ADMIN,
      role: 'admin',
      password: deps.adminPassword,
    });
    if (madePassword !== null) await deps.show(FIRST_ADMIN, madePassword);
    return 'created';
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    if (error.code === 'READ_ONLY') return 'not_writable';
    // Another process has created the admin at the same time.
    if (error.code === 'DUPLICATE') return 'exists';
    throw error;
  }
}
