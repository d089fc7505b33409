/** The logins of each member, and the few secrets that all members share (docs/safety.md#leavers). */
import { z } from 'zod';
import { promotionSchema } from './role-change.ts';
import { loginSchema, peerSchema } from './peer.ts';
import { rotationIdSchema } from './signed-calls.ts';
import { nodeIdSchema, publicKeySchema, termSchema, uuidSchema, sentenceSchema } from '../primitives.ts';
import { clusterSettingsSchema } from './settings.ts';

/**
 * The logins of one member. Only this member has the passwords. Servers send them only in encrypted form, for this member's
 * public key.
 */
export const memberLoginsSchema = z.object({
  replication: loginSchema,
  redis_replication: loginSchema,
  /**
   * Superuser login that the panel uses for cluster work. It works on every copy of main's database, because a copy contains
   * main's logins.
   */
  cluster_database: loginSchema,
  panel_database: loginSchema,
});
export type MemberLogins = z.infer<typeof memberLoginsSchema>;

/** Secrets that all members must have in common. */
export const sharedValuesSchema = z.object({ cluster_secret: z.string() });
export type SharedValues = z.infer<typeof sharedValuesSchema>;

/** A message with new shared values, before it is encrypted. All members get the new values before anybody uses them. */
export const rotationGrantSchema = rotationIdSchema.extend({
  /** The member that left. All members refuse it from now on. null: nobody left, an admin asked for new values. */
  leaver_node_id: nodeIdSchema.nullable(),
  /** True: main itself encrypted this. False: another member passes on values that it got from a main. */
  by_main: z.boolean(),
  /** Members that left earlier. The receiver may have been away when they left. */
  gone_node_ids: z.array(nodeIdSchema),
  /**
   * The values that are in use until all members have `to`. The receiver may not know them, if it missed the last change. If
   * `from` and `to` are equal, the cluster already uses the new values.
   */
  from: sharedValuesSchema,
  to: sharedValuesSchema,
});
export type RotationGrant = z.infer<typeof rotationGrantSchema>;

/** The reply to a join, before encryption. */
export const joinGrantSchema = z.object({
  cluster_id: uuidSchema,
  node_id: nodeIdSchema,
  main_node_id: nodeIdSchema,
  slot_name: z.string(),
  term: termSchema,
  credentials: memberLoginsSchema,
  /** The shared values. While the cluster changes them, this also contains the next values. */
  rotation: rotationGrantSchema,
  settings: clusterSettingsSchema,
  tls_off_reason: sentenceSchema.optional(),
  peers: z.array(peerSchema),
  /** All promotions of the cluster. The copy of main's database will contain the same list. */
  promotions: z.array(promotionSchema),
  database_bytes: z.number().nonnegative(),
});
export type JoinGrant = z.infer<typeof joinGrantSchema>;

/** Gives a member the next shared values. `sealed` is a RotationGrant, encrypted for the member's public key. */
export const takeRotationBodySchema = z.object({ by_node_id: nodeIdSchema, sealed: z.string().max(4_000) }).strict();

/**
 * Each member has two sets of logins, `a` and `b`. With this body the member asks main to unlock or lock one set (`half`).
 */
export const renewLoginsBodySchema = z
  .object({
    node_id: nodeIdSchema,
    public_key: publicKeySchema,
    half: z.enum(['a', 'b']),
    /**
     * `key_known`: only tells main the member's public key. `open`: unlock this set. `locked`: lock this set, because the
     * member has proved that the other set works.
     */
    wants: z.enum(['key_known', 'open', 'locked']),
  })
  .strict();
export type RenewLoginsBody = z.infer<typeof renewLoginsBodySchema>;
/** `sealed`: the encrypted MemberLogins, as reply to `open`. Otherwise null. */
export const renewLoginsReplySchema = z.object({ sealed: z.string().nullable(), by: publicKeySchema });
