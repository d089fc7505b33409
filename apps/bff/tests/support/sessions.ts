/** An admin's sessions on real servers, with both tokens. */
import type { LoginReply } from '@proxpanel/contracts/accounts/auth';
import type { PanelReply } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';

export interface SignedIn {
  token: string;
  refreshToken: string;
}

export function signIn(server: TestServer, username = 'admin', password = server.adminPassword): Promise<SignedIn> {
  return sessionOf(server, server.panel().post('/api/auth/login', { username, password }));
}

/** Returns the session that a reply has opened. */
export async function sessionOf(server: TestServer, asked: Promise<PanelReply<LoginReply>>): Promise<SignedIn> {
  const reply = await asked;
  const { token } = await server.panel().expectOk(reply);
  const cookies = [reply.headers['set-cookie'] ?? []].flat();
  const refreshToken = cookies.map((cookie) => /^proxpanel_refresh(?:_\d+)?=([^;]+);/.exec(cookie)?.[1]).find(Boolean);
  if (refreshToken === undefined) throw new Error(`no refresh cookie: ${cookies.join()}`);
  return { token, refreshToken };
}

export async function meStatus(server: TestServer, { token }: SignedIn): Promise<number> {
  const reply = await server.panel().get('/api/auth/me', { headers: { authorization: `Bearer ${token}` } });
  return reply.status;
}

export async function refresh(server: TestServer, { refreshToken }: SignedIn) {
  const headers = { authorization: `Bearer ${refreshToken}` };
  return server.panel().post<LoginReply>('/api/auth/refresh', {}, { headers });
}

export async function signOut(server: TestServer, { token }: SignedIn): Promise<void> {
  const panel = server.panel();
  await panel.expectOk(panel.post('/api/auth/logout', {}, { headers: { authorization: `Bearer ${token}` } }));
}

/** Returns the status codes that the server gives for both tokens of a session: 401 for each one that it refuses. */
export async function refusals(server: TestServer, session: SignedIn): Promise<number[]> {
  return [await meStatus(server, session), (await refresh(server, session)).status];
}

export function waitUntilRefused(server: TestServer, session: SignedIn): Promise<unknown> {
  return waitFor(() => refusals(server, session), {
    describe: `${server.name} to refuse the session`,
    deadlineMs: 45_000,
    intervalMs: 200,
    until: (seen) => seen.join() === '401,401',
  });
}

export function idOf({ token }: SignedIn): string {
  const [, claims = ''] = token.split('.');
  return (JSON.parse(Buffer.from(claims, 'base64url').toString()) as { jti: string }).jti;
}

export async function isInDatabase(server: TestServer, session: SignedIn): Promise<boolean> {
  const rows = await server.postgres.query('SELECT FROM revoked_tokens WHERE jti = $1', [idOf(session)]);
  return rows.length === 1;
}
