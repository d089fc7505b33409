/**
 * Sessions are signed tokens. Any member can check one, even while its database is down and after a failover
 * (docs/architecture.md#what-lives-where, docs/panel.md#sessions). A session has one id and two tokens, which both contain
 * this id. The access token lasts 15 minutes. With the refresh token, the user gets the next access token until the session
 * ends.
 *
 * Each request checks three things in memory: whether this server accepts the token's signer (session-signers.ts), whether
 * the session was signed out or its credentials have changed (credentials.ts), and what its user may do now.
 */
import { hash } from 'node:crypto';
import type { User } from '@proxpanel/contracts/accounts/auth';
import { Fault } from '@proxpanel/contracts/fault';
import type { UserRole } from '@proxpanel/contracts/roles';
import type { SignIn } from '@proxpanel/contracts/accounts/sessions';
import { ACCESS_LIFETIME_MS, SESSION_LIFETIME_MS } from '@proxpanel/contracts/accounts/session-lifetimes';
import type { NodeFile } from '@proxpanel/cluster/ports/node-file';
import { LRUCache } from 'lru-cache';
import type { ClockPort, NodeFilePort, RandomPort } from '@proxpanel/cluster/ports/ports';
import type { ServerKeys } from '@proxpanel/cluster/ports/server-keys';
import type { Account } from '../ports.ts';
import { idOfCredentials } from '../revocation-ids.ts';
import { beganAfterLastChange, type CredentialRules, type SessionOrigin } from './credentials.ts';
import type { RevocationList } from './revocation-list.ts';
import {
  isWaitingForMainsCopy,
  keysOfNewSessions,
  signerOf,
  verifierOf,
  type Scope,
  type Signer,
} from './session-signers.ts';
import { checkToken, signAsServer, signToken, wholeSeconds, type CheckedToken, type Token } from './session-token.ts';

const CACHED_SESSIONS = 10_000;
/** Events and the audit log accept at most this many characters for the name of the person who did something. */
const ACTOR_CHARACTERS = 100;

export interface SessionUser extends User, SessionOrigin {
  /** The session's id. When the user signs out, the panel revokes this id, and with it all tokens of the session. */
  readonly jti: string;
  /** When the access token ends, in milliseconds since 1970. */
  readonly expiresAtMs: number;
  readonly scope: Scope;
}

export interface IssuedSession {
  /** The access token. */
  readonly token: string;
  readonly user: Omit<SessionUser, 'scope'>;
}

export interface OpenedSession extends IssuedSession {
  readonly refreshToken: string;
  /** Public key of the server on which the session began. */
  readonly begunBy: string;
}

export interface Sessions {
  /**
   * Creates a new session when a user signs in.
   *
   * @param notBeforeMs the user's `sessionsFromMs`, read together with the password that was checked. The tokens carry it. The
   *   session also counts as begun at this time at the earliest, because an older member goes by that.
   */
  issue(user: User & Partial<Pick<Account, 'createdAtMs'>>, notBeforeMs?: number): Promise<OpenedSession>;
  /**
   * Returns the user of a valid access token or server token. null if the token is not valid. If the same token was checked
   * before, this takes only microseconds.
   *
   * @throws Fault DATABASE_DOWN if this server knows no accounts. So does `renew`.
   */
  verify(token: string): Promise<SessionUser | null>;
  /** Returns the session's next access token, with the user's current role. null when the refresh token is not valid now. */
  renew(refreshToken: string): Promise<IssuedSession | null>;
  /** Returns false if a session that began with this sign-in has ended, or is not accepted on this server. */
  isOpen(signIn: SignIn): boolean;
  /**
   * Returns the token for a call that this server forwards to main. This is the session's own token. For a local admin, whom
   * main does not know, it is a token that this server signs.
   */
  tokenForMain(user: SessionUser, token: string): Promise<string>;
}

/** The accounts that may sign in on this server, kept in memory. */
export interface AccountsView {
  get(username: string): Account | undefined;
  /** False while neither the database nor this server's file has named any. */
  areKnown(): boolean;
  /**
   * Waits for this process's first attempt to read the accounts and the revocations. Their files lack what has happened while the
   * panel was off, so nobody is admitted before (docs/safety.md#credentials). After this server was away, also waits for main's
   * revocations (docs/safety.md#returning-servers).
   */
  untilCurrent(): Promise<void>;
  /** Reads the accounts again, within about a second. Also resolves if they cannot be read. */
  refreshAfterMiss(): Promise<void>;
}

