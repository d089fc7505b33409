/** `proxpanel-cluster backup-done`: a tool's script says that it has made a backup (docs/backup.md). */
import { hostname } from 'node:os';
import { Fault } from '@proxpanel/contracts/fault';
import type { OpenPanel } from './panel.ts';

export interface BackupDoneOptions {
  readonly tool: string;
  readonly size?: string;
  readonly server?: string;
}

/** Faults: INVALID_REQUEST for a size that is no number, and the fault of a panel that refuses. */
export async function runBackupDone(panel: OpenPanel, options: BackupDoneOptions): Promise<void> {
  const { tool, size, server = hostname() } = options;
  if (size !== undefined && !/^\d{1,15}$/.test(size)) {
    throw new Fault('INVALID_REQUEST', `--size is a number of bytes, not "${size}".`);
  }
  await panel.api.call('backupDone', {
    body: { tool, server, size_bytes: size === undefined ? null : Number(size) },
  });
}
