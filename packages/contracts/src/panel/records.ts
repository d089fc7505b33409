/** Business records: money, bandwidth rules, traffic, settings and the audit log. PostgreSQL replicates them all. */
import { z } from 'zod';
import { cursorSchema, pageLimitSchema, pageOf } from '../api/paging.ts';
import {
  bytesSchema,
  idSchema,
  lineSchema,
  moneySchema,
  noteSchema,
  priceSchema,
  rowVersionSchema,
  speedKbpsSchema,
  textSchema,
} from './primitives.ts';
import { timestampSchema } from '../primitives.ts';
import { typedTimeSchema } from './typed-time.ts';

export const pageQuerySchema = z.object({ cursor: cursorSchema.optional(), limit: pageLimitSchema });
export type PageQuery = z.infer<typeof pageQuerySchema>;

const namesByIdSchema = z.record(z.string(), z.string());

/** One row for each action of an admin or a reseller. For a changed secret it has only the field's name, not the value. */
export const auditEntrySchema = z.object({
  id: z.int(),
  at: timestampSchema,
  actor: z.string(),
  /** From where the person or the program called. null: on the server itself, or an older panel has written the row. */
  address: z.string().nullable().default(null),
  action: z.string(),
  entity: z.string(),
  entity_id: z.string(),
  /** The record's name at that time; of an invoice its subscriber's, of a transaction its reseller's. null: unknown. Missing: an older panel. */
  entity_name: z.string().nullable().optional(),
  /** Maps each changed field to its old and new value: `[before, after]`. */
  changes: z.record(z.string(), z.unknown()),
  names: z
    .object({ service_id: namesByIdSchema.optional(), reseller_id: namesByIdSchema.optional() })
    .optional()
    .describe('The names that the ids in `changes` had at that time. Missing in entries from before version 2.3.0.'),
  currency: z.string().optional().describe('The currency of the price or amount in `changes`, if it is known.'),
});
export type AuditEntry = z.infer<typeof auditEntrySchema>;
export const auditPageReplySchema = pageOf(auditEntrySchema);

const currencyCodeSchema = z.string().regex(/^[A-Z]{3}$/, 'A currency is three capital letters, such as EUR.');
const ownCurrencySchema = z
  .string()
  .optional()
  .describe("The company's currency when the row was made. Missing only if a main with 2.2.0 has saved it.");
/** Not in the body, where a main with 2.2.0 would refuse it. */
export const expectedCurrencyQuerySchema = z.object({
  expected_currency: currencyCodeSchema
    .optional()
    .describe('The currency in which the amount is meant. If the company has another one, the reply is ROW_CHANGED.'),
});

export const transactionSchema = z.object({
  id: z.int(),
  reseller_id: z.int(),
  reseller_name: z.string(),
  /** Positive: the reseller has paid. Negative: the reseller owes money. */
  amount_minor: moneySchema,
  currency: ownCurrencySchema,
  note: z.string(),
  actor: z.string(),
  at: timestampSchema,
});
export const transactionPageReplySchema = pageOf(transactionSchema);
export const createTransactionBodySchema = z
  .object({
    reseller_id: idSchema,
    amount_minor: moneySchema.refine((amount) => amount !== 0, 'The amount is zero.'),
    note: noteSchema,
  })
  .strict();
export type CreateTransactionBody = z.infer<typeof createTransactionBodySchema>;

/** Returns the number of the invoice with this id, such as `INV-000042`. Some numbers may be missing, but none is used twice. */
export const invoiceNumberOf = (id: number | string): string => `INV-${String(id).padStart(6, '0')}`;

export const invoiceStatusSchema = z.enum(['open', 'paid', 'cancelled']);
export const invoiceSchema = z.object({
  id: z.int(),
  number: z.string(),
  subscriber_id: z.int().nullable(),
  /** The subscriber's name when the invoice was created. The invoice keeps this name, even if the subscriber is deleted. */
  subscriber_name: z.string(),
  /** The subscriber's service at that time. null or missing: it had none, or an older panel made the invoice. */
  service_name: z.string().nullable().optional(),
  amount_minor: priceSchema,
  currency: ownCurrencySchema,
  status: invoiceStatusSchema,
  issued_at: timestampSchema,
  due_at: timestampSchema.nullable(),
  row_version: rowVersionSchema,
});
export type Invoice = z.infer<typeof invoiceSchema>;
export const invoicePageReplySchema = pageOf(invoiceSchema);
export const createInvoiceBodySchema = z
  .object({ subscriber_id: idSchema, amount_minor: priceSchema, due_at: typedTimeSchema.nullable().default(null) })
  .strict();
