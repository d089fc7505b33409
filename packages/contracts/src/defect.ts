/** Tells a mistake in this program from a failure around it (docs/verdict.md#defects). */
import { messageOf } from './fault.ts';

/** Thrown where the code meets what it holds to be impossible. */
export class Defect extends Error {
  override readonly name = 'Defect';
}

/** Also ends a cycle of causes. */
const MAX_CAUSES = 3;

/**
 * Returns true only for errors that no outage and no bad input explains. So a plain Error is none: pg and ioredis report lost
 * connections with it. Nor is a SyntaxError or a ZodError, which damaged data causes.
 */
export function isDefect(error: unknown): error is Error {
  return isMisuse(error) || hasCertainDefect(error, MAX_CAUSES);
}

/** Node rejects a bad URL or encoding with a `code`, and fetch reports the network with a `cause`. The engine sets neither. */
function isMisuse(error: unknown): boolean {
  if (!(error instanceof TypeError || error instanceof RangeError)) return false;
  return 'code' in error ? error.code === 'ERR_INVALID_ARG_TYPE' : !('cause' in error);
}

/** A wrapped TypeError or RangeError does not count, because parsers reject input with them. */
function hasCertainDefect(error: unknown, causesLeft: number): boolean {
  if (error instanceof ReferenceError || error instanceof Defect) return true;
  return causesLeft > 0 && error instanceof Error && hasCertainDefect(error.cause, causesLeft - 1);
}

/** Returns the log fields of a caught error. Only a defect gets `err`, by which the log reports it with its stack. */
export function errorFields(error: unknown): { readonly reason: string; readonly err?: Error } {
  return { reason: messageOf(error), ...(isDefect(error) ? { err: error } : {}) };
}

/** For a `catch` that logs no expected failure, or not each one. */
export function logIfDefect(
  log: { warn(fields: object, sentence: string): void },
  error: unknown,
  sentence: string,
): void {
  if (isDefect(error)) log.warn(errorFields(error), sentence);
}
