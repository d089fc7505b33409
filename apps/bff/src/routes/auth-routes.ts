/**
 * Routes for signing in, staying signed in and signing out (docs/api.md#people). Secondaries also tell main which sessions
 * have begun, and which were signed out. A server that returns asks main for the latter.
 */
import type { LoginReply, MeReply } from '@proxpanel/contracts/accounts/auth';
import type { SignIn } from '@proxpanel/contracts/accounts/sessions';
import { ACCESS_LIFETIME_MS, SESSION_LIFETIME_MS } from '@proxpanel/contracts/accounts/session-lifetimes';
import { Fault } from '@proxpanel/contracts/fault';
import type { Call, Register } from '../http/endpoints/call.ts';
import { browserOf } from '../http/sessions/browser-words.ts';
import { DEVICE_LIFETIME_MS, type Devices } from '../http/sessions/device-cookie.ts';
import { createLoginLimiters } from '../http/sessions/login-limiter.ts';
import { RawReply } from '../http/endpoints/raw-reply.ts';
import { cookieWith, type CookiePlace } from '../http/sessions/session-cookie.ts';
import type { IssuedSession, OpenedSession, Sessions } from '@proxpanel/panel/sessions/session';
import { changeOwnPassword, endOtherSessions, type ChangeAccountDeps } from '@proxpanel/panel/accounts/change-account';
import {
  readSecondFactor,
  turnOffSecondFactor,
  turnOnSecondFactor,
} from '@proxpanel/panel/accounts/change-second-factor';
import { signIn } from '@proxpanel/panel/accounts/sign-in';
import { fromWire, toWire, type Revocations } from '@proxpanel/panel/accounts/revocations';
import type { SignIns } from '@proxpanel/panel/accounts/sign-ins';

export interface AuthRouteDeps extends ChangeAccountDeps {
  readonly browsers: Devices;
  readonly nowMs: () => number;
  readonly sessions: Pick<Sessions, 'issue' | 'renew'>;
  readonly revocations: Pick<Revocations, 'revoke' | 'take' | 'spendForMember' | 'readPage'>;
  readonly signIns: Pick<SignIns, 'note' | 'take' | 'list' | 'find'>;
  /**
   * After a join, main's accounts replace this server's own accounts. Returns the time when this happened; null: they are
   * not replaced (accounts_from_main_since in node.json).
   */
  readonly accountsFromMainSince: () => string | null;
  /** Returns whether this server takes writes, the reason if it does not, and the address of main's page. */
  readonly writes: () => MeReply['writes'];
  /** True when this server itself takes writes. `writes` also counts those that it forwards. */
  readonly takesWrites: () => boolean;
  /** null: this server is not main. */
  readonly termAsMain: () => number | null;
  /** True when PANEL_ENCRYPTION_KEY is set. */
  readonly keepsSecrets: boolean;
  /** Never fails: while the database is down, it gives this server's copy of the business time zone, if there is one. */
  readonly readTimeZone: () => Promise<string | undefined>;
}

export function registerAuthRoutes(register: Register, deps: AuthRouteDeps): void {
  const signedIn = replierOf(deps);
  register(
    'login',
    async ({ body, deviceMark, ...place }) => {
      const isKnown = deps.browsers.recognises(deviceMark, body.username);
      return signedIn(await signIn(deps, body, isKnown), place);
    },
    { before: createLoginLimiters(deps.browsers, deps.nowMs) },
  );

  register('changePassword', async ({ user, body, ...place }) =>
    signedIn(await changeOwnPassword(deps, user, body), place),
  );

  register('endOtherSessions', async ({ user, ...place }) => signedIn(await endOtherSessions(deps, user), place));

  register('refresh', async ({ refreshToken, calledUrl, isHttps }) => {
    // Every page asks this when it opens, also before the first sign-in. So it is no error, and browsers report none.
    if (refreshToken === null) return RawReply.nothing();
    const session = await deps.sessions.renew(refreshToken);
    if (session === null) throw new Fault('NOT_SIGNED_IN', 'Sign in first.');
    return RawReply.json(replyWith(session), { 'Set-Cookie': accessCookie(session, { calledUrl, isHttps }) });
  });

  registerSecondFactor(register, deps);
  register('listSessions', ({ user }) => deps.signIns.list(user.username, user));

  register('endSession', async ({ user, params }) => {
    await deps.revocations.revoke(await deps.signIns.find(user.username, params.id));
    return { ok: true as const };
  });

  register('logout', async ({ user, calledUrl, isHttps }) => {
    // Ends the session on this server at once, and on the others when they learn of the revocation (docs/panel.md#sessions).
    await deps.revocations.revoke(user);
    const ended = (['session', 'refresh'] as const).map((kind) => cookieWith(kind, '', 0, { calledUrl, isHttps }));
    return RawReply.json({ ok: true }, { 'Set-Cookie': ended });
  });

  register('me', async ({ user }) => ({
    user: { username: user.username, role: user.role },
    accounts_from_main_since: deps.accountsFromMainSince(),
    writes: deps.writes(),
    keeps_secrets: deps.keepsSecrets,
    time_zone: await deps.readTimeZone(),
  }));

  registerMemberRoutes(register, deps);
}

