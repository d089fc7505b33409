/**
 * Reports that the generated scripts setup_replica.sh and rejoin.sh send to the panel of their own server
 * (docs/joining.md#the-script, docs/failover.md#the-old-main-returns).
 */
import { z } from 'zod';
import { timestampSchema } from '../primitives.ts';
import { scriptPhases } from './script-phases.ts';

export const scriptPhaseNameSchema = z.enum([...scriptPhases, 'source', 'copy', 'rewind', 'failed', 'rolled_back']);
export type ScriptPhaseName = z.infer<typeof scriptPhaseNameSchema>;

/** Sent as a form (application/x-www-form-urlencoded), because curl can escape the values of a form. */
export const scriptPhaseBodySchema = z.object({
  phase: scriptPhaseNameSchema,
  state: z.enum(['running', 'completed', 'failed']),
  detail: z.string().max(2_000).default(''),
});
export type ScriptPhaseBody = z.infer<typeof scriptPhaseBodySchema>;

export const scriptRunPhaseSchema = z.object({
  phase: scriptPhaseNameSchema,
  state: z.enum(['running', 'completed', 'failed']),
  detail: z.string(),
  at: timestampSchema,
});

/** Progress from main's view pg_stat_progress_basebackup. `percent` is null until PostgreSQL has estimated the size. */
export const cloneProgressSchema = z.object({
  phase: z.string(),
  streamed_bytes: z.int().nonnegative(),
  total_bytes: z.int().nonnegative().nullable(),
  percent: z.number().min(0).max(100).nullable(),
  /** Speed of the last seconds, and how long the rest takes at this speed. null: not known yet. */
  bytes_per_s: z.number().nonnegative().nullable().default(null),
  left_s: z.number().nonnegative().nullable().default(null),
});
export type CloneProgress = z.infer<typeof cloneProgressSchema>;
