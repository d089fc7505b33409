/** Reads from a panel that has the rows of `storeBoundaryRows`. */
import { pathWith, type Endpoint } from '@proxpanel/contracts/api/endpoint';
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { ROW_PATHS } from './boundary-values.ts';

/** These need something that such a panel does not have: an image, a script, an operation, a failover. */
const NEEDS_MORE = /^\/api\/(uploads\/|cluster\/.*(:id|\.sh$))/;
/** The right reply for a subscriber with the latest possible expiry. */
const CANNOT_RENEW = /^\/api\/subscribers\/:id\/renewal: 400 .*would expire after the year 9999/;

/** Calls each GET route for people. Returns those that fail, or whose reply does not fit today's schema. */
export async function findFailingReads(panel: PanelClient): Promise<string[]> {
  const failures: string[] = [];
  for (const { method, access, path, reply } of Object.values<Endpoint>(endpoints)) {
    if (method !== 'GET' || access === 'server' || NEEDS_MORE.test(path)) continue;
    const { status, body } = await panel.get(pathWith(path, { id: 1, name: 'admin' }));
    const failure =
      status === 200 ? reply?.safeParse(body).error?.message : `${String(status)} ${JSON.stringify(body)}`;
    if (failure !== undefined) failures.push(`${path}: ${failure}`);
  }
  return failures.filter((failure) => !CANNOT_RENEW.test(failure));
}

/** Returns the reply for each path. */
export async function readRows(panel: PanelClient, paths = ROW_PATHS): Promise<Record<string, unknown>> {
  const replies: Record<string, unknown> = {};
  for (const path of paths) replies[path] = await panel.expectOk(panel.get(path));
  return replies;
}
