/** Going back: a diverged old main becomes main again, and keeps its rows (docs/failover.md#going-back). */
import { z } from 'zod';
import { typedNameSchema } from '../messages/names.ts';
import { reasonSchema, reasonTextSchema } from '../primitives.ts';
import { prepareBodySchema } from './role-change.ts';

/** `confirm`: the display name of the old main. */
export const goBackBodySchema = z.object({ confirm: typedNameSchema, reason: reasonTextSchema.optional() }).strict();
export type GoBackBody = z.infer<typeof goBackBodySchema>;

export const goBackPreviewSchema = z.object({
  /** Why main would refuse to go back now. Empty: it would begin, with a trial list of its own rows. */
  reasons: z.array(reasonSchema),
});

/**
 * Main's request to the old main, with the stages of a switchover. It has its own route, so an older panel cannot take it for a
 * switchover. With `take_over`, `last_lsn` is the end of main's list, whose id is `operation_id`.
 */
export const prepareGoBackBodySchema = prepareBodySchema.omit({ kind: true, last_is_checkpoint: true }).strict();
export type PrepareGoBackBody = z.infer<typeof prepareGoBackBodySchema>;

/** Empty: the old main is ready. */
export const prepareGoBackReplySchema = z.object({ reasons: z.array(reasonSchema) });
