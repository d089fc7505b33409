/**
 * Applies the settings that a main needs (docs/joining.md#configure-main, docs/safety.md#settings). Tells which settings
 * wait for a restart.
 */
import pg from 'pg';
import type { PostgresLimits } from '@proxpanel/contracts/cluster/peer';
import type { SettingPending } from '@proxpanel/cluster/ports/postgres-ports';
import type { MainSettingsOptions } from '@proxpanel/cluster/ports/shared/report-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { NEEDED_SETTINGS } from '../formats/control-file.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { reloadConfiguration } from '../connections/reload.ts';

interface Current {
  name: string;
  /** In the setting's base unit. */
  running: string;
  source: string;
  /**
   * The value in the configuration files while it waits for a restart. null when nothing waits, or when no file has the
   * setting.
   */
  in_files: string | null;
}

/** Returns what to set, or null when the present value is good enough or better. `value` is in the base unit. */
type Rule = (value: string) => string | null;

const walLevels = ['minimal', 'replica', 'logical'];
const atLeast =
  (wanted: number): Rule =>
  (value) =>
    Number(value) >= wanted ? null : String(wanted);
const atMost =
  (wanted: number): Rule =>
  (value) =>
    Number(value) > 0 && Number(value) <= wanted ? null : String(wanted);
const exactly =
  (wanted: string): Rule =>
  (value) =>
    value === wanted ? null : wanted;
/** 0 leaves it to the operating system. */
const unlessSet =
  (wanted: number): Rule =>
  (value) =>
    value === '0' ? String(wanted) : null;

/** How long a client may hold up the replay, for example with a lock on a table that main changes (docs/safety.md#reports). */
const REPLAY_WAITS_MS = 30_000;
/** The pause between two attempts to get WAL from main, and the longer pause while main is away (docs/safety.md#settings). */
const RETRY_MS = 200;
const PATIENT_RETRY_MS = 5_000;

/** A promotion sets another pause for some seconds. So this changes only the pause that the panel itself has set. */
const patientRetry: Rule = (value) => (Number(value) === RETRY_MS ? String(PATIENT_RETRY_MS) : null);
/** 0 is allowed, because a promotion sets it. -1 means that replay waits for ever. */
const boundedWait: Rule = (value) =>
  Number(value) >= 0 && Number(value) <= REPLAY_WAITS_MS ? null : String(REPLAY_WAITS_MS);

/** Base units: wal_keep_size MB, checkpoint_timeout, wal_receiver_status_interval and the keep-alives s, the others ms. */
function rules({ walTimeoutMs, isMainAway = false }: MainSettingsOptions): Readonly<Record<string, Rule>> {
  return {
    // While PostgreSQL has a logical slot, it does not start with a level below `logical` (docs/joining.md#configure-main).
    wal_level: (value) => (walLevels.indexOf(value) >= walLevels.indexOf('replica') ? null : 'replica'),
    max_wal_senders: atLeast(10),
    max_replication_slots: atLeast(10),
    wal_keep_size: atLeast(1_024),
    hot_standby: exactly('on'),
    wal_log_hints: exactly('on'),
    recovery_init_sync_method: exactly('syncfs'),
    checkpoint_timeout: atMost(300),
    wal_retrieve_retry_interval: isMainAway ? patientRetry : atMost(RETRY_MS),
    hot_standby_feedback: exactly('on'),
    wal_receiver_status_interval: atMost(1),
    max_standby_streaming_delay: boundedWait,
    wal_sender_timeout: exactly(String(walTimeoutMs)),
    wal_receiver_timeout: exactly(String(walTimeoutMs)),
    // A client that gave up during a cut would keep its connection, its locks or its WAL sender for two hours.
    tcp_keepalives_idle: unlessSet(30),
    tcp_keepalives_interval: unlessSet(10),
  };
}

/**
 * Changes the settings that are not good enough yet (ALTER SYSTEM) and reloads. Returns the settings that wait for a
 * restart. A repeated call changes nothing. Works in recovery too, because a secondary needs the same settings before it
 * becomes main.
 *
 * @throws Fault PREFLIGHT_FAILED when PostgreSQL gets such a setting on its command line, because no file overrides that.
 */
