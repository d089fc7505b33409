/** Writes to a disk of PostgreSQL as a commit does: in place, and synced (docs/verdict.md#a-disk-that-hangs). */
import type { DatabaseDisk, DiskAnswer } from '@proxpanel/cluster/ports/readiness-ports';
import type { Connections } from '../connections/connection.ts';
import { killOneBackend } from '../fencing/fence.ts';
import { succeedsOnServer } from './server-files.ts';

const FILES: Readonly<Record<DatabaseDisk, string>> = { data: 'proxpanel.probe', wal: 'pg_wal/proxpanel.probe' };

/** After an error, ext4 may refuse writes while its mount still says `rw`. So only a write can tell. */
function isReadOnlyCommand(disk: DatabaseDisk): string {
  return `( export LC_ALL=C; echo 1<>${FILES[disk]} && sync -d ${FILES[disk]} ) 2>&1 | grep -qi 'read-only file system'`;
}

/** Resolves when the disk has answered, also with an error: other checks report a full disk. */
export async function probeDisk({ diskProbe }: Connections, disk: DatabaseDisk): Promise<DiskAnswer> {
  const isFine = await diskProbe.session((session) => succeedsOnServer(session, `! ${isReadOnlyCommand(disk)}`));
  return isFine ? 'answered' : 'read_only';
}

/**
 * Makes PostgreSQL crash, if a disk is still read-only and its next start would be in recovery. Uses the probe's session, because
 * no new one can begin there.
 *
 * @throws Fault HOST_FAULT if either is not so.
 */
export function crashIfReadOnly({ diskProbe }: Connections): Promise<void> {
  const isReadOnly = `{ ${isReadOnlyCommand('data')} || ${isReadOnlyCommand('wal')}; }`;
  return killOneBackend(diskProbe, `${isReadOnly} && [ -f standby.signal ]`);
}
