/** Runs two servers of a release with an arbiter, and collects what they store. All secrets in it are throw-away ones. */
import { randomUUID } from 'node:crypto';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { LostRowFilesPort } from '@proxpanel/cluster/ports/lost-row-ports';
import { plainEnvironment, runChecked } from '@proxpanel/testbed/command';
import { joinSecondary, waitForRole, waitForWrites } from '@proxpanel/testbed/join-servers';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { defaultPostgres } from '@proxpanel/testbed/postgres-programs';
import { startHttpReceiver } from '@proxpanel/testbed/receivers';
import type { TestServer } from '@proxpanel/testbed/server';
import { withTestbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { noisePng } from '@proxpanel/panel/testing/png';
import { sendImage } from '../support/uploads.ts';
import * as boundary from './boundary-values.ts';
import { runBackupScript } from './nightly-backup.ts';
import { readRows } from './read-everything.ts';
import { hasEncryption, recordEncryptedBackup, turnOnHttps } from './record-encryption.ts';
import * as integrations from './record-integrations.ts';
import { importFrom, mainPathIn } from './releases.ts';

type Files = Record<string, string | Buffer>;

const json = (value: unknown): string => `${JSON.stringify(value)}\n`;

export function recordStoredData(tree: string): Promise<Files> {
  return withTestbed({ timers: 'long' }, async (testbed) => {
    const arbiter = await testbed.addArbiter();
    const options = { bffMainPath: mainPathIn(tree), environment: { ...arbiter.environment, DURABILITY: 'sync' } };
    const [first, second] = await Promise.all([
      testbed.addServer('first', options),
      testbed.addServer('second', options),
    ]);
    const panel = await first.panel().signIn();
    await boundary.storeBoundaryRows(panel);
    const hasIntegrations = integrations.hasIntegrations(tree);
    const token = hasIntegrations ? await integrations.storeIntegrationRows(first, panel) : undefined;
    const database = await recordDatabase(first, panel, token);
    if (hasIntegrations) for (const server of [first, second]) integrations.writeHooks(server);
    const secret = await boundary.configureWithBoundaryName(panel);
    await waitForRole(first, 'main');
    await waitForWrites(first);
    await joinSecondary(first, second, secret, 'B');
    await boundary.storeBoundarySettings(await panel.signIn());
    await sendImage(panel, 'logo', noisePng(1, 1));
    const backup = { ...(await recordBackup(tree, first)), ...(await recordNightlyBackup(tree, first)) };
    if (hasEncryption(tree)) {
      Object.assign(backup, await recordEncryptedBackup(tree, first));
      await turnOnHttps(tree, first);
    }
    await using receiver = await startHttpReceiver();
    receiver.answerWith(503);
    if (hasIntegrations) await integrations.sendNotificationsTo(panel, receiver.url);
    // Just under 5 MB and 5 MiB. The largest that the release accepts stays.
    for (const height of [2_440, 2_559]) await sendImage(panel, 'login_background', noisePng(2_047, height));
    const uploads = readFileSync(join(first.uploadsDirectory, 'uploads.json'));
    const until = new Date(Date.now() + 3_600_000).toISOString();
    await panel.expectOk(panel.post('/api/cluster/hold', { until, reason: '\u202b\n'.padEnd(500, 'r') }));
    await switchOver(panel);
    if (hasIntegrations) await integrations.waitForFilledOutbox(first);
    const keys = await arbiter.client.call('/v3/kv/range', {
      key: btoa('/proxpanel/'),
      range_end: btoa('/proxpanel0'),
    });
    // Without main, sign-ins and sign-outs wait in the secondary's files.
    await second.bff.kill();
    await first.panel().signIn();
    await panel.expectOk(panel.post('/api/auth/logout', {}));
    await first.bff.stop();
    await writeLostRows(tree, first);
    if (hasIntegrations) await integrations.setUpRadius(tree, first);
    const states = { ...readState(second, 'main'), ...readState(first, 'secondary') };
    return { ...database, ...backup, ...states, 'uploads.json': uploads, 'etcd.json': json(keys) };
  });
}

async function recordDatabase({ postgres, bff }: TestServer, panel: PanelClient, token?: string): Promise<Files> {
  await postgres.query(
    "INSERT INTO fup_counters (subscriber_id, day, download_bytes, upload_bytes) VALUES (1, '2024-02-29', $1, 0)",
    [Number.MAX_SAFE_INTEGER],
  );
  const retention = await storeRetention(panel);
  const replies = await readRows(panel, [...boundary.ROW_PATHS, ...(token ? ['/api/cluster/notifications'] : [])]);
  Object.assign(replies, retention);
  const key = bff.environment['PANEL_ENCRYPTION_KEY'];
  const canSeal = (await postgres.query("SELECT FROM pg_proc WHERE proname = 'panel_seal'")).length > 0;
  const sealed = await postgres.query<{ value: Buffer }>(
    `SET proxpanel.encryption_key = '${String(key)}';
     SELECT unnest(ARRAY[password_sealed ${canSeal ? ', panel_seal(panel_open(password_sealed))' : ''}]) AS value
       FROM subscribers WHERE id = 1`,
  );
  const pgDump = join(defaultPostgres().binDirectory, 'pg_dump');
  const { stdout } = await runChecked([pgDump, '--inserts', '--no-owner', '--no-acl', postgres.url()]);
  return {
    // Only psql knows these two commands.
    'database.sql.gz': gzipSync(stdout.replaceAll(/^\\(un)?restrict .*$/gm, '')),
    'replies.json': json({ password: bff.environment['ADMIN_PASSWORD'], token, replies }),
    'sealed.json': json({ key, values: sealed.map(({ value }) => value.toString('base64')) }),
  };
}

/** Returns the stored part of the reply, by its path. Nothing if the release has no retention. */
async function storeRetention(panel: PanelClient): Promise<Record<string, unknown>> {
  const path = '/api/settings/retention';
  const { status, body } = await panel.get<{ row_version: number }>(path);
  if (status === 404) return {};
  const keep_days = { sessions: 90, daily_counters: 36_500, audit_log: null, events: 36_500 };
  return { [path]: await panel.expectOk(panel.patch(path, { keep_days, row_version: body.row_version })) };
}

async function recordBackup(tree: string, server: TestServer): Promise<Files> {
  if (!existsSync(join(tree, 'docs/backup.md'))) return {};
  const path = join(server.directory, 'backup.tar.gz');
  const environment = { ...plainEnvironment, ...server.bff.environment };
  await runChecked([process.execPath, join(tree, 'apps/bff/dist/cli.js'), 'backup', path], { environment });
  return { 'backup.tar.gz': readFileSync(path) };
}

async function recordNightlyBackup(tree: string, server: TestServer): Promise<Files> {
  if (!existsSync(join(tree, 'packaging/backup/make.sh'))) return {};
  const script = `DIRECTORY=. WORK=nightly
    SYSTEM_IDENTIFIER=$(query postgres <<<'SELECT abs(system_identifier) FROM pg_control_system()')
    mkdir $WORK
    write_archive`;
  const { exitCode, stderr } = await runBackupScript(tree, script, server.directory, server);
  if (exitCode !== 0) throw new Error(`The nightly backup failed: ${stderr}`);
  return { 'nightly.tar.gz': gzipSync(readFileSync(join(server.directory, 'nightly/backup.tar')), { level: 9 }) };
}

async function switchOver(panel: PanelClient): Promise<void> {
  const wish = { mode: 'switchover', confirm: 'B', reason: '\u202b\n'.padEnd(500, 'r') };
  const { body } = await waitFor(() => panel.post<{ operation_id: string }>('/api/cluster/promote', wish), {
    describe: 'the switchover to be accepted',
    intervalMs: 500,
    until: ({ status }) => status === 202,
  });
  await waitFor(() => panel.get<{ state: string }>(`/api/cluster/operations/${body.operation_id}`), {
    describe: 'the switchover to end',
    until: (reply) => reply.body.state === 'completed',
  });
}

/** Gives a list directly to the release's store. Its servers would make one only after two mains. */
async function writeLostRows(tree: string, { stateDirectory: stateDir }: TestServer): Promise<void> {
  const path = ['packages/adapters', 'apps/bff']
    .map((home) => `${home}/src/host/state/lost-row-files.ts`)
    .find((each) => existsSync(join(tree, each)));
  if (path === undefined) return;
  const store = await importFrom<{ openLostRowFiles(parts: object): Promise<LostRowFilesPort> }>(tree, path);
  const files = await store.openLostRowFiles({ stateDir, log: console });
  const id = randomUUID();
  const old = { note: 'line\nand\u2028separator 😀', empty: '', none: null };
  const columns = Object.keys(old).map((name) => ({ name, is_key: false, is_counted: false, is_generated: false }));
  await files.begin(id);
  await files.append(id, [
    { table: 't', act: 'created', at: null, by: null, old, main: null, is_changed_on_main: false },
  ]);
  await files.finish({
    id,
    node_id: 1,
    node_name: '\u202bA\u202c',
    fork_lsn: '0/0',
    last_lsn: 'FFFFFFFF/FFFFFFFF',
    made_at: new Date().toISOString(),
    tables: [{ name: 't', sql_name: '"t"', columns, created: 1, changed: 0, deleted: 0, newest_at: null }],
    gaps: [],
  });
}

function readState({ stateDirectory: cwd }: TestServer, directory: string): Files {
  const names = globSync(['**/*.{json,rows}', 'backup-schedule'], { cwd });
  return Object.fromEntries(names.map((name) => [join(directory, name), readFileSync(join(cwd, name))]));
}
