/** A server that returns gets main's revocations before it admits anybody (docs/safety.md#returning-servers). */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { makePair, type Pair } from '@proxpanel/testbed/pair';
import type { TestServer } from '@proxpanel/testbed/server';
import { promoteWhenLost } from '../support/promotions.ts';
import { signIn } from '../support/sessions.ts';
import { answersWhileStarting, hire, keysOf, otherAnswers, passwordKey, type Admin } from '../support/shut-out.ts';

const ROUNDS = ['failover', 'rotation'] as const;

let pair: Pair;
let a: TestServer;
let b: TestServer;
let admin: Admin;
const rounds = {} as Record<(typeof ROUNDS)[number], Awaited<ReturnType<typeof hire>>>;

beforeAll(async () => {
  pair = await makePair({ names: { main: 'a', secondary: 'b' }, one: { name: 'a' }, other: { name: 'b' } });
  ({ one: a, other: b } = pair);
  admin = { isAlone: false, password: a.adminPassword, session: await signIn(a) };
  for (const round of ROUNDS) rounds[round] = await hire(admin, round, [a, b]);
}, 300_000);
afterAll(() => pair.testbed.dispose());

test('an old main refuses whoever the new main has shut out, from its first answer', async () => {
  await a.kill();
  await promoteWhenLost(b.panel().useToken(admin.session.token));
  const { oldKeys, newKeys } = await rounds.failover(b);
  await Promise.all([a.postgres.start(), a.redis.start()]);
  expect(await answersWhileStarting(a, oldKeys, 401)).toEqual([]);
  expect(await otherAnswers(a, [...newKeys, ...keysOf('admin', admin.session)], 200)).toEqual([]);
});

test('so does a secondary that has also missed a new cluster secret', async () => {
  await a.kill();
  const { oldKeys } = await rounds.rotation(b);
  const panel = b.panel().useToken(admin.session.token);
  await panel.expectOk(panel.post('/api/cluster/secret/rotate', {}));
  // Its PostgreSQL and Redis stay down, so only main's panel can tell it. Passwords need the database.
  const tokens = oldKeys.filter(({ isPassword }) => isPassword !== true);
  expect(await answersWhileStarting(a, tokens, 401)).toEqual([]);
});

test('an admin signs in on a server that starts while main hangs', async () => {
  await a.bff.stop();
  await Promise.all([a.postgres.start(), a.redis.start()]);
  await b.bff.pause();
  expect(await answersWhileStarting(a, [passwordKey('admin', admin.password)], 200)).toEqual([]);
});
