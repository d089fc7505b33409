/** Whether `proxpanel-backup` is scheduled on this server (docs/backup.md#every-night). Neither a join nor a restore copies it. */
import { lstat, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { BackupSchedule } from '@proxpanel/contracts/cluster/backup';

/** As long as a backup may take to become overdue. */
const MAX_PAUSE_MS = 30 * 3_600_000;
/** Where systemd links the enabled timers, and where compose.yaml mounts that directory of the host. */
const TIMER_DIRECTORIES = ['/etc/systemd/system/timers.target.wants', '/etc/proxpanel-timers'];

/** Never throws: what cannot be read counts as no schedule. */
export async function readBackupSchedule(
  stateDir: string,
  nowMs: number,
  timerDirectories: readonly string[] = TIMER_DIRECTORIES,
): Promise<BackupSchedule> {
  // In the container the link leads nowhere, so it is not followed.
  const timers = await Promise.allSettled(timerDirectories.map((path) => lstat(join(path, 'proxpanel-backup.timer'))));
  const note = await readNote(join(stateDir, 'backup-schedule'));
  if (timers.some(({ status }) => status === 'fulfilled')) return note?.word === 'local' ? 'local' : 'timer';
  // Each `run` renews the file. So a scheduler that never calls does not count.
  return note?.word === 'own' && nowMs - note.writtenMs <= MAX_PAUSE_MS ? 'own' : 'none';
}

/** `proxpanel-backup` writes this file (packaging/backup/schedule.sh). */
async function readNote(path: string): Promise<{ word: string; writtenMs: number } | null> {
  try {
    const [text, { mtimeMs }] = await Promise.all([readFile(path, 'utf8'), stat(path)]);
    return { word: text.trim(), writtenMs: mtimeMs };
  } catch {
    return null;
  }
}
