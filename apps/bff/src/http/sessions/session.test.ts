import { ACCESS_LIFETIME_MS, SESSION_LIFETIME_MS } from '@proxpanel/contracts/accounts/session-lifetimes';
import { SignJWT } from 'jose';
import { expect, test, vi } from 'vitest';
import { makeServerKeys, privateKeyOf } from '@proxpanel/cluster/ports/server-keys';
import { idOfCredentials } from '@proxpanel/panel/revocation-ids';
import { signAsServer } from '@proxpanel/panel/sessions/session-token';
import { startTestApp } from '../testing/test-app.ts';
import { sessionsWith } from '../testing/test-ports.ts';

const ann = { username: 'ann', role: 'reseller' } as const;

test('an access token is good for fifteen minutes and not a second longer', async () => {
  const { sessions, clock } = sessionsWith();
  const { token, user } = await sessions.issue(ann);
  expect(user).toMatchObject({ ...ann, expiresAtMs: clock.ms + ACCESS_LIFETIME_MS });
  clock.ms = user.expiresAtMs - 1_000;
  expect(await sessions.verify(token)).toEqual({ ...user, scope: 'all' });
  clock.ms = user.expiresAtMs;
  expect(await sessions.verify(token)).toBeNull();
});

test('a session is renewed for thirty days from its sign-in, and its last token ends with it', async () => {
  const { sessions, clock } = sessionsWith();
  const { refreshToken, user } = await sessions.issue(ann);
  expect(user.sessionEndsAtMs).toBe(clock.ms + SESSION_LIFETIME_MS);
  clock.ms = user.sessionEndsAtMs - 60_000;
  const renewed = await sessions.renew(refreshToken);
  expect(renewed?.user).toEqual({ ...user, expiresAtMs: user.sessionEndsAtMs });
  expect(await sessions.verify(renewed?.token ?? '')).toMatchObject(renewed?.user ?? {});
  clock.ms = user.sessionEndsAtMs;
  expect([await sessions.renew(refreshToken), await sessions.verify(renewed?.token ?? '')]).toEqual([null, null]);
});

test('no kind of token passes for another', async () => {
  const { sessions, nodeFile, clock } = sessionsWith();
  const { token, refreshToken } = await sessions.issue(ann);
  const servers = await signAsServer('root', nodeFile.get().member_keys, clock.ms, 'an id');
  expect([await sessions.verify(refreshToken), await sessions.renew(token)]).toEqual([null, null]);
  expect([await sessions.verify(servers), await sessions.renew(servers)]).toMatchObject([{ username: 'root' }, null]);
});

test('a revoked session is refused at once with all its tokens, its neighbour is not', async () => {
  const { sessions, revocations } = sessionsWith();
  const first = await sessions.issue(ann);
  const second = await sessions.issue(ann);
  expect(await sessions.verify(first.token)).not.toBeNull();
  const renewed = await sessions.renew(first.refreshToken);
  revocations.add(first.user.jti, first.user.sessionEndsAtMs);
  for (const token of [first.token, renewed?.token ?? '']) expect(await sessions.verify(token)).toBeNull();
  expect(await sessions.renew(first.refreshToken)).toBeNull();
  expect(await sessions.verify(second.token)).toMatchObject(second.user);
});

test('who is gone or was switched off is refused with his next request; another role counts from then on', async () => {
  const { sessions, accounts } = sessionsWith();
  const [seen, unseen] = [await sessions.issue(ann), await sessions.issue(ann)];
  expect(await sessions.verify(seen.token)).toMatchObject(ann);
  accounts.roles = { ann: 'admin' };
  for (const { token } of [seen, unseen]) expect(await sessions.verify(token)).toMatchObject({ role: 'admin' });
  expect((await sessions.renew(seen.refreshToken))?.user.role).toBe('admin');
  accounts.roles = {};
  for (const { token, refreshToken } of [seen, unseen]) {
    expect(await sessions.verify(token)).toBeNull();
    expect(await sessions.renew(refreshToken)).toBeNull();
  }
});

test('a user who was made a moment ago is looked for before he is refused', async () => {
  const { sessions, accounts } = sessionsWith();
  accounts.roles = {};
  const { token } = await sessions.issue(ann);
  accounts.refreshAfterMiss = async () => void (accounts.roles = { ann: 'reseller' });
  expect(await sessions.verify(token)).toMatchObject(ann);
  expect(await sessions.verify(token)).toMatchObject(ann);
});

