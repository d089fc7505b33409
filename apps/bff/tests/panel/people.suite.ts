/** Tests the panel's people on two servers (docs/panel.md#people). */
import { beforeAll, expect, test } from 'vitest';
import { z } from 'zod';
import type { LoginReply } from '@proxpanel/contracts/accounts/auth';
import type { Endpoint } from '@proxpanel/contracts/api/endpoint';
import { endpoints, type EndpointName, type ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { expectRefusal } from '../support/panel-status.ts';
import { SECRET } from '../support/second-factor.ts';
import { sharedPair } from '../support/shared-pair.ts';

let main: TestServer;
let other: TestServer;
let mainPanel: PanelClient;

beforeAll(async () => {
  ({ one: main, other, onePanel: mainPanel } = await sharedPair());
});

const waitForCopy = (username: string) =>
  waitFor(() => other.postgres.query('SELECT FROM users WHERE username = $1', [username]), {
    describe: `the secondary to have the user ${username}`,
    until: (rows) => rows.length === 1,
  });

test('a viewer reads records and the cluster on both servers, and changes nothing but the own password', async () => {
  const vera = { username: 'vera', role: 'viewer', password: 'only-looks-at-it' };
  const own = { own_password: main.adminPassword };
  expectRefusal(await mainPanel.post('/api/people', { ...vera, own_password: 'a guess' }), 'BAD_CREDENTIALS');
  const made = await mainPanel.post('/api/people', { ...vera, ...own });
  const shown = { username: 'vera', role: 'viewer', is_active: true, has_second_factor: false };
  expect([made.status, made.body]).toEqual([201, shown]);
  await waitForCopy('vera');
  const onMain = await main.panel().signIn(vera.username, vera.password);
  const onOther = await other.panel().signIn(vera.username, vera.password);
  const { people } = await onMain.expectOk(onMain.get<ReplyOf<'listPeople'>>('/api/people'));
  const employees = people.filter(({ role }) => role !== 'reseller');
  expect(employees.map(({ username, role }) => `${username} ${role}`)).toEqual(['admin admin', 'vera viewer']);
  const lists = ['subscribers', 'services', 'nas', 'resellers', 'invoices', 'audit-log', 'dashboard', 'cluster/status'];
  for (const panel of [onMain, onOther]) {
    for (const path of lists) expect([path, (await panel.get(`/api/${path}`)).status]).toEqual([path, 200]);
    expectRefusal(await panel.post('/api/cluster/secret/rotate', {}), 'ADMIN_ONLY');
    expectRefusal(await panel.post('/api/cluster/promote', {}), 'ADMIN_ONLY');
  }
  for (const path of ['/api/subscribers', '/api/services', '/api/people']) {
    expectRefusal(await onMain.post(path, {}), 'ADMIN_ONLY');
  }
  const passwords = { current_password: vera.password, new_password: 'still-only-looks' };
  await onMain.expectOk(onMain.post('/api/auth/password', passwords));
  const off = await mainPanel.expectOk(mainPanel.patch('/api/people/vera', { is_active: false, ...own }));
  expect(off).toEqual({ ...shown, is_active: false });
  expectRefusal(await onMain.get('/api/services'), 'NOT_SIGNED_IN');
});

/** Signs in as the admin with this browser, and returns the client and the session's id. */
async function openSession(server: TestServer, browser: string) {
  const body = { username: 'admin', password: server.adminPassword };
  const headers = { 'user-agent': `Mozilla/5.0 (Windows NT 10.0; Win64) ${browser}/140.0` };
  const signedIn = await server.panel().post<LoginReply>('/api/auth/login', body, { headers });
  expect(signedIn.status).toBe(200);
  const options = { headers: { authorization: `Bearer ${signedIn.body.token}` } };
  const list = () => server.panel().get<ReplyOf<'listSessions'>>('/api/auth/sessions', options);
  const { sessions } = await server.panel().expectOk(list());
  const id = sessions.find((session) => session.is_current)?.id ?? '';
  const end = (ended: string) => server.panel().delete(`/api/auth/sessions/${ended}`, undefined, options);
  return { id, list, end, browsers: async () => (await list()).body.sessions.map((session) => session.browser) };
}

test('a person lists the open sessions of both servers on either one, and ends one of them everywhere', async () => {
  const onMain = await openSession(main, 'Firefox');
  const onOther = await openSession(other, 'Edg');
  for (const session of [onMain, onOther]) {
    const seen = await waitFor(session.list, {
      describe: 'both sessions to be listed',
      until: ({ body }) => [onMain, onOther].every(({ id }) => body.sessions.some((each) => each.id === id)),
    });
    expect(seen.body.sessions.filter((each) => each.is_current).map(({ id }) => id)).toEqual([session.id]);
    expect(seen.body.sessions.find(({ id }) => id === onOther.id)).toMatchObject({
      browser: 'Edge',
      system: 'Windows',
    });
  }
  expectRefusal(await onOther.end('00000000-0000-4000-8000-000000000000'), 'NOT_FOUND');
  // A secondary writes nothing to its database, and ends the session all the same.
  expect((await onOther.end(onMain.id)).status).toBe(200);
  expect((await onMain.list()).status).toBe(401);
  expect(await onOther.browsers()).not.toContain('Firefox');
});

test("an admin ends another person's session on main, and the audit log says so", async () => {
  const will = { username: 'will', role: 'viewer', password: 'only-looks', own_password: main.adminPassword };
  await mainPanel.expectOk(mainPanel.post('/api/people', will));
  const willsPanel = await main.panel().signIn('will', 'only-looks');
  const path = '/api/people/will/sessions';
  expectRefusal(await willsPanel.get(path), 'ADMIN_ONLY');
  const { sessions } = await mainPanel.expectOk(mainPanel.get<ReplyOf<'listSessionsOf'>>(path));
  expect(sessions).toMatchObject([{ is_current: false, address: expect.any(String) }]);
  await mainPanel.expectOk(mainPanel.delete(`${path}/${sessions[0]?.id ?? ''}`));
  expectRefusal(await willsPanel.get('/api/services'), 'NOT_SIGNED_IN');
  const { rows } = await mainPanel.expectOk(mainPanel.get<ReplyOf<'listAudit'>>('/api/audit-log?limit=1'));
  expect(rows).toMatchObject([
    { actor: 'admin', entity: 'user', entity_id: 'will', changes: { sessions: 'one ended' } },
  ]);
});

test('all routes that ask for your own password share one limit on guesses', async () => {
  const [own, current] = [{ own_password: 'a guess' }, { current_password: 'a guess' }];
  const guesses = {
    changePassword: { ...current, new_password: 'a-long-password' },
    turnOnSecondFactor: { ...current, secret: SECRET, code: '123456' },
    turnOffSecondFactor: { ...current, code: '123456' },
    createPerson: { ...own, username: 'mole', role: 'admin', password: 'a-long-password' },
    changePerson: own,
    createToken: { ...own, name: 'mole', scopes: ['metrics'] },
  };
  const asking = Object.entries<Endpoint>(endpoints).filter(
    ([, { body }]) =>
      body !== undefined &&
      /"(own|current)_password"/.test(JSON.stringify(z.toJSONSchema(body, { io: 'input', unrepresentable: 'any' }))),
  );
  expect(asking.map(([name]) => name).toSorted()).toEqual(Object.keys(guesses).toSorted());
  const gina = { username: 'gina', role: 'admin', password: 'a-long-password', own_password: main.adminPassword };
  await mainPanel.expectOk(mainPanel.post('/api/people', gina));
  const stolen = await main.panel().signIn(gina.username, gina.password);
  const round = async (): Promise<number[]> => {
    const statuses = [];
    for (const [name, body] of Object.entries(guesses)) {
      const { method, path } = endpoints[name as EndpointName];
      const send = method.toLowerCase() as 'post';
      statuses.push((await stolen[send](path.replace(':name', 'admin'), body)).status);
    }
    return statuses;
  };
  expect([await round(), await round(), await round()].flat()).toEqual([
    ...Array<number>(10).fill(401),
    ...Array<number>(8).fill(429),
  ]);
  // Other people are not held up.
  await mainPanel.expectOk(mainPanel.patch('/api/people/gina', { is_active: false, own_password: main.adminPassword }));
});
