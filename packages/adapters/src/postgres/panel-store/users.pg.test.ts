import { afterAll, assert, beforeAll, expect, onTestFinished, test } from 'vitest';
import { resellerSchema } from '@proxpanel/contracts/panel/resellers';
import { changeReseller, createReseller } from '@proxpanel/panel/accounts/resellers';
import { createUser } from '@proxpanel/panel/accounts/create-user';
import { passwordMatches } from '@proxpanel/panel/accounts/password';
import type { ResellerStore } from '@proxpanel/panel/ports';
import { idOfCredentials, type Credentials } from '@proxpanel/panel/revocation-ids';
import { createRevocationStore } from './revocations.ts';
import { createRecordStore } from './records.ts';
import { createSubscriberStore } from './subscribers.ts';
import { createResellerStore, createUserStore } from './users.ts';
import { HOSTILE_TEXTS, startPanelDatabase, type PanelDatabase } from '../testing/panel-database.ts';

const ann = { username: 'ann', role: 'admin' } as const;

let database: PanelDatabase;
let resellers: ResellerStore;

beforeAll(async () => {
  database = await startPanelDatabase();
  resellers = createResellerStore(database.panel);
});
afterAll(() => database[Symbol.asyncDispose]());

const newReseller = (username: string) =>
  createReseller({ resellers }, ann, { username, display_name: `The ${username}`, password: 'sells-it-all' });

test('a reseller can sign in until he is switched off, and his password is hashed and only named in the audit log', async () => {
  await database.newAudit();
  const made = await newReseller('rob');
  expect(resellerSchema.parse(made)).toMatchObject({ display_name: 'The rob', subscriber_count: 0, balance_minor: 0 });
  const users = createUserStore(database.panel);
  const stored = await users.findByName('rob');
  expect(stored).toMatchObject({ role: 'reseller', isActive: true });
  expect(await passwordMatches(stored?.passwordHash ?? '', 'sells-it-all')).toBe(true);
  const body = { row_version: 0, is_active: false, password: 'another-password' };
  expect(await changeReseller({ resellers }, ann, made.id, body)).toMatchObject({ is_active: false, row_version: 1 });
  const changed = await users.findByName('rob');
  expect(changed?.isActive).toBe(false);
  expect(await passwordMatches(changed?.passwordHash ?? '', 'another-password')).toBe(true);
  const audit = await database.newAudit();
  expect(audit).toEqual([
    expect.objectContaining({
      actor: 'ann',
      action: 'create',
      entity: 'reseller',
      changes: { username: 'rob', display_name: 'The rob', password: 'set' },
    }),
    expect.objectContaining({ action: 'change', changes: { is_active: [true, false], password: 'changed' } }),
  ]);
});

