/**
 * Tests sessions on two servers: people begin, renew and end them on either server, also across restarts
 * (docs/api.md#people, docs/panel.md#sessions).
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, beforeAll, expect, test } from 'vitest';
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import { publicKeyOf } from '@proxpanel/cluster/ports/server-keys';
import { checkToken, signToken, wholeSeconds } from '@proxpanel/panel/sessions/session-token';
import type { LoginReply } from '@proxpanel/contracts/accounts/auth';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import { plainEnvironment } from '@proxpanel/testbed/command';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import {
  idOf,
  isInDatabase,
  meStatus,
  refresh,
  refusals,
  signIn,
  signOut,
  waitUntilRefused,
  type SignedIn,
} from '../support/sessions.ts';
import { sharedPair } from '../support/shared-pair.ts';

let main: TestServer;
let secondary: TestServer;
let panels: Pair['panels'];

beforeAll(async () => {
  ({ one: main, other: secondary, panels } = await sharedPair());
});

async function isInRedis(server: TestServer, session: SignedIn): Promise<boolean> {
  return (await server.redis.command('ZSCORE', 'proxpanel:revoked', idOf(session))) !== null;
}

/**
 * Returns whether the server's own file says that the database has this sign-out; undefined if the file does not name the
 * session.
 */
function storedByFile(server: TestServer, session: SignedIn): boolean | undefined {
  const path = join(server.stateDirectory, 'revocations.json');
  const { revocations } = JSON.parse(readFileSync(path, 'utf8')) as { revocations: { jti: string; stored: boolean }[] };
  return revocations.find(({ jti }) => jti === idOf(session))?.stored;
}

test('a session begun on either server is good on both, and each renews it', async () => {
  for (const place of [main, secondary]) {
    const session = await signIn(place);
    for (const server of [main, secondary]) {
      expect(await meStatus(server, session)).toBe(200);
      const renewed = await refresh(server, session);
      expect(renewed.status).toBe(200);
      expect(await meStatus(server, { ...session, token: renewed.body.token })).toBe(200);
    }
  }
});

test('signing out on the secondary ends the session there at once and on main as soon, and both databases get it', async () => {
  const session = await signIn(secondary);
  const neighbour = await signIn(secondary);
  await signOut(secondary, session);
  expect(await refusals(secondary, session)).toEqual([401, 401]);
  // The secondary told main about the sign-out before it answered the client.
  expect(await refusals(main, session)).toEqual([401, 401]);
  expect(await isInDatabase(main, session)).toBe(true);
  await waitFor(async () => (await isInDatabase(secondary, session)) && (await isInRedis(secondary, session)), {
    describe: 'replication to bring it back',
  });
  await waitFor(() => storedByFile(secondary, session), { describe: 'the secondary to see that its database has it' });
  for (const server of [main, secondary]) expect(await meStatus(server, neighbour)).toBe(200);
});

test('a session ended on main is refused on the secondary within seconds', async () => {
  const session = await signIn(secondary);
  await signOut(main, session);
  expect(await refusals(main, session)).toEqual([401, 401]);
  await waitUntilRefused(secondary, session);
});

test('who signs out everywhere else on main, or from its command line, is signed out on the secondary too', async () => {
  const [stolen, own] = [await signIn(secondary), await signIn(main)];
  const panel = main.panel();
  const headers = { authorization: `Bearer ${own.token}` };
  const { token } = await panel.expectOk(panel.post<LoginReply>('/api/auth/end-other-sessions', {}, { headers }));
  expect(await refusals(main, stolen)).toEqual([401, 401]);
  await waitUntilRefused(secondary, stolen);
  expect(await meStatus(secondary, { ...own, token })).toBe(200);

  const command = [process.execPath, join(builtBffPath, '../cli.js'), 'user', 'sign-out', 'admin'];
  const ended = await main.run(command, { environment: { ...plainEnvironment, ...main.bff.environment } });
  expect(ended).toMatchObject({ exitCode: 0, stdout: 'admin is signed out everywhere.' });
  await Promise.all([main, secondary].map((server) => waitUntilRefused(server, { ...own, token })));
  await Promise.all([...panels.values()].map((each) => each.signIn()));
});

