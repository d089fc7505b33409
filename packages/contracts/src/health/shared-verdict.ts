/** What members tell each other so that their pages show one headline (docs/verdict.md#the-headline). */
import { z } from 'zod';
import { lsnSchema, nodeIdSchema } from '../primitives.ts';
import { findingSchema } from './verdict.ts';

const sharedHeadlineSchema = findingSchema.extend({
  seen_by: nodeIdSchema,
  /** With the code, the identity of the condition. */
  node_id: nodeIdSchema.nullable(),
  subject: z.string().nullable(),
});
export type SharedHeadline = z.infer<typeof sharedHeadlineSchema>;

const countSchema = z.int().nonnegative();

/** The rows of an old main's list that need an admin: neither on main yet, nor given up. */
const missingRowsSchema = z.object({
  node_id: nodeIdSchema,
  fork_lsn: lsnSchema,
  subscribers: countSchema,
  /** Reseller transactions. An older main counts invoices here. */
  payments: countSchema,
  /** Changed and deleted rows. */
  changes: countSchema,
  /** A part of `changes`. Missing: an older main. */
  renewals: countSchema.optional(),
  others: countSchema,
  /** These two are parts of `others`, so that an older panel finds the same total. */
  invoices: countSchema.optional(),
  sessions: countSchema.optional(),
  given_up: countSchema.optional(),
  /** Without those that were already there. */
  added: countSchema.optional(),
});
export type MissingRows = z.infer<typeof missingRowsSchema>;

/** These only help the page. So a value that this version does not know must not make a reply invalid. */
export const sharedVerdictSchema = z.object({
  /** Missing: nothing is wrong there, or an older panel. */
  headline: sharedHeadlineSchema.optional().catch(undefined),
  /** From main, which alone knows what was added. */
  missing_rows: z.array(missingRowsSchema).optional().catch(undefined),
  /** The ids of this server's lists that have a `cluster_id`. Missing: an older panel, or one that is starting. */
  followed_lists: z.array(z.string()).optional().catch(undefined),
});
export type SharedVerdict = z.infer<typeof sharedVerdictSchema>;
