/** Tests that no join stops main's writes when a real etcd is away (docs/safety.md#newcomers). */
import { expect, onTestFinished, test } from 'vitest';
import type { SetupSecondaryReply, TestConnectionReply } from '@proxpanel/contracts/cluster/membership';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { ACKNOWLEDGED } from '@proxpanel/testbed/ha/generate-writes';
import { startWriters } from '@proxpanel/testbed/ha/writers';
import { throughPanel } from '@proxpanel/testbed/ha/write-targets';
import { configureMain, renewClusterSecret, waitForStreaming } from '@proxpanel/testbed/join-servers';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { cli } from '../support/command-line.ts';
import { failHalfWay } from '../support/failed-join.ts';
import { expectRefusal, readNodeFile, waitForStatus } from '../support/panel-status.ts';
import { runScript } from '../support/scripts.ts';

test(
  'safety.md#newcomers: main writes on if the arbiter is away before a join, after half of one, or during the clone',
  { tags: 'long', timeout: 240_000 },
  async () => {
    const testbed = await createTestbed();
    onTestFinished(() => testbed.dispose());
    const arbiter = await testbed.addArbiter();
    // An arbiter counts as lost after 10 s, when this lease has ended.
    const environment = { ...arbiter.environment, LEASE_TTL_MS: '8000' };
    const [main, other] = await Promise.all([
      testbed.addServer('main', { environment }),
      testbed.addServer('other', { environment }),
    ]);
    const { clusterSecret } = await configureMain(main, main.name);
    const panel = await main.panel().signIn();
    await waitForStatus(panel, 'main to take writes', ({ writes }) => writes.allowed);
    const writer = startWriters({ targets: [throughPanel('main', panel)], prefix: 'row' });
    onTestFinished(() => writer.stop());
    const body = { main_address: main.url, cluster_secret: clusterSecret };
    let othersPanel = await other.panel().signIn();
    const join = () =>
      othersPanel.post<{ slot_name: string; script_path: string }>('/api/cluster/setup-secondary', {
        ...body,
        display_name: other.name,
      });
    const untilLost = (times: number) =>
      waitForStatus(
        panel,
        'the arbiter to count as lost',
        ({ events }) => events.filter(({ type }) => type === 'arbiter_lost').length >= times,
      );
    const startArbiter = async (): Promise<void> => {
      await arbiter.start();
      await waitForStatus(panel, 'the arbiter to answer', (status) => status.arbiter?.state === 'ok');
    };

    await arbiter.stop();
    const { checks } = await othersPanel.expectOk(
      othersPanel.post<TestConnectionReply>('/api/cluster/test-connection', body),
    );
    expect(checks.filter(({ ok }) => !ok)).toMatchObject([
      { name: 'main_role', detail: expect.stringContaining('arbiter') as string },
    ]);
    expectRefusal(await join(), 'ARBITER_AWAY', 'no server can join');
    expect(await main.postgres.query('SELECT FROM cluster_nodes')).toHaveLength(1);
    await untilLost(1);

    await startArbiter();
    await failHalfWay(main, other, join);
    await arbiter.stop();
    await untilLost(2);

    await Promise.all([startArbiter(), other.bff.start()]);
    othersPanel = await other.panel().signIn();
    const joined = await othersPanel.expectOk(join());
    await arbiter.stop();
    expect((await other.run(['bash', joined.script_path], { timeoutMs: 120_000 })).exitCode).toBe(0);
    await waitForStreaming(main, joined.slot_name);
    await untilLost(3);

    await startArbiter();
    const { cluster_id: clusterId = '', node_id: nodeId } = readNodeFile(other).membership ?? {};
    const key = Buffer.from(`/proxpanel/${clusterId}/members/${String(nodeId)}`).toString('base64');
    const isListed = async (): Promise<boolean> =>
      'kvs' in ((await arbiter.client.call('/v3/kv/range', { key })) as object);
    await waitFor(isListed, { describe: 'the arbiter to list the new member' });
    await writer.stop();
    expect(Object.keys(writer.outcomes)).toEqual([ACKNOWLEDGED]);
  },
);

test("a server that joins without the arbiter's login is told so, and nobody calls failover armed", async () => {
  const testbed = await createTestbed({ timers: 'long' });
  onTestFinished(() => testbed.dispose());
  const { environment, url } = await testbed.addArbiter();
  const [main, other] = await Promise.all([testbed.addServer('main', { environment }), testbed.addServer('other')]);
  await configureMain(main, main.name);
  const [panel, othersPanel] = await Promise.all([main.panel().signIn(), other.panel().signIn()]);
  // The clone must work at once, although PostgreSQL's certificate is still that of the old secret.
  const clusterSecret = await renewClusterSecret(main);
  const reply = await othersPanel.expectOk(
    othersPanel.post<SetupSecondaryReply>('/api/cluster/setup-secondary', {
      main_address: main.url,
      cluster_secret: clusterSecret,
      display_name: other.name,
    }),
  );
  expect(reply.missing_arbiter_host).toBe(new URL(url).hostname);
  expect(await runScript(other, reply.script_path)).toMatchObject({ exitCode: 0 });
  const isMissing = ({ failover }: ClusterStatus): boolean =>
    failover?.blockers.some(({ code }) => code === 'arbiter_missing') === true;
  await waitForStatus(panel, 'main to miss the login', (status) => {
    expect(status.failover?.armed).toBe(false);
    return isMissing(status);
  });
  await waitForStatus(await other.panel().signIn(), 'the secondary to miss it', isMissing);
  expect((await cli(other, 'join', main.url)).stdout).toContain('until this server has its own login there');
});
