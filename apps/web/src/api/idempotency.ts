/** Gives each write an `Idempotency-Key`, and the same key to the repeat of a write that has failed. */
import { ApiError } from './errors.ts';

interface Write {
  method: string;
  url: string;
  content: string | File | undefined;
  /** False: the server ignores the key, so a repeat is not known to be safe. */
  isKeyStored: boolean;
}

/** What all attempts at one write share. */
export interface WriteKey {
  readonly key: string;
  mayBeSaved: boolean;
}

/** Only the latest write counts: after another one, the same request is meant as a new change. */
let unconfirmed: (Write & WriteKey) | null = null;

/** Call it when a form closes. The same values in a new form are a new write, such as a second payment. */
export function forgetUnconfirmedWrite(): void {
  unconfirmed = null;
}

/** A page on plain http has no `crypto.randomUUID`. */
export function newWriteKey(): WriteKey {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return { key: Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(''), mayBeSaved: false };
}

function keyOfLatest(write: Write): WriteKey {
  if (unconfirmed?.method !== write.method || unconfirmed.url !== write.url || unconfirmed.content !== write.content) {
    unconfirmed = { ...write, ...newWriteKey() };
  }
  return unconfirmed;
}

/** Calls `send` with the write's key. Rejects like `send`, and marks the error if the write may have been saved. */
export async function withIdempotencyKey<Reply>(
  write: Write,
  send: (key: string) => Promise<Reply>,
  attempt: WriteKey = keyOfLatest(write),
): Promise<Reply> {
  try {
    const reply = await send(attempt.key);
    if (unconfirmed === attempt) unconfirmed = null;
    return reply;
  } catch (error) {
    if (error instanceof ApiError) (write.isKeyStored ? noteFailure : noteFailureWithoutKey)(attempt, error);
    throw error;
  }
}

function noteFailureWithoutKey(attempt: { mayBeSaved: boolean }, error: ApiError): void {
  error.followsUnknownOutcome = attempt.mayBeSaved;
  attempt.mayBeSaved ||= error.code === 'OUTCOME_UNKNOWN';
}

function noteFailure(attempt: { mayBeSaved: boolean }, error: ApiError): void {
  if (error.code === 'ALREADY_DONE' && unconfirmed === attempt) unconfirmed = null;
  // These two refuse a write before they look at its key, so they say nothing about an earlier attempt.
  const isTurnedAway = error.code === 'READ_ONLY' || error.code === 'NOT_SIGNED_IN';
  if (!isTurnedAway && error.status >= 400 && error.status < 500) return;
  attempt.mayBeSaved ||= !isTurnedAway;
  error.mayBeSaved = attempt.mayBeSaved;
}
