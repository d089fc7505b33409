/** Tests API tokens on two servers (docs/api.md#api-tokens). */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { cli } from '../support/command-line.ts';
import { expectRefusal } from '../support/panel-status.ts';
import { sharedPair } from '../support/shared-pair.ts';

const TOKENS = '/api/cluster/tokens';

let main: TestServer;
let other: TestServer;
let admin: PanelClient;

beforeAll(async () => {
  ({ one: main, other, onePanel: admin } = await sharedPair());
});

const bearer = (token: string) => ({ headers: { authorization: `Bearer ${token}` } });
const statusWith = async (server: TestServer, token: string) =>
  (await server.panel().get('/api/cluster/status', bearer(token))).status;
const waitForStatus = (server: TestServer, token: string, wanted: number) =>
  waitFor(() => statusWith(server, token), {
    describe: `${server.name} to answer ${String(wanted)}`,
    until: (status) => status === wanted,
  });

async function create(name: string, ...scopes: string[]): Promise<string> {
  const body = { name, scopes, own_password: main.adminPassword };
  const { token } = await admin.expectOk(admin.post<ReplyOf<'createToken'>>(TOKENS, body));
  await waitForStatus(other, token, 200);
  return token;
}

test('a token acts under its name, also when forwarded, and only its hash is stored', async () => {
  const token = await create('الفوترة', 'cluster:change', 'panel');
  await admin.expectOk(other.panel().patch('/api/cluster/nodes/2', { display_name: 'Spare' }, bearer(token)));
  await admin.expectOk(main.panel().post('/api/subscribers', { username: 'rania' }, bearer(token)));
  expectRefusal(await other.panel().post('/api/cluster/secret/rotate', {}, bearer(token)), 'ADMIN_ONLY');
  for (const path of ['/api/cluster/events', '/api/audit-log']) {
    expect(JSON.stringify((await admin.get(path)).body)).toContain('"actor":"token:الفوترة"');
  }
  const stored = [
    await main.postgres.query('TABLE api_tokens'),
    await main.postgres.query('TABLE audit_log'),
    await readFile(join(main.stateDirectory, 'api-tokens.json'), 'utf8'),
  ];
  expect(JSON.stringify(stored)).not.toContain(token.slice(4));
});

test('creating takes main, the password and a free name', async () => {
  await create('taken', 'cluster:read');
  const body = { name: ' taken ', scopes: ['metrics'], own_password: main.adminPassword };
  expectRefusal(await admin.post(TOKENS, body), 'DUPLICATE');
  expectRefusal(await admin.post(TOKENS, { ...body, own_password: 'wrong' }), 'BAD_CREDENTIALS');
  const onOther = await other.panel().signIn('admin', main.adminPassword);
  expectRefusal(await onOther.post(TOKENS, body), 'READ_ONLY');
});

test('the command line creates a token on main, and revokes it on the secondary', async () => {
  expect((await cli(main, 'token', 'create', 'cron', '--scope', 'all')).stderr).toContain('The scopes are');
  const token = (await cli(main, 'token', 'create', 'cron', '--scope', 'metrics, cluster:read')).stdout.trim();
  expect(await statusWith(main, token)).toBe(200);
  await waitForStatus(other, token, 200);
  expect((await cli(other, 'token', 'list')).stdout).toContain('cron\tmetrics,cluster:read\tactive');
  expect((await cli(other, 'token', 'revoke', 'cron')).exitCode).toBe(0);
  await waitForStatus(main, token, 401);
  await create('cron', 'cluster:read');
  expect(await statusWith(other, token)).toBe(401);
});

test('both servers refuse a token when its time is over', async () => {
  const token = await create('short-lived', 'cluster:read');
  const [row] = await main.postgres.query<{ ms: string }>(
    "UPDATE api_tokens SET expires_at = now() + interval '3 s' WHERE name = 'short-lived' RETURNING extract(epoch FROM expires_at) * 1000 AS ms",
  );
  for (const server of [other, main]) {
    await waitForStatus(server, token, 401);
    expect(Date.now()).toBeGreaterThanOrEqual(Math.floor(Number(row?.ms)));
  }
  const { tokens } = await admin.expectOk(admin.get<ReplyOf<'listTokens'>>(TOKENS));
  expect(tokens).toContainEqual(expect.objectContaining({ name: 'short-lived', state: 'expired' }));
});
