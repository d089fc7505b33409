/**
 * A role change in which this server takes part, as node.json keeps it (docs/safety.md#grant). Main and the candidate
 * each have their own states.
 */
import { z } from 'zod';
import { nodeIdSchema, termSchema, uuidSchema } from '@proxpanel/contracts/primitives';

/** A time of the boot clock. It is valid only in the boot of the machine that `boot_id` names. */
export const bootInstantSchema = z.object({ boot_id: z.string(), boot_ms: z.number() });
export type BootInstant = z.infer<typeof bootInstantSchema>;

const change = { operation_id: uuidSchema, candidate_node_id: nodeIdSchema, term: termSchema };

/** Main's state in the change. Main saves it before each important step, so that main knows this state after a restart. */
const mainsHandoverSchema = z.object({
  ...change,
  side: z.literal('main'),
  /**
   * * `shutting`: main ends its writes. The candidate has no grant yet, so it may not promote itself.
   * * `granted`: main has given the grant, its permission for the candidate to promote itself.
   * * `rolled_back`: main has taken the change back, and gives no grant for it any more.
   *
   * Main deletes the handover when the change is over.
   */
  state: z.enum(['shutting', 'granted', 'rolled_back']),
  way: z.enum(['stop', 'demote', 'dead']),
  /** Main's timeline before it stopped writes. If main's database writes on a higher timeline, it was promoted again. */
  own_timeline: z.int().nullable().default(null),
  /** Until this time the candidate may still promote itself. Null: main has never given the grant. */
  good_until: bootInstantSchema.nullable(),
});

/** The candidate saves this before it asks main for the grant. The candidate deletes it when it has become main. */
const candidacySchema = z.object({
  ...change,
  side: z.literal('candidate'),
  state: z.enum(['asked', 'granted']),
  /** pg_promote must return before this time. */
  good_until: bootInstantSchema,
});

/**
 * This operation must never promote this server. If main sends a late request for it, this server finds this entry and
 * refuses.
 */
const discardedSchema = z.object({ ...change, side: z.literal('candidate'), state: z.literal('discarded') });

export const handoverSchema = z.union([mainsHandoverSchema, candidacySchema, discardedSchema]);
export type Handover = z.infer<typeof handoverSchema>;
export type MainsHandover = z.infer<typeof mainsHandoverSchema>;

/** Only older versions of the panel read these fields, and they accept no handover without them. */
const fieldsOfOlderVersions = {
  way: null,
  own_timeline: null,
  good_until: null,
  last_lsn: null,
  last_is_checkpoint: false,
};

export function writtenHandover(handover: Handover): z.input<typeof handoverSchema> {
  return { ...fieldsOfOlderVersions, ...handover };
}
