import { describe, expect, test } from 'vitest';
import type { UndoReply } from '@proxpanel/contracts/panel/undo';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { ensureJournal } from '../../journal/journal-state.ts';
import { ALL, seal, sealed, useMassChanges } from '../../testing/mass-changes.ts';
import { listAudit } from '../audit-search.ts';

const { bulk, column, database, deps, list, newest, racing, sql, undo } = useMassChanges();
const NONE = { reverted: 0, restored: 0, removed: 0, unchanged: 0, left: 0, renewed: 0 };
const AS_IMPORT =
  "INSERT INTO audit_log (actor, action, entity, entity_id, changes) VALUES ('rana', 'import', 'subscriber', 'csv', '{}')";
const session = (name: string, stop: string): string => `
  INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctstoptime)
  VALUES ('${name}', '${name}', '${name}', '10.9.9.9', now(), ${stop})`;

const rows = () => column("(to_jsonb(subscribers) - 'row_version' - 'updated_at')::text");
const leftOf = ({ left }: UndoReply) =>
  left.map(({ username, reason, fields }) => [username, reason, ...fields].join(' '));
const passwords = async () => (await column('password_sealed')).map((value) => value && seal.open(value as Buffer));

/** Runs the statements as one transaction, and returns the id of that change. */
async function mistake(statements: string): Promise<string> {
  await sql(statements);
  return newest();
}

describe('the list', () => {
  test('has when, by whom, how many and which fields, newest first', async () => {
    await sql("UPDATE subscribers SET note = 'one subscriber' WHERE id = 1");
    await sql(
      `UPDATE subscribers SET is_active = false; UPDATE subscribers SET password_sealed = ${sealed('x')}, username = 'ann' WHERE id = 1`,
    );
    await sql(`INSERT INTO subscribers (username) VALUES ('new'); ${AS_IMPORT}`);
    await bulk({ action: 'delete', ids: [4] });
    expect(await list()).toMatchObject([
      { kind: 'bulk', actor: 'admin', created: 0, updated: 0, deleted: 1, fields: [], undone_at: null },
      { kind: 'import', actor: 'rana', created: 1, updated: 0, deleted: 0 },
      { kind: 'sql', actor: null, updated: 4, fields: ['is_active', 'password', 'username'] },
    ]);
    const first = await deps().massChanges.list({ limit: 2 });
    const second = await deps().massChanges.list({ limit: 2, cursor: first.next ?? '' });
    expect(second).toMatchObject({ rows: [{ kind: 'sql' }], next: null });
  });

  test.each([
    [
      'Recovery',
      "INSERT INTO audit_log (actor, action, entity, entity_id, changes) VALUES ('a', 'change', 'lost_row', 'subscribers 1', '{}')",
    ],
    ["Recovery's SQL file", "SET LOCAL proxpanel.request_key = 'recovery'"],
    ['a migration', "UPDATE kysely_migration SET name = name WHERE name LIKE '0037%'"],
  ])('offers no transaction of %s', async (_, mark) => {
    await sql(`${mark}; UPDATE subscribers SET note = 'x'`);
    expect(await list()).toEqual([]);
    const [entry] = await sql('SELECT id FROM cluster_journal');
    await expect(undo(String(entry?.['id']))).rejects.toMatchObject({ code: 'NOT_FOUND' });
  });

  test('offers no change of which retention may have pruned a part, and no unknown id', async () => {
    const id = await mistake("UPDATE subscribers SET note = 'x'");
    await sql("UPDATE cluster_journal SET at = at - interval '29 days 1 hour'");
    expect(await list()).toEqual([]);
    for (const each of [id, crypto.randomUUID(), '12']) await expect(undo(each)).rejects.toThrow('no such change');
  });

  test('offers nothing while the journal may have missed a change', async () => {
    const id = await mistake("UPDATE subscribers SET note = 'x'");
    await sql('ALTER TABLE subscribers DISABLE TRIGGER ALL; ALTER TABLE subscribers ENABLE TRIGGER ALL');
    expect(await deps().massChanges.list({ limit: 1 })).toEqual({ rows: [], next: null, has_journal: false });
    await expect(undo(id)).rejects.toThrow('may have missed changes');
    await ensureJournal(database().cluster);
  });
});