test('a server that knows no accounts answers 503 to a person, and still admits the command line', async () => {
  const { sessions, accounts, nodeFile, clock } = sessionsWith();
  accounts.roles = undefined;
  const { token, refreshToken } = await sessions.issue(ann);
  await expect(sessions.verify(token)).rejects.toMatchObject({ code: 'DATABASE_DOWN', status: 503 });
  await expect(sessions.renew(refreshToken)).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
  const servers = await signAsServer('root', nodeFile.get().member_keys, clock.ms, 'an id');
  expect(await sessions.verify(servers)).toMatchObject({ role: 'admin' });
  accounts.roles = { ann: 'reseller' };
  expect(await sessions.verify(token)).toMatchObject(ann);
});

test('no session is judged before the first attempt to read the accounts has ended', async () => {
  const { sessions, accounts } = sessionsWith();
  const { token } = await sessions.issue(ann);
  accounts.untilCurrent = async () => void (accounts.roles = await Promise.resolve({}));
  expect(await sessions.verify(token)).toBeNull();
});

test("the command line does not wait for the accounts or for main's revocations", async () => {
  const { sessions, accounts, nodeFile, clock } = sessionsWith();
  accounts.untilCurrent = () => Promise.withResolvers<undefined>().promise;
  const token = await signAsServer('root', nodeFile.get().member_keys, clock.ms, 'an id');
  expect(await sessions.verify(token)).toMatchObject({ role: 'admin' });
});

test('a session keeps the value of its sign-in through every renewal', async () => {
  const { sessions, accounts, clock } = sessionsWith();
  const { token, refreshToken } = await sessions.issue(ann, 0);
  const renewed = await sessions.renew(refreshToken);
  // The password was changed before this sign-in, on a server that this one had not heard from.
  accounts.sessionsFromMs = clock.ms - 60_000;
  expect([await sessions.verify(token), await sessions.verify(renewed?.token ?? '')]).toEqual([null, null]);
  expect(await sessions.renew(refreshToken)).toBeNull();
});

test('a join does not revive a session whose credentials were revoked', async () => {
  const { sessions, nodeFile, revocations, clock } = sessionsWith();
  const eve = { username: 'eve', role: 'admin', createdAtMs: 7, sessionsFromMs: 1_000 } as const;
  const [ended, current] = [await sessions.issue(eve, 1_000), await sessions.issue(eve, 2_000)];
  revocations.add(idOfCredentials(eve), Infinity);
  const until = new Date(clock.ms + 3_600_000).toISOString();
  const former = { ...nodeFile.get().member_keys, verify_until: until, accounts: 'former' } as const;
  nodeFile.change({ member_keys: makeServerKeys(), former_keys: [former] });
  expect([await sessions.verify(ended.token), await sessions.renew(ended.refreshToken)]).toEqual([null, null]);
  const renewed = await sessions.renew(current.refreshToken);
  expect(await sessions.verify(renewed?.token ?? '')).toMatchObject({ role: 'admin', scope: 'cluster' });
  revocations.add(idOfCredentials({ ...eve, sessionsFromMs: 2_000 }), Infinity);
  expect(await sessions.verify(renewed?.token ?? '')).toBeNull();
});

test('a session with the new credentials is listed on a server that lacks them', async () => {
  const { sessions, revocations, clock } = sessionsWith();
  revocations.add(idOfCredentials({ username: 'ann', createdAtMs: 0, sessionsFromMs: 0 }), Infinity);
  const { user, begunBy } = await sessions.issue(ann, clock.ms);
  const record = { jti: user.jti, username: 'ann', expires_at: new Date(user.sessionEndsAtMs).toISOString() };
  expect(sessions.isOpen({ ...record, begun_by: begunBy, address: '192.0.2.1', browser: null, system: null })).toBe(
    true,
  );
});

test('a password that the command line has just set gives a session at once', async () => {
  const { sessions, accounts, clock } = sessionsWith();
  const { token } = await sessions.issue(ann, clock.ms);
  accounts.refreshAfterMiss = async () => void (accounts.sessionsFromMs = clock.ms);
  expect(await sessions.verify(token)).toMatchObject(ann);
});

test('a value that plain SQL has set, with milliseconds, gives a session too', async () => {
  const { sessions, accounts, clock } = sessionsWith();
  accounts.sessionsFromMs = clock.ms + 123;
  const { token } = await sessions.issue(ann, accounts.sessionsFromMs);
  expect(await sessions.verify(token)).toMatchObject({ sessionEndsAtMs: clock.ms + 1_000 + SESSION_LIFETIME_MS });
});

