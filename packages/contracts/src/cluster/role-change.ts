/**
 * Requests and replies for a role change (docs/safety.md). Servers send them to each other, and admins send them to a
 * server.
 */
import { z } from 'zod';
import {
  lsnSchema,
  nodeIdSchema,
  reasonTextSchema,
  termSchema,
  givenTimeSchema,
  timestampSchema,
  uuidSchema,
  saidSchema,
} from '../primitives.ts';
import { typedNameSchema } from '../messages/names.ts';

/** One promotion, as stored in the table `cluster_promotions` and in node.json (docs/safety.md#promotions). */
export const promotionSchema = z.object({
  promotion_id: uuidSchema,
  term: termSchema,
  timeline: z.int(),
  fork_lsn: lsnSchema,
  node_id: nodeIdSchema,
  at: timestampSchema,
});
export type Promotion = z.infer<typeof promotionSchema>;

/** One line of a timeline's history file. PostgreSQL records every fork there, even if the panel recorded no promotion. */
export const timelineForkSchema = z.object({ timeline: z.int(), left_at_lsn: lsnSchema });
export type TimelineFork = z.infer<typeof timelineForkSchema>;

/**
 * An admin's pause of automatic failover (docs/settings.md#the-clusters-settings). Stored in node.json and sent to all
 * peers. A server that knows of a hold does not take over by itself.
 */
export const holdSchema = z.object({
  /** If a server knows two holds, the hold with the later `set_at` is valid. A hold ends at `until`. */
  set_at: timestampSchema,
  until: timestampSchema,
  actor: z.string(),
  /** Empty: the admin gave none. */
  reason: z.string(),
});
export type Hold = z.infer<typeof holdSchema>;

/**
 * Says whether the hold has not ended yet.
 *
 * @param nowMs wall clock, ms since the epoch.
 */
export function isInForce(hold: Pick<Hold, 'until'> | null, nowMs: number): boolean {
  return hold !== null && Date.parse(hold.until) > nowMs;
}

/**
 * For this time after an automatic failover, servers refuse another one until an admin has acknowledged the first
 * (docs/safety.md#becoming-main).
 */
export const WAITS_FOR_ADMIN_MS = 3_600_000;

/** The last automatic failover. */
export const lastFailoverSchema = z.object({ at: timestampSchema, term: termSchema, acknowledged: z.boolean() });
export type LastFailover = z.infer<typeof lastFailoverSchema>;

/** Why this server may not follow main, with the facts of both servers (docs/safety.md#following-main). */
export const divergenceSchema = z.object({
  at: timestampSchema,
  code: z.string(),
  reason: z.string(),
  reason_said: saidSchema.optional(),
  repair: z.enum(['rewind', 'base_backup']),
  own_term: termSchema,
  own_timeline: z.int().nullable(),
  own_last_lsn: lsnSchema,
  own_promotion_ids: z.array(uuidSchema),
  main_node_id: nodeIdSchema,
  main_term: termSchema,
  main_promotion_ids: z.array(uuidSchema),
  fork_lsn: lsnSchema.nullable(),
  bytes_past_fork: z.number().nonnegative().nullable(),
  /**
   * For each table: how many of its rows were written on this server after the fork. Tables that do not store the time of a
   * write are left out.
   */
  rows_since_fork: z.array(z.object({ table: z.string(), rows: z.int().nonnegative() })),
});
export type Divergence = z.infer<typeof divergenceSchema>;

/**
 * Since when, and why, this server is unproved: it may lack rows of main, or have rows that main does not have
 * (docs/safety.md#standings).
 */
export const unprovedSchema = z.object({
  since: timestampSchema,
  reason: z.string(),
  reason_said: saidSchema.optional(),
  /** This server's database took writes while another server was main. */
  took_writes: z.boolean().default(false),
});
export type Unproved = z.infer<typeof unprovedSchema>;

export const holdBodySchema = z.object({ until: givenTimeSchema, reason: reasonTextSchema.default('') }).strict();
export const holdReplySchema = z.object({ hold: holdSchema.nullable() });
/** Sends a hold to a peer. If the peer already has a hold, it keeps the newer one. */
export const noteHoldBodySchema = z.object({ hold: holdSchema }).strict();
export const claimMainBodySchema = z.object({ confirm: typedNameSchema, reason: reasonTextSchema.optional() }).strict();
/** `confirm`: the display name of the main that will stop taking writes. */
export const demoteBodySchema = z.object({ confirm: typedNameSchema, reason: reasonTextSchema.optional() }).strict();
export const allowAsyncBodySchema = z.object({ confirm: typedNameSchema }).strict();
/** `slack_bytes`: how much WAL the secondary may still lack. */
export const awaitCopyBodySchema = z
  .object({
    slack_bytes: z.int().nonnegative().default(0),
    /** False: a main that is cut off confirms the write too (docs/safety.md#cut-off). */
    is_sale: z.boolean().default(true),
  })
  .strict();

