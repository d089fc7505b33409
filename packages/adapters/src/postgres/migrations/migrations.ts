/**
 * Creates the tables of docs/architecture.md#tables. The migrations are a list in the code and not a folder of files, so
 * that the bundle contains them. They run as the cluster's superuser, who owns all tables. The panel's role gets rights only
 * on the panel's tables.
 */
import { Migrator, type Migration } from 'kysely/migration';
import { errorFields } from '@proxpanel/contracts/defect';
import { nodeStatusSchema, roleSchema, severitySchema } from '@proxpanel/contracts/roles';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import type { Connections } from '../connections/connection.ts';
import { sqlState } from '../connections/faults.ts';
import { AMBIGUOUS_DATES } from './ambiguous-dates.ts';
import { COA } from './coa.ts';
import { CURRENCY } from './currency.ts';
import { FIXED_IP } from './fixed-ip.ts';
import { JOURNAL, JOURNAL_PASSWORDS } from './journal.ts';
import { KNOWN_SPEEDS } from './known-speeds.ts';
import { MOVED_SESSIONS } from './moved-sessions.ts';
import { panelMigration } from './panel-migration.ts';
import { RESELLER_COUNTS } from './panel-reseller-counts.ts';
import { PORT_LIMIT } from './port-limit.ts';
import { RADIUS_COUNTING } from './radius-counting.ts';
import { RADIUS_FUNCTIONS } from './radius-functions.ts';
import { RADIUS_LOST_STOPS } from './radius-lost-stops.ts';
import { RADIUS_SEAL } from './radius-seal.ts';
import { RADIUS_SERVICE_WRITES } from './radius-service-writes.ts';
import { RADIUS_SESSIONS } from './radius-sessions.ts';
import { RADIUS_SETTINGS } from './radius-settings.ts';
import { RADIUS_VIEWS_SQL } from './radius-views.ts';
import { RADIUS_WRITES } from './radius-writes.ts';
import { createDatabasePool, type DatabasePool } from '../connections/pool.ts';
import { runStatements } from '../connections/run-statements.ts';
import { RADIUS_SPELLINGS } from './radius-spellings.ts';
import { RESELLER_MOVES, SKIP_UNMOVED } from './reseller-moves.ts';
import { RETENTION } from './retention.ts';
import { AUDIT_INDEXES, INVOICE_INDEXES, NOTE_INDEX } from './search-indexes.ts';
import { SESSION_SUBSCRIBERS } from './session-subscribers.ts';
import { SUBSCRIBER_EDITS } from './subscriber-edits.ts';

/** Time limit of one statement, which may index millions of rows, or wait for another process that migrates. */
const MIGRATION_TIMEOUT_MS = 300_000;
/**
 * The migrations that index a table, and that table. If it is large, the migration is slow: it blocks writes for seconds. It then
 * gets a transaction of its own, because the locks of the others would block sign-ins and accounting for as long.
 */
const INDEXED_TABLES: Readonly<Record<string, string>> = {
  '0031_note_index': 'subscribers',
  '0032_invoice_indexes': 'invoices',
  '0033_audit_indexes': 'audit_log',
};
const LARGE_TABLE_BYTES = 1_000_000;
/**
 * RADIUS queues behind a migration that waits for a lock, for example during a backup. So the migration gives up, and is tried again.
 * Autovacuum yields its lock after one second.
 */
const LIMIT_LOCK_WAIT = "SET LOCAL lock_timeout = '1500ms'";

type MigrationOutcome = 'migrated' | 'postponed' | 'in_recovery';

/** Called before each slow migration. Returns a signal that ends it, or null to postpone it and all later ones. */
type BeforeSlow = () => Promise<AbortSignal | null>;

/**
 * Brings the tables up to date. Does nothing in recovery; may be repeated and run by two processes at once.
 *
 * @throws Fault DATABASE_DOWN, or INTERNAL with what PostgreSQL said.
 */
export async function migrate(
  connections: Connections,
  log: LogPort,
  beforeSlow: BeforeSlow = () => Promise.resolve(new AbortController().signal),
): Promise<MigrationOutcome> {
  const pool = createDatabasePool({
    applicationName: 'proxpanel-cluster',
    targets: connections.clusterTargets,
    noTargetSentence: 'DATABASE_URL names no login.',
    max: 2,
    statementTimeoutMs: MIGRATION_TIMEOUT_MS,
    commitLocally: true,
    clock: connections.cluster.clock,
    log,
  });
  try {
    const [row] = await pool.query<{ in_recovery: boolean }>('SELECT pg_is_in_recovery() AS in_recovery');
    if (row?.in_recovery === true) return 'in_recovery';
    for (;;) {
      const slow = await nextSlowMigration(pool);
      const quick = Object.entries(lockingAccountingFirst()).filter(([name]) => slow === undefined || name < slow[0]);
      if (!(await runTogether(pool, quick))) return 'in_recovery';
      if (slow === undefined) return 'migrated';
      const signal = await beforeSlow();
      if (signal === null || !(await runUntilAborted(pool, connections.cluster, slow, signal))) return 'postponed';
    }
  } finally {
    await pool.close();
  }
}

