/** What only a server itself can see of its replication. It tells the other members, so that every page can show it. */
import { z } from 'zod';
import { connectionSteps } from '../health/connection-step.ts';

/** A replication slot that the cluster has not made, for example the slot of a backup tool (docs/backup.md#slots-of-other-programs). */
export const foreignSlotSchema = z.object({
  /** PostgreSQL allows only these characters. The name becomes part of a command for root (docs/safety.md#root). */
  name: z.string().regex(/^[a-z0-9_]{1,63}$/),
  is_logical: z.boolean(),
  /** A program reads from it now. */
  active: z.boolean(),
  kept_bytes: z.number().nonnegative(),
  /** The time until its WAL fills the disk. null: it does not fill the disk, or that is not known. */
  full_in_ms: z.number().nonnegative().nullable(),
});
export type ForeignSlot = z.infer<typeof foreignSlotSchema>;

export const RECEIVER_MESSAGE_LENGTH = 600;

/** Why the PostgreSQL of a secondary gets no WAL from a main that works (docs/troubleshooting.md#why-no-wal-arrives). */
export const receiverErrorSchema = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('no_connection'),
    /** PostgreSQL's own words. */
    message: z.string().max(RECEIVER_MESSAGE_LENGTH),
    /** PostgreSQL was started with the variable PGPASSWORD, which it prefers to its password file. */
    has_pgpassword: z.boolean(),
    /** The step that fails. `login`: all before it work. Missing: an older panel. */
    step: z
      .enum([...connectionSteps, 'login'])
      .optional()
      .catch(undefined),
  }),
  z.object({ kind: z.enum(['slot_missing', 'slot_lost']) }),
]);
export type ReceiverError = z.infer<typeof receiverErrorSchema>;

/** A setting that a primary ignores, and that `standby.signal` activates (docs/safety.md#recovery-settings). */
export const recoverySettingSchema = z.object({
  name: z.string().regex(/^[a-z_]{1,63}$/),
  /** `breaks`: the server cannot start, follow or be promoted. `runs`: a command on which its start depends. */
  effect: z.enum(['breaks', 'broken_command', 'runs']),
  /** The file and line, or PostgreSQL's own word for another source. null: it was removed, but is still active. */
  source: z.string().max(2_000).nullable(),
});
export type RecoverySetting = z.infer<typeof recoverySettingSchema>;

/** A field is missing if an older panel does not say it, or if it is not known now. */
export const ownReplicationSchema = z.object({
  // These facts only help the page. So a value that this version does not know must not make a reply invalid.
  foreign_slots: z.array(foreignSlotSchema).optional().catch(undefined),
  receiver_error: receiverErrorSchema.optional().catch(undefined),
  recovery_settings: z.array(recoverySettingSchema).optional().catch(undefined),
});
export type OwnReplication = z.infer<typeof ownReplicationSchema>;
