/**
 * Fences a running main: puts its PostgreSQL into recovery at once. This needs no checkpoint and no commit, and does not
 * wait for clients (docs/safety.md#fence). A demotion ends with the same steps (docs/safety.md#demote).
 */
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { sqlCommand } from '@proxpanel/contracts/messages/host-commands';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { pollUntil } from '../../poll-until.ts';
import { isConnectionFault, isOutOfRoom } from '../connections/faults.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';
import { askReplayedLsn } from '../server/ask-wal-sender.ts';
import { runOnServer } from '../server/server-files.ts';
import { writeStandbySignal, WRITE_STANDBY_SIGNAL } from '../server/standby-signal.ts';

/** Returns the command `psql` as an admin of this server has to write it. */
export type Psql = () => string;

const FENCE_LIMIT_MS = 60_000;
const POLL_MS = 20;

/**
 * Stops all writes on this server, and resolves when PostgreSQL answers "in recovery". If PostgreSQL is already in recovery,
 * this only restores a missing standby.signal: without that file the next restart would allow writes.
 *
 * @throws Fault BLOCKED when restart_after_crash is off (PostgreSQL would stop and stay down); HOST_FAULT when it is not in
 * recovery within 60 s; the signal's reason when aborted. PostgreSQL's processes may already have been killed then.
 */
export async function fence(pool: DatabasePool, psql: Psql, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  if (await isAlreadyInRecovery(pool, psql)) {
    await writeStandbySignal(pool);
    // A promotion may have ended while the file was written. So ask again whether PostgreSQL is still in recovery.
    if (await isAlreadyInRecovery(pool, psql)) return;
  }
  await killOneBackend(pool);
  await untilInRecovery(pool, FENCE_LIMIT_MS, signal);
}

/**
 * Ends a promotion that PostgreSQL has begun, by a restart of all its processes. The new ones know nothing of the order once its
 * file `promote` is gone. Without this, PostgreSQL may leave recovery minutes later.
 *
 * @throws Fault as `fence`; the signal's reason when aborted.
 */
export async function cancelPromotion(pool: DatabasePool, psql: Psql, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  if (!(await readRecovery(pool)).restarts) throw restartsAreOff(psql);
  await writeStandbySignal(pool);
  await killOneBackend(pool, 'rm -f promote');
  // The promotion may have ended just before the kill, and has then removed standby.signal. So PostgreSQL may take writes now.
  const answers = async (): Promise<boolean> => {
    try {
      await readRecovery(pool);
      return true;
    } catch (error) {
      if (error instanceof Fault && error.code === 'DATABASE_DOWN') return false;
      throw error;
    }
  };
  await pollUntil(pool.clock, answers, { limitMs: FENCE_LIMIT_MS, pauseMs: POLL_MS, signal });
  await fence(pool, psql, signal);
}

/**
 * Returns whether PostgreSQL is already in recovery.
 *
 * @throws Fault BLOCKED when it is not in recovery, and restart_after_crash is off. The kill would then stop PostgreSQL,
 * and PostgreSQL would not start again by itself.
 */
export async function isAlreadyInRecovery(pool: DatabasePool, psql: Psql): Promise<boolean> {
  const { in_recovery: isInRecovery, restarts } = await readRecovery(pool);
  if (isInRecovery) return true;
  if (restarts) return false;
  throw restartsAreOff(psql);
}

interface Recovery {
  readonly in_recovery: boolean;
  /** The setting restart_after_crash. */
  readonly restarts: boolean;
}

async function readRecovery(pool: DatabasePool): Promise<Recovery> {
  return onlyRow(
    await pool.query<Recovery>(
      "SELECT pg_is_in_recovery() AS in_recovery, current_setting('restart_after_crash')::bool AS restarts",
    ),
  );
}

function restartsAreOff(psql: Psql): Fault {
  const why = say(
    'PostgreSQL has restart_after_crash = off: a fence would stop it for good instead of making it read-only.',
  );
  const statements = ['ALTER SYSTEM SET restart_after_crash = on', 'SELECT pg_reload_conf()'];
  const command = sqlCommand({ psql: psql() }, ...statements);
  return new Fault('BLOCKED', inTurn(why, say('Switch it on.'), say('Run: {command}', { command })));
}

/**
 * Runs `before` in the data directory, and kills one backend of PostgreSQL. The postmaster (PostgreSQL's first process) then ends all
 * other backends and starts new processes. They start in recovery if standby.signal exists.
 *
 * @param before a shell command. By default it writes standby.signal.
 * @throws Fault HOST_FAULT when that command failed.
 */
export async function killOneBackend(pool: DatabasePool, before = WRITE_STANDBY_SIGNAL): Promise<void> {
  await pool.session(
    async (session) => {
      try {
        await runOnServer(session, `${before} && kill -9 $PPID`);
      } catch (error) {
        // The kill also ends the connection that ran it. So a lost connection means success (docs/safety.md#fence).
        if (isConnectionFault(error)) return;
        throw error;
      }
      throw new Fault('HOST_FAULT', 'The backend that was to end itself lives on; PostgreSQL still takes writes.');
    },
    { discard: true },
  );
}

/**
 * Waits until PostgreSQL answers "in recovery".
 *
 * @throws Fault HOST_FAULT after `limitMs`, with the last state that was seen; the signal's reason when aborted.
 */
export async function untilInRecovery(pool: DatabasePool, limitMs: number, signal: AbortSignal): Promise<void> {
  const limit = pool.clock.timeout(limitMs);
  let lastSeen = 'nothing';
  while (!limit.aborted) {
    signal.throwIfAborted();
    try {
      const [now] = await pool.query<{ in_recovery: boolean }>('SELECT pg_is_in_recovery() AS in_recovery');
      if (now?.in_recovery === true) return;
      lastSeen = 'it still takes writes';
    } catch (error) {
      if (isOutOfRoom(error) && (await askReplayedLsn(pool)) !== null) return;
      // PostgreSQL is restarting and may refuse connections. Try again until the time limit.
      lastSeen = messageOf(error);
    }
    // An abort ends this pause early. The check at the start of the loop then throws.
    await pool.clock.sleep(POLL_MS, signal);
  }
  const seconds = Math.round(limitMs / 1_000);
  throw new Fault('HOST_FAULT', `PostgreSQL was not in recovery ${seconds} s after its writes were shut: ${lastSeen}`);
}
