/** Finding, totalling and exporting invoices (docs/panel.md#invoices). */
import { z } from 'zod';
import { bomSchema, localTimesSchema } from '../api/paging.ts';
import { normalizeTyped } from '../values/text.ts';
import { dayRangeFields } from './day-range.ts';
import { idSchema, textSchema } from './primitives.ts';
import { invoiceStatusSchema, pageQuerySchema } from './records.ts';

/** Reads `INV-000042`, `inv 42`, `#42` or `42`. null: the text is no invoice number. */
export function invoiceIdOf(number: string): number | null {
  const digits = /^(?:inv[\s\p{Pd}]*|#\s*)?(\d{1,15})$/iu.exec(normalizeTyped(number))?.[1];
  return digits === undefined ? null : Number(digits);
}

export const invoiceFiltersSchema = z.object({
  number: textSchema('The number', 64)
    .refine((number) => number === '' || invoiceIdOf(number) !== null, 'An invoice number looks like INV-000042 or 42.')
    .optional(),
  search: textSchema('The search', 64)
    .overwrite(normalizeTyped)
    .optional()
    .describe("A part of the subscriber's user name or note, or the beginning of the name on the invoice."),
  subscriber_id: z.coerce.number().pipe(idSchema).optional(),
  status: invoiceStatusSchema.optional(),
  ...dayRangeFields,
});
export type InvoiceFilters = z.infer<typeof invoiceFiltersSchema>;

export const listInvoicesQuerySchema = pageQuerySchema.extend(invoiceFiltersSchema.shape);
export type ListInvoicesQuery = z.infer<typeof listInvoicesQuerySchema>;
export const exportInvoicesQuerySchema = invoiceFiltersSchema.extend({ local_times: localTimesSchema, bom: bomSchema });

/** Not `z.int()`, because a sum can exceed 2^53. It is rounded then. */
const totalSchema = z.object({ count: z.int().nonnegative(), amount_minor: z.number().nonnegative() });
const currencyTotalsSchema = z.object({
  currency: z.string(),
  open: totalSchema,
  paid: totalSchema,
  cancelled: totalSchema,
});
export type CurrencyTotals = z.infer<typeof currencyTotalsSchema>;
/** The counts and sums at the top are those of the invoices in the company's present currency. */
export const invoiceTotalsSchema = currencyTotalsSchema.extend({
  other_currencies: z.array(currencyTotalsSchema).describe('The matching invoices in former currencies.'),
});
export type InvoiceTotals = z.infer<typeof invoiceTotalsSchema>;