export type CreateInvoiceBody = z.infer<typeof createInvoiceBodySchema>;
export const changeInvoiceBodySchema = z
  .object({ row_version: rowVersionSchema, status: invoiceStatusSchema })
  .strict();
export type ChangeInvoiceBody = z.infer<typeof changeInvoiceBodySchema>;

/** A time of day, `HH:MM`. */
const clockTimeSchema = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, 'A time looks like 08:30.');
/** A rule that gives a service another speed between two times of the day. */
const ruleFields = z.object({
  service_id: idSchema,
  name: lineSchema('The name', 100),
  from_time: clockTimeSchema,
  to_time: clockTimeSchema,
  download_kbps: speedKbpsSchema,
  upload_kbps: speedKbpsSchema,
  is_active: z.boolean(),
});
export const bandwidthRuleSchema = ruleFields.extend({ id: z.int(), row_version: rowVersionSchema });
export type BandwidthRule = z.infer<typeof bandwidthRuleSchema>;
export const createBandwidthRuleBodySchema = ruleFields.extend({ is_active: z.boolean().default(true) }).strict();
export const changeBandwidthRuleBodySchema = ruleFields.partial().extend({ row_version: rowVersionSchema }).strict();
export type CreateBandwidthRuleBody = z.infer<typeof createBandwidthRuleBodySchema>;
export type ChangeBandwidthRuleBody = z.infer<typeof changeBandwidthRuleBodySchema>;
export const bandwidthRuleListReplySchema = z.object({ rules: z.array(bandwidthRuleSchema) });

/** What a subscriber has used of the service's quotas, in both directions together. */
const quotaUseSchema = z.object({
  /** The first day of the period of the monthly quota. */
  began_on: z.iso.date(),
  today_bytes: bytesSchema,
  period_bytes: bytesSchema,
  /** null: unlimited. */
  daily_quota_bytes: bytesSchema.nullable(),
  monthly_quota_bytes: bytesSchema.nullable(),
  /** True: a quota is used up. The next connection gets the service's slower speed. */
  is_slowed: z.boolean(),
});
export type QuotaUse = z.infer<typeof quotaUseSchema>;

/** A subscriber's traffic for each day. The fair use policy counts the same numbers. */
export const usageReplySchema = z.object({
  days: z.array(z.object({ day: z.iso.date(), download_bytes: bytesSchema, upload_bytes: bytesSchema })),
  /** null: the subscriber has no service. Missing: an older panel. */
  quota: quotaUseSchema.nullable().optional(),
});

export const companyNameReplySchema = z.object({
  /** null: the database is down, and this server has not read the name before. */
  company_name: z.string().nullable(),
});

/** Settings of the panel. The cluster has separate settings. */
export const panelSettingsSchema = z.object({
  company_name: z.string(),
  /** ISO 4217 code, for example EUR. */
  currency: z.string(),
  support_contact: z.string(),
});
export type PanelSettings = z.infer<typeof panelSettingsSchema>;
export const panelSettingsReplySchema = z.object({ settings: panelSettingsSchema, row_version: rowVersionSchema });
export const changePanelSettingsBodySchema = z
  .object({
    row_version: rowVersionSchema,
    company_name: lineSchema('The company', 100).optional(),
    currency: currencyCodeSchema.optional(),
    relabel: z
      .boolean()
      .optional()
      .describe('True: the present currency was a wrong label, so its invoices and payments get the new `currency`.'),
    support_contact: textSchema('The contact', 200).optional(),
  })
  .strict();
export type ChangePanelSettingsBody = z.infer<typeof changePanelSettingsBodySchema>;
