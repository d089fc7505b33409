/** Whether a server has all that a takeover needs (docs/verdict.md#readiness). */
import { z } from 'zod';
import { nodeIdSchema, sentenceSchema } from '../primitives.ts';

const readinessCheckSchema = sentenceSchema.extend({
  /** No closed list, because a newer member may have more checks. */
  name: z.string(),
  /** null: unknown. */
  ok: z.boolean().nullable(),
});

export const readinessReportSchema = z.object({
  checks: z.array(readinessCheckSchema),
  /** New connections to this server's PostgreSQL get no answer, again and again. */
  connections_time_out: z.boolean(),
  /** The disk on which this main's commits hang: `data` or `wal`. No closed list, as for the checks. */
  hanging_disk: z.string().optional(),
  /** The disk on which this main has no room, and why it keeps its role. */
  full_disk: z.object({ name: z.string(), why: sentenceSchema }).optional(),
});
export type ReadinessReport = z.infer<typeof readinessReportSchema>;

export const nodeReadinessSchema = z.object({
  node_id: nodeIdSchema,
  name: z.string(),
  /** `unsupported`: its panel is older, and does not check itself. */
  state: z.enum(['ready', 'not_ready', 'unknown', 'unsupported']),
  checks: z.array(readinessCheckSchema),
});
export type NodeReadiness = z.infer<typeof nodeReadinessSchema>;
