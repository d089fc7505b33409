import { randomUUID } from 'node:crypto';
import { REVOCATIONS_PER_CALL, REVOCATIONS_PER_PAGE } from '@proxpanel/contracts/accounts/sessions';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { pino } from 'pino';
import { createRevocationList } from '../sessions/revocation-list.ts';
import type { KeptRevocation, RevocationFile, RevocationStore, RevokedSession } from '../ports.ts';
import { LONGEST_REVOCATION_MS } from '../revocation-ids.ts';
import { createRevocations, toWire } from './revocations.ts';

const NOW = Date.UTC(2026, 10, 1);
const END = NOW + 60_000;
const a = { jti: 'a', sessionEndsAtMs: END };
const away = new Fault('DATABASE_DOWN', 'away');

function memoryStore() {
  const stored = new Map<string, number>();
  const state: { fault: Fault | null } = { fault: null };
  const guard = () => {
    if (state.fault !== null) throw state.fault;
  };
  const store: RevocationStore = {
    async add(revoked) {
      guard();
      for (const { jti, endsAtMs } of revoked) stored.set(jti, endsAtMs);
    },
    async list() {
      guard();
      return [...stored].map(([jti, endsAtMs]) => ({ jti, endsAtMs }));
    },
  };
  return { store, stored, state };
}

type MemoryStore = ReturnType<typeof memoryStore>;

/** A server: its databases and its file outlive its process. */
function serverWith(database: MemoryStore = memoryStore(), cache: MemoryStore = memoryStore()) {
  const clock = { ms: NOW };
  const state = {
    isMain: true,
    main: null as null | ((revoked: readonly RevokedSession[]) => Promise<void>),
    spendOnMain: (_code: RevokedSession): Promise<boolean> => Promise.reject(away),
  };
  let onDisk: readonly KeptRevocation[] = [];
  const warnings: string[] = [];
  const log = pino({ level: 'warn' }, { write: (line: string) => void warnings.push(line) });
  const start = () => {
    const list = createRevocationList(() => clock.ms);
    const file: RevocationFile = {
      found: onDisk,
      save: async (all) => {
        onDisk = all;
      },
    };
    const revocations = createRevocations({
      list,
      database: database.store,
      cache: cache.store,
      file,
      mayStore: () => state.isMain,
      tellMain: async (revoked) => state.main?.(revoked),
      spendOnMain: (code) => state.spendOnMain(code),
      nowMs: () => clock.ms,
      log,
    });
    return { list, revocations, file };
  };
  return { clock, state, database, cache, warnings, start, onDisk: () => onDisk };
}

test('a session revoked on main is refused from memory at once and stands in both databases', async () => {
  const { start, database, cache, onDisk } = serverWith();
  const { list, revocations } = start();
  await revocations.revoke(a);
  expect(list.has('a')).toBe(true);
  for (const { stored } of [database, cache]) expect([...stored]).toEqual([['a', END]]);
  // No disk is waited for where the database has it.
  expect(onDisk()).toEqual([]);
});

test('when the database cannot be written the file holds it, over a restart, until it can', async () => {
  const { start, database, cache, onDisk, warnings } = serverWith();
  database.state.fault = away;
  cache.state.fault = new Fault('REDIS_DOWN', 'away');
  await start().revocations.revoke(a);
  expect(onDisk()).toEqual([{ jti: 'a', endsAtMs: END, stored: false }]);

  const restarted = start();
  expect(restarted.list.has('a')).toBe(true);
  for (let turn = 0; turn < 3; turn += 1) await restarted.revocations.synchronize(true);
  // Once for each store and process, not for each attempt.
  expect(warnings).toHaveLength(4);
  database.state.fault = null;
  cache.state.fault = null;
  await restarted.revocations.synchronize(true);
  for (const { stored } of [database, cache]) expect([...stored]).toEqual([['a', END]]);
  expect(onDisk()).toEqual([{ jti: 'a', endsAtMs: END, stored: true }]);
});

test('a secondary sends what it revoked to main at once, and writes nothing but its own file', async () => {
  const { start, state, database, cache, onDisk } = serverWith();
  const told: string[] = [];
  state.isMain = false;
  state.main = async (revoked) => void told.push(...revoked.map(({ jti }) => jti));
  const { list, revocations } = start();
  await revocations.revoke(a);
  expect([list.has('a'), told, database.stored.size, cache.stored.size]).toEqual([true, ['a'], 0, 0]);
  expect(onDisk()).toEqual([{ jti: 'a', endsAtMs: END, stored: false }]);
});