export interface SessionDeps {
  readonly nodeFile: Pick<NodeFilePort, 'get'>;
  readonly clock: Pick<ClockPort, 'nowMs'>;
  readonly random: RandomPort;
  readonly revocations: RevocationList;
  readonly accounts: AccountsView;
  readonly credentials: Pick<CredentialRules, 'accepts'>;
  /**
   * Waits until this server knows which members have left. Normally resolves at once. But while this process starts,
   * node.json may still list a server that left the cluster in the meantime.
   */
  readonly untilMembersAreKnown: () => Promise<void>;
}

export function createSessions(deps: SessionDeps): Sessions {
  const { nodeFile, clock, random } = deps;
  const seen = new LRUCache<string, CheckedToken>({ max: CACHED_SESSIONS });
  const check = (token: string, kinds: Parameters<typeof checkToken>[1]) => {
    const nowMs = clock.nowMs();
    return checkToken(token, kinds, (signer) => verifierOf(nodeFile.get(), signer, nowMs), nowMs);
  };

  return {
    async issue({ username, role, createdAtMs = 0 }, notBeforeMs = 0) {
      const nowMs = clock.nowMs();
      const keys = keysOfNewSessions(nodeFile.get());
      const sessionEndsAtMs = Math.max(wholeSeconds(nowMs), wholeSeconds(notBeforeMs + 999)) + SESSION_LIFETIME_MS;
      const begun = {
        username,
        role,
        jti: random.uuid(),
        sessionEndsAtMs,
        begunBy: keys.public_key,
        sessionsFromMs: notBeforeMs,
        credentialsId: idOfCredentials({ username, createdAtMs, sessionsFromMs: notBeforeMs }),
      };
      const refresh = { ...begun, kind: 'refresh', expiresAtMs: wholeSeconds(nowMs) + SESSION_LIFETIME_MS } as const;
      const refreshToken = await signToken(refresh, keys, nowMs);
      return { ...(await signAccess(begun, keys, nowMs)), refreshToken, begunBy: keys.public_key };
    },
    async verify(token) {
      const digest = digestOf(token);
      const checked = seen.get(digest) ?? (await check(token, ['access', 'server']));
      const user = checked === null ? null : await admit(deps, checked);
      if (checked === null || user === null) seen.delete(digest);
      else seen.set(digest, checked);
      return user;
    },
    async renew(refreshToken) {
      const checked = await check(refreshToken, ['refresh']);
      const user = checked === null ? null : await admit(deps, checked);
      if (checked === null || user === null) return null;
      const session = { ...checked, role: user.role, begunBy: checked.signedBy };
      return signAccess(session, nodeFile.get().member_keys, clock.nowMs());
    },
    isOpen({ jti, username, expires_at: end, begun_by: begunBy }) {
      const endsAtMs = Date.parse(end);
      const times = { expiresAtMs: endsAtMs, sessionEndsAtMs: endsAtMs };
      const origin = { begunBy, signedBy: begunBy, sessionsFromMs: null, credentialsId: null };
      // The record has no value. Listing a refused session is better than hiding one that works.
      const byBeginning = { ...deps, credentials: { accepts: beganAfterLastChange } };
      return userOf(byBeginning, { kind: 'refresh', jti, username, role: 'viewer', ...times, ...origin }) !== null;
    },
    async tokenForMain({ scope, role, username }, token) {
      if (scope === 'all' || role !== 'admin') return token;
      return signAsServer(username, nodeFile.get().member_keys, clock.nowMs(), random.uuid());
    },
  };
}

/**
 * Returns the key of a token in the cache. It is a hash of the token, so that the memory contains no second copy of the
 * token.
 */
function digestOf(token: string): string {
  return hash('sha256', token, 'base64url');
}

