/**
 * Reads and writes each member's logins and key, and the rotations (changes) of the secrets that all members share. These
 * rows and roles replicate to all members (docs/safety.md#leavers).
 */
import { CompiledQuery, sql, type Kysely } from 'kysely';
import pg from 'pg';
import type { MemberRows, RotationRow } from '@proxpanel/cluster/ports/member-ports';
import { PANEL_ROLE } from '../connections/connection.ts';
import { ensureRole, ensureGroup, joinGroup, REPLICATOR_GROUP } from '../server/roles.ts';
import type { Session } from '../connections/session.ts';
import type { Tables } from '../connections/tables.ts';

type Guard = <T>(work: () => Promise<T>) => Promise<T>;

export function memberRowsOf(db: Kysely<Tables>, guard: Guard): MemberRows {
  return {
    listMembers: () => guard(() => db.selectFrom('cluster_members').selectAll().orderBy('node_id').execute()),
    saveMember: (row) =>
      guard(async () => {
        await db
          .insertInto('cluster_members')
          .values(row)
          .onConflict((conflict) => conflict.column('node_id').doUpdateSet(row))
          .execute();
      }),
    openLogins: ({ replication, cluster_database: superuser, panel_database: panel }) =>
      guard(async () => {
        const session = sessionIn(db);
        await ensureGroup(session, REPLICATOR_GROUP);
        await ensureRole(session, replication, 'replicator');
        await joinGroup(session, REPLICATOR_GROUP, replication.user);
        await ensureRole(session, superuser, 'superuser');
        await ensureGroup(session, PANEL_ROLE);
        await ensureRole(session, panel, 'ordinary');
        await joinGroup(session, PANEL_ROLE, panel.user);
      }),
    lockLogins: (users) => guard(() => lockLogins(sessionIn(db), users)),
    newestRotation: () =>
      guard(async () => {
        const row = await db
          .selectFrom('cluster_rotations')
          .selectAll()
          .orderBy('term', 'desc')
          .orderBy('number', 'desc')
          .limit(1)
          .executeTakeFirst();
        return row ?? null;
      }),
    saveRotation: (row) => guard(() => saveRotation(db, row)),
  };
}

async function saveRotation(db: Kysely<Tables>, row: RotationRow): Promise<void> {
  await db
    .insertInto('cluster_rotations')
    .values(row)
    .onConflict((conflict) => conflict.columns(['term', 'number']).doUpdateSet(row))
    .execute();
  // The newest rotation contains everything that older ones have.
  await db
    .deleteFrom('cluster_rotations')
    .where(sql<boolean>`(term, number) < (${row.term}, ${row.number})`)
    .execute();
}

/**
 * Locks these logins, so that nobody can log in with them. Returns the names of those that were not locked before.
 * The roles are not dropped, because tables and functions may belong to them. The login of this connection is never
 * locked: it may be the last one that works.
 */
async function lockLogins(session: Pick<Session, 'query'>, users: readonly string[]): Promise<string[]> {
  const open = await session.query<{ name: string }>(
    `SELECT rolname::text AS name FROM pg_authid
      WHERE rolname = ANY ($1) AND rolname <> session_user AND (rolcanlogin OR rolpassword IS NOT NULL)`,
    [users],
  );
  for (const { name } of open) await session.query(`ALTER ROLE ${pg.escapeIdentifier(name)} NOLOGIN PASSWORD NULL`);
  return open.map(({ name }) => name);
}

/** Runs SQL on `db`. So a role is created in the same transaction as the rows about it. */
function sessionIn(db: Kysely<Tables>): Pick<Session, 'query'> {
  return {
    query: async <Row extends object>(text: string, values: readonly unknown[] = []) =>
      (await db.executeQuery<Row>(CompiledQuery.raw(text, [...values]))).rows,
  };
}
