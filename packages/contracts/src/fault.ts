/**
 * An expected failure: one clear sentence for people, and a code from a closed list for programs (CONTRIBUTING.md#style).
 * Any code may throw it. Only `http/` turns it into an HTTP reply.
 */
import { z } from 'zod';
import { reasonSchema, type Reason, type Said, type Sentence } from './primitives.ts';

/**
 * All error codes, each with its HTTP status (docs/api.md#errors). Programs may depend on a code. The sentence in the reply
 * is for people and may change.
 */
export const errorStatusByCode = {
  // Problems of the request itself.
  INVALID_REQUEST: 400,
  INVALID_JSON: 400,
  INVALID_SECRET_FORMAT: 400,
  BODY_TOO_LARGE: 413,
  NOT_AN_IMAGE: 415,
  UNSUPPORTED_MEDIA_TYPE: 415,
  NOT_FOUND: 404,
  METHOD_NOT_ALLOWED: 405,
  TOO_MANY_REQUESTS: 429,
  // Sign-in and access rights.
  NOT_SIGNED_IN: 401,
  BAD_CREDENTIALS: 401,
  /** The password is right, but this person also needs a code (docs/panel.md#second-factor). */
  SECOND_FACTOR_NEEDED: 403,
  WRONG_CODE: 401,
  ADMIN_ONLY: 403,
  CROSS_SITE: 403,
  // Calls between servers.
  SECRET_MISMATCH: 403,
  BAD_TOKEN: 401,
  TOKEN_EXPIRED: 401,
  TOKEN_REPLAYED: 401,
  TOKEN_SPENT: 403,
  CLOCK_SKEW: 401,
  NODE_REMOVED: 410,
  NODE_UNKNOWN: 404,
  /** The caller runs from a copy of a member's disk, while that member is still alive (docs/safety.md#copies). */
  COPIED_SERVER: 409,
  STALE_TERM: 409,
  BAD_REPLY: 502,
  // The present state of this server or cluster does not allow it.
  READ_ONLY: 503,
  DATABASE_DOWN: 503,
  REDIS_DOWN: 503,
  STARTING: 503,
  NOT_MAIN: 409,
  NOT_SECONDARY: 409,
  NOT_CONFIGURED: 409,
  ALREADY_CONFIGURED: 409,
  ALREADY_JOINED: 409,
  SAME_SERVER: 409,
  VERSION_MISMATCH: 409,
  POSTGRES_MISMATCH: 409,
  POSTGRES_UNTRIED: 409,
  PREFLIGHT_FAILED: 409,
  BUSY: 409,
  BLOCKED: 409,
  CONFIRMATION_NEEDED: 409,
  NOT_AVAILABLE: 409,
  GRANT_REFUSED: 409,
  LEASE_HELD: 409,
  ARBITER_AWAY: 503,
  DUPLICATE: 409,
  /** Another person has changed the row since the caller read it. */
  ROW_CHANGED: 409,
  /** The row cannot be deleted, because other rows refer to it. */
  IN_USE: 409,
  /** The Idempotency-Key belongs to another request. */
  KEY_REUSED: 422,
  /** The write with this Idempotency-Key was saved, but its reply was not stored. */
  ALREADY_DONE: 409,
  // This server cannot reach another server, or got a bad reply from it.
  MAIN_UNRESOLVABLE: 502,
  MAIN_UNREACHABLE: 502,
  MAIN_TIMEOUT: 504,
  /** The write may have been saved. Not 503, which proxies repeat. */
  OUTCOME_UNKNOWN: 504,
  MAIN_IS_SECONDARY: 409,
  MAIN_REFUSED: 502,
  // Problems of this server.
  SHUTTING_DOWN: 503,
  DISK_FULL: 507,
  HOST_FAULT: 500,
  INTERNAL: 500,
} as const;

export type ErrorCode = keyof typeof errorStatusByCode;

export const errorCodeSchema = z.enum(Object.keys(errorStatusByCode) as [ErrorCode, ...ErrorCode[]]);

/** The body of every reply that is not 2xx. `field`: the name of the invalid input, if there is one. */
export const errorReplySchema = z.object({
  error: z.string(),
  code: errorCodeSchema,
  field: z.string().optional(),
  /**
   * Only with CLOCK_SKEW: a random text. The caller's clock differs too much, so the caller signs this text and repeats the
   * call. The server then accepts the call in spite of the clock (docs/safety.md#signatures).
   */
  nonce: z.string().optional(),
  /** With BLOCKED, BUSY and CONFIRMATION_NEEDED: the reasons, each with one sentence. */
  reasons: z.array(reasonSchema).optional(),
  /** Only with BUSY: the operation that runs now. */
  operation_id: z.string().optional(),
});
export type ErrorReply = z.infer<typeof errorReplySchema>;

export interface FaultDetails {
  /** The name of the invalid input. */
  readonly field?: string | undefined;
  /** The reasons, if there is more than one. */
  readonly reasons?: readonly Reason[] | undefined;
  /** Only with BUSY: the operation that runs now. */
  readonly operationId?: string | undefined;
  /** Only with CLOCK_SKEW: the caller signs this nonce, so its clock does not matter. */
  readonly nonce?: string | undefined;
  /** With BUSY, READ_ONLY and TOO_MANY_REQUESTS: when the caller may try again. */
  readonly retryAfterSeconds?: number | undefined;
  readonly cause?: unknown;
}

/** An error whose message can be shown in another language, if it was made with `say`. */
export class SpokenError extends Error {
  readonly said: Said | undefined;

  constructor(phrase: string | Sentence, options?: ErrorOptions) {
    super(typeof phrase === 'string' ? phrase : phrase.sentence, options);
    this.said = typeof phrase === 'string' ? undefined : phrase.said;
  }
}

export class Fault extends SpokenError {
  readonly code: ErrorCode;
  readonly details: FaultDetails;

  constructor(code: ErrorCode, phrase: string | Sentence, details: FaultDetails = {}) {
    super(phrase, 'cause' in details ? { cause: details.cause } : undefined);
    this.name = 'Fault';
    this.code = code;
    this.details = details;
  }

  /** The HTTP status of this fault's code. */
  get status(): number {
    return errorStatusByCode[this.code];
  }
}

/** Returns the message of any thrown value, for logs and `detail` fields. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Returns the message of any thrown value as a sentence for the page. */
export function sentenceOf(error: unknown): Sentence {
  return { sentence: messageOf(error), said: error instanceof SpokenError ? error.said : undefined };
}

/** For `catch`: an expected failure gives null. */
export function nullOnFault(error: unknown): null {
  if (error instanceof Fault) return null;
  throw error;
}

const LOST_REPLY_CODES: readonly ErrorCode[] = ['MAIN_UNREACHABLE', 'MAIN_UNRESOLVABLE', 'MAIN_TIMEOUT', 'BAD_REPLY'];

/** Returns true if no usable reply arrived. Nobody knows then whether the other server has carried out the request. */
export function isReplyLost(error: unknown): error is Fault {
  return error instanceof Fault && LOST_REPLY_CODES.includes(error.code);
}
