/** The import of subscribers on a real server, by command and by API (docs/import.md). */
import { truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { SAMPLE_IMPORT_FILE } from '@proxpanel/contracts/panel/import-sample';
import { MAX_IMPORT_BYTES } from '@proxpanel/contracts/panel/subscriber-import';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { run } from '@proxpanel/testbed/command';
import { blockNamed } from '@proxpanel/testbed/manual-blocks';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { paste } from '../support/command-line.ts';
import { importByApi, importByCommand, importByPipe, lastLine, sendImport } from '../support/imports.ts';

const password = 'a long first password';
const IMPORTING = `SELECT FROM pg_locks WHERE relation = 'subscribers'::regclass`;
let testbed: Testbed;
let server: TestServer;
let admin: PanelClient;
let path: string;

beforeAll(async () => {
  testbed = await createTestbed({ timers: 'long' });
  server = await testbed.addServer('main');
  admin = await server.panel().signIn();
  path = join(server.directory, 'subscribers.csv');
  await server.postgres
    .query(`INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_value, expiry_unit, pool)
    VALUES ('Home 20', 20000, 5000, 0, 1, 'month', '')`);
  await admin.expectOk(admin.post('/api/resellers', { display_name: 'Shop', username: 'shop', password }));
}, 240_000);

afterAll(() => testbed.dispose());

const stored = (pattern: string) =>
  server.postgres.query<{ password_sealed: Buffer }>('SELECT * FROM subscribers WHERE username ~ $1 ORDER BY id', [
    pattern,
  ]);
const manyRows = (prefix: string, length: number): string =>
  `username,note\n${Array.from({ length }, (_, index) => `${prefix}${index},\n`).join('')}`;

test("the manual's file is checked, imported, and left alone the second time", async () => {
  writeFileSync(path, blockNamed('import-example'));
  expect((await importByCommand(server, path, '--dry-run')).stdout).toContain('nothing was saved: 2 added');
  expect(await stored('')).toEqual([]);
  expect(await importByCommand(server, path)).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('Imported: 2 added'),
  });
  const rows = await stored('');
  expect(rows).toMatchObject([{ username: 'anna', fixed_ip: '100.64.0.7', service_id: 1 }, { username: 'omar' }]);
  const seal = createColumnSeal(server.bff.environment['PANEL_ENCRYPTION_KEY'] ?? null);
  expect(rows.map((row) => seal.open(row.password_sealed))).toEqual(['Cedar2026', 'Olive2026']);
  expect(JSON.parse((await importByCommand(server, path, '--json', '--update')).stdout).counts.unchanged).toBe(2);
  expect(await stored('')).toEqual(rows);
  const audited = await server.postgres.query("SELECT changes FROM audit_log WHERE action = 'import'");
  expect(audited).toEqual([{ changes: { added: 2, updated: 0 } }]);
});

test('the command names the answers to a question, and refuses a file that is too large', async () => {
  writeFileSync(path, 'Name,Expiry\nlina,03/04/2035\n');
  const asked = await importByCommand(server, path, '--column', 'username=Name');
  expect(asked).toMatchObject({ exitCode: 1, stdout: expect.stringContaining('--date-order dmy  2035-04-03') });
  truncateSync(path, MAX_IMPORT_BYTES + 1);
  expect(await importByCommand(server, path)).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('64 MB') });
});

test('a name or an address that is taken saves nothing, however far apart the rows are', async () => {
  await importByApi(admin, 'username,ip\nholder,10.0.0.1');
  const file = `${manyRows('dup', 1_200).replace('note', 'ip')}dup3,\ndupa,10.0.0.1\ndupb,10.0.0.2\ndupc,10.0.0.002\n`;
  expect(await importByApi(admin, file)).toMatchObject({
    outcome: 'invalid',
    errors: [
      { row: 1_202, sentence: '"dup3" is also in row 5.' },
      { row: 1_203, sentence: '"10.0.0.1" belongs to another subscriber.' },
      { row: 1_205, sentence: '"10.0.0.2" is also in row 1204.' },
    ],
  });
  expect(await stored('^dup')).toEqual([]);
});

