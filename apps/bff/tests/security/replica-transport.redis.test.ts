/** Redis follows main through the TLS between the panels, and back, with real servers (docs/security.md#tls). */
import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { membershipOf, newSecret, peerOf, recordingLog, temporaryNodeFile } from '@proxpanel/cluster/testing/node-file';
import { startRedis } from '@proxpanel/testbed/redis-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openWorkspace } from '@proxpanel/testbed/workspace';
import { createClock } from '@proxpanel/adapters/host/clock';
import { startHttpServer } from '../../src/http/connections/server.ts';
import { joinStreams } from '@proxpanel/adapters/join-streams';
import { createPanelTls } from '@proxpanel/adapters/peer/panel-tls';
import { createReplicaAnswer } from '@proxpanel/adapters/redis/answer-replica';
import { openAdapter, secondary, settled } from '@proxpanel/adapters/redis/testing/test-adapter';

const secret = newSecret();

async function tlsOf(nodeId: number) {
  const settings = { ...membershipOf().settings, tls: 'on' as ClusterSettings['tls'] };
  const { file } = await temporaryNodeFile(
    membershipOf({ secret, settings, node_id: nodeId, peers: [peerOf(1), peerOf(2)] }),
  );
  const panelTls = createPanelTls({ nodeFile: file, clock: createClock(), log: recordingLog() });
  onTestFinished(() => panelTls.close());
  return panelTls;
}

test('off, on and off again: the same data stay, nothing is copied anew, and the page names main', async () => {
  await using workspace = await openWorkspace();
  const mainRedis = await startRedis({ workspace, name: 'main' });
  const otherRedis = await startRedis({ workspace, name: 'secondary' });
  await using main = await openAdapter(mainRedis, {});
  const { tunnel } = await tlsOf(2);
  await using other = await openAdapter(otherRedis, secondary, tunnel);
  const { readCertificate } = await tlsOf(1);
  const members = { readCertificate, answerReplica: createReplicaAnswer(mainRedis.url()) };
  const panel = await startHttpServer(() => undefined, { host: '127.0.0.1', port: 0, tls: null }, members);
  const panelUrl = `http://127.0.0.1:${String(panel.address.port)}`;
  await main.adapter.ensureReplicationUsers();
  await main.adapter.look();

  const copies = async () => /sync_full:\d+/.exec(String(await mainRedis.command('INFO', 'stats')))?.[0];
  const follows = `${mainRedis.host}:${String(mainRedis.port)}`;
  const [directly, byTls] = [main.source, { ...main.source, panelUrl }];
  await mainRedis.command('SET', 'first', 'kept');
  await other.adapter.follow(directly);
  await settled(otherRedis, 'first', 'kept');
  for (const [index, source] of [byTls, byTls, directly, byTls].entries()) {
    await other.adapter.follow(source);
    await mainRedis.command('SET', 'next', String(index));
    await settled(otherRedis, 'next', String(index));
    expect(await other.adapter.look()).toMatchObject({ state: 'replica', linkUp: true, follows });
    const info = String(await otherRedis.command('INFO', 'replication'));
    const isDirect = info.includes(`master_port:${String(mainRedis.port)}`);
    expect(isDirect).toBe(source.panelUrl === null);
  }
  expect(await otherRedis.command('GET', 'first')).toBe('kept');
  expect(await copies()).toBe('sync_full:1');

  // Its link does not delay the end of main's panel, and Redis finds the way again.
  const before = performance.now();
  await panel.stop(20_000);
  expect(performance.now() - before).toBeLessThan(10_000);
  await startAgain(panel.address.port, members);
  await mainRedis.command('SET', 'next', 'after');
  await settled(otherRedis, 'next', 'after');
  expect(await copies()).toBe('sync_full:1');
});

async function startAgain(port: number, members: Parameters<typeof startHttpServer>[2]): Promise<void> {
  const panel = await startHttpServer(() => undefined, { host: '127.0.0.1', port, tls: null }, members);
  onTestFinished(() => panel.stop(0));
}

