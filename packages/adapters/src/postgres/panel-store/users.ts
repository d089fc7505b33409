/** The panel's accounts: admins, viewers and resellers. */
import { sql, type Insertable } from 'kysely';
import type { Reseller } from '@proxpanel/contracts/panel/resellers';
import { Fault } from '@proxpanel/contracts/fault';
import type {
  Account,
  AccountChange,
  AccountStore,
  ResellerStore,
  StoredSecondFactor,
  StoredUser,
  UserStore,
} from '@proxpanel/panel/ports';
import {
  differences,
  faultsOfConstraints,
  requireRow,
  requireSameVersion,
  withAuditRow,
  withoutSecrets,
  type Changing,
} from './audit.ts';
import { withBalances } from './balances.ts';
import { endSessions, sessionsFromAfter } from './end-sessions.ts';
import type { DatabasePool } from '../connections/pool.ts';
import type { Tables } from '../connections/tables.ts';

type Db = DatabasePool['db'];

/**
 * The name in the audit log when a user was added, but no signed-in person did it. This happens at the first start of a
 * panel, and on the command line.
 */
const THIS_SERVER = 'this server';

/** Creates the store. It uses the panel's own PostgreSQL role. Faults: DATABASE_DOWN, READ_ONLY, DUPLICATE. */
export function createUserStore(panel: DatabasePool): UserStore & AccountStore {
  const { db } = panel;
  return {
    findByName: (username, options) =>
      panel.guard(async () => {
        const rows = await storedUsers(db)
          .where(
            sql`lower(username COLLATE "C")`,
            '=',
            username.replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase()),
          )
          .execute();
        const isUnambiguous = options?.ignoreCase === true && rows.length === 1;
        const row = rows.find((found) => isUnambiguous || found.username === username);
        return row === undefined ? null : userOf(row);
      }),
    list: () => panel.guard(async () => (await storedUsers(db).orderBy('username').execute()).map(userOf)),
    insert: ({ username, role, passwordHash }, actor = THIS_SERVER) =>
      withAuditRow(panel, async (change, audit) => {
        const row = { username, role, password_hash: passwordHash };
        const { id } = await insertUser(panel, change, row);
        await audit({
          actor,
          action: 'create',
          entity: 'user',
          entityId: id,
          changes: withoutSecrets(row),
        });
      }),
    change: (username, change, actor) => changeUser(panel, username, change, actor),
    count: () =>
      panel.guard(async () => {
        const row = await db.selectFrom('users').select(db.fn.countAll<number>().as('count')).executeTakeFirstOrThrow();
        return row.count;
      }),
    accounts: () =>
      panel.guard(async () => {
        const rows = await storedUsers(db).where('is_active', '=', true).orderBy('username').execute();
        return rows.map(accountOf);
      }),
  };
}

/** A secondary may be newer than main's tables, which lack some of these columns then. So JSON looks for them. */
function storedUsers(db: Db) {
  return db
    .selectFrom('users')
    .select([
      'username',
      'role',
      'password_hash as passwordHash',
      'is_active as isActive',
      'created_at',
      sql<string | null>`(to_jsonb(users) ->> 'sessions_valid_from')::timestamptz`.as('sessions_valid_from'),
      sql<StoredSecondFactor | null>`nullif(to_jsonb(users) -> 'second_factor', 'null')`.as('secondFactor'),
    ]);
}

interface AccountRow extends Pick<Account, 'username' | 'role'> {
  readonly created_at: string;
  readonly sessions_valid_from: string | null;
}

function accountOf({ username, role, created_at: createdAt, sessions_valid_from: from }: AccountRow): Account {
  return { username, role, createdAtMs: Date.parse(createdAt), sessionsFromMs: from === null ? 0 : Date.parse(from) };
}

function userOf(row: AccountRow & Omit<StoredUser, keyof Account>): StoredUser {
  const { passwordHash, isActive, secondFactor } = row;
  return { ...accountOf(row), passwordHash, isActive, secondFactor };
}

/** Implements `AccountStore.change`. */
async function changeUser(
  panel: DatabasePool,
  username: string,
  { passwordHash, isActive, secondFactor, ifSessionsFromMs }: AccountChange,
  actor: string,
): Promise<StoredUser> {
  return withAuditRow(panel, async (change, audit) => {
    // Locks all admins in the same order. So two admins who switch each other off at the same time cannot both succeed.
    const admins = await change
      .selectFrom('users')
      .select('username')
      .where('role', '=', 'admin')
      .where('is_active', '=', true)
      .orderBy('id')
      .forUpdate()
      .execute();
    if (isActive === false && admins.length === 1 && admins[0]?.username === username) {
      throw new Fault('IN_USE', `"${username}" is the only admin who can sign in. Add another admin first.`);
    }
    const users = change.selectFrom('users').where('username', '=', username);
    const before = requireRow(await users.selectAll().forUpdate().executeTakeFirst(), 'user');
    const account = accountOf(before);
    if (ifSessionsFromMs !== undefined && ifSessionsFromMs !== account.sessionsFromMs) {
      throw new Fault('NOT_SIGNED_IN', 'The account has just been changed. Sign in again.');
    }
    const values = { password_hash: passwordHash, is_active: isActive };
    const ended = await endSessions(change, account, {
      nowMs: panel.clock.nowMs(),
      setsPassword: passwordHash !== undefined,
    });
    await change
      .updateTable('users')
      .set({ ...values, ...columnOf(secondFactor), ...ended, row_version: before.row_version + 1 })
      .where('id', '=', before.id)
      .execute();
    const factor = secondFactor === undefined ? {} : { second_factor: secondFactor === null ? 'off' : 'on' };
    const changes = { ...differences(before, values), ...factor, sessions: 'ended' };
    await audit({ actor, action: 'change', entity: 'user', entityId: before.id, changes });
    return userOf(await storedUsers(change).where('id', '=', before.id).executeTakeFirstOrThrow());
  });
}

