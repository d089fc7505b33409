/** Decides whether a set-up or an update may turn backups on (docs/backup.md#every-night). */
import { findOtherTool, type Backup, type NightlyBackup } from '@proxpanel/contracts/cluster/backup';

export interface BackupChoices {
  /** The declined lines of the set-up list. */
  readonly declined: readonly string[];
  readonly last: Backup | null;
  readonly nightly: NightlyBackup | null;
}

/** Returns what somebody has chosen instead; null if nobody has. */
export function findChoiceAgainstBackups({ declined, last, nightly }: BackupChoices): string | null {
  if (declined.includes('backups')) return 'they are declined in the set-up list';
  const tool = findOtherTool(last, nightly);
  if (tool !== null) return `${tool} makes them`;
  if (nightly?.state !== 'off') return null;
  // 2.2.0 has stored the `off` of a restore like an admin's, but never with the time of a backup. Another tool may have
  // written it too, with `backup-failed --clear`.
  const isChosen = nightly.is_chosen ?? (nightly.verified_at !== null || (last !== null && last.tool !== 'pg_dump'));
  return isChosen ? `they were turned off on ${nightly.server}` : null;
}
