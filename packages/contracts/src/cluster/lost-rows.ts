/**
 * After a failover, the old main may have rows that the new main never got. They are kept in a list before the repair removes
 * them (docs/failover.md#rows-of-the-old-main).
 *
 * A row has up to three versions, which have the same names everywhere: `old` is the old main's, `main` is the present main's, and
 * `earlier` has the values that the old main has replaced.
 */
import { z } from 'zod';
import { pageLimitSchema } from '../api/paging.ts';
import { lsnSchema, nodeIdSchema, reasonSchema, timestampSchema, uuidSchema } from '../primitives.ts';

/** A row: each column with its value as PostgreSQL writes it. A secret is replaced by `hidden:` and a code that changes with it. */
export const valuesSchema = z.record(z.string(), z.string().nullable());
export type RowValues = z.infer<typeof valuesSchema>;

export const HIDDEN = 'hidden:';

/** What the old main has done with a row after the new main was promoted. */
export const rowActSchema = z.enum(['created', 'changed', 'deleted']);

export const lostRowSchema = z.object({
  table: z.string(),
  act: rowActSchema,
  /** When the last change was committed. */
  at: timestampSchema.nullable(),
  /** Who made the last change, if the audit log knows it. */
  by: z.string().nullable(),
  /** The row on the old main. null: it was deleted there. */
  old: valuesSchema.nullable(),
  /** The row on main at the time of the list. null: main has no such row. */
  main: valuesSchema.nullable(),
  /** Main has changed or deleted this row too, or has given its key to another row. A change of `open_sessions` does not count. */
  is_changed_on_main: z.boolean(),
  /**
   * The columns that the old main has changed, with their values at the fork; for a new row, at its creation. A deleted row has all.
   * Missing: the row is not from the change journal.
   */
  earlier: valuesSchema.optional(),
});
export type LostRow = z.infer<typeof lostRowSchema>;

/** A row of `idempotency_keys`. `reply` is JSON. */
const requestKeySchema = z.object({
  id: z.string(),
  fingerprint: z.string(),
  reply: z.string(),
  expires_at: timestampSchema,
});
export type RequestKey = z.infer<typeof requestKeySchema>;

/** A row of `cluster_sessions`: whose session it is, and the session time of the first record that this server stored. */
const sessionSubscriberSchema = z.object({ id: z.string(), created_at: z.string(), first_seconds: z.string() });
export type SessionSubscriber = z.infer<typeof sessionSubscriberSchema>;

/** A row as the servers keep it. No reply to a person has these fields, and an older panel ignores them. */
export const storedRowSchema = lostRowSchema.extend({
  /** The secrets that are hashed, or encrypted with PANEL_ENCRYPTION_KEY, by column. */
  sealed: z.record(z.string(), z.string()).optional(),
  /** The idempotency key of each transaction that wrote the row, oldest first. null: it had none. Missing: none had one. */
  requests: z.array(requestKeySchema.nullable()).optional(),
  /** The id of a journal entry for each of those transactions. For a change that was added from a list, it is that of its origin. */
  entries: z.array(uuidSchema).optional(),
  /** The columns that each of them has changed. Missing: there is only one. */
  entry_columns: z.array(z.array(z.string())).optional(),
  /** Who `reseller_id` is. Panel accounts are not in the journal, so a list with a gap may lack a new one. */
  reseller: z.object({ username: z.string(), created_at: z.string() }).optional(),
  /** Only for a session. Missing: nobody had its name, or the list is of an older panel. */
  subscriber: sessionSubscriberSchema.optional(),
});
export type StoredRow = z.infer<typeof storedRowSchema>;

/** Returns what a person calls this row. null: it has no name. */
export function nameOfRow(row: RowValues | null): string | null {
  return row?.['username'] ?? row?.['name'] ?? row?.['subscriber_name'] ?? null;
}

/** The tables of the change journal, parents first. Each has the key `id`. */
export const JOURNALLED_TABLES: readonly string[] = [
  'services',
  'bandwidth_rules',
  'nas_devices',
  'subscribers',
  'invoices',
  'reseller_transactions',
];

/** The tables whose new rows "Add all" inserts, parents first. Panel accounts give access, so an admin adds each one. */
export const BUSINESS_TABLES: readonly string[] = [...JOURNALLED_TABLES, 'radacct'];

