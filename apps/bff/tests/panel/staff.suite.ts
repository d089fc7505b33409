/** Tests the role staff, and changes of roles, on two servers (docs/panel.md#people). */
import { beforeAll, expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { Subscriber } from '@proxpanel/contracts/panel/subscribers';
import { createAuthenticatorApp } from '@proxpanel/testbed/authenticator-app';
import { waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { cli } from '../support/command-line.ts';
import { expectRefusal } from '../support/panel-status.ts';
import { addAdminWithFactor, SECRET, signInWithCode } from '../support/second-factor.ts';
import { refusals, signIn, waitUntilRefused } from '../support/sessions.ts';
import { sharedPair } from '../support/shared-pair.ts';

const password = 'works-at-the-counter';

let pair: Pair;
let main: TestServer;
let other: TestServer;
let admin: PanelClient;
let clerk: PanelClient;
let serviceId: number;

const addPerson = (username: string, role: string) =>
  admin.post('/api/people', { username, role, password, own_password: main.adminPassword });
const changePerson = (name: string, change: object) =>
  admin.patch(`/api/people/${name}`, { ...change, own_password: main.adminPassword });
const addSubscriber = (panel: PanelClient, username: string) =>
  panel.expectOk(panel.post<Subscriber>('/api/subscribers', { username, password: 'pw', service_id: serviceId }));

beforeAll(async () => {
  pair = await sharedPair();
  ({ one: main, other, onePanel: admin } = pair);
  await admin.expectOk(addPerson('clerk', 'staff'));
  clerk = await main.panel().signIn('clerk', password);
  const service = { name: 'At the counter', download_kbps: 8_000, upload_kbps: 2_000, price_minor: 2_500 };
  ({ id: serviceId } = await admin.expectOk(admin.post<{ id: number }>('/api/services', service)));
});

test('staff add, change, invoice and remove a subscriber, and read only the audit entries of such records', async () => {
  const { id } = await addSubscriber(clerk, 'walk-in');
  const path = `/api/subscribers/${String(id)}`;
  await clerk.expectOk(clerk.patch(path, { row_version: 0, password: 'another' }));
  const made = await clerk.expectOk(
    clerk.post<{ id: number }>('/api/invoices', { subscriber_id: id, amount_minor: 2_500 }),
  );
  await clerk.expectOk(clerk.patch(`/api/invoices/${String(made.id)}`, { row_version: 0, status: 'paid' }));
  expectRefusal(await clerk.patch(path, { row_version: 1, fixed_ip: '10.9.9.9' }), 'ADMIN_ONLY');
  expectRefusal(await clerk.patch(path, { row_version: 1, reseller_id: null }), 'ADMIN_ONLY');
  await clerk.expectOk(clerk.delete(path, { row_version: 1 }));
  expect((await clerk.get('/api/dashboard')).body).toMatchObject({ server: null });

  const audit = async (query: string) =>
    (await clerk.expectOk(clerk.get<ReplyOf<'listAudit'>>(`/api/audit-log?${query}`))).rows;
  expect((await audit('limit=5')).map(({ actor }) => actor)).toEqual(Array<string>(5).fill('clerk'));
  const kinds = new Set((await audit('limit=200')).map(({ entity }) => entity));
  expect([...kinds].toSorted()).toEqual(['invoice', 'service', 'subscriber']);
  for (const query of ['entity=user', 'name=clerk', 'entity_id=radius', 'entity=lost_row'])
    expect([query, await audit(query)]).toEqual([query, []]);
});

test('staff cannot change a subscriber with a router login', async () => {
  const { id } = await addSubscriber(admin, 'noc');
  const setLogins = async (names: string[]) => {
    const { row_version } = await admin.expectOk(admin.get<ReplyOf<'readRadiusSettings'>>('/api/settings/radius'));
    await admin.expectOk(admin.patch('/api/settings/radius', { row_version, router_logins: names }));
  };
  await setLogins(['noc']);
  const path = `/api/subscribers/${String(id)}`;
  for (const reply of [
    await clerk.patch(path, { row_version: 0, password: 'now-mine' }),
    await clerk.patch(path, { row_version: 0, username: 'mine' }),
    await clerk.post(`${path}/disconnect`),
    await clerk.delete(path, { row_version: 0 }),
  ]) {
    expectRefusal(reply, 'ADMIN_ONLY');
    expect(reply.body).toMatchObject({ error: '"noc" can log in to routers, so only an admin may change it.' });
  }
  await setLogins([]);
  await clerk.expectOk(clerk.delete(path, { row_version: 0 }));
});

test('a new role needs the password, ends the sessions on both servers, and counts from the next sign-in', async () => {
  await admin.expectOk(addPerson('nadia', 'admin'));
  expectRefusal(await admin.patch('/api/people/nadia', { role: 'staff', own_password: 'a guess' }), 'BAD_CREDENTIALS');
  for (const [role, cluster, invoices] of [
    ['staff', 403, 400],
    ['viewer', 200, 403],
    ['admin', 200, 400],
  ] as const) {
    const before = await signIn(main, 'nadia', password);
    expect(await admin.expectOk(changePerson('nadia', { role }))).toMatchObject({ role, is_active: true });
    expect(await refusals(main, before)).toEqual([401, 401]);
    await waitUntilRefused(other, before);
    const nadia = await main.panel().signIn('nadia', password);
    const statuses = [(await nadia.get('/api/cluster/status')).status, (await nadia.post('/api/invoices', {})).status];
    expect([role, statuses]).toEqual([role, [cluster, invoices]]);
  }
  expect(await cli(main, 'user', 'role', 'nadia', 'staff')).toMatchObject({ stdout: 'nadia has the role staff.' });
  expect((await cli(main, 'user', 'list')).stdout.split('\n')).toContain('nadia\tstaff');
});

test("an admin resets a colleague's second factor, but not their own", async () => {
  const [code = ''] = await addAdminWithFactor(pair, 'omar', createAuthenticatorApp(SECRET));
  const body = { username: 'omar', password: 'a-long-password', code };
  const { token } = await admin.expectOk(main.panel().post<ReplyOf<'login'>>('/api/auth/login', body));
  const reset = { has_second_factor: false, own_password: body.password };
  const options = { headers: { authorization: `Bearer ${token}` } };
  expectRefusal(await main.panel().patch('/api/people/omar', reset, options), 'INVALID_REQUEST');
  expect(await signInWithCode(main, 'omar')).toBe('SECOND_FACTOR_NEEDED');
  await admin.expectOk(changePerson('omar', { has_second_factor: false }));
  expect(await signInWithCode(main, 'omar')).toBe('signed in');
  expectRefusal(await main.panel().get('/api/auth/me', options), 'NOT_SIGNED_IN');
});

test('nobody becomes staff while a member runs a version without that role', async () => {
  const waitForOffer = (wanted: number) =>
    waitFor(() => admin.expectOk(admin.get<ReplyOf<'listPeople'>>('/api/people')), {
      describe: "main to learn the secondary's version",
      until: ({ members_without_staff: names }) => names?.length === wanted,
    });
  await other.bff.restart({ PANEL_VERSION: '2.2.0' });
  await waitForOffer(1);
  expectRefusal(await addPerson('too-early', 'staff'), 'NOT_AVAILABLE');
  expectRefusal(await changePerson('omar', { role: 'staff' }), 'NOT_AVAILABLE');
  for (const words of [
    ['add', 'too-early', '--role'],
    ['role', 'omar'],
  ])
    expect((await cli(main, 'user', ...words, 'staff')).stderr).toContain('does not know the role staff');
  // Whoever has the role can still be disabled.
  await admin.expectOk(changePerson('nadia', { is_active: false }));
  await other.bff.restart({ PANEL_VERSION: undefined });
  await waitForOffer(0);
  await waitUntilSettled(pair);
});
