/** Applies a request's Idempotency-Key (docs/api.md#idempotency-keys). */
import type { Request } from 'express';
import type { Endpoint } from '@proxpanel/contracts/api/endpoint';
import { IDEMPOTENCY_HEADER, MAX_KEY_LENGTH, takesIdempotencyKey } from '@proxpanel/contracts/api/idempotency';
import { Fault } from '@proxpanel/contracts/fault';
import type { KeyedWrites } from '@proxpanel/panel/idempotency-ports';
import type { SessionUser } from '@proxpanel/panel/sessions/session';
import { RawReply } from './raw-reply.ts';

interface Write {
  readonly endpoint: Endpoint;
  readonly request: Request;
  readonly user: SessionUser | null;
  readonly body: unknown;
}

export async function answerOnce(
  keyedWrites: KeyedWrites,
  { endpoint, request, user, body }: Write,
  work: () => Promise<unknown>,
): Promise<unknown> {
  const header = request.get(IDEMPOTENCY_HEADER);
  if (header === undefined || user === null || !takesIdempotencyKey(endpoint)) return work();
  const keyed = { key: parseIdempotencyKey(header), username: user.username, endpoint, params: request.params, body };
  const { reply, isReplay } = await keyedWrites(keyed, work);
  return isReplay ? RawReply.json(reply, { 'Idempotent-Replayed': 'true' }) : reply;
}

/**
 * Returns the key in a header. Some clients put it in quotes.
 *
 * @throws Fault INVALID_REQUEST.
 */
function parseIdempotencyKey(header: string): string {
  const key = header.replace(/^"(.*)"$/, '$1');
  if (key.length > 0 && key.length <= MAX_KEY_LENGTH) return key;
  const sentence = `Idempotency-Key must have 1 to ${String(MAX_KEY_LENGTH)} characters, for example a UUID.`;
  throw new Fault('INVALID_REQUEST', sentence, { field: 'Idempotency-Key' });
}