/** An admin may say that main's row with the same value in this column is the same one. By table. */
export const UNIQUE_NAMES: ReadonlyMap<string, string> = new Map([
  ['subscribers', 'username'],
  ['services', 'name'],
  ['bandwidth_rules', 'name'],
  ['nas_devices', 'name'],
  ['users', 'username'],
]);

/** A foreign key: the table to which it refers, and each own column with the column of that table. */
const referenceSchema = z.object({
  table: z.string(),
  sql_name: z.string(),
  columns: z.array(z.tuple([z.string(), z.string()])),
});

export const rowColumnSchema = z.object({
  name: z.string(),
  is_key: z.boolean(),
  /** The database counts its values. */
  is_counted: z.boolean(),
  /** The database computes it from other columns. */
  is_generated: z.boolean(),
});

export const lostTableSchema = z.object({
  name: z.string(),
  /** The quoted name for SQL. */
  sql_name: z.string(),
  columns: z.array(rowColumnSchema),
  /** Its NOT NULL columns, and its foreign keys. Missing: a list of an older panel. */
  required: z.array(z.string()).optional(),
  references: z.array(referenceSchema).optional(),
  created: z.int().nonnegative(),
  changed: z.int().nonnegative(),
  deleted: z.int().nonnegative(),
  /** How many of the changed subscribers were renewed. Missing: none, or an older panel has made or stored the list. */
  renewed: z.int().positive().optional(),
  newest_at: timestampSchema.nullable(),
  /** Missing: a list of an older panel. */
  oldest_at: timestampSchema.nullable().optional(),
});
export type LostTable = z.infer<typeof lostTableSchema>;

export const lostRowListSchema = z.object({
  id: uuidSchema,
  /** The old main. */
  node_id: nodeIdSchema,
  node_name: z.string(),
  /** Where the histories of the two servers part, and where the old main's ends. */
  fork_lsn: lsnSchema,
  last_lsn: lsnSchema,
  /** The WAL between these two. Missing: a list of an older panel. */
  bytes: z.number().nonnegative().optional(),
  made_at: timestampSchema,
  /** The last commit that both servers have, and main's first transaction after it. Missing: not known. */
  forked_at: timestampSchema.optional(),
  next_xid: z.int().positive().optional(),
  /** The verdict of this cluster names the rows until each is added or given up. Missing: it was closed under an older panel. */
  cluster_id: uuidSchema.optional(),
  /** The rows of `JOURNALLED_TABLES` are from the change journal, so missing WAL hides none of them. */
  uses_journal: z.literal(true).optional(),
  /** An admin has agreed to go back although WAL is missing. */
  is_gap_accepted: z.literal(true).optional(),
  /** Each table comes after the ones to which its rows refer. */
  tables: z.array(lostTableSchema),
  /** What is not in the list. Empty: every row is. */
  gaps: z.array(reasonSchema),
});
export type LostRowList = z.infer<typeof lostRowListSchema>;

/** Returns when the two histories parted. For a list of an older panel, that is the time of its oldest row. */
export function forkTimeOf({ forked_at: forkedAt, tables, made_at: madeAt }: LostRowList): string {
  return forkedAt ?? tables.flatMap((table) => table.oldest_at ?? table.newest_at ?? []).sort()[0] ?? madeAt;
}

/** Returns whether this list has the rows with which the history of an old main has parted from main's. */
export function isListOf(
  list: Pick<LostRowList, 'fork_lsn' | 'last_lsn'>,
  divergence: { readonly fork_lsn: string | null; readonly own_last_lsn: string } | null,
): boolean {
  return list.fork_lsn === divergence?.fork_lsn && list.last_lsn === divergence.own_last_lsn;
}

