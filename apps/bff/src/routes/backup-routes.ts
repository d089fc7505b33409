/** Routes that record a backup. A secondary forwards them to main. */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { configuredRole } from '@proxpanel/cluster/state/membership';
import { recordBackup, recordNightlyBackup } from '@proxpanel/cluster/state/record-backup';
import type { StatusCache } from '@proxpanel/cluster/status/status-cache';
import type { Register } from '../http/endpoints/call.ts';
import { passedOn, type Forward } from '../http/forwarding/calls/forward-call.ts';

export function registerBackupRoutes(
  register: Register,
  context: ClusterContext,
  status: StatusCache,
  forward: Forward,
): void {
  register('backupDone', async (call) => {
    const { body, user } = call;
    if (configuredRole(context.nodeFile.get().membership) === 'secondary') {
      return forward({ ...passedOn(call), name: 'backupDone', method: 'POST', path: '/api/cluster/backup-done', body });
    }
    await status.after(() => recordBackup(context, body, user.username));
    return { ok: true };
  });
  register('nightlyBackup', async (call) => {
    const { body, user } = call;
    if (configuredRole(context.nodeFile.get().membership) === 'secondary') {
      return forward({
        ...passedOn(call),
        name: 'nightlyBackup',
        method: 'POST',
        path: '/api/cluster/nightly-backup',
        body,
      });
    }
    await status.after(() => recordNightlyBackup(context, body, user.username));
    return { ok: true };
  });
}
