/** Routes that read the reject logs of FreeRADIUS (docs/radius.md#the-reject-log). */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import type { SearchRejectLog } from '@proxpanel/cluster/ports/radius-ports';
import { searchOwnRejectLog, searchRejectLogs } from '@proxpanel/cluster/radius/search-reject-logs';
import { idOfPath } from '@proxpanel/panel/ownership';
import type { SubscriberStore } from '@proxpanel/panel/ports';
import { createRejectLister } from '@proxpanel/panel/subscribers/list-rejects';
import type { Register } from '../http/endpoints/call.ts';

export function registerRejectRoutes(
  register: Register,
  context: ClusterContext,
  subscribers: SubscriberStore,
  searchLog: SearchRejectLog,
): void {
  const listRejects = createRejectLister({
    subscribers,
    searchLogs: (search) => searchRejectLogs(context, searchLog, search),
  });
  register('subscriberRejects', ({ user, params }) => listRejects(user, idOfPath(params.id, 'subscriber')));
  register('searchRejectLog', ({ body }) => searchOwnRejectLog(searchLog, body));
}
