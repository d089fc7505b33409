/** Reads and writes times in the business time zone (docs/settings.md#time-zone). */
import { parseInput } from '@proxpanel/contracts/api/parse-input';
import { knownZoneOrUtc } from '@proxpanel/contracts/messages/local-times';
import { givenTimeSchema } from '@proxpanel/contracts/primitives';
import { createZoneWriter, hasOffset } from '@proxpanel/contracts/values/time-zone';
import type { BusinessCalendar } from './ports.ts';

/** A time with an offset stays. Faults: INVALID_REQUEST if the zone moves it out of the years 1 to 9999, DATABASE_DOWN. */
export async function resolveTime(calendar: BusinessCalendar, time: string): Promise<string> {
  return hasOffset(time) ? time : parseInput(givenTimeSchema, await calendar.toUtc(time));
}

/** Takes a time in UTC, and returns its cell in an export. */
export type WriteTime = (time: string) => string;

export const inUtc: WriteTime = (time) => time;

/** With `isLocal`, times get the business time zone and its offset. Otherwise they stay in UTC. Fault: DATABASE_DOWN. */
export async function timeWriterOf(calendar: BusinessCalendar, isLocal: boolean | undefined): Promise<WriteTime> {
  return isLocal === true ? createZoneWriter(knownZoneOrUtc(await calendar.timeZone())) : inUtc;
}
