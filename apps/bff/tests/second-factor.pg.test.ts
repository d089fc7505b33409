/** Tests the second factor on two servers: each code is good once, on whichever server (docs/panel.md#second-factor). */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { createAuthenticatorApp } from '@proxpanel/testbed/authenticator-app';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import { plainEnvironment } from '@proxpanel/testbed/command';
import { joinServers } from '@proxpanel/testbed/join-servers';
import type { TestServer } from '@proxpanel/testbed/server';
import { createTestbed, type Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { promoteWhenLost } from './support/promotions.ts';

const SECRET = 'GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ';
const app = createAuthenticatorApp(SECRET);
const ann = { username: 'ann', password: 'a-long-password' };

let testbed: Testbed;
let main: TestServer;
let other: TestServer;
let recoveryCodes: string[];

/** Signs in, and returns "signed in" or the code of the refusal. */
async function signIn(server: TestServer, code?: string): Promise<string> {
  const ask = () => server.panel().post<{ code?: string }>('/api/auth/login', { ...ann, code });
  const { body } = await waitFor(ask, { describe: 'a sign-in', until: ({ status }) => status !== 503 });
  return body.code ?? 'signed in';
}

beforeAll(async () => {
  testbed = await createTestbed();
  const options = { environment: { AUTO_FAILOVER: 'false', PANEL_ENCRYPTION_KEY: 'cd'.repeat(32) } };
  [main, other] = await Promise.all([testbed.addServer('main', options), testbed.addServer('other', options)]);
  await joinServers(main, other);
  const admin = await main.panel().signIn();
  await admin.expectOk(admin.post('/api/people', { ...ann, role: 'admin', own_password: main.adminPassword }));
  const panel = await main.panel().signIn(ann.username, ann.password);
  const body = { current_password: ann.password, secret: SECRET, code: await app.nextCode() };
  const path = '/api/auth/second-factor';
  ({ recovery_codes: recoveryCodes } = await panel.expectOk(panel.post<ReplyOf<'turnOnSecondFactor'>>(path, body)));
  await waitFor(() => signIn(other), {
    describe: 'the secondary to know of it',
    until: (answer) => answer === 'SECOND_FACTOR_NEEDED',
  });
}, 300_000);

afterAll(() => testbed.dispose());

test('a code that one server has taken is refused by both, at once', async () => {
  for (const [first, second] of [
    [other, main],
    [main, other],
  ] as const) {
    const code = await app.nextCode();
    expect(await signIn(first, code)).toBe('signed in');
    expect([await signIn(second, code), await signIn(first, code)]).toEqual(['WRONG_CODE', 'WRONG_CODE']);
  }
}, 120_000);

test('the list of people says who has one', async () => {
  const admin = await other.panel().signIn();
  const { people } = await admin.expectOk(admin.get<ReplyOf<'listPeople'>>('/api/people'));
  const having = people.filter(({ has_second_factor: hasFactor }) => hasFactor);
  expect(having.map(({ username }) => username)).toEqual(['ann']);
});

test('neither database nor log has the secret or a recovery code', async () => {
  const stored = await other.postgres.query(
    "SELECT (SELECT string_agg(users::text, '') FROM users), (SELECT string_agg(audit_log::text, '') FROM audit_log) AS log",
  );
  const text = JSON.stringify(stored) + main.bff.readLog();
  expect(text).toContain('second_factor');
  for (const secret of [SECRET, ...recoveryCodes]) expect(text).not.toContain(secret);
});

test('what a secondary took while main was dead stays used, over a restart and after it has become main', async () => {
  const [recoveryCode = '', another = ''] = recoveryCodes;
  await main.kill();
  const code = await app.nextCode();
  expect([await signIn(other, code), await signIn(other, recoveryCode)]).toEqual(['signed in', 'signed in']);
  const again = async () => [await signIn(other, code), await signIn(other, recoveryCode)];
  expect(await again()).toEqual(['WRONG_CODE', 'WRONG_CODE']);
  await other.bff.restart();
  expect(await again()).toEqual(['WRONG_CODE', 'WRONG_CODE']);
  await promoteWhenLost(await other.panel().signIn());
  expect(await again()).toEqual(['WRONG_CODE', 'WRONG_CODE']);
  expect(await signIn(other, another)).toBe('signed in');
}, 240_000);

test('who has lost the phone and the recovery codes gets in again by the command line', async () => {
  const run = (...words: string[]) =>
    other.run([process.execPath, join(builtBffPath, '../cli.js'), 'user', ...words], {
      environment: { ...plainEnvironment, ...other.bff.environment },
    });
  expect((await run('list')).stdout.split('\n')).toEqual(['admin\tadmin', 'ann\tadmin\tsecond factor']);
  const done = await run('second-factor', 'off', 'ann');
  expect(done).toMatchObject({ exitCode: 0, stdout: 'ann signs in with the password alone.' });
  expect(await signIn(other)).toBe('signed in');
});