/** This server and another one hold different rows now (docs/failover.md#rows-of-both-sides). */
export const partingSchema = z.object({
  fork_lsn: lsnSchema,
  /** When the promotion was made at which the histories part. null: nobody has recorded it. */
  at: timestampSchema.nullable(),
  other_node_id: nodeIdSchema,
  /** When each of the two servers last took over, by its own record. Without such a record, it has no entry. */
  promoted: z.array(z.object({ node_id: nodeIdSchema, at: timestampSchema })).optional(),
  /** The WAL that main has written since the fork. null: not known, or no server takes writes. */
  mains_bytes: z.number().nonnegative().nullable(),
  /**
   * The newest list of each of the two servers that has one. In the rows of each list, `old` is the version of the server
   * `node_id`, and `main` is the other server's.
   */
  lists: z.array(lostRowListSchema),
  /** While the diverged server still reads a long WAL: its rows from the change journal. They can be read, but not added yet. */
  preview: lostRowListSchema.optional(),
});
export type Parting = z.infer<typeof partingSchema>;

export const lostRowListsReplySchema = z.object({
  /** Newest first. */
  lists: z.array(lostRowListSchema),
  /** Those whose rows the verdict still names. Missing: an older panel. */
  open_ids: z.array(uuidSchema).optional(),
  /** null: no two servers differ, or it is not known where they part. */
  parting: partingSchema.nullable().default(null),
});

export const listOwnRowsBodySchema = z.object({ fork_lsn: lsnSchema }).strict();

export const someLostRowsQuerySchema = z.object({ table: z.string().max(200).optional() });
export const lostRowsQuerySchema = someLostRowsQuerySchema.extend({
  /** `next` of the last page. */
  after: z.coerce.number().int().nonnegative().default(0),
  limit: pageLimitSchema,
});
/** `number`: the row's place in its list, from 0. It is the same on both servers. */
export const numberedRowSchema = lostRowSchema.extend({ number: z.int().nonnegative() });
export type NumberedRow = z.infer<typeof numberedRowSchema>;
export const lostRowsReplySchema = z.object({ rows: z.array(numberedRowSchema), next: z.int().nullable() });

/** Columns of one row that both servers have changed, and that are decided together. */
export const rowConflictSchema = z.object({
  /** Changes with main's values, so that no choice replaces a value which the admin has not seen. */
  id: z.string(),
  /** Empty: not known, because the row is not from the change journal. */
  earlier: valuesSchema,
  /** null: that server has deleted the row. */
  old: valuesSchema.nullable(),
  main: valuesSchema.nullable(),
  /** Only if both have renewed a subscriber: the expiry after one further renewal. */
  renews_to: timestampSchema.optional(),
  /** The version that this renewal continues, with its service and reseller. */
  renews: z.enum(['old', 'main']).optional(),
  /** Only if the other version was renewed several times: how often, and the expiry after as many further renewals. */
  renewals: z.int().positive().optional(),
  renews_all_to: timestampSchema.optional(),
});
export type RowConflict = z.infer<typeof rowConflictSchema>;

/** Send `renew_all` only for a conflict with `renews_all_to`. */
const conflictChoiceSchema = z.enum(['old', 'main', 'renew', 'renew_all']);
export type ConflictChoice = z.infer<typeof conflictChoiceSchema>;

export const duplicateChoiceSchema = z.enum(['add', 'already_there']);

export const addLostRowBodySchema = z
  .object({
    /** The row's `number` in the list. */
    number: z.int().nonnegative(),
    /** If main has given the key of a created row to another row, the database counts a new key. */
    with_new_key: z.boolean().default(false),
    /**
     * For a suspected duplicate: `add` it anyway, or note that main's row is the same one. It has no default, because an older main
     * refuses it. Send it only after a refusal that names this field, for a row with `earlier` whose name main has, or if main has
     * sent `options`.
     */
    if_duplicate: duplicateChoiceSchema.optional(),
    /** A choice for each of the row's conflicts, by its `id`. An older main names no conflicts, and refuses this field. */
    keep: z.record(z.string().max(64), conflictChoiceSchema).optional(),
    /** Other values for the columns that main has named as `taken`. An older main names none, and refuses this field. */
    instead: z.record(z.string().max(64), z.string().max(200).nullable()).optional(),
  })
  .strict();

