/** How long old rows are kept, and how large their tables are. */
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import {
  byKind,
  type RetentionPeriods,
  type RetentionPreview,
  type RetentionSettings,
} from '@proxpanel/contracts/panel/retention';
import { call } from './client.ts';

/** A count reads large tables from the disk. */
const COUNT_LIMIT_MS = 60_000;

export type Retention = ReplyOf<'readRetention'>;

/** New periods, and what they would delete. */
export type RetentionPlan = RetentionSettings & RetentionPreview;

/** Applies the changes to the newest periods, so that the confirmation shows all that will be saved. */
export async function planRetention(changes: Partial<RetentionPeriods>): Promise<RetentionPlan> {
  const { keep_days: stored, row_version: rowVersion } = await call('readRetention');
  const periods = { ...stored, ...changes };
  const preview = await call('previewRetention', {
    query: byKind((kind) => periods[kind] ?? undefined),
    timeout_ms: COUNT_LIMIT_MS,
  });
  return { keep_days: periods, row_version: rowVersion, ...preview };
}
