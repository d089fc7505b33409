/**
 * Checks, lists, creates and revokes API tokens (docs/api.md#api-tokens). A token is revoked like a session, so that works on every
 * member, without the database, and through a failover.
 */
import type { ApiToken, NewToken, StoredToken } from '@proxpanel/contracts/accounts/api-tokens';
import type { EndpointName, ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { scopesFor } from '@proxpanel/contracts/api/token-scopes';
import type { CredentialRules } from '../sessions/credentials.ts';
import { Fault } from '@proxpanel/contracts/fault';
import type { AccountList } from '../accounts/account-list.ts';
import { createAttempts, type WithFailure } from '../accounts/attempts.ts';
import { createMirror, type MirrorDeps } from '../accounts/mirror.ts';
import type { Revocations } from '../accounts/revocations.ts';
import type { TokenStore } from '../ports.ts';
import type { SessionUser } from '../sessions/session.ts';
import { DAY_MS, hashToken, makeToken } from './stored-token.ts';

export interface ApiTokens extends WithFailure {
  /** Returns as whom the token acts. Faults: NOT_SIGNED_IN; ADMIN_ONLY outside its scopes. */
  admit(token: string, endpoint: EndpointName): Promise<SessionUser>;
  list(): Promise<ApiToken[]>;
  /** Faults: DUPLICATE, READ_ONLY, DATABASE_DOWN. */
  create(wanted: NewToken, admin: string): Promise<ReplyOf<'createToken'>>;
  /** Can be repeated. Fault: NOT_FOUND. */
  revoke(id: string, actor: string): Promise<void>;
  /** Reads other servers' changes. Main also removes the tokens that were revoked elsewhere. */
  synchronize(): Promise<void>;
}

interface ApiTokenDeps extends MirrorDeps<StoredToken> {
  readonly store: TokenStore;
  readonly revocations: Pick<Revocations, 'revoke' | 'isSpent'>;
  readonly accounts: Pick<AccountList, 'get' | 'isRead' | 'untilCurrent' | 'refreshAfterMiss'>;
  readonly credentials: Pick<CredentialRules, 'isOutdated'>;
  readonly mayStore: () => boolean;
  readonly random: { uuid(): string };
  readonly nowMs: () => number;
}

export function createApiTokens(deps: ApiTokenDeps): ApiTokens {
  const { store, revocations, mayStore, nowMs, log } = deps;
  const mirror = createMirror({ name: 'API tokens', read: () => store.list(), keyOf: (row) => row.token_hash }, deps);
  const attempt = createAttempts(log, {
    fails: 'removing a revoked API token failed; it is still refused',
    works: 'removing revoked API tokens works again',
  });
  /** Who revoked the tokens that are not removed yet, for the audit log. */
  const revokers = new Map<string, string>();

  const tokensToRemove = (): StoredToken[] =>
    mayStore() ? mirror.all().filter(({ id }) => revocations.isSpent(id)) : [];

  async function synchronize(): Promise<void> {
    for (const { id } of tokensToRemove())
      await attempt('PostgreSQL', () => store.remove(id, revokers.get(id) ?? 'this server'));
    await mirror.refresh();
    for (const id of revokers.keys()) if (!mirror.all().some((token) => token.id === id)) revokers.delete(id);
  }

  return {
    synchronize,
    failure: () => mirror.failure() ?? (tokensToRemove().length > 0 ? attempt.failure() : undefined),
    async admit(token, endpoint) {
      await deps.accounts.untilCurrent();
      const tokenHash = hashToken(token);
      if (mirror.get(tokenHash) === undefined) await mirror.refreshAfterMiss();
      const found = mirror.get(tokenHash);
      if (found !== undefined && mayBeSuspended(deps, found, endpoint)) await deps.accounts.refreshAfterMiss();
      return callerOf(deps, found, endpoint);
    },
    async list() {
      await mirror.refresh();
      return mirror.all().flatMap((token) => (revocations.isSpent(token.id) ? [] : [describe(deps, token)]));
    },
    async create(wanted, admin) {
      if (!mayStore()) throw new Fault('READ_ONLY', 'This server takes no writes; create the token on main.');
      // Frees the names of revoked tokens.
      await synchronize();
      const { token, row } = makeToken(wanted, { id: deps.random.uuid(), created_by: admin, owner: admin }, nowMs());
      await store.insert(row);
      await mirror.refresh();
      return { ...describe(deps, { ...row, is_suspended: false }), token };
    },
    async revoke(id, actor) {
      if (revocations.isSpent(id)) return;
      await mirror.refresh();
      const token = mirror.all().find((each) => each.id === id);
      if (token === undefined) throw new Fault('NOT_FOUND', 'There is no such token.');
      revokers.set(id, actor);
      // The extra day covers clocks that differ, and lets main learn of a token that had already expired.
      await revocations.revoke({ jti: id, sessionEndsAtMs: Math.max(Date.parse(token.expires_at), nowMs()) + DAY_MS });
      log.info({ id, actor }, 'an API token was revoked');
      await synchronize();
    },
  };
}

function callerOf(deps: ApiTokenDeps, token: StoredToken | undefined, endpoint: EndpointName): SessionUser {
  if (token === undefined || deps.revocations.isSpent(token.id)) {
    throw new Fault('NOT_SIGNED_IN', 'This API token is unknown or revoked.');
  }
  const state = stateOf(deps, token);
  if (state === 'expired') throw new Fault('NOT_SIGNED_IN', `This API token expired at ${token.expires_at}.`);
  if (state === 'suspended') throw new Fault('NOT_SIGNED_IN', 'The creator of this API token may no longer sign in.');
  const needed = scopesFor(endpoint);
  if (needed.length === 0) throw new Fault('ADMIN_ONLY', 'No API token may do this. Sign in instead.');
  if (!needed.some((scope) => token.scopes.includes(scope))) {
    throw new Fault('ADMIN_ONLY', `This API token lacks the scope ${needed.join(' or ')}.`);
  }
  if (mayBeSuspended(deps, token, endpoint)) {
    const sentence = "This server has missed a change of the token's creator. Ask main.";
    throw new Fault('READ_ONLY', sentence, { reasons: [{ code: 'creator_outdated', sentence }] });
  }
  const expiresAtMs = Date.parse(token.expires_at);
  // No account has a colon in its name, so a token is never mistaken for a person.
  const username = `token:${token.name}`;
  const session = { jti: token.id, expiresAtMs, sessionEndsAtMs: expiresAtMs, sessionsFromMs: null };
  return { username, role: 'admin', scope: 'all', ...session };
}

/**
 * A server that has missed a change of the creator cannot tell a new password from a disabled account. Monitoring goes on, because
 * such a server needs it most (docs/safety.md#credentials).
 */
function mayBeSuspended(deps: ApiTokenDeps, { owner }: StoredToken, endpoint: EndpointName): boolean {
  const account = owner === null || deps.mayStore() ? undefined : deps.accounts.get(owner);
  if (account === undefined || !deps.credentials.isOutdated(account)) return false;
  return !scopesFor(endpoint).some((scope) => scope === 'metrics' || scope === 'cluster:read');
}

function stateOf({ accounts, nowMs }: ApiTokenDeps, token: StoredToken): ApiToken['state'] {
  if (Date.parse(token.expires_at) <= nowMs()) return 'expired';
  if (token.owner === null) return 'active';
  // Only the role counts: a new password ends the owner's sessions, but must not stop the monitoring.
  const isSuspended = accounts.isRead() ? accounts.get(token.owner)?.role !== 'admin' : token.is_suspended;
  return isSuspended ? 'suspended' : 'active';
}

function describe(deps: ApiTokenDeps, token: StoredToken): ApiToken {
  const { id, name, scopes, created_by, created_at, expires_at } = token;
  return { id, name, scopes, created_by, created_at, expires_at, state: stateOf(deps, token) };
}
