/** Finds out whether PostgreSQL's user can still fill a new file. Writes no WAL (docs/safety.md#cannot-save). */
import { MIN_INODES, type FullDisk } from '@proxpanel/cluster/ports/disk-usage';
import type { DatabaseDisk } from '@proxpanel/cluster/ports/readiness-ports';
import { isOutOfRoom } from '../connections/faults.ts';
import type { DatabasePool } from '../connections/pool.ts';
import { onlyRow, type Session } from '../connections/session.ts';
import { succeedsOnServer } from './server-files.ts';

/** PostgreSQL extends a table by at most 512 kB at once. */
const PROBE_BYTES = 1024 * 1024;

/** A parallel query keeps its files in a directory, which `pg_ls_tmpdir` leaves out. */
const TEMPORARY_BYTES_SQL = `
  WITH sets AS MATERIALIZED (
    SELECT 'base/pgsql_tmp/' || name AS path FROM pg_ls_dir('base/pgsql_tmp', true, false) AS name WHERE name LIKE '%fileset')
  SELECT coalesce(sum(size), 0)::bigint AS bytes FROM (
    SELECT size FROM pg_ls_tmpdir() UNION ALL
    SELECT (pg_stat_file(path || '/' || file, true)).size FROM sets, pg_ls_dir(path, true, false) AS file) AS files`;

/**
 * A new file also meets a quota and root's reserve, which `df` does not show. It is deleted before it is
 * filled, so it never stays behind, and need not reach the disk. Fails only for a lack of room.
 */
function fillCommand(directory: string): string {
  const file = `${directory}/proxpanel.room.$$`;
  const fill = `{ rm -f ${file} && head -c ${PROBE_BYTES} /dev/zero; } > ${file}`;
  return `! ( export LC_ALL=C; ${fill} ) 2>&1 | grep -qiE 'no space left|quota exceeded'`;
}

/** One free inode is not enough, and every crash frees a few. Passes if the file system has no fixed number of them. */
function inodesCommand(directory: string): string {
  return `{ set -- $(stat -f -c '%c %d' ${directory}/); [ "\${1:-0}" = 0 ] || [ "$2" -ge ${MIN_INODES} ]; }`;
}

const DIRECTORIES: Readonly<Record<DatabaseDisk, string>> = { data: 'base', wal: 'pg_wal' };

function probeCommand(disk: DatabaseDisk): string {
  return `${inodesCommand(DIRECTORIES[disk])} && ${fillCommand(DIRECTORIES[disk])}`;
}

/** Returns the disk without room, or null. The data come first, so `wal` means a disk of its own. Works in recovery. */
export async function findFullDisk(pool: DatabasePool): Promise<FullDisk | null> {
  try {
    return await pool.session(probe);
  } catch (error) {
    if (isOutOfRoom(error)) return { disk: 'data', temporaryBytes: 0 };
    throw error;
  }
}

async function probe(session: Session): Promise<FullDisk | null> {
  const [data, wal] = [probeCommand('data'), probeCommand('wal')];
  if (await succeedsOnServer(session, `${data} && ${wal}`)) return null;
  if (!(await succeedsOnServer(session, data))) return fullDisk(session, 'data');
  return (await succeedsOnServer(session, wal)) ? null : fullDisk(session, 'wal');
}

async function fullDisk(session: Session, disk: DatabaseDisk): Promise<FullDisk> {
  const lack = (await succeedsOnServer(session, inodesCommand(DIRECTORIES[disk]))) ? {} : { lacksInodes: true };
  if (disk === 'wal') return { disk, temporaryBytes: 0, ...lack };
  return { disk, temporaryBytes: onlyRow(await session.query<{ bytes: number }>(TEMPORARY_BYTES_SQL)).bytes, ...lack };
}
