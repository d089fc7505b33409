/** What the cluster is told about backups of its database (docs/backup.md). */
import { z } from 'zod';
import { textSchema } from '../panel/primitives.ts';
import { timestampSchema } from '../primitives.ts';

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

/** What starts `proxpanel-backup run` on one server: its systemd timer, the admin's own scheduler, or nothing. */
export type BackupSchedule = 'timer' | 'own' | 'none';

export const MAX_BACKUP_REASON_LENGTH = 500;

const nightlyFields = {
  /** `verified`: it was restored and checked. `off`: no further one is expected. */
  state: z.enum(['verified', 'failed', 'off']),
  server: fields.server,
  reason: textSchema('The reason', MAX_BACKUP_REASON_LENGTH).default(''),
};

export const nightlyBackupBodySchema = z.object(nightlyFields).strict();
export type NightlyBackupBody = z.infer<typeof nightlyBackupBodySchema>;

/** The last result of the nightly backup, with the time of the last one that was verified. Stored as an event too. */
export const nightlyBackupSchema = z.object({ ...nightlyFields, verified_at: timestampSchema.nullable() });
export type NightlyBackup = z.infer<typeof nightlyBackupSchema> & { readonly at: string };
