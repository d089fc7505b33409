/** What the cluster is told about backups of its database (docs/backup.md). */
import { z } from 'zod';
import { textSchema } from '../panel/primitives.ts';
import { nodeIdSchema, timestampSchema } from '../primitives.ts';

const fields = {
  tool: textSchema('The name of the tool', 50).min(1, 'Name the tool that has made the backup.'),
  /** The machine on which the backup was made. */
  server: textSchema('The name of the server', 100).min(1, 'Name the server.'),
  /** null: not known. */
  size_bytes: z.int().nonnegative().nullable(),
};

export const backupDoneBodySchema = z.object(fields).strict();
export type BackupDoneBody = z.infer<typeof backupDoneBodySchema>;

/** The last backup. It is stored as an event, which PostgreSQL replicates. So every server knows it. */
export const backupSchema = z.object({ ...fields, at: timestampSchema });
export type Backup = z.infer<typeof backupSchema>;

/**
 * What starts `proxpanel-backup run` on one server: its systemd timer, the admin's own scheduler, or nothing. `local` is a timer
 * whose directory is the default one, or on the database's disk.
 */
export type BackupSchedule = 'local' | 'timer' | 'own' | 'none';

export const MAX_BACKUP_REASON_LENGTH = 500;

const nightlyFields = {
  /** `verified`: it was restored and checked. `off`: no further one is expected. */
  state: z.enum(['verified', 'failed', 'off']),
  server: fields.server,
  reason: textSchema('The reason', MAX_BACKUP_REASON_LENGTH).default(''),
};

export const nightlyBackupBodySchema = z
  .object({
    ...nightlyFields,
    /** The result is about this secondary's own copy, and leaves main's result as it is. */
    secondary_node_id: nodeIdSchema.optional(),
  })
  .strict();
export type NightlyBackupBody = z.infer<typeof nightlyBackupBodySchema>;

/** The last result of the nightly backup, with the time of the last one that was verified. Stored as an event too. */
export const nightlyBackupSchema = z.object({
  ...nightlyFields,
  verified_at: timestampSchema.nullable(),
  /** With `off`: true if an admin has said so, false if a restore has ended the old servers' backups. Missing: an older panel. */
  is_chosen: z.boolean().optional(),
});
export type NightlyBackup = z.infer<typeof nightlyBackupSchema> & { readonly at: string };

/** The last result that a member has reported as a secondary. */
export type SecondaryBackup = NightlyBackup & { readonly nodeId: number };

/** Returns the admin's own tool, if that and not `proxpanel-backup` has made the last backup. */
export function findOtherTool(last: Backup | null, nightly: NightlyBackup | null, hasOurProgram = true): string | null {
  if (last === null) return null;
  // A restore counts as `off` too, because the old servers' tools are gone.
  if (nightly?.state === 'off') return Date.parse(nightly.at) < Date.parse(last.at) ? last.tool : null;
  // `proxpanel-backup` reports under this name, and always with a test restore.
  return last.tool === 'pg_dump' && nightly?.verified_at != null && hasOurProgram ? null : last.tool;
}
