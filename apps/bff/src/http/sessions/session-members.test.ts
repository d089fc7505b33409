/** Sessions among the members of a cluster: whose word counts, and from when to when (docs/safety.md#leavers). */
import type { EndpointName } from '@proxpanel/contracts/api/endpoints';
import { LOCAL_ADMIN_MS, SESSION_LIFETIME_MS } from '@proxpanel/contracts/accounts/session-lifetimes';
import { SignJWT } from 'jose';
import { expect, test } from 'vitest';
import type { Membership, NodeFile } from '@proxpanel/cluster/ports/node-file';
import { withMainsAccounts, withNewKeys, withOwnAccountsRestored } from '@proxpanel/cluster/state/member-keys';
import { membershipOf, peerOf } from '@proxpanel/cluster/testing/node-file';
import { makeServerKeys } from '@proxpanel/cluster/ports/server-keys';
import { refusalOf } from '@proxpanel/panel/sessions/session-signers';
import { signAsServer, signToken } from '@proxpanel/panel/sessions/session-token';
import { sessionsWith } from '../testing/test-ports.ts';

const admin = { username: 'admin', role: 'admin' } as const;
const ann = { username: 'ann', role: 'reseller' } as const;
type NodeId = 1 | 2 | 3;
const keysOf = { 1: makeServerKeys(), 2: makeServerKeys(), 3: makeServerKeys() };
const listOf = (...ids: NodeId[]) => ids.map((id) => peerOf(id, { public_key: keysOf[id].public_key }));
const membershipAs = (nodeId: NodeId, changes: Partial<Membership> = {}) =>
  membershipOf({ node_id: nodeId, peers: listOf(1, 2, 3), ...changes });

/** A member with main's accounts; node 1 is main. */
function member(nodeId: NodeId) {
  const membership = membershipAs(nodeId);
  const server = sessionsWith({ member_keys: keysOf[nodeId], membership });
  return {
    ...server,
    list: (peers: Membership['peers']) => server.nodeFile.change({ membership: { ...membership, peers } }),
  };
}

test('a session from before the join reaches no account: main may have another person of this name', () => {
  const mayCall = (name: EndpointName) => refusalOf({ role: 'admin', scope: 'cluster' }, name) === null;
  expect([mayCall('clusterStatus'), mayCall('me'), mayCall('logout')]).toEqual([true, true, true]);
  expect([mayCall('endOtherSessions'), mayCall('changePassword'), mayCall('listSubscribers')]).toEqual([
    false,
    false,
    false,
  ]);
});

test('a session begun on any member is good on all, and each renews it', async () => {
  const all = ([1, 2, 3] as const).map(member);
  for (const { sessions: place } of all) {
    const { token, refreshToken } = await place.issue(admin);
    for (const { sessions } of all) {
      expect(await sessions.verify(token)).toMatchObject({ ...admin, scope: 'all' });
      const renewed = await sessions.renew(refreshToken);
      for (const other of all) expect(await other.sessions.verify(renewed?.token ?? '')).toMatchObject(admin);
    }
  }
});

test('from its removal on nothing that a member has signed counts: begun, renewed elsewhere, or seen before', async () => {
  const [main, second, third] = [member(1), member(2), member(3)];
  const begun = await third.sessions.issue(admin);
  // With its node.json anybody may say that a session began on main.
  const times = {
    expiresAtMs: main.clock.ms + SESSION_LIFETIME_MS,
    sessionEndsAtMs: main.clock.ms + SESSION_LIFETIME_MS,
  };
  const forged = {
    ...admin,
    ...times,
    kind: 'refresh',
    jti: 'j',
    sessionsFromMs: 0,
    credentialsId: null,
    begunBy: keysOf[1].public_key,
  } as const;
  const forgedRefresh = await signToken(forged, keysOf[3], main.clock.ms);
  const tokens = [
    begun.token,
    (await second.sessions.renew(begun.refreshToken))?.token ?? '',
    (await main.sessions.renew(forgedRefresh))?.token ?? '',
    await signAsServer('root', keysOf[3], main.clock.ms, 'an id'),
  ];
  for (const token of tokens) expect(await main.sessions.verify(token)).not.toBeNull();
  const others = await second.sessions.issue(admin);

  const removed = listOf(1, 2, 3).map((peer) => (peer.node_id === 3 ? { ...peer, status: 'removed' as const } : peer));
  for (const peers of [listOf(1, 2), removed]) {
    main.list(peers);
    for (const token of tokens) expect(await main.sessions.verify(token)).toBeNull();
    for (const token of [begun.refreshToken, forgedRefresh]) expect(await main.sessions.renew(token)).toBeNull();
  }
  // Sessions that began on the other members are still valid.
  expect(await main.sessions.verify(others.token)).toMatchObject(admin);
  expect(await main.sessions.renew(others.refreshToken)).not.toBeNull();
});

