/**
 * Calls every endpoint as every kind of caller. What must happen follows from the column `access` of the endpoint table. So a
 * new endpoint is tested as soon as it is in the table.
 */
import { randomUUID } from 'node:crypto';
import type { Access } from '@proxpanel/contracts/api/endpoint';
import { endpoints, type EndpointName } from '@proxpanel/contracts/api/endpoints';
import type { UserRole } from '@proxpanel/contracts/roles';
import { makeServerKeys, type ServerKeys } from '@proxpanel/cluster/ports/server-keys';
import { membershipOf, newSecret, peerOf, recordingLog, temporaryNodeFile } from '@proxpanel/cluster/testing/node-file';
import { issueScriptCredential } from '@proxpanel/cluster/scripts/issue-script-credential';
import { reportScriptPhase } from '@proxpanel/cluster/membership/report-script-phase';
import type { ClusterContext } from '@proxpanel/cluster/loops/cluster-context';
import { expect, test } from 'vitest';
import { RawReply } from '../../src/http/endpoints/raw-reply.ts';
import type { Sessions } from '@proxpanel/panel/sessions/session';
import { registerRemaining, startTestApp, type TestApp } from '../../src/http/testing/test-app.ts';
import { nothing, sessionsWith } from '../../src/http/testing/test-ports.ts';
import { createPeerAuth } from '@proxpanel/adapters/peer/peer-auth';
import { shiftedClock } from '@proxpanel/adapters/peer/testing/test-peer-server';
import { audienceOf, signRequest, TOKEN_HEADER } from '@proxpanel/adapters/peer/cluster-token';

type Row = (typeof rows)[number];
/** Returns the headers with which this caller calls the endpoint. */
type Caller = (row: Row, path: string, body: string) => Promise<Record<string, string>> | Record<string, string>;
type Expected = Record<Access, string | ((row: Row) => string)>;

const rows = (Object.keys(endpoints) as EndpointName[]).map((name) => ({ name, ...endpoints[name] }));
const secret = newSecret();
const removedSecret = newSecret();
const keys = { member: makeServerKeys(), removed: makeServerKeys() };
const membership = membershipOf({
  secret,
  peers: [peerOf(1), peerOf(2, { public_key: keys.member.public_key })],
  removed_nodes: [{ node_id: 3, secret: removedSecret, until: new Date(Date.now() + 3_600_000).toISOString() }],
});

/** Calls that a server makes before it is a member. */
const isBeforeJoin = ({ name }: Row): boolean => name === 'join' || name === 'preflight';
const SERVED = 'served';

/** The answers for callers that have no right to this kind of endpoint. */
const refused: Expected = {
  everyone: SERVED,
  user: 'NOT_SIGNED_IN',
  seller: 'NOT_SIGNED_IN',
  viewer: 'NOT_SIGNED_IN',
  admin: 'NOT_SIGNED_IN',
  server: 'BAD_TOKEN',
  script: 'BAD_TOKEN',
};

/** Everybody may ask for a new session, but an access token is no refresh token. */
const withAccessToken: Expected = {
  ...refused,
  everyone: ({ name }) => (name === 'refresh' ? 'NOT_SIGNED_IN' : SERVED),
};

const admitted: Expected = { ...withAccessToken, user: SERVED, seller: SERVED, viewer: SERVED, admin: SERVED };

/** Written out, so that opening another endpoint to staff takes a second look. */
const FOR_STAFF =
  /^(\w+ \/api\/(auth\/.*|subscribers(\/:id(\/.*)?)?|invoices(\/:id)?)|GET \/api\/(dashboard|invoice-totals|services|settings|audit-log))$/;
const asStaff = ({ method, path }: Row): string => (FOR_STAFF.test(`${method} ${path}`) ? SERVED : 'ADMIN_ONLY');

const expectedOf: Record<string, Expected> = {
  nobody: refused,
  'a reseller': { ...admitted, viewer: 'ADMIN_ONLY', admin: 'ADMIN_ONLY' },
  'a viewer': { ...admitted, seller: 'ADMIN_ONLY', admin: 'ADMIN_ONLY' },
  staff: { ...withAccessToken, user: asStaff, seller: asStaff, viewer: asStaff, admin: asStaff },
  'an admin': admitted,
  'an admin of another member': admitted,
  'an admin of a removed server': withAccessToken,
  'a member': { ...refused, server: (row) => (isBeforeJoin(row) ? 'BAD_TOKEN' : SERVED) },
  'a server that may join': { ...refused, server: (row) => (isBeforeJoin(row) ? SERVED : 'BAD_TOKEN') },
  'a removed member': { ...refused, server: (row) => (isBeforeJoin(row) ? 'BAD_TOKEN' : 'NODE_REMOVED') },
  'a removed member that wants to join': {
    ...refused,
    server: (row) => (isBeforeJoin(row) ? 'SECRET_MISMATCH' : 'BAD_TOKEN'),
  },
  'a member with a call for another route': refused,
  'a member with a call for another server': refused,
  'a member with the signature of another body': refused,
};

