/** Values as people type them, through the API and SQL of a real server (docs/api.md#values). */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { formatEnvFile } from '@proxpanel/cli/env-file';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import { run } from '@proxpanel/testbed/command';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';

let testbed: Testbed;
let server: TestServer;
let panel: PanelClient;

beforeAll(async () => {
  testbed = await createTestbed({ timers: 'long' });
  server = await testbed.addServer('main');
  panel = await server.panel().signIn();
  await server.postgres.query("UPDATE radius_settings SET time_zone = 'Asia/Baghdad'");
});
afterAll(() => testbed.dispose());

const THIRD_OF_APRIL = '2027-04-02T21:00:00.000Z';
const create = (path: string, body: object) =>
  panel.expectOk(panel.post<{ id: number; row_version: number }>(path, body));
const login = (username: string, password = server.adminPassword) =>
  server.panel().post<{ token: string }>('/api/auth/login', { username, password });

async function send(path: string, init: RequestInit = {}): Promise<Response> {
  const headers = { authorization: `Bearer ${(await login('admin')).body.token}`, 'content-type': 'application/json' };
  return fetch(`${server.url}${path}`, { ...init, headers });
}

test.each(['2027-04-03', '20270403', '03.04.2027', '3.4.27 0:00', '3 Apr 2027', '1806699600'])(
  'the API and SQL both read %s as 3 April in the business zone',
  async (text) => {
    expect(await server.postgres.query(`SELECT panel_time_of('${text}') AS at`)).toEqual([
      { at: new Date(THIRD_OF_APRIL) },
    ]);
    const body = { username: text.replaceAll(/\W/g, '_'), expires_at: text };
    expect(await create('/api/subscribers', body)).toMatchObject({ expires_at: THIRD_OF_APRIL });
  },
);

test('a change and an invoice take a date too, but no ambiguous one', async () => {
  const { id, row_version } = await create('/api/subscribers', { username: 'payer' });
  const change = (text: string) => panel.patch(`/api/subscribers/${String(id)}`, { row_version, expires_at: text });
  expect((await change('03/04/2027')).body).toMatchObject({
    field: 'expires_at',
    error: expect.stringContaining('which number is the day'),
  });
  for (const text of ['46480', '0001-01-01', '9999-12-31T23:00:00-05:00']) {
    expect((await change(text)).status, text).toBe(400);
  }
  expect((await change('2027-04-03')).body).toMatchObject({ expires_at: THIRD_OF_APRIL });
  const invoice = await create('/api/invoices', { subscriber_id: id, amount_minor: 1, due_at: '2027-04-03' });
  expect(invoice).toMatchObject({ due_at: THIRD_OF_APRIL });
});

test('SQL refuses a count of days and an ambiguous date, and reads a clear one with the month first', async () => {
  await expect(server.postgres.query("SELECT panel_time_of('46480')")).rejects.toThrow('is no time');
  await expect(server.postgres.query("SELECT panel_time_of('04/03/2027')")).rejects.toThrow('which number is the day');
  expect(await server.postgres.query("SELECT panel_time_of('04.13.2027') AS at")).toEqual([
    { at: new Date('2027-04-12T21:00Z') },
  ]);
});

test.each([
  ['+15550100', '\u200f+١٥٥٥'],
  ['AA:BB:CC:DD:EE:01', 'ee:٠١'],
])('%s is a name in the API and in SQL, and is found with Arabic digits', async (username, search) => {
  await create('/api/subscribers', { username });
  await server.postgres.query(
    `INSERT INTO radcheck (username, attribute, value) VALUES ('${username}', 'Expiration', '20270403')`,
  );
  const found = await panel.get(`/api/subscribers?search=${encodeURIComponent(search)}`);
  expect(found.body).toMatchObject({ subscribers: [{ username, expires_at: THIRD_OF_APRIL }] });
});

test("a router's address may be padded and have Arabic digits", async () => {
  const body = { name: 'Edge', address: '\u200e١٩٢.168.001.010 ', secret: 'radius-secret' };
  expect(await create('/api/nas', body)).toMatchObject({ address: '192.168.1.10' });
});

test('sign-in ignores case unless two accounts differ only in it', async () => {
  expect((await login('Admin')).body).toMatchObject({ user: { username: 'admin' } });
  await create('/api/resellers', { username: 'rob', display_name: 'rob', password: server.adminPassword });
  // Only earlier releases accept such a second name.
  await server.postgres.query(
    "INSERT INTO users (username, role, password_hash) SELECT 'Rob', role, password_hash FROM users WHERE username = 'rob'",
  );
  for (const username of ['rob', 'Rob']) expect((await login(username)).body).toMatchObject({ user: { username } });
  expect((await login('ROB')).status).toBe(401);
});

test('all spellings of a name share its ten attempts', async () => {
  for (let attempt = 0; attempt < 10; attempt += 1) await login('nora', 'wrong');
  expect((await login('Nora', 'wrong')).status).toBe(429);
});

test('JSON that is not UTF-8 is refused', async () => {
  const body = Buffer.from(JSON.stringify({ username: 'rene', note: 'René' }), 'latin1');
  const reply = await send('/api/subscribers', { method: 'POST', body });
  expect([reply.status, await reply.text()]).toEqual([400, expect.stringContaining('UTF-8')]);
});

test.each(['/api/subscribers.csv', '/api/cluster/events.csv'])('%s has a byte order mark on request', async (path) => {
  const read = async (query: string) => Buffer.from(await (await send(path + query)).arrayBuffer()).toString();
  expect(await read('')).toMatch(/^\w+,/);
  expect(await read('?bom=true')).toMatch(/^\ufeff\w+,[^\ufeff]*$/);
});

test('the service and the commands name the same line without effect', async () => {
  const file = join(server.directory, 'typed.env');
  await writeFile(file, `auto_failover=off\n${formatEnvFile(server.bff.environment)}`);
  for (const [program, ...words] of [
    ['env-file.js', 'systemd', file, `${file}.copy`],
    ['cli.js', '--env-file', file, 'status'],
  ] as const) {
    const { stderr } = await run([process.execPath, join(builtBffPath, '..', program), ...words]);
    expect(stderr).toBe(`Warning: line 1 of ${file} has no effect: write AUTO_FAILOVER=value.`);
  }
});
