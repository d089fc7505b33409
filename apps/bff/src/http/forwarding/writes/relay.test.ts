import { expect, test } from 'vitest';
import { FORWARDED_HEADER } from '@proxpanel/contracts/api/endpoint';
import { Fault } from '@proxpanel/contracts/fault';
import { startTestApp } from '../../testing/test-app.ts';
import type { RelayDeps } from './relay.ts';
import type { WriteRoute } from '@proxpanel/cluster/ports/forwarding-ports';

const body = { username: 'amal' };
const cutCommit = new Fault('DATABASE_DOWN', 'Cut.', { reasons: [{ code: 'outcome_unknown', sentence: '' }] });

async function start(relay: Partial<RelayDeps>, allowed = false) {
  const app = await startTestApp({ relay });
  const token = await app.signIn('admin');
  app.state.writes = { allowed, mainApiUrl: null };
  const write = (headers: Record<string, string> = {}) => app.ask('POST', '/api/subscribers', { token, body, headers });
  return { app, token, write };
}

test('neither an unauthenticated write nor a forwarded one is passed on', async () => {
  const { app, write } = await start({ route: () => 'main' });
  expect((await app.ask('POST', '/api/subscribers', { body })).status).toBe(401);
  expect((await write({ [FORWARDED_HEADER]: '1' })).json.code).toBe('READ_ONLY');
});

test('a write does not run behind a shut gate when forwarding ends while its body arrives', async () => {
  const routes: WriteRoute[] = [];
  const { write } = await start({ route: () => routes.shift() ?? 'off' });
  routes.push('wait');
  expect((await write()).json.code).toBe('READ_ONLY');
});

test('all tries of a keyless write carry the same key', async () => {
  const keys: unknown[] = [];
  const { write } = await start({
    route: () => 'main',
    async send({ headers }) {
      if (keys.push(headers['idempotency-key']) === 1) throw new Fault('OUTCOME_UNKNOWN', 'No reply.');
      return { status: 201, body: Buffer.from('{}'), contentType: 'application/json', headers: {}, position: null };
    },
  });
  expect((await write()).status).toBe(201);
  expect(keys).toEqual([expect.any(String), keys[0]]);
});

test('without forwarding, an unknown outcome is 504 only for a write with a key', async () => {
  const { app, write } = await start({}, true);
  app.state.databaseFault = cutCommit;
  expect([(await write()).status, (await write({ 'idempotency-key': 'k' })).status]).toEqual([503, 504]);
});

test('a route that stores no key ignores the header', async () => {
  const { app, token } = await start({}, true);
  app.app.register('revokeToken', () => Promise.reject(cutCommit));
  const answer = await app.ask('DELETE', '/api/cluster/tokens/1', { token, headers: { 'idempotency-key': 'k' } });
  expect(answer.json.code).toBe('DATABASE_DOWN');
});

test.each([
  ['true', 'Nothing was saved'],
  ['false', 'may have been saved'],
])('without a reply from main, an import with dry_run=%s says "%s"', async (isDryRun, words) => {
  const send = () => Promise.reject(new Fault('OUTCOME_UNKNOWN', 'No reply.'));
  const { app, token } = await start({ route: () => 'main', send });
  app.app.register('importSubscribers', () => Promise.reject(new Error('Main imports.')));
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'text/csv' };
  const reply = await fetch(`${app.url}/api/subscribers/import?dry_run=${isDryRun}`, {
    method: 'POST',
    headers,
    body: 'a',
  });
  expect(await reply.text()).toContain(words);
});

test('without a reply from main, the preview of a bulk action says that nothing was saved', async () => {
  const send = () => Promise.reject(new Fault('OUTCOME_UNKNOWN', 'No reply.'));
  const { app, token } = await start({ route: () => 'main', send });
  app.app.register('bulkAction', () => Promise.reject(new Error('Main previews.')));
  const reply = await fetch(`${app.url}/api/subscribers/bulk`, {
    method: 'POST',
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
    body: JSON.stringify({ action: 'renew', ids: [1], preview: true }),
  });
  expect(await reply.json()).toMatchObject({
    code: 'MAIN_UNREACHABLE',
    error: expect.stringContaining('Nothing was saved'),
  });
});