/** A row of a list that is on main now. */
export const addedRowSchema = z.object({
  number: z.int().nonnegative(),
  at: timestampSchema,
  by: z.string(),
  /** The key that the row has on main. null: it is the one in the list. */
  new_key: valuesSchema.nullable(),
  /** Its secrets that are not on main, because the list does not have them. A person must set them again. */
  missing_secrets: z.array(z.string()),
  /** Main had a row of its own for the same request, so nothing was written. */
  was_there: z.literal(true).optional(),
  /** An admin has chosen between the values of the two servers. */
  had_conflict: z.literal(true).optional(),
});
export type AddedRow = z.infer<typeof addedRowSchema>;
export const addLostRowReplySchema = addedRowSchema.extend({
  /** The call had a choice, but the row was settled before, so the choice has changed nothing. */
  was_settled: z.literal(true).optional(),
});
export const addedRowsReplySchema = z.object({
  added: z.array(addedRowSchema),
  /** How many they are, by table. Missing: main has an older panel. */
  counts: z.record(z.string(), z.int().positive()).optional(),
  /** "Add all" takes `with_changes`. Missing: main has an older panel, which refuses that field. */
  offers_changes: z.literal(true).optional(),
  /** The numbers of the rows that an admin has given up, and how many they are, by table. Missing: main has an older panel. */
  given_up: z.array(z.int().nonnegative()).optional(),
  given_up_counts: z.record(z.string(), z.int().positive()).optional(),
  /** How many of the open and of the given-up rows are changes or deletions, by table. Missing: main has an older panel. */
  open_changes: z.record(z.string(), z.int().positive()).optional(),
  given_up_changes: z.record(z.string(), z.int().positive()).optional(),
  /** How many of those changes are renewals. Missing: main has an older panel. */
  open_renewals: z.int().nonnegative().optional(),
  given_up_renewals: z.int().nonnegative().optional(),
  /** The numbers of the oldest open rows that "Add all" never takes, such as deletions. Missing: main has an older panel. */
  manual: z.array(z.int().nonnegative()).optional(),
  /** The numbers of the open panel accounts, oldest first. Other rows may refer to them. Missing: main has an older panel. */
  staff: z.array(z.int().nonnegative()).optional(),
  /** "Add all" takes `with_questions`, and main has the routes `duplicates`, `progress` and `open`. */
  offers_questions: z.literal(true).optional(),
});
export type AddedRows = z.infer<typeof addedRowsReplySchema>;

export const giveUpRowsBodySchema = z
  .object({
    /** A row's `number` in the list, or `all` that main still lacks. */
    number: z.union([z.int().nonnegative(), z.literal('all')]),
  })
  .strict();
export const giveUpRowsReplySchema = z.object({
  /** How many rows this call has given up, by table. */
  given_up: z.record(z.string(), z.int().positive()),
});

export const addAllRowsBodySchema = z
  .object({
    /** Only say what would be added and skipped. */
    preview: z.boolean().default(false),
    /** `next` of the last reply. A preview always begins at the first row. */
    after: z.int().nonnegative().default(0),
    /**
     * Also repeat the changes that do not conflict with main's, and merge RADIUS' rows. It has no default, because an older main
     * refuses it: see `offers_changes`.
     */
    with_changes: z.boolean().optional(),
    /** Also name all `questions` and `duplicates`. It has no default, because an older main refuses it: see `offers_questions`. */
    with_questions: z.boolean().optional(),
  })
  .strict();

/** The code of the reason with which "Add all" skips a row that main may have already. */
export const SUSPECTED_DUPLICATE = 'SUSPECTED_DUPLICATE';

/** A new row of the list, and a new row of main that seems to be the same one. */
const duplicateSchema = z.object({
  number: z.int().nonnegative(),
  table: z.string(),
  /** For an invoice or a payment: whose it is. */
  name: z.string().nullable(),
  main_id: z.string(),
  /** Only for an invoice or a payment. Any other pair has equal values. */
  money: z
    .object({
      amount_minor: z.int(),
      old_id: z.string(),
      old_at: timestampSchema,
      main_at: timestampSchema,
      /** Missing: the company's present one. */
      old_currency: z.string().optional(),
      main_currency: z.string().optional(),
    })
    .optional(),
});
export type Duplicate = z.infer<typeof duplicateSchema>;