/** Like `userOf`, but first reads what this server may have missed. Fault: DATABASE_DOWN. */
async function admit(deps: SessionDeps, token: CheckedToken): Promise<SessionUser | null> {
  const { nodeFile, accounts } = deps;
  const { public_key: own } = nodeFile.get().member_keys;
  if (token.kind !== 'server') await accounts.untilCurrent();
  if (token.signedBy !== own || token.begunBy !== own) await deps.untilMembersAreKnown();
  if (token.kind === 'server') return userOf(deps, token);
  const known = userOf(deps, token);
  if (known !== null || !mayBeAhead(deps, token)) return known;
  await accounts.refreshAfterMiss();
  const user = userOf(deps, token);
  if (user !== null || accounts.areKnown()) return user;
  // Not NOT_SIGNED_IN, because the page would end a session that may be valid.
  throw new Fault('DATABASE_DOWN', 'This server cannot check your session until its database answers.');
}

/** True if the account may have been created or changed a moment ago, perhaps on another server or on the command line. */
function mayBeAhead({ accounts }: SessionDeps, { username, sessionsFromMs }: Token): boolean {
  const account = accounts.get(username);
  return account === undefined || sessionsFromMs !== account.sessionsFromMs;
}

/** Returns the user who may act with this token now. null when the token gives no access. */
function userOf(deps: SessionDeps, token: CheckedToken): SessionUser | null {
  const { nodeFile, clock, revocations } = deps;
  const nowMs = clock.nowMs();
  const file = nodeFile.get();
  const signer = signerOf(file, token.signedBy, nowMs);
  // Also check the server on which the session began. When that server is removed from the cluster, its sessions end, even
  // if another server has renewed them.
  const origin = signerOf(file, token.begunBy, nowMs);
  if (signer === null || origin === null || token.expiresAtMs <= nowMs) return null;
  if (revocations.has(token.jti) || (token.credentialsId !== null && revocations.has(token.credentialsId))) return null;
  const { jti, expiresAtMs, sessionEndsAtMs, sessionsFromMs } = token;
  const session = { jti, expiresAtMs, sessionEndsAtMs, sessionsFromMs, scope: origin.scope };
  if (token.kind === 'server') return { ...session, role: 'admin', username: nameOfServers(token, signer, file) };
  const role = isWaitingForMainsCopy(file) ? roleBeforeCopy(token, origin) : roleNow(token, origin, deps);
  return role === null ? null : { ...session, role, username: token.username };
}

/**
 * Returns the role while this server waits for its copy of main's database. The copy replaces this server's own accounts,
 * and the panel notices this only a little later. So use the role in the token. Users who signed in on this server then stay
 * signed in. Sessions that began on other servers are refused.
 */
function roleBeforeCopy({ role }: User, { nodeId }: Signer): UserRole | null {
  return nodeId === null ? role : null;
}

/**
 * Returns the user's current role. The scope `cluster` means that the session began before this server joined the cluster.
 * In such a session, an admin stays admin of this server. A reseller loses access, because main's reseller with the same
 * name may be another person.
 */
function roleNow(token: Token, { scope }: Signer, { accounts, credentials }: SessionDeps): UserRole | null {
  const { username, role } = token;
  if (scope === 'cluster') return role === 'admin' ? role : null;
  const account = accounts.get(username);
  return account !== undefined && credentials.accepts(account, token) ? account.role : null;
}

/**
 * Returns the name of the person behind a server token, for events and the audit log. An admin of another member is called
 * "admin (Tripoli)", because this admin has no account here.
 */
function nameOfServers({ username }: User, { nodeId }: Signer, { membership }: NodeFile): string {
  if (nodeId === null) return username;
  const server = membership?.peers.find((peer) => peer.node_id === nodeId)?.display_name ?? String(nodeId);
  return `${username} (${server})`.slice(0, ACTOR_CHARACTERS).toWellFormed();
}

/** Signs an access token. It never lasts longer than its session. */
async function signAccess(
  session: Omit<Token, 'kind' | 'expiresAtMs'>,
  keys: ServerKeys,
  nowMs: number,
): Promise<IssuedSession> {
  const expiresAtMs = Math.min(wholeSeconds(nowMs) + ACCESS_LIFETIME_MS, session.sessionEndsAtMs);
  const { username, role, jti, sessionEndsAtMs, sessionsFromMs, begunBy, credentialsId } = session;
  const user = { username, role, jti, expiresAtMs, sessionEndsAtMs, sessionsFromMs };
  return { token: await signToken({ ...user, kind: 'access', begunBy, credentialsId }, keys, nowMs), user };
}
