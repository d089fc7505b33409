/**
 * Staff have entered the same things on both sides of a split (docs/failover.md#decisions). Each side works through the panel, so
 * that passwords are encrypted and hashed apart. The tests build on each other.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { BodyInputOf, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { nameOfRow, type AddAllResult, type NumberedRow } from '@proxpanel/contracts/cluster/lost-rows';
import { replacementSchemaOf } from '@proxpanel/contracts/cluster/replaceable-values';
import type { RowOptions } from '@proxpanel/contracts/cluster/row-decisions';
import { createAuthenticatorApp } from '@proxpanel/testbed/authenticator-app';
import { makePair, panelOf, type Pair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { linesOf, listAfterReturn, loseWrites } from '../support/lost-writes.ts';
import { expectRefusal } from '../support/panel-status.ts';
import { SECRET } from '../support/second-factor.ts';
import { isInDatabase, meStatus, signIn, signOut, type SignedIn } from '../support/sessions.ts';

const FIRST = 'the first password';
const EXPIRY = '2040-01-10T00:00:00.000Z';
const IMPORTED = ['plain', 'renewed', 'both', 'renamed-old', 'renamed-main'];

let pair: Pair;
let main: TestServer;
let panel: PanelClient;
let path: string;
let recoveryCodes: string[];
let token: string;
const sessions: Record<string, SignedIn> = {};

const get = <Reply>(address: string) => panel.expectOk(panel.get<Reply>(`${path}/${address}`));
const post = <Reply>(address: string, body: object) => panel.expectOk(panel.post<Reply>(`${path}/${address}`, body));
const addAll = () => post<AddAllResult>('add-all', { with_changes: true, with_questions: true });

async function rowOf(table: string, name: string | null): Promise<NumberedRow> {
  const { rows } = await get<ReplyOf<'lostRows'>>(`rows?table=${table}&limit=200`);
  const row = rows.find(({ old }) => nameOfRow(old) === name);
  if (row === undefined) throw new Error(`The list has no row "${String(name)}" of ${table}.`);
  return row;
}

async function optionsOf(table: string, name: string | null): Promise<RowOptions> {
  const { options } = await get<ReplyOf<'rowConflicts'>>(
    `conflicts?number=${String((await rowOf(table, name)).number)}`,
  );
  if (options === undefined) throw new Error(`"${String(name)}" is settled.`);
  return options;
}

async function add(table: string, name: string | null, body: Partial<BodyInputOf<'addLostRow'>> = {}) {
  const { number } = await rowOf(table, name);
  return panel.post<ReplyOf<'addLostRow'>>(`${path}/added`, { number, with_new_key: true, ...body });
}

const keeping = <Choice>(option: RowOptions['same'], choice: Choice) => ({
  keep: Object.fromEntries((option?.conflicts ?? []).map(({ id }) => [id, choice])),
});

async function signsIn(username: string, password: string, code?: string): Promise<string> {
  const { body } = await main.panel().post<{ code?: string }>('/api/auth/login', { username, password, code });
  return body.code ?? 'yes';
}

/** What both sides do. @param side ends each value in which the two differ. */
async function work(server: TestServer, side: 'old' | 'main'): Promise<void> {
  const own = panelOf(pair, server);
  const create = (address: string, body: object) => own.expectOk(own.post<{ id: number }>(`/api/${address}`, body));
  const idOf = async (name: string) =>
    Number(await linesOf(server, `SELECT id FROM subscribers WHERE username = '${name}'`));
  const change = async (address: string, values: object) => {
    const { row_version } = await own.expectOk(own.get<{ row_version: number }>(`/api/${address}`));
    await own.expectOk(own.patch(`/api/${address}`, { row_version, ...values }));
  };
  const edit = async (name: string, values: object) => change(`subscribers/${String(await idOf(name))}`, values);
  const setPassword = (name: string) =>
    own.expectOk(
      own.patch(`/api/people/${name}`, { password: `password on ${side}`, own_password: server.adminPassword }),
    );
  const speeds = { download_kbps: 9, upload_kbps: 9 };
  const service = { ...speeds, price_minor: 0, expiry_value: 1, expiry_unit: 'month', pool: '' };
  const offer = async (name: string) => {
    const { id } = await create('services', { name, ...service });
    await create('bandwidth-rules', { service_id: id, name: 'Night', from_time: '01:00', to_time: '05:00', ...speeds });
    return id;
  };

  // The ids of the two sides no longer agree.
  if (side === 'main') await offer('Only on main');
  const serviceId = await offer('Fibre');
  await create('nas', { name: `tower ${side}`, address: '192.0.2.1', secret: 'secret-of-the-router' });
  const { id: shop } = await create('resellers', {
    username: 'shop',
    display_name: 'Shop',
    password: `password on ${side}`,
  });
  await create('reseller-transactions', { reseller_id: shop, amount_minor: 500, note: '' });
  for (const username of IMPORTED) {
    const { id } = await create('subscribers', {
      username,
      password: 'one',
      service_id: serviceId,
      expires_at: EXPIRY,
    });
    await create('invoices', { subscriber_id: id, amount_minor: 10 });
  }
  const sold = await create('subscribers', { username: 'c1043', password: side, fixed_ip: '10.9.0.1' });
  await create('invoices', { subscriber_id: sold.id, amount_minor: 20 });
  await edit(`renamed-${side}`, { username: `now-${side}` });
  for (const expiry of ['2040-02-10', '2040-03-10']) await edit('both', { expires_at: `${expiry}T00:00:00.000Z` });
  await edit('regular', { password: 'the same on both' });
  await change('settings', { company_name: `Company of ${side}` });
  await setPassword('twice');
  await create('subscribers', { username: 'undated', password: 'one', service_id: serviceId });
  await create('people', { username: 'sam', role: 'admin', password: FIRST, own_password: server.adminPassword });
  await own.expectOk(own.put('/api/cluster/notifications/heartbeat', { url: `http://127.0.0.1:9/${side}` }));
  const kiosk = { username: 'repeated', display_name: 'Kiosk', password: FIRST };
  const repeated = await own.expectOk(
    own.post<{ id: number }>('/api/resellers', kiosk, { headers: { 'idempotency-key': 'one request' } }),
  );
  await own.expectOk(own.patch(`/api/people/${side}-leaver`, { is_active: false, own_password: server.adminPassword }));
  if (side === 'main') {
    await setPassword('reset');
    await create('people', { username: 'ali', role: 'viewer', password: FIRST, own_password: server.adminPassword });
    await own.expectOk(own.patch('/api/resellers/900', { password: 'password on main', row_version: 0 }));
    return;
  }
  await create('resellers', { username: 'ali', display_name: 'Ali', password: 'password on old' });
  await own.expectOk(own.patch('/api/resellers/900', { display_name: 'Kiosk', row_version: 0 }));
  await create('reseller-transactions', { reseller_id: shop, amount_minor: 500, note: '' });
  await edit('renewed', { expires_at: '2040-02-10T00:00:00.000Z' });
  await setPassword('once');
  await edit('undated', { expires_at: '2040-06-10T00:00:00.000Z' });
  await own.expectOk(
    own.patch(`/api/resellers/${String(repeated.id)}`, { password: 'password on old', row_version: 0 }),
  );
  const reset = await server.panel().signIn('reset', FIRST);
  await reset.expectOk(reset.post('/api/auth/end-other-sessions', {}));
  sessions['signed out'] = await signIn(server, 'main-leaver', FIRST);
  await signOut(server, sessions['signed out']);
  const sam = await server.panel().signIn('sam', FIRST);
  await sam.expectOk(
    sam.post('/api/cluster/tokens', { name: 'of sam', scopes: ['cluster:read'], own_password: FIRST }),
  );
  sessions['twice'] = await signIn(server, 'twice', 'password on old');
  const clerk = await server.panel().signIn('clerk', FIRST);
  const [invoice] = await linesOf(server, `SELECT id FROM invoices WHERE subscriber_name = 'plain'`);
  await clerk.expectOk(clerk.patch(`/api/invoices/${String(invoice)}`, { status: 'paid', row_version: 0 }));
  const factor = { current_password: FIRST, secret: SECRET, code: await createAuthenticatorApp(SECRET).nextCode() };
  const turnedOn = await clerk.expectOk(clerk.post<ReplyOf<'turnOnSecondFactor'>>('/api/auth/second-factor', factor));
  recoveryCodes = turnedOn.recovery_codes;
  await clerk.expectOk(clerk.post('/api/auth/login', { username: 'clerk', password: FIRST, code: recoveryCodes[0] }));
  const made = { name: 'billing', scopes: ['cluster:read'], own_password: server.adminPassword };
  token = (await own.expectOk(own.post<ReplyOf<'createToken'>>('/api/cluster/tokens', made))).token;
}

