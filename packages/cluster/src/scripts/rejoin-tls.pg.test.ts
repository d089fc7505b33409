import { chown, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { postgresAccount } from '@proxpanel/testbed/placement';
import type { PostgresServer } from '@proxpanel/testbed/postgres-server';
import { authoritiesOf, makeServerCertificate } from '../ports/shared/certificates/cluster-certificates.ts';
import { TLS_AUTHORITIES_FILE, TLS_OWN_FILE } from '../ports/shared/tls-files.ts';
import { subscribersOf, type JoinFixture } from './testing/join-fixture.ts';
import { test } from './testing/rejoin-fixture.ts';

vi.setConfig({ testTimeout: 300_000 });

const secret = 'a'.repeat(64);

/** Gives this PostgreSQL a certificate as the panel does, but made at another time. */
async function offerTls(server: PostgresServer, nodeId: number, madeMs: number): Promise<void> {
  const texts = [
    [TLS_AUTHORITIES_FILE, await authoritiesOf([secret])],
    [TLS_OWN_FILE, await makeServerCertificate(secret, nodeId, madeMs)],
  ] as const;
  const { uid, gid } = postgresAccount();
  for (const [name, text] of texts) {
    const path = join(server.dataDirectory, name);
    await writeFile(path, text, { mode: 0o600 });
    await chown(path, uid, gid);
  }
  const files = { ssl_cert_file: TLS_OWN_FILE, ssl_key_file: TLS_OWN_FILE, ssl_ca_file: TLS_AUTHORITIES_FILE };
  for (const [name, file] of Object.entries(files)) await server.query(`ALTER SYSTEM SET ${name} = '${file}'`);
  await server.query('ALTER SYSTEM SET ssl = on');
  await server.query('SELECT pg_reload_conf()');
}

/** Like root's: PostgreSQL's user cannot enter it. Its .curlrc would make every call to the panel fail. */
async function privateHome({ workspace }: JoinFixture): Promise<{ HOME: string }> {
  const home = join(workspace.directory, 'private');
  await mkdir(home, { mode: 0o700 });
  await writeFile(join(home, '.curlrc'), 'proto = "=https"\n');
  return { HOME: home };
}

test('safety.md#access: an old main whose certificate ended while it was off is rewound, and follows main by TLS', async ({
  parted,
}) => {
  const { fixture, own } = parted;
  await offerTls(fixture.main, 1, Date.now());
  await offerTls(own, 2, Date.now() - 100 * 24 * 3_600_000);
  const result = await fixture.run(await parted.write({ authorities: await authoritiesOf([secret]) }), {
    environment: await privateHome(fixture),
  });
  expect(result.output).toContain('rewinding from last common checkpoint');
  expect(result.exitCode, result.output).toBe(0);
  expect(await subscribersOf(own)).toEqual(['before the fork', 'on main']);
  const senders = await fixture.main.query('SELECT ssl FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)');
  expect(senders).toEqual([{ ssl: true }]);
});
