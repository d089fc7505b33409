/** Stores in PostgreSQL which sessions began, and where (docs/panel.md#sessions). There is one write for each sign-in. */
import { signInSchema } from '@proxpanel/contracts/accounts/sessions';
import type { SignInStore } from '@proxpanel/panel/ports';
import type { DatabasePool } from '../connections/pool.ts';
import { unlessTableMissing } from '../connections/before-migration.ts';

/** Creates the store. It uses the panel's own PostgreSQL role. Faults: DATABASE_DOWN, READ_ONLY. */
export function createSignInStore(panel: DatabasePool): SignInStore {
  const { db } = panel;
  const now = () => new Date(panel.clock.nowMs()).toISOString();
  return {
    add: (signIns) =>
      panel.guard(async () => {
        if (signIns.length === 0) return;
        await db
          .insertInto('sign_ins')
          .values([...signIns])
          .onConflict((conflict) => conflict.column('jti').doNothing())
          .execute();
        await db.deleteFrom('sign_ins').where('expires_at', '<', now()).execute();
      }),
    newestOf: (username, limit) =>
      panel.guard(async () => {
        const rows = db
          .selectFrom('sign_ins')
          .selectAll()
          .where('username', '=', username)
          .where('expires_at', '>', now())
          .orderBy('expires_at', 'desc')
          .orderBy('jti')
          .limit(limit)
          .execute();
        return (await unlessTableMissing(rows, [])).map((row) => signInSchema.parse(row));
      }),
    known: (ids) =>
      panel.guard(async () => {
        const rows = db
          .selectFrom('sign_ins')
          .select('jti')
          .where('jti', 'in', [...ids])
          .execute();
        return new Set((await unlessTableMissing(rows, [])).map(({ jti }) => jti));
      }),
  };
}
