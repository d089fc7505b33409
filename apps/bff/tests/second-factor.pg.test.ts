/** Tests the second factor on two servers: each code is good once, on whichever server (docs/panel.md#second-factor). */
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { createAuthenticatorApp, type AuthenticatorApp } from '@proxpanel/testbed/authenticator-app';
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
async function signIn(server: TestServer, code?: string, username = ann.username): Promise<string> {
  const ask = () => server.panel().post<{ code?: string }>('/api/auth/login', { ...ann, username, code });
  const { body } = await waitFor(ask, { describe: 'a sign-in', until: ({ status }) => status !== 503 });
  return body.code ?? 'signed in';
}

/** Adds an admin with a second factor, and returns the recovery codes. */
async function addPerson(username: string, own: AuthenticatorApp): Promise<string[]> {
  const admin = await main.panel().signIn();
  const person = { ...ann, username, role: 'admin', own_password: main.adminPassword };
  await admin.expectOk(admin.post('/api/people', person));
  const panel = await main.panel().signIn(username, ann.password);
  const body = { current_password: ann.password, secret: SECRET, code: await own.nextCode() };
  const reply = await panel.expectOk(panel.post<ReplyOf<'turnOnSecondFactor'>>('/api/auth/second-factor', body));
  await waitFor(() => signIn(other, undefined, username), {
    describe: 'the secondary to know of it',
    until: (answer) => answer === 'SECOND_FACTOR_NEEDED',
  });
  return reply.recovery_codes;
}

beforeAll(async () => {
  testbed = await createTestbed();
  const options = { environment: { AUTO_FAILOVER: 'false', PANEL_ENCRYPTION_KEY: 'cd'.repeat(32) } };
  [main, other] = await Promise.all([testbed.addServer('main', options), testbed.addServer('other', options)]);
  await joinServers(main, other);
  recoveryCodes = await addPerson(ann.username, app);
}, 300_000);

afterAll(() => testbed.dispose());

test('a code that one server has taken is refused by both, at once', async () => {
  // Each round has its own person, because a third code of one app takes up to 30 s.
  for (const [name, first, second] of [
    ['ben', other, main],
    ['cem', main, other],
  ] as const) {
    const own = createAuthenticatorApp(SECRET);
    await addPerson(name, own);
    const code = await own.nextCode();
    expect(await signIn(first, code, name)).toBe('signed in');
    expect([await signIn(second, code, name), await signIn(first, code, name)]).toEqual(['WRONG_CODE', 'WRONG_CODE']);
  }
}, 120_000);

test('the list of people says who has one', async () => {
  const admin = await other.panel().signIn();
  const { people } = await admin.expectOk(admin.get<ReplyOf<'listPeople'>>('/api/people'));
  const having = people.filter(({ has_second_factor: hasFactor }) => hasFactor);
  expect(having.map(({ username }) => username)).toEqual(['ann', 'ben', 'cem']);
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
  const having = ['ann', 'ben', 'cem'].map((name) => `${name}\tadmin\tsecond factor`);
  expect((await run('list')).stdout.split('\n')).toEqual(['admin\tadmin', ...having]);
  const done = await run('second-factor', 'off', 'ann');
  expect(done).toMatchObject({ exitCode: 0, stdout: 'ann signs in with the password alone.' });
  expect(await signIn(other)).toBe('signed in');
});
