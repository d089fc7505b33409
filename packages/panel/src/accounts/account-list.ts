/**
 * Keeps all accounts in memory. So each request can check what its user may do, without a query. The list is
 * read again every second, because other servers' changes arrive by replication. After a change on this server, it is read
 * at once.
 */
import type { Logger } from 'pino';
import { errorFields, logIfDefect } from '@proxpanel/contracts/defect';
import type { AccountsView } from '../sessions/session.ts';
import type { Account, AccountStore, ResellerStore, UserStore } from '../ports.ts';
import { withTimeLimit } from '../time-limit.ts';

/** The longest time that a request waits for this query. The pause below is not included. */
const LOOK_LIMIT_MS = 2_000;
/** The pause between two queries that requests cause. Anybody can cause such queries, but never more than one a second. */
const LOOK_PAUSE_MS = 1_000;

export interface AccountList extends AccountsView {
  /**
   * Reads the accounts with a new query. Also resolves if the accounts cannot be read. In that case, the last known accounts
   * stay valid.
   */
  look(): Promise<void>;
}

export interface AccountListDeps {
  readonly users: Pick<AccountStore, 'accounts'>;
  /** Calls `onEnd` after `durationMs`, unless this process ends before. */
  readonly startTimer: (durationMs: number, onEnd: () => void) => unknown;
  readonly log: Pick<Logger, 'warn'>;
  readonly pauseMs?: number;
}

export function createAccountList({ users, startTimer, log, pauseMs = LOOK_PAUSE_MS }: AccountListDeps): AccountList {
  let known: ReadonlyMap<string, Account> | undefined;
  let newest = 0;
  let shown = 0;
  let isTold = false;
  let pause: Promise<void> = Promise.resolve();
  let nextLook: Promise<void> | null = null;

  async function look(): Promise<void> {
    newest += 1;
    const own = newest;
    try {
      const found = await withTimeLimit(LOOK_LIMIT_MS, users.accounts());
      isTold = false;
      // Use the result only if no later query has finished before. Otherwise a slow query could bring back an account that
      // was deleted in the meantime.
      if (own > shown) [known, shown] = [found, own];
    } catch (error) {
      logIfDefect(log, error, 'reading the accounts failed');
      // Log this only once. Otherwise the log would fill up while the database cannot be reached.
      if (!isTold) log.warn(errorFields(error), 'reading the accounts failed; using the cached accounts');
      isTold = true;
    }
  }

  return {
    roleOf(username, beganAtMs) {
      if (known === undefined) return undefined;
      const account = known.get(username);
      return account === undefined || beganAtMs < account.sessionsFromMs ? null : account.role;
    },
    look,
    lookAgain() {
      nextLook ??= pause.then(() => {
        nextLook = null;
        pause = new Promise((resolve) => {
          startTimer(pauseMs, resolve);
        });
        return look();
      });
      return nextLook;
    },
  };
}

/** Returns the same stores, but a new or changed user takes effect at once: after each change, they read the accounts again. */
export function refreshingAfterChanges<Users extends Pick<AccountStore & UserStore, 'change' | 'insert'>>(
  { users, resellers }: { readonly users: Users; readonly resellers: ResellerStore },
  accounts: Pick<AccountList, 'look'>,
): { users: Users; resellers: ResellerStore } {
  const after = async <Result>(change: Promise<Result>): Promise<Result> => {
    const changed = await change;
    await accounts.look();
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
