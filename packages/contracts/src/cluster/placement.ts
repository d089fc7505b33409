/** Which server should be main, and when (docs/failover.md#planning-the-main-role). */
import { z } from 'zod';
import { givenTimeSchema, nodeIdSchema, sentenceSchema, termSchema, timestampSchema } from '../primitives.ts';

const timeOfDaySchema = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, 'Write a time of day as HH:MM.');

/** Daily. If `to` is before `from`, it ends on the next day. */
const windowSchema = z.object({ from: timeOfDaySchema, to: timeOfDaySchema, time_zone: z.string().trim().max(100) });
export type ReturnWindow = z.infer<typeof windowSchema>;

const choicesSchema = z.object({
  preferred_node_id: nodeIdSchema.nullable(),
  /** null: at any time. */
  window: windowSchema.nullable(),
  healthy_for_ms: z.int(),
  /** These members are never promoted automatically. */
  manual_only_node_ids: z.array(nodeIdSchema),
  scheduled: z.object({ at: timestampSchema, node_id: nodeIdSchema, actor: z.string() }).nullable(),
  /** The member that is due to get the role back. */
  return_node_id: nodeIdSchema.nullable(),
  /** Why the last return or scheduled switchover did not happen. */
  failure: sentenceSchema.nullable(),
});

/** Only main changes it. Each member keeps the highest revision that a probe has brought in its node.json. */
export const placementSchema = choicesSchema.extend({
  revision: z.int(),
  /** The main that wrote this revision, and its term. */
  main_node_id: nodeIdSchema.nullable(),
  term: termSchema,
  /** Saved before the switchover begins, so that a restart does not repeat it. */
  attempt: z.object({ at: timestampSchema, node_id: nodeIdSchema, is_open: z.boolean() }).nullable(),
  /** The last hand-over at a shutdown. `is_away`: that server does not follow again yet. */
  shutdown: z.object({ at: timestampSchema, node_id: nodeIdSchema, is_away: z.boolean() }).optional(),
});
export type Placement = z.infer<typeof placementSchema>;

export const defaultPlacement: Placement = {
  preferred_node_id: null,
  window: null,
  healthy_for_ms: 600_000,
  manual_only_node_ids: [],
  scheduled: null,
  return_node_id: null,
  failure: null,
  revision: 0,
  main_node_id: null,
  term: 0,
  attempt: null,
};

export const placementStatusSchema = choicesSchema.extend({
  /** Why main does not begin the switchover that is due. */
  waiting: sentenceSchema.nullable(),
});
export type PlacementStatus = z.infer<typeof placementStatusSchema>;

export const placementPatchSchema = z
  .object({
    preferred_node_id: nodeIdSchema.nullable(),
    window: windowSchema.strict().nullable(),
    healthy_for_ms: z.int().min(1_000, 'At least 1 s.').max(86_400_000, 'At most one day.'),
    auto_promote: z.object({ node_id: nodeIdSchema, allowed: z.boolean() }).strict(),
    scheduled: z.object({ at: givenTimeSchema, node_id: nodeIdSchema }).strict().nullable(),
    /** Dismisses the report. */
    failure: z.null(),
  })
  .partial()
  .strict()
  .refine((patch) => Object.keys(patch).length > 0, 'Name at least one setting to change.');
export type PlacementPatch = z.infer<typeof placementPatchSchema>;

export const placementReplySchema = z.object({ placement: placementStatusSchema });

/** The `reason` of a switchover that ran at its scheduled time. Its actor is the admin who scheduled it. */
export const SCHEDULED_REASON = 'Scheduled switchover';

/** The `reason` of a switchover that main began because its machine shuts down. */
export const SHUTDOWN_REASON = 'Shutdown of main';
