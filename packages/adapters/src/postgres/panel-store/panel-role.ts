/**
 * The PostgreSQL roles of the panel and of FreeRADIUS. The panel's role may use the panel's tables and none of the cluster's
 * (docs/safety.md#access). FreeRADIUS' role reads some views, writes what FreeRADIUS itself writes, and has no other rights.
 */
import { randomBytes } from 'node:crypto';
import pg from 'pg';
import type { Login } from '@proxpanel/contracts/cluster/peer';
import { withPanelLogin } from '@proxpanel/cluster/ports/shared-node-file';
import type { LogPort, NodeFilePort } from '@proxpanel/cluster/ports/ports';
import { PANEL_ROLE, type Connections } from '../connections/connection.ts';
import { isRestored } from '@proxpanel/cluster/ports/restored-server';
import { skipAfterRestore } from '../rows/invoice-numbers.ts';
import { migrate } from '../migrations/migrations.ts';
import type { DatabasePool } from '../connections/pool.ts';
import type { Session } from '../connections/session.ts';
import { ensureGroup, ensureRole, joinGroup } from '../server/roles.ts';
import { restrictPrivateFunctions } from './private-functions.ts';
import { keepStatementsOutOfLog } from './quiet-log.ts';

/** All tables that the panel's role may use. Add each new table of the panel here. */
const PANEL_TABLES = [
  'users',
  'subscribers',
  'revoked_tokens',
  'sign_ins',
  'api_tokens',
  'services',
  'nas_devices',
  'audit_log',
  'reseller_transactions',
  'invoices',
  'bandwidth_rules',
  'fup_counters',
  'fup_states',
  'panel_settings',
  'reseller_counts',
  'radacct',
  'radpostauth',
  'nasreload',
  'added_rows',
  'newest_sessions',
  'radius_settings',
  'notification_targets',
  'idempotency_keys',
  'retention_settings',
  'radgroupreply',
  // The panel's own. Their prefix keeps them out of the lists of lost rows.
  'cluster_coa_state',
  'cluster_coa_changes',
  'cluster_coa_queue',
  'cluster_coa_targets',
  'cluster_given_up_rows',
  'cluster_journal',
  'cluster_sessions',
  'cluster_former_names',
] as const;

/** The views of the panel's tables that FreeRADIUS reads for authentication (`panel-migration.ts`). */
const RADIUS_VIEWS = ['radcheck', 'radreply', 'radusergroup', 'radgroupcheck', 'radgroupreply', 'nas'] as const;
/** Advisory-lock keys; each must be unique among our locks. */
const PANEL_ROLE_LOCK = 7_220_002;
const RADIUS_ROLE_LOCK = 7_220_006;

interface PreparationOptions {
  readonly connections: Connections;
  readonly nodeFile: NodeFilePort;
  readonly log: LogPort;
  /** The login for FreeRADIUS. null: there is no PANEL_ENCRYPTION_KEY, so the role for FreeRADIUS is not created. */
  readonly radius: Login | null;
  /**
   * Asked before each migration that blocks writes for seconds. Returns a signal that ends it, or null to postpone it. Missing: such
   * migrations are left to the panel.
   */
  readonly allowSlowMigration?: () => AbortSignal | null;
}

/**
 * Creates the tables. Then creates the roles of the panel and of FreeRADIUS, with their rights. Call this each time when the
 * database begins to take writes. Does nothing if the database is in recovery. If everything exists, changes nothing.
 *
 * @throws Fault DATABASE_DOWN, INTERNAL.
 */
export async function prepareDatabase(options: PreparationOptions): Promise<'prepared' | 'postponed' | 'in_recovery'> {
  const { connections, log, allowSlowMigration } = options;
  // The panel must not wait for an index before it may use the tables of the earlier migrations.
  const beforeSlow = async (): Promise<AbortSignal | null> => {
    await prepareRoles(options);
    return allowSlowMigration?.() ?? null;
  };
  // The migration has a pool of its own. The guard notes the damage that it meets.
  const outcome = await connections.cluster.guard(() => migrate(connections, log, beforeSlow));
  if (outcome !== 'migrated') return outcome;
  await prepareRoles(options);
  return 'prepared';
}

async function prepareRoles({ connections, nodeFile, radius }: PreparationOptions): Promise<void> {
  await inLockedTransaction(connections.cluster, RADIUS_ROLE_LOCK, restrictPrivateFunctions);
  await inLockedTransaction(connections.cluster, RADIUS_ROLE_LOCK, keepStatementsOutOfLog);
  // Before the panel gets its login and its rights back, so that it issues no old number meanwhile.
  if (isRestored(nodeFile.get())) await skipAfterRestore(connections.cluster, nodeFile.get().server_id);
  await ensurePanelRole(connections.cluster, nodeFile, connections.givenPanelRole);
  if (radius !== null) await ensureRadiusRole(connections.cluster, radius);
}

/**
 * Creates the role `proxpanel_panel`. Gives the rights on the panel's tables to this role, and to the role in
 * PANEL_DATABASE_URL.
 *
 * The role's password is in node.json. A new password is saved there *before* it is set in PostgreSQL. So after a crash
 * between these two steps, the panel still knows the right password.
 */
