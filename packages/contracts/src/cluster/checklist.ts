/** The checklist after a failover: what is left to do, and who has done it (docs/failover.md#after-a-failover). */
import { z } from 'zod';
import { nodeIdSchema, reasonTextSchema, timestampSchema, uuidSchema, sentenceSchema } from '../primitives.ts';

/** The facts of the failover. They are written once, when the list is created. */
export const takeoverSchema = z.object({
  kind: z.enum(['automatic_failover', 'emergency_promotion']),
  /** Who asked for the failover. `automatic failover`: no person did. */
  actor: z.string(),
  reason: z.string().nullable(),
  to_node_id: nodeIdSchema,
  to_name: z.string(),
  /** The old main. null: not known. */
  from_node_id: nodeIdSchema.nullable(),
  from_name: z.string().nullable(),
  /** When the old main was last heard and took writes. null: not known. */
  heard_at: timestampSchema.nullable(),
  decided_at: timestampSchema,
  /** Since when the new main takes writes. */
  writing_at: timestampSchema,
  /** Bytes that the old main had written up to `lost_known_at`, and that the new main lacks. null: not known. */
  lost_bytes: z.number().nonnegative().nullable(),
  lost_known_at: timestampSchema.nullable(),
  /**
   * Bytes that the old main held and the new main lacks, as the old main found when it came back. null or missing: the two were
   * not compared yet.
   */
  proved_lost_bytes: z.number().nonnegative().nullable().optional(),
  /** The old main's rows that the new main lacks, by table, without logs. Missing: there is no complete list of them. */
  missing_rows: z.record(z.string(), z.int().positive()).optional(),
  /** Those of them that are changes or deletions, and no new rows. */
  missing_changes: z.record(z.string(), z.int().positive()).optional(),
  /** Those of the changes that are renewals. */
  missing_renewals: z.int().nonnegative().optional(),
});
export type Takeover = z.infer<typeof takeoverSchema>;

export const lineStates = ['open', 'done', 'waived'] as const;

export const checklistLineSchema = sentenceSchema.extend({
  /** Unique in its list: the kind, and for a router also its id. */
  key: z.string(),
  /**
   * `writes`, `redis`, `old_main`, `kept_rows`, `uploads`, `dns`, `certificate`, `router`, `tell` or `backup`. Newer servers may
   * add some.
   */
  kind: z.string(),
  /** The server or router that the line is about. null: none. */
  name: z.string().nullable(),
  /** What the server found, as a code with its facts, and as a sentence. */
  code: z.string(),
  params: z.record(z.string(), z.union([z.string(), z.number(), z.null()])),
  /** The command that does the work of this line. null: there is none. */
  command: z.string().nullable(),
  /** A person may say that this is done. False: the server itself knows it. */
  by_hand: z.boolean(),
  state: z.enum(lineStates),
  /** Who ended this line, and when. `by` is null if the server found it done. null: the line is open. */
  settled: z
    .object({ at: timestampSchema, by: z.string().nullable(), node_id: nodeIdSchema, reason: z.string().nullable() })
    .nullable(),
});
export type ChecklistLine = z.infer<typeof checklistLineSchema>;

export const checklistSchema = z.object({
  promotion_id: uuidSchema,
  opened_at: timestampSchema,
  /** When the last open line was ended. null: a line is still open. */
  closed_at: timestampSchema.nullable(),
  /** The name by which people open the panel. null: nobody has typed it yet. */
  panel_name: z.string().nullable(),
  takeover: takeoverSchema,
  lines: z.array(checklistLineSchema),
  /** True if another server has become main since, so that the tasks no longer apply. Only a read has this field. */
  is_obsolete: z.boolean().optional(),
});
export type Checklist = z.infer<typeof checklistSchema>;

/** Ends lines, or opens them again. A person who leaves a line out (`waived`) has to say why. */
export const settleLinesBodySchema = z
  .object({
    keys: z.array(z.string().max(100)).min(1, 'Name at least one line.').max(1_000),
    state: z.enum(lineStates),
    reason: reasonTextSchema.optional(),
  })
  .strict()
  .refine(({ state, reason = '' }) => state !== 'waived' || reason !== '', {
    path: ['reason'],
    message: 'Say why this is skipped.',
  });
export type SettleLinesBody = z.infer<typeof settleLinesBodySchema>;

const DNS_NAME = /^(?=.{1,253}$)([a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9])?\.)+[a-z]([a-z0-9-]{0,61}[a-z0-9])?$/;

export const panelNameBodySchema = z
  .object({
    name: z
      .string({ error: 'The name is missing.' })
      .trim()
      .toLowerCase()
      .regex(DNS_NAME, 'Type only the name, such as panel.example.net.'),
  })
  .strict();

/** Returns the task of a line. */
export function titleOfLine({ kind, name }: Pick<ChecklistLine, 'kind' | 'name'>): string {
  switch (kind) {
    case 'writes':
      return 'Accept writes';
    case 'redis':
      return 'Promote Redis';
    case 'dns':
      return name === null ? 'Update DNS' : `Update DNS for ${name}`;
    case 'certificate':
      return 'Check the certificate';
    case 'router':
      return name === null ? 'Check the routers' : `Check router ${name}`;
    case 'uploads':
      return 'Check the images';
    case 'old_main':
      return `Rejoin ${name ?? 'the old main'}`;
    case 'kept_rows':
      return `Review the rows that only ${name ?? 'the old main'} had`;
    case 'backup':
      return 'Resume backups';
    case 'tell':
      return 'Notify your team';
    default:
      return name ?? kind;
  }
}
