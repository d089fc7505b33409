/** Today's panel on the database of each release: first as an updated secondary, which cannot migrate, and then as main. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import { root } from '@proxpanel/testbed/paths';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { readNodeFile } from '@proxpanel/adapters/host/state/node-file-store';
import { migrations } from '@proxpanel/adapters/postgres/migrations/migrations';
import { findUnintendedPublicFunctions } from '@proxpanel/adapters/postgres/testing/public-functions';
import { SUBSCRIBER_PASSWORD } from './boundary-values.ts';
import { runBackupScript } from './nightly-backup.ts';
import { findFailingReads, readRows } from './read-everything.ts';
import { readRecorded, recordedPath, releases, releasesWith } from './releases.ts';
import { cli } from '../support/command-line.ts';

/** No release stores the start of the quota period: it is the first of the present month, which may end during the test. */
function withPresentPeriod(key: string, value: unknown): unknown {
  if (key !== 'began_on') return value;
  const startOfMonth = (atMs: number) => `${new Date(atMs).toISOString().slice(0, 7)}-01`;
  return expect.toBeOneOf([Date.now(), Date.now() + 120_000].map(startOfMonth));
}

test.each(releases)('the rows of %s are read whole, before and after the migration', async (release) => {
  const { password, token, replies } = JSON.parse(readRecorded(release, 'replies.json'), withPresentPeriod) as {
    password: string;
    token?: string;
    replies: object;
  };
  const paths = Object.keys(replies);
  await using testbed = await createTestbed({ timers: 'long' });
  const server = await testbed.addServer('updated', {
    adminPassword: password,
    postgresSettings: { timezone: 'UTC' },
    start: { bff: false },
  });
  const { postgres, bff } = server;
  await postgres.query(readRecorded(release, 'database.sql.gz'));
  // The record outlasts its token.
  if (token !== undefined) await postgres.query("UPDATE public.api_tokens SET expires_at = now() + '1 day'");
  await postgres.stop();
  await writeFile(join(postgres.dataDirectory, 'standby.signal'), '');
  await postgres.start();
  // A dump has no roles.
  await bff.restart({ PANEL_DATABASE_URL: bff.environment['DATABASE_URL'] });
  const panel = await server.panel().signIn();
  expect(await findFailingReads(panel)).toEqual([]);
  expect(await readRows(panel, paths)).toMatchObject(replies);
  expect(JSON.stringify(await readRows(panel, paths))).not.toContain('_sealed');
  const headers = { authorization: `Bearer ${String(token ?? panel.token)}` };
  expect((await server.panel().get('/api/subscribers/1', { headers })).status).toBe(200);

  await postgres.query('SELECT pg_promote()');
  await expect.poll(() => postgres.query('SELECT FROM kysely_migration')).toHaveLength(Object.keys(migrations).length);
  await expect.poll(() => findUnintendedPublicFunctions(postgres)).toEqual([]);
  expect(await findFailingReads(panel)).toEqual([]);
  expect(await readRows(panel, paths)).toMatchObject(replies);
  const opened = await postgres.query(
    `SET proxpanel.encryption_key = '${String(bff.environment['PANEL_ENCRYPTION_KEY'])}';
     SELECT panel_open(password_sealed) AS password FROM subscribers WHERE id = 1`,
  );
  expect(opened).toEqual([{ password: SUBSCRIBER_PASSWORD }]);
});

