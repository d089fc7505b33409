/** docs/safety.md#credentials */
import { expect, test } from 'vitest';
import { SESSION_LIFETIME_MS } from '@proxpanel/contracts/accounts/session-lifetimes';
import { revocationSchema } from '@proxpanel/contracts/accounts/sessions';
import { idOfCredentials, idOfUsedCode } from '../revocation-ids.ts';
import { createCredentialRules } from './credentials.ts';

const [OLDER, OWN, NEWER] = [1_000, 2_000, 3_000];
const account = { username: 'ann', createdAtMs: 500, sessionsFromMs: OWN };

function rulesWith(revoked: readonly number[], takesWrites: boolean) {
  const ids = revoked.map((sessionsFromMs) => idOfCredentials({ ...account, sessionsFromMs }));
  return createCredentialRules({ isRevoked: (id) => ids.includes(id), takesWrites: () => takesWrites });
}

test.each([
  ['its own value', OWN, [], true, true],
  ['an older value', OLDER, [], false, false],
  ['an older value, while its own is revoked', OLDER, [OWN], false, false],
  ['a newer value', NEWER, [], false, true],
  ['a newer value, while its own is revoked', NEWER, [OWN], true, true],
  ['its own value, which is revoked', OWN, [OWN], false, false],
  ['a newer value that is revoked too', NEWER, [OWN, NEWER], false, false],
])('a session with %s, on main and on a secondary', (_what, sessionsFromMs, revoked, ...expected) => {
  // Begun after every change, so only the value can refuse it.
  const session = { sessionsFromMs, sessionEndsAtMs: 9_000 + SESSION_LIFETIME_MS };
  expect([true, false].map((isMain) => rulesWith(revoked, isMain).accepts(account, session))).toEqual(expected);
});

test("an older panel's session goes by its beginning, unless the account's value is revoked", () => {
  const accepts = (beganAtMs: number, revoked: number[]) =>
    rulesWith(revoked, true).accepts(account, {
      sessionsFromMs: null,
      sessionEndsAtMs: beganAtMs + SESSION_LIFETIME_MS,
    });
  expect([accepts(OLDER, []), accepts(OWN, []), accepts(NEWER, [OLDER])]).toEqual([false, true, true]);
  expect(accepts(NEWER, [OWN])).toBe(false);
});

test('a revocation does not touch a namesake or another account', () => {
  const { isOutdated } = rulesWith([OWN], true);
  const accounts = [account, { ...account, createdAtMs: 501 }, { ...account, username: 'Ann' }];
  expect(accounts.map(isOutdated)).toEqual([true, false, false]);
});

test('the ids never change, because they are stored, and older members take them', () => {
  const ids = [idOfCredentials(account), idOfUsedCode('ann', 'a hash')];
  expect(ids).toEqual(['a24617b8-fa60-8e2c-8201-187523f86150', '50ea6ea2-d4ba-8a9c-8337-f3b25e8c19f8']);
  for (const id of ids) expect(revocationSchema.shape.jti.parse(id)).toBe(id);
});
