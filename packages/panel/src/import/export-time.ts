/** Reads the column `exported_at` (docs/import.md#an-edited-export). */
import { parseDate } from '@proxpanel/contracts/values/date';
import { hasOffset } from '@proxpanel/contracts/values/time-zone';
import type { Columns } from './columns.ts';
import { keyOf } from './words.ts';

/** The clocks of the easternmost zone are 14 hours ahead, and a spreadsheet may round up to the next minute. */
const MAX_AHEAD_MS = (14 * 60 + 1) * 60_000;

/** Marks the first unused column with that heading. */
export function markExportTime(columns: Columns): Columns {
  const found = columns.findIndex(({ name, field }) => field === null && keyOf(name) === 'exportedat');
  return columns.map((column, index) => (index === found ? { ...column, is_export_time: true } : column));
}

/**
 * Returns the earliest time that the text can mean, in ms. A time that is too early only keeps more values, while a later one would
 * hide a renewal. null: the text is no time, or a future one.
 */
export function readExportTime(text: string, nowMs: number): number | null {
  const readings = (['dmy', 'mdy'] as const).flatMap((order) => {
    const date = parseDate(text, order);
    if (!('time' in date)) return [];
    return hasOffset(date.time) ? Date.parse(date.time) : Date.parse(`${date.time}Z`) - MAX_AHEAD_MS;
  });
  const earliestMs = Math.min(...readings);
  return earliestMs <= nowMs ? earliestMs : null;
}
