/** The paths between main and a secondary, as each end sees them (docs/api.md#paths). */
import { z } from 'zod';
import { nodeIdSchema, sentenceSchema, timestampSchema } from '../primitives.ts';
import { redisStateSchema } from '../roles.ts';
import { connectionSteps } from './connection-step.ts';

/** Whether main reaches a secondary's PostgreSQL, as it must to follow it after a role change (docs/verdict.md#the-way-back). */
const wayBackSchema = z.discriminatedUnion('works', [
  z.object({ works: z.literal(true) }),
  z.object({ works: z.literal(false), step: z.enum(connectionSteps), cause: sentenceSchema }),
]);
export type WayBack = z.infer<typeof wayBackSchema>;

/** What a server sees of one other member. */
export const memberSeenSchema = z.object({
  node_id: nodeIdSchema,
  /** How long ago the member last called or answered, in ms. null: not since this panel started. */
  heard_ms: z.number().nonnegative().nullable(),
  /** False: the member did not answer the last call. */
  answers: z.boolean(),
  /** How long the last answer to a call took. null: no call was answered yet. */
  rtt_ms: z.number().nonnegative().nullable(),
  /** WAL flows between the two. null: not known, or both are secondaries. */
  wal: z.boolean().nullable(),
  /** Only from main. It only helps the page, so a value that this version does not know must not make a reply invalid. */
  way_back: wayBackSchema.optional().catch(undefined),
});
export type MemberSeen = z.infer<typeof memberSeenSchema>;

/** What a server tells of its own paths when another member asks for its status. */
export const whatIsSeenSchema = z.object({
  members: z.array(memberSeenSchema),
  redis: z.object({
    state: redisStateSchema,
    link_up: z.boolean().nullable(),
    /** Such as "Redis 7.0.15". Missing: it is down, or an older panel. It only helps the page, so it never makes a reply invalid. */
    software: z.string().max(50).optional().catch(undefined),
  }),
});
export type WhatIsSeen = z.infer<typeof whatIsSeenSchema>;

export const pathEndSchema = z.object({
  /** Whether the path works, as this end sees it. null: this end cannot be asked now. */
  works: z.boolean().nullable(),
  /** When this end last heard the other end on this path. null: not known. */
  heard_at: timestampSchema.nullable(),
  /** When this end reported these values. null: it has never reported any. */
  as_of: timestampSchema.nullable(),
});
export type PathEnd = z.infer<typeof pathEndSchema>;

export const clusterPathSchema = z.object({
  kind: z.enum(['api', 'wal', 'redis']),
  /** The secondary at one end. Main is at the other end. */
  node_id: nodeIdSchema,
  /**
   * `late`: the path works, but answers are slow, or nothing has come for a while. `one_way`: one end says that the path
   * works, and the other end says that it does not.
   */
  state: z.enum(['ok', 'late', 'one_way', 'dead', 'unknown']),
  /** How long an answer takes. Only for `api`. null: not known. */
  rtt_ms: z.number().nonnegative().nullable(),
  main: pathEndSchema,
  secondary: pathEndSchema,
  /** Only for `wal`, and no part of `state`. Missing: not known. */
  way_back: wayBackSchema.optional(),
  /** Only for a `redis` link that is down because the secondary's Redis cannot load main's snapshots: what each end runs. */
  too_old: z.object({ main: z.string(), secondary: z.string() }).optional(),
});
export type ClusterPath = z.infer<typeof clusterPathSchema>;
