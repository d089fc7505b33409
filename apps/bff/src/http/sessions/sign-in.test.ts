import * as argon2 from '@node-rs/argon2';
import { expect, onTestFinished, test, vi } from 'vitest';
import { PASSWORDS, startTestApp, type TestApp } from '../testing/test-app.ts';
import { createCredentialRules } from '@proxpanel/panel/sessions/credentials';
import { nothing, sessionsWith } from '../testing/test-ports.ts';
import { Fault } from '@proxpanel/contracts/fault';
import { hashPassword, passwordMatches } from '@proxpanel/panel/accounts/password';
import type { SecondFactors } from '@proxpanel/panel/accounts/second-factor';
import { createSignInQueue } from '@proxpanel/panel/accounts/sign-in-queue';
import { signIn } from '@proxpanel/panel/accounts/sign-in';
import type { UserStore } from '@proxpanel/panel/ports';

const WRONG = { error: 'The user name or the password is wrong.', code: 'BAD_CREDENTIALS' };

function attempt(testApp: TestApp, username: string, password: string) {
  return testApp.ask('POST', '/api/auth/login', { body: { username, password } });
}

test('the right password gives a token, a user and a cookie', async () => {
  const testApp = await startTestApp();
  const { json, status } = await attempt(testApp, 'reseller', PASSWORDS.reseller);
  expect([status, json.user]).toEqual([200, { username: 'reseller', role: 'reseller' }]);
  const me = await testApp.ask('GET', '/api/auth/me', { token: json.token });
  expect(me.json.user).toEqual({ username: 'reseller', role: 'reseller' });
});

test('a wrong user and a wrong password get the same words', async () => {
  const testApp = await startTestApp();
  for (const [username, password] of [
    ['admin', 'wrong'],
    ['nobody', PASSWORDS.admin],
    ['Admin', PASSWORDS.admin],
  ] as const) {
    const { status, json } = await attempt(testApp, username, password);
    expect([status, json]).toEqual([401, WRONG]);
  }
});

test('a user without a hash cannot sign in, also not with the text that stands in its place', async () => {
  expect(await passwordMatches('hidden', 'hidden')).toBe(false);
});

test.each([
  ['a wrong password', () => hashPassword('right password')],
  ['a user without a hash', async () => 'hidden'],
  ['an unknown user', async () => null],
])('the refusal of %s costs one hash, so its time reveals no name', async (_, makeHash) => {
  const passwordHash = await makeHash();
  const user = { username: 'ann', role: 'admin', isActive: true, createdAtMs: 0, sessionsFromMs: 0 } as const;
  const findByName = async () => (passwordHash === null ? null : { ...user, passwordHash, secondFactor: null });
  const deps = {
    ...sessionsWith(),
    commands: { in_panel: '' },
    users: nothing<UserStore>({ findByName, count: async () => 1 }),
    credentials: createCredentialRules({ isRevoked: () => false, takesWrites: () => true }),
    signInQueue: createSignInQueue(),
    secondFactors: nothing<SecondFactors>(),
  };
  const [hash, verify] = [vi.fn(argon2.hash), vi.fn(argon2.verify)];
  vi.doMock('@node-rs/argon2', () => ({ hash, verify }));
  onTestFinished(() => void vi.doUnmock('@node-rs/argon2'));
  await expect(signIn(deps, { username: 'ann', password: 'guess' })).rejects.toMatchObject({ code: 'BAD_CREDENTIALS' });
  expect([...hash.mock.settledResults, ...verify.mock.settledResults]).toMatchObject([{ type: 'fulfilled' }]);
});

test('ten wrong passwords a minute, then 429 with Retry-After; other users sign in', async () => {
  const testApp = await startTestApp();
  for (let round = 0; round < 10; round += 1) {
    expect((await attempt(testApp, 'admin', 'wrong')).status).toBe(401);
  }
  const slowed = await attempt(testApp, 'admin', PASSWORDS.admin);
  expect([slowed.status, slowed.json.code]).toEqual([429, 'TOO_MANY_REQUESTS']);
  const wait = Number(slowed.headers.get('retry-after'));
  expect(wait).toBeGreaterThan(0);
  expect(wait).toBeLessThanOrEqual(60);
  expect((await attempt(testApp, 'reseller', PASSWORDS.reseller)).status).toBe(200);
});

test('right passwords and a database that is away are never counted', async () => {
  const testApp = await startTestApp();
  for (let round = 0; round < 12; round += 1) {
    expect((await attempt(testApp, 'admin', PASSWORDS.admin)).status).toBe(200);
  }
  testApp.state.databaseFault = new Fault('DATABASE_DOWN', 'The database of this server does not answer now.');
  for (let round = 0; round < 12; round += 1) {
    const { status, json } = await attempt(testApp, 'admin', PASSWORDS.admin);
    expect([status, json.code]).toEqual([503, 'DATABASE_DOWN']);
  }
  testApp.state.databaseFault = null;
  expect((await attempt(testApp, 'admin', PASSWORDS.admin)).status).toBe(200);
});

test('while the database is away a session goes on and data says why it cannot be shown', async () => {
  const testApp = await startTestApp();
  const token = await testApp.signIn('admin');
  testApp.state.databaseFault = new Fault('DATABASE_DOWN', 'The database of this server does not answer now.');
  expect((await testApp.ask('GET', '/api/auth/me', { token })).status).toBe(200);
  const list = await testApp.ask('GET', '/api/subscribers', { token });
  expect([list.status, list.json]).toEqual([
    503,
    { error: 'The database of this server does not answer now.', code: 'DATABASE_DOWN' },
  ]);
  expect((await testApp.ask('GET', '/health')).status).toBe(200);
});

test('a password of 1 MB and one of 2000 characters are refused before any hashing', async () => {
  const testApp = await startTestApp();
  expect((await attempt(testApp, 'admin', 'x'.repeat(1_000_000))).status).toBe(413);
  expect((await attempt(testApp, 'admin', 'x'.repeat(2_000))).status).toBe(400);
});

test('hashes are argon2id', async () => {
  const passwordHash = await hashPassword('a password');
  expect(passwordHash).toMatch(/^\$argon2id\$v=19\$m=19456,t=2,p=1\$/);
  expect([await passwordMatches(passwordHash, 'a password'), await passwordMatches(passwordHash, 'another')]).toEqual([
    true,
    false,
  ]);
});

test('a sign-in that overlaps a change on the same server does not blame another server', async () => {
  const user = { username: 'ann', role: 'admin', isActive: true, createdAtMs: 0, secondFactor: null } as const;
  const passwordHash = await hashPassword('right password');
  const refusalWith = (values: number[]) => {
    const findByName = async () => ({ ...user, passwordHash, sessionsFromMs: values.shift() ?? 0 });
    const deps = {
      ...sessionsWith(),
      commands: { in_panel: 'docker exec -it proxpanel-api ' },
      users: nothing<UserStore>({ findByName, count: async () => 1 }),
      credentials: createCredentialRules({ isRevoked: () => true, takesWrites: () => true }),
      signInQueue: createSignInQueue(),
      secondFactors: nothing<SecondFactors>(),
    };
    return signIn(deps, { username: 'ann', password: 'right password' });
  };
  await expect(refusalWith([1_000, 2_000])).rejects.toThrow('has just been changed');
  await expect(refusalWith([1_000, 1_000])).rejects.toThrow(
    '"docker exec -it proxpanel-api proxpanel-cluster user password NAME',
  );
});
