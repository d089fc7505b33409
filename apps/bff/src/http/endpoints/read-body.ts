/** Reads a request's body up to a limit. Media type and size are checked before the body is used. */
import { isUtf8 } from 'node:buffer';
import { finished } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import express, { type Request, type RequestHandler, type Response } from 'express';
import { TempFile } from '@proxpanel/adapters/temp-file';
import type { Endpoint } from '@proxpanel/contracts/api/endpoint';
import { Fault } from '@proxpanel/contracts/fault';
import { allowSlowBody } from '../connections/body-deadline.ts';

export const PEOPLE_LIMIT_BYTES = 256 * 1024;
export const PEER_LIMIT_BYTES = 256 * 1024;
/** Limit for join and preflight. Servers call these before they are members (docs/safety.md#signatures). */
export const UNAUTHENTICATED_LIMIT_BYTES = 16 * 1024;
const MAX_NESTINGS = 100;
const SCRIPT_LIMIT_BYTES = 16 * 1024;
/** After a refusal, this server still reads the rest of the body for this time, and throws it away. */
const LINGER_MS = 2_000;

const JSON_TYPES = ['application/json'];
const SCRIPT_TYPES = ['application/json', 'application/x-www-form-urlencoded'];

// A compressed body may become a thousand times larger when it is unpacked. So compressed bodies are refused. The page, the
// scripts and other servers never send one.
const peopleReader = (limit: number): RequestHandler => express.json({ limit, inflate: false, verify: verifyJson });
const scriptJsonReader = express.json({ limit: SCRIPT_LIMIT_BYTES, inflate: false });
const scriptFormReader = express.urlencoded({ extended: false, limit: SCRIPT_LIMIT_BYTES, inflate: false });
const peerReader = express.raw({ type: () => true, limit: PEER_LIMIT_BYTES, inflate: false });
const unauthenticatedReader = express.raw({ type: () => true, limit: UNAUTHENTICATED_LIMIT_BYTES, inflate: false });

/** Reads the JSON body of a person's call; a call without a body is an empty object. */
export async function readPeopleBody(
  request: Request,
  response: Response,
  limitBytes = PEOPLE_LIMIT_BYTES,
): Promise<unknown> {
  refuseOtherTypes(request, JSON_TYPES);
  await runMiddleware(peopleReader(limitBytes), request, response);
  return request.body ?? {};
}

/** Reads the body of a script's call: JSON, or a form, because curl can encode a form by itself. */
export async function readScriptBody(request: Request, response: Response): Promise<unknown> {
  refuseOtherTypes(request, SCRIPT_TYPES);
  await runMiddleware(request.is('application/json') ? scriptJsonReader : scriptFormReader, request, response);
  return request.body ?? {};
}

/** Reads the bytes of another server's call, exactly as they arrived, because the signature was made for these bytes. */
export async function readPeerBytes(request: Request, response: Response, isMember: boolean): Promise<Uint8Array> {
  refuseOtherTypes(request, JSON_TYPES);
  await runMiddleware(isMember ? peerReader : unauthenticatedReader, request, response);
  return request.body instanceof Uint8Array ? request.body : new Uint8Array(0);
}

/**
 * Reads the bytes of a file that a signed-in person uploads. body-parser would read the whole body before it answers that the body is
 * too long. So a caller that sends 10 GB, or sends without an end, would never learn the reason.
 *
 * @throws Fault BODY_TOO_LARGE, before any byte is read if Content-Length is over the limit; UNSUPPORTED_MEDIA_TYPE;
 * INVALID_REQUEST when the body ends early.
 */
export async function readUploadedBytes(
  request: Request,
  response: Response,
  { types, limitBytes, onDisk }: NonNullable<Endpoint['bytes']>,
): Promise<Uint8Array | TempFile> {
  refuseOtherTypes(request, [...types]);
  if ((request.headers['content-encoding'] ?? 'identity') !== 'identity') {
    throw new Fault('UNSUPPORTED_MEDIA_TYPE', 'A compressed body is not accepted.');
  }
  try {
    if (Number(request.headers['content-length'] ?? 0) > limitBytes) throw tooLarge(limitBytes);
    allowSlowBody(request);
    if (onDisk !== true) return await buffer(chunksOf(request, limitBytes));
    const file = await TempFile.from(chunksOf(request, limitBytes));
    finished(response, () => void file.close());
    return file;
  } catch (error) {
    discardRest(request);
    throw error;
  }
}

async function* chunksOf(request: Request, limitBytes: number): AsyncGenerator<Buffer> {
  let bytes = 0;
  try {
    // Keep the connection open when the loop ends early. The server still has to send the refusal on it.
    for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      bytes += chunk.length;
      if (bytes > limitBytes) throw tooLarge(limitBytes);
      yield chunk;
    }
  } catch (error) {
    if (error instanceof Fault) throw error;
    throw new Fault('INVALID_REQUEST', 'The request ended before its body was complete.', { cause: error });
  }
}

/**
 * For a short time after a refusal, the server still reads the rest of the body and throws it away. Then it closes the
 * connection. If it closed the connection while the caller still sends, the caller would not get the reply.
 */
function discardRest(request: Request): void {
  if (request.destroyed) return;
  // Wait until the loop has released the stream.
  setImmediate(() => request.resume());
  const cut = setTimeout(() => request.socket.destroy(), LINGER_MS);
  request.once('close', () => {
    clearTimeout(cut);
  });
}

function tooLarge(limitBytes: number): Fault {
  return new Fault(
    'BODY_TOO_LARGE',
    `The file is too large: at most ${(limitBytes / 1_000_000).toFixed(1)} MB are taken.`,
  );
}

/** Runs one middleware function of Express. Rejects with the error that the function passes to `next`. */
export function runMiddleware(middleware: RequestHandler, request: Request, response: Response): Promise<void> {
  return new Promise((resolve, reject) => {
    const next = (error?: unknown): void => {
      if (error === undefined || error === null) resolve();
      else
        reject(error instanceof Error ? error : new Error('A middleware failed without an error.', { cause: error }));
    };
    // A middleware function may be async. Pass on its error too.
    Promise.resolve(middleware(request, response, next)).catch(reject);
  });
}

function refuseOtherTypes(request: Request, types: string[]): void {
  const length = request.headers['content-length'];
  const hasBody = request.headers['transfer-encoding'] !== undefined || (length !== undefined && length !== '0');
  if (!hasBody || request.is(types) !== false) return;
  throw new Fault('UNSUPPORTED_MEDIA_TYPE', `The body must be sent as ${types.join(' or ')}.`);
}

function verifyJson(_request: unknown, _response: unknown, bytes: Buffer, charset: string): void {
  requireUtf8(bytes, charset);
  if (bytes.length <= PEOPLE_LIMIT_BYTES) return;
  // Another charset could hide brackets from the next check.
  if (charset !== 'utf-8') throw new Error('The body is not UTF-8.');
  requireFlat(bytes);
}

/** A megabyte of numbers is parsed in milliseconds. One of fields or nested lists would hold the event loop. */
function requireFlat(bytes: Buffer): void {
  const nestings = bytes.toString('latin1').matchAll(/[:[{]/g);
  if (nestings.drop(MAX_NESTINGS).next().done !== true)
    throw Object.assign(new Error('The body is not flat.'), { type: 'entity.too.nested' });
}

/** The reader would replace each wrong byte with U+FFFD, and the damaged text would be stored. */
function requireUtf8(bytes: Buffer, charset: string): void {
  if (charset === 'utf-8' && !isUtf8(bytes)) throw new Error('The body is not UTF-8.');
}
