/** What servers sign when they call each other (docs/safety.md#signatures), and the number of a change of their secret. */
import { z } from 'zod';
import { termSchema } from '../primitives.ts';

/** Identifies a rotation: a change of the shared values. The newest has the highest term, and there the highest number. */
export const rotationIdSchema = z.object({ term: termSchema, number: z.int().nonnegative() });
export type RotationId = z.infer<typeof rotationIdSchema>;

/**
 * The signed content of the header X-Cluster-Token. `iss` says who calls: `node:<id>`, or `server:<uuid>` on join and
 * preflight.
 */
export const clusterTokenClaimsSchema = z.object({
  iss: z.string().max(100),
  aud: z.string().max(300),
  iat: z.number(),
  exp: z.number(),
  jti: z.string().max(100),
  /** SHA-256 of the body, base64url. Without a body: the hash of zero bytes. */
  body_sha256: z.string().max(64),
  /** The nonce from a 401 CLOCK_SKEW reply. Only in the call that the caller repeats after that reply. */
  nonce: z.string().max(100).optional(),
  /** Random id, new at each start of the caller's panel (docs/safety.md#copies). Missing: an older panel. */
  start_id: z.string().max(64).optional(),
});
export type ClusterTokenClaims = z.infer<typeof clusterTokenClaimsSchema>;

/** The signed content of the header X-Cluster-Reply. */
export const clusterReplyClaimsSchema = z.object({
  in_reply_to: z.string(),
  status: z.number(),
  body_sha256: z.string(),
  iat: z.number(),
});
