/** The panel's accounts: admins, viewers and resellers. */
import { sql, type Insertable } from 'kysely';
import type { Reseller } from '@proxpanel/contracts/panel/resellers';
import { Fault } from '@proxpanel/contracts/fault';
import type { AccountStore, ResellerStore, StoredSecondFactor, StoredUser, UserStore } from '@proxpanel/panel/ports';
import {
  differences,
  faultsOfConstraints,
  requireRow,
  requireSameVersion,
  withAuditRow,
  withoutSecrets,
  type Changing,
} from './audit.ts';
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
        const { id } = await insertUser(change, row);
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
        const rows = await storedUsers(db).where('is_active', '=', true).execute();
        return new Map(rows.map((row) => [row.username, userOf(row)]));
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
      sql<string | null>`(to_jsonb(users) ->> 'sessions_valid_from')::timestamptz`.as('sessionsFrom'),
      sql<StoredSecondFactor | null>`nullif(to_jsonb(users) -> 'second_factor', 'null')`.as('secondFactor'),
    ]);
}

interface UserRow extends Omit<StoredUser, 'sessionsFromMs'> {
  readonly sessionsFrom: string | null;
}

function userOf({ sessionsFrom, ...user }: UserRow): StoredUser {
  return { ...user, sessionsFromMs: sessionsFrom === null ? 0 : Date.parse(sessionsFrom) };
}

/**
 * Returns the column that ends all sessions of a user. Sessions begin at whole seconds. So it names the next one: a sign-in with
 * the old password that runs at this moment must not get through.
 */
function endOfSessions({ clock }: DatabasePool): { sessions_valid_from: string } {
  return { sessions_valid_from: new Date((Math.floor(clock.nowMs() / 1000) + 1) * 1000).toISOString() };
}

/** Implements `AccountStore.change`. */
async function changeUser(
  panel: DatabasePool,
  username: string,
  { passwordHash, isActive, secondFactor }: Parameters<AccountStore['change']>[1],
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
    const values = { password_hash: passwordHash, is_active: isActive };
    await change
      .updateTable('users')
      .set({ ...values, ...columnOf(secondFactor), ...endOfSessions(panel), row_version: before.row_version + 1 })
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

function insertUser(change: Changing, row: Insertable<Tables['users']>): Promise<{ id: number }> {
  const duplicate = { username: `There is already a user "${row.username}".` };
  return change
    .insertInto('users')
    .values(row)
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
    list: () => panel.guard(() => resellers(db).orderBy('users.username').execute()),
    idOf: (username) =>
      panel.guard(async () => {
        const row = await db.selectFrom('users').select('id').where('username', '=', username).executeTakeFirst();
        return row?.id ?? null;
      }),
    insert: (reseller, actor) =>
      withAuditRow(panel, async (change, audit) => {
        const { id } = await insertUser(change, { ...reseller, role: 'reseller' });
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
        const endsSessions = values.password_hash !== undefined || values.is_active === false;
        await change
          .updateTable('users')
          .set({ ...values, ...(endsSessions ? endOfSessions(panel) : {}), row_version: seen + 1 })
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
      sql<number>`(SELECT coalesce(sum(amount_minor), 0)::bigint FROM reseller_transactions WHERE reseller_id = users.id)`.as(
        'balance_minor',
      ),
      'users.created_at',
      'users.row_version',
    ]);
}

async function resellerWith(db: Db, id: number): Promise<Reseller> {
  return requireRow(await resellers(db).where('users.id', '=', id).executeTakeFirst(), 'reseller');
}