export const addAllRowsReplySchema = z.object({
  /** How many new rows this call has added, by table. */
  added: z.record(z.string(), z.int().positive()),
  /** How many changes it has repeated, by table. Only with `with_changes`. */
  changed: z.record(z.string(), z.int().positive()).optional(),
  /** How many rows main had already, from a repeated request or another list. By table. Missing: none. */
  already_there: z.record(z.string(), z.int().positive()).optional(),
  /** The first of the invoices whose number has changed. In a preview, `to` is null. Missing: none. */
  new_numbers: z.array(z.object({ from: z.string(), to: z.string().nullable() })).optional(),
  /** How many of them have a new key, and how many lack a password or secret. */
  renumbered: z.int().nonnegative(),
  without_secret: z.int().nonnegative(),
  skipped_count: z.int().nonnegative(),
  /** The first of the skipped rows. */
  skipped: z.array(
    z.object({ number: z.int().nonnegative(), table: z.string(), name: z.string().nullable(), reason: reasonSchema }),
  ),
  /** Only with `with_questions`: each skipped row is a question, or one of the `duplicates`, or waits for another row's answer. */
  questions: z.array(z.object({ number: z.int().nonnegative(), table: z.string() })).optional(),
  duplicates: z.array(duplicateSchema).optional(),
  waiting: z.int().nonnegative().optional(),
  /** Where the call has stopped, because its time was up. null: at the end. */
  next: z.int().nullable(),
});
export type AddAllResult = z.infer<typeof addAllRowsReplySchema>;

/** `after`: as for "Add all". */
export const mergeLostRowsBodySchema = z.object({ list_id: uuidSchema, after: z.int().nonnegative() }).strict();

export const takeRejoinBodySchema = z.object({ list_id: uuidSchema }).strict();
export const rejoinMemberReplySchema = z.object({
  /** What an admin must run on that server. null: its panel runs the script. */
  script_command: z.string().nullable(),
});

/** A row of the old main, before main's version of it is known. */
export const foundRowSchema = storedRowSchema.omit({ main: true, is_changed_on_main: true }).extend({
  /**
   * Where the row was at the fork, such as `(3,1)`. Main's data were a copy of the old main's, so the same row was there too. null:
   * the row is new.
   */
  place: z.string().nullable(),
  /** The row may be new in spite of `place`. If main does not have it, it is. */
  may_be_new: z.boolean(),
  /**
   * Only for a subscriber: each older transaction had ended at the fork. Without it, main cannot prove that it has changed only
   * `open_sessions`. An older main ignores it.
   */
  settled_xid: z.int().nonnegative().optional(),
  /** Only for a row of the journal: its later entries are on one server only. */
  shared_lsn: lsnSchema.optional(),
});
export type FoundRow = z.infer<typeof foundRowSchema>;

/** With both versions, `act` may differ: a row that was deleted and created again with its key was changed. */
export const mainsVersionSchema = lostRowSchema.pick({
  act: true,
  main: true,
  is_changed_on_main: true,
  earlier: true,
});
export type MainsVersion = z.infer<typeof mainsVersionSchema>;

/** An old main sends a part of its list to main. */
export const takeLostRowsBodySchema = z
  .object({
    list_id: uuidSchema,
    is_first: z.boolean(),
    /** The first transaction of main after the fork has this number. */
    next_xid: z.int().nonnegative(),
    rows: z.array(foundRowSchema).max(200),
    /** Only with the last part. */
    list: lostRowListSchema.nullable(),
  })
  .strict();
export const takeLostRowsReplySchema = z.object({ versions: z.array(mainsVersionSchema) });

export const MAX_ASKED_ENTRIES = 4_000;

/** Asks what the other server's journal has. Before a list, `range` is asked once, and then the `ids` in parts. */
export const compareJournalsBodySchema = z
  .object({
    /** The caller's pruning mark, and the fork. */
    range: z.object({ after_lsn: lsnSchema, fork_lsn: lsnSchema }).strict().nullable(),
    ids: z.array(uuidSchema).max(MAX_ASKED_ENTRIES),
  })
  .strict();
export const compareJournalsReplySchema = z.object({
  /** null: not asked, or the journal does not reach back to the fork. */
  range: z
    .object({
      /** The later of the two pruning marks, and the number of entries from there to the fork. */
      after_lsn: lsnSchema,
      entries: z.int().nonnegative(),
      /** The time of the first entry after the fork. */
      first_own_at: timestampSchema.nullable(),
    })
    .nullable(),
  missing_ids: z.array(uuidSchema),
});
