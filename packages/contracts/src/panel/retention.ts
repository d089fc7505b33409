/** How long the tables that only grow keep their rows (docs/settings.md#retention). */
import { z } from 'zod';
import { sentenceSchema } from '../primitives.ts';
import { rowVersionSchema } from './primitives.ts';

export const RETENTION_KINDS = ['sessions', 'daily_counters', 'audit_log', 'events'] as const;
export type RetentionKind = (typeof RETENTION_KINDS)[number];

/** Returns an object with one value for each kind. */
export function byKind<Value>(valueOf: (kind: RetentionKind) => Value): Record<RetentionKind, Value> {
  return Object.fromEntries(RETENTION_KINDS.map((kind) => [kind, valueOf(kind)])) as Record<RetentionKind, Value>;
}

const LIMITS = 'Keep rows for 90 to 36500 days.';
export const keepDaysSchema = z.int(LIMITS).min(90, LIMITS).max(36_500, LIMITS);

/** null: keep everything. */
const periodsSchema = z.object(byKind(() => z.int().nullable()));
export type RetentionPeriods = z.infer<typeof periodsSchema>;

export const retentionSettingsSchema = z.object({ keep_days: periodsSchema, row_version: rowVersionSchema });
export type RetentionSettings = z.infer<typeof retentionSettingsSchema>;

export const retentionReplySchema = retentionSettingsSchema.extend({
  /** `bytes` includes the indexes. `rows` is PostgreSQL's estimate; null: it has none yet. */
  sizes: z.object(byKind(() => z.object({ bytes: z.int(), rows: z.int().nullable() }))),
  /** Only from main, and only with a period: why it deletes nothing now. */
  waiting: sentenceSchema.nullable(),
});

/** A kind without a number keeps everything. */
export const previewRetentionQuerySchema = z.object(
  byKind(() => z.coerce.number(LIMITS).pipe(keepDaysSchema).optional()),
);

export const retentionPreviewSchema = z.object({
  /** The rows that would be deleted now. */
  rows: z.object(byKind(() => z.int())),
  total: z.int(),
  /** A table was too large to count, so a sample of it was counted. */
  is_estimate: z.boolean(),
});
export type RetentionPreview = z.infer<typeof retentionPreviewSchema>;

export const changeRetentionBodySchema = z
  .object({
    row_version: rowVersionSchema,
    /** A missing kind keeps its period. */
    keep_days: z.object(byKind(() => keepDaysSchema.nullable().optional())).strict(),
    /** The `total` of the preview. The change is refused if more rows would be deleted. */
    confirmed_rows: z.int().nonnegative().default(0),
  })
  .strict();
