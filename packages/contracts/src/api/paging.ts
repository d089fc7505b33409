/**
 * Lists are sent in pages. Each page begins after the last row of the page before. So inserted or deleted rows do not shift
 * the next page, and the last page loads as fast as the first.
 */
import { z } from 'zod';

/**
 * Marks the place where the next page begins. Only the server understands this text. Copy it from `next` of the previous
 * reply.
 */
export const cursorSchema = z.string().min(1).max(600);
export const pageLimitSchema = z.coerce.number().int().min(1).max(200).default(50);

/** Number of matching rows. Counting stops at a limit, because it is slow for a million rows. `more`: there are more. */
export const matchesSchema = z.object({ count: z.int().nonnegative(), more: z.boolean() });
export type Matches = z.infer<typeof matchesSchema>;

/** A boolean in a query string: `true` or `false`. */
export const flagSchema = z.enum(['true', 'false']).transform((text) => text === 'true');

export const bomSchema = flagSchema.optional().describe('Begin a CSV file with a byte order mark, for Excel.');

export const localTimesSchema = flagSchema
  .optional()
  .describe('Write the times of a CSV file in the business time zone, with their offset, instead of in UTC.');

export function pageOf<Row extends z.ZodType>(row: Row) {
  return z.object({ rows: z.array(row), next: z.string().nullable() });
}