describe('changed subscribers', () => {
  test('get every value back, once, and the undo can be undone', async () => {
    const before = await rows();
    const id = await mistake(`
      UPDATE subscribers SET is_active = false, note = 'x', service_id = 2, reseller_id = 2, expires_at = '2001-01-01Z', fixed_ip = NULL,
                             username = username || '!', password_sealed = ${sealed('wrong')};
      UPDATE subscribers SET note = 'y'`);
    const after = await rows();
    const preview = await undo(id, { preview: true });
    expect(await rows()).toEqual(after);
    await database().newAudit();
    expect(await undo(id)).toEqual(preview);
    expect(preview.counts).toEqual({ ...NONE, reverted: 4 });
    expect(preview.examples[0]?.changes).toMatchObject({
      password: 'changed',
      expires_at: ['2001-01-01T00:00:00.000Z', '2090-03-25T11:00:00.000Z'],
    });
    expect(JSON.stringify(preview)).not.toContain('\\\\x');
    expect(await rows()).toEqual(before);
    expect(await column('row_version')).toEqual([1, 1, 1, 1]);
    expect((await undo(id)).counts).toEqual({ ...NONE, unchanged: 4 });
    expect(await database().newAudit()).toMatchObject([{ action: 'undo', changes: { change_id: id, reverted: 4 } }]);
    expect(await list()).toMatchObject([{ kind: 'undo', actor: 'admin' }, { undone_at: expect.any(String) }]);

    await undo(await newest());
    expect(await rows()).toEqual(after);
    expect((await list()).at(-1)?.undone_at).toBeNull();
    await undo(id);
    expect(await rows()).toEqual(before);
  });

  test('keep a field that somebody has changed since, even back to the same value', async () => {
    const id = await mistake(
      `UPDATE subscribers SET is_active = false, note = 'x', password_sealed = ${sealed('wrong')}`,
    );
    await sql(`UPDATE subscribers SET password_sealed = ${sealed('newer')} WHERE id = 1`);
    await sql('UPDATE subscribers SET is_active = true WHERE id = 2');
    await sql('UPDATE subscribers SET is_active = false WHERE id = 2');
    await sql('DELETE FROM subscribers WHERE id = 4');
    expect(leftOf(await undo(id))).toEqual([
      'anna changed_since password',
      'omar changed_since is_active',
      'sami deleted_since note is_active password',
    ]);
    expect(await column("is_active || ' ' || note")).toEqual(['true ', 'false ', 'true ']);
    expect(await passwords()).toEqual(['newer', 'of-omar', null]);
  });

  test('get service, expiry and reseller back only together', async () => {
    const id = await mistake('UPDATE subscribers SET service_id = 2, reseller_id = NULL WHERE id < 3');
    await sql("UPDATE subscribers SET expires_at = '2091-01-01Z' WHERE id = 1");
    expect(leftOf(await undo(id))).toEqual(['anna changed_since service_id reseller_id']);
    expect(await column('service_id')).toEqual([2, 1, 2, null]);
  });

  test('keep what is committed while the undo waits for their row', async () => {
    const id = await mistake("UPDATE subscribers SET note = 'x'");
    const reply = await racing("UPDATE subscribers SET note = 'newer' WHERE id = 2", () => undo(id));
    expect(leftOf(reply)).toEqual(['omar changed_since note']);
  });

  test('two mistakes are undone one after the other', async () => {
    const before = await rows();
    const first = await mistake(`UPDATE subscribers SET note = 'x', password_sealed = ${sealed('x')}`);
    const second = await mistake(`UPDATE subscribers SET note = 'y', password_sealed = ${sealed('y')}`);
    await bulk({ action: 'delete', ids: ALL });
    await undo(await newest());
    expect((await undo(first)).counts).toEqual({ ...NONE, left: 4 });
    await undo(second);
    await undo(first);
    expect(await rows()).toEqual(before);
  });

  test('keep a password that 2.2.0 has replaced, or that this key does not open', async () => {
    await sql(
      `UPDATE subscribers SET password_sealed = '\\x${createColumnSeal('cd'.repeat(32)).seal('x').toString('hex')}' WHERE id = 2`,
    );
    const id = await mistake(`UPDATE subscribers SET note = 'x', password_sealed = ${sealed('new')} WHERE id < 3`);
    await sql(
      `UPDATE cluster_journal SET old_values = old_values || '{"password_sealed": "changed"}' WHERE row_id = 1`,
    );
    const reply = await undo(id);
    expect(leftOf(reply)).toEqual(['anna secret_unknown password', 'omar password_unreadable password']);
    expect(reply.counts).toEqual({ ...NONE, reverted: 2, left: 2 });
    expect(await passwords()).toEqual(['new', 'new', null, null]);
  });

  test('keep a value whose old one is taken or gone, and get a service of the same name', async () => {
    const id = await mistake(
      "UPDATE subscribers SET fixed_ip = NULL, username = username || '!', service_id = NULL WHERE id <> 2",
    );
    await sql("INSERT INTO subscribers (username, fixed_ip) VALUES ('sami', '10.0.0.1')");
    await sql('DELETE FROM services WHERE id = 2');
    const left = ['anna! address_taken fixed_ip', 'lina! service_gone service_id', 'sami! name_taken username'];
    expect(leftOf(await undo(id))).toEqual(left);
    await sql(
      "INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_unit, pool) VALUES ('Office', 1, 1, 0, 'day', '')",
    );
    expect((await undo(id)).counts).toMatchObject({ reverted: 1 });
    expect(await column('service_id')).toEqual([1, 1, 3, null, null]);
    expect((await undo(id)).counts).toEqual({ ...NONE, unchanged: 1, left: 2 });
  });

  test("get an admin's own columns back exactly, except secret ones", async () => {
    await sql(
      `ALTER TABLE subscribers ADD "Account no" numeric DEFAULT 9007199254740993, ADD tags jsonb DEFAULT '{"a": [1.50]}', ADD wifi_pass text`,
    );
    const id = await mistake(
      `UPDATE subscribers SET "Account no" = 9007199254740992, tags = '[]', wifi_pass = 'x' WHERE id < 3`,
    );
    const reply = await undo(id);
    const [values] = await column(`concat_ws(' ', "Account no", tags, wifi_pass)`);
    await sql('ALTER TABLE subscribers DROP "Account no", DROP tags, DROP wifi_pass');
    expect(values).toBe('9007199254740993 {"a": [1.50]} x');
    expect(leftOf(reply)).toContain('anna secret_unknown wifi_pass');
  });
});

