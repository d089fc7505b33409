import { TOKEN_SCOPES, type TokenScope } from '@proxpanel/contracts/accounts/api-tokens';
import { isForPeople, type Endpoint } from '@proxpanel/contracts/api/endpoint';
import { endpoints, type EndpointName } from '@proxpanel/contracts/api/endpoints';
import { scopesFor } from '@proxpanel/contracts/api/token-scopes';
import { idOfCredentials } from '@proxpanel/panel/revocation-ids';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { registerRemaining, startTestApp } from '../testing/test-app.ts';

const rows = Object.entries<Endpoint>(endpoints).map(([name, row]) => ({ ...row, name: name as EndpointName }));

async function startWithToken(scope: TokenScope) {
  const panel = await startTestApp();
  registerRemaining(panel.app);
  const { token } = await panel.apiTokens.create({ name: 'robot', scopes: [scope], expires_in_days: 1 }, 'admin');
  return { panel, token, read: () => panel.ask('GET', '/api/cluster/status', { token }) };
}

test.each(TOKEN_SCOPES)('a %s token is refused by every endpoint outside its scope', async (scope) => {
  const { panel, token } = await startWithToken(scope);
  for (const { name, method, path } of rows.filter(({ access }) => isForPeople(access))) {
    const { status } = await panel.ask(method, path.replaceAll(/:\w+/g, '7'), { token });
    expect([401, 403].includes(status), name).toBe(!scopesFor(name).includes(scope));
  }
  expect((await panel.ask('POST', '/api/auth/refresh', { token })).status).toBe(401);
  expect(panel.logLines.join('')).not.toContain(token);
});

test('no scope reaches logins, notification targets or secrets, and reading changes nothing', () => {
  for (const { name, method, path, reply } of rows.filter((row) => scopesFor(row.name).length > 0)) {
    expect(`${method} ${path}`).not.toMatch(
      /auth|people|tokens|notifications|script|rows|secret|^P\w+ \/api\/resellers/,
    );
    const fields = JSON.stringify(z.toJSONSchema(reply ?? z.null(), { unrepresentable: 'any' }));
    expect(fields, name).not.toMatch(/"\w*(token|cluster_secret)":/);
    expect(method !== 'GET' && scopesFor(name).includes('cluster:read'), name).toBe(false);
  }
});

test('a token ends at its expiry time', async () => {
  const { panel, read } = await startWithToken('cluster:read');
  panel.state.nowMs += 86_400_000 - 1;
  expect((await read()).status).toBe(200);
  panel.state.nowMs += 1;
  expect((await read()).text).toContain('This API token expired');
});

test("a token outlasts its creator's sessions, but not the right to sign in", async () => {
  const { panel, read } = await startWithToken('cluster:read');
  panel.state.users.admin = { role: 'admin', isActive: true, sessionsFromMs: panel.state.nowMs + 1000 };
  await panel.accounts.refresh();
  expect((await read()).status).toBe(200);
  panel.state.users.admin = { role: 'admin', isActive: false };
  await panel.accounts.refresh();
  expect((await read()).status).toBe(401);
  expect(await panel.apiTokens.list()).toMatchObject([{ state: 'suspended' }]);
});

test('safety.md#credentials: a read-only server that has missed a change of the creator answers only monitoring', async () => {
  const { panel, read } = await startWithToken('cluster:read');
  const { token } = await panel.apiTokens.create({ name: 'billing', scopes: ['panel'], expires_in_days: 1 }, 'admin');
  const readRecords = async () => (await panel.ask('GET', '/api/dashboard', { token })).json.code;
  await panel.accounts.refresh();
  for (const account of panel.accounts.all()) panel.list.add(idOfCredentials(account), panel.state.nowMs + 60_000);
  expect(await readRecords()).toBeUndefined();
  panel.state.writes = { allowed: false, mainApiUrl: null };
  expect([await readRecords(), (await read()).status]).toEqual(['READ_ONLY', 200]);
});
