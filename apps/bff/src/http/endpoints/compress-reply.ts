/** Compresses the JSON that signed-in people read (docs/api.md#compression). */
import { gzipSync } from 'node:zlib';
import type { Endpoint } from '@proxpanel/contracts/api/endpoint';
import type { Request } from 'express';
import { RawReply } from './raw-reply.ts';

/** A smaller reply fits into one packet anyway. */
const MIN_BYTES = 1_400;

/** The kept status is the same buffer for all polls, so it is compressed once. */
const compressedOf = new WeakMap<Buffer, Buffer>();

/**
 * Says whether the replies of this endpoint may be compressed. The length of a compressed reply tells whether the caller's input
 * is similar to a secret beside it. So this is only true for what viewers or resellers may read too: they get no secret, except
 * about their own account. Signed replies stay as they were signed, and an unauthenticated client cannot cause this work.
 */
export function mayCompress({ method, access, path }: Endpoint): boolean {
  return method === 'GET' && (access === 'user' || access === 'viewer') && !path.startsWith('/api/auth/');
}

/** Returns the reply with gzip, if it is JSON, is large enough, and the caller takes gzip. */
export function compressReply(reply: RawReply, request: Request): RawReply {
  const { body, contentType, status } = reply;
  if (request.headers['accept-encoding'] === undefined || body.length < MIN_BYTES) return reply;
  if (!contentType.startsWith('application/json') || request.acceptsEncodings('gzip') === false) return reply;
  const headers = { ...reply.headers, 'Content-Encoding': 'gzip', Vary: 'Accept-Encoding' };
  return new RawReply({ body: gzipOnce(body), contentType, status, headers });
}

function gzipOnce(body: string | Buffer): Buffer {
  // zlib's calls with a callback use the thread pool, which node.json needs (docs/safety.md#strangers). The fastest level takes
  // about as long as writing the JSON did.
  const gzip = () => gzipSync(body, { level: 1 });
  if (typeof body === 'string') return gzip();
  const compressed = compressedOf.get(body) ?? gzip();
  compressedOf.set(body, compressed);
  return compressed;
}
