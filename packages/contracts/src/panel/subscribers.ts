/** Subscribers: PPPoE accounts. Their passwords can be set, but no reply contains them. */
import { z } from 'zod';
import { cursorSchema, flagSchema, matchesSchema, pageLimitSchema } from './paging.ts';
import { accountNameSchema, idSchema, noteSchema, rowVersionSchema, textSchema } from './panel-primitives.ts';
import { givenTimeSchema, timestampSchema } from './primitives.ts';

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
  expires_at: givenTimeSchema.nullable().optional(),
  is_active: z.boolean().optional(),
};

export const createSubscriberBodySchema = z
  .object({ username: accountNameSchema, password: subscriberPasswordSchema.optional(), ...fields, note: noteSchema })
  .strict();
export type CreateSubscriberBody = z.infer<typeof createSubscriberBodySchema>;

/** Changes only the fields that the body contains. */
export const changeSubscriberBodySchema = z
  .object({
    row_version: rowVersionSchema,
    username: accountNameSchema.optional(),
    password: subscriberPasswordSchema.optional(),
    ...fields,
    note: textSchema('The note', 1_000).optional(),
  })
  .strict();
export type ChangeSubscriberBody = z.infer<typeof changeSubscriberBodySchema>;

export const subscriberStateSchema = z.enum(['active', 'inactive', 'expired', 'expiring', 'online']);
export const subscriberSortSchema = z.enum(['newest', 'username', 'expires_at']);

const filters = {
  search: textSchema('The search', 64).default(''),
  /** `expiring`: the account expires within the next 7 days. */
  state: subscriberStateSchema.optional(),
  service_id: z.coerce.number().pipe(idSchema).optional(),
  reseller_id: z.coerce.number().pipe(idSchema).optional(),
};

export const listSubscribersQuerySchema = z.object({
  ...filters,
  sort: subscriberSortSchema.default('newest'),
  descending: flagSchema.default(false),
  cursor: cursorSchema.optional(),
  limit: pageLimitSchema,
});
export type ListSubscribersQuery = z.infer<typeof listSubscribersQuerySchema>;

export const exportSubscribersQuerySchema = z.object(filters);
export type SubscriberFilters = z.infer<typeof exportSubscribersQuerySchema>;

export const subscriberListReplySchema = z.object({
  subscribers: z.array(subscriberSchema),
  next: z.string().nullable(),
  matches: matchesSchema,
});
export type SubscriberListReply = z.infer<typeof subscriberListReplySchema>;

/** Body of a deletion: the version that the caller read. */
export const rowVersionBodySchema = z.object({ row_version: rowVersionSchema }).strict();
