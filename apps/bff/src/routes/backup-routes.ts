/** Routes that record a backup. */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { recordBackup, recordNightlyBackup } from '@proxpanel/cluster/state/record-backup';
import type { StatusCache } from '@proxpanel/cluster/status/status-cache';
import type { Register } from '../http/endpoints/call.ts';

export function registerBackupRoutes(register: Register, context: ClusterContext, status: StatusCache): void {
  register('backupDone', async ({ body, user }) => {
    await status.after(() => recordBackup(context, body, user.username));
    return { ok: true };
  });
  register('nightlyBackup', async ({ body, user }) => {
    await status.after(() => recordNightlyBackup(context, body, user.username));
    return { ok: true };
  });
}