function columnOf(secondFactor: StoredSecondFactor | null | undefined): { second_factor?: string | null } {
  if (secondFactor === undefined) return {};
  return { second_factor: secondFactor === null ? null : JSON.stringify(secondFactor) };
}

/** Gives the account a value at once, so that main refuses the sessions of a namesake that another server has created. */
function insertUser(
  { clock }: DatabasePool,
  change: Changing,
  row: Insertable<Tables['users']>,
): Promise<{ id: number }> {
  const duplicate = { username: `There is already a user "${row.username}".` };
  return change
    .insertInto('users')
    .values({ ...row, sessions_valid_from: new Date(sessionsFromAfter(clock.nowMs())).toISOString() })
    .returning('id')
    .executeTakeFirstOrThrow()
    .catch(faultsOfConstraints({ duplicate }));
}

/**
 * Checks that this id belongs to a reseller. Accepts a missing id. Refuses the id of an admin, because admins own no
 * subscribers.
 *
 * @throws Fault INVALID_REQUEST.
 */
export async function requireReseller(db: Db, id: number | null | undefined): Promise<void> {
  if (id === null || id === undefined) return;
  const row = await db
    .selectFrom('users')
    .select('id')
    .where('id', '=', id)
    .where('role', '=', 'reseller')
    .executeTakeFirst();
  if (row === undefined) throw new Fault('INVALID_REQUEST', 'There is no such reseller.', { field: 'reseller_id' });
}

/**
 * Creates the store of resellers. They are the users with the role `reseller`. The faults are described in `panel/src/ports.ts`.
 */
export function createResellerStore(panel: DatabasePool): ResellerStore {
  const { db } = panel;
  return {
    list: () => panel.guard(async () => withBalances(db, await resellers(db).orderBy('users.username').execute())),
    idOf: (username) =>
      panel.guard(async () => {
        const row = await db.selectFrom('users').select('id').where('username', '=', username).executeTakeFirst();
        return row?.id ?? null;
      }),
    insert: (reseller, actor) =>
      withAuditRow(panel, async (change, audit) => {
        const { id } = await insertUser(panel, change, { ...reseller, role: 'reseller' });
        await audit({ actor, action: 'create', entity: 'reseller', entityId: id, changes: withoutSecrets(reseller) });
        return resellerWith(change, id);
      }),
    update: (id, { row_version: seen, ...values }, actor) =>
      withAuditRow(panel, async (change, audit) => {
        const before = requireRow(
          await change
            .selectFrom('users')
            .selectAll()
            .where('id', '=', id)
            .where('role', '=', 'reseller')
            .forUpdate()
            .executeTakeFirst(),
          'reseller',
        );
        requireSameVersion(`"${before.username}"`, seen, before.row_version);
        const how = { nowMs: panel.clock.nowMs(), setsPassword: values.password_hash !== undefined };
        const ended =
          how.setsPassword || values.is_active === false ? await endSessions(change, accountOf(before), how) : {};
        await change
          .updateTable('users')
          .set({ ...values, ...ended, row_version: seen + 1 })
          .where('id', '=', id)
          .execute();
        await audit({
          actor,
          action: 'change',
          entity: 'reseller',
          entityId: id,
          changes: differences(before, values),
        });
        return resellerWith(change, id);
      }),
  };
}

function resellers(db: Db) {
  return db
    .selectFrom('users')
    .leftJoin('reseller_counts', 'reseller_counts.reseller_id', 'users.id')
    .where('users.role', '=', 'reseller')
    .select([
      'users.id',
      'users.username',
      sql<string>`coalesce(nullif(users.display_name, ''), users.username)`.as('display_name'),
      'users.is_active',
      sql<number>`coalesce(reseller_counts.subscribers, 0)`.as('subscriber_count'),
      'users.created_at',
      'users.row_version',
    ]);
}

async function resellerWith(db: Db, id: number): Promise<Reseller> {
  const [reseller] = await withBalances(db, await resellers(db).where('users.id', '=', id).execute());
  return requireRow(reseller, 'reseller');
}
