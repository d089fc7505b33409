/** Whether a server takes writes, and which ones a main refuses while it is cut off (docs/api.md#read-only-servers). */
import { z } from 'zod';
import { Fault } from '../fault.ts';
import { say } from '../messages/say.ts';
import { sentenceSchema, type Reason } from '../primitives.ts';

export const writesSchema = sentenceSchema.extend({
  allowed: z.boolean(),
  /** This server is a main that refuses only sales (docs/safety.md#cut-off). */
  is_cut_off: z.literal(true).optional(),
});

const WHY = say('This server has lost its network, and another one may take over. So it sells nothing now.');

export const WRITES_WHILE_CUT_OFF: z.infer<typeof writesSchema> = { allowed: false, is_cut_off: true, ...WHY };

/** An admin must be able to lock somebody out. So changes of existing accounts go on, beside the cluster's own operations. */
const NO_SALE = /^\/api\/(?:cluster|auth|people|resellers)\//;

/** Returns whether a main that is cut off refuses a write to this path, which may also be one of the endpoint table. */
export function isSale(path: string): boolean {
  return !NO_SALE.test(path);
}

export function cutOffFault(): Fault {
  return new Fault('READ_ONLY', WHY.sentence, { reasons: [{ code: 'cut_off', ...WHY }] });
}

export function isCutOffRefusal(reasons: readonly Reason[] = []): boolean {
  return reasons.some(({ code }) => code === 'cut_off');
}

/** Returns whether a request's body asks only what its write would do. */
export const isPreview = (body: unknown): boolean => (body as { preview?: unknown } | undefined)?.preview === true;
