/** Turns every thrown error into an HTTP status, a sentence and a code from a fixed list (CONTRIBUTING.md#style). */
import { ZodError } from 'zod';
import { isDefect } from '@proxpanel/contracts/defect';
import { Fault, sentenceOf, type ErrorCode, type ErrorReply } from '@proxpanel/contracts/fault';
import { faultOfZodError } from '@proxpanel/contracts/api/parse-input';
import { isCutOffRefusal } from '@proxpanel/contracts/api/writes';

/**
 * The sentence for a refused write (docs/api.md#read-only-servers). It is the same whether the guard, PostgreSQL or Redis
 * refuses the write.
 */
export const READ_ONLY_SENTENCE = 'secondary server is read-only';
/** In seconds. A switchover takes about this long. */
export const READ_ONLY_RETRY_AFTER_S = 5;
const RETRY_AFTER_S: Partial<Record<ErrorCode, number>> = { READ_ONLY: READ_ONLY_RETRY_AFTER_S, BUSY: 1 };

export interface ErrorAnswer {
  readonly status: number;
  readonly reply: ErrorReply;
  readonly headers: Readonly<Record<string, string>>;
  /** True for an unexpected error. Such an error is logged with its stack. */
  readonly unexpected: boolean;
}

export interface ErrorContext {
  readonly requestId: string;
  /** The value for the header X-Main-Server. null when this server does not know the address of main. */
  readonly mainApiUrl: string | null;
}

/**
 * Turns any thrown value into the reply for the caller. Never throws. The text of an unexpected error is never part of the
 * reply.
 */
export function toErrorAnswer(error: unknown, context: ErrorContext): ErrorAnswer {
  const fault = faultOf(error);
  // The sentence of an INTERNAL fault may repeat what PostgreSQL said about its tables. It belongs into the log.
  if (fault === null || fault.code === 'INTERNAL') {
    const sentence = `Something went wrong on this server; its log has the details under request ${context.requestId}.`;
    return { status: 500, reply: { error: sentence, code: 'INTERNAL' }, headers: {}, unexpected: true };
  }
  const { field, nonce, reasons, operationId, retryAfterSeconds } = fault.details;
  const readOnly = fault.code === 'READ_ONLY';
  const headers: Record<string, string> = {};
  const retryAfter = retryAfterSeconds ?? RETRY_AFTER_S[fault.code];
  if (retryAfter !== undefined) headers['Retry-After'] = String(Math.max(1, Math.ceil(retryAfter)));
  if (readOnly && context.mainApiUrl !== null) headers['X-Main-Server'] = context.mainApiUrl;
  return {
    status: fault.status,
    reply: {
      error: readOnly && !isCutOffRefusal(reasons) ? READ_ONLY_SENTENCE : fault.message,
      code: fault.code,
      field,
      nonce,
      reasons: reasons?.slice() ?? (fault.code === 'BUSY' ? [{ code: 'in_use', ...sentenceOf(fault) }] : undefined),
      operation_id: operationId,
    },
    headers,
    unexpected: fault.code === 'HOST_FAULT' || isDefect(error),
  };
}

/** Returns the expected fault that this error is, or that caused it. null when there is none. */
export function faultOf(error: unknown): Fault | null {
  for (let current = error, depth = 0; current instanceof Error && depth < 4; current = current.cause, depth += 1) {
    const fault = faultOfOne(current);
    if (fault !== null) return fault;
  }
  return null;
}

function faultOfOne(error: Error): Fault | null {
  if (error instanceof Fault) return error;
  if (error instanceof ZodError) return faultOfZodError(error);
  return faultOfBodyReader(error) ?? faultOfPostgres(error) ?? faultOfRedis(error);
}

const bodyReaderFaults: Record<string, readonly [ErrorCode, string]> = {
  'entity.parse.failed': ['INVALID_JSON', 'The body is not valid JSON.'],
  'entity.verify.failed': ['INVALID_JSON', 'The body must be written in UTF-8.'],
  'entity.too.nested': ['INVALID_REQUEST', 'A body of this size may have only a few fields and lists.'],
  'parameters.too.many': ['BODY_TOO_LARGE', 'The form has too many fields.'],
  'encoding.unsupported': ['UNSUPPORTED_MEDIA_TYPE', 'A compressed body is not accepted.'],
  'charset.unsupported': ['UNSUPPORTED_MEDIA_TYPE', 'The body must be written in UTF-8.'],
  'request.aborted': ['INVALID_REQUEST', 'The request ended before its body was complete.'],
  'request.size.invalid': ['INVALID_REQUEST', 'The body is not as long as Content-Length says.'],
};

/**
 * Recognises the errors of body-parser (the library that reads bodies) by their `type`. Also recognises the router's error
 * for an invalid path.
 */
function faultOfBodyReader(error: Error): Fault | null {
  const type = stringProperty(error, 'type');
  if (type === 'entity.too.large' && 'limit' in error) {
    const sentence = `The body is too large: at most ${String(Number(error.limit) / 1024)} kB are taken.`;
    return new Fault('BODY_TOO_LARGE', sentence, { cause: error });
  }
  const known = type === null ? undefined : bodyReaderFaults[type];
  if (known !== undefined) return new Fault(known[0], known[1], { cause: error });
  if (error instanceof URIError) return new Fault('INVALID_REQUEST', 'The path is not valid.', { cause: error });
  return null;
}

/**
 * Recognises PostgreSQL's errors by their codes (SQLSTATE):
 *
 * - 25006: a write in recovery. 25P02: a later statement of the same transaction.
 * - 57P01–57P03, 25P03, 08xxx and 53300: PostgreSQL stopped, is starting, closed the connection, or accepts no more
 *   connections.
 */
function faultOfPostgres(error: Error): Fault | null {
  const state = stringProperty(error, 'code');
  if (state === '25006' || state === '25P02') return new Fault('READ_ONLY', READ_ONLY_SENTENCE, { cause: error });
  const away = state !== null && /^(57P0[123]|25P03|08\w{3}|53300)$/.test(state);
  if (!away && !/^Connection terminated/.test(error.message)) return null;
  return new Fault('DATABASE_DOWN', 'The database of this server does not answer now.', { cause: error });
}

function faultOfRedis(error: Error): Fault | null {
  if (error.name === 'ReplyError' && error.message.startsWith('READONLY')) {
    return new Fault('READ_ONLY', READ_ONLY_SENTENCE, { cause: error });
  }
  const away =
    error.name === 'MaxRetriesPerRequestError' ||
    (error.name === 'ReplyError' && /^(LOADING|MASTERDOWN|NOREPLICAS)\b/.test(error.message));
  return away ? new Fault('REDIS_DOWN', 'Redis on this server does not answer now.', { cause: error }) : null;
}

function stringProperty(error: Error, name: 'type' | 'code'): string | null {
  const value: unknown = name in error ? (error as Error & Record<typeof name, unknown>)[name] : undefined;
  return typeof value === 'string' ? value : null;
}
