/** Writes to a disk of PostgreSQL as a commit does: in place, and synced (docs/verdict.md#a-disk-that-hangs). */
import type { DatabaseDisk } from '@proxpanel/cluster/ports/readiness-ports';
import type { Connections } from '../connections/connection.ts';
import { runOnServer } from './server-files.ts';

const FILES: Readonly<Record<DatabaseDisk, string>> = { data: 'proxpanel.probe', wal: 'pg_wal/proxpanel.probe' };

/** Resolves when the disk has answered, also with an error: other checks report a full or read-only disk. */
export function probeDisk({ diskProbe }: Connections, disk: DatabaseDisk): Promise<void> {
  const command = `{ echo 1<>${FILES[disk]} && sync -d ${FILES[disk]}; } 2>/dev/null || true`;
  return diskProbe.session((session) => runOnServer(session, command));
}