beforeAll(async () => {
  pair = await makePair({ control: true, names: { main: 'a', secondary: 'b' } });
  const { one: old, onePanel: first } = pair;
  [main, panel] = [pair.other, panelOf(pair, pair.other)];
  for (const username of ['once', 'twice', 'reset', 'clerk', 'old-leaver', 'main-leaver']) {
    const person = { username, role: 'admin', password: FIRST, own_password: old.adminPassword };
    await first.expectOk(first.post('/api/people', person));
  }
  await old.postgres.query(`
    UPDATE radius_settings SET time_zone = 'UTC'; INSERT INTO subscribers (username) VALUES ('regular');
    INSERT INTO users (id, username, role, password_hash) OVERRIDING SYSTEM VALUE
    SELECT 900, 'kiosk', 'reseller', password_hash FROM users WHERE username = 'once'`);
  await loseWrites(pair, old, main, async () => {
    // Otherwise Redis would bring the revocations, or the panel would fetch them. A cut link allows neither.
    await Promise.all([main.redis.stop(), main.bff.stop()]);
    await work(old, 'old');
  });
  await work(main, 'main');
  path = `/api/cluster/lost-rows/${(await listAfterReturn(pair, old, main)).id}`;
}, 240_000);

afterAll(() => pair.testbed.dispose());