test('a user who exists only on another member is refused, and one with another role there has his role of here', async () => {
  const [main, second] = [member(1), member(2)];
  const tokenOf = async (username: string) => (await second.sessions.issue({ username, role: 'admin' })).token;
  expect(await main.sessions.verify(await tokenOf('only-there'))).toBeNull();
  expect(await main.sessions.verify(await tokenOf('ann'))).toMatchObject(ann);
});

test("another member's command line acts as that server and as nobody's account", async () => {
  const token = await signAsServer('admin', keysOf[2], member(1).clock.ms, 'an id');
  expect(await member(1).sessions.verify(token)).toMatchObject({
    username: 'admin (Node 2)',
    role: 'admin',
  });
  expect(await member(2).sessions.verify(token)).toMatchObject(admin);
});

/** A server that was on its own, with its people signed in, and joined a moment ago. */
async function joined() {
  const server = sessionsWith();
  const { sessions, nodeFile, clock, accounts } = server;
  const before = { admin: await sessions.issue(admin), ann: await sessions.issue(ann) };
  const change = (next: (file: NodeFile) => NodeFile) => nodeFile.change(next(nodeFile.get()));
  change((file) => ({ ...withNewKeys(file, clock.ms, keysOf[2]), membership: membershipAs(2, { awaits_copy: true }) }));
  const copy = () => {
    change((file) => withMainsAccounts(file, clock.ms));
    accounts.roles = { ann: 'reseller', boss: 'admin' };
  };
  return { ...server, before, change, copy };
}

test('until the copy is made its own accounts count there, and main knows none of their sessions', async () => {
  const { sessions, before, accounts } = await joined();
  const main = member(1);
  // The clone replaces them before anybody is told.
  accounts.roles = {};
  const late = await sessions.issue(admin);
  const renewed = await sessions.renew(before.admin.refreshToken);
  for (const token of [before.admin.token, late.token, renewed?.token ?? '']) {
    expect(await sessions.verify(token)).toMatchObject({ ...admin, scope: 'local' });
    expect(await main.sessions.verify(token)).toBeNull();
  }
  expect(await main.sessions.renew(late.refreshToken)).toBeNull();
  expect(await sessions.verify(before.ann.token)).toMatchObject({ ...ann, scope: 'local' });
  // A reseller of main by the same name is somebody else.
  expect(await sessions.verify((await main.sessions.issue(ann)).token)).toBeNull();
});

test('after it an admin of before acts on the cluster for two hours, whatever main knows of him; a reseller does not', async () => {
  const { sessions, clock, before, copy } = await joined();
  clock.ms += 3 * 3_600_000;
  copy();
  const copiedAtMs = clock.ms;
  const now = async () => sessions.verify((await sessions.renew(before.admin.refreshToken))?.token ?? '');
  expect(await now()).toMatchObject({ ...admin, scope: 'cluster' });
  expect([await sessions.verify(before.ann.token), await sessions.renew(before.ann.refreshToken)]).toEqual([
    null,
    null,
  ]);
  clock.ms = copiedAtMs + LOCAL_ADMIN_MS - 1_000;
  expect(await now()).toMatchObject({ ...admin, scope: 'cluster' });
  clock.ms = copiedAtMs + LOCAL_ADMIN_MS;
  expect(await now()).toBeNull();
  // Who signs in now does so by main's accounts.
  const boss = await sessions.issue({ username: 'boss', role: 'admin' });
  expect(await sessions.verify(boss.token)).toMatchObject({ username: 'boss', scope: 'all' });
});

