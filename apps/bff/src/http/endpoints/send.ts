/** Sends replies and errors. If the caller is another server, the reply is signed (docs/safety.md#signatures). */
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { ErrorRequestHandler, Response } from 'express';
import type { Logger } from 'pino';
import { Defect } from '@proxpanel/contracts/defect';
import { VerificationFault, type PeerAuthPort, type VerifiedPeer } from '@proxpanel/cluster/ports/peer-ports';
import { requestIdOf } from '../access-log.ts';
import { toErrorAnswer } from '../error-mapping.ts';
import { RawReply, StreamReply } from './raw-reply.ts';
import type { WritesView } from '../read-only-guard.ts';

/** What is needed to sign a reply for its caller. */
type ReplyTo = Pick<VerifiedPeer, 'jti' | 'secret'>;

const REPLY_HEADER = 'X-Cluster-Reply';
/** The key in Express's `response.locals` for the values that sign the reply. */
const REPLY_TO = 'replyTo';
/** How many listeners for `close` Node's `pipeline` adds to a response. */
const PIPELINE_LISTENERS = 7;

/** Makes sure that the reply is signed for this caller, even if the reply is an error. */
export function signRepliesFor(response: Response, replyTo: ReplyTo): void {
  response.locals[REPLY_TO] = replyTo;
}

export async function sendReply(
  response: Response,
  reply: RawReply,
  successStatus: number,
  peerAuth: PeerAuthPort,
): Promise<void> {
  const status = reply.status ?? successStatus;
  const replyTo = response.locals[REPLY_TO] as ReplyTo | undefined;
  if (replyTo !== undefined) {
    if (typeof reply.body !== 'string')
      throw new Defect('A reply to a server is signed as text; bytes are not supported.');
    response.setHeader(REPLY_HEADER, await peerAuth.signReply(replyTo, status, reply.body));
  }
  for (const [name, value] of Object.entries(reply.headers)) response.setHeader(name, value);
  response.statusCode = status;
  if (response.hasHeader('ETag') && response.req.fresh) {
    // The caller already has this content.
    response.statusCode = 304;
    response.end();
    return;
  }
  response.setHeader('Content-Type', reply.contentType);
  response.setHeader('Content-Length', Buffer.byteLength(reply.body));
  response.end(reply.body);
}

/** Produces the first piece. So an early error can still become a normal error reply, or be tried again. */
export async function beginStream({ chunks, contentType, headers }: StreamReply): Promise<StreamReply> {
  const pieces = chunks[Symbol.asyncIterator]();
  const first = await pieces.next();
  const all = async function* () {
    if (first.done === true) return;
    yield first.value;
    yield* { [Symbol.asyncIterator]: () => pieces };
  };
  return new StreamReply({ chunks: all(), contentType, headers });
}

/** Sends a reply in pieces. Stops when the caller disconnects. */
export async function sendStream(response: Response, reply: StreamReply): Promise<void> {
  for (const [name, value] of Object.entries(reply.headers)) response.setHeader(name, value);
  response.setHeader('Content-Type', reply.contentType);
  // With the listeners of the access log, the connection, the signal and an upload's file, Node would warn of a leak.
  response.setMaxListeners(response.getMaxListeners() + PIPELINE_LISTENERS);
  try {
    await pipeline(Readable.from(reply.chunks), response);
  } catch (error) {
    // It is no error of this server when a caller disconnects. After any other error the reply is incomplete. Throw the
    // error, so that it is logged.
    if ((error as NodeJS.ErrnoException).code !== 'ERR_STREAM_PREMATURE_CLOSE') throw error;
  }
}

export interface ErrorHandlerDeps {
  readonly log: Logger;
  readonly peerAuth: PeerAuthPort;
  readonly writes: () => WritesView;
}

/** Returns the last handler: it turns an error into a reply and logs unexpected errors. */
export function createErrorHandler(deps: ErrorHandlerDeps): ErrorRequestHandler {
  // Express recognises an error handler by its four parameters.
  return async (error: unknown, _request, response, _next) => {
    const requestId = requestIdOf(response);
    const { mainApiUrl } = deps.writes();
    const answer = toErrorAnswer(error, { requestId, mainApiUrl });
    if (answer.unexpected) deps.log.error({ err: error, requestId }, 'a request failed');
    if (response.headersSent) {
      // A part of the reply has already been sent. Close the connection, so that the caller notices that the reply is
      // incomplete.
      response.destroy();
      return;
    }
    // Sign this error reply. A server that was removed from the cluster believes the status 410 (removed) only with a valid
    // signature (docs/joining.md#leaving).
    if (error instanceof VerificationFault) signRepliesFor(response, error.replyWith);
    const reply = RawReply.json(answer.reply, answer.headers);
    try {
      await sendReply(response, reply, answer.status, deps.peerAuth);
    } catch (signingError) {
      deps.log.error(
        { err: signingError, requestId },
        'an error reply could not be signed; it is sent without a signature',
      );
      response.locals[REPLY_TO] = undefined;
      await sendReply(response, reply, answer.status, deps.peerAuth);
    }
  };
}
