/** Write forwarding on a real pair (docs/api.md#write-forwarding). */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { noisePng } from '@proxpanel/panel/testing/png';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { IN_CLEAR, makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { importByApi } from '../support/imports.ts';
import { expectRefusal, subscribersOf } from '../support/panel-status.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';
import { putImage, sha256Of, shownHash } from '../support/uploads.ts';

const SETTINGS = '/api/cluster/settings';
const SUBSCRIBERS = '/api/subscribers';
const password = 'a long first password';
let pair: Pair;
let onMain: PanelClient;
let onSecondary: PanelClient;

beforeAll(async () => {
  pair = await makePair({ timers: 'long', writers: true, control: true, environment: IN_CLEAR });
  [onMain, onSecondary] = [panelOf(pair, pair.one), panelOf(pair, pair.other)];
  expectRefusal(await onSecondary.post(SUBSCRIBERS, { username: 'early' }), 'READ_ONLY');
  expectRefusal(await onMain.patch(SETTINGS, { forward_writes: true }), 'INVALID_REQUEST', 'needs TLS');
  await onMain.expectOk(onMain.patch(SETTINGS, { forward_writes: true, tls: 'on' }));
  await waitFor(() => onSecondary.expectOk(onSecondary.get<{ writes: { allowed: boolean } }>('/api/auth/me')), {
    describe: 'the secondary to forward writes',
    deadlineMs: 60_000,
    until: ({ writes }) => writes.allowed,
  });
  await waitUntilSettled(pair);
}, 240_000);

afterAll(() => pair.testbed.dispose());

async function expectWriteAndRead(panel: PanelClient, username: string, more: object = {}): Promise<void> {
  const { id } = await panel.expectOk(panel.post<{ id: number }>(SUBSCRIBERS, { username, ...more }));
  expect((await panel.get(`${SUBSCRIBERS}/${id}`)).body).toMatchObject({ username });
}

test('TLS cannot be turned off while writes are forwarded', async () => {
  expectRefusal(await onMain.patch(SETTINGS, { tls: 'off' }), 'INVALID_REQUEST', 'needs TLS');
});

test("main saves a forwarded write once, with the caller's name and address", async () => {
  const options = { localAddress: '127.0.0.77', headers: { 'idempotency-key': 'first' } };
  const first = await onSecondary.post(SUBSCRIBERS, { username: 'once' }, options);
  const second = await onSecondary.post(SUBSCRIBERS, { username: 'once' }, options);
  expect(second).toMatchObject({ status: 201, body: first.body, headers: { 'idempotent-replayed': 'true' } });
  const audited = await pair.one.postgres.query("SELECT actor, address FROM audit_log WHERE entity = 'subscriber'");
  expect(audited).toEqual([{ actor: 'admin', address: '127.0.0.77' }]);
  expectRefusal(await onSecondary.post(SUBSCRIBERS, { username: 'once' }), 'DUPLICATE');
});

test('an import is forwarded with its file and its options', async () => {
  const report = await importByApi(onSecondary, 'Name\nimported', 'username_column=Name&dry_run=true');
  expect(report).toMatchObject({ outcome: 'checked', preview: [{ username: 'imported' }] });
});

test('a bulk action is forwarded with more ids than an ordinary body may have', async () => {
  const ids = Array.from({ length: 60_000 }, (_, index) => 1_000_000 + index);
  const reply = await onSecondary.post(`${SUBSCRIBERS}/bulk`, { action: 'enable', ids });
  expect(reply.body).toMatchObject({ counts: { changed: 0, missing: ids.length } });
});

test('main refuses a caller that no member has sealed', async () => {
  const headers = { 'x-cluster-caller': '2 {"address":"127.0.0.9"}' };
  expectRefusal(await onMain.post(SUBSCRIBERS, { username: 'unsealed' }, { headers }), 'NOT_SIGNED_IN');
});

test('a new reseller signs in, sells and changes the password on the secondary', async () => {
  await onSecondary.expectOk(onSecondary.post('/api/resellers', { display_name: 'Shop', username: 'shop', password }));
  const reseller = await pair.other.panel().signIn('shop', password);
  const home = { name: 'Home', download_kbps: 1_000, upload_kbps: 1_000 };
  const service = await onSecondary.expectOk(onSecondary.post<{ id: number }>('/api/services', home));
  await expectWriteAndRead(reseller, 'sold', { service_id: service.id });
  const change = (current: string) =>
    reseller.post('/api/auth/password', { current_password: current, new_password: 'a long second password' });
  expectRefusal(await change('not the password'), 'BAD_CREDENTIALS');
  const cookies = [(await change(password)).headers['set-cookie'] ?? []].flat();
  const cookie = cookies.map((each) => each.split(';')[0]).join('; ');
  expect((await pair.other.panel().get(SUBSCRIBERS, { headers: { cookie } })).status).toBe(200);
  expectRefusal(await reseller.get(SUBSCRIBERS), 'NOT_SIGNED_IN');
});

test('an API token is made and used on the secondary', async () => {
  const wanted = { name: 'billing', scopes: ['panel'], own_password: pair.one.adminPassword };
  const { token } = await onSecondary.expectOk(onSecondary.post<{ token: string }>('/api/cluster/tokens', wanted));
  const headers = { authorization: `Bearer ${token}` };
  expect((await pair.other.panel().post(SUBSCRIBERS, { username: 'billed' }, { headers })).status).toBe(201);
});

test('the secondary shows an image as soon as its upload is answered', async () => {
  const logo = noisePng(300, 300);
  await putImage(onSecondary, 'logo', logo);
  expect(await shownHash(pair.other, 'logo')).toBe(sha256Of(logo));
  expect(await shownHash(pair.one, 'logo')).toBe(sha256Of(logo));
});

test('the next read shows a write that the secondary has not replayed', async () => {
  await pair.other.postgres.query('SELECT pg_wal_replay_pause()');
  try {
    await expectWriteAndRead(onSecondary, 'unreplayed');
    expect((await onSecondary.get('/api/subscribers.csv')).body).toContain('unreplayed');
    expect(await subscribersOf(pair.other)).not.toContain('unreplayed');
  } finally {
    await pair.other.postgres.query('SELECT pg_wal_replay_resume()');
  }
});

test('writes, reads and sign-ins at both addresses go through a switchover without an error', async () => {
  const written: string[] = [];
  const done = new AbortController();
  const repeat = async (step: (round: number) => Promise<unknown>): Promise<void> => {
    for (let round = 0; !done.signal.aborted; round += 1) await step(round);
  };
  const credentials = { username: 'admin', password: pair.one.adminPassword };
  const clients = Promise.allSettled([
    ...[onMain, onSecondary].map((panel, index) =>
      repeat(async (round) => {
        await expectWriteAndRead(panel, `client${index}-${round}`);
        written.push(`client${index}-${round}`);
      }),
    ),
    repeat(() => onMain.expectOk(onMain.get('/api/subscribers.csv'))),
    repeat(() => onMain.expectOk(onMain.post('/api/auth/login', credentials))),
  ]);
  try {
    await waitForOperation(pair, pair.one, await askToSwitch(pair, pair.one));
    expect((await waitUntilSettled(pair)).main.name).toBe('other');
  } finally {
    done.abort();
  }
  expect((await clients).filter(({ status }) => status === 'rejected')).toEqual([]);
  const saved = (await subscribersOf(pair.other)).filter((name) => name.startsWith('client'));
  expect(saved.toSorted()).toEqual(written.toSorted());
  await expectWriteAndRead(onMain, 'afterwards');
}, 180_000);