/**
 * Main sends this to the candidate.
 *
 * - `rehearse`: asks whether the candidate could become main. Changes nothing.
 * - `check`: asks the same question, and prepares the candidate for its promotion. For example, queries on the candidate no
 *   longer delay replay.
 * - `take_over`: main takes no writes any more. The candidate must replay up to main's last LSN and then ask for the grant
 *   (main's permission to promote).
 */
export const prepareBodySchema = z
  .object({
    operation_id: uuidSchema,
    term: termSchema,
    candidate_node_id: nodeIdSchema,
    kind: z.enum(['switchover', 'automatic_failover']),
    stage: z.enum(['rehearse', 'check', 'take_over']),
    actor: z.string().max(100),
    reason: reasonTextSchema.nullable(),
    /**
     * Only with `take_over`. null: main's database is dead or has lost WAL. In this case the candidate continues with the
     * WAL that it has.
     */
    last_lsn: lsnSchema.nullable(),
    /**
     * True: `last_lsn` is where the record of main's shutdown checkpoint begins. The candidate must also replay this record.
     */
    last_is_checkpoint: z.boolean(),
  })
  .strict();
export type PrepareBody = z.infer<typeof prepareBodySchema>;
export const prepareReplySchema = z.object({
  ready: z.boolean(),
  reasons: z.array(z.string()),
  replay_lsn: lsnSchema.nullable(),
});
/**
 * The candidate asks main for the grant (main's permission to promote). After main has said yes, the change cannot be
 * undone. So main writes its answer to node.json before it replies (docs/safety.md#grant).
 */
export const grantBodySchema = z
  .object({ operation_id: uuidSchema, term: termSchema, candidate_node_id: nodeIdSchema, received_lsn: lsnSchema })
  .strict();
export const grantReplySchema = z.object({
  granted: z.boolean(),
  valid_ms: z.int(),
  reason: z.string().nullable(),
  /** Main shuts down, and will not take over by itself before it has caught up. The start id of its panel. */
  departing_start_id: z.string().optional(),
  /** Main's PostgreSQL has reported the end of its WAL in recovery, and the candidate has replayed it. So nothing is lost. */
  has_all_wal: z.literal(true).optional(),
});
/**
 * Ends an operation without a promotion. Main sends it to the candidate, which must confirm two things: it has not used the
 * grant, and it never will. The candidate may also send it to main, so that main does not wait any longer.
 */
export const discardBodySchema = z
  .object({
    operation_id: uuidSchema,
    /** Why the candidate gave up. An older version refuses a body with this field. */
    reason: z.string().max(2_000).optional(),
  })
  .strict();
export const discardReplySchema = z.object({
  discarded: z.boolean(),
  /** With `discarded`: the last term that the candidate took from the arbiter. No server takes writes under that term. */
  term: termSchema.default(0),
  /** The candidate's database has left recovery, so main must complete the change instead of undoing it. */
  promoted: z.boolean(),
  /** With `discarded`: why the candidate failed. Missing: it did not fail, or its panel is older. */
  reason: z.string().optional(),
});
/** The longest time for which a secondary promises not to be promoted. */
export const LONGEST_PROMISE_MS = 300_000;

/**
 * While the arbiter does not answer, main asks every secondary to promise not to be promoted for `duration_ms`
 * (docs/safety.md#arbiter-away).
 */
export const promiseBodySchema = z
  .object({ node_id: nodeIdSchema, term: termSchema, duration_ms: z.int().positive().max(LONGEST_PROMISE_MS) })
  .strict();
export const promiseReplySchema = z.object({ promised: z.boolean(), reason: z.string().nullable() });
export const confirmMainBodySchema = z
  .object({ node_id: nodeIdSchema, term: termSchema, promotion_ids: z.array(uuidSchema) })
  .strict();
export const confirmMainReplySchema = z.object({ still_main: z.boolean(), reason: z.string() });

/** Result of a rehearsal: the checks of a switchover, and how long writes would pause. Nothing is changed. */
export const rehearseReplySchema = z.object({
  ok: z.boolean(),
  checks: z.array(
    z.object({
      name: z.string(),
      ok: z.boolean(),
      warning: z.boolean(),
      detail: z.string(),
      detail_said: saidSchema.optional(),
    }),
  ),
  /** Estimated pause for writes, from the size of the database and the WAL since the last checkpoint. null: not known. */
  estimated_gap_ms: z.number().nonnegative().nullable(),
});
export type RehearseReply = z.infer<typeof rehearseReplySchema>;

/**
 * The last rehearsal. It is stored as an event. PostgreSQL replicates events, so every server knows the last rehearsal, also
 * after a role change.
 */
export const rehearsalSchema = z.object({
  at: timestampSchema,
  by: z.string(),
  /** A planned change would have been possible. */
  ok: z.boolean(),
  /** The estimated pause for writes. null: not known. */
  gap_ms: z.number().nonnegative().nullable(),
  /** How long the checks took. */
  total_ms: z.number().nonnegative(),
});
export type Rehearsal = z.infer<typeof rehearsalSchema>;
