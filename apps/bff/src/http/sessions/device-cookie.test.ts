import { expect, test } from 'vitest';
import { makeServerKeys } from '@proxpanel/cluster/ports/server-keys';
import { PASSWORDS, startTestApp, type TestApp } from '../testing/test-app.ts';

async function signInWith(testApp: TestApp, password: string, cookie: string, username = 'admin') {
  return testApp.ask('POST', '/api/auth/login', { body: { username, password }, headers: { cookie } });
}

async function markedBrowser(testApp: TestApp): Promise<string> {
  const answer = await signInWith(testApp, PASSWORDS.admin, '');
  const mark = answer.headers.getSetCookie().find((cookie) => cookie.startsWith('proxpanel_device'));
  expect(mark).toMatch(/; HttpOnly; SameSite=Strict/i);
  return mark?.split(';', 1)[0] ?? '';
}

test("an unauthenticated client's guesses from the same address keep no known browser out", async () => {
  const testApp = await startTestApp();
  const cookie = await markedBrowser(testApp);
  for (let round = 0; round < 10; round += 1) await signInWith(testApp, 'guess', '');
  expect((await signInWith(testApp, PASSWORDS.admin, '')).status).toBe(429);
  expect((await signInWith(testApp, PASSWORDS.admin, cookie)).status).toBe(200);
});

test('a stolen mark opens nothing, is good for one user, and for ten guesses a minute', async () => {
  const testApp = await startTestApp();
  const cookie = await markedBrowser(testApp);
  expect((await testApp.ask('GET', '/api/auth/me', { headers: { cookie } })).status).toBe(401);
  for (let round = 0; round < 10; round += 1) expect((await signInWith(testApp, 'guess', cookie)).status).toBe(401);
  expect((await signInWith(testApp, PASSWORDS.admin, cookie)).status).toBe(429);
  // For another user, or changed, it is no mark at all: the address is counted, which has failed at nothing so far.
  expect((await signInWith(testApp, PASSWORDS.reseller, cookie, 'reseller')).status).toBe(200);
  expect((await signInWith(testApp, PASSWORDS.admin, cookie.slice(0, -3))).status).toBe(200);
});

test('a mark ends with the key that signed it', async () => {
  const testApp = await startTestApp();
  const cookie = await markedBrowser(testApp);
  for (let round = 0; round < 10; round += 1) await signInWith(testApp, 'guess', '');
  testApp.nodeFile.change({ member_keys: makeServerKeys() });
  expect((await signInWith(testApp, PASSWORDS.admin, cookie)).status).toBe(429);
});