/** Signs claims as a holder of the keys may: whatever he likes. */
function forge(
  claims: Record<string, unknown>,
  keys = makeServerKeys(),
  { alg = 'EdDSA', kid = keys.public_key } = {},
): Promise<string> {
  const key = alg === 'EdDSA' ? privateKeyOf('Ed25519', keys) : new TextEncoder().encode(keys.public_key);
  return new SignJWT(claims).setProtectedHeader({ alg, kid }).sign(key);
}

function claimsAt(ms: number) {
  const at = ms / 1000;
  return { sub: 'ann', role: 'reseller', jti: 'j', iat: at, exp: at + 60, session_exp: at + 60, aud: 'proxpanel' };
}

test('another algorithm, another key, a missing claim or an unknown role is no session', async () => {
  const { sessions, clock, nodeFile } = sessionsWith();
  const { member_keys: keys } = nodeFile.get();
  const whole = claimsAt(clock.ms);
  expect(await sessions.verify(await forge(whole, keys))).not.toBeNull();
  expect(await sessions.verify(await forge(whole, keys, { alg: 'HS256' }))).toBeNull();
  expect(await sessions.verify(await forge(whole))).toBeNull();
  expect(await sessions.verify(await forge(whole, makeServerKeys(), { kid: keys.public_key }))).toBeNull();
  expect(await sessions.verify(await forge({ ...whole, role: 'root' }, keys))).toBeNull();
  for (const claim of Object.keys(whole)) {
    const { [claim as 'sub']: _left, ...rest } = whole;
    expect([claim, await sessions.verify(await forge(rest, keys))]).toEqual([claim, null]);
  }
});

test('a token as versions before this one made them is no session, and no fault', async () => {
  const { sessions, clock } = sessionsWith();
  const old = new SignJWT(claimsAt(clock.ms)).setProtectedHeader({ alg: 'HS256', typ: 'JWT' });
  const token = await old.sign(new TextEncoder().encode('the key that all servers shared'));
  expect([await sessions.verify(token), await sessions.renew(token)]).toEqual([null, null]);
});

test.each([
  ['proxpanel', ACCESS_LIFETIME_MS],
  ['proxpanel/refresh', SESSION_LIFETIME_MS],
  ['proxpanel/server', 2 * 60_000],
])('a token for %s lives no longer than its kind may, and does not come from the future', async (aud, longestMs) => {
  const { sessions, clock, nodeFile } = sessionsWith();
  const isTaken = async (begunSeconds: number, lifetimeSeconds: number) => {
    const iat = clock.ms / 1000 + begunSeconds;
    const exp = iat + lifetimeSeconds;
    const token = await forge({ ...claimsAt(clock.ms), aud, iat, exp, session_exp: exp }, nodeFile.get().member_keys);
    return (await sessions.verify(token)) !== null || (await sessions.renew(token)) !== null;
  };
  const longest = longestMs / 1000;
  expect([await isTaken(0, longest), await isTaken(0, longest + 1)]).toEqual([true, false]);
  // Made on a server whose clock is ahead.
  expect([await isTaken(60, longest), await isTaken(61, longest)]).toEqual([true, false]);
});

test('the signature of a token is checked only once', async () => {
  const { sessions } = sessionsWith();
  const { token } = await sessions.issue(ann);
  using verify = vi.spyOn(crypto.subtle, 'verify');
  expect(await sessions.verify(token)).toEqual(await sessions.verify(token));
  expect(verify).toHaveBeenCalledOnce();
});

test('signing out ends the session here, clears both cookies and is stored until its end; a second one is refused', async () => {
  const { ask, signIn, revoked, state } = await startTestApp();
  const token = await signIn('admin');
  expect((await ask('GET', '/api/auth/me', { token })).status).toBe(200);
  const out = await ask('POST', '/api/auth/logout', { token });
  expect([out.status, out.json]).toEqual([200, { ok: true }]);
  const ended = out.headers.getSetCookie();
  expect(ended).toHaveLength(2);
  expect(ended[0]).toMatch(/^proxpanel_session_\d+=; Max-Age=0; Path=\/; HttpOnly; SameSite=Strict$/);
  expect(ended[1]).toMatch(/^proxpanel_refresh_\d+=; Max-Age=0; Path=\/api\/auth; HttpOnly; SameSite=Strict$/);
  expect((await ask('GET', '/api/auth/me', { token })).json.code).toBe('NOT_SIGNED_IN');
  expect((await ask('POST', '/api/auth/logout', { token })).status).toBe(401);
  const [end = 0] = revoked.values();
  expect(Math.abs(end - state.nowMs - SESSION_LIFETIME_MS)).toBeLessThan(60_000);
});
