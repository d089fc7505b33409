/**
 * Reads all WAL positions of this server in one consistent query. Lag, forecasts of loss and a clone's percentage are
 * calculated from them.
 */
import type { AdapterClock } from '@proxpanel/cluster/ports/ports';
import type { ReplayFacts, WalPositions, WalSender } from '@proxpanel/cluster/ports/postgres-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';
import { CONTROL_BYTES, NEEDED_SETTINGS, neededSettingsIn } from '../formats/control-file.ts';

/** What the query returns, once its LSNs are parsed. */
interface Found extends Omit<WalPositions, 'replay' | 'senders' | 'clones' | 'atMs' | 'askedMs'> {
  /** `replyId` changes with each reply of the standby. null: it has not replied yet. */
  readonly senders: readonly (Omit<WalSender, 'replyAgeMs'> & { readonly replyId: string | null })[];
  readonly pauseState: string | null;
  readonly clones: readonly Omit<WalPositions['clones'][number], 'percent' | 'bytes_per_s' | 'left_s'>[];
}

const ageMs = (column: string): string => `extract(epoch FROM clock_timestamp() - ${column}) * 1000`;

// After a restart, PostgreSQL reports the beginning of a WAL segment as its receive position. This may be lower than the
// replay position. But replayed WAL was also received. So the query returns the higher of the two positions.
const POSITIONS_SQL = `
  SELECT pg_is_in_recovery() AS "inRecovery",
         extract(epoch FROM pg_postmaster_start_time())::text AS "postmasterStart",
         CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_lsn()::text END AS "currentLsn",
         CASE WHEN pg_is_in_recovery()
              THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())::text END AS "receiveLsn",
         CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn()::text END AS "replayLsn",
         CASE WHEN pg_is_in_recovery() THEN pg_get_wal_replay_pause_state() END AS "pauseState",
         (SELECT coalesce(json_agg(json_build_object(
                   'applicationName', application_name, 'clientAddress', host(client_addr), 'state', state,
                   'sentLsn', sent_lsn::text, 'flushLsn', flush_lsn::text, 'replayLsn', replay_lsn::text,
                   'replyId', pid || ' ' || extract(epoch FROM reply_time))), '[]') FROM pg_stat_replication) AS senders,
         (SELECT json_build_object(
                   'status', status, 'latestEndLsn', latest_end_lsn::text, 'senderHost', sender_host,
                   'senderPort', sender_port, 'timeline', received_tli,
                   'lastMessageAgeMs', ${ageMs('last_msg_receipt_time')},
                   'timeoutMs', extract(epoch FROM current_setting('wal_receiver_timeout')::interval) * 1000)
            FROM pg_stat_wal_receiver) AS receiver,
         (SELECT coalesce(json_agg(json_build_object(
                   'name', slot_name, 'active', active, 'restartLsn', restart_lsn::text,
                   'kind', CASE WHEN temporary THEN 'temporary' ELSE slot_type END) ORDER BY slot_name), '[]')
            FROM pg_replication_slots) AS slots,
         (SELECT coalesce(json_agg(json_build_object(
                   'applicationName', coalesce(application_name, ''), 'clientAddress', host(client_addr),
                   'phase', phase, 'streamed_bytes', backup_streamed, 'total_bytes', backup_total)), '[]')
            FROM pg_stat_progress_basebackup LEFT JOIN pg_stat_activity USING (pid)) AS clones,
         pg_size_bytes(current_setting('wal_segment_size'))::int AS "walSegmentBytes",
         -- PostgreSQL writes -1 for "no limit".
         nullif(pg_size_bytes(current_setting('max_slot_wal_keep_size')), -1)::float8 AS "slotLimitBytes"`;

/**
 * Returns a function that reads the present positions, in recovery or not. It takes one round trip, or two while replay is
 * paused. Faults: DATABASE_DOWN.
 */
