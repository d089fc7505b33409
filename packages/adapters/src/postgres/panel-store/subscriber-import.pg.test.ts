/** An import over subscribers that exist, and that others have changed since the file was exported. */
import { beforeEach, expect, test } from 'vitest';
import type { ImportOptions, ImportReport } from '@proxpanel/contracts/panel/subscriber-import';
import { importSubscribers } from '@proxpanel/panel/import/import-subscribers';
import { ensureJournal } from '../journal/journal-state.ts';
import { seal, sealed, useMassChanges } from '../testing/mass-changes.ts';
import { createImportStore } from './subscriber-import.ts';

const { database, sql, column, racing } = useMassChanges();
const EXPIRY = '2090-03-25T11:00:00.000Z';
const RENEWED = '2090-04-25T11:00:00.000Z';
const RENEW_ANNA = `UPDATE subscribers SET expires_at = '${RENEWED}' WHERE username = 'anna'`;
let exportedAt: string;

beforeEach(async () => {
  // An entry before the export shows that the journal reaches back to it.
  await sql(
    "UPDATE subscribers SET note = 'old' WHERE username = 'anna'; UPDATE cluster_journal SET at = at - interval '1 hour'",
  );
  exportedAt = new Date(Date.now() - 60_000).toISOString();
});

function importFile(
  file: string,
  options: Partial<ImportOptions> = {},
  owner: string | null = null,
): Promise<ImportReport> {
  const bytes = Buffer.from(file);
  return importSubscribers(
    { imports: createImportStore(database()), seal, awaitCopy: () => Promise.resolve(true) },
    {
      read: (offset, length) => bytes.subarray(offset, offset + length),
      options: { dry_run: false, update: true, ...options },
      actor: 'admin',
      owner,
      mayOmitService: owner === null,
      onProgress: () => undefined,
    },
  );
}

const exported = (header: string, ...rows: string[]): string =>
  [`${header},exported_at`, ...rows.map((row) => `${row},${exportedAt}`)].join('\n');

test('a renewal since the export stays, the service changes, and a repeat changes nothing', async () => {
  await sql(RENEW_ANNA);
  const file = exported('username,service,expiry,note', `anna,Office,${EXPIRY},new`, 'sami,Office,2089-01-01T00:00Z,');
  const report = await importFile(file);
  expect(report).toMatchObject({
    counts: { updated: 2, newer_kept: 1, shortened: 1, shortened_unchecked: 0 },
    newer_kept: [{ row: 2, username: 'anna', fields: ['expires_at'] }],
    warnings: [],
  });
  expect(report.changes).toEqual({ service_name: 2, expires_at: 1, note: 1 });
  expect(await column('service_id')).toEqual([2, 1, 2, 2]);
  expect((await importFile(file)).counts).toMatchObject({ updated: 0, unchanged: 2, newer_kept: 1 });
  expect((await column('expires_at'))[0]).toBe(RENEWED);
});

test('service and expiry stay together if both sides have changed the expiry', async () => {
  await sql(`${RENEW_ANNA}; UPDATE subscribers SET password_sealed = ${sealed('newer')} WHERE id = 1`);
  const file = exported('username,service,expiry,password,note', 'anna,Office,2091-01-01,older,new');
  const report = await importFile(file);
  expect(report.newer_kept).toMatchObject([{ fields: ['service_name', 'expires_at', 'password'] }]);
  expect(report.changes).toEqual({ note: 1 });
  expect((await importFile(file, { ignore_exported_at: true })).changes).toEqual({
    service_name: 1,
    expires_at: 1,
    password: 1,
  });
});

test('adds nobody who was deleted or renamed since, and leaves a new subscriber of the same name alone', async () => {
  await sql(`UPDATE subscribers SET username = 'hanna' WHERE id = 1; DELETE FROM subscribers WHERE id IN (2, 3);
    INSERT INTO subscribers (username) VALUES ('lina')`);
  const file = exported('username,ip,note', 'anna,10.0.0.1,x', 'omar,,x', 'lina,,x', 'nour,,x');
  expect(await importFile(file)).toMatchObject({
    outcome: 'imported',
    counts: { added: 1, updated: 0, skipped: 2, gone: 2 },
    gone: [{ username: 'anna' }, { username: 'omar' }],
    newer_kept: [{ username: 'lina', fields: ['note'] }],
  });
  exportedAt = new Date().toISOString();
  await sql("UPDATE cluster_journal SET at = at - interval '1 second'");
  expect((await importFile(exported('username', 'omar'))).counts.added).toBe(1);
});