test('a new password, a disabled account and a sign-out end the sessions of before, and an admin always remains', async () => {
  const users = createUserStore(database.panel);
  const second = () => Math.floor(Date.now() / 1000) * 1000;
  await users.insert({ username: 'eve', role: 'admin', passwordHash: '$x' });
  await database.newAudit();
  const beforeMs = second();
  const changed = await users.change('eve', { passwordHash: '$y' }, 'eve');
  expect(changed).toMatchObject({ passwordHash: '$y', isActive: true });
  expect(changed.sessionsFromMs).toBeGreaterThan(beforeMs);
  expect(changed.sessionsFromMs).toBeLessThanOrEqual(second() + 2_000);
  const { createdAtMs, sessionsFromMs } = changed;
  expect(await users.accounts()).toContainEqual({ username: 'eve', role: 'admin', createdAtMs, sessionsFromMs });
  await expect(users.change('eve', { isActive: false }, 'ann')).rejects.toMatchObject({ code: 'IN_USE' });
  await expect(users.change('nobody', {}, 'ann')).rejects.toMatchObject({ code: 'NOT_FOUND' });
  expect(await database.newAudit()).toMatchObject([
    { actor: 'eve', action: 'change', entity: 'user', changes: { password: 'changed', sessions: 'ended' } },
  ]);

  await users.insert({ username: 'eva', role: 'admin', passwordHash: '$x' });
  const both = await Promise.allSettled([
    users.change('eva', { isActive: false }, 'eve'),
    users.change('eve', { role: 'staff' }, 'eva'),
  ]);
  expect(both.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
  const admins = (await users.list()).filter(({ role, isActive }) => role === 'admin' && isActive);
  expect(admins).toHaveLength(1);

  const { id, row_version: seen } = await newReseller('rita');
  const fromOf = async () => (await users.findByName('rita'))?.sessionsFromMs;
  const first = (await fromOf()) ?? 0;
  expect(first).toBeGreaterThan(beforeMs);
  await resellers.update(id, { row_version: seen, display_name: 'Rita' }, 'ann');
  expect(await fromOf()).toBe(first);
  await resellers.update(id, { row_version: seen + 1, is_active: false }, 'ann');
  expect(await fromOf()).toBeGreaterThan(first);
});

const isRevoked = async (credentials: Credentials) =>
  (await createRevocationStore(database.panel).list()).some(({ jti }) => jti === idOfCredentials(credentials));
const revoke = (credentials: Credentials) =>
  createRevocationStore(database.panel).add([{ jti: idOfCredentials(credentials), endsAtMs: Date.now() + 60_000 }]);

async function newViewer(username: string) {
  const users = createUserStore(database.panel);
  await users.insert({ username, role: 'viewer', passwordHash: 'x' });
  const user = await users.findByName(username);
  assert(user !== null);
  return { users, user };
}

test('each change raises the value and revokes the former one, also within a second or after a clock was ahead', async () => {
  const { users } = await newViewer('vera');
  await database.server.query("UPDATE users SET sessions_valid_from = '2100-01-01Z' WHERE username = 'vera'");
  const changed = [];
  for (const change of [{ passwordHash: 'y' }, {}, { isActive: false }])
    changed.push(await users.change('vera', change, 'ann'));
  expect(changed.map(({ sessionsFromMs }) => sessionsFromMs - Date.UTC(2100, 0))).toEqual([1_000, 2_000, 3_000]);
  expect(await Promise.all(changed.map(isRevoked))).toEqual([true, true, false]);
});

test('a new password or a disabled account of a reseller revokes its value too', async () => {
  const users = createUserStore(database.panel);
  const { id } = await newReseller('rami');
  for (const [version, change] of [{ password_hash: 'y' }, { is_active: false }].entries()) {
    const before = await users.findByName('rami');
    assert(before !== null);
    expect(await isRevoked(before)).toBe(false);
    await resellers.update(id, { row_version: version, ...change }, 'ann');
    expect(await isRevoked(before)).toBe(true);
  }
});

test('only a new password revives an account that has missed a change', async () => {
  const { users, user } = await newViewer('walid');
  await revoke(user);
  for (const change of [{}, { isActive: false }, { isActive: true }, { secondFactor: null }])
    expect([change, await isRevoked(await users.change('walid', change, 'ann'))]).toEqual([change, true]);
  expect(await isRevoked(await users.change('walid', { passwordHash: 'y' }, 'ann'))).toBe(false);
});

test('a new value is none that another server has revoked', async () => {
  const { users, user } = await newViewer('yara');
  for (let seconds = 0; seconds < 60; seconds += 1)
    await revoke({ ...user, sessionsFromMs: user.sessionsFromMs + seconds * 1_000 });
  expect(await isRevoked(await users.change('yara', { passwordHash: 'y' }, 'ann'))).toBe(false);
});

test('a change for credentials that were just replaced is refused, and revokes nothing', async () => {
  const { users, user } = await newViewer('ziad');
  const changed = await users.change('ziad', { passwordHash: 'y', ifSessionsFromMs: user.sessionsFromMs }, 'ziad');
  const late = users.change('ziad', { ifSessionsFromMs: user.sessionsFromMs }, 'ziad');
  await expect(late).rejects.toMatchObject({ code: 'NOT_SIGNED_IN' });
  expect([await users.findByName('ziad'), await isRevoked(changed)]).toEqual([changed, false]);
});

test('the last admin who can sign in keeps the role, also beside admins who cannot', async () => {
  const { users, user } = await newViewer('outdated');
  await users.insert({ username: 'placeholder', role: 'admin', passwordHash: 'none' });
  await revoke(await users.change(user.username, { role: 'admin', passwordHash: '$x' }, 'ann'));
  const last = (await users.accounts()).find(({ username, role }) => role === 'admin' && username.startsWith('ev'));
  for (const change of [{ role: 'viewer' }, { role: 'staff' }, { isActive: false }] as const)
    await expect(users.change(last?.username ?? '', change, 'ann')).rejects.toMatchObject({ code: 'IN_USE' });
  expect(await users.change('outdated', { role: 'viewer' }, 'ann')).toMatchObject({ role: 'viewer' });
  await expect(users.change('rob', { role: 'admin' }, 'ann')).rejects.toMatchObject({ code: 'INVALID_REQUEST' });
});

test('an admin whose account has changed since the check of the password changes and adds nobody', async () => {
  const { users } = await newViewer('demoted');
  const byAdmin = await users.change('demoted', { role: 'admin', passwordHash: '$x' }, 'ann');
  await users.change('demoted', { role: 'staff' }, 'ann');
  const refusal = { code: 'NOT_SIGNED_IN' };
  await expect(users.change('demoted', { role: 'admin', byAdmin }, 'demoted')).rejects.toMatchObject(refusal);
  await expect(users.insert({ username: 'mole', role: 'admin', passwordHash: '$x', byAdmin })).rejects.toMatchObject(
    refusal,
  );
});

test('adds and disables accounts before the migration for staff', async () => {
  await database.server.query('ALTER TABLE users RENAME staff_state TO not_yet');
  onTestFinished(async () => void (await database.server.query('ALTER TABLE users RENAME not_yet TO staff_state')));
  const { users } = await newViewer('early');
  expect(await users.change('early', { isActive: false }, 'ann')).toMatchObject({ role: 'viewer', isActive: false });
});

test('staff are stored as disabled viewers, and `is_active` by SQL switches them', async () => {
  const users = createUserStore(database.panel);
  const state = async () => [
    ...(await database.server.query("SELECT role, is_active FROM users WHERE username = 'sami'")),
    (await users.accounts()).find(({ username }) => username === 'sami')?.role,
  ];
  const stored = { role: 'viewer', is_active: false };
  await users.insert({ username: 'sami', role: 'staff', passwordHash: '$x' });
  for (const change of [{}, { passwordHash: '$y' }, { role: 'staff', isActive: true }] as const) {
    await users.change('sami', change, 'ann');
    expect(await state()).toEqual([stored, 'staff']);
  }
  for (const isActive of [false, true]) {
    await database.server.query("UPDATE users SET is_active = $1 WHERE username = 'sami'", [isActive]);
    expect(await state()).toEqual([stored, isActive ? 'staff' : undefined]);
  }
  await database.newAudit();
  await users.change('sami', { isActive: false }, 'ann');
  await users.change('sami', { role: 'viewer' }, 'ann');
  expect(await state()).toEqual([stored, undefined]);
  await users.change('sami', { role: 'staff', isActive: true }, 'ann');
  await users.change('sami', { role: 'viewer' }, 'ann');
  expect(await state()).toEqual([{ role: 'viewer', is_active: true }, 'viewer']);
  expect((await database.newAudit()).slice(0, 2).map(({ changes }) => changes)).toEqual([
    { is_active: [true, false], sessions: 'ended' },
    { role: ['staff', 'viewer'], sessions: 'ended' },
  ]);
});

test('refuses a new name that differs only in case, but stored ones still sign in and save', async () => {
  const users = createUserStore(database.panel);
  const add = (username: string) => users.insert({ username, role: 'viewer', passwordHash: '$x' });
  const both = await Promise.allSettled([add('rana'), add('RANA')]);
  expect(both.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
  await expect(newReseller('Rana')).rejects.toMatchObject({ code: 'DUPLICATE', details: { field: 'username' } });
  await database.server.query(
    "INSERT INTO users (username, role, password_hash) VALUES ('rAna', 'viewer', ''), ('..', 'viewer', '')",
  );
  for (const username of ['rAna', '..']) {
    expect(await users.findByName(username, { ignoreCase: true })).toMatchObject({ username });
    expect(await users.change(username, { isActive: false }, 'ann')).toMatchObject({ username, isActive: false });
  }
  await expect(createUser({ users }, { username: '.', role: 'viewer', password: null })).rejects.toThrow('may not be');
});

test('his subscribers are counted and his money is summed up', async () => {
  const { id } = await newReseller('sue');
  const subscribers = createSubscriberStore(database.panel);
  await subscribers.insert({ username: 'hers-1', reseller_id: id }, 'ann');
  await subscribers.insert({ username: 'hers-2', reseller_id: id }, 'ann');
  await subscribers.insert({ username: 'nobodys' }, 'ann');
  const records = createRecordStore(database.panel);
  await records.insertTransaction({ reseller_id: id, amount_minor: 1_000_000_000_000, note: '' }, 'ann');
  await records.insertTransaction({ reseller_id: id, amount_minor: -1, note: '' }, 'ann');
  const sue = (await resellers.list()).find((row) => row.id === id);
  expect(sue).toMatchObject({ subscriber_count: 2, balance_minor: 999_999_999_999 });
});

test('each reseller’s count is true whatever is done to his subscribers, also by many at once', async () => {
  const [one, other] = await Promise.all([newReseller('one'), newReseller('other')]);
  const { server: superuser } = database;
  const counts = async () => {
    const rows = await resellers.list();
    return [one, other].map(({ id }) => rows.find((row) => row.id === id)?.subscriber_count);
  };
  const add = `INSERT INTO subscribers (username, reseller_id) SELECT $1 || n, $2 FROM generate_series(1, $3::int) AS n`;
  await superuser.query(add, ['one-', one.id, 40]);
  await superuser.query(add, ['other-', other.id, 20]);
  await superuser.query(add, ['free-', null, 10]);
  expect(await counts()).toEqual([40, 20]);
  // Crosswise and at once: none is refused, and each is counted.
  const move = (from: string, to: number) =>
    superuser.query('UPDATE subscribers SET reseller_id = $2 WHERE username = $1', [from, to]);
  await Promise.all(
    Array.from({ length: 20 }, (_, n) => [
      move(`one-${String(n + 1)}`, other.id),
      move(`other-${String(n + 1)}`, one.id),
    ]).flat(),
  );
  expect(await counts()).toEqual([40, 20]);
  await superuser.query("UPDATE subscribers SET reseller_id = $1 WHERE username LIKE 'free-%'", [one.id]);
  await superuser.query("UPDATE subscribers SET reseller_id = NULL WHERE username LIKE 'other-%'");
  await superuser.query('UPDATE subscribers SET open_sessions = 1');
  await superuser.query("DELETE FROM subscribers WHERE username LIKE 'free-%' OR username LIKE 'other-%'");
  const [row] = await superuser.query<{ one: number; other: number }>(
    `SELECT count(*) FILTER (WHERE reseller_id = $1)::int AS one, count(*) FILTER (WHERE reseller_id = $2)::int AS other
       FROM subscribers`,
    [one.id, other.id],
  );
  expect(await counts()).toEqual([row?.one, row?.other]);
  expect(row).toEqual({ one: 20, other: 20 });
  await superuser.query('TRUNCATE subscribers CASCADE');
  expect(await counts()).toEqual([0, 0]);
});

test('an admin is no reseller, a name is given once to all kinds of users, and an older version changes nothing', async () => {
  await createUserStore(database.panel).insert({ username: 'boss', role: 'admin', passwordHash: 'x' });
  expect(await database.newAudit()).toContainEqual({
    actor: 'this server',
    action: 'create',
    entity: 'user',
    entity_id: expect.any(String),
    changes: { username: 'boss', role: 'admin', password: 'set' },
  });
  const boss = (await resellers.idOf('boss')) ?? 0;
  expect((await resellers.list()).map(({ username }) => username)).not.toContain('boss');
  await expect(resellers.update(boss, { row_version: 0, is_active: false }, 'ann')).rejects.toMatchObject({
    code: 'NOT_FOUND',
  });
  await expect(newReseller('boss')).rejects.toMatchObject({ code: 'DUPLICATE', details: { field: 'username' } });
  const { id } = await newReseller('tom');
  const results = await Promise.allSettled([
    resellers.update(id, { row_version: 0, display_name: 'A' }, 'ann'),
    resellers.update(id, { row_version: 0, display_name: 'B' }, 'ben'),
  ]);
  expect(results.map(({ status }) => status).toSorted()).toEqual(['fulfilled', 'rejected']);
  for (const name of HOSTILE_TEXTS) {
    const { row_version } = (await resellers.list()).find((row) => row.id === id) ?? { row_version: -1 };
    expect(await resellers.update(id, { row_version, display_name: name }, name)).toMatchObject({ display_name: name });
  }
});