export function createPositionsReader(pool: DatabasePool, clock: AdapterClock): () => Promise<WalPositions> {
  // reply_time is from the standby's clock, which may differ from ours. So a reply ages from when it was first seen here.
  let firstSeenMs = new Map<string | null, number>();
  return () =>
    readPositions(pool, clock, (senders) => {
      const nowMs = bootMs(clock);
      firstSeenMs = new Map(senders.map(({ replyId }) => [replyId, firstSeenMs.get(replyId) ?? nowMs]));
      return senders.map(({ replyId, ...sender }) => ({
        ...sender,
        replyAgeMs: replyId === null ? null : nowMs - (firstSeenMs.get(replyId) ?? nowMs),
      }));
    });
}

async function readPositions(
  pool: DatabasePool,
  clock: AdapterClock,
  withAges: (senders: Found['senders']) => WalSender[],
): Promise<WalPositions> {
  let askedMs = bootMs(clock);
  const row = await readRow(pool).catch((error: unknown) => {
    // PostgreSQL may leave or enter recovery during the query, which then fails. So ask once more: the second answer
    // describes only one state.
    askedMs = bootMs(clock);
    if (error instanceof Fault && error.code === 'INTERNAL') return readRow(pool);
    throw error;
  });
  const { pauseState, clones, ...found } = row;
  return {
    ...found,
    senders: withAges(found.senders),
    replay: pauseState === null ? null : await readReplayFacts(pool, pauseState),
    // The speed needs several reads, so `measureClones` adds it later.
    clones: clones.map((clone) => ({ ...clone, percent: percentOf(clone), bytes_per_s: null, left_s: null })),
    atMs: clock.nowMs(),
    askedMs,
  };
}

async function readRow(pool: DatabasePool): Promise<Found> {
  const row = onlyRow(await pool.query(POSITIONS_SQL, [], { name: 'wal_positions' }));
  return withLsns(row) as Found;
}

/**
 * Parses each LSN in the row, also in its lists and objects. Finds an LSN by the name of its field, which ends with `Lsn`.
 */
function withLsns(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withLsns);
  if (value === null || typeof value !== 'object') return value;
  const parse = (name: string, field: unknown) =>
    name.endsWith('Lsn') && typeof field === 'string' ? parseLsn(field) : withLsns(field);
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, parse(name, field)]));
}

function bootMs(clock: AdapterClock): number {
  return Math.round(clock.bootSeconds() * 1_000);
}

/**
 * The total is an estimate from the start of the copy. The database may grow after that, so the result is limited to 100.
 */
function percentOf({ total_bytes: total, streamed_bytes: streamed }: Found['clones'][number]): number | null {
  return total === null || total === 0 ? null : Math.min(100, (streamed / total) * 100);
}

/** Reads the bytes of the control file, because no SQL function returns these values. */
const SETTINGS_SQL = `
  SELECT pg_read_binary_file('global/pg_control', 0, ${String(CONTROL_BYTES)}) AS control,
         ARRAY[${NEEDED_SETTINGS.map((name) => `current_setting('${name}')::int`).join(', ')}] AS own`;

/**
 * Returns whether replay runs, was paused by hand, or has stopped because a setting is too low. Reads the control file only
 * while replay is paused: PostgreSQL itself pauses replay when a setting is too low.
 *
 * @param pauseState the result of pg_get_wal_replay_pause_state().
 */
async function readReplayFacts(pool: DatabasePool, pauseState: string): Promise<ReplayFacts> {
  if (pauseState === 'not paused') return { state: 'runs', lowerSettings: [] };
  const [row] = await pool.query<{ control: Buffer; own: number[] }>(SETTINGS_SQL);
  const needed = row === undefined ? null : neededSettingsIn(row.control);
  // If the control file cannot be read, assume the worse case, `stopped`: to resume such a replay would end PostgreSQL.
  if (row === undefined || needed === null) return { state: 'stopped', lowerSettings: [] };
  const settings = needed.map(({ name, least }, index) => ({ name, own: row.own[index] ?? 0, mains: least }));
  const lowerSettings = settings.filter(({ own, mains }) => own < mains);
  return { state: lowerSettings.length > 0 ? 'stopped' : 'paused_by_hand', lowerSettings };
}
