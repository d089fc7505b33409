/**
 * Stores revoked sessions in PostgreSQL (docs/panel.md#sessions). So no revoked session becomes valid again if Redis loses
 * its data. Retention deletes the expired rows (docs/safety.md#retention).
 */
import type { RevocationStore } from '@proxpanel/panel/ports';
import type { DatabasePool } from '../connections/pool.ts';

/** Creates the store. It uses the panel's own PostgreSQL role. Faults: DATABASE_DOWN, READ_ONLY. */
export function createRevocationStore(panel: DatabasePool): RevocationStore {
  const { db } = panel;
  const now = () => new Date(panel.clock.nowMs()).toISOString();
  return {
    add: (revoked) =>
      panel.guard(async () => {
        if (revoked.length === 0) return;
        await db
          .insertInto('revoked_tokens')
          .values(revoked.map(({ jti, endsAtMs }) => ({ jti, expires_at: new Date(endsAtMs) })))
          .onConflict((conflict) => conflict.column('jti').doNothing())
          .execute();
      }),
    list: () =>
      panel.guard(async () => {
        const rows = await db
          .selectFrom('revoked_tokens')
          .select(['jti', 'expires_at'])
          .where('expires_at', '>', now())
          .execute();
        return rows.map(({ jti, expires_at: end }) => ({ jti, endsAtMs: new Date(end).getTime() }));
      }),
  };
}