test('a secondary whose main is away remembers over a restart, and tells main when it is back until replication shows it', async () => {
  const { start, state, database, onDisk } = serverWith();
  let told = 0;
  state.isMain = false;
  state.main = async () => {
    throw new Fault('MAIN_UNREACHABLE', 'away');
  };
  await start().revocations.revoke(a);
  const { list, revocations } = start();
  await revocations.synchronize(true);
  expect(list.has('a')).toBe(true);

  state.main = async () => {
    told += 1;
  };
  // Main has said yes and may die before it has sent its WAL.
  for (let turn = 0; turn < 2; turn += 1) await revocations.synchronize(true);
  expect(told).toBe(2);
  database.stored.set('a', END);
  for (let turn = 0; turn < 2; turn += 1) await revocations.synchronize(true);
  expect(told).toBe(2);
  expect(onDisk()).toEqual([{ jti: 'a', endsAtMs: END, stored: true }]);
});

test('a secondary that becomes main stores by itself what the lost main had not replicated', async () => {
  const { start, state, database, cache } = serverWith();
  state.isMain = false;
  const { revocations } = start();
  await revocations.revoke(a);
  state.isMain = true;
  await revocations.synchronize(true);
  for (const { stored } of [database, cache]) expect([...stored]).toEqual([['a', END]]);
});

test('a fenced main writes neither database', async () => {
  const { start, state, database, cache, onDisk } = serverWith();
  state.isMain = false;
  const { list, revocations } = start();
  await revocations.revoke(a);
  await revocations.synchronize(true);
  expect([list.has('a'), database.stored.size, cache.stored.size, onDisk().length]).toEqual([true, 0, 0, 1]);
});

test('an emptied Redis revokes nothing less, and is filled again', async () => {
  const { start, database, cache } = serverWith();
  await start().revocations.revoke(a);
  cache.stored.clear();
  const { list, revocations } = start();
  await revocations.synchronize(true);
  expect([list.has('a'), database.stored.size, cache.stored.size]).toEqual([true, 1, 1]);
});

test('with PostgreSQL away a restarted server knows what Redis holds, and what its own file has kept of both', async () => {
  const { start, database, cache } = serverWith();
  const first = start();
  await first.revocations.revoke(a);
  await first.revocations.synchronize(true);
  database.state.fault = away;
  cache.stored.clear();
  cache.stored.set('b', END);
  const { list, revocations } = start();
  expect(list.has('a')).toBe(true);
  await revocations.synchronize(false);
  expect(list.has('b')).toBe(true);
});

test("a database that a clone has replaced gets back through main what this server's own had held", async () => {
  const { start, state, database } = serverWith();
  const told: string[] = [];
  const { revocations } = start();
  await revocations.revoke(a);
  await revocations.synchronize(true);
  // Joined and cloned: the rows are main's.
  state.isMain = false;
  state.main = async (revoked) => void told.push(...revoked.map(({ jti }) => jti));
  database.stored.clear();
  const restarted = start();
  await restarted.revocations.synchronize(true);
  expect([restarted.list.has('a'), told]).toEqual([true, ['a']]);
});

test('main takes what a secondary sends once its database has it, and refuses while it has not', async () => {
  const { start, state, database } = serverWith();
  const { list, revocations } = start();
  const sent = [{ jti: 'a', endsAtMs: NOW + 1_000 * LONGEST_REVOCATION_MS }];
  database.state.fault = away;
  await expect(revocations.take(sent)).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
  database.state.fault = null;
  state.isMain = false;
  await expect(revocations.take(sent)).rejects.toMatchObject({ code: 'READ_ONLY' });
  expect([list.has('a'), database.stored.size]).toEqual([true, 0]);
  state.isMain = true;
  await revocations.take(sent);
  // A secondary cannot make main store a session for longer than this.
  expect([...database.stored]).toEqual([['a', NOW + LONGEST_REVOCATION_MS]]);
});

test('many are sent in calls of a size that main takes', async () => {
  const { start, state } = serverWith();
  const sizes: number[] = [];
  state.isMain = false;
  const { list, revocations } = start();
  const count = REVOCATIONS_PER_CALL * 2 + 7;
  for (let index = 0; index < count; index += 1) list.add(`s${String(index)}`, END);
  state.main = async (revoked) => void sizes.push(revoked.length);
  await revocations.synchronize(true);
  expect(sizes).toEqual([REVOCATIONS_PER_CALL, REVOCATIONS_PER_CALL, 7]);
});

test('what has ended by itself is forgotten everywhere: not stored late, not sent, not kept', async () => {
  const { start, clock, database, onDisk } = serverWith();
  database.state.fault = away;
  const { list, revocations } = start();
  await revocations.revoke(a);
  database.state.fault = null;
  clock.ms = END;
  await revocations.synchronize(true);
  expect([list.has('a'), database.stored.size, onDisk()]).toEqual([false, 0, []]);
});

test('a database that hangs holds nobody up who signs out', async () => {
  const { start, database, onDisk } = serverWith();
  const { list, revocations } = start();
  database.store.add = () => new Promise(() => undefined);
  await revocations.revoke(a);
  expect([list.has('a'), onDisk().length]).toEqual([true, 1]);
});

