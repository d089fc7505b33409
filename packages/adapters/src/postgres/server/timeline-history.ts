/**
 * Reads the history of this server's data: its earlier timelines, and the LSN at which each of them ended. PostgreSQL keeps
 * this history in the history file of the newest timeline.
 */
import type { TimelineHistory } from '@proxpanel/cluster/ports/postgres-ports';
import { Fault } from '@proxpanel/contracts/fault';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow } from '../connections/session.ts';

/** A line of the history file has about 50 bytes, so this is enough for 20 000 promotions. */
const FILE_LIMIT_BYTES = 1_000_000;

/** The timeline that PostgreSQL writes to. This query fails in recovery. */
const PRESENT = 'SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8) AS name';
/** The newest timeline in the names of the local WAL files. A standby's control file may not contain this timeline yet. */
const NEWEST = "SELECT max(left(name, 8)) AS name FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$'";

/**
 * Returns the timeline that PostgreSQL writes to, or in recovery the newest timeline of its local WAL. `forks` is null when
 * there is no history file: the first timeline has none, and somebody may have removed a later one.
 *
 * @throws Fault INTERNAL for a file that cannot be understood.
 */
export async function readTimelineHistory(pool: DatabasePool, inRecovery = false): Promise<TimelineHistory> {
  const rows = await pool.query<{ timeline: number; history: string | null }>(
    `SELECT ('x' || name)::bit(32)::int AS timeline,
            pg_read_file('pg_wal/' || name || '.history', 0, ${String(FILE_LIMIT_BYTES)}, true) AS history
       FROM (${inRecovery ? NEWEST : PRESENT}) AS file`,
  );
  const { timeline, history } = onlyRow(rows);
  if (history === null) return { timeline, forks: null };
  // Lines of `<timeline>\t<LSN where it was left>\t<reason>`, oldest first.
  const lines = [...history.matchAll(/^([0-9]+)\s+([0-9A-F]{1,8}\/[0-9A-F]{1,8})\b/gim)];
  const forks = lines.map(([, number, lsn = '']) => ({ timeline: Number(number), left_at_lsn: lsn }));
  if (forks.length === 0) {
    throw new Fault('INTERNAL', `The history of timeline ${String(timeline)} does not say where it began.`);
  }
  return { timeline, forks };
}
