/** Tests Idempotency-Key on two servers (docs/api.md#idempotency-keys). */
import { randomUUID } from 'node:crypto';
import { beforeAll, expect, test } from 'vitest';
import { pathWith, type Endpoint } from '@proxpanel/contracts/api/endpoint';
import { endpoints, type EndpointName, type ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { takesIdempotencyKey } from '@proxpanel/contracts/api/idempotency';
import { noisePng } from '@proxpanel/panel/testing/png';
import { createAuthenticatorApp } from '@proxpanel/testbed/authenticator-app';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { StrictRouter } from '@proxpanel/testbed/router/strict-router';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { expectRefusal, waitForStatus } from '../support/panel-status.ts';
import { sharedPair } from '../support/shared-pair.ts';

const password = 'a-long-password';
const secret = 'GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ';
const logo = { kind: 'logo' };
const covered = new Set<string>();

let main: TestServer;
let other: TestServer;
let admin: PanelClient;
let payment: object;

beforeAll(async () => {
  ({ one: main, other, onePanel: admin } = await sharedPair());
  const shop = await twice('createReseller', { username: 'shop', display_name: 'Shop', password });
  payment = { reseller_id: shop.id, amount_minor: 500 };
});

type Params = Record<string, string | number>;
type Caller = Pick<PanelClient, 'url' | 'token'>;

/** Returns a function that sends this request, each time with the same key. */
function keyed(name: EndpointName, body: object, params: Params = {}, key: string = randomUUID()) {
  const { method, path }: Endpoint = endpoints[name];
  const [type, sent] = Buffer.isBuffer(body) ? ['image/png', body] : ['application/json', JSON.stringify(body)];
  return async ({ url, token = '' }: Caller = admin) => {
    const headers = { authorization: `Bearer ${token}`, 'content-type': type, 'idempotency-key': key };
    const reply = await fetch(url + pathWith(path, params), { method, headers, body: sent });
    return { status: reply.status, headers: Object.fromEntries(reply.headers), body: await reply.json() };
  };
}

const count = async (rows: string): Promise<number> => (await main.postgres.query(`SELECT FROM ${rows}`)).length;

async function twice(
  name: EndpointName,
  body: object,
  params?: Params,
  notStored: object = {},
): Promise<{ id: number }> {
  const before = await count('audit_log');
  const send = keyed(name, body, params);
  const [first, second] = [await send(), await send()];
  await admin.expectOk(first);
  expect([second.status, second.body], name).toEqual([first.status, { ...(first.body as object), ...notStored }]);
  expect(second.headers['idempotent-replayed'], name).toBe('true');
  expect(await count('audit_log'), name).toBe(before + 1);
  covered.add(name);
  return first.body as { id: number };
}

async function repeatRecordWrites(): Promise<void> {
  const speeds = { name: 'Home', download_kbps: 8000, upload_kbps: 1000 };
  const service = await twice('createService', speeds);
  const night = { ...speeds, service_id: service.id, from_time: '01:00', to_time: '05:00' };
  const rows = [
    ['BandwidthRule', await twice('createBandwidthRule', night), { name: 'Night' }],
    ['Nas', await twice('createNas', { name: 'edge', address: '192.0.2.1', secret }), { name: 'core' }],
    ['Subscriber', await twice('createSubscriber', { username: 'rania', password }), { note: 'طرابلس' }],
    ['Service', service, { name: 'Office' }],
  ] as const;
  for (const [kind, row, change] of rows) {
    await twice(`change${kind}`, { ...change, row_version: 0 }, row);
    await twice(`remove${kind}`, { row_version: 1 }, row);
  }
  const subscriber = await twice('createSubscriber', { username: 'omar' });
  await twice('bulkAction', { action: 'disable', ids: [subscriber.id] });
  const { rows: changes } = await admin.expectOk(admin.get<ReplyOf<'listMassChanges'>>(endpoints.listMassChanges.path));
  await twice('undoMassChange', {}, { id: changes[0]?.id ?? '' }, { examples: [] });
  const invoice = await twice('createInvoice', { subscriber_id: subscriber.id, amount_minor: 100 });
  await twice('changeInvoice', { status: 'paid', row_version: 0 }, invoice);
  await twice('createTransaction', payment);
  await twice('changePanelSettings', { company_name: 'Net', row_version: 0 });
  await twice('changeRadiusSettings', { time_zone: 'Asia/Beirut', row_version: 0 });
  await twice('changeRetention', { keep_days: { events: 365 }, row_version: 0 });
  await twice('putUpload', noisePng(8, 8), logo);
  await twice('removeUpload', {}, logo);
}

async function repeatRouterWrites(): Promise<void> {
  using router = new StrictRouter({ entries: [{ address: main.address, port: 0, accountingPort: 0 }], secret });
  const coa = { coa_enabled: true, coa_port: await router.acceptCoa() };
  await twice('testCoa', {}, await twice('createNas', { name: 'tower', address: '127.0.0.1', secret, ...coa }));
  const online = await twice('createSubscriber', { username: 'online' });
  await main.postgres.query(`
    INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress) VALUES ('1', '1', 'online', '127.0.0.1'), ('2', '2', 'gone', '127.0.0.1');
    INSERT INTO cluster_coa_changes (kind, username, due_at) VALUES ('removed', 'gone', now() - interval '1 hour')`);
  await twice('disconnectSubscriber', {}, online);
  const readHeld = async () => (await admin.expectOk(admin.get<ReplyOf<'coaStatus'>>('/api/nas/coa'))).held.until;
  const until = await waitFor(readHeld, { describe: 'the old disconnect to be held' });
  await twice('settleHeldDisconnects', { action: 'discard', until });
  await main.postgres.query('DELETE FROM nas_devices');
}

async function repeatAccountWrites(): Promise<void> {
  const kiosk = await twice('createReseller', { username: 'kiosk', display_name: 'Kiosk', password });
  await twice('changeReseller', { password, row_version: 0 }, kiosk);
  await twice('createPerson', { username: 'ann', role: 'admin', password, own_password: main.adminPassword });
  await main.panel().signIn('ann', password);
  const { sessions } = await admin.expectOk(admin.get<ReplyOf<'listSessionsOf'>>('/api/people/ann/sessions'));
  await twice('endSessionOf', {}, { name: 'ann', id: sessions[0]?.id ?? '' });
  await twice('changePerson', { password, own_password: main.adminPassword }, { name: 'ann' });

  let { token } = await main.panel().signIn('ann', password);
  const app = createAuthenticatorApp(secret);
  for (const [name, body] of [
    ['endOtherSessions', {}],
    ['turnOnSecondFactor', { current_password: password, secret, code: await app.nextCode() }],
    ['turnOffSecondFactor', { current_password: password, code: await app.nextCode() }],
    ['changePassword', { current_password: password, new_password: `${password}-2` }],
  ] as const) {
    const send = keyed(name, body);
    ({ token } = (await admin.expectOk(send({ url: admin.url, token }))) as { token: string });
    expectRefusal(await send({ url: admin.url, token }), 'ALREADY_DONE');
    covered.add(name);
  }
}

test('every write of the panel happens once, and no secret is stored', async () => {
  await repeatRecordWrites();
  await repeatRouterWrites();
  await repeatAccountWrites();
  const writes = Object.entries(endpoints).filter(([, endpoint]) => takesIdempotencyKey(endpoint));
  expect(covered).toEqual(new Set(writes.map(([name]) => name)));
  const stored = JSON.stringify(await main.postgres.query('SELECT reply FROM idempotency_keys'));
  expect(stored).not.toMatch(new RegExp(`${password}|${secret}|argon2|sealed|token|recovery`));
});

test('concurrent repeats make one payment', async () => {
  const before = await count('reseller_transactions');
  const send = keyed('createTransaction', payment);
  const replies = await Promise.all(Array.from({ length: 8 }, () => admin.expectOk(send())));
  expect(new Set(replies.map((reply) => JSON.stringify(reply))).size).toBe(1);
  expect(await count('reseller_transactions')).toBe(before + 1);
});

test('a key is bound to user, route and body by its first success', async () => {
  const add = (body: object, key = 'order 7') => keyed('createSubscriber', body, {}, key);
  expectRefusal(await add({ username: 'one', service_id: 999 })(), 'NOT_FOUND');
  const { body } = await add({ username: 'one', password })();
  expect(await add({ password, username: 'one' }, '"order 7"')()).toMatchObject({ status: 201, body });
  expectRefusal(await add({ username: 'one', password: secret })(), 'KEY_REUSED');
  expectRefusal(await keyed('createTransaction', payment, {}, 'order 7')(), 'KEY_REUSED');
  const sold = { name: 'Sold', download_kbps: 1_000, upload_kbps: 1_000 };
  const service = await admin.expectOk(admin.post<{ id: number }>('/api/services', sold));
  await admin.expectOk(add({ username: 'two', service_id: service.id })(await main.panel().signIn('shop', password)));
  for (const key of ['', 'k'.repeat(256)]) expectRefusal(await add({ username: 'three' }, key)(), 'INVALID_REQUEST');
});

test('an expired key is free again, and a write removes a limited number of others', async () => {
  const send = keyed('createTransaction', payment);
  const first = await admin.expectOk(send());
  await main.postgres.query(`UPDATE idempotency_keys SET expires_at = now() - interval '1 s';
    INSERT INTO idempotency_keys SELECT n, '', 'null', now() - interval '1 s' FROM generate_series(1, 30) n`);
  const before = await count('idempotency_keys');
  expect(await admin.expectOk(send())).not.toEqual(first);
  expect(await count('idempotency_keys')).toBe(before - 20);
});

test('without the table, only a write with a key waits, and is then refused', async () => {
  const send = keyed('createSubscriber', { username: 'early' });
  await main.postgres.query('ALTER TABLE idempotency_keys RENAME TO not_yet');
  expectRefusal(await send(), 'STARTING');
  const waiting = send();
  await admin.expectOk(admin.post('/api/subscribers', { username: 'keyless' }));
  await main.postgres.query('ALTER TABLE not_yet RENAME TO idempotency_keys');
  await admin.expectOk(waiting);
});

test('a late repeat does not replace a newer image', async () => {
  const send = keyed('putUpload', noisePng(9, 9), logo);
  await admin.expectOk(send());
  const newer = await admin.expectOk(keyed('putUpload', noisePng(10, 10), logo)());
  await admin.expectOk(send());
  expect((await admin.get('/api/uploads')).body).toEqual({ uploads: [newer] });
});

test('with sync, a replay waits for the standby, which then has the key', async () => {
  await admin.expectOk(admin.patch('/api/cluster/settings', { durability: 'sync' }));
  await waitForStatus(admin, 'sync', ({ durability }) => durability?.state === 'sync');
  await other.postgres.kill();
  const pay = keyed('createTransaction', { ...payment, note: 'unsure' });
  const upload = keyed('putUpload', noisePng(11, 11), logo);
  const interrupt = "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
  for (const send of [pay, pay, upload]) {
    const reply = send();
    await waitFor(async () => (await main.postgres.query(interrupt)).length > 0, { describe: 'a commit to wait' });
    expect(JSON.stringify((await reply).body)).toMatch(/outcome_unknown/i);
  }
  await other.postgres.start();
  await waitFor(async () => (await count("pg_stat_replication WHERE state = 'streaming'")) > 0, { describe: 'WAL' });
  const image = await admin.expectOk(upload());
  expect((await admin.get('/api/uploads')).body).toEqual({ uploads: [image] });
  await admin.expectOk(pay());
  expect(await count("reseller_transactions WHERE note = 'unsure'")).toBe(1);

  const keys = () => other.postgres.query("SELECT FROM idempotency_keys WHERE reply::text LIKE '%unsure%'");
  await expect.poll(keys).toHaveLength(1);
});
