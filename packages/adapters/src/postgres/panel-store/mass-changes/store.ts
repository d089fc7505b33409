/** Implements `MassChangeStore`, with the panel's own role. The superuser only checks the journal and moves a sequence. */
import type { MassChangeStore } from '@proxpanel/panel/mass-change-ports';
import { refuseChanged } from '../../undelete/save-undeleted.ts';
import { readTimeZone } from '../business-calendar.ts';
import { conditions } from '../subscriber-queries.ts';
import { ownerIdOf } from '../subscribers.ts';
import { openBulk } from './bulk.ts';
import { listChanges, type Pools } from './find-changes.ts';
import { readChange } from './read-change.ts';
import { inMassTransaction } from './transaction.ts';
import { openUndo } from './undo.ts';

export function createMassChangeStore(pools: Pools): MassChangeStore {
  const { panel } = pools;
  return {
    findIds: (filters, owner, limit) =>
      panel.guard(async () => {
        const matching = await conditions(panel.db, filters, await ownerIdOf(panel.db, owner));
        const rows = await panel.db.selectFrom('subscribers').select('id').where(matching).limit(limit).execute();
        return rows.map(({ id }) => id);
      }),
    async inBulk(body, acting, work) {
      const timeZone = await readTimeZone(panel);
      return inMassTransaction(panel, acting, async (transaction) => {
        const ownerId = await ownerIdOf(transaction.db, acting.owner);
        return work(await openBulk(transaction, body, { ...acting, ownerId, timeZone }));
      });
    },
    list: (query) => listChanges(pools, query),
    async inUndo(id, acting, work) {
      const change = await readChange(pools, id);
      const timeZone = await readTimeZone(panel);
      return inMassTransaction(panel, acting, async (transaction) =>
        work(await openUndo(pools, transaction, change, { ...acting, timeZone })).catch(refuseChanged),
      );
    },
  };
}
