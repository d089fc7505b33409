/**
 * Finds the end of this server's WAL while PostgreSQL is in recovery. An LSN that is read directly after a demotion is not
 * the end (docs/safety.md#end-of-wal).
 */
import { Fault } from '@proxpanel/contracts/fault';
import { formatLsn, parseLsn } from '@proxpanel/failover/replication/lsn';
import { isConnectionFault, isOutOfRoom } from '../connections/faults.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { askReplayedLsn } from './ask-wal-sender.ts';

const POLL_MS = 10;
/** Without a session, only a position that stands still for so long shows the end of the replay. */
const STANDS_STILL_MS = 1_000;

/**
 * Wait events of PostgreSQL's startup process after it has replayed all local WAL. It waits for main to send more, or for
 * its next attempt to find more. With any other event (replaying, paused, in conflict with a reader) the end is not reached.
 */
const AT_THE_END: readonly (string | null)[] = ['RecoveryWalStream', 'RecoveryRetrieveRetryInterval'];

interface Look {
  in_recovery: boolean;
  waits_for: string | null;
  is_paused: boolean;
  replayed: string | null;
}

/**
 * Waits until PostgreSQL has replayed all local WAL, and returns the end of the last record. Keeps asking while PostgreSQL
 * is still starting.
 *
 * @throws Fault NOT_SECONDARY when PostgreSQL is not in recovery; BLOCKED when replay is paused, because it then never
 * reaches the end; the signal's reason when aborted. The signal is the only time limit, because a long replay takes minutes.
 */
export async function endOfWal(pool: DatabasePool, signal: AbortSignal): Promise<bigint> {
  let before: string | null = null;
  for (;;) {
    signal.throwIfAborted();
    const look = await lookAtReplay(pool, signal);
    if (look?.in_recovery === false) {
      throw new Fault('NOT_SECONDARY', 'PostgreSQL is not in recovery: its WAL has no end that stays.');
    }
    if (look?.is_paused === true) {
      throw new Fault('BLOCKED', 'The replay of PostgreSQL is paused, so it does not reach the end of its WAL.');
    }
    const replayed = look !== null && AT_THE_END.includes(look.waits_for) ? look.replayed : null;
    // Two equal answers are needed: a record may be replayed while PostgreSQL computes the two columns of one answer.
    if (replayed !== null && replayed === before) return parseLsn(replayed);
    before = replayed;
    // An abort ends this pause early. The check at the start of the loop then throws.
    if (replayed === null) await pool.clock.sleep(POLL_MS, signal);
  }
}

/** Returns null while PostgreSQL accepts no connections. */
async function lookAtReplay(pool: DatabasePool, signal: AbortSignal): Promise<Look | null> {
  try {
    const [look] = await pool.query<Look>(
      `SELECT pg_is_in_recovery() AS in_recovery, pg_last_wal_replay_lsn()::text AS replayed,
              CASE WHEN pg_is_in_recovery() THEN pg_get_wal_replay_pause_state() <> 'not paused' ELSE false END AS is_paused,
              (SELECT wait_event FROM pg_stat_activity WHERE backend_type = 'startup') AS waits_for`,
    );
    return look ?? null;
  } catch (error) {
    if (isOutOfRoom(error)) return lookWithoutSession(pool, signal);
    if (error instanceof Fault && error.code === 'DATABASE_DOWN' && isConnectionFault(error.cause)) return null;
    throw error;
  }
}

async function lookWithoutSession(pool: DatabasePool, signal: AbortSignal): Promise<Look | null> {
  const lsn = await askReplayedLsn(pool);
  if (lsn === null) return null;
  await pool.clock.sleep(STANDS_STILL_MS, signal);
  return { in_recovery: true, waits_for: 'RecoveryWalStream', is_paused: false, replayed: formatLsn(lsn) };
}
