/** What each server measures of its own FreeRADIUS (docs/radius.md#monitoring). */
import { z } from 'zod';
import { nodeIdSchema, portSchema, sentenceSchema, timestampSchema } from '../primitives.ts';

/** Keeps a report below the size limit of a reply between members. */
export const MAX_HEARD_ROUTERS = 5_000;

/**
 * - `no_database`: FreeRADIUS runs, but cannot read its database, so routers get no answer.
 * - `silent`: the probe got no valid answer.
 * - `off`: it was turned off, as on a removed server.
 * - `unknown`: not measured, or the member's panel is older or does not answer.
 */
const radiusStateSchema = z.enum(['answering', 'no_database', 'silent', 'off', 'not_set_up', 'unknown']);
export type RadiusState = z.infer<typeof radiusStateSchema>;

const spoolSchema = z.object({
  bytes: z.number().nonnegative(),
  /** How long the oldest record has waited, at most. 0: the spool is empty. */
  age_ms: z.number().nonnegative(),
  /** Records that PostgreSQL has refused because of their data. */
  set_aside_records: z.int().nonnegative(),
});
export type Spool = z.infer<typeof spoolSchema>;

const blockingLockSchema = z.object({
  table: z.string(),
  /** Who holds the lock, or waits for it. null: not known here, as on a secondary, whose locks come from main. */
  session: z.object({ pid: z.int(), user: z.string(), application: z.string() }).nullable(),
});
export type BlockingLock = z.infer<typeof blockingLockSchema>;

const radiusFactsSchema = z.object({
  /** A newer member may know more states. */
  state: radiusStateSchema.catch('unknown'),
  /** null: not set up, or never reported. */
  ports: z.object({ authentication: portSchema, accounting: portSchema }).nullable(),
  /** null: not set up, or not known now. */
  spool: spoolSchema.nullable(),
  /** Why FreeRADIUS still has an earlier configuration. Missing: it is current. */
  configuration_problem: z.string().optional(),
  /** An exclusive lock on a table that sign-ins read. Looked for only while the probe fails. */
  blocking_lock: blockingLockSchema.optional(),
});

export const radiusReportSchema = radiusFactsSchema.extend({
  /** The source address of each router's requests, and the time of the last one to within a minute. Newest first. */
  heard_routers: z.array(z.object({ address: z.union([z.ipv4(), z.ipv6()]), at: timestampSchema })),
});
export type RadiusReport = z.infer<typeof radiusReportSchema>;

/** One server in the status. The sentence describes `state`. */
export const radiusStatusSchema = radiusFactsSchema.extend({
  ...sentenceSchema.shape,
  /** null: a standalone server. */
  node_id: nodeIdSchema.nullable(),
  /** The display name, or the address of a standalone server. */
  name: z.string(),
  is_self: z.boolean(),
  is_spool_late: z.boolean(),
});
export type RadiusStatus = z.infer<typeof radiusStatusSchema>;
