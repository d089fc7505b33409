/**
 * Long-running operations and their phases, stored in STATE_DIR/operations/<id>.json (docs/architecture.md#nodejson,
 * docs/api.md).
 */
import { z } from 'zod';
import { nodeIdSchema, reasonTextSchema, timestampSchema, uuidSchema, saidSchema } from '../primitives.ts';
import { typedNameSchema } from '../messages/names.ts';

export const phaseStateSchema = z.enum(['pending', 'running', 'completed', 'failed', 'skipped']);
export type PhaseState = z.infer<typeof phaseStateSchema>;

export const phaseSchema = z.object({
  name: z.string(),
  state: phaseStateSchema,
  started_at: timestampSchema.nullable(),
  finished_at: timestampSchema.nullable(),
  detail: z.string().nullable(),
  detail_said: saidSchema.optional(),
});
export type Phase = z.infer<typeof phaseSchema>;

/** What the new main knew of the old one when a failover began. */
export const replacedMainSchema = z.object({
  /** When the old main was last heard and took writes. null: not known. */
  heard_at: timestampSchema.nullable(),
  /** Bytes that the old main had written up to `lost_known_at`, and that the new main lacked. null: not known. */
  lost_bytes: z.number().nonnegative().nullable(),
  lost_known_at: timestampSchema.nullable(),
  /** The old main's commits waited for this server. Missing: they did not, or it is not known. */
  was_sync: z.literal(true).optional(),
});
export type ReplacedMain = z.infer<typeof replacedMainSchema>;

export const operationSchema = z.object({
  id: uuidSchema,
  /**
   * - `switchover`: a planned role change. Main and the candidate each have a file for their own part, with the same id.
   * - `resume_main`: main's database came up in recovery, and main promotes itself again.
   * - `hand_over`: main's database is dead or has lost WAL, and main gives its role away.
   */
  kind: z.enum(['emergency_promotion', 'switchover', 'automatic_failover', 'hand_over', 'resume_main', 'rejoin']),
  state: z.enum(['running', 'completed', 'failed', 'rolled_back']),
  actor: z.string(),
  reason: z.string().nullable(),
  reason_said: saidSchema.optional(),
  started_at: timestampSchema,
  finished_at: timestampSchema.nullable(),
  /** The result in one sentence. null: the operation still runs. */
  outcome: z.string().nullable(),
  outcome_said: saidSchema.optional(),
  phases: z.array(phaseSchema),
  /**
   * True after the point of no return. From then on, a step that fails is repeated and not undone (docs/safety.md#grant).
   */
  granted: z.boolean().default(false),
  /** An admin chose to promote although the arbiter does not answer (docs/safety.md#arbiter-away). */
  without_arbiter: z.boolean().default(false),
  /** Only in a switchover: the candidate is a diverged old main, which keeps its rows (docs/safety.md#going-back). */
  goes_back: z.literal(true).optional(),
  /** Only in a failover. Missing: an older panel wrote this record. */
  replaces: replacedMainSchema.optional(),
  /** The server that was main before the change, and the one that becomes main. null: not known, or an older panel. */
  from_node_id: nodeIdSchema.nullable().default(null),
  to_node_id: nodeIdSchema.nullable().default(null),
});
export type Operation = z.infer<typeof operationSchema>;

const changeStepNames = [
  'check',
  'shut',
  'receive',
  'grant',
  'promote',
  'record',
  'checkpoint',
  'redis',
  'announce',
  'follow',
] as const;
export type ChangeStepName = (typeof changeStepNames)[number];

const changeStepSchema = z.object({
  name: z.enum(changeStepNames),
  /** Who does this step: the former main (`from`), the new main (`to`), or both. */
  by: z.array(z.enum(['from', 'to'])),
  /** `unknown`: the server that does this step has not reported its state. */
  state: z.enum([...phaseStateSchema.options, 'unknown']),
  started_at: timestampSchema.nullable(),
  took_ms: z.number().nonnegative().nullable(),
  /** How long this step took in the last completed change of the same kind. null: there was none. */
  expected_ms: z.number().nonnegative().nullable(),
  detail: z.string().nullable(),
  detail_said: saidSchema.optional(),
});
export type ChangeStep = z.infer<typeof changeStepSchema>;

/** A role change with the steps of both servers. All times are by the clock of the server that answers. */
const changeSchema = z.object({
  /**
   * The state of the whole change: it runs until both servers have ended their steps. The `state` of an operation is about
   * one server.
   */
  state: operationSchema.shape.state,
  granted: z.boolean(),
  started_at: timestampSchema.nullable(),
  steps: z.array(changeStepSchema),
  /** Since when nobody can write. null: writes were not shut, or it is not known. */
  writes_shut_at: timestampSchema.nullable(),
  /** For how long nobody could write. null: writes are still shut, or the time is not known. */
  writes_shut_ms: z.number().nonnegative().nullable(),
  took_ms: z.number().nonnegative().nullable(),
  expected_ms: z.number().nonnegative().nullable(),
});
export type Change = z.infer<typeof changeSchema>;

/** What a person sees of an operation. `change` is missing if the operation changes no main, or if the panel is older. */
export const shownOperationSchema = operationSchema.extend({ change: changeSchema.optional() });
export type ShownOperation = z.infer<typeof shownOperationSchema>;

/** One server's own record of an operation, for another server. null: this server has no part in the operation yet. */
export const operationPartReplySchema = z.object({ operation: operationSchema.nullable() });

export const promoteBodySchema = z
  .object({
    node_id: nodeIdSchema.optional(),
    mode: z.enum(['switchover', 'emergency']),
    confirm: typedNameSchema.optional(),
    reason: reasonTextSchema.optional(),
    /**
     * Only for an emergency: promote although the arbiter does not answer. The server refuses this while its promise to main
     * not to be promoted still runs (docs/safety.md#arbiter-away).
     */
    without_arbiter: z.boolean().optional(),
    /**
     * Only for an emergency: the main that the admin wants to replace, as the status named it. The server refuses if another one
     * is main by now. Missing: the main that the server knows when the request arrives.
     */
    replaces_node_id: nodeIdSchema.optional(),
  })
  .strict();
export type PromoteBody = z.infer<typeof promoteBodySchema>;

export const operationAcceptedSchema = z.object({ operation_id: uuidSchema });
