import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { createClock } from '@proxpanel/adapters/host/clock';
import { createAccountList, refreshingAfterChanges } from '@proxpanel/panel/accounts/account-list';
import type { Account, AccountStore, ResellerStore, UserStore } from '@proxpanel/panel/ports';

const away = new Fault('DATABASE_DOWN', 'The database of this server does not answer now.');

const pauseMs = 50;
const ADMIN: Account = { role: 'admin', sessionsFromMs: 0 };

function setUp() {
  const lines: string[] = [];
  const state = { reads: 0, fault: null as Error | null, ann: ADMIN as Account | null };
  const users: Pick<AccountStore, 'accounts'> = {
    async accounts() {
      state.reads += 1;
      const found = new Map(state.ann === null ? [] : [['ann', state.ann]]);
      // A query answers with what stood there when it began.
      await Promise.resolve();
      if (state.fault !== null) throw state.fault;
      return found;
    },
  };
  const log = { warn: (_fields: object, sentence: string) => void lines.push(sentence) } as never;
  return {
    state,
    lines,
    users,
    accounts: createAccountList({ users, startTimer: createClock().startTimer, log, pauseMs }),
  };
}

test('nothing is said of anybody before the first reading; then everybody has his role of now, or none', async () => {
  const { accounts, state } = setUp();
  expect(accounts.roleOf('ann', 0)).toBeUndefined();
  await accounts.look();
  expect([accounts.roleOf('ann', 0), accounts.roleOf('made up', 0)]).toEqual(['admin', null]);
  state.ann = null;
  await accounts.look();
  expect(accounts.roleOf('ann', 0)).toBeNull();
});

test('while the database is away the last reading stands, and that is logged once', async () => {
  const { accounts, state, lines } = setUp();
  await accounts.look();
  state.fault = away;
  for (let round = 0; round < 3; round += 1) await accounts.look();
  expect([accounts.roleOf('ann', 0), lines.length]).toEqual(['admin', 1]);
  state.fault = null;
  await accounts.look();
  state.fault = away;
  await accounts.look();
  expect(lines).toHaveLength(2);
});

test('a slow query does not bring back who was switched off meanwhile', async () => {
  const { accounts, state, users } = setUp();
  const { promise: slow, resolve: answer } = Promise.withResolvers<Map<string, Account>>();
  const { accounts: read } = users;
  users.accounts = () => slow;
  const early = accounts.look();
  users.accounts = read;
  state.ann = null;
  await accounts.look();
  answer(new Map([['ann', ADMIN]]));
  await early;
  expect(accounts.roleOf('ann', 0)).toBeNull();
});

test('unauthenticated clients who ask again and again cost one query in each pause, and who was just made is found by it', async () => {
  const { accounts, state } = setUp();
  state.ann = null;
  const ask = async () => {
    await accounts.lookAgain();
    return accounts.roleOf('ann', 0);
  };
  expect([...(await Promise.all([ask(), ask()])), state.reads]).toEqual([null, null, 1]);
  state.ann = ADMIN;
  const askedMs = performance.now();
  expect([...(await Promise.all([ask(), ask(), ask()])), state.reads]).toEqual(['admin', 'admin', 'admin', 2]);
  expect(performance.now() - askedMs).toBeGreaterThan(pauseMs / 2);
});

test('sessions that began before a change of the password are refused, later ones are not', async () => {
  const { accounts, state } = setUp();
  state.ann = { role: 'admin', sessionsFromMs: 5_000 };
  await accounts.look();
  expect([accounts.roleOf('ann', 4_000), accounts.roleOf('ann', 5_000)]).toEqual([null, 'admin']);
});

test('who is switched off here is so when the reply is sent', async () => {
  const { accounts, state } = setUp();
  const switchOff = async () => void (state.ann = null);
  const users = { change: switchOff } as unknown as AccountStore & UserStore;
  const resellers = { update: switchOff } as unknown as ResellerStore;
  const stores = refreshingAfterChanges({ users, resellers }, accounts);
  for (const change of [
    () => stores.resellers.update(1, { row_version: 1, is_active: false }, 'admin'),
    () => stores.users.change('ann', { isActive: false }, 'admin'),
  ]) {
    state.ann = ADMIN;
    await accounts.look();
    await change();
    expect(accounts.roleOf('ann', 0)).toBeNull();
  }
});

test.each(['users', 'resellers'] as const)('a new account in %s is known at once', async (name) => {
  const { accounts, state } = setUp();
  state.ann = null;
  await accounts.look();
  const store = { insert: async () => void (state.ann = ADMIN) } as unknown as AccountStore & UserStore & ResellerStore;
  await refreshingAfterChanges({ users: store, resellers: store }, accounts)[name].insert({} as never, 'admin');
  expect(accounts.roleOf('ann', 0)).toBe('admin');
});