test('an impostor at the address of main gets no login, and Redis goes on as it was', async () => {
  await using workspace = await openWorkspace();
  const mainRedis = await startRedis({ workspace, name: 'main' });
  const otherRedis = await startRedis({ workspace, name: 'secondary' });
  await using main = await openAdapter(mainRedis, {});
  const { tunnel } = await tlsOf(2);
  await using other = await openAdapter(otherRedis, secondary, tunnel);
  await main.adapter.ensureReplicationUsers();
  await main.adapter.look();
  await other.adapter.follow(main.source);
  // It speaks no TLS of the cluster, because it is in none.
  const impostor = await startHttpServer(() => undefined, { host: '127.0.0.1', port: 0, tls: null });
  onTestFinished(() => impostor.stop(0));
  const panelUrl = `http://127.0.0.1:${String(impostor.address.port)}`;
  await expect(other.adapter.follow({ ...main.source, panelUrl })).rejects.toMatchObject({
    code: 'MAIN_UNREACHABLE',
    message: expect.stringContaining('cannot be reached by TLS'),
  });
  await mainRedis.command('SET', 'still', 'here');
  await settled(otherRedis, 'still', 'here');
});

test('a Redis that does not reach its panel follows main directly, and the page gets the reason', async () => {
  await using workspace = await openWorkspace();
  const mainRedis = await startRedis({ workspace, name: 'main' });
  const otherRedis = await startRedis({ workspace, name: 'secondary' });
  await using main = await openAdapter(mainRedis, {});
  // The panel reaches the port, so it sees main's data there. Redis, in a container of its own, does not.
  const isPanel = { now: true };
  const port = createServer((caller) => {
    if (isPanel.now) joinStreams(caller, connect(mainRedis.port, mainRedis.host));
    else caller.destroy();
    isPanel.now = false;
  });
  port.listen(0, '127.0.0.1');
  await once(port, 'listening');
  onTestFinished(() => void port.close());
  const tunnel = {
    portTowards: () => Promise.resolve((port.address() as AddressInfo).port),
    silentForMs: () => 60_000,
    fault: () => null,
    close: () => undefined,
  };
  await using other = await openAdapter(otherRedis, secondary, tunnel);
  await main.adapter.ensureReplicationUsers();
  await main.adapter.look();
  const byTls = { ...main.source, panelUrl: 'http://127.0.0.1:1' };
  for (let times = 0; times < 2; times += 1) {
    await expect(other.adapter.follow(byTls)).rejects.toMatchObject({
      code: 'NOT_AVAILABLE',
      message: 'Redis does not reach this panel at 127.0.0.1, so it follows main without TLS.',
    });
  }
  await mainRedis.command('SET', 'still', 'here');
  await settled(otherRedis, 'still', 'here');
});

test('a Redis that has reached its panel stays with TLS when it is silent for a while, as after a restart', async () => {
  await using workspace = await openWorkspace();
  const mainRedis = await startRedis({ workspace, name: 'main' });
  const otherRedis = await startRedis({ workspace, name: 'secondary' });
  await mainRedis.command('CONFIG', 'SET', 'repl-diskless-sync-delay', '0');
  await using main = await openAdapter(mainRedis, {});
  const { tunnel } = await tlsOf(2);
  let silentMs = 0;
  await using other = await openAdapter(otherRedis, secondary, { ...tunnel, silentForMs: () => silentMs });
  const { readCertificate } = await tlsOf(1);
  const members = { readCertificate, answerReplica: createReplicaAnswer(mainRedis.url()) };
  const panel = await startHttpServer(() => undefined, { host: '127.0.0.1', port: 0, tls: null }, members);
  const byTls = { ...main.source, panelUrl: `http://127.0.0.1:${String(panel.address.port)}` };
  const isLinked = async () => (await other.adapter.look()).linkUp;
  await main.adapter.ensureReplicationUsers();
  await main.adapter.look();
  await other.adapter.follow(byTls);
  await waitFor(isLinked, { describe: 'the link' });
  await other.adapter.follow(byTls);

  await panel.stop(0);
  await waitFor(isLinked, { describe: 'the link to end', until: (isUp) => isUp === false });
  silentMs = 60_000;
  await other.adapter.follow(byTls);
  expect(await otherRedis.command('INFO', 'replication')).not.toContain(`master_port:${String(mainRedis.port)}`);
});