test('no reply and no download has a hash or a second factor', async () => {
  const texts = [
    JSON.stringify(await get('rows?limit=200')),
    await get<string>('rows.csv'),
    await get<string>('rows.sql'),
  ];
  for (const text of [...texts, JSON.stringify(await optionsOf('users', 'twice'))]) {
    expect(text).toContain('twice');
    expect(text).not.toMatch(/argon2|recovery_hashes/);
  }
});

test('giving up the rest would name the renewal of a new subscriber, and the money', async () => {
  const { tables } = await get<ReplyOf<'openRows'>>('open');
  const named = Object.fromEntries(tables.map((table) => [table.name, table]));
  expect(named).toMatchObject({
    subscribers: { created: 7, changed: 1, renewed: 3 },
    invoices: { created: 6, amount_minor: 70, changed_later: 1 },
    reseller_transactions: { amount_minor: 1000, rows: [{ name: 'shop' }, { name: 'shop' }] },
  });
  expect(named['subscribers']?.rows.slice(0, 3).map(({ name }) => name)).toEqual(['undated', 'renewed', 'both']);
  expect(named).not.toHaveProperty('revoked_tokens');
});

describe('staff', () => {
  test('a sign-out reaches main without an admin', async () => {
    await expect.poll(() => isInDatabase(main, sessions['signed out'] as SignedIn), { timeout: 45_000 }).toBe(true);
  });

  test('a new password arrives, the old one ends, and other accounts stay as they are', async () => {
    const before = await signIn(main, 'once', FIRST);
    expect(await panel.expectOk(add('users', 'once'))).toMatchObject({ missing_secrets: [] });
    expect([await signsIn('once', 'password on old'), await signsIn('once', FIRST)]).toEqual([
      'yes',
      'BAD_CREDENTIALS',
    ]);
    await expect.poll(() => meStatus(main, before)).toBe(401);
    expect(await signsIn('clerk', FIRST)).toBe('yes');
  });

  test('a second factor arrives without its used code', async () => {
    await panel.expectOk(add('users', 'clerk'));
    expect(await signsIn('clerk', FIRST)).toBe('SECOND_FACTOR_NEEDED');
    expect(await signsIn('clerk', FIRST, recoveryCodes[0])).toBe('WRONG_CODE');
    expect(await signsIn('clerk', FIRST, recoveryCodes[1])).toBe('yes');
  });

  test('of two passwords, the admin picks one, and the sessions of both end', async () => {
    const mains = await signIn(main, 'twice', 'password on main');
    const valueOn = async (server: TestServer) =>
      Number(
        await linesOf(server, `SELECT extract(epoch FROM sessions_valid_from) FROM users WHERE username = 'twice'`),
      );
    const highest = Math.max(await valueOn(pair.one), await valueOn(main));
    expectRefusal(await add('users', 'twice'), 'ROW_CHANGED');
    const options = await optionsOf('users', 'twice');
    expect(options).toMatchObject({ differs: expect.arrayContaining(['password_hash']), same: null });
    await panel.expectOk(add('users', 'twice', keeping(options.add, 'old')));
    expect(await valueOn(main)).toBeGreaterThan(highest);
    expect(await signsIn('twice', 'password on old')).toBe('yes');
    expect(await signsIn('twice', 'password on main')).toBe('BAD_CREDENTIALS');
    for (const session of [mains, sessions['twice'] ?? mains])
      await expect.poll(() => meStatus(main, session)).toBe(401);
    expect(await panel.expectOk(add('users', 'twice', keeping(options.add, 'main')))).toMatchObject({
      was_settled: true,
    });
  });

  test('another change of an account does not bring a replaced password back', async () => {
    await panel.expectOk(add('users', 'kiosk', keeping((await optionsOf('users', 'kiosk')).add, 'old')));
    expect(await linesOf(main, 'SELECT display_name FROM users WHERE id = 900')).toEqual(['Kiosk']);
    expect([await signsIn('kiosk', FIRST), await signsIn('kiosk', 'password on main')]).toEqual([
      'BAD_CREDENTIALS',
      'yes',
    ]);
  });

  test('and nor does a sign-out of all sessions', async () => {
    expect((await optionsOf('users', 'reset')).add.conflicts).toEqual([]);
    await panel.expectOk(add('users', 'reset'));
    expect([await signsIn('reset', FIRST), await signsIn('reset', 'password on main')]).toEqual([
      'BAD_CREDENTIALS',
      'yes',
    ]);
  });

  test('a reseller whose creation was repeated still gets the later password', async () => {
    const { same } = await optionsOf('users', 'repeated');
    await panel.expectOk(add('users', 'repeated', { if_duplicate: 'already_there', ...keeping(same, 'old') }));
    expect(await signsIn('repeated', 'password on old')).toBe('yes');
  });

  test('a token waits for its owner, and follows to another name', async () => {
    expectRefusal(await add('api_tokens', 'of sam'), 'NOT_AVAILABLE', 'Add that account first');
    await panel.expectOk(add('users', 'sam', { instead: { username: 'sam-2' } }));
    await panel.expectOk(add('api_tokens', 'of sam'));
    expect(await linesOf(main, `SELECT owner FROM api_tokens WHERE name = 'of sam'`)).toEqual(['sam-2']);
  });

  test('the last admin stays', async () => {
    const { number } = await rowOf('users', 'old-leaver');
    // With their passwords gone, the other admins cannot sign in again. Their sessions last.
    await main.postgres.query(`UPDATE users SET password_hash = 'x' || password_hash WHERE username <> 'old-leaver'`);
    expect((await optionsOf('users', 'old-leaver')).add.obstacle?.code).toBe('IN_USE');
    expectRefusal(await panel.post(`${path}/added`, { number }), 'IN_USE', 'only admin');
    await main.postgres.query(
      `UPDATE users SET password_hash = substr(password_hash, 2) WHERE username <> 'old-leaver'`,
    );
    await panel.expectOk(add('users', 'old-leaver'));
    expect(await signsIn('old-leaver', FIRST)).not.toBe('yes');
  });

  test('one reseller of both sides is the same, but not one with another role', async () => {
    const shop = await optionsOf('users', 'shop');
    await panel.expectOk(add('users', 'shop', { if_duplicate: 'already_there', ...keeping(shop.same, 'main') }));
    expect([await signsIn('shop', 'password on main'), await signsIn('shop', 'password on old')]).toEqual([
      'yes',
      'BAD_CREDENTIALS',
    ]);
    expect(await optionsOf('users', 'ali')).toMatchObject({ same: null, add: { taken: [{ suggestion: 'ali-2' }] } });
    expectRefusal(await add('users', 'ali', { if_duplicate: 'already_there' }), 'NOT_AVAILABLE');
    await panel.expectOk(add('users', 'ali', { instead: { username: 'ali-2' } }));
    expect([await signsIn('ali-2', 'password on old'), await signsIn('ali', FIRST)]).toEqual(['yes', 'yes']);
    expect((await get<ReplyOf<'addedRows'>>('added')).staff).toEqual([]);
  });

  test('an API token arrives whole', async () => {
    await panel.expectOk(add('api_tokens', 'billing'));
    await expect.poll(async () => (await main.panel().useToken(token).get('/api/cluster/status')).status).toBe(200);
  });
});

