/** Implements `StaffAccounts`, in the transaction that adds a row of a list. */
import { sql } from 'kysely';
import type { StaffAccounts } from '@proxpanel/cluster/ports/lost-row-ports';
import type { RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import type { StoredSecondFactor } from '@proxpanel/panel/ports';
import { idOfCredentials, idOfUsedCode, type Credentials } from '@proxpanel/panel/revocation-ids';
import type { Changing } from './audit.ts';
import { endSessions, hasRevoked, revokeCredentials } from './end-sessions.ts';
import { lockAdmins } from './last-admin.ts';
import { nameInAnyCase } from './users.ts';

const ROWS_AT_ONCE = 5_000;
const CREDENTIALS = ['username', 'created_at', 'sessions_valid_from'] as const;

function credentialsOf(row: Partial<Pick<RowValues, (typeof CREDENTIALS)[number]>>): Credentials {
  const { username, created_at: createdAt, sessions_valid_from: from } = row;
  return {
    username: username ?? '',
    createdAtMs: Date.parse(createdAt ?? ''),
    sessionsFromMs: from == null ? 0 : Date.parse(from),
  };
}

export function accountsIn(db: Changing, now: () => number): StaffAccounts {
  return {
    lockAdmins: async () => (await lockAdmins(db)).map(String),
    nameInAnyCase: (name) => nameInAnyCase(db, name),
    async isOutdated(version, revocations) {
      const id = idOfCredentials(credentialsOf(version));
      return revocations.some(({ jti }) => jti === id) || hasRevoked(db, id);
    },
    async revoke(rows) {
      const accounts = await db.selectFrom('users').select(CREDENTIALS).execute();
      const present = new Set(accounts.map((account) => idOfCredentials(credentialsOf(account))));
      const due = rows.filter(({ jti }) => !present.has(jti ?? ''));
      for (let start = 0; start < due.length; start += ROWS_AT_ONCE) {
        await sql`INSERT INTO revoked_tokens (jti, expires_at)
          SELECT jti, expires_at FROM jsonb_populate_recordset(NULL::revoked_tokens, ${JSON.stringify(due.slice(start, start + ROWS_AT_ONCE))})
           WHERE expires_at > now() ON CONFLICT DO NOTHING`.execute(db);
      }
    },
    async endSessions(id, old, password) {
      const [nowMs, olds] = [now(), credentialsOf(old)];
      const account = await db.selectFrom('users').selectAll().where('id', '=', Number(id)).executeTakeFirst();
      if (account !== undefined) {
        const before = credentialsOf(account);
        const how = { nowMs, setsPassword: password === 'arrived', aboveMs: olds.sessionsFromMs };
        const ended = await endSessions(db, before, how);
        if (password === 'unknown') await revokeCredentials(db, credentialsOf({ ...account, ...ended }), nowMs);
        await db
          .updateTable('users')
          .set({ ...ended, row_version: account.row_version + 1 })
          .where('id', '=', account.id)
          .execute();
        if (before.username !== olds.username) await dropUsedCodes(db, account.id, olds.username);
      }
      // Last, because main's value may be the same one, which would then look outdated.
      await revokeCredentials(db, olds, nowMs);
    },
  };
}

/** A used code is revoked under its account's name, so it would work again under another name. */
async function dropUsedCodes(db: Changing, id: number, formerName: string): Promise<void> {
  const { factor } = await db
    .selectFrom('users')
    .select(sql<StoredSecondFactor | null>`second_factor`.as('factor'))
    .where('id', '=', id)
    .executeTakeFirstOrThrow();
  if (factor === null) return;
  const unused: string[] = [];
  for (const hash of factor.recovery_hashes)
    if (!(await hasRevoked(db, idOfUsedCode(formerName, hash)))) unused.push(hash);
  await db
    .updateTable('users')
    .set({ second_factor: JSON.stringify({ ...factor, recovery_hashes: unused }) })
    .where('id', '=', id)
    .execute();
}
