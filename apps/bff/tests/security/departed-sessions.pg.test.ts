/**
 * Tests sessions after a join and after a removal: nobody can sign in with what a removed server knows
 * (docs/safety.md#leavers).
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { SignJWT } from 'jose';
import { waitForRole, type JoinedSecondary } from '@proxpanel/testbed/join-servers';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { privateKeyOf, type ServerKeys } from '@proxpanel/cluster/ports/server-keys';
import { makePair } from '@proxpanel/testbed/pair';
import {
  addSubscriber,
  expectRefusal,
  readNodeFile,
  readStatus,
  subscribersOf,
  waitForStatus,
} from '../support/panel-status.ts';
import { isInDatabase, meStatus, refresh, refusals, signIn, signOut, type SignedIn } from '../support/sessions.ts';

const monthSeconds = 30 * 24 * 3_600;

let testbed: Testbed;
let main: TestServer;
let goes: TestServer;
let going: JoinedSecondary;
let mainPanel: PanelClient;
/** A client that signed in on the secondary before the secondary joined. */
let formerPanel: PanelClient;
/** Two more such sessions. `formerEnded` was signed out there. */
let formerGoing: SignedIn;
let formerEnded: SignedIn;
/** Signing keys of the server `goes`, copied from its node.json: before it joined, and as a member. */
let formerKeys: ServerKeys;
let memberKeys: ServerKeys;

beforeAll(async () => {
  const pair = await makePair({
    timers: 'long',
    names: { main: 'DC1 Primary', secondary: 'Goes' },
    beforeJoin: async (_, other) => {
      formerPanel = await other.panel().signIn();
      [formerGoing, formerEnded] = [await signIn(other), await signIn(other)];
      await signOut(other, formerEnded);
      formerKeys = readNodeFile(other).member_keys;
    },
  });
  ({ testbed, one: main, other: goes, onePanel: mainPanel } = pair);
  going = pair.joined.secondary;
  memberKeys = readNodeFile(goes).member_keys;
}, 300_000);

afterAll(() => testbed.dispose());

/** Returns a session token of an admin, as anybody who has the keys could write it. */
async function forge(
  by: ServerKeys,
  lifetimeSeconds: number,
  { sub = 'admin', aud = 'proxpanel' } = {},
): Promise<string> {
  const at = Math.floor(Date.now() / 1000);
  // The session begins now. One from before the account existed would be refused anyway.
  const times = { iat: at, exp: at + lifetimeSeconds, session_exp: at + monthSeconds };
  return new SignJWT({ sub, role: 'admin', aud, jti: crypto.randomUUID(), ...times })
    .setProtectedHeader({ alg: 'EdDSA', kid: by.public_key })
    .sign(privateKeyOf('Ed25519', by));
}

const bearer = (token = '') => ({ headers: { authorization: `Bearer ${token}` } });

async function meAt(server: TestServer, token?: string): Promise<number> {
  return (await server.panel().get('/api/auth/me', bearer(token))).status;
}

test("an admin of before the join goes on with that server's cluster, and acts on main as its local admin", async () => {
  await formerPanel.expectOk(formerPanel.patch('/api/cluster/settings', { max_failover_lag_seconds: 29 }));
  const { events } = await readStatus(mainPanel);
  const change = events.find(({ type }) => type === 'settings_changed');
  expect(change?.message).toContain('admin (Goes)');
  expect((await readStatus(formerPanel)).server.role).toBe('secondary');
  // Only main's accounts may read the panel's data. This session belongs to an account from before the join.
  expectRefusal(await formerPanel.get('/api/subscribers'), 'ADMIN_ONLY');
  expect(await meAt(main, formerPanel.token)).toBe(401);
});

