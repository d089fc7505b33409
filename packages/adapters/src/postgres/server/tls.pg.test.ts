import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import pg from 'pg';
import { expect, test } from 'vitest';
import {
  authoritiesOf,
  makeServerCertificate,
} from '@proxpanel/cluster/ports/shared/certificates/cluster-certificates';
import { TLS_OWN_FILE } from '@proxpanel/cluster/ports/shared/tls-files';
import { hbaLinesOf } from '@proxpanel/cluster/state/membership';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { createPortProbes } from '../../peer/probe-ports.ts';
import { startPair, waitForStreaming } from '../testing/standby.ts';
import { reloadConfiguration } from '../connections/reload.ts';
import { createReplication } from '../replication.ts';
import { clock, connect } from '../testing/test-database.ts';
import { startTlsRelay } from '../testing/tls-relay.ts';
import { refusesLogin, upstreamInRecovery } from './probe-upstream.ts';
import { keepTls, readTlsAbility } from './tls.ts';

const DAY_MS = 24 * 3_600_000;
const secret = 'a'.repeat(64);
const identity = { nodeId: 7, secret, trustedSecrets: [secret] };

/** Connects by TLS, and returns the number of the certificate that PostgreSQL shows. null: PostgreSQL offers no TLS. */
async function certificateOf({ host, port, superuser }: PostgresServer): Promise<string | null> {
  let serialNumber: string | null = null;
  const checkServerIdentity = (_host: string, shown: { serialNumber: string }): undefined => {
    ({ serialNumber } = shown);
  };
  const ssl = { ca: await authoritiesOf([secret]), checkServerIdentity };
  const client = new pg.Client({ host, port, ...superuser, database: 'postgres', ssl });
  try {
    await client.connect();
  } catch (error) {
    if (!String(error).includes('does not support SSL')) throw error;
  } finally {
    await client.end();
  }
  return serialNumber;
}

test('PostgreSQL gets a new certificate after a month, by a reload, long before the old one ends', async () => {
  await using server = await startPostgres();
  let agoMs = 0;
  const moved = { ...clock, nowMs: () => clock.nowMs() - agoMs };
  await using connections = connect(server, { clock: moved });
  const [started] = await server.query('SELECT pg_postmaster_start_time()');
  expect(await certificateOf(server)).toBeNull();

  agoMs = 31 * DAY_MS;
  await keepTls(connections.cluster, identity);
  const first = await certificateOf(server);
  expect(first).not.toBeNull();
  agoMs = 2 * DAY_MS;
  await keepTls(connections.cluster, identity);
  expect(await certificateOf(server)).toBe(first);
  agoMs = 0;
  await keepTls(connections.cluster, identity);
  expect(await certificateOf(server)).not.toBe(first);
  expect(await server.query('SELECT pg_postmaster_start_time()')).toEqual([started]);

  await keepTls(connections.cluster, null);
  expect(await certificateOf(server)).toBeNull();
});

test("the probe of the port leaves nothing in PostgreSQL's log, with and without TLS", async () => {
  await using server = await startPostgres({ settings: { log_connections: 'on' } });
  await using connections = connect(server);
  const probe = async (): Promise<void> => {
    const before = server.readLog().length;
    await createPortProbes(clock).postgresHandshake(server.host, server.port);
    const [, pid] = /\[(\d+)\].*connection received/.exec(server.readLog().slice(before)) ?? [];
    await waitFor(() => existsSync(`/proc/${String(pid)}`), { describe: 'its backend to end', until: (is) => !is });
    expect(server.readLog().slice(before).trim().split('\n')).toEqual([expect.stringContaining(`[${String(pid)}]`)]);
  };
  await probe();
  await keepTls(connections.cluster, identity);
  await probe();
});

test('a standby changes to TLS as soon as main offers it, and then sends nothing to an impostor at the address of main', async () => {
  await using pair = await startPair();
  const { main, secondary } = pair;
  // The certificate of another cluster is as good as any impostor's.
  await using relay = await startTlsRelay(await makeServerCertificate('b'.repeat(64), 1, Date.now()));
  relay.targetPort = main.server.port;
  const tls = { secret, trustedSecrets: [secret], isRequired: false };
  const source = { ...pair.source, port: relay.port, tls };
  await secondary.replication.keepTls({ ...identity, nodeId: 2 });
  await secondary.replication.setStandbySource(source);
  await waitForStreaming(main);
  expect(await main.replication.membersByTls()).toEqual([]);

  await main.replication.keepTls({ ...identity, nodeId: 1 });
  await secondary.replication.setStandbySource(source);
  await waitFor(() => main.replication.membersByTls(), {
    describe: 'the standby to use TLS',
    until: (nodeIds) => nodeIds.join() === '2',
  });
  expect(await refusesLogin(pair.source)).toBe(false);
  await main.replication.writeHbaBlock(hbaLinesOf('127.0.0.1', 'proxpanel', true));
  expect(await refusesLogin(pair.source)).toBe(true);
  expect(await upstreamInRecovery({ ...pair.source, tls: { ...tls, isRequired: true } })).toBe(false);

  relay.isImpostor = true;
  relay.cut();
  await waitFor(() => relay.refusals > 1, { describe: 'the standby to refuse the impostor' });
  expect(await main.replication.membersByTls()).toEqual([]);
  expect(relay.deceived).toBe(0);
  relay.isImpostor = false;
  await waitForStreaming(main);
});

