import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import type { Account, AccountStore, ResellerStore, UserStore } from '../ports.ts';
import { createAccountList, refreshingAfterChanges } from './account-list.ts';

const away = new Fault('DATABASE_DOWN', 'The database of this server does not answer now.');
const ANN: Account = { username: 'ann', role: 'admin', createdAtMs: 0, sessionsFromMs: 0 };

function setUp(inFile: Account[] = []) {
  const lines: string[] = [];
  const timers: (() => void)[] = [];
  const state = { reads: 0, revocationReads: 0, fault: null as Error | null, rows: [ANN], saved: [] as unknown[] };
  const users = {
    async accounts() {
      state.reads += 1;
      if (state.fault !== null) throw state.fault;
      return state.rows;
    },
  };
  const revocations = { refresh: async () => void (state.revocationReads += 1) };
  const file = { found: inFile, save: async (rows: readonly Account[]) => void state.saved.push(rows) };
  const log = {
    warn: (_fields: object, sentence: string) => void lines.push(sentence),
    info: () => undefined,
  } as never;
  const main = { asked: Promise.resolve() };
  const accounts = createAccountList({
    users,
    revocations,
    untilMainIsAsked: () => main.asked,
    file,
    log,
    startTimer: (_ms, onEnd) => timers.push(onEnd),
  });
  return { state, lines, timers, users, revocations, file, main, accounts };
}

test('the first read replaces the file, asks for the revocations too, and happens once', async () => {
  const { accounts, state } = setUp([ANN]);
  state.rows = [];
  await Promise.all([accounts.untilCurrent(), accounts.untilCurrent()]);
  expect([accounts.get('ann'), accounts.isRead()]).toEqual([undefined, true]);
  expect(state).toMatchObject({ reads: 1, revocationReads: 1, saved: [[]] });
});

test("also waits for main's revocations after a later return", async () => {
  const { accounts, main } = setUp();
  await accounts.untilCurrent();
  const { promise: asked, resolve: answer } = Promise.withResolvers<void>();
  main.asked = asked;
  const current = accounts.untilCurrent().then(() => 'current');
  expect(await Promise.race([current, new Promise((resolve) => setImmediate(resolve, 'waiting'))])).toBe('waiting');
  answer();
  expect(await current).toBe('current');
});

test('the file counts if the first read fails', async () => {
  const { accounts, state } = setUp([ANN]);
  state.fault = away;
  await accounts.untilCurrent();
  expect([accounts.get('ann'), accounts.isRead(), accounts.areKnown()]).toEqual([ANN, false, true]);
});

test('without a file and a database, no account is known', async () => {
  const { accounts, state } = setUp();
  state.fault = away;
  await accounts.untilCurrent();
  expect(accounts.areKnown()).toBe(false);
});

test('keeps the last accounts while the database is away, and logs that once', async () => {
  const { accounts, state, lines } = setUp();
  await accounts.refresh();
  state.fault = away;
  for (let round = 0; round < 3; round += 1) await accounts.refresh();
  expect([accounts.get('ann'), lines.length]).toEqual([ANN, 1]);
  state.fault = null;
  await accounts.refresh();
  state.fault = away;
  await accounts.refresh();
  expect(lines).toHaveLength(2);
});

test('a file that cannot be written refuses nobody, and is written once it can be', async () => {
  const { accounts, state, file } = setUp();
  const { save } = file;
  file.save = () => Promise.reject(new Fault('HOST_FAULT', 'The disk is full.'));
  await accounts.refresh();
  expect(accounts.get('ann')).toEqual(ANN);
  file.save = save;
  await accounts.refresh();
  await accounts.refresh();
  expect(state.saved).toEqual([[ANN]]);
});

test('a slow query does not bring back a disabled account', async () => {
  const { accounts, state, users } = setUp();
  const { promise: slow, resolve: answer } = Promise.withResolvers<Account[]>();
  const { accounts: read } = users;
  users.accounts = () => slow;
  const early = accounts.refresh();
  users.accounts = read;
  state.rows = [];
  await accounts.refresh();
  answer([ANN]);
  await early;
  expect(accounts.get('ann')).toBeUndefined();
});

test('requests for an unknown account cost one query in each pause, which finds a new one', async () => {
  const { accounts, state, timers } = setUp();
  state.rows = [];
  const ask = async () => {
    await accounts.refreshAfterMiss();
    return accounts.get('ann')?.role;
  };
  expect([...(await Promise.all([ask(), ask()])), state.reads]).toEqual([undefined, undefined, 1]);
  const waiting = Promise.all([ask(), ask(), ask()]);
  await new Promise(setImmediate);
  state.rows = [ANN];
  timers.pop()?.();
  expect([...(await waiting), state.reads]).toEqual(['admin', 'admin', 'admin', 2]);
});

test.each([
  ['users', 'insert'],
  ['users', 'change'],
  ['resellers', 'insert'],
  ['resellers', 'update'],
] as const)('%s.%s takes effect before its reply, also in Redis', async (name, method) => {
  const { accounts, revocations, state } = setUp();
  await accounts.refresh();
  const store = { [method]: async () => void (state.rows = []) } as unknown as AccountStore & UserStore & ResellerStore;
  const stores = refreshingAfterChanges({ users: store, resellers: store }, accounts, revocations);
  await (stores[name] as unknown as Record<typeof method, () => Promise<void>>)[method]();
  expect([accounts.get('ann'), state.revocationReads]).toEqual([undefined, 1]);
});
