/** Tests TLS between the PostgreSQL servers of a cluster, from off to on and back, while clients write (docs/security.md#tls). */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  holdsAuthorities,
  isCurrentCertificate,
  makeServerCertificate,
} from '@proxpanel/cluster/ports/shared/certificates/cluster-certificates';
import { TLS_AUTHORITIES_FILE, TLS_OWN_FILE } from '@proxpanel/cluster/ports/shared/tls-files';
import { startWriters } from '@proxpanel/testbed/ha/writers';
import { throughPanel } from '@proxpanel/testbed/ha/write-targets';
import { waitForStreaming } from '@proxpanel/testbed/join-servers';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { startTlsRelay, type TlsRelay } from '@proxpanel/adapters/postgres/testing/tls-relay';
import { IN_CLEAR, makePair } from '@proxpanel/testbed/pair';
import { membershipIn } from '../support/removed-members.ts';
import { expectRefusal, readNodeFile, subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { runScript } from '../support/scripts.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

let testbed: Testbed;
/** Stands in front of main's PostgreSQL. */
let relay: TlsRelay;
let main: TestServer;
let other: TestServer;
let third: TestServer;
let panels: ReadonlyMap<TestServer, PanelClient>;
let secret: string;
let slotName: string;

beforeAll(async () => {
  // The certificate of another cluster is as good as any impostor's.
  relay = await startTlsRelay(await makeServerCertificate('b'.repeat(64), 1, Date.now()));
  const pair = await makePair({
    timers: 'long',
    environment: IN_CLEAR,
    // The relay uses this address.
    one: { address: '127.0.0.1', environment: { NODE_POSTGRES_PORT: String(relay.port) } },
    beforeJoin: ({ ports }) => (relay.targetPort = ports.postgres),
  });
  ({ testbed, one: main, other } = pair);
  secret = pair.joined.main.clusterSecret;
  slotName = pair.joined.secondary.slotName;
  third = await testbed.addServer('third');
  panels = new Map(pair.panels).set(third, await third.panel().signIn());
});

afterAll(async () => {
  await testbed.dispose();
  await relay[Symbol.asyncDispose]();
});

function panelOf(server: TestServer): PanelClient {
  const panel = panels.get(server);
  if (panel === undefined) throw new Error(`nobody has signed in on ${server.name}`);
  return panel;
}

async function setTls(on: TestServer, tls: 'on' | 'off'): Promise<void> {
  const panel = panelOf(on);
  await panel.expectOk(panel.patch('/api/cluster/settings', { tls }));
  await waitForStatus(panel, `TLS to be ${tls}`, ({ cluster }) => cluster?.settings.tls === tls);
}

/** Changes the setting while clients write. Expects that no row is missing, and that no server was cloned or restarted. */
async function setTlsWhileWritesFlow(
  on: TestServer,
  followers: readonly TestServer[],
  tls: 'on' | 'off',
): Promise<void> {
  const startOf = async ({ postgres }: TestServer): Promise<unknown> =>
    (await postgres.query('SELECT pg_postmaster_start_time()::text AS at'))[0];
  const before = await Promise.all([on, ...followers].map(startOf));
  const writers = startWriters({ targets: [throughPanel(on.name, panelOf(on))], prefix: `to-${tls}` });
  await writers.waitForAcks(6);
  await setTls(on, tls);
  await writers.waitForAcks(6);
  await writers.stop();
  for (const server of followers) {
    await waitFor(() => subscribersOf(server), {
      describe: `all rows to be on ${server.name}`,
      until: (rows) => writers.ids.every((name) => rows.includes(name)),
    });
  }
  expect(await Promise.all([on, ...followers].map(startOf))).toEqual(before);
}

/** Returns the standbys of this main, each with "TLS" if it shows a certificate of the cluster. */
async function standbysOf(server: TestServer): Promise<string> {
  const rows = await server.postgres.query<{ standby: string }>(
    `SELECT application_name || CASE WHEN client_dn LIKE '/CN=ProxPanel node %' THEN ' TLS' ELSE '' END AS standby
       FROM pg_stat_replication JOIN pg_stat_ssl USING (pid) WHERE state = 'streaming' ORDER BY 1`,
  );
  return rows.map(({ standby }) => standby).join();
}

/** Cuts the standby's connection, and waits for its next one. Main may list the old one as streaming for a moment. */
async function reconnectStandby(): Promise<void> {
  const readSenders = () =>
    main.postgres.query<{ pid: number; state: string }>('SELECT pid, state FROM pg_stat_replication');
  const oldPids = new Set((await readSenders()).map(({ pid }) => pid));
  relay.cut();
  await waitFor(readSenders, {
    describe: 'the standby to stream on a new connection',
    until: (senders) => senders.some(({ pid, state }) => state === 'streaming' && !oldPids.has(pid)),
  });
}

/** Signs in to main with the replication login of the other server. Returns PostgreSQL's refusal, or `in`. */
async function signIn(ssl: boolean): Promise<string> {
  const { replication } = membershipIn(readNodeFile(other));
  const client = new pg.Client({
    host: '127.0.0.1',
    port: main.ports.postgres,
    database: 'postgres',
    connectionTimeoutMillis: 5_000,
    ...replication,
    ssl: ssl ? { rejectUnauthorized: false } : false,
  });
  client.on('error', () => undefined);
  try {
    await client.connect();
    return 'in';
  } catch (error) {
    return String(error);
  } finally {
    await client.end();
  }
}

test('a main that cannot offer TLS refuses to switch it on, and says why', async () => {
  await main.postgres.query("ALTER SYSTEM SET ssl_ciphers = 'none-of-them'");
  const panel = panelOf(main);
  expectRefusal(await panel.patch('/api/cluster/settings', { tls: 'on' }), 'HOST_FAULT', 'does not offer TLS');
  expect(membershipIn(readNodeFile(main)).settings.tls).toBe('off');
  await main.postgres.query('ALTER SYSTEM RESET ssl_ciphers');
});

test('it is switched on while clients write, without a gap, and a connection without it is then refused', async () => {
  expect(await signIn(false)).toBe('in');
  await setTlsWhileWritesFlow(main, [other], 'on');
  expect(await standbysOf(main)).toBe('node_2 TLS');
  expect(await signIn(true)).toBe('in');
  expect(await signIn(false)).toContain('pg_hba.conf rejects connection');
});

test('a new cluster secret brings new certificates, and replication goes on with them', async () => {
  const panel = panelOf(main);
  const reply = await panel.expectOk(panel.post<{ cluster_secret: string }>('/api/cluster/secret/rotate', {}));
  secret = reply.cluster_secret;
  for (const server of [main, other]) {
    const read = (name: string): string => readFileSync(join(server.postgres.dataDirectory, name), 'latin1');
    const hasNew = (): boolean =>
      holdsAuthorities(read(TLS_AUTHORITIES_FILE), [secret]) &&
      isCurrentCertificate(read(TLS_OWN_FILE), secret, membershipIn(readNodeFile(server)).node_id, Date.now());
    await waitFor(hasNew, { describe: `${server.name} to trust only the new certificates` });
  }
  await reconnectStandby();
  expect(await standbysOf(main)).toBe('node_2 TLS');
});

test('a standby sends nothing to an impostor that answers at the address of main', async () => {
  relay.isImpostor = true;
  const before = relay.refusals;
  relay.cut();
  await waitFor(() => relay.refusals > before + 2, { describe: 'the standby to refuse the impostor' });
  expect(await standbysOf(main)).toBe('');
  expect(relay.deceived).toBe(0);
  relay.isImpostor = false;
  await waitForStreaming(main, slotName);
});

test('a join refuses an impostor in one sentence, and works with main itself', async () => {
  const join = () =>
    panelOf(third).expectOk(
      panelOf(third).post<{ script_path: string; slot_name: string }>('/api/cluster/setup-secondary', {
        main_address: main.url,
        cluster_secret: secret,
        display_name: 'Third',
      }),
    );
  relay.isImpostor = true;
  relay.cut();
  const refused = await runScript(third, (await join()).script_path);
  expect(refused.output).toContain('has no certificate of this cluster');
  expect(refused.exitCode).toBe(2);
  expect(relay.deceived).toBe(0);
  relay.isImpostor = false;
  const { script_path: script, slot_name: slot } = await join();
  const joined = await runScript(third, script);
  expect(joined.exitCode, joined.output).toBe(0);
  await waitForStreaming(main, slot);
  await waitFor(() => standbysOf(main), {
    describe: 'both standbys to use TLS',
    until: (names) => names === 'node_2 TLS,node_3 TLS',
  });
});

test('another server becomes main, all follow it by TLS, and it is switched off there', async () => {
  const pair = { one: main, other, panels };
  const id = await askToSwitch(pair, other);
  expect(await waitForOperation(pair, other, id)).toMatchObject({ state: 'completed' });
  await waitFor(() => standbysOf(other), {
    describe: 'both others to follow the new main by TLS',
    until: (names) => names === 'node_1 TLS,node_3 TLS',
  });
  await setTlsWhileWritesFlow(other, [main, third], 'off');
  await waitFor(() => other.postgres.query<{ ssl: string }>('SHOW ssl'), {
    describe: 'PostgreSQL to have its own settings of TLS again',
    until: ([row]) => row?.ssl === 'off',
  });
});

test('safety.md#access: a server that is off while TLS is switched off or on finds main again', async () => {
  const start = async (): Promise<void> => {
    await third.postgres.start();
    await third.bff.start();
  };
  const stop = async (): Promise<void> => {
    await third.bff.stop();
    await third.postgres.stop();
  };
  const follow = (standbys: string) =>
    waitFor(() => standbysOf(other), { describe: `main to have ${standbys}`, until: (names) => names === standbys });
  await setTls(other, 'on');
  await stop();
  await setTls(other, 'off');
  await start();
  await follow('node_1,node_3');

  await stop();
  const panel = panelOf(other);
  await panel.expectOk(panel.patch('/api/cluster/settings', { tls: 'on' }));
  const { cluster } = await waitForStatus(panel, 'main to wait for the server that is off', ({ notices }) =>
    notices.some(({ code, sentence }) => code === 'tls_waiting' && sentence.includes('Third')),
  );
  expect(cluster?.settings.tls).toBe('starting');
  await start();
  await waitForStatus(panel, 'TLS to be on', (status) => status.cluster?.settings.tls === 'on');
  await follow('node_1 TLS,node_3 TLS');
});
