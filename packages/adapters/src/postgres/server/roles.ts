/**
 * Creates and repairs the database roles: for replication, for the cluster (a superuser), for the panel and for RADIUS
 * (docs/safety.md#access, docs/joining.md#configure-main).
 */
import pg from 'pg';
import type { Login } from '@proxpanel/contracts/cluster/peer';
import { DEFAULT_ITERATIONS, makeScramVerifier, scramVerifierMatches } from '../formats/scram-verifier.ts';
import type { DatabasePool } from '../connections/pool.ts';
import type { Session } from '../connections/session.ts';

/**
 * pg_rewind reads its source server with these functions. Without rights on them it would need a superuser
 * (docs/joining.md#configure-main).
 */
const REWIND_FUNCTIONS = [
  'pg_ls_dir(text, boolean, boolean)',
  'pg_stat_file(text, boolean)',
  'pg_read_binary_file(text)',
  'pg_read_binary_file(text, bigint, bigint, boolean)',
];
/** pg_rewind connects to this database. The second pg_hba line is for it (docs/joining.md#pg_hbaconf). */
const REWIND_DATABASE = 'postgres';

/** `ordinary`: can log in, and has only the rights that are granted to it. The panel and RADIUS use such roles. */
export type RoleKind = 'replicator' | 'superuser' | 'ordinary';

const ATTRIBUTES: Readonly<Record<RoleKind, string>> = {
  replicator: 'LOGIN REPLICATION NOSUPERUSER NOCREATEDB NOCREATEROLE',
  superuser: 'LOGIN SUPERUSER',
  ordinary: 'LOGIN NOSUPERUSER NOCREATEDB NOCREATEROLE NOREPLICATION NOBYPASSRLS',
};

/**
 * The group of all members' replication logins. pg_hba.conf admits this group, and the group has the rights that pg_rewind
 * needs. Each login needs its own attribute REPLICATION, because a group does not pass it on.
 */
export const REPLICATOR_GROUP = 'replicator';

type Queries = Pick<Session, 'query'>;

interface RoleRow {
  rolpassword: string | null;
  attributes_right: boolean;
}

/**
 * After a successful check, the rights that pg_rewind needs are not checked again for this time: each check needs a new
 * connection.
 */
const RIGHTS_GOOD_MS = 60_000;

/**
 * Creates a group role. Leaves an existing role unchanged, because members with an older version may still log in with this
 * role.
 */
export async function ensureGroup(session: Queries, group: string): Promise<void> {
  const known = await session.query('SELECT FROM pg_roles WHERE rolname = $1', [group]);
  if (known.length === 0) await session.query(`CREATE ROLE ${pg.escapeIdentifier(group)} NOLOGIN`);
}

export async function joinGroup(session: Queries, group: string, user: string): Promise<void> {
  if (group === user) return;
  const [row] = await session.query<{ belongs: boolean }>("SELECT pg_has_role($1, $2, 'USAGE') AS belongs", [
    user,
    group,
  ]);
  // For a superuser PostgreSQL always answers true, so a superuser is not added to the group.
  if (row?.belongs !== true) await session.query(`GRANT ${pg.escapeIdentifier(group)} TO ${pg.escapeIdentifier(user)}`);
}

/** Returns a function that creates or repairs the group of replication logins, its rights, and one login of the group. */
export function createEnsureReplicatorRole(pool: DatabasePool): (login: Login | null) => Promise<void> {
  let seenUntilMs = 0;
  /**
   * Grants what pg_rewind needs, and makes the role `login.user` with REPLICATION. Writes nothing when all is right. Faults:
   * READ_ONLY when it has to write in recovery.
   */
  return async (login) => {
    const changed = await pool.session(async (session) => {
      await ensureGroup(session, REPLICATOR_GROUP);
      if (login === null) return true;
      const isNew = await ensureRole(session, login, 'replicator');
      await joinGroup(session, REPLICATOR_GROUP, login.user);
      return isNew;
    });
    if (!changed && pool.clock.steadyMs() < seenUntilMs) return;
    await ensureRewindRights(pool, REPLICATOR_GROUP);
    seenUntilMs = pool.clock.steadyMs() + RIGHTS_GOOD_MS;
  };
}

/** PostgreSQL keeps rights on functions per database, so they are granted in the database that pg_rewind uses. */
function ensureRewindRights(pool: DatabasePool, user: string): Promise<void> {
  return pool.elsewhere(REWIND_DATABASE, async (session) => {
    for (const signature of REWIND_FUNCTIONS) {
      const [row] = await session.query<{ granted: boolean }>(
        "SELECT has_function_privilege($1, $2::regprocedure, 'EXECUTE') AS granted",
        [user, signature],
      );
      if (row?.granted === true) continue;
      await session.query(`GRANT EXECUTE ON FUNCTION ${signature} TO ${pg.escapeIdentifier(user)}`);
    }
    // pg_rewind compares control files. They name the new timeline only after a checkpoint, so the group may start one
    // (docs/safety.md#end-of-wal).
    const [member] = await session.query<{ granted: boolean }>(
      "SELECT pg_has_role($1, 'pg_checkpoint', 'MEMBER') AS granted",
      [user],
    );
    if (member?.granted !== true) await session.query(`GRANT pg_checkpoint TO ${pg.escapeIdentifier(user)}`);
  });
}

/**
 * Creates or repairs the role so that this login works. The SQL statement never contains the password. It contains a
 * verifier: a hash with which PostgreSQL can check the password.
 *
 * @returns true when something had to be changed.
 */
export async function ensureRole(
  session: Queries,
  login: Login,
  kind: RoleKind,
  iterations: number = DEFAULT_ITERATIONS,
): Promise<boolean> {
  const [row] = await session.query<RoleRow>(ROLE_SQL[kind], [login.user]);
  if (row?.attributes_right === true && (await scramVerifierMatches(row.rolpassword, login.password, iterations)))
    return false;
  const verifier = await makeScramVerifier(login.password, iterations);
  const verb = row === undefined ? 'CREATE' : 'ALTER';
  await session.query(
    `${verb} ROLE ${pg.escapeIdentifier(login.user)} ${ATTRIBUTES[kind]} VALID UNTIL 'infinity' PASSWORD ${pg.escapeLiteral(verifier)}`,
  );
  return true;
}

const roleSql = (right: string): string =>
  `SELECT rolpassword, rolcanlogin AND coalesce(rolvaliduntil = 'infinity', true) AND ${right} AS attributes_right
     FROM pg_authid WHERE rolname = $1`;

const ROLE_SQL: Readonly<Record<RoleKind, string>> = {
  replicator: roleSql('rolreplication AND NOT rolsuper'),
  superuser: roleSql('rolsuper'),
  ordinary: roleSql('NOT rolsuper AND NOT rolcreaterole AND NOT rolreplication AND NOT rolbypassrls'),
};
