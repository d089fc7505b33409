/** The checks by which a secondary without an arbiter tells a dead main from its own isolation (docs/safety.md#isolation). */
import { z } from 'zod';
import { apiUrlSchema, nodeIdSchema } from '../primitives.ts';
import { say } from '../messages/say.ts';
import { normalizeAddress } from '../values/address.ts';

export const MAX_WITNESSES = 8;
export const MAX_OWN_URLS = 16;

/** Loopback, multicast, broadcast and "any" name no other machine. */
const NO_OTHER_MACHINE = /^(0|127|22[4-9]|2[3-5]\d)\.|^[0:]+1?$|^ff[0-9a-f]{2}:/i;

const witnessAddressSchema = z
  .string()
  .overwrite(normalizeAddress)
  .refine(
    (text) => z.regexes.ipv4.test(text) || z.ipv6().safeParse(text).success,
    say('A witness is an IP address, such as 192.0.2.1.').sentence,
  )
  .refine((text) => !NO_OTHER_MACHINE.test(text), say('A witness must be another machine.').sentence);

export const witnessAddressesSchema = z
  .array(witnessAddressSchema)
  .max(MAX_WITNESSES, say('At most 8 witnesses.').sentence);

/** Splits a typed list at commas, semicolons and spaces. */
export function splitAddresses(text: string): string[] {
  return [...new Set(text.split(/[\s,;\u060c\u061b]+/).filter((part) => part !== ''))];
}

const triedAddressSchema = z.object({
  address: z.string(),
  /** At the last attempt. null: not tried since the panel's start. */
  answers: z.boolean().nullable(),
});

const ownChecksSchema = z.object({
  /** Empty: the check is not armed. */
  witnesses: z.array(triedAddressSchema),
  /** It has witnesses, and neither they nor any router answers. */
  is_isolated: z.boolean(),
  /** False: its system allows no ping without privileges, so only TCP is tried. */
  may_ping: z.boolean(),
  /** The other members' other addresses. */
  other_paths: z.array(triedAddressSchema.extend({ node_id: nodeIdSchema })),
});
export type OwnChecks = z.infer<typeof ownChecksSchema>;

/** Part of a member's reply to a probe. Never sent in a request, which an older panel would refuse. */
export const isolationReportSchema = ownChecksSchema.extend({
  /** Its panel at each address of its machine. */
  urls: z.array(apiUrlSchema).max(MAX_OWN_URLS),
  /** It is main, its commits wait neither for a standby nor for its disk, and it has not lost all its witnesses. */
  is_serving: z.boolean(),
  /** Its network has returned lately, so it counts main's silence from then, and takes over later than the others. */
  counts_anew: z.boolean(),
});
export type IsolationReport = z.infer<typeof isolationReportSchema>;

export const isolationStatusSchema = z.object({
  node_id: nodeIdSchema,
  /** False: this member does not answer now, so `checks` is its last report. */
  is_current: z.boolean(),
  /** null: this member makes no checks. They are off, or its panel is older. */
  checks: ownChecksSchema.nullable(),
});
export type IsolationStatus = z.infer<typeof isolationStatusSchema>;