export async function ensurePanelRole(
  pool: DatabasePool,
  nodeFile: NodeFilePort,
  givenRole: string | null,
): Promise<void> {
  const login = await panelLogin(nodeFile);
  await inLockedTransaction(pool, PANEL_ROLE_LOCK, async (session) => {
    await ensureGroup(session, PANEL_ROLE);
    await ensureRole(session, login, 'ordinary');
    // In a cluster, each member has its own login. All these logins belong to one group, and only the group has the rights.
    // So a new main can give the rights to all members at once.
    await joinGroup(session, PANEL_ROLE, login.user);
    const roles = [...new Set(givenRole === null ? [PANEL_ROLE] : [PANEL_ROLE, givenRole])];
    for (const role of roles) await grantPanelTables(session, role);
  });
}

/**
 * Without the lock, two processes that start at once would both create the role. An error ends the session, and with it the
 * transaction and its lock.
 */
async function inLockedTransaction(
  pool: DatabasePool,
  lock: number,
  work: (session: Session) => Promise<void>,
): Promise<void> {
  await pool.session(async (session) => {
    await session.query('BEGIN');
    await session.query('SELECT pg_advisory_xact_lock($1)', [lock]);
    await work(session);
    await session.query('COMMIT');
  });
}

async function panelLogin(nodeFile: NodeFilePort): Promise<Login> {
  const known = nodeFile.get().panel_database;
  if (known !== null) return known;
  const made: Login = { user: PANEL_ROLE, password: randomBytes(32).toString('hex') };
  const file = await nodeFile.update((current) => withPanelLogin(current, made));
  return file.panel_database ?? made;
}

async function grantPanelTables(session: Session, role: string): Promise<void> {
  // Before a slow migration, the tables of later ones are missing.
  const [row] = await session.query<{ complete: boolean; tables: string }>(
    `SELECT bool_and(has_table_privilege(rolname, found, kind)) AS complete, string_agg(DISTINCT 'public.' || name, ', ') AS tables
       FROM pg_roles, unnest($2::text[]) AS name, to_regclass('public.' || name) AS found,
            unnest(ARRAY['SELECT', 'INSERT', 'UPDATE', 'DELETE']) AS kind
      WHERE rolname = $1 AND found IS NOT NULL`,
    [role, PANEL_TABLES],
  );
  // Do nothing in two cases. Either the role already has all rights, or it does not exist. PANEL_DATABASE_URL may contain a
  // role that nobody has created yet. Until then, the panel uses `proxpanel_panel`.
  if (row === undefined || row.complete !== false) return;
  await session.query(
    `GRANT USAGE ON SCHEMA public TO ${pg.escapeIdentifier(role)};
     GRANT SELECT, INSERT, UPDATE, DELETE ON ${row.tables} TO ${pg.escapeIdentifier(role)}`,
  );
}

/**
 * Makes FreeRADIUS' role and its rights, or repairs them; writes nothing when all is there.
 *
 * @throws Fault READ_ONLY in recovery: there the role comes from main by replication.
 */
async function ensureRadiusRole(pool: DatabasePool, login: Login): Promise<void> {
  await inLockedTransaction(pool, RADIUS_ROLE_LOCK, async (session) => {
    // Iterations protect only a password that can be guessed, and this one has 256 bits. They would make sign-ins wait after a role
    // change, when FreeRADIUS opens dozens of connections at once.
    await ensureRole(session, login, 'ordinary', 1);
    if (!(await hasRadiusRights(session, login.user))) await grantRadiusRights(session, login.user);
  });
}

async function hasRadiusRights(session: Session, role: string): Promise<boolean> {
  const [row] = await session.query<{ complete: boolean }>(
    `SELECT (SELECT bool_and(has_table_privilege($1, 'public.' || name, 'SELECT')) FROM unnest($2::text[]) AS name)
        AND (SELECT bool_and(has_table_privilege($1, 'public.radacct', kind))
               FROM unnest(ARRAY['SELECT', 'INSERT', 'UPDATE']) AS kind)
        AND (SELECT bool_and(has_table_privilege($1, 'public.nasreload', kind))
               FROM unnest(ARRAY['SELECT', 'INSERT', 'UPDATE']) AS kind)
        AND has_table_privilege($1, 'public.radius_settings', 'SELECT')
        AND has_table_privilege($1, 'public.radpostauth', 'INSERT')
        AND has_sequence_privilege($1, 'public.radacct_radacctid_seq', 'USAGE')
        AND has_sequence_privilege($1, 'public.radpostauth_id_seq', 'USAGE')
        AND has_function_privilege($1, 'public.panel_open(bytea)', 'EXECUTE') AS complete`,
    [role, RADIUS_VIEWS],
  );
  return row?.complete === true;
}

async function grantRadiusRights(session: Session, name: string): Promise<void> {
  const role = pg.escapeIdentifier(name);
  const views = RADIUS_VIEWS.map((view) => `public.${view}`).join(', ');
  await session.query(
    `GRANT USAGE ON SCHEMA public TO ${role};
     GRANT SELECT ON ${views}, public.radius_settings TO ${role};
     GRANT SELECT, INSERT, UPDATE ON public.radacct, public.nasreload TO ${role};
     GRANT INSERT ON public.radpostauth TO ${role};
     GRANT USAGE ON SEQUENCE public.radacct_radacctid_seq, public.radpostauth_id_seq TO ${role};
     GRANT EXECUTE ON FUNCTION public.panel_open(bytea) TO ${role}`,
  );
}