export async function applyMainSettings(pool: DatabasePool, options: MainSettingsOptions): Promise<SettingPending[]> {
  const wanted = rules(options);
  return pool.session(async (session) => {
    const changes = (await readCurrent(session, Object.keys(wanted))).flatMap((row) => {
      // A value that waits in a file counts as set. Otherwise a second call would lower a higher value that still waits for
      // the restart.
      const value = wanted[row.name]?.(row.running) == null ? null : wanted[row.name]?.(baseValue(row));
      return value == null ? [] : [{ name: row.name, value, source: row.source }];
    });
    const fixed = changes.filter((change) => change.source === 'command line').map((change) => change.name);
    if (fixed.length > 0) {
      const sentence = `PostgreSQL gets ${fixed.join(', ')} on its command line, where no setting can change it.`;
      throw new Fault('PREFLIGHT_FAILED', `${sentence} Move it into postgresql.conf and restart PostgreSQL.`);
    }
    for (const { name, value } of changes) {
      await session.query(`ALTER SYSTEM SET ${pg.escapeIdentifier(name)} = ${pg.escapeLiteral(value)}`);
    }
    if (changes.length > 0) await reloadConfiguration(session);
    return readPending(session);
  });
}

/** Returns the settings whose new value waits for a restart. `wanted` is written as in the file. */
export function pendingRestart(pool: DatabasePool): Promise<SettingPending[]> {
  return pool.session(readPending);
}

/** Returns the limits that must be at least as high on a standby as on main (docs/joining.md#test-connection). */
export async function readLimits(pool: DatabasePool): Promise<PostgresLimits> {
  const columns = NEEDED_SETTINGS.map((name) => `current_setting('${name}')::int AS ${name}`);
  return onlyRow(await pool.query<PostgresLimits>(`SELECT ${columns.join(', ')}`));
}

/** Returns false when listen_addresses is empty or has only loopback addresses. */
export async function listensBeyondLoopback(pool: DatabasePool): Promise<boolean> {
  const [row] = await pool.query<{ addresses: string }>("SELECT current_setting('listen_addresses') AS addresses");
  const addresses = (row?.addresses ?? '').split(',').map((address) => address.trim());
  return addresses.some((address) => address !== '' && !/^(localhost|127\.[0-9.]+|::1)$/i.test(address));
}

/**
 * Returns the value in the files if it is a plain word or number, else the running value. A value with a unit, such
 * as `1GB`, belongs to a setting that needs no restart. So its running value is already the value in the files.
 */
function baseValue(row: Current): string {
  return row.in_files !== null && /^([0-9]+|minimal|replica|logical|on|off)$/.test(row.in_files)
    ? row.in_files
    : row.running;
}

async function readCurrent(session: Session, names: readonly string[]): Promise<Current[]> {
  // For the keep-alives, `setting` describes this session's own socket.
  return session.query<Current>(
    `SELECT name, CASE WHEN name LIKE 'tcp_keepalives%' THEN reset_val ELSE setting END AS running, source,
            CASE WHEN pending_restart THEN (SELECT lower(file.setting) FROM pg_file_settings AS file
              WHERE lower(file.name) = pg_settings.name ORDER BY file.seqno DESC LIMIT 1) END AS in_files
       FROM pg_settings WHERE name = ANY ($1::text[])`,
    [names],
  );
}

async function readPending(session: Session): Promise<SettingPending[]> {
  // If a setting was removed from every file, its built-in default waits for the restart.
  return session.query<{ name: string; wanted: string; running: string }>(
    `SELECT name, current_setting(name) AS running,
            coalesce((SELECT file.setting FROM pg_file_settings AS file
              WHERE lower(file.name) = lower(pg_settings.name) ORDER BY file.seqno DESC LIMIT 1), boot_val, '') AS wanted
       FROM pg_settings WHERE pending_restart ORDER BY name`,
  );
}
