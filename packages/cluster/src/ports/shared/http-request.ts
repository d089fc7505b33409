/** Sends HTTP requests with Node's own client. The callers decide who may answer, and what an answer means. */
import { Agent as HttpAgent, request as requestHttp, type ClientRequest, type IncomingMessage } from 'node:http';
import { Agent as HttpsAgent, request as requestHttps, type AgentOptions } from 'node:https';
import { untilAborted } from './until-aborted.ts';

/** TLS encrypts each write at once, and a forwarded upload has up to 64 MB (docs/safety.md#event-loop). */
const PIECE_BYTES = 1_000_000;

export interface HttpAgents {
  readonly plain: HttpAgent;
  readonly tls: HttpsAgent;
}

/** Creates the agents for calls to one kind of server. `tls` says which certificates they accept, and which one they show. */
export function createAgents(maxSockets: number, tls: AgentOptions = {}, idleMs = 1_000): HttpAgents {
  // `timeout` ends a connection that no request has used for `idleMs`. Requests often follow each other directly. An older
  // connection may be broken, and the next request would fail. A connection in use has no such limit, because a reply may be
  // silent for longer.
  const common = { keepAlive: true, maxSockets, timeout: idleMs };
  return { plain: new HttpAgent(common), tls: new HttpsAgent({ ...common, ...tls }) };
}

/** Ends all connections, also those in use. A server that hangs must not delay the end of this process. */
export function destroyAgents({ plain, tls }: HttpAgents): void {
  plain.destroy();
  tls.destroy();
}

export interface SentRequest {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array | undefined;
  readonly signal: AbortSignal;
}

/**
 * Sends the request, and resolves with the beginning of its reply. Throws the error of the connection, or the signal's
 * reason. `watch` gets the request before it is sent.
 */
export async function sendHttp(
  url: URL,
  agents: HttpAgents,
  { body, headers, ...sent }: SentRequest,
  watch: (request: ClientRequest) => void = () => undefined,
): Promise<IncomingMessage> {
  sent.signal.throwIfAborted();
  const { promise, resolve, reject } = Promise.withResolvers<IncomingMessage>();
  // Node.js itself sends no length with a DELETE, and the other server would then ignore its body.
  const length = body === undefined ? {} : { 'content-length': Buffer.byteLength(body) };
  const options = { ...sent, headers: { ...headers, ...length } };
  const request =
    url.protocol === 'https:'
      ? requestHttps(url, { ...options, agent: agents.tls }, resolve)
      : requestHttp(url, { ...options, agent: agents.plain }, resolve);
  watch(request);
  endInPieces(request.on('error', reject), body);
  return untilAborted(sent.signal, promise);
}

/** Goes by the writes' callbacks, because Node.js emits no `drain` after an early reply. */
function endInPieces(request: ClientRequest, body: SentRequest['body']): void {
  if (typeof body !== 'object' || body.length <= PIECE_BYTES) {
    request.end(body);
    return;
  }
  request.write(body.subarray(0, PIECE_BYTES), (error) => {
    if (!error) endInPieces(request, body.subarray(PIECE_BYTES));
  });
}

/** Yields the body. After an abort, throws the signal's reason: Node.js itself says only that the connection has ended. */
export async function* chunksOf(reply: IncomingMessage, signal: AbortSignal): AsyncGenerator<Buffer, void> {
  try {
    yield* reply as AsyncIterable<Buffer>;
  } catch (error) {
    signal.throwIfAborted();
    throw error;
  }
}

/** Returns the whole body. If it is longer than `maxBytes`, throws the error that `tooLong` makes. */
export async function readBody(chunks: AsyncIterable<Buffer>, maxBytes: number, tooLong: () => Error): Promise<Buffer> {
  const read: Buffer[] = [];
  let bytes = 0;
  // If this loop ends early, the stream and its connection are closed.
  for await (const chunk of chunks) {
    bytes += chunk.length;
    if (bytes > maxBytes) throw tooLong();
    read.push(chunk);
  }
  return Buffer.concat(read);
}
