import type { DatabaseFiles } from '@proxpanel/cluster/ports/database-files';
import type { DatabasePool } from './pool.ts';
import { onlyRow } from './session.ts';

// pg_basebackup does not keep the times of files, and PostgreSQL never writes PG_VERSION again.
// A backend runs the postmaster's program, which is the first file in its memory map.
const INSPECT_SQL = `
  SELECT date_part('epoch', (pg_stat_file('PG_VERSION')).modification) AS created_s,
         date_part('epoch', max(checksum_last_failure)) AS failed_s, sum(checksum_failures)::text AS failures,
         (SELECT min(format('pg_wal/%s has only %s bytes', name, size)) FROM pg_ls_waldir()
           WHERE pg_is_in_recovery() AND name ~ '^[0-9A-F]{24}$'
             AND size < pg_size_bytes(current_setting('wal_segment_size'))) AS short_wal,
         position('/postgres (deleted)' IN pg_read_binary_file('/proc/self/maps', 0, 4096, true)) > 0 AS is_replaced
    FROM pg_stat_database`;

interface Row {
  readonly created_s: number;
  readonly failed_s: number | null;
  readonly short_wal: string | null;
  readonly is_replaced: boolean | null;
  readonly failures: string | null;
}

const instantOf = (seconds: number): string => new Date(seconds * 1_000).toISOString();

/** See `DatabaseFilesPort`. Needs a superuser. */
export async function inspectFiles(pool: DatabasePool): Promise<DatabaseFiles> {
  const row = onlyRow(await pool.query<Row>(INSPECT_SQL, [], { name: 'inspect_files' }));
  const message = `checksum_failures = ${String(row.failures)}`;
  return {
    createdAt: instantOf(row.created_s),
    shortWalFile:
      row.short_wal === null ? undefined : { at: instantOf(pool.clock.nowMs() / 1_000), message: row.short_wal },
    isProgramReplaced: row.is_replaced === true,
    checksumFailure: row.failed_s === null ? null : { at: instantOf(row.failed_s), message },
  };
}
