/**
 * A cursor marks the last row of a page, so that the next page can begin after it. The caller only sends it back, and does
 * not need to understand it.
 */
import { z } from 'zod';
import { Fault } from '@proxpanel/contracts/fault';
import { parseJson } from '@proxpanel/cluster/ports/shared/parse-json';

const placeSchema = z.object({ sort: z.string(), value: z.union([z.string(), z.null()]), id: z.int() });
export type Place = z.infer<typeof placeSchema>;

export function writeCursor(place: Place): string {
  return Buffer.from(JSON.stringify(place)).toString('base64url');
}

/**
 * Reads a cursor.
 *
 * @throws Fault INVALID_REQUEST if `writeCursor` did not create this cursor, or created it for a list in another order.
 */
export function readCursor(cursor: string, sort: string, valueSchema: z.ZodType = z.unknown()): Place {
  const { data: place } = placeSchema.safeParse(parseJson(Buffer.from(cursor, 'base64url')));
  if (place?.sort === sort && valueSchema.safeParse(place.value).success) return place;
  throw new Fault('INVALID_REQUEST', 'The cursor is none that this server gave for this order.', { field: 'cursor' });
}
