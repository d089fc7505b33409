/** Subscribers: PPPoE accounts. Their passwords can be set, but no reply contains them. */
import { z } from 'zod';
import {
  bomSchema,
  cursorSchema,
  flagSchema,
  localTimesSchema,
  matchesSchema,
  pageLimitSchema,
} from '../api/paging.ts';
import { fixedIpSchema } from './fixed-ip.ts';
import { idSchema, noteSchema, rowVersionSchema, textSchema } from './primitives.ts';
import { timestampSchema } from '../primitives.ts';
import { typedTimeSchema } from './typed-time.ts';
import { subscriberNameSchema } from '../values/name.ts';
import { normalizeTyped } from '../values/text.ts';

export const subscriberSchema = z.object({
  id: z.int(),
  username: z.string(),
  /** Whether a password is stored. The password itself is never sent. */
  has_password: z.boolean(),
  service_id: z.int().nullable(),
  service_name: z.string().nullable(),
  reseller_id: z.int().nullable(),
  reseller_name: z.string().nullable(),
  expires_at: timestampSchema.nullable(),
  is_active: z.boolean(),
  /** True if the subscriber has an open session, according to RADIUS accounting. */
  is_online: z.boolean(),
  /** null: the address comes from the service's pool. An older server does not send the field. */
  fixed_ip: z.string().nullable().optional(),
  note: z.string(),
  created_at: timestampSchema,
  updated_at: timestampSchema,
  /** Increases with each change. A change must contain the version that the caller read (else ROW_CHANGED). */
  row_version: rowVersionSchema,
});
export type Subscriber = z.infer<typeof subscriberSchema>;

/** RADIUS needs the password itself, so it is stored encrypted, not hashed. RADIUS cannot send longer passwords. */
export const subscriberPasswordSchema = z
  .string()
  .min(1, 'The password is empty.')
  .max(128, 'The password may have at most 128 characters.')
  .regex(/^[\x20-\x7e]+$/, 'The password may hold only printable ASCII characters: routers send no others alike.');

const fields = {
  service_id: idSchema.nullable().optional(),
  /** Only admins may set it. New subscribers of a reseller always belong to that reseller. */
  reseller_id: idSchema.nullable().optional(),
  /** If this is missing and the service is valid for a limited time, this time begins now. */
  expires_at: typedTimeSchema.nullable().optional(),
  is_active: z.boolean().optional(),
  /** Only admins may set it. No two subscribers have the same one. */
  fixed_ip: fixedIpSchema.nullable().optional(),
};

export const createSubscriberBodySchema = z
  .object({
    username: subscriberNameSchema,
    password: subscriberPasswordSchema.optional(),
    ...fields,
    note: noteSchema,
  })
  .strict();
export type CreateSubscriberBody = z.infer<typeof createSubscriberBodySchema>;

/** Changes only the fields that the body contains. */
export const changeSubscriberBodySchema = z
  .object({
    row_version: rowVersionSchema,
    username: subscriberNameSchema.optional(),
    password: subscriberPasswordSchema.optional(),
    ...fields,
    note: textSchema('The note', 1_000).optional(),
  })
  .strict();
export type ChangeSubscriberBody = z.infer<typeof changeSubscriberBodySchema>;

export const subscriberStateSchema = z.enum(['active', 'inactive', 'expired', 'expiring', 'online']);
export const subscriberSortSchema = z.enum(['newest', 'username', 'expires_at']);

const filters = {
  search: textSchema('The search', 64).overwrite(normalizeTyped).default(''),
  with_note: flagSchema.optional().describe('`search` also finds subscribers by their note.'),
  /** `expiring`: the account expires within the next 7 days. */
  state: subscriberStateSchema.optional(),
  service_id: z.coerce.number().pipe(idSchema).optional(),
  reseller_id: z.coerce.number().pipe(idSchema).optional(),
};

export const subscriberFiltersSchema = z.object(filters);

export const listSubscribersQuerySchema = z.object({
  ...filters,
  sort: subscriberSortSchema.default('newest'),
  descending: flagSchema.default(false),
  cursor: cursorSchema.optional(),
  limit: pageLimitSchema,
});
export type ListSubscribersQuery = z.infer<typeof listSubscribersQuerySchema>;

export const exportSubscribersQuerySchema = z.object({
  ...filters,
  /** Adds a last column. Not the default, because readers such as COPY refuse a column that they do not expect. */
  with_fixed_ip: flagSchema.optional(),
  with_exported_at: flagSchema
    .optional()
    .describe('Add the column `exported_at`, with which an import keeps later changes.'),
  local_times: localTimesSchema,
  bom: bomSchema,
});
export type SubscriberFilters = z.infer<typeof exportSubscribersQuerySchema>;

export const subscriberListReplySchema = z.object({
  subscribers: z.array(subscriberSchema),
  next: z.string().nullable(),
  matches: matchesSchema,
});
export type SubscriberListReply = z.infer<typeof subscriberListReplySchema>;

/** To renew, change the subscriber with this `expires_at` and its `row_version`. A repeat then cannot renew twice. */
export const renewalReplySchema = z.object({
  subscriber: subscriberSchema,
  /** null: the service is valid without end. */
  expires_at: timestampSchema.nullable(),
});
export type Renewal = z.infer<typeof renewalReplySchema>;

/** Body of a deletion: the version that the caller read. */
export const rowVersionBodySchema = z.object({ row_version: rowVersionSchema }).strict();