test('what is good once is refused on the other server as soon as its database has it, and after a restart there', async () => {
  const replicated = memoryStore();
  const [main, other] = [serverWith(replicated), serverWith(replicated)];
  other.state.isMain = false;
  expect(await main.start().revocations.spend('code', END)).toBe(true);
  // The other server has not synchronized since then.
  expect(await other.start().revocations.spend('code', END)).toBe(false);

  // While main is dead, its file is all that the other server can write.
  replicated.state.fault = away;
  const again = other.start().revocations;
  expect([await again.spend('second', END), await again.spend('second', END)]).toEqual([true, false]);
  expect(await other.start().revocations.spend('second', END)).toBe(false);
});

test('of two uses at the same time, one is accepted', async () => {
  const { revocations } = serverWith().start();
  const both = await Promise.all([revocations.spend('code', END), revocations.spend('code', END)]);
  expect(both.toSorted()).toEqual([false, true]);
});

test('main decides about a code that it and two secondaries get at the same time', async () => {
  const main = serverWith().start().revocations;
  const secondaries = [serverWith(), serverWith()].map(({ state, start }) => {
    Object.assign(state, { isMain: false, spendOnMain: (code: RevokedSession) => main.spendForMember(code) });
    return start().revocations;
  });
  const spend = async (code: string, servers: typeof secondaries) =>
    (await Promise.all(servers.map((each) => each.spend(code, END)))).filter(Boolean).length;
  expect(await spend('first', [main, ...secondaries])).toBe(1);
  expect(await spend('second', [...secondaries, ...secondaries])).toBe(1);
  expect(await spend('second', [main])).toBe(0);
});

test('a main that cannot be asked about a code learns of it before the sign-in ends', async () => {
  const main = serverWith().start().revocations;
  const { state, start } = serverWith();
  state.isMain = false;
  state.main = (revoked) => main.take(revoked);
  state.spendOnMain = () => Promise.reject(new Fault('BAD_REPLY', 'The reply is not signed.'));
  expect([await start().revocations.spend('code', END), await main.spend('code', END)]).toEqual([true, false]);
});

test('a synchronization does not use up a code about which main is being asked', async () => {
  const main = serverWith().start().revocations;
  const { state, start } = serverWith();
  const secondary = start().revocations;
  state.isMain = false;
  state.main = (revoked) => main.take(revoked);
  state.spendOnMain = async (code) => {
    await secondary.synchronize(true);
    return main.spendForMember(code);
  };
  expect(await secondary.spend('code', END)).toBe(true);
});

test('a hanging disk does not keep a server from learning of revocations', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { start, cache, state, warnings } = serverWith();
  state.isMain = false;
  const { list, revocations, file } = start();
  file.save = () => new Promise(() => undefined);
  for (const jti of ['a', 'b']) {
    cache.stored.set(jti, END);
    await Promise.all([revocations.synchronize(true), vi.runAllTimersAsync()]);
  }
  expect([list.has('a'), list.has('b')]).toEqual([true, true]);
  expect(warnings).toEqual([expect.stringContaining('The disk of STATE_DIR does not answer.')]);
});

test("Redis' revocations count while PostgreSQL has not answered yet", async () => {
  const { start, cache, database } = serverWith();
  const { list, revocations } = start();
  const { promise: slow, resolve: answer } = Promise.withResolvers<RevokedSession[]>();
  database.store.list = () => slow;
  cache.stored.set('a', END);
  const running = revocations.synchronize(true);
  await expect.poll(() => list.has('a')).toBe(true);
  answer([]);
  await running;
});

test("what a returning server has fetched from main holds over a restart, and is in none of that server's databases", async () => {
  const { start, state, database, cache } = serverWith();
  state.isMain = false;
  const { revocations } = start();
  revocations.learnFromMain([{ jti: 'a', endsAtMs: Infinity }]);
  expect(revocations.isSpent('a')).toBe(true);
  await revocations.synchronize(true);
  expect(start().list.living()).toEqual([['a', NOW + LONGEST_REVOCATION_MS]]);
  expect([database.stored.size, cache.stored.size]).toEqual([0, 0]);
});

test('the pages have every revocation once, also the newest in the database, and each fits into a reply', async () => {
  const { start, database } = serverWith();
  const { revocations } = start();
  const ids = Array.from({ length: 2 * REVOCATIONS_PER_PAGE }, () => randomUUID());
  for (const id of ids) database.stored.set(id, END);
  const first = await revocations.readPage(null);
  const second = await revocations.readPage(first.next);
  expect(second.next).toBeNull();
  expect([...first.revoked, ...second.revoked].map(({ jti }) => jti)).toEqual(ids.toSorted());
  expect(JSON.stringify(first.revoked.map(toWire)).length).toBeLessThan(900_000);
});

test('a page comes from memory while the database hangs', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { start, database } = serverWith();
  const { revocations } = start();
  await revocations.revoke(a);
  database.store.list = () => Promise.withResolvers<RevokedSession[]>().promise;
  const page = revocations.readPage(null);
  await vi.advanceTimersByTimeAsync(500);
  expect(await page).toEqual({ revoked: [{ jti: 'a', endsAtMs: END }], next: null });
});
