/** `proxpanel-cluster backup-done` and `backup-failed`: a script reports how its backup went (docs/backup.md). */
import { hostname } from 'node:os';
import { MAX_BACKUP_REASON_LENGTH } from '@proxpanel/contracts/cluster/backup';
import { Fault } from '@proxpanel/contracts/fault';
import type { OpenPanel } from './panel.ts';

export interface BackupDoneOptions {
  readonly tool: string;
  readonly size?: string;
  readonly server?: string;
  readonly verified?: boolean;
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
  if (options.verified === true) await panel.api.call('nightlyBackup', { body: { state: 'verified', server } });
}

export interface BackupFailedOptions {
  readonly server?: string;
  readonly clear?: boolean;
}

export async function runBackupFailed(
  panel: OpenPanel,
  cause: string | undefined,
  options: BackupFailedOptions,
): Promise<void> {
  const { server = hostname(), clear = false } = options;
  if (clear === (cause !== undefined)) throw new Fault('INVALID_REQUEST', 'Give either a reason or --clear.');
  const reason = asReason(cause ?? '');
  await panel.api.call('nightlyBackup', { body: { state: clear ? 'off' : 'failed', server, reason } });
}

/** A program's error output may be long and have several lines. It must still raise the warning. */
export function asReason(cause: string): string {
  return cause
    .replace(/[\s\p{C}]+/gu, ' ')
    .slice(0, MAX_BACKUP_REASON_LENGTH)
    .toWellFormed();
}
