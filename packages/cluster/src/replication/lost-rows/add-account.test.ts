/** An account of the old main gives no access that either server has taken away (docs/safety.md#panel-accounts). */
import { describe, expect, test } from 'vitest';
import type { RowValues, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import { created } from '../../testing/main-with-lists.ts';
import { aSplit } from '../../testing/split-in-memory.ts';
import { storeRevocations } from './account-history.ts';
import { giveUpRows } from './give-up-rows.ts';
import { readAddedRows } from './read-added-rows.ts';
import { requireList } from './read-lost-rows.ts';
import { Waiting } from './refusals.ts';

const KARIM: RowValues = {
  ...{ id: '3', username: 'karim', role: 'admin', is_active: 'true' },
  ...{ password_hash: 'hidden:old', second_factor: null, sessions_valid_from: 'first' },
};
const sealed = { password_hash: 'old hash' };
const changed = (values: RowValues, main: RowValues, more: Partial<StoredRow> = {}): StoredRow =>
  created('users', { ...KARIM, sessions_valid_from: 'second', ...values }, { act: 'changed', main, sealed, ...more });
const audited = (entity: string, id: string | null, field: string | null): StoredRow =>
  created('audit_log', {
    entity,
    entity_id: id,
    changes: field === null ? null : JSON.stringify({ [field]: 'changed' }),
  });

describe('main has replaced the password, and the admin picks the old main’s version', () => {
  const mains = { ...KARIM, password_hash: 'hidden:main' };
  const row = changed({ role: 'viewer' }, mains, { is_changed_on_main: true });
  const [role, password] = [audited('user', '3', 'role'), audited('user', '3', 'password')];

  async function passwordAfter(audit: StoredRow[], gaps: { code: string; sentence: string }[] = []) {
    const split = await aSplit([...audit, row], { users: [mains] }, { gaps });
    split.world.admins = ['3', '4'];
    await split.keep(0, 'old');
    expect(split.world.tables['users']).toMatchObject([{ role: 'viewer' }]);
    return split.world.tables['users']?.[0]?.['password_hash'];
  }

  test.each<[string, StoredRow[]]>([
    ['only the role', [role]],
    ['only the role of a reseller', [audited('reseller', '3', 'role')]],
    ['only the role, from another list', [audited('lost_row', 'users 3', 'role')]],
    ['only the second factor', [audited('user', '3', 'second_factor')]],
    ['no field', [audited('user', '3', null)]],
    ['the password of another account', [role, audited('user', '4', 'password')]],
    ['the password of a subscriber with the same id', [role, audited('subscriber', '3', 'password')]],
    ['a password in the settings', [role, audited('settings', null, 'password')]],
  ])('main’s password stays if the old main has changed %s', async (_, audit) => {
    expect(await passwordAfter(audit)).toBe('hidden:main');
  });

  test.each<[string, StoredRow[]]>([
    ['shows its change', [password]],
    ['shows its change before another one', [password, role]],
    ['shows its change after another one', [role, password]],
    ['shows that it came from another list', [audited('lost_row', 'users 3', 'password_hash')]],
    ['says nothing about the account', []],
  ])('the old main’s password is taken if the audit log %s', async (_, audit) => {
    expect(await passwordAfter(audit)).toBe('old hash');
  });

  test('the whole version is taken from a list with a gap', async () => {
    expect(await passwordAfter([role], [{ code: 'too_many', sentence: 'Too many.' }])).toBe('old hash');
  });
});

test.each([
  ['is copied', [], 'old hash', '3 arrived'],
  ['does not come back if main has revoked it', ['second'], 'hidden:old', '3 kept'],
])('a new password of an untouched account %s', async (_, revoked, password, ended) => {
  const row = changed({ role: 'viewer', password_hash: 'hidden:new' }, KARIM);
  // Plain SQL has set the password, so the audit log names only the role.
  const split = await aSplit([audited('user', '3', 'role'), row], { users: [KARIM] });
  Object.assign(split.world, { admins: ['3', '4'], revokedValues: revoked });
  await split.add(0);
  expect(split.world.tables['users']).toEqual([{ ...KARIM, role: 'viewer', password_hash: password }]);
  expect(split.world.endedSessions).toEqual([ended]);
});

test('keeping main’s version also ends the sessions', async () => {
  const mains = { ...KARIM, role: 'operator' };
  const split = await aSplit([changed({ role: 'viewer' }, mains, { is_changed_on_main: true })], { users: [mains] });
  expect(await split.keep(0, 'main')).toMatchObject({ had_conflict: true });
  expect([split.world.tables['users'], split.world.endedSessions]).toEqual([[mains], ['3 kept']]);
});

test('a sign-out on both servers needs no choice, and leaves main’s row as it is', async () => {
  const mains = { ...KARIM, sessions_valid_from: 'third' };
  const split = await aSplit([changed({}, mains, { is_changed_on_main: true })], { users: [mains] });
  expect(await split.add(0)).not.toHaveProperty('had_conflict');
  expect([split.world.tables['users'], split.world.endedSessions]).toEqual([[mains], ['3 kept']]);
});

describe('a new account', () => {
  test.each([
    ['with its password', { sealed }, '3 arrived'],
    ['without its password, also under the name of the admin who adds it', {}, '3 unknown'],
  ])('is added %s', async (_, more, ended) => {
    const split = await aSplit([created('users', { ...KARIM, username: 'rania' }, more)], {});
    await split.add(0);
    expect(split.world.endedSessions).toEqual([ended]);
  });

  test('is not the same as main’s account with that name and another role', async () => {
    const split = await aSplit([created('users', KARIM)], { users: [{ ...KARIM, id: '9', role: 'reseller' }] });
    await expect(split.add(0, { if_duplicate: 'already_there' })).rejects.toMatchObject({ code: 'NOT_AVAILABLE' });
  });

  test('needs the admin’s own answer, even if main has an equal one', async () => {
    const split = await aSplit([created('users', KARIM, { sealed })], { users: [{ ...KARIM, id: '9' }] });
    expect(await split.options(0)).toMatchObject({ suspicion: null, is_equal: false, same: { conflicts: [] } });
    expect(await split.add(0, { if_duplicate: 'already_there' })).toMatchObject({
      was_there: true,
      new_key: { id: '9' },
    });
    expect(split.world.endedSessions).toEqual(['9 kept']);
  });

  test.each([
    ['old', 'old hash', '9 arrived'],
    ['main', 'hidden:main', '9 kept'],
  ] as const)('that both servers have created gets the password of "%s"', async (choice, password, ended) => {
    const mains = { ...KARIM, id: '9', password_hash: 'hidden:main' };
    const split = await aSplit([created('users', KARIM, { sealed })], { users: [mains] });
    const same = { if_duplicate: 'already_there' };
    await expect(split.add(0, same)).rejects.toMatchObject({ code: 'ROW_CHANGED' });
    expect(await split.keep(0, choice, same)).toMatchObject({ had_conflict: true, new_key: { id: '9' } });
    expect(split.world.tables['users']).toEqual([{ ...mains, password_hash: password }]);
    expect(split.world.endedSessions).toEqual([ended]);
  });

  test('is never added by Add all, and is listed apart', async () => {
    const rows = [created('users', KARIM), created('api_tokens', { id: '1' }), created('users', { ...KARIM, id: '4' })];
    const split = await aSplit(rows, {});
    expect(await split.addAll()).toMatchObject({ added: {} });
    expect(await readAddedRows(split.context, split.id)).toMatchObject({ staff: [2, 0], manual: [2, 1, 0] });
  });
});

describe('the last admin', () => {
  test('is not disabled', async () => {
    const split = await aSplit([changed({ is_active: 'false' }, KARIM)], { users: [KARIM] });
    split.world.admins = ['3'];
    await expect(split.add(0)).rejects.toMatchObject({ code: 'IN_USE' });
  });

  test.each<RowValues>([{ role: 'viewer' }, { is_active: 'false' }])('is not an account with %j', async (values) => {
    const main = { ...KARIM, ...values };
    const split = await aSplit([created('users', {}, { act: 'deleted', old: null, main })], { users: [main] });
    await split.add(0);
    expect(split.world.tables['users']).toEqual([]);
  });
});

describe('the old main’s revocations', () => {
  const expired = created('revoked_tokens', {}, { act: 'deleted', old: null, main: { id: 'expired' } });
  const rows = [created('revoked_tokens', { id: 'used code' }), expired, created('users', KARIM)];

  test('are stored without an admin', async () => {
    const { context, world, id } = await aSplit(rows, {});
    await storeRevocations(context, requireList(context, id));
    expect(world.tables).toEqual({ revoked_tokens: [{ id: 'used code' }] });
  });

  test('are stored at the latest with an account', async () => {
    const split = await aSplit(rows, {});
    await split.add(0);
    expect(split.world.tables['revoked_tokens']).toEqual([{ id: 'used code' }]);
  });
});

describe('a new API token', () => {
  const token = created('api_tokens', { id: '1', name: 'billing', owner: 'karim' });
  const rows = [created('users', KARIM), token];
  const refusalOf = (adding: Promise<unknown>) => adding.catch((error: unknown) => error);

  test.each(['3', '9'])('waits for its new owner, and does not go to main’s account %s of that name', async (id) => {
    const split = await aSplit(rows, { users: [{ ...KARIM, id, role: 'reseller' }] });
    expect(await refusalOf(split.add(0))).toBeInstanceOf(Waiting);
    await split.add(1, { instead: { username: 'karim-2' } });
    await split.add(0);
    expect(split.world.tables['api_tokens']).toMatchObject([{ owner: 'karim-2' }]);
  });

  test.each(['given up', 'deleted again'])('is refused if its new owner was %s', async (how) => {
    const split = await aSplit(rows, {});
    await (how === 'given up' ? giveUpRows(split.context, split.id, { number: 1 }, 'rania') : split.add(1));
    split.world.tables['users'] = [];
    const refusal = await refusalOf(split.add(0));
    expect(refusal).toMatchObject({ code: 'NOT_AVAILABLE' });
    expect(refusal).not.toBeInstanceOf(Waiting);
  });

  test('does not wait for an owner from before the fork', async () => {
    const split = await aSplit([changed({ role: 'viewer' }, KARIM), token], { users: [KARIM] });
    await split.add(0);
    expect(split.world.tables['api_tokens']).toEqual([token.old]);
  });
});

describe('both servers have created an account of one name', () => {
  const viewer = { ...KARIM, role: 'viewer', staff_state: null };

  async function splitWith(mains: RowValues) {
    const split = await aSplit([created('users', viewer, { sealed })], { users: [{ ...mains, id: '9' }] });
    split.world.tableParts['users'] = { uniques: [['username']] };
    return split;
  }

  test('staff and a viewer are not offered as the same person', async () => {
    expect(await (await splitWith(viewer)).options(0)).toMatchObject({ same: { obstacle: null } });
    const split = await splitWith({ ...viewer, is_active: 'false', staff_state: 'active' });
    expect(await split.options(0)).toMatchObject({ same: null });
  });

  test('the name in another letter case is no free name', async () => {
    const split = await splitWith(KARIM);
    await expect(split.add(0, { instead: { username: 'KARIM' } })).rejects.toMatchObject({ code: 'DUPLICATE' });
  });
});
