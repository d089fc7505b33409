/** Going back: a diverged old main becomes main again, and keeps its rows (docs/failover.md#going-back). */
import { z } from 'zod';
import { typedNameSchema } from '../messages/names.ts';
import { reasonSchema, reasonTextSchema } from '../primitives.ts';
import { prepareBodySchema } from './role-change.ts';

export const goBackBodySchema = z
  .object({
    /** The display name of the old main. */
    confirm: typedNameSchema,
    reason: reasonTextSchema.optional(),
    /** The display name of the present main: go back even if a part of its WAL is missing. An older main refuses this field. */
    accept_gap: typedNameSchema.optional(),
  })
  .strict();
export type GoBackBody = z.infer<typeof goBackBodySchema>;

/** What may stay behind, and the name for `accept_gap`. */
const goBackGapSchema = reasonSchema.omit({ code: true }).extend({ name: z.string() });
export type GoBackGap = z.infer<typeof goBackGapSchema>;

export const goBackPreviewSchema = z.object({
  /** Why main would refuse to go back now. Empty: it would begin, with a trial list of its own rows. */
  reasons: z.array(reasonSchema),
  /** Missing: no comparison or trial has found a gap that an admin could accept. */
  gap: goBackGapSchema.optional(),
});

/**
 * Main's request to the old main, with the stages of a switchover. It has its own route, so an older panel cannot take it for a
 * switchover. With `take_over`, `last_lsn` is the end of main's list, whose id is `operation_id`.
 */
export const prepareGoBackBodySchema = prepareBodySchema.omit({ kind: true, last_is_checkpoint: true }).strict();
export type PrepareGoBackBody = z.infer<typeof prepareGoBackBodySchema>;

/** Empty: the old main is ready. */
export const prepareGoBackReplySchema = z.object({ reasons: z.array(reasonSchema) });
