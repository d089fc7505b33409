/** Backups of the database that other tools have made, such as pg_dump or pgBackRest (docs/backup.md). */
import { z } from 'zod';
import { textSchema } from './panel-primitives.ts';
import { timestampSchema } from './primitives.ts';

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