test("an existing subscriber changes only on request, and only in the file's columns", async () => {
  await importByApi(admin, 'username,password,service,note\nold,first,Home 20,before');
  const [before] = await stored('^old');
  expect(before).toMatchObject({ expires_at: expect.any(Date) });
  const file = 'username,password,note\nold,,after';
  expect(await importByApi(admin, file)).toMatchObject({ counts: { skipped: 1 } });
  expect(await importByApi(admin, file, 'update=true')).toMatchObject({ counts: { updated: 1 } });
  expect(await stored('^old')).toEqual([{ ...before, note: 'after', row_version: 1, updated_at: expect.any(Date) }]);
});

test("a reseller reaches neither others' subscribers nor fixed addresses", async () => {
  const shop = await server.panel().signIn('shop', password);
  await importByApi(admin, 'username\nforeign');
  const refused = await importByApi(shop, 'username,ip,reseller\nforeign,,\na,10.1.1.1,\nb,,admin', 'update=true');
  expect(refused).toMatchObject({
    preview: [],
    errors: [{ field: 'username' }, { field: 'fixed_ip' }, { field: 'reseller_name' }],
  });
  await importByApi(shop, 'username,reseller,IPv4,service\nsold,,10.1.1.1,Home 20');
  expect((await shop.get('/api/subscribers')).body).toMatchObject({ subscribers: [{ username: 'sold' }] });
});

test('a reseller must name a service and cannot take one away, but can edit a subscriber who has none', async () => {
  const shop = await server.panel().signIn('shop', password);
  await importByApi(admin, 'username,reseller,service\nbare,shop,\nserved,shop,Home 20');
  const refusal = { status: 400, body: { code: 'INVALID_REQUEST', field: 'service_id' } };
  for (const body of [{ username: 'free' }, { username: 'free', service_id: null }])
    expect(await shop.post('/api/subscribers', body)).toMatchObject(refusal);
  const clearService = async (panel: PanelClient, name: string) => {
    const [row] = await server.postgres.query<{ id: number; row_version: number }>(
      'SELECT id, row_version FROM subscribers WHERE username = $1',
      [name],
    );
    const body = { row_version: row?.row_version, service_id: null, note: 'edited' };
    return panel.patch(`/api/subscribers/${String(row?.id)}`, body);
  };
  expect(await clearService(shop, 'served')).toMatchObject(refusal);
  expect(await clearService(shop, 'bare')).toMatchObject({ status: 200, body: { note: 'edited' } });

  for (const file of ['username\nfree', 'username,service\nfree,', 'username,service\nserved,'])
    expect(await importByApi(shop, file, 'update=true&accept_suspicious=true')).toMatchObject({
      outcome: 'invalid',
      errors: [{ row: 2, field: 'service_name' }],
    });
  for (const file of ['username,service,note\nbare,,imported', 'username,note\nserved,imported'])
    expect(await importByApi(shop, file, 'update=true')).toMatchObject({ outcome: 'imported', counts: { updated: 1 } });
  expect(await clearService(admin, 'served')).toMatchObject({ status: 200, body: { service_id: null } });
});

test("the page's sample file imports cleanly", async () => {
  const report = await importByApi(admin, SAMPLE_IMPORT_FILE);
  const counts = { rows: 3, added: 3, without_password: 0, without_service: 3, expired: 0, inactive: 1 };
  expect(report).toMatchObject({ outcome: 'imported', counts, errors: [], warnings: [] });
  expect(report).not.toMatchObject({ columns: expect.arrayContaining([expect.objectContaining({ field: null })]) });
});

test('a twin of a stored subscriber or of an earlier row is named, and is added only on request', async () => {
  await importByApi(admin, 'username,password\n03123456,x\nzeros,0042');
  const file = `${manyRows('twin', 600).replace('note', 'password')}3123456,x\nTwin7,x\nzeros,42`;
  expect(await importByApi(admin, file, 'update=true')).toMatchObject({
    outcome: 'invalid',
    counts: { invalid: 3, suspicious: 3 },
    errors: [
      { row: 602, suspicious: true, sentence: expect.stringContaining('"03123456"') },
      { row: 603, suspicious: true, sentence: 'Row 9 has almost the same name: "twin7".' },
      { row: 604, suspicious: true, field: 'password' },
    ],
  });
  const accepted = await importByApi(admin, file, 'update=true&accept_suspicious=true');
  expect(accepted).toMatchObject({ outcome: 'imported', errors: [], warnings: { length: 3 }, counts: { added: 602 } });
  expect(await importByApi(admin, file)).toMatchObject({ outcome: 'imported', warnings: [] });
  const shop = await server.panel().signIn('shop', password);
  expect(await importByApi(shop, 'username,service\nZEROS,Home 20', 'dry_run=true')).toMatchObject({
    outcome: 'checked',
  });
});