test('while TLS is being switched on, a standby goes back to main without it if main does not offer it any more', async () => {
  await using pair = await startPair();
  const { main, secondary } = pair;
  const source = { ...pair.source, tls: { secret, trustedSecrets: [secret], isRequired: false } };
  await main.replication.keepTls({ ...identity, nodeId: 1 });
  await secondary.replication.keepTls({ ...identity, nodeId: 2 });
  await secondary.replication.setStandbySource(source);
  const membersByTls = { describe: 'the standby to use TLS', until: (ids: number[]) => ids.join() === '2' };
  await waitFor(() => main.replication.membersByTls(), membersByTls);

  await main.replication.keepTls(null);
  await main.server.query('SELECT pg_terminate_backend(pid) FROM pg_stat_replication');
  await waitFor(
    async () => {
      await secondary.replication.setStandbySource(source);
      return main.server.query<{ ssl: boolean }>('SELECT ssl FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)');
    },
    { describe: 'the standby to follow without TLS', until: ([row]) => row?.ssl === false },
  );
});

test('safety.md#access: a server whose certificate ended while it was off gets a new one, and follows main again', async () => {
  await using pair = await startPair();
  const { main, secondary, source } = pair;
  const required = { ...source, tls: { secret, trustedSecrets: [secret], isRequired: true } };
  await main.replication.keepTls({ ...identity, nodeId: 1 });
  await main.replication.writeHbaBlock(hbaLinesOf('127.0.0.1', 'proxpanel', true));
  await secondary.replication.keepTls({ ...identity, nodeId: 2 });
  await secondary.replication.setStandbySource(required);
  await secondary.server.stop();
  const ended = await makeServerCertificate(secret, 2, Date.now() - 100 * DAY_MS);
  await writeFile(join(secondary.server.dataDirectory, TLS_OWN_FILE), ended);
  await secondary.server.start();
  await waitFor(() => secondary.server.readLog().includes('certificate expired'), {
    describe: 'main to refuse the old certificate',
  });
  await secondary.replication.keepTls({ ...identity, nodeId: 2 });
  await waitForStreaming(main);
  expect(await main.replication.membersByTls()).toEqual([2]);
});

test('safety.md#access: PostgreSQL keeps its own certificate if the panel could not connect to it with another one', async () => {
  await using server = await startPostgres();
  await using connections = connect(server, { panelDatabaseUrl: `${server.url()}?sslmode=verify-full` });
  expect(connections.checksCertificate).toBe(true);
  const { keepTls: keep } = createReplication(connections.cluster, clock, () => 'psql', connections.checksCertificate);
  await expect(keep(identity)).rejects.toThrow('Write sslmode=no-verify there.');
  expect(await certificateOf(server)).toBeNull();
  await using other = connect(server, { panelDatabaseUrl: `${server.url()}?sslmode=no-verify` });
  expect(other.checksCertificate).toBe(false);
});

test("finds the admin's own certificate or authority, but takes neither Debian's nor the cluster's for one", async () => {
  await using server = await startPostgres();
  await using connections = connect(server);
  const { cluster: pool } = connections;
  const ownFile = async () => (await readTlsAbility(pool, false)).ownFile;
  const useFiles = async (settings: Record<string, string>): Promise<void> => {
    for (const [name, value] of Object.entries(settings)) await server.query(`ALTER SYSTEM SET ${name} = '${value}'`);
    await pool.session(reloadConfiguration);
  };
  expect(await readTlsAbility(pool, false)).toEqual({ cannotOffer: null, ownFile: null });
  await keepTls(pool, identity);
  expect(await readTlsAbility(pool, false)).toEqual({ cannotOffer: null, ownFile: null });

  // The server of the test need not load these files.
  const snakeoil = join(server.dataDirectory, 'ssl-cert-snakeoil.pem');
  await writeFile(snakeoil, await authoritiesOf([secret]));
  await useFiles({ ssl_cert_file: snakeoil, ssl_ca_file: '' });
  expect(await ownFile()).toBeNull();
  await writeFile(snakeoil, await makeServerCertificate(secret, 1, Date.now()));
  expect(await ownFile()).toBe(snakeoil);
  await useFiles({ ssl_cert_file: 'own.crt' });
  expect(await ownFile()).toBe('own.crt');
  await useFiles({ ssl_cert_file: TLS_OWN_FILE, ssl_ca_file: 'own-authority.crt' });
  expect(await ownFile()).toBe('own-authority.crt');
  await useFiles({ ssl: 'off' });
  expect(await ownFile()).toBeNull();
});
