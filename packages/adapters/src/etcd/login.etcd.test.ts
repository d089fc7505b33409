/** Tests logins at a real etcd that is slow (docs/safety.md#arbiter-login). */
import { startEtcd, type EtcdServer } from '@proxpanel/testbed/etcd-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { expect, onTestFinished, test } from 'vitest';
import { createLoneClient } from './etcd-client.ts';
import { createEtcdHttp, type EtcdHttp } from './etcd-http.ts';
import { readCluster } from './lease-calls.ts';
import { CLUSTER_ID } from './testing/test-arbiter.ts';

/** Creates a client, and counts its logins. */
function aClient({ url, username, password }: EtcdServer, timeoutMs: number) {
  const real = createEtcdHttp(null);
  onTestFinished(() => real.close());
  const logins = { running: 0, maxRunning: 0 };
  const post: EtcdHttp['post'] = (request) => {
    if (request.path !== '/v3/auth/authenticate') return real.post(request);
    logins.running += 1;
    logins.maxRunning = Math.max(logins.maxRunning, logins.running);
    return real.post(request).finally(() => (logins.running -= 1));
  };
  const client = createLoneClient(
    { access: { urls: [url], username, password }, http: { ...real, post }, timeoutMs },
    () => performance.now(),
  );
  const readAtOnce = () => Promise.all([1, 2, 3].map(() => readCluster(client, CLUSTER_ID)));
  return { logins, untilItReads: () => waitFor(readAtOnce, { describe: 'three reads', intervalMs: 100 }) };
}

test('logins that outlast the time limit of a call succeed and never overlap, also after a restart of etcd', async () => {
  await using etcd = await startEtcd({ authentication: true, bcryptCost: 13 });
  const { logins, untilItReads } = aClient(etcd, 250);
  await untilItReads();
  await etcd.restart();
  await untilItReads();
  expect(logins.maxRunning).toBe(1);
});