function registerSecondFactor(register: Register, deps: AuthRouteDeps): void {
  const signedIn = replierOf(deps);
  register('readSecondFactor', ({ user }) => readSecondFactor(deps, user));
  register('turnOnSecondFactor', async ({ user, body, ...place }) => {
    const { session, recoveryCodes } = await turnOnSecondFactor(deps, user, body);
    return signedIn(session, place, { recovery_codes: recoveryCodes });
  });
  register('turnOffSecondFactor', async ({ user, body, ...place }) =>
    signedIn(await turnOffSecondFactor(deps, user, body), place),
  );
}

/** What other members tell main, and ask it. */
function registerMemberRoutes(register: Register, deps: AuthRouteDeps): void {
  register('listRevocations', async ({ body }) => {
    const term = deps.termAsMain();
    if (term === null) throw new Fault('NOT_MAIN', 'This server is not main.');
    const { revoked, next } = await deps.revocations.readPage(body.after);
    return { term, takes_writes: deps.takesWrites(), revocations: revoked.map(toWire), next };
  });

  register('takeRevocations', async ({ body }) => {
    await deps.revocations.take(body.revocations.map(fromWire));
    return { ok: true as const };
  });

  register('spendCode', async ({ body }) => {
    if (deps.termAsMain() === null) throw new Fault('NOT_MAIN', 'This server is not main.');
    return { is_first: await deps.revocations.spendForMember(fromWire(body)) };
  });

  register('takeSignIns', async ({ body }) => {
    await deps.signIns.take(body.sign_ins);
    return { ok: true as const };
  });
}

/** Returns the function that records a new session, and makes the reply with its cookies. */
function replierOf({ signIns, browsers }: Pick<AuthRouteDeps, 'signIns' | 'browsers'>) {
  return async (session: OpenedSession, place: SignInPlace, more: object = {}): Promise<RawReply> => {
    await signIns.note(signInOf(session, place));
    const cookies = [
      accessCookie(session, place),
      cookieWith('refresh', session.refreshToken, SESSION_LIFETIME_MS, place),
      cookieWith('device', browsers.mark(session.user.username), DEVICE_LIFETIME_MS, place),
    ];
    return RawReply.json({ ...replyWith(session), ...more }, { 'Set-Cookie': cookies });
  };
}

type SignInPlace = CookiePlace & Pick<Call<'login'>, 'remoteAddress' | 'userAgent'>;

function signInOf({ user, begunBy }: OpenedSession, { remoteAddress, userAgent }: SignInPlace): SignIn {
  const { jti, username, sessionEndsAtMs } = user;
  const expiresAt = new Date(sessionEndsAtMs).toISOString();
  const place = { address: remoteAddress, ...browserOf(userAgent) };
  return { jti, username, expires_at: expiresAt, begun_by: begunBy, ...place };
}

function accessCookie({ token }: IssuedSession, place: CookiePlace): string {
  return cookieWith('session', token, ACCESS_LIFETIME_MS, place);
}

function replyWith({ token, user }: IssuedSession): LoginReply {
  const { username, role, expiresAtMs } = user;
  return { token, expires_at: new Date(expiresAtMs).toISOString(), user: { username, role } };
}
