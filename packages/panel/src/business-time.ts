/** Places a typed time in the business time zone (docs/settings.md#time-zone). */
import { parseInput } from '@proxpanel/contracts/api/parse-input';
import { givenTimeSchema } from '@proxpanel/contracts/primitives';
import { hasOffset } from '@proxpanel/contracts/values/time-zone';
import type { BusinessCalendar } from './ports.ts';

/** A time with an offset stays. Faults: INVALID_REQUEST if the zone moves it out of the years 1 to 9999, DATABASE_DOWN. */
export async function resolveTime(calendar: BusinessCalendar, time: string): Promise<string> {
  return hasOffset(time) ? time : parseInput(givenTimeSchema, await calendar.toUtc(time));
}
