/**
 * Sends HTTP requests to other servers, with limits on time and size. It does not check who answers: the callers do that.
 */
import type { ClientRequest, IncomingMessage } from 'node:http';
import type { ClockPort } from '@proxpanel/cluster/ports/ports';
import { Fault } from '@proxpanel/contracts/fault';
import {
  chunksOf,
  createAgents,
  destroyAgents,
  readBody,
  sendHttp,
  type HttpAgents,
} from '@proxpanel/cluster/ports/shared/http-request';
import { createStepWatch, type StepWatch } from '@proxpanel/cluster/ports/shared/step-watch';
import { say } from '@proxpanel/contracts/messages/say';
import { networkFault, type DialledAddress } from './network-errors.ts';
import type { PanelTls } from './panel-tls.ts';

const CONNECT_TIMEOUT_MS = 5_000;
const MAX_REPLY_BYTES = 1_000_000;

export interface HttpRequest {
  /** Base URL of the other server. */
  readonly apiUrl: string;
  /** Path and query. */
  readonly path: string;
  readonly method: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array | undefined;
  /** Default: 1 MB. */
  readonly maxReplyBytes?: number;
  /**
   * Time limit for the whole request: to look up the host's name, to connect, to send the request, and to read the reply.
   */
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
  /**
   * Whether an https server must have a certificate that this machine trusts. False for signed calls, because there the
   * cluster secret already proves who answers. Signed calls may also use plain http.
   */
  readonly trustedCertificateOnly?: boolean;
  /**
   * The receiver is a member of this server's cluster, and gets the request by TLS if that is on. `signed`: may go without it if
   * TLS fails. `personal`: holds a session or subscribers' rows, and never goes in clear while TLS is on.
   */
  readonly toMember?: 'signed' | 'personal' | undefined;
}

export interface HttpReply {
  readonly status: number;
  readonly body: Uint8Array;
  readonly roundTripMs: number;
  /** The values of Set-Cookie. */
  readonly cookies?: readonly string[] | undefined;
  /** The first value of a header, by its lower-case name. */
  header(name: string): string | undefined;
}

export interface PeerHttp {
  readonly clock: ClockPort;
  /**
   * Sends one request. Does not follow redirects. Faults: MAIN_UNRESOLVABLE, MAIN_UNREACHABLE, MAIN_TIMEOUT, BAD_REPLY. If
   * the caller aborts, rejects with the reason of the abort.
   */
  request(request: HttpRequest): Promise<HttpReply>;
  close(): Promise<void>;
}

interface Agents {
  readonly anyCertificate: HttpAgents;
  readonly trustedOnly: HttpAgents;
}

/** `tls`: how this server calls the members of its cluster. null: as all other servers. */
export function createPeerHttp(clock: ClockPort, tls: PanelTls | null = null): PeerHttp {
  const agents = { anyCertificate: createAgents(16, { rejectUnauthorized: false }), trustedOnly: createAgents(16) };
  return {
    clock,
    request: (request) => send({ clock, agents, tls }, request),
    close() {
      tls?.close();
      for (const each of Object.values(agents)) destroyAgents(each);
      return Promise.resolve();
    },
  };
}

/** Returns the address of the other server, as messages to an admin show it. */
export function dialledOf(apiUrl: string, timeoutMs: number): DialledAddress {
  return { address: apiUrl, host: new URL(apiUrl).hostname, timeoutMs };
}

interface Parts {
  readonly clock: ClockPort;
  readonly agents: Agents;
  readonly tls: PanelTls | null;
}

async function send(parts: Parts, request: HttpRequest): Promise<HttpReply> {
  const { clock } = parts;
  const dialled = dialledOf(request.apiUrl, request.timeoutMs);
  const url = new URL(request.path, request.apiUrl);
  if (url.origin !== new URL(request.apiUrl).origin) {
    throw new Fault('INVALID_REQUEST', 'The path leads to another server.');
  }
  request.signal?.throwIfAborted();
  const deadline = AbortSignal.timeout(request.timeoutMs);
  const signal = request.signal ? AbortSignal.any([deadline, request.signal]) : deadline;
  const started = clock.steadyMs();
  const steps = createStepWatch(dialled.host);
  try {
    const reply = await begin(parts, url, { ...request, signal }, steps);
    const body = await readBody(chunksOf(reply, signal), request.maxReplyBytes ?? MAX_REPLY_BYTES, () =>
      tooLongFault(dialled),
    );
    return {
      status: reply.statusCode ?? 0,
      body,
      roundTripMs: clock.steadyMs() - started,
      cookies: reply.headers['set-cookie'],
      header: (name) => first(reply.headers[name]),
    };
  } catch (error) {
    if (request.signal?.aborted) throw request.signal.reason;
    if (deadline.aborted) throw networkFault(deadline.reason, dialled, steps.step);
    throw networkFault(error, { ...dialled, timeoutMs: Math.min(request.timeoutMs, CONNECT_TIMEOUT_MS) }, steps.step);
  }
}

function begin(
  { agents, tls }: Parts,
  url: URL,
  request: HttpRequest & { readonly signal: AbortSignal },
  steps: StepWatch,
): Promise<IncomingMessage> {
  const { method, headers = {}, body, timeoutMs, toMember, signal } = request;
  const chosen = request.trustedCertificateOnly ? agents.trustedOnly : agents.anyCertificate;
  const sent = { method, headers, body, signal };
  const watch = (begun: ClientRequest): void => {
    limitConnecting(begun);
    steps.watchRequest(begun);
  };
  const withoutIt = () => sendHttp(url, chosen, sent, watch);
  if (tls === null || toMember === undefined) return withoutIt();
  return tls.send({
    url,
    sent,
    timeoutMs,
    withoutIt,
    watch,
    isPersonal: toMember === 'personal',
  });
}

/** Destroys a new connection that is not ready in time, so that the caller does not wait for its whole time limit. */
function limitConnecting(request: ClientRequest): void {
  request.on('socket', (socket) => {
    if (!socket.connecting) return;
    const giveUp = () => socket.destroy(Object.assign(new Error('connect ETIMEDOUT'), { code: 'ETIMEDOUT' }));
    const timer = setTimeout(giveUp, CONNECT_TIMEOUT_MS);
    const stop = () => clearTimeout(timer);
    socket.once('encrypted' in socket ? 'secureConnect' : 'connect', stop).once('close', stop);
  });
}

const tooLongFault = ({ address }: DialledAddress): Fault =>
  new Fault(
    'BAD_REPLY',
    say('{address} answers with more than 1 MB: that is no reply of a ProxPanel server.', { address }),
  );

function first(value: string | string[] | undefined): string | undefined {
  return Array.isArray(value) ? value[0] : value;
}
