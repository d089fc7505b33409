import { Secret, TOTP } from 'otpauth';
import { expect, test } from 'vitest';
import { PASSWORDS, startTestApp, type Answer, type TestApp } from '../testing/test-app.ts';

const KEY = 'ab'.repeat(32);
/** The secret of RFC 6238, appendix B: the text 12345678901234567890. */
const SECRET = 'GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ';
const STEP_MS = 30_000;
const { admin: password } = PASSWORDS;

/** What the app shows now, or some steps before or after. */
const codeNow = ({ state }: TestApp, away = 0) =>
  TOTP.generate({ secret: Secret.fromBase32(SECRET), timestamp: state.nowMs + away * STEP_MS });

const signIn = ({ ask }: TestApp, code?: string, headers = {}): Promise<Answer> =>
  ask('POST', '/api/auth/login', { headers, body: { username: 'admin', password, code } });

async function turnOn(testApp: TestApp, body: object = {}): Promise<Answer> {
  const token = await testApp.signIn('admin');
  const right = { current_password: password, secret: SECRET, code: codeNow(testApp) };
  return testApp.ask('POST', '/api/auth/second-factor', { token, body: { ...right, ...body } });
}

/** Starts a panel on which the admin has a second factor. The code of the present step is used then. */
async function startWithFactor() {
  const testApp = await startTestApp({ encryptionKey: KEY });
  const { status, json } = await turnOn(testApp);
  expect(status).toBe(200);
  return { testApp, token: json.token as string, recoveryCodes: json.recovery_codes as string[] };
}

/** The same code with a space, as an app shows it on a phone in Arabic. */
const arabic = (code: string) =>
  `${code.slice(0, 3)} ${code.slice(3)}`.replaceAll(/\d/g, (digit) => String.fromCharCode(0x660 + Number(digit)));

const said = ({ status, json }: Answer) => [status, (json as { code?: string }).code ?? 'signed in'];

test('without a code the password is not enough, and a wrong password still says nothing of a code', async () => {
  const { testApp } = await startWithFactor();
  expect(said(await signIn(testApp))).toEqual([403, 'SECOND_FACTOR_NEEDED']);
  const guess = { username: 'admin', password: 'a guess' };
  expect(said(await testApp.ask('POST', '/api/auth/login', { body: guess }))).toEqual([401, 'BAD_CREDENTIALS']);
});

test('each code of the app is good once; that of the set-up is used already', async () => {
  const { testApp } = await startWithFactor();
  expect(said(await signIn(testApp, codeNow(testApp)))).toEqual([401, 'WRONG_CODE']);
  testApp.state.nowMs += STEP_MS;
  const code = codeNow(testApp);
  const both = await Promise.all([signIn(testApp, code), signIn(testApp, arabic(code))]);
  expect(both.map(({ status }) => status).toSorted()).toEqual([200, 401]);
  testApp.state.nowMs += STEP_MS;
  expect(said(await signIn(testApp, code))).toEqual([401, 'WRONG_CODE']);
});

test('the codes are those of the standard, and a clock may be wrong by one step', async () => {
  const { testApp } = await startWithFactor();
  // The RFC has codes of 8 digits. These are the last 6 of the code for this time.
  testApp.state.nowMs = 20_000_000_000_000;
  expect(said(await signIn(testApp, '353130'))).toEqual([200, 'signed in']);
  const answers = [];
  for (const away of [-2, -1, 1, 2]) answers.push((await signIn(testApp, codeNow(testApp, away))).status);
  expect(answers).toEqual([401, 200, 200, 401]);
});

test('each recovery code is good once, however it is typed, and the panel says how many are left', async () => {
  const { testApp, token, recoveryCodes } = await startWithFactor();
  expect(new Set(recoveryCodes).size).toBe(10);
  const [code = ''] = recoveryCodes;
  expect(code).toMatch(/^[A-Z2-7]{4}(-[A-Z2-7]{4}){3}$/);
  expect(said(await signIn(testApp, code.toLowerCase().replaceAll('-', ' ')))).toEqual([200, 'signed in']);
  expect(said(await signIn(testApp, code))).toEqual([401, 'WRONG_CODE']);
  const { json } = await testApp.ask('GET', '/api/auth/second-factor', { token });
  expect(json).toEqual({ is_on: true, recovery_codes_left: 9 });
});

test('wrong codes are limited for each person, but a recovery code always gets in', async () => {
  const { testApp, recoveryCodes } = await startWithFactor();
  for (let turn = 0; turn < 5; turn += 1) expect((await signIn(testApp, '000000')).status).toBe(401);
  testApp.state.nowMs += STEP_MS;
  const limited = await signIn(testApp, codeNow(testApp));
  expect(said(limited)).toEqual([429, 'TOO_MANY_REQUESTS']);
  expect(Number(limited.headers.get('retry-after'))).toBeGreaterThan(600);
  // The wrong codes of an unauthenticated client do not count in a browser in which the admin has signed in before.
  const mark = testApp.browsers.mark('admin');
  const cookie = `proxpanel_device_${new URL(testApp.url).port}=${mark}`;
  expect((await signIn(testApp, codeNow(testApp), { cookie })).status).toBe(200);
  expect((await signIn(testApp, recoveryCodes[0])).status).toBe(200);
});

test('turning it on needs the password, the code of the app, and a key to encrypt the secret', async () => {
  const testApp = await startTestApp({ encryptionKey: KEY });
  expect(said(await turnOn(testApp, { current_password: 'a guess' }))).toEqual([401, 'BAD_CREDENTIALS']);
  expect(said(await turnOn(testApp, { code: '000000' }))).toEqual([401, 'WRONG_CODE']);
  expect(said(await signIn(testApp))).toEqual([200, 'signed in']);
  const keyless = await startTestApp();
  expect(said(await turnOn(keyless))).toEqual([409, 'NOT_AVAILABLE']);
});

test('it ends the other sessions, keeps no secret in clear, and goes off with the password and a code alone', async () => {
  const testApp = await startTestApp({ encryptionKey: KEY });
  const stolen = await testApp.signIn('admin');
  const { json } = await turnOn(testApp);
  expect((await testApp.ask('GET', '/api/auth/me', { token: stolen })).status).toBe(401);
  const stored = JSON.stringify(testApp.state.users.admin);
  expect(stored).not.toContain(SECRET);
  for (const code of json.recovery_codes as string[]) expect(stored).not.toContain(code);
  const off = (code: string) =>
    testApp.ask('POST', '/api/auth/second-factor/off', {
      token: json.token as string,
      body: { current_password: password, code },
    });
  expect(said(await off('000000'))).toEqual([401, 'WRONG_CODE']);
  expect(said(await off(String(json.recovery_codes[0])))).toEqual([200, 'signed in']);
  expect(said(await signIn(testApp))).toEqual([200, 'signed in']);
});