describe('a shortened expiry', () => {
  const SHORTEN = "UPDATE subscribers SET expires_at = '2090-02-25T11:00Z' WHERE id IN (1, 4)";
  const renewAnna = () => bulk({ action: 'renew', ids: [1] });
  const annasExpiry = async () => (await column('expires_at'))[0];

  test('comes back with a renewal that has happened to restore it, once', async () => {
    const id = await mistake(SHORTEN);
    await renewAnna();
    const declined = await undo(id, { add_renewals: false });
    expect(leftOf(declined)).toEqual(['anna renewed_since expires_at']);
    const old = '2090-03-25T11:00:00.000Z';
    const offer = {
      id: 1,
      username: 'anna',
      renewals: 1,
      old_expires_at: old,
      expires_at: old,
      new_expires_at: '2090-04-25T10:00:00.000Z',
    };
    expect(declined.renewals).toEqual([offer]);
    expect((await undo(id)).counts).toEqual({ ...NONE, reverted: 1, renewed: 1, unchanged: 1 });
    expect((await undo(id)).counts).toEqual({ ...NONE, unchanged: 2 });
    await renewAnna();
    expect((await undo(id)).counts).toMatchObject({ reverted: 0, renewed: 0 });
    expect(await annasExpiry()).toBe('2090-05-25T10:00:00.000Z');
  });

  test('comes back with each renewal of a subscriber whom the change had expired', async () => {
    const id = await mistake(
      "UPDATE subscribers SET expires_at = '2001-01-01Z', service_id = coalesce(service_id, 1), reseller_id = 2",
    );
    await bulk({ action: 'renew', ids: ALL });
    await sql("UPDATE subscribers SET expires_at = expires_at + interval '2 months' WHERE id = 1");
    const reply = await undo(id);
    expect(reply.renewals).toMatchObject([
      { username: 'anna', renewals: 3, new_expires_at: '2090-06-25T10:00:00.000Z' },
      { username: 'lina', renewals: 1, new_expires_at: null },
    ]);
    // Omar had expired anyway, and Sami has renewed another service.
    expect(leftOf(reply)).toEqual([
      'omar changed_since expires_at',
      'sami changed_since service_id expires_at reseller_id',
    ]);
    expect(await column('reseller_id')).toEqual([1, 2, 1, 2]);
  });

  test.each([
    [
      'SQL has put it back',
      "UPDATE subscribers SET expires_at = '2090-03-25T11:00Z' WHERE id IN (1, 4)",
      '2090-03-25T11:00:00.000Z',
    ],
    [
      'an import has set it',
      `UPDATE subscribers SET expires_at = '2090-04-25T10:00Z' WHERE id = 1; ${AS_IMPORT}`,
      '2090-04-25T10:00:00.000Z',
    ],
    [
      'two days were added',
      "UPDATE subscribers SET expires_at = '2090-02-27T11:00Z' WHERE id = 1",
      '2090-02-27T11:00:00.000Z',
    ],
  ])('gets no renewal after %s', async (_, change, expiry) => {
    const id = await mistake(SHORTEN);
    await sql(change);
    expect((await undo(id)).renewals).toEqual([]);
    expect(await annasExpiry()).toBe(expiry);
  });

  test('gets no renewal after a repair by a bulk action, by hand or by Recovery', async () => {
    const EXPIRE = 'UPDATE subscribers SET expires_at = now() WHERE id IN (1, 4)';
    const setTo = (month: string) => `UPDATE subscribers SET expires_at = '2090-${month}-25T11:00Z' WHERE id = 1`;
    await sql(
      "UPDATE radius_settings SET time_zone = 'UTC'; UPDATE services SET expiry_value = 1, expiry_unit = 'year'",
    );
    const expired = await mistake(EXPIRE);
    await sql("UPDATE subscribers SET expires_at = '2091-03-25T11:00Z' WHERE id = 1");
    expect(leftOf(await undo(expired))).toEqual(['anna changed_since expires_at']);
    await sql(`${setTo('03')}; UPDATE services SET expiry_unit = 'month'`);
    const shortened = await mistake(SHORTEN);
    await bulk({ action: 'add_days', days: 30, ids: [1] });
    expect((await undo(shortened)).renewals).toEqual([]);
    await sql(setTo('03'));
    const recovered = await mistake(SHORTEN);
    await sql(`SET LOCAL proxpanel.request_key = 'recovery'; ${setTo('03')}`);
    expect(leftOf(await undo(recovered))).toEqual(['anna changed_since expires_at']);
  });

  test('comes back with all renewals after the same mistake was made twice', async () => {
    const first = await mistake(SHORTEN);
    await renewAnna();
    const second = await mistake(`${SHORTEN}; ${AS_IMPORT}`);
    await renewAnna();
    await undo(second);
    await undo(first);
    expect(await annasExpiry()).toBe('2090-05-25T10:00:00.000Z');
  });

  test('an extension stays for those who have paid an invoice since', async () => {
    await sql(
      "INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor, status) VALUES (1, 'anna', 5, 'open'), (4, 'sami', 5, 'paid')",
    );
    await bulk({ action: 'add_days', days: 30, ids: [1, 4] });
    const id = await newest();
    await sql("UPDATE invoices SET status = 'paid'");
    expect(leftOf(await undo(id))).toEqual(['anna paid_since expires_at']);
  });

  test('an extension that a renewal has followed stays', async () => {
    await bulk({ action: 'add_days', days: 300, ids: [1] });
    const id = await newest();
    await renewAnna();
    expect(leftOf(await undo(id))).toEqual(['anna changed_since expires_at']);
  });
});