const signedBy =
  (issuer: string, withSecret: string, changes: { path?: string; nodeId?: number; body?: string } = {}): Caller =>
  async ({ method }, path, body) => {
    const target = issuer.startsWith('node:')
      ? { clusterId: membership.cluster_id, nodeId: changes.nodeId ?? membership.node_id }
      : null;
    const { token } = await signRequest({
      jti: randomUUID(),
      secret: withSecret,
      issuer,
      nowMs: Date.now(),
      audience: audienceOf(target, method, changes.path ?? path),
      body: changes.body ?? body,
    });
    return { [TOKEN_HEADER]: token };
  };

/** Signs in anew for each call, because one of the endpoints ends the session. */
const personOf =
  (sessions: Pick<Sessions, 'issue'>, role: UserRole): Caller =>
  async () => ({ authorization: `Bearer ${(await sessions.issue({ username: role, role })).token}` });

function adminOfServer(serverKeys: ServerKeys): Caller {
  const server = sessionsWith({ member_keys: serverKeys });
  server.clock.ms = Date.now();
  return personOf(server.sessions, 'admin');
}

const callersOf = ({ sessions }: TestApp): Record<string, Caller> => ({
  nobody: () => ({}),
  'a reseller': personOf(sessions, 'reseller'),
  'a viewer': personOf(sessions, 'viewer'),
  staff: personOf(sessions, 'staff'),
  'an admin': personOf(sessions, 'admin'),
  'an admin of another member': adminOfServer(keys.member),
  'an admin of a removed server': adminOfServer(keys.removed),
  'a member': signedBy('node:2', secret),
  'a server that may join': signedBy(`server:${randomUUID()}`, secret),
  'a removed member': signedBy('node:3', removedSecret),
  'a removed member that wants to join': signedBy(`server:${randomUUID()}`, removedSecret),
  'a member with a call for another route': signedBy('node:2', secret, { path: '/api/cluster/other' }),
  'a member with a call for another server': signedBy('node:2', secret, { nodeId: 9 }),
  'a member with the signature of another body': signedBy('node:2', secret, { body: '{"other":true}' }),
});

/** Starts a member of the cluster. It serves every endpoint, most of them with a reply that only names the endpoint. */
async function startMember(): Promise<TestApp> {
  const clock = shiftedClock();
  // Just after its start, a server asks each caller for a second signature. This one started a while ago.
  clock.shiftMs = -10_000;
  const { file: nodeFile } = await temporaryNodeFile(membership);
  const onNextSecret = () => Promise.resolve();
  const peerAuth = createPeerAuth({ nodeFile, clock, log: recordingLog(), onNextSecret });
  clock.shiftMs = 0;
  const testApp = await startTestApp({ peerAuth });
  testApp.nodeFile.change({ membership });
  // Only the operation itself checks a script's token. So these two endpoints have their real operations.
  const context = nothing<ClusterContext>({ nodeFile, clock });
  testApp.app.register('scriptCredential', async ({ scriptToken }) =>
    RawReply.text(await issueScriptCredential(context, scriptToken)),
  );
  testApp.app.register('scriptPhase', async ({ scriptToken, body }) => {
    await reportScriptPhase(context, scriptToken, body);
    return { ok: true };
  });
  registerRemaining(testApp.app);
  return testApp;
}

const refusals = ['NOT_SIGNED_IN', 'ADMIN_ONLY', 'BAD_TOKEN', 'SECRET_MISMATCH', 'NODE_REMOVED', 'TOO_MANY_REQUESTS'];

const bodies: Partial<Record<EndpointName, string>> = {
  scriptPhase: '{"phase":"stop","state":"running"}',
  // A right body would end the sessions of the other calls.
  endOtherSessions: '[]',
};

/** Returns the code of the refusal, or "served" if the call came as far as its body or its operation. */
async function call(testApp: TestApp, row: Row, caller: Caller): Promise<string> {
  const path = row.path.replaceAll(/:\w+/g, '7');
  const body = bodies[row.name] ?? ('body' in row ? '{}' : '');
  const headers = await caller(row, path, body);
  const answer = await testApp.ask(row.method, path, { headers, ...(body === '' ? {} : { body }) });
  const { code } = (answer.json ?? {}) as { code?: string };
  if (code !== undefined && refusals.includes(code)) return code;
  return answer.status < 500 ? SERVED : String(answer.status);
}

test('every endpoint lets in those callers that its row names, and refuses all others', async () => {
  const testApp = await startMember();
  const callers = callersOf(testApp);
  expect(Object.keys(callers)).toEqual(Object.keys(expectedOf));
  for (const [name, caller] of Object.entries(callers)) {
    const wanted = (row: Row): string => {
      const expected = expectedOf[name]?.[row.access] ?? '';
      return typeof expected === 'string' ? expected : expected(row);
    };
    const seen = await Promise.all(rows.map(async (row) => [row.name, await call(testApp, row, caller)]));
    expect(seen, name).toEqual(rows.map((row) => [row.name, wanted(row)]));
  }
});

test('a viewer may call nothing that changes more than the own account, and read no script with a token', () => {
  const open = rows.filter(({ access }) => access === 'viewer' || access === 'user');
  const changing = open.filter(({ method }) => method !== 'GET');
  expect(changing.filter(({ path }) => !path.startsWith('/api/auth/'))).toEqual([]);
  expect(changing.length).toBeGreaterThan(3);
  const scripts = rows.filter((row) => 'replyType' in row && row.replyType === 'text/x-shellscript');
  expect(scripts.map(({ access }) => access)).toEqual(['admin', 'admin']);
});
