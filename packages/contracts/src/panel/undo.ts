/** Transactions that have changed many subscribers, and how one is undone (docs/mass-changes.md#undo). */
import { z } from 'zod';
import { timestampSchema } from '../primitives.ts';

/** A day less than the change journal's period, so that no part of an offered change has been pruned. */
export const UNDO_DAYS = 29;
export const MAX_LISTED_LEFT = 1_000;
/** Recovery's SQL file leaves no audit entry, so it marks its journal entries with this request key. */
export const RECOVERY_FILE_KEY = 'recovery';

export const massChangeSchema = z.object({
  /** The id of one of its journal entries. */
  id: z.uuid(),
  at: timestampSchema,
  /** `sql`: no entry of the audit log belongs to it. `undelete`: `proxpanel-backup undelete`. */
  kind: z.enum(['import', 'bulk', 'undo', 'undelete', 'sql']),
  /** null: unknown. */
  actor: z.string().nullable(),
  created: z.int(),
  updated: z.int(),
  deleted: z.int(),
  /** The changed columns of the updated subscribers, such as `expires_at`, `service_id` and `password`. */
  fields: z.array(z.string()),
  /** When it was last undone. null: never, or that undo was undone. */
  undone_at: timestampSchema.nullable(),
});
export type MassChange = z.infer<typeof massChangeSchema>;

export const massChangeListReplySchema = z.object({
  rows: z.array(massChangeSchema),
  next: z.string().nullable(),
  /** false: the change journal may have missed changes, so none is offered. */
  has_journal: z.boolean(),
});
export type MassChangeList = z.infer<typeof massChangeListReplySchema>;

export const undoBodySchema = z
  .object({
    preview: z.boolean().optional().describe('Report what would happen, but save nothing.'),
    add_renewals: z
      .boolean()
      .default(true)
      .describe('Give those who have renewed since their old expiry plus these renewals. false: leave them.'),
  })
  .strict();
export type UndoBody = z.infer<typeof undoBodySchema>;

export const LEFT_REASONS = [
  /** Somebody has changed the field since. Without fields: the subscriber that the change created or deleted. */
  'changed_since',
  /** Only with `add_renewals: false`. */
  'renewed_since',
  /** The old expiry is earlier, and the subscriber has paid an invoice since. */
  'paid_since',
  'deleted_since',
  /** The change created it, and it has an invoice, a session, traffic or a router login. */
  'in_use',
  /** The journal says only that the secret was changed. */
  'secret_unknown',
  /** This server's key does not open the old password. */
  'password_unreadable',
  'id_taken',
  'name_taken',
  'address_taken',
  'service_gone',
  'reseller_gone',
] as const;
export type LeftReason = (typeof LEFT_REASONS)[number];

const subscriber = { id: z.int(), username: z.string() };

const leftSchema = z.object({
  ...subscriber,
  reason: z.enum(LEFT_REASONS),
  /** The fields that keep their values. Empty: the subscriber is not removed, or not brought back. */
  fields: z.array(z.string()),
});
export type LeftRow = z.infer<typeof leftSchema>;

const renewalSchema = z.object({
  ...subscriber,
  renewals: z.int(),
  /** Before the change. null: never. */
  old_expires_at: timestampSchema.nullable(),
  expires_at: timestampSchema,
  /** The old expiry plus the renewals. */
  new_expires_at: timestampSchema.nullable(),
});
export type RenewalOffer = z.infer<typeof renewalSchema>;

const exampleSchema = z.object({
  ...subscriber,
  act: z.enum(['reverted', 'restored', 'removed']),
  /** Maps each reverted field to `[now, after the undo]`, as the audit log does. `password` has only the word `changed`. */
  changes: z.record(z.string(), z.unknown()),
});
export type UndoExample = z.infer<typeof exampleSchema>;

export const undoReplySchema = z.object({
  counts: z.object({
    /** Subscribers who get at least one old value back. */
    reverted: z.int(),
    /** Deleted subscribers who come back. */
    restored: z.int(),
    /** Subscribers whom the change created, and the undo deletes. */
    removed: z.int(),
    /** They are as before the change already. */
    unchanged: z.int(),
    /** Subscribers of whom something stays as it is. They may also be among `reverted`. */
    left: z.int(),
    /** Those who can get their old expiry plus their renewals. `add_renewals` puts them among `reverted` or `left`. */
    renewed: z.int(),
  }),
  /** The first 1 000. A subscriber has one row for each reason. */
  left: z.array(leftSchema),
  /** The first 100. */
  renewals: z.array(renewalSchema),
  /** The first five of each act. */
  examples: z.array(exampleSchema),
});
export type UndoReply = z.infer<typeof undoReplySchema>;
