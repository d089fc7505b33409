/**
 * The figures of the last hour that the Overview draws (docs/api.md#metrics). They are only in memory, so they are lost at a
 * restart.
 */
import { z } from 'zod';
import { nodeIdSchema, timestampSchema } from '../primitives.ts';

export const figurePointSchema = z.object({
  at: timestampSchema,
  /** How much WAL main wrote in each second since the last point. null: not known. */
  wal_bytes_per_s: z.number().nonnegative().nullable(),
  /** On main: every secondary. On a secondary: only itself. null: not known. */
  secondaries: z.array(
    z.object({
      node_id: nodeIdSchema,
      /** How far it was behind main. */
      lag_seconds: z.number().nonnegative().nullable(),
      /** The time between its last two heartbeats, or since the last one if that is longer. */
      heartbeat_gap_seconds: z.number().nonnegative().nullable(),
      /** WAL that main's disk held for it. Only main knows this. */
      kept_wal_bytes: z.number().nonnegative().nullable(),
    }),
  ),
});
export type FigurePoint = z.infer<typeof figurePointSchema>;

export const beatSchema = z.enum(['ok', 'late', 'missed']);

export const heartbeatsSchema = z.object({
  /** The server at the other end. On main, this is a secondary. On a secondary, this is main. */
  node_id: nodeIdSchema,
  interval_ms: z.int().positive(),
  last_at: timestampSchema.nullable(),
  /** One for each interval, the oldest first. */
  beats: z.array(beatSchema),
});
export type Heartbeats = z.infer<typeof heartbeatsSchema>;

export const keptWalSchema = z.object({
  node_id: nodeIdSchema,
  slot_name: z.string(),
  /** WAL that main's disk holds because this secondary may still need it. */
  kept_bytes: z.number().nonnegative(),
  /** The most WAL that PostgreSQL keeps for this secondary (max_slot_wal_keep_size). null: no limit. */
  limit_bytes: z.number().nonnegative().nullable(),
  /** Free bytes on the disk of main's PostgreSQL. null: not measured yet. */
  free_bytes: z.number().nonnegative().nullable(),
  /** Time until the disk is full, if the secondary reads no more WAL. null: not known, or main writes nothing. */
  disk_lasts_ms: z.number().nonnegative().nullable(),
});
export type KeptWal = z.infer<typeof keptWalSchema>;

export const figuresReplySchema = z.object({
  as_of: timestampSchema,
  /** The oldest first. */
  points: z.array(figurePointSchema),
  heartbeats: z.array(heartbeatsSchema),
  /** Only main knows these values. On all other servers, the list is empty. */
  kept_wal: z.array(keptWalSchema),
});
export type FiguresReply = z.infer<typeof figuresReplySchema>;
