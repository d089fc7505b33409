/** Reads what the doctor has to know of PostgreSQL, and what earlier joins have left beside it. Works in recovery, too. */
import type { DatabaseFacts, OldData } from '@proxpanel/cluster/ports/diagnostics-ports';
import { Fault } from '@proxpanel/contracts/fault';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { databaseDiskUsage } from './disk-usage.ts';
import { runOnServer } from './server-files.ts';
import { readForeignOrders } from './collation.ts';

/** Large directories take long to measure and to delete. */
const OLD_DATA_TIMEOUT_MS = 600_000;

/**
 * The data that a join has moved aside: beside the data directory, or inside, where it is a mount point. The shell starts in
 * the data directory. The names are patterns of ours, and no text from outside is in them.
 */
const EACH_OLD = `
for old in "$PWD".before-join-* "$PWD".before-rejoin-* "$PWD".replica-* .before-join-* .before-rejoin-* .replica-*; do
  [ -d "$old" ] || continue`;
/** The script of a join writes its phase into this file. It needs the old data until it has ended. */
const PHASE = `phase=$(cat .join-state "$PWD.join-state" 2>/dev/null | sed -n 's/^phase=//p')`;
const MEASURE = `{ ${PHASE}; echo "phase=$phase"; ${EACH_OLD}; du -sk "$old"; done; } > proxpanel.du`;
const DELETE = `${PHASE}; case $phase in '' | finished | restored) ;; *) exit 1 ;; esac; ${EACH_OLD}; rm -rf "$old" || exit 1; done`;

export async function readDatabaseFacts(pool: DatabasePool): Promise<DatabaseFacts> {
  const [disks, oldData] = await Promise.all([
    databaseDiskUsage(pool).catch(nullForFault),
    listOldData(pool).catch(nullForFault),
  ]);
  return pool.session(async (session) => {
    const { in_recovery: inRecovery, has_checksums: hasChecksums } = onlyRow(
      await session.query<{ in_recovery: boolean; has_checksums: boolean }>(
        "SELECT pg_is_in_recovery() AS in_recovery, current_setting('data_checksums') = 'on' AS has_checksums",
      ),
    );
    return {
      inRecovery,
      hasChecksums,
      dataDisk: disks?.data ?? null,
      walDisk: disks?.wal ?? null,
      slots: await readSlots(session),
      hbaErrors: await readHbaErrors(session),
      foreignCollations: await readForeignOrders(session),
      oldData: oldData?.found ?? null,
    };
  });
}

async function readSlots(session: Session): Promise<DatabaseFacts['slots']> {
  const rows = await session.query<{ name: string; active: boolean; lost: boolean; kept: number | null }>(`
    SELECT slot_name AS name, active, coalesce(wal_status = 'lost', false) AS lost,
      pg_wal_lsn_diff(CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END,
        restart_lsn)::bigint AS kept
    FROM pg_replication_slots`);
  return rows.map(({ name, active, lost, kept }) => ({ name, active, lost, keptBytes: Math.max(0, kept ?? 0) }));
}

async function readHbaErrors(session: Session): Promise<string[]> {
  const rows = await session.query<{ line: number; error: string }>(
    'SELECT line_number AS line, error FROM pg_hba_file_rules WHERE error IS NOT NULL',
  );
  return rows.map(({ line, error }) => `line ${String(line)}: ${error}`);
}

/** Measures what earlier joins have kept. `isNeeded`: a join or a rejoin has not ended, and may bring the data back. */
export async function listOldData(pool: DatabasePool): Promise<{ found: OldData[]; isNeeded: boolean }> {
  return pool.session(
    async (session) => {
      await runOnServer(session, MEASURE);
      const [row] = await session.query<{ text: string }>("SELECT pg_read_file('proxpanel.du') AS text");
      await runOnServer(session, 'rm -f proxpanel.du');
      const text = row?.text ?? '';
      const found = [...text.matchAll(/^(\d+)\t(.+)$/gm)].map(([, size, path = '']) => ({
        path,
        bytes: Number(size) * 1_024,
      }));
      return { found, isNeeded: !/^phase=(finished|restored)?$/m.test(text) };
    },
    { timeoutMs: OLD_DATA_TIMEOUT_MS },
  );
}

/** Throws HOST_FAULT if a join needs the data, and leaves them. */
export async function deleteOldData(pool: DatabasePool): Promise<void> {
  await pool.session((session) => runOnServer(session, DELETE), { timeoutMs: OLD_DATA_TIMEOUT_MS });
}

function nullForFault(error: unknown): null {
  if (!(error instanceof Fault)) throw error;
  return null;
}
