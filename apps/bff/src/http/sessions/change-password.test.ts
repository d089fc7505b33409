/** A user changes the password, or signs out everywhere else (docs/panel.md#sessions). */
import { expect, test } from 'vitest';
import { PASSWORDS, startTestApp, type TestApp } from '../testing/test-app.ts';

const NEW = 'a longer, better password';

const refresh = (app: TestApp, cookie: string) =>
  app.ask('POST', '/api/auth/refresh', { body: {}, headers: { cookie, 'sec-fetch-site': 'same-origin' } });
const me = async (app: TestApp, token: string) => (await app.ask('GET', '/api/auth/me', { token })).status;

/** Signs in with the password that the user has now. Returns the access token, and the cookie with the refresh token. */
async function signIn(app: TestApp, password: string) {
  const answer = await app.ask('POST', '/api/auth/login', { body: { username: 'reseller', password } });
  const cookie = answer.headers.getSetCookie().find((each) => each.startsWith('proxpanel_refresh')) ?? '';
  return { status: answer.status, token: String(answer.json?.token), cookie: cookie.split(';', 1)[0] ?? '' };
}

test.each([
  ['password', { current_password: PASSWORDS.reseller, new_password: NEW }, NEW],
  ['end-other-sessions', {}, PASSWORDS.reseller],
] as const)(
  'after /api/auth/%s a stolen session is worth nothing, and this one goes on',
  async (path, body, password) => {
    const app = await startTestApp();
    const stolen = await signIn(app, PASSWORDS.reseller);
    const own = await signIn(app, PASSWORDS.reseller);
    const reply = await app.ask('POST', `/api/auth/${path}`, { token: own.token, body });
    expect([reply.status, reply.json.user]).toEqual([200, { username: 'reseller', role: 'reseller' }]);
    expect(reply.headers.getSetCookie()).toHaveLength(3);
    expect([await me(app, stolen.token), await me(app, own.token), await me(app, reply.json.token)]).toEqual([
      401, 401, 200,
    ]);
    expect((await refresh(app, stolen.cookie)).status).toBe(401);
    // Also within the same second, which is the unit of a token's times.
    const next = await signIn(app, password);
    expect([next.status, await me(app, next.token)]).toEqual([200, 200]);
  },
);

test('a stolen session cannot change the password, nor guess it', async () => {
  const app = await startTestApp();
  const { token } = await signIn(app, PASSWORDS.reseller);
  const attempt = (password: string) =>
    app.ask('POST', '/api/auth/password', { token, body: { current_password: password, new_password: NEW } });
  expect((await attempt('guess')).json).toMatchObject({ code: 'BAD_CREDENTIALS', field: 'current_password' });
  for (let guesses = 1; guesses < 10; guesses += 1) expect((await attempt('guess')).status).toBe(401);
  expect((await attempt('guess')).status).toBe(429);
  expect(await me(app, token)).toBe(200);
  expect((await signIn(app, PASSWORDS.reseller)).status).toBe(200);
});

test('a password that is too short changes nothing', async () => {
  const app = await startTestApp();
  const { token } = await signIn(app, PASSWORDS.reseller);
  const body = { current_password: PASSWORDS.reseller, new_password: 'short' };
  const reply = await app.ask('POST', '/api/auth/password', { token, body });
  expect([reply.status, reply.json]).toMatchObject([400, { field: 'new_password' }]);
  expect(await me(app, token)).toBe(200);
});

test('a session that a new password has just ended cannot get another one by signing out everywhere else', async () => {
  const app = await startTestApp();
  const { token } = await signIn(app, PASSWORDS.reseller);
  // As the command line does it: the panel's list in memory has not seen this yet.
  app.state.users.reseller = { role: 'reseller', isActive: true, sessionsFromMs: 5_000 };
  expect(await me(app, token)).toBe(200);
  expect((await app.ask('POST', '/api/auth/end-other-sessions', { token, body: {} })).status).toBe(401);
});

test('an account that was just disabled confirms nothing with its password', async () => {
  const app = await startTestApp();
  const { token } = await signIn(app, PASSWORDS.reseller);
  app.state.users.reseller = { role: 'reseller', isActive: false };
  const body = { current_password: PASSWORDS.reseller, new_password: NEW };
  expect((await app.ask('POST', '/api/auth/password', { token, body })).json.code).toBe('NOT_SIGNED_IN');
});

test('a thief can neither sign the owner out for ever, nor hold up a new password by guessing', async () => {
  const app = await startTestApp();
  let { token } = await signIn(app, PASSWORDS.reseller);
  const signOutOthers = () => app.ask('POST', '/api/auth/end-other-sessions', { token, body: {} });
  const change = (as: string, password: string) =>
    app.ask('POST', '/api/auth/password', { token: as, body: { current_password: password, new_password: NEW } });
  for (let round = 0; round < 20; round += 1) ({ token } = (await signOutOthers()).json);
  expect((await signOutOthers()).status).toBe(429);
  for (let round = 0; round < 10; round += 1) await change(token, 'guess');
  expect((await change(token, 'guess')).status).toBe(429);
  const owner = await signIn(app, PASSWORDS.reseller);
  expect([(await change(owner.token, PASSWORDS.reseller)).status, await me(app, token)]).toEqual([200, 401]);
});
