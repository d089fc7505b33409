/** Routes with which an admin manages the cluster (docs/api.md). Each route runs one operation. */
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { listDeliveries } from '@proxpanel/cluster/notifications/ledger';
import { changeAddress } from '@proxpanel/cluster/membership/change-address';
import { changeSettings } from '@proxpanel/cluster/membership/change-settings';
import { disbandCluster } from '@proxpanel/cluster/membership/disband-cluster';
import { installUpdate } from '@proxpanel/cluster/peers/install-update';
import { joinCluster } from '@proxpanel/cluster/membership/join-cluster';
import { leaveCluster } from '@proxpanel/cluster/membership/leave-cluster';
import { listEvents } from '@proxpanel/cluster/heartbeat/list-events';
import { removeNode } from '@proxpanel/cluster/membership/remove-node';
import { renameNode } from '@proxpanel/cluster/membership/rename-node';
import { rotateSecret } from '@proxpanel/cluster/membership/rotation/rotate-secret';
import { setupMain } from '@proxpanel/cluster/membership/setup-main';
import { readFigures } from '@proxpanel/cluster/status/figures';
import type { StatusCache } from '@proxpanel/cluster/status/status-cache';
import { testConnection, testStepByStep } from '@proxpanel/cluster/membership/test-connection';
import { Fault } from '@proxpanel/contracts/fault';
import type { Register } from '../http/endpoints/call.ts';
import { RawReply, StreamReply } from '../http/endpoints/raw-reply.ts';
import { eventFile } from './event-file.ts';

export function registerClusterPeopleRoutes(register: Register, context: ClusterContext, status: StatusCache): void {
  // If the status is in the cache, send its bytes as they are: every open page polls this route.
  register('listDeliveries', () => Promise.resolve({ deliveries: listDeliveries(context) }));
  register('clusterStatus', async () => RawReply.writtenJson(status.atHand() ?? (await status.read())));
  register('setupMain', ({ body, user }) => status.after(() => setupMain(context, body, user.username)));
  register('testConnection', async ({ body }) => (await testConnection(context, body)).reply);
  register('connectionChecks', ({ body }) => {
    // nginx keeps a reply back until it is complete, unless this header is there.
    const headers = { 'X-Accel-Buffering': 'no', 'Cache-Control': 'no-store' };
    const chunks = linesOf(testStepByStep(context, body));
    return Promise.resolve(new StreamReply({ chunks, contentType: 'application/x-ndjson', headers }));
  });
  register('setupSecondary', ({ body }) => status.after(() => joinCluster(context, body)));
  register('leave', ({ body }) => status.after(() => leaveCluster(context, body.promote_database)));
  register('removeNode', ({ params, user }) =>
    status.after(() => removeNode(context, nodeIdOf(params.id), user.username)),
  );
  register('renameNode', async ({ params, body, user }) => {
    const change = { nodeId: nodeIdOf(params.id), name: body.display_name };
    await status.after(() => renameNode(context, change, user.username));
    return { ok: true as const };
  });
  register('changeAddress', async ({ body, user }) => {
    await status.after(() => changeAddress(context, body.address, user.username));
    return { ok: true as const };
  });
  register('disband', ({ user }) => status.after(() => disbandCluster(context, user.username)));
  register('changeSettings', async ({ body, user }) => ({
    settings: await status.after(() => changeSettings(context, body, user.username)),
  }));
  register('rotateSecret', async ({ user }) => {
    const { secret, fingerprint, sentence, said } = await status.after(() => rotateSecret(context, user.username));
    return { cluster_secret: secret, secret_fingerprint: fingerprint, sentence, said };
  });
  register('checkForUpdates', async () => ({ newest: await context.host.newestVersion() }));
  register('installUpdate', async ({ body }) => {
    await installUpdate(context, body.version);
    return { ok: true as const };
  });
  register('events', ({ query }) => listEvents(context, query));
  register('eventsAsCsv', ({ query }) => eventFile(context, query, 'csv'));
  register('eventsAsJson', ({ query }) => eventFile(context, query, 'json'));
  register('figures', () => Promise.resolve(readFigures(context)));
  register('nodeMetrics', async ({ params }) => {
    const nodeId = nodeIdOf(params.id);
    return { node_id: nodeId, points: await context.redis.readMetrics(nodeId) };
  });
}

/** Yields one line of JSON after each step, with all results so far. The last line contains the final result. */
async function* linesOf(steps: ReturnType<typeof testStepByStep>): AsyncGenerator<string> {
  for (;;) {
    const step = await steps.next();
    yield `${JSON.stringify(step.done === true ? step.value.reply : step.value)}\n`;
    if (step.done === true) return;
  }
}

function nodeIdOf(text: string): number {
  const id = Number(text);
  if (!Number.isSafeInteger(id) || id < 1) throw new Fault('NODE_UNKNOWN', 'There is no such node in this cluster.');
  return id;
}