test('a session of before the join goes on where it began and nowhere else; one that was ended stays ended', async () => {
  expect(await meStatus(goes, formerGoing)).toBe(200);
  const renewed = await refresh(goes, formerGoing);
  expect(renewed.status).toBe(200);
  expect(await meStatus(goes, { ...formerGoing, token: renewed.body.token })).toBe(200);
  expect(await meStatus(main, { ...formerGoing, token: renewed.body.token })).toBe(401);
  // The clone replaced the database that had this sign-out. So the secondary tells main about it from its own file.
  await waitFor(() => isInDatabase(main, formerEnded), { describe: 'main to be told of it' });
  expect(await refusals(goes, formerEnded)).toEqual([401, 401]);
  await goes.bff.restart();
  expect(await refusals(goes, formerEnded)).toEqual([401, 401]);
});

test('even a member makes no session for a month, and none for a user whom main does not have', async () => {
  const month = await forge(memberKeys, monthSeconds);
  const impostor = await forge(memberKeys, 60, { sub: 'only-there' });
  const before = await forge(formerKeys, 60);
  expect([await meAt(main, month), await meAt(main, impostor), await meAt(main, before)]).toEqual([401, 401, 401]);
});

test('who is switched off on main is refused there at once, and on the secondary as soon as it is replicated', async () => {
  const body = { username: 'rob', display_name: 'Rob', password: 'a-long-password' };
  const rob = await mainPanel.expectOk(mainPanel.post<{ id: number; row_version: number }>('/api/resellers', body));
  const { token } = await main.panel().signIn('rob', body.password);
  expect(await meAt(main, token)).toBe(200);
  await waitFor(() => meAt(goes, token), { describe: 'the secondary to know him', until: (status) => status === 200 });
  const off = { row_version: rob.row_version, is_active: false };
  await mainPanel.expectOk(mainPanel.patch(`/api/resellers/${String(rob.id)}`, off));
  expect(await meAt(main, token)).toBe(401);
  await waitFor(() => meAt(goes, token), {
    describe: 'the secondary to refuse him',
    until: (status) => status === 401,
  });
});

test('once it is removed, nothing that it signed or signs reads or writes on main', async () => {
  const { token: honest } = await goes.panel().signIn();
  const refresh = await forge(memberKeys, monthSeconds, { aud: 'proxpanel/refresh' });
  const renew = (token: string) => main.panel().post<{ token?: string }>('/api/auth/refresh', {}, bearer(token));
  const { token: renewed } = await mainPanel.expectOk(renew(refresh));
  const forged = await forge(memberKeys, 120);
  const servers = await forge(memberKeys, 120, { aud: 'proxpanel/server' });
  const tokens = [honest, renewed, forged, servers];
  // The tokens must work while the server is a member. Otherwise the refusals below would prove nothing.
  for (const token of tokens) expect(await meAt(main, token)).toBe(200);

  await mainPanel.expectOk(mainPanel.delete(`/api/cluster/nodes/${String(going.nodeId)}`));
  for (const token of [...tokens, await forge(memberKeys, 120), await forge(memberKeys, monthSeconds)]) {
    expect((await main.panel().get('/api/subscribers', bearer(token))).status).toBe(401);
    expect((await main.panel().post('/api/subscribers', { username: 'forged' }, bearer(token))).status).toBe(401);
    expect((await main.panel().post('/api/cluster/secret/rotate', {}, bearer(token))).status).toBe(401);
  }
  expect((await renew(refresh)).status).toBe(401);
  // The sessions of main's own accounts still work.
  await addSubscriber(mainPanel, 'honest');
  expect(await subscribersOf(main)).toEqual(['honest']);
});

test('a reseller who exists only on the server that has left is nobody on main, nor is its admin', async () => {
  const panel = await goes.panel().signIn();
  await waitForStatus(panel, 'it to know that it was removed', ({ cluster }) => cluster === null);
  await goes.postgres.query('SELECT pg_promote()');
  await waitForRole(goes, 'standalone');
  await waitForStatus(panel, 'it to take writes', ({ writes }) => writes.allowed);
  const body = { username: 'only-here', display_name: 'Only here', password: 'a-long-password' };
  await panel.expectOk(panel.post('/api/resellers', body));
  const reseller = await goes.panel().signIn(body.username, body.password);
  const admin = await goes.panel().signIn();
  for (const { token } of [reseller, admin]) {
    expect([await meAt(goes, token), await meAt(main, token)]).toEqual([200, 401]);
  }
});
