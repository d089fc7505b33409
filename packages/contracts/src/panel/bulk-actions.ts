/** One action on many subscribers (docs/mass-changes.md#bulk-actions). */
import { z } from 'zod';
import { idSchema, MAX_ID } from './primitives.ts';
import { subscriberSchema } from './subscribers.ts';

export const MAX_BULK_IDS = 100_000;
export const MAX_BULK_DAYS = 3_650;
/** Room for the most ids, each on an indented line of its own. */
export const BULK_BODY_LIMITS = { bytes: 2 * 1024 * 1024, values: MAX_BULK_IDS + 1_000 } as const;
export const TOO_MANY_FOR_BULK = 'A bulk action takes at most 100 000 subscribers. Choose fewer.';

const NO_ID = { error: 'No row has such a number.', abort: true };
/** Without `abort`, the check would describe each of 100 000 wrong ids, and hold the event loop. */
const listedIdSchema = z.number().min(1, NO_ID).max(MAX_ID, NO_ID).int();

const action = <Name extends string, Shape extends z.ZodRawShape>(name: Name, shape: Shape) =>
  z
    .object({
      action: z.literal(name),
      ...shape,
      ids: z.array(listedIdSchema).min(1, 'Choose at least one subscriber.').max(MAX_BULK_IDS, TOO_MANY_FOR_BULK),
      preview: z.boolean().optional().describe('Count and give examples, but save nothing.'),
    })
    .strict();

export const bulkActionBodySchema = z.discriminatedUnion('action', [
  action('add_days', { days: z.int().min(1).max(MAX_BULK_DAYS) }),
  action('renew', {}),
  action('enable', {}),
  action('disable', {}),
  action('set_service', { service_id: idSchema }),
  action('set_reseller', { reseller_id: idSchema.nullable() }),
  action('delete', {}),
]);
export type BulkActionBody = z.infer<typeof bulkActionBodySchema>;

/** Each distinct id of the request is in exactly one count. */
const countsSchema = z.object({
  changed: z.int(),
  /** They have that value already. */
  unchanged: z.int(),
  /** Left alone by `add_days` and `renew`. */
  never_expires: z.int(),
  /** Left alone by `renew`. */
  without_service: z.int(),
  /** There is no such subscriber, or it is another reseller's. */
  missing: z.int(),
});
export type BulkCounts = z.infer<typeof countsSchema>;

const valuesSchema = subscriberSchema.pick({
  service_name: true,
  reseller_name: true,
  expires_at: true,
  is_active: true,
});
/** `after` null: the subscriber would be deleted. */
const exampleSchema = z.object({
  id: z.int(),
  username: z.string(),
  before: valuesSchema,
  after: valuesSchema.nullable(),
});
export type BulkExample = z.infer<typeof exampleSchema>;

export const bulkActionReplySchema = z.object({
  counts: countsSchema,
  /** Only in a preview: the first ten that would change. */
  examples: z.array(exampleSchema).optional(),
});
export type BulkActionReply = z.infer<typeof bulkActionReplySchema>;

export const subscriberIdsReplySchema = z.object({ ids: z.array(z.int()) });

export const massProgressReplySchema = z.object({
  /** The caller's bulk action or undo, or its preview, in subscribers. null: none is running. */
  running: z.object({ done: z.int(), total: z.int() }).nullable(),
});
export type MassProgress = NonNullable<z.infer<typeof massProgressReplySchema>['running']>;
