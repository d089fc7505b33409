/** Routes for the checklist after a failover (docs/failover.md#after-a-failover). */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { namePanel } from '@proxpanel/cluster/checklist/update-checklist';
import { readChecklist } from '@proxpanel/cluster/checklist/change-checklist';
import { settleLines } from '@proxpanel/cluster/checklist/settle-lines';
import type { StatusCache } from '@proxpanel/cluster/status/status-cache';
import type { Register } from '../http/endpoints/call.ts';

export function registerChecklistRoutes(register: Register, context: ClusterContext, status: StatusCache): void {
  register('checklist', ({ params }) => readChecklist(context, params.id));
  register('settleLines', ({ params, body, user }) =>
    status.after(() => settleLines(context, params.id, body, user.username)),
  );
  register('namePanel', ({ params, body }) => status.after(() => namePanel(context, params.id, body.name)));
}
