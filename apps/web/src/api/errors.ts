/** The only error class that the API client throws. */
import type { ErrorCode, ErrorReply } from '@proxpanel/contracts/fault';
import type { Reason } from '@proxpanel/contracts/primitives';
import { leftToRight } from '../stores/language.ts';

/** The error codes of the API, and three codes that only the client itself can set. */
export type ApiErrorCode = ErrorCode | 'NO_ANSWER' | 'TIMED_OUT' | 'UNEXPECTED_REPLY';

interface ApiErrorFacts {
  code: ApiErrorCode;
  status: number;
  field?: string | undefined;
  reasons?: ErrorReply['reasons'];
  mainServer?: string | null;
  operationId?: string | undefined;
  original?: string;
}

export class ApiError extends Error {
  readonly code: ApiErrorCode;
  /** The server's own sentence in English, if the message is a translation. null: the message is the only sentence. */
  readonly original: string | null;
  /** The HTTP status. 0: there was no reply. */
  readonly status: number;
  /** The name of the invalid input. null: the error is not about one input. */
  readonly field: string | null;
  readonly reasons: readonly Reason[];
  /** Only with READ_ONLY: the address of main, from the header `X-Main-Server` (docs/api.md#read-only-servers). */
  readonly mainServer: string | null;
  /** Only with BUSY: the operation that runs now. */
  readonly operationId: string | null;
  /** The outcome of a write is unknown, and its key makes a repeat safe (idempotency.ts). */
  mayBeSaved = false;
  /** The write has no such key, and the outcome of an earlier attempt was unknown. */
  followsUnknownOutcome = false;

  constructor(message: string, facts: ApiErrorFacts) {
    super(message);
    this.name = 'ApiError';
    this.code = facts.code;
    this.original = facts.original ?? null;
    this.status = facts.status;
    this.field = facts.field ?? null;
    this.reasons = facts.reasons ?? [];
    this.mainServer = facts.mainServer ?? null;
    this.operationId = facts.operationId ?? null;
  }
}

/** Says whether the server did not answer, or not in time. */
export function isSilence(error: unknown): boolean {
  return error instanceof ApiError && (error.code === 'NO_ANSWER' || error.code === 'TIMED_OUT');
}

export function isNotSignedIn(error: unknown): boolean {
  return error instanceof ApiError && error.code === 'NOT_SIGNED_IN';
}

/** Says whether the password was right, but the sign-in also needs a code. */
export function isFactorNeeded(error: unknown): boolean {
  return error instanceof ApiError && error.code === 'SECOND_FACTOR_NEEDED';
}

/** Returns one sentence for any thrown value, in the language of the page. */
export function sentenceOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Returns the server's own sentence in English, if `sentenceOf` returns a translation. The translation says less. */
export function originalOf(error: unknown): string | null {
  return error instanceof ApiError ? error.original : null;
}

/** Returns both sentences as one text, for a place that can show only text. */
export function wholeTextOf(error: unknown): string {
  const original = originalOf(error);
  return original === null ? sentenceOf(error) : `${sentenceOf(error)} (${leftToRight(original)})`;
}
