/**
 * Promotes the local PostgreSQL: the preparation, the promotion itself, and the clean-up after it
 * (docs/safety.md#following-main, docs/safety.md#promotion).
 */
import pg from 'pg';
import { Fault } from '@proxpanel/contracts/fault';
import { pollUntil } from '../../poll-until.ts';
import type { DatabasePool } from '../connections/pool.ts';
import type { Session } from '../connections/session.ts';
import { reloadConfiguration } from '../connections/reload.ts';
import { runOnServer } from '../server/server-files.ts';
import { writeStandbySignal } from '../server/standby-signal.ts';
import { writeSynchronousNodes } from '../server/synchronous.ts';
import { readTimelineHistory } from '../server/timeline-history.ts';
import { IS_OTHER_BACKEND } from '../fencing/shutdown-clients.ts';

const TERMINATE_LIMIT_MS = 10_000;
const POLL_MS = 20;
const PROMOTED_POLL_MS = 10;

/**
 * Settings that can delay a promotion, with the values that they get during the promotion. The last setting is the pause
 * between two attempts to find more WAL. While main is gone, PostgreSQL may react to a promotion only after this pause
 * (measured: 60 ms without the pause, 250 ms with a pause of 200 ms).
 */
const DELAYS = {
  max_standby_streaming_delay: '0',
  max_standby_archive_delay: '0',
  wal_retrieve_retry_interval: '50ms',
} as const;
const DELAY_SETTINGS = Object.keys(DELAYS) as (keyof typeof DELAYS)[];
/**
 * The values from ALTER SYSTEM before the promotion: a JSON object of name → value. They are in a file, so that they survive
 * the end of this process.
 */
const SAVED_FILE = 'proxpanel.standby-delay';

/**
 * Value of synchronous_standby_names during a promotion. No standby has this name, so every commit waits. PostgreSQL keeps
 * the value over a restart.
 */
const NOBODY = 'nobody_before_the_promotion_is_recorded';

type SavedDelays = Partial<Record<keyof typeof DELAYS, string>>;

/**
 * Prepares the candidate (the secondary that becomes main) for its promotion. Clients that read from a standby delay its
 * replay, and so its promotion (one repeatable-read query: 29 s, docs/safety.md#promotion). So replay no longer waits for
 * conflicting queries, and this function ends the client backends. The caller may repeat the call.
 *
 * @param commitsAwaitRecord true: after the promotion PostgreSQL acknowledges no commit before `restoreAfterPromotion`
 * (docs/safety.md#promotion).
 */
export async function prepareCandidate(pool: DatabasePool, commitsAwaitRecord: boolean): Promise<void> {
  await pool.session(async (session) => {
    if ((await readSaved(session)) === null) {
      const saved = Buffer.from(JSON.stringify(await readDelays(session)));
      await runOnServer(session, `base64 -d > ${SAVED_FILE}.new && mv -f ${SAVED_FILE}.new ${SAVED_FILE}`, saved);
    }
    // The request to prepare may arrive after this server was promoted. Then clients already write here, and their commits
    // must not wait.
    const [row] = await session.query<{ is_standby: boolean }>('SELECT pg_is_in_recovery() AS is_standby');
    const mustWait = commitsAwaitRecord && row?.is_standby === true;
    const settings = mustWait ? { ...DELAYS, synchronous_standby_names: NOBODY } : DELAYS;
    for (const [name, value] of Object.entries(settings)) await session.query(`ALTER SYSTEM SET ${name} = '${value}'`);
    await reloadConfiguration(session);
  });
  await terminateOtherClients(pool);
}

/**
 * Restores the settings that `prepareCandidate` changed, when the promotion does not take place. Does not change
 * synchronous_standby_names, so commits would still wait. This is needed because pg_promote may end after the panel has
 * stopped waiting for it. This server then takes writes, but must not acknowledge any.
 */
export async function restoreDelays(pool: DatabasePool): Promise<void> {
  await pool.session(async (session) => {
    const saved = await readSaved(session);
    if (saved === null) return;
    await writeDelays(session, saved);
    await reloadConfiguration(session);
    await runOnServer(session, `rm -f ${SAVED_FILE}`);
  });
}

/**
 * Restores the settings that `prepareCandidate` changed, and sets the standbys for which commits wait. Call it after a
 * promotion, when node.json names this server as main.
 */
export async function restoreAfterPromotion(pool: DatabasePool, synchronousNodeIds: readonly number[]): Promise<void> {
  await pool.session(async (session) => {
    const saved = await readSaved(session);
    if (saved !== null) await writeDelays(session, saved);
    const hasOtherNames = await writeSynchronousNodes(session, synchronousNodeIds);
    if (saved !== null || hasOtherNames) await reloadConfiguration(session);
    // Equivalent mutant (ConditionalExpression 1): `rm -f` does nothing if the file is not there.
    if (saved !== null) await runOnServer(session, `rm -f ${SAVED_FILE}`);
  });
}

/**
 * Promotes PostgreSQL (pg_promote). Returns the new timeline and the LSN at which it left the old one. For a server that has
 * already left recovery it returns the last fork, so an interrupted promotion can be repeated.
 *
 * @throws Fault DATABASE_DOWN when PostgreSQL is still in recovery after `timeoutSeconds`; NOT_SECONDARY for a server that
 * was never promoted and is not in recovery; the signal's reason when it aborts.
 */
