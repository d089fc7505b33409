/**
 * Keeps the accounts that may sign in in memory. So each request can check what its user may do, without a query. The list is
 * read again every second, because other servers' changes arrive by replication. After a change on this server, it is read
 * at once.
 */
import type { Account, AccountStore, ResellerStore, UserStore } from '../ports.ts';
import type { AccountsView } from '../sessions/session.ts';
import { createMirror, type Mirror, type MirrorDeps } from './mirror.ts';
import type { Revocations } from './revocations.ts';

export type AccountList = Mirror<Account> & AccountsView;

export interface AccountListDeps extends MirrorDeps<Account> {
  readonly users: Pick<AccountStore, 'accounts'>;
  readonly revocations: Pick<Revocations, 'refresh'>;
  /** Resolves at once, unless this server has just returned and is fetching main's revocations. */
  readonly untilMainIsAsked: () => Promise<void>;
}

export function createAccountList(deps: AccountListDeps): AccountList {
  const read = (): Promise<Account[]> => deps.users.accounts();
  const mirror = createMirror({ name: 'accounts', read, keyOf: ({ username }) => username }, deps);
  let firstRead: Promise<void> | null = null;
  const readBoth = async (): Promise<void> => {
    await Promise.all([mirror.refresh(), deps.revocations.refresh()]);
  };
  return {
    ...mirror,
    areKnown: () => mirror.isRead() || mirror.all().length > 0,
    async untilCurrent() {
      firstRead ??= readBoth();
      await deps.untilMainIsAsked();
      await firstRead;
    },
  };
}

/**
 * Returns the same stores, but a new or changed user takes effect at once. Redis also gets the revocation of the former
 * credentials before the reply, because main may be lost right after it.
 */
export function refreshingAfterChanges<Users extends Pick<AccountStore & UserStore, 'change' | 'insert'>>(
  { users, resellers }: { readonly users: Users; readonly resellers: ResellerStore },
  accounts: Pick<AccountList, 'refresh'>,
  revocations: Pick<Revocations, 'refresh'>,
): { users: Users; resellers: ResellerStore } {
  const after = async <Result>(change: Promise<Result>): Promise<Result> => {
    const changed = await change;
    await Promise.all([accounts.refresh(), revocations.refresh()]);
    return changed;
  };
  return {
    users: {
      ...users,
      insert: (...user) => after(users.insert(...user)),
      change: (...change) => after(users.change(...change)),
    },
    resellers: {
      ...resellers,
      insert: (...reseller) => after(resellers.insert(...reseller)),
      update: (...change) => after(resellers.update(...change)),
    },
  };
}