test.each(releasesWith('nightly.tar.gz'))(
  'the nightly backup of %s is restored, and undoes a deletion',
  async (release) => {
    await using testbed = await createTestbed();
    const server = await testbed.addServer('restored', { start: { bff: false } });
    // The package's login, which a test server lacks.
    await server.postgres.query('CREATE ROLE proxpanel', [], { database: 'postgres' });
    const script = `gunzip <'${recordedPath(release, 'nightly.tar.gz')}' >backup.tar
    DATABASE_PASSWORD=unused
    restore_database backup.tar`;
    expect(await runBackupScript(root, script, server.directory, server)).toMatchObject({ exitCode: 0, stderr: '' });
    expect(await server.postgres.query('SELECT FROM subscribers')).toHaveLength(2);

    // The copy stands in for the test restore, and keeps the release's tables while the panel migrates its own.
    await server.postgres.query('CREATE DATABASE tested TEMPLATE proxpanel', [], { database: 'postgres' });
    await server.bff.start();
    await server.bff.waitUntilReady();
    await expect.poll(async () => (await readNodeFile(server.stateDirectory)).panel_database).not.toBeNull();
    const readRecords = () =>
      server.postgres
        .query(`SELECT ARRAY(SELECT to_jsonb(s) - 'password_sealed' - 'open_sessions' FROM subscribers s ORDER BY id) AS subscribers,
      ARRAY(SELECT i::text FROM invoices i) AS invoices, ARRAY(SELECT c::text FROM fup_counters c) AS counters`);
    await expect
      .poll(() => server.postgres.query('SELECT FROM kysely_migration'))
      .toHaveLength(Object.keys(migrations).length);
    const before = await readRecords();
    await server.postgres.query('DELETE FROM subscribers');
    const undelete = `find_postgres() { :; }
    test_restore() { sed -n 2p | base64 --decode | query tested; }
    DELETED_AFTER=yesterday DRY_RUN=no CONFIRMED=yes
    undelete_subscribers backup.tar`;
    expect(await runBackupScript(root, undelete, server.directory, server)).toMatchObject({ exitCode: 0 });
    expect(await readRecords()).toEqual(before);
    const opened = await server.postgres.query(
      `SET proxpanel.encryption_key = '${String(server.bff.environment['PANEL_ENCRYPTION_KEY'])}';
     SELECT panel_open(password_sealed) AS password FROM subscribers WHERE id = 1`,
    );
    expect(opened).toEqual([{ password: SUBSCRIBER_PASSWORD }]);
  },
);

test.each(releasesWith('encrypted'))('the encrypted backup of %s is restored with its recipient', async (release) => {
  await using testbed = await createTestbed();
  const server = await testbed.addServer('restored', { start: { bff: false } });
  await server.postgres.query('CREATE ROLE proxpanel', [], { database: 'postgres' });
  const script = `DATABASE_PASSWORD=unused
    read_keys test-key.txt
    check_archive backup.tar
    restore_database backup.tar >/dev/null
    read_recipient
    say "$RECIPIENT $PROVEN"`;
  const recipient = String(/age1\w+/.exec(readRecorded(release, 'encrypted/test-key.txt')));
  const restored = { exitCode: 0, stdout: `${recipient} ${recipient}` };
  expect(await runBackupScript(root, script, recordedPath(release, 'encrypted'), server)).toMatchObject(restored);
  expect(await server.postgres.query('SELECT FROM subscribers')).toHaveLength(2);
});

test.each(releasesWith('backup.tar.gz'))(
  'a server restored from %s keeps its settings, and skips numbers',
  async (release) => {
    await using testbed = await createTestbed();
    const server = await testbed.addServer('restored', { start: { bff: false } });
    await server.postgres.query(readRecorded(release, 'database.sql.gz'));
    // The recorded dump has no rows of the cluster. Its settings are those of node.json.
    const { membership: saved } = JSON.parse(readRecorded(release, 'main/node.json')) as {
      membership: { settings: Record<string, unknown> };
    };
    await server.postgres.query(
      `INSERT INTO public.cluster_config (cluster_id, role, node_id, is_active, term, secret_fingerprint, settings)
       VALUES (gen_random_uuid(), 'main', 1, true, 1, '', $1)`,
      [JSON.stringify(saved.settings)],
    );
    expect((await cli(server, 'restore', recordedPath(release, 'backup.tar.gz'), '--apart')).stderr).toBe('');
    // As proxpanel-setup writes it.
    await server.bff.restart({ HAND_OVER_ON_SHUTDOWN: 'true' });
    await expect
      .poll(() => server.postgres.query("SELECT FROM pg_roles WHERE rolname = 'proxpanel_radius'"))
      .toHaveLength(1);
    expect((await cli(server, 'setup-main')).stderr).toBe('');
    const { settings } = (await readNodeFile(server.stateDirectory)).membership ?? {};
    expect(settings).toMatchObject({
      hand_over_on_shutdown: true,
      auto_rejoin: defaultClusterSettings.auto_rejoin,
      ...saved.settings,
      // The smallest lag limit is kept as 1.
      max_failover_lag_bytes: saved.settings['max_failover_lag_bytes'] || 1,
      tls: 'on',
    });
    expect((await cli(server, 'next-invoice')).stdout).toMatch(/INV-10000\d\d\./);
  },
);
