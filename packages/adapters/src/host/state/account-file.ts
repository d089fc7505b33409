/**
 * Stores the accounts that may sign in in STATE_DIR/accounts.json, without their passwords. A panel that starts without its
 * database checks sessions against them (docs/safety.md#credentials).
 */
import { z } from 'zod';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { userRoleSchema } from '@proxpanel/contracts/roles';
import type { Account } from '@proxpanel/panel/ports';
import { openListFile, type ListFile } from './list-file.ts';

const entrySchema = z.object({
  username: z.string(),
  role: userRoleSchema,
  created_at_ms: z.number(),
  sessions_from_ms: z.number(),
});
type Entry = z.infer<typeof entrySchema>;

/** @throws Fault HOST_FAULT when the directory cannot be used, or a newer panel wrote the file. */
export async function openAccountFile(parts: {
  readonly stateDir: string;
  readonly log: LogPort;
}): Promise<ListFile<Account>> {
  const apart = { name: 'staff', has: ({ role }: Entry) => role === 'staff' };
  const file = await openListFile({ ...parts, name: 'accounts', entry: entrySchema, apart });
  return { found: file.found.map(accountOf), save: (accounts) => file.save(accounts.map(entryOf)) };
}

function accountOf({ username, role, created_at_ms: createdAtMs, sessions_from_ms: sessionsFromMs }: Entry): Account {
  return { username, role, createdAtMs, sessionsFromMs };
}

function entryOf({ username, role, createdAtMs, sessionsFromMs }: Account): Entry {
  return { username, role, created_at_ms: createdAtMs, sessions_from_ms: sessionsFromMs };
}
