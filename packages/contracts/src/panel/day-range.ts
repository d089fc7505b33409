/** The filter by dates of invoices and the audit log. */
import { z } from 'zod';
import { parseDate } from '../values/date.ts';

const MIDNIGHT = 'T00:00:00';
const INVALID = 'The day is not valid. Write it like 2027-01-31.';

/** Takes any spelling that has one meaning (docs/api.md#values), and gives `2027-01-31`. */
const typedDaySchema = z
  .string()
  .transform((text) => {
    const parsed = parseDate(text);
    return 'time' in parsed ? parsed.time.replace(new RegExp(`${MIDNIGHT}$`), '') : '';
  })
  .refine((day) => z.iso.date().safeParse(day).success && day >= '0001', INVALID);

export const dayRangeFields = {
  from: typedDaySchema.optional().describe('The first day, in the business time zone.'),
  to: typedDaySchema.optional().describe('The last day, in the business time zone.'),
};

export interface DayRange {
  readonly from?: string | undefined;
  readonly to?: string | undefined;
}
