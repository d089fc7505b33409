/**
 * Schemas for the replies of etcd's JSON API. In these replies, 64-bit numbers are strings, keys and values are base64, and
 * fields with the value zero are missing.
 */
import { z } from 'zod';

const int64 = z.string().regex(/^-?\d{1,20}$/);
const revision = int64.transform(Number);
const base64Text = z
  .string()
  .default('')
  .transform((text) => Buffer.from(text, 'base64').toString('utf8'));

const header = z.object({ cluster_id: int64, revision });

const keyValue = z.object({
  key: base64Text,
  value: base64Text,
  mod_revision: revision,
  lease: int64.default('0'),
});
export type KeyValue = z.infer<typeof keyValue>;

const range = z.object({ kvs: z.array(keyValue).default([]) });

export const rangeReply = range.extend({ header });

/**
 * The reply to a transaction. A transaction may also say what to do if its comparison fails. Here this is always one request
 * that reads keys.
 */
export const txnReply = z.object({
  header,
  succeeded: z.boolean().default(false),
  responses: z.array(z.object({ response_range: range.optional() })).default([]),
});
export type TxnReply = z.infer<typeof txnReply>;

export const grantReply = z.object({ TTL: int64.transform(Number) });

/** `TTL` is missing when the lease no longer exists. */
export const keepAliveReply = z.object({ result: z.object({ TTL: int64.default('0').transform(Number) }) });

export const emptyReply = z.object({ header });

export const authenticateReply = z.object({ token: z.string().min(1) });

export const watchLine = z.object({
  result: z.object({
    created: z.boolean().default(false),
    canceled: z.boolean().default(false),
    cancel_reason: z.string().default(''),
    events: z.array(z.unknown()).default([]),
  }),
});

/** The error of a failed call: up to etcd 3.5, from 3.6, and inside a stream (a watch or a renewal). */
export const errorReply = z.union([
  z.object({ error: z.string(), code: z.number() }),
  // gRPC has 16 codes. A proxy may send the same form with an HTTP status, and then another endpoint can still answer.
  z
    .object({ message: z.string(), code: z.int().min(1).max(16) })
    .transform(({ message, code }) => ({ error: message, code })),
  z
    .object({ error: z.object({ message: z.string(), grpc_code: z.number().optional(), code: z.number().optional() }) })
    .transform(({ error }) => ({ error: error.message, code: error.grpc_code ?? error.code ?? 2 })),
]);
