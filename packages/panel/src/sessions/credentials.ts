/** Decides whether an account's credentials, and the sessions that they have opened, still count (docs/safety.md#credentials). */
import { SESSION_LIFETIME_MS } from '@proxpanel/contracts/accounts/session-lifetimes';
import { idOfCredentials, type Credentials } from '../revocation-ids.ts';
import type { Token } from './session-token.ts';

export type SessionOrigin = Pick<Token, 'sessionsFromMs' | 'sessionEndsAtMs'>;

export interface CredentialRules {
  /** True if another server has changed this account, and this copy of it lacks the change. */
  isOutdated(account: Credentials): boolean;
  /** True if the credentials that have opened this session still count for the account. */
  accepts(account: Credentials, session: SessionOrigin): boolean;
}

export interface CredentialDeps {
  readonly isRevoked: (id: string) => boolean;
  readonly takesWrites: () => boolean;
}

/** The rule for a session whose value is not known. All sessions last equally long, so its end tells when it began. */
export function beganAfterLastChange(account: Credentials, { sessionEndsAtMs }: SessionOrigin): boolean {
  return sessionEndsAtMs - SESSION_LIFETIME_MS >= account.sessionsFromMs;
}

export function createCredentialRules({ isRevoked, takesWrites }: CredentialDeps): CredentialRules {
  const isOutdated = (account: Credentials): boolean => isRevoked(idOfCredentials(account));
  return {
    isOutdated,
    accepts(account, session) {
      const { sessionsFromMs } = session;
      if (sessionsFromMs === null) return beganAfterLastChange(account, session) && !isOutdated(account);
      if (sessionsFromMs < account.sessionsFromMs || isOutdated({ ...account, sessionsFromMs })) return false;
      // A secondary may be behind. A server that takes writes is behind only if it has missed a change, which revoked its value.
      return sessionsFromMs === account.sessionsFromMs || !takesWrites() || isOutdated(account);
    },
  };
}
