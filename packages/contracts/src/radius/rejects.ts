/** The sign-ins that RADIUS has refused, from the servers' reject logs (docs/radius.md#the-reject-log). */
import { z } from 'zod';
import { timestampSchema } from '../primitives.ts';
import { radiusStatusSchema } from './status.ts';

export const MAX_REJECTS = 20;
/** RADIUS carries no longer name. */
export const MAX_RADIUS_NAME_LENGTH = 253;

const reasonSchema = z.enum([
  'unusable_name',
  'router_login',
  'expired',
  'inactive',
  'unknown_name',
  'no_password_stored',
  'eap',
  'no_password_sent',
  'wrong_password',
  'other',
]);
export type RejectReason = z.infer<typeof reasonSchema>;

const rejectSchema = z.object({
  at: timestampSchema,
  /** A newer member may know more reasons. */
  reason: reasonSchema.catch('other'),
  /** As the modem sent it. */
  username: z.string(),
  /** How the password was checked, such as PAP. null: the reason is not `wrong_password`. */
  method: z.string().nullable(),
  router_address: z.string(),
  /** null: the router has sent none. */
  nas_identifier: z.string().nullable(),
  /** Usually the modem's MAC address. */
  calling_station_id: z.string().nullable(),
});
export type Reject = z.infer<typeof rejectSchema>;

/**
 * Only `read` says that the server has no further recent lines.
 * - `unreadable`: its panel cannot read a file of the log.
 * - `not_set_up`: it does not run the panel's FreeRADIUS configuration, so it has no log.
 * - `outdated`: its panel is too old to search the log.
 */
const logStateSchema = z.enum(['read', 'unreadable', 'not_set_up', 'outdated', 'no_answer']);
export type RejectLogState = z.infer<typeof logStateSchema>;

export const rejectSearchSchema = z
  .object({
    username: z.string().max(MAX_RADIUS_NAME_LENGTH),
    /** False: also finds the name in another letter case, or with spaces around it. */
    is_exact: z.boolean(),
    since: timestampSchema.nullable(),
  })
  .strict();
export type RejectSearch = z.infer<typeof rejectSearchSchema>;

/** What one server has found, newest first. */
export const foundRejectsSchema = z.object({
  state: logStateSchema.catch('unreadable'),
  rejects: z.array(rejectSchema).max(MAX_REJECTS),
});
export type FoundRejects = z.infer<typeof foundRejectsSchema>;

const serverSchema = radiusStatusSchema.pick({ node_id: true, name: true });

export const subscriberRejectsSchema = z.object({
  /** The newest of all servers, newest first. */
  rejects: z.array(rejectSchema.extend({ server: serverSchema })),
  servers: z.array(serverSchema.extend({ state: logStateSchema })),
});
export type SubscriberRejects = z.infer<typeof subscriberRejectsSchema>;
