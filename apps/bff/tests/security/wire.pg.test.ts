/** Listens on every connection between two servers, with TLS off and on (docs/security.md#tls). */
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { makePanelCertificate } from '@proxpanel/cluster/ports/shared/certificates/cluster-certificates';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { IN_CLEAR, makePair } from '@proxpanel/testbed/pair';
import { membershipIn } from '../support/removed-members.ts';
import {
  expectRefusal,
  readNodeFile,
  subscribersOf,
  waitForNewHeartbeat,
  waitForStatus,
} from '../support/panel-status.ts';
import { runScript } from '../support/scripts.ts';
import { startWireTap, type WireTap } from '../support/wire-tap.ts';

/** Short, because the tests wait for heartbeats. */
const timers = { HEARTBEAT_INTERVAL_MS: '1000', PROBE_INTERVAL_MS: '1000' };

let testbed: Testbed;
let taps: WireTap[];
let main: TestServer;
let other: TestServer;
let mainPanel: PanelClient;
let otherPanel: PanelClient;

beforeAll(async () => {
  taps = await Promise.all([startWireTap(), startWireTap(), startWireTap(), startWireTap()]);
  const [mainApi, otherApi, postgres, redis] = taps as [WireTap, WireTap, WireTap, WireTap];
  const ports = { NODE_POSTGRES_PORT: String(postgres.port), NODE_REDIS_PORT: String(redis.port) };
  const pair = await makePair({
    timers: 'long',
    environment: { ...timers, ...IN_CLEAR },
    // The taps use this address.
    address: '127.0.0.1',
    one: { environment: { ...ports, NODE_API_URL: mainApi.url } },
    other: { environment: { NODE_API_URL: otherApi.url } },
    beforeJoin: (first, second) => {
      mainApi.targetPort = first.ports.bff;
      otherApi.targetPort = second.ports.bff;
      postgres.targetPort = first.ports.postgres;
      redis.targetPort = first.ports.redis;
    },
  });
  ({ testbed, one: main, other, onePanel: mainPanel, otherPanel } = pair);
}, 300_000);

afterAll(async () => {
  await testbed.dispose();
  for (const tap of taps) await tap[Symbol.asyncDispose]();
});

/** Lets secrets of each kind cross between the servers, and returns those that the taps have heard. */
async function hear(): Promise<string[]> {
  // With new connections, also the logins cross.
  for (const tap of taps) tap.restart();
  const [row, value] = [`row-${randomUUID()}`, `value-${randomUUID()}`];
  await mainPanel.expectOk(mainPanel.post('/api/subscribers', { username: row }));
  await main.redis.command('SET', 'heard', value);
  // An admin changes a setting on the secondary's page. Its panel forwards that to main, with the admin's session.
  await otherPanel.expectOk(otherPanel.patch('/api/cluster/settings', { heartbeat_interval_ms: 1_000 }));
  await waitFor(() => subscribersOf(other), { describe: 'the row to arrive', until: (names) => names.includes(row) });
  await waitFor(() => other.redis.command('GET', 'heard'), {
    describe: 'the value to arrive',
    until: (arrived) => arrived === value,
  });
  await waitForNewHeartbeat(main, other);
  const secrets = {
    'a row': row,
    "an admin's session": otherPanel.token ?? '',
    'a name in a heartbeat': 'subscriber_count',
    'a value in Redis': value,
    "Redis' password": membershipIn(readNodeFile(other)).redis_replication.password,
  };
  const text = taps.map((tap) => tap.text()).join('\n');
  return Object.entries(secrets).flatMap(([name, secret]) => (text.includes(secret) ? [name] : []));
}

test('without TLS, whoever listens between the servers hears all this', async () => {
  expect(await hear()).toEqual([
    'a row',
    "an admin's session",
    'a name in a heartbeat',
    'a value in Redis',
    "Redis' password",
  ]);
});

test('without TLS, a secondary refuses a removal, because its reply would carry the new secret', async () => {
  const { node_id: nodeId } = membershipIn(readNodeFile(other));
  expectRefusal(await otherPanel.delete(`/api/cluster/nodes/${String(nodeId)}`), 'NOT_MAIN', 'in clear', 'DC1 Primary');
});

test('with TLS, nobody hears anything of it', async () => {
  await mainPanel.expectOk(mainPanel.patch('/api/cluster/settings', { tls: 'on' }));
  // On a busy machine, the first handshake may take too long. Then the calls go in clear until the next one.
  const isOn = ({ cluster, notices }: ClusterStatus): boolean =>
    cluster?.settings.tls === 'on' && notices.every(({ code }) => code !== 'tls_calls');
  await Promise.all([mainPanel, otherPanel].map((panel) => waitForStatus(panel, 'TLS to be on', isOn)));
  expect(await hear()).toEqual([]);
});

test('an impostor who answers in the place of main gets no session and nothing of Redis', async () => {
  const [mainApi] = taps as [WireTap];
  mainApi.pretend(await makePanelCertificate('b'.repeat(64), 1));
  mainApi.restart();
  const before = mainApi.refusals;
  await waitFor(() => mainApi.refusals, {
    describe: "the panel and Redis to refuse the impostor's certificate",
    until: (refusals) => refusals > before + 2,
  });
  const change = () => otherPanel.patch('/api/cluster/settings', { heartbeat_interval_ms: 1_000 });
  expectRefusal(await change(), 'NOT_MAIN', 'there is no certificate of this cluster');
  await main.redis.command('SET', 'heard', 'after the impostor');
  // The servers' own calls go on, because a role change must not need TLS.
  const text = await waitFor(() => mainApi.text(), {
    describe: 'a heartbeat',
    until: (heard) => heard.includes('POST /api/cluster/heartbeat'),
  });
  expect(text).not.toContain(otherPanel.token);
  expect(text).not.toContain(membershipIn(readNodeFile(other)).redis_replication.password);
  mainApi.pretend(null);
  await otherPanel.expectOk(change());
  await waitFor(() => other.redis.command('GET', 'heard'), {
    describe: 'Redis to follow main again',
    until: (arrived) => arrived === 'after the impostor',
  });
});

test('with TLS, nobody hears a row, a value or a password in the join of another server', async () => {
  const [mainApi] = taps as [WireTap];
  const [row, value] = [`row-${randomUUID()}`, `value-${randomUUID()}`];
  await mainPanel.expectOk(mainPanel.post('/api/subscribers', { username: row }));
  await main.redis.command('SET', 'cloned', value);
  const third = await testbed.addServer('third', { address: '127.0.0.1', environment: timers });
  for (const tap of taps) tap.restart();
  const { secret } = membershipIn(readNodeFile(main));
  const panel = await third.panel().signIn();
  const { script_path: script } = await panel.expectOk(
    panel.post<{ script_path: string }>('/api/cluster/setup-secondary', {
      main_address: mainApi.url,
      cluster_secret: secret,
      display_name: 'Third',
    }),
  );
  expect(await runScript(third, script)).toMatchObject({ exitCode: 0 });
  await waitFor(() => subscribersOf(third), { describe: 'the clone', until: (names) => names.includes(row) });
  await waitFor(() => third.redis.command('GET', 'cloned'), {
    describe: "Redis' first sync",
    until: (arrived) => arrived === value,
  });
  const { replication, redis_replication: redis } = membershipIn(readNodeFile(third));
  const text = taps.map((tap) => tap.text()).join('\n');
  expect(text).toContain('POST /api/cluster/join');
  expect([row, value, secret, replication.password, redis.password].filter((each) => text.includes(each))).toEqual([]);
});