describe('deleted subscribers', () => {
  test('come back with id, password, invoices and open sessions, and that can be undone', async () => {
    await sql(`INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor) VALUES (1, 'anna', 5), (3, 'lina', 6);
               ${session('omar', 'NULL')}; ${session('anna', 'now()')}`);
    const before = await rows();
    const id = await mistake("UPDATE subscribers SET note = 'x'; DELETE FROM subscribers");
    expect((await undo(id)).counts).toEqual({ ...NONE, restored: 4 });
    expect(await rows()).toEqual(before);
    expect(await sql('SELECT subscriber_id AS id FROM invoices ORDER BY 1')).toEqual([{ id: 1 }, { id: 3 }]);
    expect((await undo(id)).counts).toEqual({ ...NONE, unchanged: 4 });
    await sql("UPDATE invoices SET status = 'paid' WHERE subscriber_id = 3");
    const redone = await undo(await newest());
    expect([redone.counts.removed, ...leftOf(redone)]).toEqual([2, 'omar in_use', 'lina in_use']);
  });

  test('stay away if their name or address is taken, or somebody has deleted them again', async () => {
    const id = await mistake('DELETE FROM subscribers');
    await sql("INSERT INTO subscribers (username, fixed_ip) VALUES ('omar', '10.0.0.1')");
    expect(leftOf(await undo(id))).toEqual(['anna address_taken', 'omar name_taken']);
    await sql('DELETE FROM subscribers WHERE id = 3');
    expect(leftOf(await undo(id))).toContain('lina changed_since');
    expect(await column('username')).toEqual(['sami', 'omar']);
  });

  test('take the place of those who have replaced them, as the preview says', async () => {
    const before = await rows();
    const id = await mistake(
      "DELETE FROM subscribers; INSERT INTO subscribers (username, fixed_ip) VALUES ('omar', '10.0.0.1')",
    );
    const preview = await undo(id, { preview: true });
    expect(preview.counts).toEqual({ ...NONE, restored: 4, removed: 1 });
    expect(await undo(id)).toEqual(preview);
    expect(await rows()).toEqual(before);
  });

  test('come back after a reload that has given their ids to others, unless those are in use', async () => {
    await sql("INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor) VALUES (1, 'anna', 5)");
    const before = await rows();
    const id = await mistake(`DELETE FROM subscribers; ALTER TABLE subscribers ALTER id RESTART;
      INSERT INTO subscribers (username) VALUES ('anna'), ('other')`);
    await sql("INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor) VALUES (2, 'other', 6)");
    expect(leftOf(await undo(id))).toEqual(['other in_use']);
    expect(await rows()).toEqual(before.with(1, expect.stringContaining('other')));
    expect(await sql('SELECT subscriber_id AS id FROM invoices ORDER BY 1')).toEqual([{ id: 1 }, { id: 2 }]);
    expect(await sql("INSERT INTO subscribers (username) VALUES ('next') RETURNING id")).toEqual([{ id: 5 }]);
  });
});