async function readDone(pool: DatabasePool): Promise<string[]> {
  if ((await pool.query("SELECT WHERE to_regclass('kysely_migration') IS NULL")).length > 0) return [];
  return (await pool.query<{ name: string }>('SELECT name FROM kysely_migration')).map(({ name }) => name);
}

type NamedMigration = [name: string, migration: Migration];

async function nextSlowMigration(pool: DatabasePool): Promise<NamedMigration | undefined> {
  const done = await readDone(pool);
  const large = await pool.query<{ name: string }>(
    'SELECT name FROM unnest($1::text[]) AS name WHERE pg_relation_size(to_regclass(name)) > $2',
    [Object.values(INDEXED_TABLES), LARGE_TABLE_BYTES],
  );
  return Object.entries(migrations).find(
    ([name]) => !done.includes(name) && large.some((table) => table.name === INDEXED_TABLES[name]),
  );
}

/**
 * Runs those that are pending, in one transaction. Returns false if PostgreSQL has gone into recovery.
 *
 * The database may have a newer panel's migrations: two servers are updated one after the other, so a main may be older than its
 * tables. A migration only adds, so this panel can work with them.
 */
async function runTogether(pool: DatabasePool, wanted: readonly NamedMigration[]): Promise<boolean> {
  const getMigrations = async (): Promise<Record<string, Migration>> => {
    const done = (await readDone(pool)).map((name): NamedMigration => [name, { up: () => Promise.resolve() }]);
    return Object.fromEntries([...done, ...wanted]);
  };
  const migrator = new Migrator({ db: pool.db, provider: { getMigrations } });
  const { error, results } = await pool.guard(() => migrator.migrateToLatest());
  if (sqlState(error) === '25006') return false;
  if (error !== undefined) await pool.guard(() => Promise.reject(error as Error));
  for (const result of results ?? []) pool.log.info({ migration: result.migrationName }, 'the database was migrated');
  return true;
}

/** Returns false if it has not been run. A panel that stops must not wait for it, because nobody renews main's lease meanwhile. */
async function runUntilAborted(
  pool: DatabasePool,
  other: DatabasePool,
  [name, migration]: NamedMigration,
  signal: AbortSignal,
): Promise<boolean> {
  const terminate = (): void => {
    other
      .query('SELECT pg_terminate_backend(pid) FROM unnest($1::integer[]) AS pid', [pool.processIds()])
      .catch((error: unknown) => pool.log.warn(errorFields(error), 'a running migration could not be ended'));
  };
  const up: Migration['up'] = (db) => {
    signal.throwIfAborted();
    return migration.up(db);
  };
  signal.addEventListener('abort', terminate);
  try {
    return await runTogether(pool, [[name, { up }]]);
  } catch (error) {
    if (signal.aborted) return false;
    throw error;
  } finally {
    signal.removeEventListener('abort', terminate);
  }
}

/**
 * Pending migrations share a transaction. If one locked `subscribers` and a later one `radacct`, it would deadlock with a record,
 * which takes them in the other order.
 */
function lockingAccountingFirst(): Record<string, Migration> {
  const lock = `DO $$ BEGIN
    IF to_regclass('nasreload') IS NOT NULL THEN LOCK TABLE nasreload IN SHARE ROW EXCLUSIVE MODE; END IF;
    IF to_regclass('radacct') IS NOT NULL THEN LOCK TABLE radacct IN SHARE ROW EXCLUSIVE MODE; END IF;
  END $$`;
  const locking = (migration: Migration): Migration => ({
    async up(db) {
      await runStatements(db, LIMIT_LOCK_WAIT, lock);
      await migration.up(db);
    },
  });
  return Object.fromEntries(Object.entries(migrations).map(([name, migration]) => [name, locking(migration)]));
}

const words = (values: readonly string[]): string => values.map((value) => `'${value}'`).join(', ');

