/** Stores the hashes of API tokens in PostgreSQL (docs/api.md#api-tokens). */
import { sql } from 'kysely';
import type { TokenStore } from '@proxpanel/panel/ports';
import type { DatabasePool } from '../connections/pool.ts';
import { faultsOfConstraints, withAuditRow } from './audit.ts';
import { unlessTableMissing } from '../connections/before-migration.ts';

const isSuspended = sql<boolean>`owner IS NOT NULL AND NOT EXISTS (
  SELECT FROM users WHERE username = api_tokens.owner AND is_active AND role = 'admin')`;

/**
 * A removed token keeps its row, with its id as its name and no hash. After a failover, both servers may remove it. If both had
 * deleted the row, their list of lost rows would be incomplete.
 */
const isRemoved = sql<boolean>`name = id::text`;

export function createTokenStore(panel: DatabasePool): TokenStore {
  return {
    list: () =>
      panel.guard(() => {
        const query = panel.db.selectFrom('api_tokens').selectAll().select(isSuspended.as('is_suspended'));
        return unlessTableMissing(
          query
            .where((row) => row.not(isRemoved))
            .orderBy('name')
            .execute(),
          [],
        );
      }),
    insert: (row) =>
      withAuditRow(panel, async (db, audit) => {
        const duplicate = { name: `There is a token "${row.name}" already.` };
        await db.insertInto('api_tokens').values(row).execute().catch(faultsOfConstraints({ duplicate }));
        const changes = { name: row.name, scopes: row.scopes.join(', '), expires_at: row.expires_at };
        await audit({ actor: row.created_by, action: 'create', entity: 'api_token', entityId: row.id, changes });
      }),
    remove: (id, actor) =>
      withAuditRow(panel, async (db, audit) => {
        const token = db
          .selectFrom('api_tokens')
          .select('name')
          .where('id', '=', id)
          .where((row) => row.not(isRemoved));
        const changes = await token.forUpdate().executeTakeFirst();
        if (changes === undefined) return;
        await db.updateTable('api_tokens').set({ name: id, token_hash: '' }).where('id', '=', id).execute();
        await audit({ actor, action: 'remove', entity: 'api_token', entityId: id, changes });
      }),
  };
}
