/** Routes for bulk actions and undo (docs/mass-changes.md#api). */
import { withStoredReply } from '@proxpanel/panel/keyed-writes';
import { findIdsForBulk, runBulkAction } from '@proxpanel/panel/mass-changes/bulk-action';
import type { LargeWork } from '@proxpanel/panel/mass-changes/large-work';
import { undoChange, type UndoDeps } from '@proxpanel/panel/mass-changes/undo-change';
import type { Register } from '../http/endpoints/call.ts';

export function registerMassChangeRoutes(register: Register, deps: UndoDeps & { readonly largeWork: LargeWork }): void {
  const { largeWork } = deps;
  register('listSubscriberIds', async ({ user, query }) => ({ ids: await findIdsForBulk(deps, user, query) }));
  register('bulkAction', ({ user, body }) =>
    largeWork.run(user.username, (onProgress) => runBulkAction(deps, user, body, onProgress)),
  );
  register('massProgress', ({ user }) => Promise.resolve({ running: largeWork.progressOf(user.username) }));
  register('listMassChanges', ({ user, query }) => largeWork.run(user.username, () => deps.massChanges.list(query)));
  register('undoMassChange', ({ user: { username: actor }, params, body }) =>
    largeWork.run(actor, (onProgress) => {
      // The undo first reads the whole journal, and is running meanwhile.
      onProgress({ done: 0, total: 0 });
      // A list of lost rows has the stored reply in each row, and leaves out a key whose reply is long.
      return withStoredReply(
        () => undoChange(deps, { ...body, id: params.id, actor, onProgress }),
        ({ counts }) => ({ counts, left: [], renewals: [], examples: [] }),
      );
    }),
  );
}
