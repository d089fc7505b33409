/**
 * What TLS between the panels costs (docs/security.md#tls): the processor time of a heartbeat's connection, and how long a first copy
 * of Redis keeps a panel from its other work. Both panels are in this process.
 */
import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { RequestListener } from 'node:http';
import type { ClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { membershipOf, newSecret, peerOf, recordingLog, temporaryNodeFile } from '@proxpanel/cluster/testing/node-file';
import { report } from '@proxpanel/testbed/bench-report';
import { startRedis, type RedisServer } from '@proxpanel/testbed/redis-server';
import { openWorkspace } from '@proxpanel/testbed/workspace';
import { createClock } from '@proxpanel/adapters/host/clock';
import { startHttpServer } from '../../src/http/connections/server.ts';
import { createPanelTls } from '@proxpanel/adapters/peer/panel-tls';
import { createPeerHttp } from '@proxpanel/adapters/peer/peer-http';
import { createReplicaAnswer } from '@proxpanel/adapters/redis/answer-replica';
import { openAdapter, secondary, settled } from '@proxpanel/adapters/redis/testing/test-adapter';

const rounds = 5;
const callsPerRound = 200;
/** 20 000 values of 15 kB. */
const fill = `
  local part = {}
  for index = 1, 1000 do part[index] = tostring(math.random()) end
  local text = table.concat(part)
  for index = 1, 20000 do redis.call('SET', 'value' .. index, text .. index) end`;

const clock = createClock();
const secret = newSecret();

/** Every call needs a connection of its own, as a heartbeat does. */
const answer: RequestListener = (_request, response) => {
  response.setHeader('connection', 'close').end('{}');
};

async function panelOf(nodeId: number, tls: ClusterSettings['tls']) {
  const settings = { ...membershipOf().settings, tls };
  const peers = [peerOf(1), peerOf(2)];
  const { file } = await temporaryNodeFile(membershipOf({ secret, settings, peers, node_id: nodeId }));
  return createPanelTls({ nodeFile: file, clock, log: recordingLog() });
}

async function startMain(redisUrl: string) {
  const { readCertificate } = await panelOf(1, 'on');
  const members = { readCertificate, answerReplica: createReplicaAnswer(redisUrl) };
  const server = await startHttpServer(answer, { host: '127.0.0.1', port: 0, tls: null }, members);
  return { server, url: `http://127.0.0.1:${String(server.address.port)}` };
}

/** Returns the processor time of one call in each round (ms). */
async function measureCalls(apiUrl: string, tls: ClusterSettings['tls']): Promise<number[]> {
  const http = createPeerHttp(clock, await panelOf(2, tls));
  const call = () => http.request({ apiUrl, path: '/', method: 'GET', timeoutMs: 30_000, toMember: 'signed' });
  const samples: number[] = [];
  for (let round = 0; round <= rounds; round += 1) {
    const before = process.cpuUsage();
    for (let count = 0; count < callsPerRound; count += 1) await call();
    const { user, system } = process.cpuUsage(before);
    // The first round also loads the code.
    if (round > 0) samples.push((user + system) / 1_000 / callsPerRound);
  }
  await http.close();
  return samples;
}

async function measureCopy(mainRedis: RedisServer, otherRedis: RedisServer, panelUrl: string): Promise<void> {
  await using main = await openAdapter(mainRedis, {});
  const { tunnel } = await panelOf(2, 'on');
  await using other = await openAdapter(otherRedis, secondary, tunnel);
  await main.adapter.ensureReplicationUsers();
  await main.adapter.look();
  await mainRedis.command('EVAL', fill, '0');
  await mainRedis.command('SET', 'last', 'there');
  const delays = monitorEventLoopDelay({ resolution: 1 });
  delays.enable();
  const started = performance.now();
  await other.adapter.follow({ ...main.source, panelUrl });
  await settled(otherRedis, 'last', 'there');
  const copyMs = performance.now() - started;
  const longestMs = delays.max / 1e6;
  tunnel.close();
  const shown = { unit: 'ms', goal: '' };
  report({ ...shown, what: 'first copy of a Redis with 300 MB, by TLS', samples: [copyMs], isMet: () => true });
  report({
    what: 'longest wait of the panels meanwhile',
    unit: 'ms',
    samples: [longestMs],
    goal: 'under 250 ms',
    isMet: ({ median }) => median < 250,
  });
}

await using workspace = await openWorkspace();
const [mainRedis, otherRedis] = [
  await startRedis({ workspace, name: 'main' }),
  await startRedis({ workspace, name: 'other' }),
];
const { server, url } = await startMain(mainRedis.url());
const inClear = await measureCalls(url, 'off');
report({
  what: 'a call on a new connection by TLS, processor of both panels',
  unit: 'ms',
  goal: 'under 5 ms',
  samples: await measureCalls(url, 'on'),
  baseline: { what: 'without TLS', samples: inClear },
  isMet: ({ median }) => median < 5,
});
await measureCopy(mainRedis, otherRedis, url);
await server.stop(0);
await Promise.all([mainRedis.stop(), otherRedis.stop()]);