test('an emptied Redis revokes nothing less, also for servers that restart, and is filled again', async () => {
  const session = await signIn(main);
  await signOut(main, session);
  await main.redis.command('FLUSHALL');
  await waitFor(async () => !(await isInRedis(secondary, session)) || (await isInRedis(main, session)), {
    describe: 'the loss to reach the replica, or its repair to come first',
  });
  await Promise.all([main.bff.restart(), secondary.bff.restart()]);
  await Promise.all([waitUntilRefused(main, session), waitUntilRefused(secondary, session)]);
  await waitFor(async () => (await isInRedis(main, session)) && (await isInRedis(secondary, session)), {
    describe: 'Redis to hold it again',
  });
  await waitUntilSettled({ one: main, other: secondary, panels });
});

test("a sign-out stays in force when main's Redis restarts from an older snapshot", async () => {
  const session = await signIn(main);
  // The save also restarts the minute until the next snapshot.
  await waitFor(() => main.redis.command('SAVE'), { describe: 'a snapshot' });
  await signOut(main, session);
  await main.redis.kill();
  await main.bff.stop();
  await main.redis.start();
  expect(await isInRedis(main, session)).toBe(false);
  await main.bff.start();
  await Promise.all([waitUntilRefused(main, session), waitUntilRefused(secondary, session)]);
  await waitFor(() => isInRedis(main, session), { describe: 'Redis to hold it again' });
  await waitUntilSettled({ one: main, other: secondary, panels });
});

test('while main is away the secondary remembers what it ended over a restart, and tells main when it is back', async () => {
  const session = await signIn(secondary);
  await main.kill();
  await signOut(secondary, session);
  expect(await refusals(secondary, session)).toEqual([401, 401]);
  expect(storedByFile(secondary, session)).toBe(false);
  await secondary.bff.restart();
  // The panel reads its file of sign-outs before it serves the first request.
  expect(await refusals(secondary, session)).toEqual([401, 401]);
  await main.start();
  await main.waitUntilUsable();
  await waitUntilRefused(main, session);
  await waitFor(() => isInDatabase(secondary, session), {
    describe: 'replication to bring it back',
    deadlineMs: 60_000,
  });
}, 240_000);

test('both servers refuse an access token after 15 minutes, and a session after 30 days', async () => {
  const session = await signIn(main);
  const { member_keys: keys } = JSON.parse(readFileSync(join(main.stateDirectory, 'node.json'), 'utf8')) as NodeFile;
  const endsAtMs = wholeSeconds(Date.now()) + 3_000;
  /** Returns the same token, as if main had signed it almost its whole lifetime ago. */
  const aged = async (text: string, lifetimeMs: number): Promise<string> => {
    const token = await checkToken(
      text,
      ['access', 'refresh'],
      () => publicKeyOf('Ed25519', keys.public_key),
      Date.now(),
    );
    assert(token !== null);
    expect(token.expiresAtMs - Date.now()).toBeLessThanOrEqual(lifetimeMs);
    return signToken({ ...token, expiresAtMs: endsAtMs }, keys, endsAtMs - lifetimeMs);
  };
  const old = {
    token: await aged(session.token, 15 * 60_000),
    refreshToken: await aged(session.refreshToken, 30 * 86_400_000),
  };
  const refusedAtMs = await Promise.all(
    [main, secondary].map(async (server) => {
      await waitFor(() => refusals(server, old), { describe: 'a refusal', until: (seen) => seen.includes(401) });
      return Date.now();
    }),
  );
  expect(Math.min(...refusedAtMs)).toBeGreaterThanOrEqual(endsAtMs);
  for (const server of [main, secondary]) expect(await refusals(server, old)).toEqual([401, 401]);
  // Only the time has ended them.
  expect(await refusals(secondary, session)).toEqual([200, 200]);
});