/**
 * Migrations run in the order of their names. Never change one: add a new one. And only add to the tables, because the version
 * before works with them too. Tests refuse anything else (`migrations.test.ts`, `migrations.pg.test.ts`).
 */
export const migrations: Readonly<Record<string, Migration>> = {
  '0001_cluster': {
    async up(db) {
      await runStatements(
        db,
        `CREATE TABLE cluster_config (
           the_only boolean PRIMARY KEY DEFAULT true CHECK (the_only),
           cluster_id uuid NOT NULL,
           role text NOT NULL CHECK (role IN (${words(roleSchema.options)})),
           node_id integer NOT NULL,
           is_active boolean NOT NULL,
           term bigint NOT NULL CHECK (term >= 0),
           secret_fingerprint text NOT NULL,
           settings jsonb NOT NULL,
           created_at timestamptz(3) NOT NULL DEFAULT now(),
           updated_at timestamptz(3) NOT NULL DEFAULT now())`,
        `CREATE TABLE cluster_nodes (
           id integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
           display_name text NOT NULL,
           role text NOT NULL CHECK (role IN (${words(roleSchema.options)})),
           server_id uuid NOT NULL,
           status text NOT NULL CHECK (status IN (${words(nodeStatusSchema.options)})),
           address text NOT NULL,
           api_url text NOT NULL,
           postgres_port integer NOT NULL,
           redis_port integer NOT NULL,
           version text NOT NULL,
           last_heartbeat_at timestamptz(3),
           cpu_percent double precision,
           memory_percent double precision,
           disk_percent double precision,
           subscriber_count integer,
           replication_lag_seconds double precision,
           replication_lag_bytes bigint,
           slot_name text,
           joined_at timestamptz(3) NOT NULL DEFAULT now(),
           removed_at timestamptz(3))`,
        // A server has at most one row that is not `removed`. If it joins twice at the same time, only one INSERT
        // succeeds (docs/joining.md#join).
        `CREATE UNIQUE INDEX cluster_nodes_living_server ON cluster_nodes (server_id) WHERE status <> 'removed'`,
        `CREATE TABLE cluster_events (
           id uuid PRIMARY KEY,
           at timestamptz(3) NOT NULL,
           type text NOT NULL,
           node_id integer,
           actor text NOT NULL,
           severity text NOT NULL CHECK (severity IN (${words(severitySchema.options)})),
           message text NOT NULL,
           rule integer,
           details jsonb NOT NULL)`,
        'CREATE INDEX cluster_events_newest ON cluster_events (at DESC, id DESC)',
        'CREATE INDEX cluster_events_newest_by_type ON cluster_events (type, at DESC, id DESC)',
        `CREATE TABLE cluster_promotions (
           promotion_id uuid PRIMARY KEY,
           term bigint NOT NULL,
           timeline integer NOT NULL,
           fork_lsn pg_lsn NOT NULL,
           node_id integer NOT NULL,
           at timestamptz(3) NOT NULL)`,
      );
    },
  },
  '0002_panel': {
    async up(db) {
      await runStatements(
        db,
        `CREATE TABLE users (
           id integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
           username text NOT NULL UNIQUE,
           role text NOT NULL CHECK (role IN ('admin', 'reseller')),
           password_hash text NOT NULL,
           created_at timestamptz(3) NOT NULL DEFAULT now())`,
        `CREATE TABLE subscribers (
           id integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
           username text NOT NULL UNIQUE,
           created_at timestamptz(3) NOT NULL DEFAULT now())`,
        `CREATE TABLE revoked_tokens (
           jti text PRIMARY KEY,
           expires_at timestamptz(3) NOT NULL)`,
        'CREATE INDEX revoked_tokens_expiry ON revoked_tokens (expires_at)',
      );
    },
  },
  '0003_business': panelMigration,
  '0004_inactive_of_reseller': {
    async up(db) {
      // This index contains only inactive subscribers, sorted by reseller, with their names. So PostgreSQL can search for a
      // reseller's inactive subscribers in this index alone. It does not need the trigram index, and mostly does not read
      // the table.
      await runStatements(
        db,
        `CREATE INDEX subscribers_inactive_of_reseller ON subscribers (reseller_id, coalesce(expires_at, 'infinity'), id)
           INCLUDE (expires_at, name_key, service_id) WHERE NOT is_active`,
      );
    },
  },
  '0005_members': {
    async up(db) {
      await runStatements(
        db,
        `CREATE TABLE cluster_members (
           node_id integer PRIMARY KEY,
           public_key text,
           redis_users jsonb NOT NULL,
           is_settled boolean NOT NULL)`,
        `CREATE TABLE cluster_rotations (
           term bigint NOT NULL,
           number integer NOT NULL,
           leaver_node_id integer,
           by_node_id integer NOT NULL,
           sealed jsonb NOT NULL,
           is_switched boolean NOT NULL,
           is_finished boolean NOT NULL,
           PRIMARY KEY (term, number))`,
      );
    },
  },
  '0006_checklists': {
    async up(db) {
      await runStatements(
        db,
        // An older panel does not know this table. When it ends the cluster, it deletes the promotions. PostgreSQL
        // then also deletes their checklists (ON DELETE CASCADE).
        `CREATE TABLE cluster_checklists (
           promotion_id uuid PRIMARY KEY REFERENCES cluster_promotions ON DELETE CASCADE,
           opened_at timestamptz(3) NOT NULL,
           closed_at timestamptz(3),
           panel_name text,
           takeover jsonb NOT NULL,
           lines jsonb NOT NULL)`,
      );
    },
  },
  '0007_reseller_counts': {
    up: (db) => runStatements(db, ...RESELLER_COUNTS),
  },
  '0008_end_of_sessions': {
    up: (db) => runStatements(db, 'ALTER TABLE users ADD COLUMN IF NOT EXISTS sessions_valid_from timestamptz(3)'),
  },
  '0009_viewers': {
    // The panel itself checks the role of a new user. It gives no access to a person whose role it does not know.
    up: (db) => runStatements(db, 'ALTER TABLE users DROP CONSTRAINT IF EXISTS users_role_check'),
  },
  '0010_sign_ins': {
    async up(db) {
      await runStatements(
        db,
        `CREATE TABLE IF NOT EXISTS sign_ins (
           jti uuid PRIMARY KEY,
           username text NOT NULL,
           expires_at timestamptz(3) NOT NULL,
           begun_by text NOT NULL,
           address text NOT NULL,
           browser text,
           system text)`,
        'CREATE INDEX IF NOT EXISTS sign_ins_of_user ON sign_ins (username, expires_at)',
        'CREATE INDEX IF NOT EXISTS sign_ins_expiry ON sign_ins (expires_at)',
      );
    },
  },
  '0011_second_factor': {
    up: (db) => runStatements(db, 'ALTER TABLE users ADD COLUMN IF NOT EXISTS second_factor jsonb'),
  },
  '0012_radius': {
    async up(db) {
      await runStatements(db, ...RADIUS_COUNTING, ...RADIUS_SEAL, ...RADIUS_VIEWS_SQL);
      await runStatements(db, ...RADIUS_WRITES, ...RADIUS_SERVICE_WRITES);
    },
  },
  '0013_audit_address': {
    up: (db) =>
      runStatements(
        db,
        'ALTER TABLE audit_log ADD COLUMN IF NOT EXISTS address text',
        `CREATE OR REPLACE FUNCTION panel_audit(action text, entity text, id integer, changes jsonb) RETURNS void
           LANGUAGE sql SET search_path = public, pg_temp AS $$
           INSERT INTO audit_log (actor, address, action, entity, entity_id, changes)
           VALUES (session_user || ' (SQL)', host(inet_client_addr()), action, entity, id, changes)
         $$`,
      ),
  },
  '0014_added_rows': {
    up: (db) =>
      runStatements(
        db,
        `CREATE TABLE IF NOT EXISTS added_rows (
           list_id uuid NOT NULL,
           number integer NOT NULL,
           at timestamptz(3) NOT NULL,
           actor text NOT NULL,
           new_key jsonb,
           missing_secrets text[] NOT NULL,
           PRIMARY KEY (list_id, number))`,
      ),
  },
  '0015_lost_stops': {
    up: (db) => runStatements(db, LIMIT_LOCK_WAIT, ...RADIUS_LOST_STOPS),
  },
  '0016_radius_settings': {
    up: (db) => runStatements(db, LIMIT_LOCK_WAIT, ...RADIUS_SETTINGS),
  },
  '0017_notification_targets': {
    up: (db) =>
      runStatements(
        db,
        'CREATE TABLE IF NOT EXISTS notification_targets (id text PRIMARY KEY, settings jsonb NOT NULL, secrets_sealed text NOT NULL)',
      ),
  },
  '0018_api_tokens': {
    up: (db) =>
      runStatements(
        db,
        `CREATE TABLE IF NOT EXISTS api_tokens (
           id uuid PRIMARY KEY,
           name text NOT NULL UNIQUE,
           token_hash text NOT NULL,
           scopes text[] NOT NULL,
           owner text,
           created_by text NOT NULL,
           created_at timestamptz(3) NOT NULL,
           expires_at timestamptz(3) NOT NULL)`,
      ),
  },
  '0019_idempotency_keys': {
    up: (db) =>
      runStatements(
        db,
        `CREATE TABLE IF NOT EXISTS idempotency_keys (
           id text PRIMARY KEY,
           fingerprint text NOT NULL,
           reply json NOT NULL,
           expires_at timestamptz(3) NOT NULL)`,
        'CREATE INDEX IF NOT EXISTS idempotency_keys_expiry ON idempotency_keys (expires_at)',
      ),
  },
  '0020_fixed_ip': {
    up: (db) => runStatements(db, LIMIT_LOCK_WAIT, ...FIXED_IP),
  },
  '0021_radius_spellings': {
    up: (db) => runStatements(db, ...RADIUS_SPELLINGS),
  },
  '0022_reseller_moves': {
    up: (db) => runStatements(db, LIMIT_LOCK_WAIT, ...RESELLER_MOVES),
  },
  '0023_subscriber_edits': {
    up: (db) => runStatements(db, LIMIT_LOCK_WAIT, ...SUBSCRIBER_EDITS),
  },
  '0024_retention': {
    up: (db) => runStatements(db, ...RETENTION),
  },
  '0025_sessions': {
    up: (db) => runStatements(db, LIMIT_LOCK_WAIT, ...PORT_LIMIT, ...RADIUS_SESSIONS),
  },
  '0026_coa': {
    up: (db) => runStatements(db, LIMIT_LOCK_WAIT, ...COA),
  },
  '0027_settled_rows': {
    up: (db) =>
      runStatements(
        db,
        LIMIT_LOCK_WAIT,
        'ALTER TABLE added_rows ADD COLUMN IF NOT EXISTS was_there boolean NOT NULL DEFAULT false',
        // Not in `added_rows`: an older panel would attach the dependants of such a row to whoever has its id on main.
        `CREATE TABLE IF NOT EXISTS cluster_given_up_rows (
           list_id uuid NOT NULL,
           number integer NOT NULL,
           PRIMARY KEY (list_id, number))`,
      ),
  },
  '0028_journal': {
    up: (db) => runStatements(db, LIMIT_LOCK_WAIT, ...JOURNAL),
  },
  '0029_session_subscribers': {
    up: (db) =>
      runStatements(db, LIMIT_LOCK_WAIT, ...KNOWN_SPEEDS, ...SESSION_SUBSCRIBERS, ...MOVED_SESSIONS, SKIP_UNMOVED),
  },
  '0030_invoice_service': {
    up: (db) => runStatements(db, LIMIT_LOCK_WAIT, 'ALTER TABLE invoices ADD COLUMN IF NOT EXISTS service_name text'),
  },
  '0031_note_index': {
    up: (db) => runStatements(db, LIMIT_LOCK_WAIT, ...NOTE_INDEX),
  },
  '0032_invoice_indexes': {
    up: (db) => runStatements(db, LIMIT_LOCK_WAIT, ...INVOICE_INDEXES),
  },
  '0033_audit_indexes': {
    up: (db) => runStatements(db, LIMIT_LOCK_WAIT, ...AUDIT_INDEXES),
  },
  '0034_radius_functions': {
    up: (db) => runStatements(db, ...RADIUS_FUNCTIONS),
  },
  '0035_ambiguous_dates': {
    up: (db) => runStatements(db, ...AMBIGUOUS_DATES),
  },
  '0036_chosen_time_zone': {
    up: (db) =>
      runStatements(
        db,
        LIMIT_LOCK_WAIT,
        'ALTER TABLE radius_settings ADD COLUMN IF NOT EXISTS time_zone_chosen_at timestamptz(3)',
        // Sign-ins wait for this, so it names the expression of the index `audit_log_by_record`.
        `UPDATE radius_settings SET time_zone_chosen_at = chosen.at
           FROM (SELECT max(at) FILTER (WHERE entity = 'settings' AND changes ? 'time_zone') AS at
                   FROM audit_log WHERE left(entity_id, 100) COLLATE "C" = 'radius') AS chosen
          WHERE chosen.at IS NOT NULL`,
      ),
  },
  '0037_journal_passwords': {
    up: (db) => runStatements(db, ...JOURNAL_PASSWORDS),
  },
  '0038_currency': {
    up: (db) => runStatements(db, LIMIT_LOCK_WAIT, ...CURRENCY),
  },
};