test('main is asked for such an admin by his server, and no longer once that is removed', async () => {
  const { sessions, before, copy } = await joined();
  const main = member(1);
  const asked = async ({ token }: { readonly token: string }) => {
    const user = await sessions.verify(token);
    if (user === null) throw new Error('he is signed in');
    return sessions.tokenForMain(user, token);
  };
  // A reseller never speaks as his server.
  expect(await asked(before.ann)).toBe(before.ann.token);
  copy();
  const token = await asked(before.admin);
  expect(await main.sessions.verify(token)).toMatchObject({ username: 'admin (Node 2)', scope: 'all' });
  main.list(listOf(1, 3));
  expect(await main.sessions.verify(token)).toBeNull();
});

test('when the old data are put back its own accounts count again, for as long as they did before', async () => {
  const { sessions, clock, accounts, change, copy } = await joined();
  copy();
  change((file) => withOwnAccountsRestored(file, clock.ms));
  accounts.roles = { admin: 'admin' };
  const { token, refreshToken } = await sessions.issue(admin);
  expect(await sessions.verify(token)).toMatchObject({ ...admin, scope: 'local' });
  clock.ms += 24 * 3_600_000;
  expect(await sessions.renew(refreshToken)).not.toBeNull();
});

test('who has left signs with keys that nobody else knows; his people stay signed in on it, as long as they have an account', async () => {
  const { sessions, nodeFile, clock, accounts } = member(2);
  const main = member(1);
  const { token, refreshToken } = await sessions.issue(admin);
  nodeFile.change({ ...withNewKeys(nodeFile.get(), clock.ms), membership: null });
  // Main was away and still lists it.
  expect(await main.sessions.verify((await sessions.issue(admin)).token)).toBeNull();
  expect(await main.sessions.verify((await sessions.renew(refreshToken))?.token ?? '')).toBeNull();
  expect(await sessions.verify(token)).toMatchObject(admin);
  clock.ms += SESSION_LIFETIME_MS - 60_000;
  expect(await sessions.renew(refreshToken)).not.toBeNull();
  accounts.roles = {};
  expect(await sessions.renew(refreshToken)).toBeNull();
});

test('after a start the sessions of others wait until it is known who left, and those of this server do not', async () => {
  const [main, third] = [member(1), member(3)];
  const { token, refreshToken } = await third.sessions.issue(admin);
  const own = await main.sessions.issue(admin);
  const renewed = await main.sessions.renew(refreshToken);
  let asked = 0;
  main.members.untilKnown = () => Promise.resolve(void ((asked += 1), main.list(listOf(1, 2))));
  expect(await main.sessions.verify(own.token)).toMatchObject(admin);
  expect(asked).toBe(0);
  for (const each of [token, renewed?.token ?? '']) {
    expect(await main.sessions.verify(each)).toBeNull();
    main.list(listOf(1, 2, 3));
  }
  expect(await main.sessions.renew(refreshToken)).toBeNull();
});

test('a session of an older version, whose servers all shared one key, is over', async () => {
  const { sessions, clock } = member(1);
  const [iat, exp] = [clock.ms / 1000, (clock.ms + SESSION_LIFETIME_MS) / 1000];
  for (const kid of [keysOf[1].public_key, undefined]) {
    const token = await new SignJWT({
      sub: 'admin',
      role: 'admin',
      aud: 'proxpanel/refresh',
      jti: 'old',
      iat,
      exp,
      session_exp: exp,
    })
      .setProtectedHeader({ alg: 'HS256', typ: 'JWT', ...(kid === undefined ? {} : { kid }) })
      .sign(new TextEncoder().encode('k'.repeat(43)));
    expect(await sessions.renew(token)).toBeNull();
  }
});

test('the refusal of a session from before the join has a reason that the page can act on', () => {
  expect(refusalOf({ role: 'admin', scope: 'cluster' }, 'dashboard')).toMatchObject({
    code: 'ADMIN_ONLY',
    details: { reasons: [{ code: 'session_before_join' }] },
  });
});