export async function promote(
  pool: DatabasePool,
  timeoutSeconds: number,
  signal: AbortSignal,
): Promise<{ timeline: number; forkLsn: string }> {
  const deadlineMs = pool.clock.steadyMs() + timeoutSeconds * 1_000;
  await pool.query('SELECT pg_promote(false) WHERE pg_is_in_recovery()');
  const isPromoted = async (): Promise<boolean> => {
    const [row] = await pool.query<{ in_recovery: boolean }>('SELECT pg_is_in_recovery() AS in_recovery');
    return row?.in_recovery === false;
  };
  // Do not use pg_promote's own wait: it checks only ten times a second, and clients wait for a writable main.
  const limits = { limitMs: deadlineMs - pool.clock.steadyMs(), pauseMs: PROMOTED_POLL_MS, signal };
  if (!(await pollUntil(pool.clock, isPromoted, limits))) {
    const sentence = `PostgreSQL is still in recovery ${timeoutSeconds} s after it was told to leave it.`;
    throw new Fault('DATABASE_DOWN', sentence);
  }
  // PostgreSQL has just removed standby.signal. Put it back at once: after a power cut in the next moment, this server would
  // come up writable, and another one may be main by then (docs/safety.md#fail-safe).
  const [fork] = await Promise.all([readFork(pool), writeStandbySignal(pool)]);
  return fork;
}

/**
 * Returns the newest timeline and its fork: the last entry of the history file. PostgreSQL writes that file before its first
 * write on the new timeline.
 */
async function readFork(pool: DatabasePool): Promise<{ timeline: number; forkLsn: string }> {
  const { timeline, forks } = await readTimelineHistory(pool);
  const forkLsn = forks?.at(-1)?.left_at_lsn;
  if (forkLsn === undefined) {
    throw new Fault('NOT_SECONDARY', 'This PostgreSQL is not in recovery and was never promoted.');
  }
  return { timeline, forkLsn };
}

/** Ends the present WAL segment, for a follower whose WAL ends in a partial record (docs/safety.md#half-a-record). */
export async function switchWal(pool: DatabasePool): Promise<void> {
  await pool.query('SELECT pg_switch_wal()');
}

/**
 * Ends every client backend except the cluster's own, and waits until they are gone. Never cancels a query: a cancelled
 * commit that waits for its standby is *acknowledged* (docs/safety.md#clients). Walsenders stay. The panel's own connections
 * in this process end too, because writes come from them.
 *
 * @throws Fault BUSY when a client backend is still there after 10 s.
 */
export async function terminateOtherClients(pool: DatabasePool): Promise<void> {
  await pool.session(async (session) => {
    const ended = await session.query<{ pid: number }>(
      // MATERIALIZED, because in a single WHERE the planner may call pg_terminate_backend before it has compared the pid.
      `WITH others AS MATERIALIZED (
         SELECT pid FROM pg_stat_activity WHERE backend_type = 'client backend' AND ${IS_OTHER_BACKEND})
       SELECT pid, pg_terminate_backend(pid) FROM others`,
      [pool.processIds()],
    );
    const pids = ended.map((row) => row.pid);
    const areGone = async (): Promise<boolean> => (await countLiving(session, pids)) === 0;
    if (await pollUntil(pool.clock, areGone, { limitMs: TERMINATE_LIMIT_MS, pauseMs: POLL_MS })) return;
    throw new Fault('BUSY', 'Some clients of PostgreSQL did not end within 10 s of being told to.');
  });
}

async function countLiving(session: Session, pids: readonly number[]): Promise<number> {
  const [row] = await session.query<{ count: number }>(
    'SELECT count(*)::int AS count FROM pg_stat_activity WHERE pid = ANY ($1::int[])',
    [pids],
  );
  return row?.count ?? 0;
}

async function writeDelays(session: Session, saved: SavedDelays): Promise<void> {
  for (const name of DELAY_SETTINGS) {
    const value = saved[name];
    await session.query(
      value === undefined ? `ALTER SYSTEM RESET ${name}` : `ALTER SYSTEM SET ${name} = ${pg.escapeLiteral(value)}`,
    );
  }
}

async function readDelays(session: Session): Promise<SavedDelays> {
  const rows = await session.query<{ name: string; setting: string }>(
    `SELECT name, setting FROM pg_file_settings
      WHERE name = ANY ($1::text[]) AND sourcefile LIKE '%/postgresql.auto.conf'`,
    [DELAY_SETTINGS],
  );
  return Object.fromEntries(rows.map((row) => [row.name, row.setting]));
}

async function readSaved(session: Session): Promise<SavedDelays | null> {
  const [row] = await session.query<{ text: string | null }>(
    `SELECT pg_read_file('${SAVED_FILE}', 0, 10000, true) AS text`,
  );
  // Equivalent mutant (ConditionalExpression 2): JSON.parse makes null of null.
  return row?.text == null ? null : (JSON.parse(row.text) as SavedDelays);
}
