/** Sends HTTP requests to etcd's JSON API, with limits on time and size. `etcd-client.ts` chooses the endpoint. */
import {
  chunksOf,
  createAgents,
  destroyAgents,
  readBody,
  sendHttp,
  type HttpAgents,
} from '@proxpanel/cluster/ports/shared/http-request';
import { createStepWatch, StepTimeout } from '@proxpanel/cluster/ports/shared/step-watch';
import type { ClientRequest, IncomingMessage } from 'node:http';

const MAX_REPLY_BYTES = 1_000_000;
/** Longer than the second between two reads of the arbiter, so that they need no new connection and TLS handshake. */
const MAX_IDLE_MS = 1_500;

export interface EtcdRequest {
  readonly url: string;
  readonly path: string;
  readonly body: object;
  readonly token: string | null;
  /** Time limit for the whole request. For a reply without an end (`lines`), it is the time limit for the first data. */
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

export interface EtcdReply {
  readonly status: number;
  readonly text: string;
}

export interface EtcdHttp {
  /** Sends a request and returns its reply. Throws the error of the connection, or the signal's reason. */
  post(request: EtcdRequest): Promise<EtcdReply>;
  /**
   * Yields the lines of a reply that never ends by itself. The first data must arrive within `timeoutMs`. After that, the
   * pause between two pieces of data may be at most `idleMs`.
   *
   * Throws when the connection breaks, a time limit passes, or the signal aborts. Ends when etcd closes the reply.
   */
  lines(request: EtcdRequest & { readonly idleMs: number }): AsyncGenerator<string, void>;
  close(): Promise<void>;
}

/**
 * Creates the client. `ca` is the certificate (PEM) of the authority that has signed etcd's certificates. null means the
 * authorities that this machine trusts.
 */
export function createEtcdHttp(ca: string | null): EtcdHttp {
  // Equivalent mutant (ConditionalExpression 2): For Node.js, an authority that is null is the same as none.
  const agents = createAgents(8, ca === null ? {} : { ca }, MAX_IDLE_MS);
  return {
    post: (request) => post(agents, request),
    lines: (request) => lines(agents, request),
    close() {
      destroyAgents(agents);
      return Promise.resolve();
    },
  };
}

async function post(agents: HttpAgents, request: EtcdRequest): Promise<EtcdReply> {
  const deadline = AbortSignal.timeout(request.timeoutMs);
  const signal = request.signal ? AbortSignal.any([deadline, request.signal]) : deadline;
  const steps = createStepWatch(new URL(request.url).hostname);
  try {
    const reply = await send(signal, agents, request, steps.watchRequest);
    const tooLong = () => new Error('its reply is larger than 1 MB');
    const body = await readBody(chunksOf(reply, signal), MAX_REPLY_BYTES, tooLong);
    return { status: reply.statusCode ?? 0, text: body.toString('utf8') };
  } catch (error) {
    throw deadline.aborted && request.signal?.aborted !== true ? new StepTimeout(steps.step, error) : error;
  }
}

async function* lines(agents: HttpAgents, request: EtcdRequest & { idleMs: number }): AsyncGenerator<string, void> {
  const silence = new AbortController();
  const giveUp = () => {
    silence.abort(new DOMException('it has been silent for too long', 'TimeoutError'));
  };
  const signal = request.signal ? AbortSignal.any([silence.signal, request.signal]) : silence.signal;
  let timer = setTimeout(giveUp, request.timeoutMs);
  try {
    const reply = await send(signal, agents, request);
    const decoder = new TextDecoder();
    let rest = '';
    for await (const chunk of chunksOf(reply, signal)) {
      clearTimeout(timer);
      timer = setTimeout(giveUp, request.idleMs);
      const parts = `${rest}${decoder.decode(chunk, { stream: true })}`.split('\n');
      rest = parts.pop() ?? '';
      if (rest.length > MAX_REPLY_BYTES) throw new Error('a line of its reply is larger than 1 MB');
      yield* parts.filter((part) => part.trim() !== '');
    }
    if (rest.trim() !== '') yield rest;
  } finally {
    clearTimeout(timer);
    // If the reader stops early, `abort` closes the connection.
    // Equivalent mutant (CallExpression 1): A reader that stops early has destroyed the reply, and with it the
    // connection.
    silence.abort();
  }
}

/** Sends the request, and resolves with the beginning of its reply. */
function send(
  signal: AbortSignal,
  agents: HttpAgents,
  request: EtcdRequest,
  watch?: (begun: ClientRequest) => void,
): Promise<IncomingMessage> {
  const headers = {
    'content-type': 'application/json',
    // With this header, an etcd member that is cut off from the others ends a watch. Without it the watch would stay open and
    // silent.
    'grpc-metadata-hasleader': 'true',
    ...(request.token === null ? {} : { authorization: request.token }),
  };
  const url = new URL(`${request.url}${request.path}`);
  return sendHttp(url, agents, { method: 'POST', headers, body: JSON.stringify(request.body), signal }, watch);
}