test('created subscribers are removed only if nothing has used them', async () => {
  const names = ['unused', 'edited', 'billed', 'online', 'offline', 'traffic', 'router', 'early'];
  await sql(session('early', 'NULL'));
  const id = await mistake(`INSERT INTO subscribers (username) SELECT unnest('{${names.join()}}'::text[])`);
  await sql(`UPDATE subscribers SET note = 'x' WHERE username = 'edited';
    INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor) VALUES (7, 'billed', 5);
    ${session('online', 'NULL')}; ${session('offline', 'now()')};
    INSERT INTO fup_counters VALUES (10, current_date, 1, 1); UPDATE radius_settings SET router_logins = '{router}'`);
  const reply = await undo(id);
  expect(reply.counts).toEqual({ ...NONE, removed: 1, left: 7 });
  expect(leftOf(reply)).toEqual(['edited changed_since', ...names.slice(2).map((name) => `${name} in_use`)]);
  expect((await column('username')).slice(4)).toEqual(names.slice(1));
});

test("a subscriber's audit log has its imports, bulk actions and undos, with old and new values", async () => {
  await sql(
    `INSERT INTO subscribers (username) VALUES ('new'); UPDATE subscribers SET password_sealed = ${sealed('x')}, note = 'n' WHERE id = 1; ${AS_IMPORT}`,
  );
  await bulk({ action: 'add_days', days: 1, ids: [1, 2] });
  await undo(await newest());
  await bulk({ action: 'disable', ids: [2] });
  const audit = (filters: object) => listAudit(database().panel, { limit: 2, ...filters });
  const [old, extended] = ['2090-03-25T11:00:00.000Z', '2090-03-26T10:00:00.000Z'];
  const first = await audit({ entity: 'subscriber', entity_id: '1' });
  expect(first.rows).toMatchObject([
    { action: 'undo', actor: 'admin', entity_id: '1', entity_name: 'anna', changes: { expires_at: [extended, old] } },
    { action: 'bulk', changes: { expires_at: [old, extended] } },
  ]);
  const second = await audit({ entity: 'subscriber', entity_id: '1', cursor: first.next });
  expect(second.rows.map(({ changes }) => changes)).toEqual([{ password: 'changed', note: ['', 'n'] }]);
  expect((await audit({ name: 'NEW' })).rows).toMatchObject([
    { action: 'import', changes: { username: 'new', is_active: true } },
  ]);
  expect((await audit({ name: 'anna', actor: 'rana' })).rows).toMatchObject([{ action: 'import' }]);
  expect((await audit({ entity: 'service', entity_id: '1' })).rows).toEqual([]);
});
