/**
 * Schemas that convert the text of form fields into values for the API. If the text is invalid, they return a message. The
 * messages are functions, because schemas are made before the texts of the page are loaded.
 */
import { t } from '@lingui/core/macro';
import { z } from 'zod';
import { parseAmount } from '@proxpanel/contracts/values/amount';
import { isoOfTimeInput } from '../ui/format.ts';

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

/** A date and time. An empty field becomes null, which means "no end". */
export const optionalTime = z
  .string()
  .transform((text, context) =>
    text === '' ? null : (isoOfTimeInput(text) ?? refuse(context, t`Type a date and a time.`)),
  );

/** For fields such as a password: an empty field means that the value does not change. */
export function unlessEmpty<Output>(schema: z.ZodType<Output, string>) {
  return z
    .string()
    .transform((text) => (text === '' ? undefined : text))
    .pipe(schema.optional());
}