test("a reseller's export keeps the address that an admin has changed since", async () => {
  await sql("UPDATE subscribers SET fixed_ip = '10.0.0.9' WHERE id = 1");
  const report = await importFile(exported('username,ip,note', 'anna,10.0.0.1,new'), {}, 'shop');
  expect(report).toMatchObject({ outcome: 'imported', newer_kept: [{ fields: ['fixed_ip'] }], changes: { note: 1 } });
  const refused = await importFile(exported('username,ip', 'lina,10.0.0.5', 'omar,'), {}, 'shop');
  expect(refused).toMatchObject({ errors: [{ field: 'fixed_ip' }, { field: 'username' }], newer_kept: [] });
});

test('without a time of export, counts who loses time, and keeps the longer expiries on request', async () => {
  const file = 'username,expiry\nanna,2090-01-01T00:00Z\nomar,2019-01-01T00:00Z\nlina,2090-01-01T00:00Z\nsami,';
  expect(await importFile(file, { dry_run: true })).toMatchObject({
    outcome: 'checked',
    counts: { updated: 4, shortened: 2, shortened_unchecked: 2 },
    shortened: [
      { username: 'anna', from: EXPIRY, to: '2090-01-01T00:00:00.000Z' },
      { username: 'lina', from: null },
    ],
  });
  const { counts } = await importFile(file, { keep_longer_expiries: true });
  expect(counts).toMatchObject({ updated: 2, unchanged: 2, shortened: 0, longer_kept: 2 });
  expect(await column('expires_at')).toEqual([EXPIRY, '2019-01-01T00:00:00.000Z', null, null]);
});

test('beyond the journal, keeps what the journal shows, and counts the other shorter expiries as unchecked', async () => {
  const unchecked = { counts: { newer_kept: 1, shortened_unchecked: 1 }, warnings: [{ row: 3, field: null }] };
  const check = (): Promise<ImportReport> =>
    importFile(exported('username,expiry', `anna,${EXPIRY}`, 'sami,2089-01-01'), { dry_run: true });
  await sql(`${RENEW_ANNA}; ALTER TABLE subscribers DISABLE TRIGGER panel_note_edit`);
  expect(await check()).toMatchObject(unchecked);
  await sql('ALTER TABLE subscribers ENABLE TRIGGER panel_note_edit');
  await ensureJournal(database().cluster);
  await sql("UPDATE subscribers SET expires_at = expires_at + interval '1 day' WHERE id = 1");
  expect(await check()).toMatchObject(unchecked);
});

test('an equal password keeps its stored bytes when another field changes', async () => {
  const [before] = await column('password_sealed');
  const { changes } = await importFile('username,password,note\nanna,of-anna,new\nomar,other,');
  expect((await column('password_sealed'))[0]).toEqual(before);
  expect(changes).toEqual({ note: 1, password: 1 });
});

test('a renewal by plain SQL between check and save stops the import', async () => {
  await expect(racing(RENEW_ANNA, () => importFile('username,note\nanna,new'))).rejects.toMatchObject({
    code: 'ROW_CHANGED',
  });
  expect((await column('expires_at'))[0]).toBe(RENEWED);
});

test('replaces a password that was encrypted with a lost key', async () => {
  await sql(
    'UPDATE subscribers SET password_sealed = set_byte(password_sealed, 20, get_byte(password_sealed, 20) # 1) WHERE id = 1',
  );
  expect((await importFile('username,password,note\nanna,1234,new')).changes).toEqual({ password: 1, note: 1 });
  expect(seal.open((await column('password_sealed'))[0] as Buffer)).toBe('1234');
});
