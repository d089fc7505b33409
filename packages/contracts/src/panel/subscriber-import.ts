/** The import of subscribers from a CSV file (docs/import.md). Rows and columns count from 1, as in a spreadsheet. */
import { z } from 'zod';
import { flagSchema } from '../api/paging.ts';
import { errorReplySchema } from '../fault.ts';
import { sentenceSchema, timestampSchema } from '../primitives.ts';

export const MAX_IMPORT_BYTES = 64_000_000;

export const IMPORT_FIELDS = [
  'username',
  'password',
  'service_name',
  'reseller_name',
  'expires_at',
  'is_active',
  'fixed_ip',
  'note',
] as const;
export type ImportField = (typeof IMPORT_FIELDS)[number];

/** `ymd` is for a year of two digits: 27/01/15. */
export const DATE_ORDERS = ['dmy', 'mdy', 'ymd'] as const;

/** A column's heading or number. `0`: the field is not imported. Missing: it is found by its heading. */
const columnSchema = z.string().trim().min(1).max(200).optional();

export const importQuerySchema = z
  .object({
    dry_run: flagSchema.default(false),
    /** Also change the subscribers that exist. */
    update: flagSchema.default(false),
    /** Store suspicious values as they are written, and warn of them. */
    accept_suspicious: flagSchema.optional(),
    /** With `update`: leave an expiry alone if the file's is earlier. */
    keep_longer_expiries: flagSchema.optional(),
    /** Also overwrite what was changed after a row's `exported_at`, and add again who was deleted since. */
    ignore_exported_at: flagSchema.optional(),
    encoding: z.string().trim().min(1).max(40).optional(),
    date_order: z.enum(DATE_ORDERS).optional(),
    /** `0`: the file has no header. */
    header_row: z.coerce.number().int().min(0).max(50).optional(),
    username_column: columnSchema,
    password_column: columnSchema,
    service_name_column: columnSchema,
    reseller_name_column: columnSchema,
    expires_at_column: columnSchema,
    is_active_column: columnSchema,
    fixed_ip_column: columnSchema,
    /** Also several, separated by commas. */
    note_column: columnSchema,
  })
  // A misspelt `dry_run` must not import.
  .strict();
export type ImportOptions = z.infer<typeof importQuerySchema>;

/** To answer, repeat the call with the query parameter `option` set to a choice's `value`. */
const questionSchema = sentenceSchema.extend({
  option: z.enum(['encoding', 'date_order', 'header_row', ...IMPORT_FIELDS.map((field) => `${field}_column` as const)]),
  choices: z.array(z.object({ value: z.string(), example: z.string() })),
});
export type ImportQuestion = z.infer<typeof questionSchema>;

const rowErrorSchema = sentenceSchema.extend({
  row: z.int(),
  field: z.enum(IMPORT_FIELDS).nullable(),
  /** `accept_suspicious` overrides this error. */
  suspicious: z.boolean().optional(),
});
export type ImportError = z.infer<typeof rowErrorSchema>;

const warningSchema = sentenceSchema.extend({
  /** The first row with this warning. null: it is about the whole file. */
  row: z.int().nullable(),
  field: z.enum(IMPORT_FIELDS).nullable(),
  more_rows: z.int(),
});
export type ImportWarning = z.infer<typeof warningSchema>;

/** `skipped`: the subscriber exists with other values, and `update` is off; or was deleted or renamed after the export. */
const actionSchema = z.enum(['added', 'updated', 'unchanged', 'skipped']);
export type ImportAction = z.infer<typeof actionSchema>;

const namedRowSchema = z.object({ row: z.int(), username: z.string() });

/** An older main, to which the import was forwarded, sends none of the optional fields. */
const reportSchema = z.object({
  type: z.literal('report'),
  /** Only `imported` has saved anything. `checked`: a dry run without errors. */
  outcome: z.enum(['imported', 'checked', 'invalid', 'question']),
  question: questionSchema.nullable(),
  header_row: z.int(),
  /** The file's columns in their order. `field` null: not stored. */
  columns: z.array(
    z.object({
      name: z.string(),
      field: z.enum(IMPORT_FIELDS).nullable(),
      /** This is the column `exported_at`. It is no `field`, because the page of an older secondary would refuse the report. */
      is_export_time: z.boolean().optional(),
    }),
  ),
  counts: z.object({
    rows: z.int(),
    added: z.int(),
    updated: z.int(),
    unchanged: z.int(),
    skipped: z.int(),
    invalid: z.int(),
    /** Added subscribers that cannot sign in yet. */
    without_password: z.int(),
    /** Added or updated subscribers without a service, who get no speed limit. */
    without_service: z.int().optional(),
    /** Added or updated subscribers whose expiry has passed. */
    expired: z.int().optional(),
    /** Added or updated subscribers that are not active. */
    inactive: z.int().optional(),
    /** Rows with a suspicious value, whether refused or accepted. */
    suspicious: z.int().optional(),
    /** Updated subscribers who lose time: their expiry lay ahead, or was never, and becomes earlier. */
    shortened: z.int().optional(),
    /** Those of them who may have paid since the file was written, because the change journal cannot rule that out. */
    shortened_unchecked: z.int().optional(),
    /** Subscribers who keep their expiry because of `keep_longer_expiries`. */
    longer_kept: z.int().optional(),
    /** Subscribers who keep a value that was changed after `exported_at`. */
    newer_kept: z.int().optional(),
    /** Skipped rows whose subscriber was deleted or renamed after `exported_at`. */
    gone: z.int().optional(),
  }),
  /** By field: how many of the updated subscribers get another value. A field that changes for nobody is missing. */
  changes: z.partialRecord(z.enum(IMPORT_FIELDS), z.int()).optional(),
  /** The first 20 of `counts.shortened`. `from` null: never. */
  shortened: z.array(namedRowSchema.extend({ from: timestampSchema.nullable(), to: timestampSchema })).optional(),
  /** The first 20 of `counts.newer_kept`. */
  newer_kept: z.array(namedRowSchema.extend({ fields: z.array(z.enum(IMPORT_FIELDS)) })).optional(),
  /** The first 20 of `counts.gone`. */
  gone: z.array(namedRowSchema).optional(),
  /** The first 100. */
  errors: z.array(rowErrorSchema),
  /** One of each kind. They do not stop the import. */
  warnings: z.array(warningSchema).optional(),
  /** The first 10 valid rows. */
  preview: z.array(
    z.object({
      row: z.int(),
      action: actionSchema,
      username: z.string(),
      has_password: z.boolean(),
      service_name: z.string().nullable(),
      reseller_name: z.string().nullable(),
      expires_at: timestampSchema.nullable(),
      is_active: z.boolean(),
      fixed_ip: z.string().nullable(),
      note: z.string(),
    }),
  ),
});
export type ImportReport = z.infer<typeof reportSchema>;

const progressSchema = z.object({
  type: z.literal('progress'),
  phase: z.enum(['checking', 'saving']),
  done: z.int(),
  total: z.int(),
});
export type ImportProgress = z.infer<typeof progressSchema>;

/** One line of the reply. The last one is the report, or a fault that came after the reply had begun. */
export const importLineSchema = z.discriminatedUnion('type', [
  progressSchema,
  reportSchema,
  errorReplySchema.extend({ type: z.literal('fault') }),
]);
export type ImportLine = z.infer<typeof importLineSchema>;