test('the command refuses suspicious values until they are accepted, and says who cannot connect', async () => {
  const hash = 'a1'.repeat(16);
  writeFileSync(path, `user,pass,expiry,disabled\nodd1,${hash},22/08/1448,no\nodd2,${hash},,yes\nodd3,,,no`);
  const refused = await importByCommand(server, path);
  expect(refused).toMatchObject({ exitCode: 1, stdout: expect.stringContaining('add --accept-suspicious') });
  const { exitCode, stdout } = await importByCommand(server, path, '--accept-suspicious');
  expect(exitCode).toBe(0);
  for (const words of [
    'read inverted',
    'Hijri',
    'row 2 and 1 more, password',
    'yet: 1.',
    'expired: 1.',
    'not active: 1.',
  ])
    expect(stdout).toContain(words);
  expect(await stored('^odd')).toMatchObject([{ is_active: true }, { is_active: false }, { is_active: true }]);
});

test('the export is imported without a change, and its other columns are named', async () => {
  await admin.expectOk(admin.post('/api/subscribers', { username: '-minus', note: `=1;'@x\r\n"ب"`, is_active: false }));
  const exported = await fetch(`${admin.url}/api/subscribers.csv`, {
    headers: { authorization: `Bearer ${admin.token ?? ''}` },
  });
  expect(await importByApi(admin, await exported.text())).toMatchObject({
    outcome: 'imported',
    counts: { unchanged: (await stored('')).length },
    columns: expect.arrayContaining([{ name: 'is_online', field: null }]),
  });
});

test("the page's export has the business time zone's offsets, and is imported without a change", async () => {
  await server.postgres.query("UPDATE radius_settings SET time_zone = 'Asia/Beirut'");
  onTestFinished(async () => void (await server.postgres.query("UPDATE radius_settings SET time_zone = 'UTC'")));
  // The clocks show 23:30 twice on that day.
  await importByApi(admin, 'username,expiry\nzoned1,2027-10-30T20:30:05.123Z\nzoned2,2027-10-30T21:30:00Z');
  const read = async (query: string): Promise<string> =>
    admin.expectOk(admin.get<string>(`/api/subscribers.csv?search=zoned&with_exported_at=true${query}`));
  expect(await read('')).toContain(',2027-10-30T20:30:05.123Z,');
  const file = await read('&local_times=true');
  expect(file).toMatch(/,2027-10-30T23:30:05\.123\+03:00,.*,2027-10-30T23:30:00\.000\+02:00,/s);
  expect(file).not.toMatch(/\dZ/);
  expect(await importByApi(admin, file, 'update=true')).toMatchObject({ counts: { unchanged: 2 }, warnings: [] });

  await importByApi(admin, 'username,expiry\nzoned1,2090-01-01', 'update=true');
  expect(await importByApi(admin, file, 'update=true')).toMatchObject({ counts: { newer_kept: 1, updated: 0 } });
  const shop = await server.panel().signIn('shop', password);
  expect((await shop.get('/api/auth/me')).body).toMatchObject({ time_zone: 'Asia/Beirut' });
});

test('the command names who loses time and what it keeps, and still succeeds', async () => {
  await importByApi(admin, 'username,expiry\npaid1,2090-02-01\npaid2,2090-02-01');
  const rows = ['paid1,2090-01-01,Anna,555,', 'paid2,2090-01-01,,,2020-01-01T00:00Z'];
  writeFileSync(path, ['username,expiry,Name,Phone,exported_at', ...rows].join('\n'));
  const noteFlags = ['--column', 'note=Name', '--column', 'note=Phone'];
  const { exitCode, stdout } = await importByCommand(server, path, '--update', ...noteFlags);
  expect(exitCode).toBe(0);
  for (const words of ['expires_at 1, note 1.', 'becomes earlier: 1.', 'Row 3, paid2: expires_at'])
    expect(stdout).toContain(words);
  expect(stdout).not.toContain('Not stored');
  expect(await stored('^paid1')).toMatchObject([{ note: 'Name: Anna; Phone: 555' }]);
});