test("the company's settings of both sides offer either version", async () => {
  const options = await optionsOf('panel_settings', null);
  expect(options.add.conflicts).toMatchObject([
    { old: { company_name: 'Company of old' }, main: { company_name: 'Company of main' } },
  ]);
  await panel.expectOk(add('panel_settings', null, keeping(options.add, 'old')));
  expect(await linesOf(main, 'SELECT company_name, row_version FROM panel_settings')).toEqual(['Company of old 2']);
});

test('so do two heartbeat URLs that differ only in their secret part', async () => {
  const { same } = await optionsOf('notification_targets', null);
  await panel.expectOk(add('notification_targets', null, { if_duplicate: 'already_there', ...keeping(same, 'old') }));
  const sql = 'SELECT secrets_sealed FROM notification_targets';
  expect(await linesOf(main, sql)).toEqual(await linesOf(pair.one, sql));
});

describe('business rows', () => {
  async function confirm(table: string, names: string[]): Promise<AddAllResult> {
    const pairs = (await addAll()).duplicates?.filter((each) => each.table === table) ?? [];
    expect(pairs.map(({ name }) => name).toSorted()).toEqual(names.toSorted());
    const rows = pairs.map(({ number, main_id }) => ({ number, main_id }));
    return post<AddAllResult>('duplicates', { if_duplicate: 'already_there', rows });
  }

  test('only real conflicts are questions, and the rows that wait for them are none', async () => {
    const { questions, waiting, changed } = await addAll();
    expect(questions?.map(({ table }) => table)).toEqual(['nas_devices', 'subscribers']);
    expect({ waiting, changed }).toEqual({ waiting: 13, changed: { subscribers: 1 } });
  });

  test('equal rows are confirmed together, and their later changes merge', async () => {
    await confirm('services', ['Fibre']);
    await confirm('bandwidth_rules', ['Night']);
    const { questions } = await confirm('subscribers', [
      'plain',
      'renewed',
      'both',
      'now-old',
      'renamed-main',
      'undated',
    ]);
    expect(questions).toEqual([{ table: 'subscribers', number: (await rowOf('subscribers', 'both')).number }]);
    const { is_equal: isEqual, same } = await optionsOf('subscribers', 'both');
    expect([isEqual, same?.conflicts]).toMatchObject([
      true,
      [{ renews_to: '2040-04-10T00:00:00.000Z', renewals: 2, renews_all_to: '2040-05-10T00:00:00.000Z' }],
    ]);
    await panel.expectOk(add('subscribers', 'both', { if_duplicate: 'already_there', ...keeping(same, 'renew_all') }));
    const expiries = `SELECT username, to_char(expires_at AT TIME ZONE 'UTC', 'MM') FROM subscribers WHERE service_id IS NOT NULL ORDER BY 1`;
    expect(await linesOf(main, expiries)).toEqual([
      'both 05',
      'now-main 01',
      'now-old 01',
      'plain 01',
      'renewed 02',
      'undated 06',
    ]);
  });

  test('two people with one name and address stay two', async () => {
    expect(await optionsOf('subscribers', 'c1043')).toMatchObject({
      is_equal: false,
      differs: ['password_sealed'],
      add: { obstacle: null, taken: expect.toSatisfy((all: object[]) => all.length === 2) },
    });
    expectRefusal(
      await add('subscribers', 'c1043', { instead: { username: 'c 1' } }),
      'INVALID_REQUEST',
      'Latin letters',
    );
    expectRefusal(await add('subscribers', 'c1043', { instead: { username: 'c1043-2' } }), 'DUPLICATE', 'fixed IP');
    await panel.expectOk(add('subscribers', 'c1043', { instead: { username: 'c1043-2', fixed_ip: null } }));
    expect(await optionsOf('nas_devices', 'tower old')).toMatchObject({
      same: null,
      main: { name: 'tower main' },
      add: { taken: [{ column: 'address', suggestion: null, may_be_none: false }] },
    });
    await panel.expectOk(add('nas_devices', 'tower old', { instead: { address: '192.0.2.2' } }));
  });

  test('one answer settles all pairs of invoices, and one row of main stands for one payment', async () => {
    await confirm('invoices', IMPORTED);
    await confirm('reseller_transactions', ['shop']);
    expect(await addAll()).toMatchObject({ skipped: [] });
    const invoices =
      'SELECT username, amount_minor, status FROM invoices JOIN subscribers ON subscribers.id = subscriber_id ORDER BY 1';
    expect(await linesOf(main, invoices)).toEqual([
      ...['both 10 open', 'c1043 20 open', 'c1043-2 20 open', 'now-main 10 open', 'now-old 10 open'],
      ...['plain 10 paid', 'renewed 10 open'],
    ]);
    expect(await linesOf(main, 'SELECT sum(amount_minor) FROM reseller_transactions')).toEqual(['1000']);
    expect(await get('open')).toEqual({ tables: [] });
  });

  test('the audit log names the clerk beside the admin who repaired', async () => {
    const { at } = await rowOf('invoices', 'plain');
    const entry = `SELECT actor, changes FROM audit_log WHERE entity = 'lost_row' AND changes -> 'status' ->> 1 = 'paid'`;
    expect(await main.postgres.query(entry)).toMatchObject([
      { actor: 'admin', changes: { done_by: 'clerk', done_at: at, done_on: 'a' } },
    ]);
  });
});

test('each unique value that a list can have takes another one', async () => {
  const keys = await main.postgres.query<{ name: string; columns: string[] }>(`
    SELECT relname AS name, ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = indrelid AND attnum = ANY (indkey)) AS columns
      FROM pg_index JOIN pg_class ON oid = indrelid
     WHERE indisunique AND NOT indisprimary AND relnamespace = 'public'::regnamespace AND relname NOT LIKE 'cluster\\_%'`);
  const fixed = keys.filter(({ name, columns }) =>
    columns.every((each) => replacementSchemaOf(name, each) === undefined),
  );
  expect(fixed).toEqual([{ name: 'radacct', columns: ['acctuniqueid'] }]);
});
