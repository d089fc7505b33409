/** Resellers: users who see only their own subscribers. */
import { z } from 'zod';
import { accountNameSchema, lineSchema, newPasswordSchema, rowVersionSchema } from './primitives.ts';
import { timestampSchema } from '../primitives.ts';

export const resellerSchema = z.object({
  id: z.int(),
  username: z.string(),
  display_name: z.string(),
  is_active: z.boolean(),
  subscriber_count: z.int(),
  /** Sum of the transactions in `currency`, in minor units (for example cents). So it may be higher than the limit for one of them. */
  balance_minor: z.int(),
  /** The company's present currency. This and the next field are missing only if a main with 2.2.0 has saved the reseller. */
  currency: z.string().optional(),
  other_balances: z
    .array(z.object({ currency: z.string(), balance_minor: z.int() }))
    .optional()
    .describe('The balances in former currencies, unless they are zero.'),
  created_at: timestampSchema,
  row_version: rowVersionSchema,
});
export type Reseller = z.infer<typeof resellerSchema>;

export const createResellerBodySchema = z
  .object({ username: accountNameSchema, display_name: lineSchema('The name', 100), password: newPasswordSchema })
  .strict();
export type CreateResellerBody = z.infer<typeof createResellerBodySchema>;

export const changeResellerBodySchema = z
  .object({
    row_version: rowVersionSchema,
    display_name: lineSchema('The name', 100).optional(),
    /** False: the reseller can no longer sign in. The subscribers stay. */
    is_active: z.boolean().optional(),
    password: newPasswordSchema.optional(),
  })
  .strict();
export type ChangeResellerBody = z.infer<typeof changeResellerBodySchema>;

export const resellerListReplySchema = z.object({ resellers: z.array(resellerSchema) });
