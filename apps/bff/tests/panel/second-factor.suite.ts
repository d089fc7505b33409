/** Tests the second factor on two servers: each code is good once, on whichever server (docs/panel.md#second-factor). */
import { beforeAll, expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { createAuthenticatorApp } from '@proxpanel/testbed/authenticator-app';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Pair } from '@proxpanel/testbed/pair';
import { cli } from '../support/command-line.ts';
import { addAdminWithFactor, SECRET, signInWithCode } from '../support/second-factor.ts';
import { sharedPair } from '../support/shared-pair.ts';

const app = createAuthenticatorApp(SECRET);

let pair: Pair;
let main: TestServer;
let other: TestServer;
let recoveryCodes: string[];

beforeAll(async () => {
  pair = await sharedPair();
  ({ one: main, other } = pair);
  recoveryCodes = await addAdminWithFactor(pair, 'ann', app);
});

test('a code that one server has taken is refused by both, at once', async () => {
  // Each round has its own person, because a third code of one app takes up to 30 s.
  for (const [name, first, second] of [
    ['ben', other, main],
    ['cem', main, other],
  ] as const) {
    const own = createAuthenticatorApp(SECRET);
    await addAdminWithFactor(pair, name, own);
    const code = await own.nextCode();
    expect(await signInWithCode(first, name, code)).toBe('signed in');
    expect([await signInWithCode(second, name, code), await signInWithCode(first, name, code)]).toEqual([
      'WRONG_CODE',
      'WRONG_CODE',
    ]);
  }
}, 120_000);

test('a recovery code that both servers get at the same time opens one session', async () => {
  for (const code of recoveryCodes.slice(0, 5)) {
    const answers = await Promise.all([main, other].map((server) => signInWithCode(server, 'ann', code)));
    expect(answers.toSorted()).toEqual(['WRONG_CODE', 'signed in']);
  }
});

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

test('who has lost the phone and the recovery codes gets in again by the command line', async () => {
  const run = (...words: string[]) => cli(main, 'user', ...words);
  const having = ['ann', 'ben', 'cem'].map((name) => `${name}\tadmin\tsecond factor`);
  expect((await run('list')).stdout.split('\n')).toEqual(expect.arrayContaining(['admin\tadmin', ...having]));
  const done = await run('second-factor', 'off', 'ann');
  expect(done).toMatchObject({ exitCode: 0, stdout: 'ann signs in with the password alone.' });
  expect(await signInWithCode(main, 'ann')).toBe('signed in');
});