test("an import by API logs no warning of Node's", async () => {
  await importByApi(admin, 'username\nquiet', 'dry_run=true');
  expect(server.bff.readLog()).not.toContain('MaxListenersExceededWarning');
});

test('a refusal comes before the reply begins, and a misspelt option imports nothing', async () => {
  expect((await sendImport(admin, '')).status).toBe(400);
  expect((await sendImport(admin, 'username\ntypo', 'dryrun=true')).status).toBe(400);
});

test('a change between check and save rolls back the batches before it', async () => {
  await importByApi(admin, 'username\ncontested');
  // The trigger stands for a writer who comes just after the first batch.
  await server.postgres.query(`
    CREATE FUNCTION interfere() RETURNS trigger LANGUAGE plpgsql AS
      $$ BEGIN UPDATE subscribers SET row_version = 9 WHERE username = 'contested'; RETURN NULL; END $$;
    CREATE TRIGGER interfere AFTER INSERT ON subscribers FOR EACH ROW WHEN (NEW.username = 'race0') EXECUTE FUNCTION interfere()`);
  const reply = await sendImport(admin, `${manyRows('race', 600)}contested,new`, 'update=true');
  expect(await lastLine(reply)).toMatchObject({ type: 'fault', code: 'ROW_CHANGED' });
  expect(await stored('^race')).toEqual([]);
});

async function temporaryFiles() {
  const { stdout } = await run(['ls', '-l', `/proc/${String(server.bff.pid)}/fd`], { timeoutMs: 30_000 });
  return stdout.match(/proxpanel-[\da-f]{32} \(deleted\)/g) ?? [];
}

test('the command reads a long file from a pipe', async () => {
  writeFileSync(path, manyRows('piped', 8_000));
  expect((await importByPipe(server, path)).stdout).toContain('Imported: 8000 added');
});

test("a reseller's count is written once for a batch of moved subscribers, and not for other changes", async () => {
  await admin.expectOk(admin.post('/api/resellers', { display_name: 'Kiosk', username: 'kiosk', password }));
  const fileWith = (heading: string, cell: string): string =>
    manyRows('moved', 100).replace('note', heading).replaceAll(',\n', `,${cell}\n`);
  await importByApi(admin, fileWith('reseller', 'kiosk'));
  await server.postgres.query(`
    CREATE TABLE count_writes (change integer);
    CREATE FUNCTION note_write() RETURNS trigger LANGUAGE plpgsql AS
      $$ BEGIN INSERT INTO count_writes VALUES (NEW.subscribers - coalesce(OLD.subscribers, 0)); RETURN NULL; END $$;
    CREATE TRIGGER note_write AFTER INSERT OR UPDATE ON reseller_counts FOR EACH ROW EXECUTE FUNCTION note_write()`);
  for (const file of [fileWith('reseller', 'shop'), fileWith('note', 'moved')])
    expect(await importByApi(admin, file, 'update=true')).toMatchObject({ counts: { updated: 100 } });
  const writes = await server.postgres.query('SELECT change FROM count_writes ORDER BY 1');
  expect(writes).toEqual([{ change: -100 }, { change: 100 }]);
});

test('a caller who goes away cancels the import, and no upload is kept', async () => {
  const reply = await sendImport(admin, manyRows('gone', 50_000));
  // The upload, and the rows that wait for the save.
  await expect.poll(temporaryFiles).toHaveLength(2);
  await reply.body?.cancel();
  await waitFor(temporaryFiles, {
    describe: 'the upload to be closed',
    deadlineMs: 60_000,
    until: (open) => open.length === 0,
  });
  await waitFor(() => server.postgres.query(IMPORTING), {
    describe: "the import's transaction to end",
    deadlineMs: 60_000,
    until: (open) => open.length === 0,
  });
  expect(await stored('^gone0')).toEqual([]);
  expect(await importByApi(admin, manyRows('gone', 1))).toMatchObject({ counts: { added: 1 } });
});

test('the command ends its work when nobody reads its output any more', async () => {
  writeFileSync(path, manyRows('unread', 5_000));
  const { exitCode } = await paste(server, `set -o pipefail; proxpanel-cluster import ${path} 2>&1 | true`);
  expect([exitCode, (await stored('^unread')).length]).toEqual([0, 5_000]);
});
