/** What an admin needs to decide about the rows of a list (docs/failover.md#decisions). */
import { z } from 'zod';
import { reasonSchema } from '../primitives.ts';
import { duplicateChoiceSchema, rowActSchema, rowConflictSchema, valuesSchema } from './lost-rows.ts';

/** A unique value that another row of main has. */
const takenValueSchema = z.object({
  column: z.string(),
  /** That row. */
  holder: valuesSchema,
  /** A free value for `instead`. null: main knows none. */
  suggestion: z.string().nullable(),
  /** `instead` may also have null for this column. */
  may_be_none: z.boolean(),
});
export type TakenValue = z.infer<typeof takenValueSchema>;

/** What main needs to know before it goes one way with a row. */
const rowOptionSchema = z.object({
  /** Why main refuses this way, whatever the answers. */
  obstacle: reasonSchema.nullable(),
  /** Each needs a choice in `keep`. `obstacle`: why main refuses the old main's version, and a renewal that continues it. */
  conflicts: z.array(rowConflictSchema.extend({ obstacle: reasonSchema.optional() })),
  /** Each needs another value in `instead`, unless main's version of that column is kept. */
  taken: z.array(takenValueSchema),
  /** The secrets of the old main's version that the list lacks. */
  missing_secrets: z.array(z.string()),
});
export type RowOption = z.infer<typeof rowOptionSchema>;

const rowOptionsSchema = z.object({
  /** Main's row to compare with: the same row, the suspected duplicate, or the one that has a taken value. */
  main: valuesSchema.nullable(),
  /** The columns in which that row really differs. References are mapped, and secrets are decrypted. */
  differs: z.array(z.string()),
  /** Why main may have the row already. */
  suspicion: reasonSchema.nullable(),
  /** Both servers have created the row with the same name and values. */
  is_equal: z.boolean(),
  /** With `if_duplicate: "add"`. */
  add: rowOptionSchema,
  /** With `if_duplicate: "already_there"`. null: no row of main can stand for this one. */
  same: rowOptionSchema.nullable(),
});
export type RowOptions = z.infer<typeof rowOptionsSchema>;

export const rowConflictsQuerySchema = z.object({
  number: z.coerce.number().int().nonnegative(),
  if_duplicate: duplicateChoiceSchema.optional(),
});
export const rowConflictsReplySchema = z.object({
  /** Empty: there is nothing to choose. */
  conflicts: z.array(rowConflictSchema),
  /** The names of main's rows to which the values refer, by column and id. */
  names: z.record(z.string(), z.record(z.string(), z.string())),
  /** Found by trying each way without writing. Missing: the row is settled, or main has an older panel. */
  options: rowOptionsSchema.optional(),
});

export const MAX_ANSWERED_DUPLICATES = 1_000;

/** One answer for many of the `duplicates` that "Add all" has named. */
export const answerDuplicatesBodySchema = z
  .object({
    if_duplicate: duplicateChoiceSchema,
    rows: z
      .array(z.object({ number: z.int().nonnegative(), main_id: z.string().max(20) }).strict())
      .min(1)
      .max(MAX_ANSWERED_DUPLICATES),
  })
  .strict();

export const addingProgressReplySchema = z.object({
  /** How many rows of the list were added, found on main, or given up. */
  settled: z.int().nonnegative(),
});

const openRowSchema = z.object({
  number: z.int().nonnegative(),
  act: rowActSchema,
  /** For an invoice or a payment: whose it is. */
  name: z.string().nullable(),
  /** Also a new subscriber who was renewed afterwards. */
  is_renewed: z.boolean(),
  amount_minor: z.int().optional(),
  /** Missing: the company's present one. */
  currency: z.string().optional(),
});
export type OpenRow = z.infer<typeof openRowSchema>;

const countSchema = z.int().nonnegative();
const openTableSchema = z.object({
  name: z.string(),
  created: countSchema,
  changed: countSchema,
  deleted: countSchema,
  renewed: countSchema,
  /** How many of the new rows were changed afterwards, for example marked as paid. */
  changed_later: countSchema,
  /** The sum of the new invoices or payments in `currency`. */
  amount_minor: z.number(),
  /** That of the newest one. Missing: the company's present one. */
  currency: z.string().optional(),
  other_sums: z.array(z.object({ currency: z.string(), amount_minor: z.number() })).optional(),
  /** At most 200, renewals first. */
  rows: z.array(openRowSchema),
});
export type OpenTable = z.infer<typeof openTableSchema>;

/** What giving up the rest would drop. */
export const openRowsReplySchema = z.object({ tables: z.array(openTableSchema) });
