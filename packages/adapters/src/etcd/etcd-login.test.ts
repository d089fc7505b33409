/** Tests when a client logs in to etcd (docs/safety.md#arbiter-login). */
import { expect, test } from 'vitest';
import { createEtcdLogin } from './etcd-login.ts';

const never = new AbortController().signal;

/** Creates a login. The test ends each of its `attempts`, and sets the time. */
function aLogin() {
  const world = { nowMs: 0, isAway: false };
  const attempts: PromiseWithResolvers<string>[] = [];
  const calls = {
    ping: () => (world.isAway ? Promise.reject(new Error('It is away.')) : Promise.resolve()),
    authenticate() {
      const attempt = Promise.withResolvers<string>();
      attempts.push(attempt);
      return attempt.promise;
    },
  };
  const login = createEtcdLogin(calls, () => world.nowMs);
  /** Asks for the token, and ends the login that this has begun, if any. Returns the token or the error. */
  const ask = async (outcome: string | Error, url = 'a'): Promise<unknown> => {
    const before = attempts.length;
    const token = login.token(url, never).catch((error: unknown) => error);
    await new Promise(setImmediate);
    if (typeof outcome === 'string') attempts[before]?.resolve(outcome);
    else attempts[before]?.reject(outcome);
    return token;
  };
  return { world, attempts, login, ask };
}

test('callers share one login, which goes on when they give up', async () => {
  const { attempts, login } = aLogin();
  const gaveUp = AbortSignal.abort(new Error('Too late.'));
  await expect(login.token('a', gaveUp)).rejects.toThrow('Too late.');
  const waiting = [login.token('a', never), login.token('a', never)];
  await new Promise(setImmediate);
  expect(attempts).toHaveLength(1);
  attempts[0]?.resolve('first');
  expect(await Promise.all(waiting)).toEqual(['first', 'first']);
  expect(await login.token('b', gaveUp)).toBe('first');
});

test('a login that hangs at one endpoint does not delay another endpoint', async () => {
  const { login, ask } = aLogin();
  void login.token('a', never);
  await new Promise(setImmediate);
  expect(await ask('first', 'b')).toBe('first');
});

test('the pause after a failed login doubles up to 8 s, and begins anew after a success', async () => {
  const { world, login, ask } = aLogin();
  const failAndWait = async (pauseMs: number): Promise<void> => {
    const refusal = new Error(`Refused at ${String(world.nowMs)}.`);
    expect(await ask(refusal)).toBe(refusal);
    world.nowMs += pauseMs - 1;
    expect(await ask('too early')).toBe(refusal);
    world.nowMs += 1;
  };
  for (const pauseMs of [1_000, 2_000, 4_000, 8_000, 8_000]) await failAndWait(pauseMs);
  expect(await ask('first')).toBe('first');
  login.drop('first');
  await failAndWait(1_000);
  expect(await ask('second')).toBe('second');
});

test('an endpoint that is away gets no login, and one as soon as it is back', async () => {
  const { world, ask } = aLogin();
  world.isAway = true;
  expect(await ask('too early')).toEqual(new Error('It is away.'));
  world.isAway = false;
  expect(await ask('first')).toBe('first');
});

test('a token without any answer for 3 s is replaced, and stays in use until then', async () => {
  const { world, attempts, login, ask } = aLogin();
  const loginsAfterSilence = async (token: string, atMs: number): Promise<number> => {
    world.nowMs = atMs;
    login.noteSilence(token, 'a');
    await new Promise(setImmediate);
    return attempts.length;
  };
  await ask('first');
  world.nowMs = 1_000;
  login.noteAnswer('first');
  expect(await loginsAfterSilence('first', 3_999)).toBe(1);
  expect(await loginsAfterSilence('first', 4_000)).toBe(2);
  expect(await loginsAfterSilence('first', 5_000)).toBe(2);
  expect(await login.token('a', never)).toBe('first');
  attempts[1]?.resolve('second');
  await new Promise(setImmediate);
  expect(await loginsAfterSilence('second', 7_999)).toBe(2);
  // What happens to the old token says nothing about the new one.
  expect(await loginsAfterSilence('first', 9_000)).toBe(2);
  login.noteAnswer('first');
  login.drop('first');
  expect(await loginsAfterSilence('second', 9_000)).toBe(3);
  attempts[2]?.reject(new Error('It is busy.'));
  await new Promise(setImmediate);
  expect(await login.token('a', never)).toBe('second');
});
