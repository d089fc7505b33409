/**
 * Schemas that convert the text of form fields into values for the API. If the text is invalid, they return a message. The
 * messages are functions, because schemas are made before the texts of the page are loaded.
 */
import { t } from '@lingui/core/macro';
import { z } from 'zod';
import { givenTimeSchema } from '@proxpanel/contracts/primitives';
import { parseAmount } from '@proxpanel/contracts/values/amount';
import { createZoneConverter, createZoneWriter } from '@proxpanel/contracts/values/time-zone';
import { browserZone, pageZone } from '../stores/time-zone.ts';
import { dateTimeText } from '../ui/format.ts';

function refuse(context: z.RefinementCtx, message: string): never {
  context.addIssue({ code: 'custom', message });
  return z.NEVER;
}

/** A number with at most `decimals` decimals, converted to a whole number: with 2 decimals, "12.5" becomes 1250. */
export function typedAmount(decimals: number, message: () => string) {
  return z.string().transform((text, context) => parseAmount(text, decimals) ?? refuse(context, message()));
}

/** Like `typedAmount`, but an empty field becomes null. */
export function optionalAmount(decimals: number, message: () => string) {
  return z
    .string()
    .transform((text, context) =>
      text.trim() === '' ? null : (parseAmount(text, decimals) ?? refuse(context, message())),
    );
}

/** The id of the item that the person chose in a list. null: none. */
export const chosenId = z.string().transform((text) => (text === '' ? null : Number(text)));

const formZone = (): string => pageZone() ?? browserZone();

/** The value of a `DayTimeField`. A day alone means its start, as in the API. An empty field becomes null, which means "no end". */
export const optionalTime = z
  .string()
  .transform((text, context) => {
    if (text === '') return null;
    const [day = '', time = '00:00'] = text.split('T');
    if (day === '') return refuse(context, t`Type a day, or empty the time too.`);
    if (!z.iso.date().safeParse(day).success) return refuse(context, t`This day is incomplete or does not exist.`);
    // A browser takes a typed "27" as the year 0027.
    if (day < '1000') return refuse(context, t`Type the year with four digits.`);
    if (!z.iso.time().safeParse(time).success) return refuse(context, t`Type the whole time, or leave it empty.`);
    return createZoneConverter(formZone())(`${day}T${time}`);
  })
  .pipe(givenTimeSchema.nullable());

/** Converts a time into the value of a `DayTimeField`. It has no seconds, so send it only if the person has changed it. */
export function dayTimeValue(at: string | null): string {
  if (at === null) return '';
  return createZoneWriter(formZone())(at)
    .slice(0, '2027-01-31T18:30'.length)
    .replace(/T00:00$/, '');
}

/** Returns the value of a `DayTimeField` as readable text. */
export function typedTimeText(text: string): string {
  const at = optionalTime.safeParse(text).data;
  if (at === undefined) return text;
  return at === null ? t`never` : dateTimeText(at);
}

/** For fields such as a password: an empty field means that the value does not change. */
export function unlessEmpty<Output>(schema: z.ZodType<Output, string>) {
  return z
    .string()
    .transform((text) => (text === '' ? undefined : text))
    .pipe(schema.optional());
}
