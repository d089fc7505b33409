/** A time of a record, in any spelling that has one meaning (docs/api.md#values). */
import { z } from 'zod';
import { givenTimeSchema } from '../primitives.ts';
import { parseDate } from '../values/date.ts';
import { hasOffset } from '../values/time-zone.ts';

const spelledSchema = z
  .string()
  .transform((text) => {
    const parsed = parseDate(text);
    return 'time' in parsed ? parsed.time : '';
  })
  .refine((time) => givenTimeSchema.safeParse(hasOffset(time) ? time : `${time}Z`).success)
  .describe('A date such as 2027-01-31. Without an offset, it is in the business time zone.');

/** Gives ISO 8601, perhaps without an offset. */
export const typedTimeSchema = z.union([givenTimeSchema, spelledSchema], {
  error: ({ input }) => {
    const parsed = parseDate(typeof input === 'string' ? input : '');
    if ('time' in parsed) return 'The time must be in the years 1 to 9999.';
    return parsed.problem === 'ambiguous'
      ? 'The date does not show which number is the day. Write it like 2027-01-31.'
      : 'The date is not valid. Write it like 2027-01-31 or 2027-01-31T18:00:00Z.';
  },
});
