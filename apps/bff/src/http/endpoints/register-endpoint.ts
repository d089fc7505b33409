/**
 * Turns rows of the endpoint table into routes (docs/decisions.md#one-endpoint-table). The row says who may call, what the
 * input looks like, which server answers, and what form the reply has.
 */
import { isIP } from 'node:net';
import { FORWARDED_HEADER, type Endpoint } from '@proxpanel/contracts/api/endpoint';
import { endpoints, type EndpointName } from '@proxpanel/contracts/api/endpoints';
import type { Request, Response, Router } from 'express';
import type { PeerAuthPort, VerifiedPeer } from '@proxpanel/cluster/ports/peer-ports';
import { Fault } from '@proxpanel/contracts/fault';
import { callerAddress } from '@proxpanel/panel/caller-address';
import type { KeyedWrites } from '@proxpanel/panel/idempotency-ports';
import { answerOnce } from './answer-once.ts';
import { answerWhenCopied, type CopyWaitDeps } from './answer-when-copied.ts';
import type { ForwardedCall, Register, RegisterOptions } from './call.ts';
import { compressReply, mayCompress } from './compress-reply.ts';
import { createDownloadLimits, type LimitDownload } from './downloads.ts';
import type { EndpointRegistry } from './endpoint-registry.ts';
import { markAuthenticated } from '../connections/connections.ts';
import type { Relay } from '../forwarding/writes/relay.ts';
import { RawReply, StreamReply } from './raw-reply.ts';
import { readPeerBytes, readPeopleBody, readScriptBody, readUploadedBytes, runMiddleware } from './read-body.ts';
import { beginStream, sendReply, sendStream, signRepliesFor } from './send.ts';
import {
  bearerToken,
  presentedDeviceMark,
  presentedRefreshToken,
  presentedToken,
  refuseCrossSite,
} from '../sessions/session-cookie.ts';
import { refusalOf } from '@proxpanel/panel/sessions/session-signers';
import type { Sessions, SessionUser } from '@proxpanel/panel/sessions/session';
import { parseInput } from '@proxpanel/contracts/api/parse-input';
import { TOKEN_PREFIX } from '@proxpanel/contracts/accounts/api-tokens';

export interface RegistrarDeps {
  readonly sessions: Pick<Sessions, 'verify' | 'tokenForMain'>;
  readonly apiTokens: { admit(token: string, endpoint: EndpointName): Promise<SessionUser> };
  readonly keyedWrites: KeyedWrites;
  readonly copyWait: CopyWaitDeps;
  readonly relay: Relay;
  readonly peerAuth: PeerAuthPort;
  /** True when another server is main. Then calls that only main can carry out are sent to that server. */
  readonly isSecondary: () => boolean;
  /**
   * Forwards a call to main and resolves with main's reply, even if that reply is an error. Rejects with NOT_MAIN when main
   * does not answer.
   */
  readonly forwardToMain: (call: ForwardedCall) => Promise<RawReply>;
}

/** The caller, and the body before its shape is checked. */
interface Admitted {
  readonly input: unknown;
  readonly user: SessionUser | null;
  readonly sessionToken: string | null;
  readonly refreshToken: string | null;
  readonly deviceMark: string | null;
  readonly peer: VerifiedPeer | null;
  readonly scriptToken: string | null;
}

const nobody: Omit<Admitted, 'input'> = {
  user: null,
  sessionToken: null,
  refreshToken: null,
  deviceMark: null,
  peer: null,
  scriptToken: null,
};
const verbs = { GET: 'get', POST: 'post', PUT: 'put', PATCH: 'patch', DELETE: 'delete' } as const;
/** Callers of these endpoints are not members yet, so only small bodies are accepted from them. */
const CALLABLE_BEFORE_JOIN: ReadonlySet<EndpointName> = new Set(['join', 'preflight']);

export function createRegistrar(router: Router, registry: EndpointRegistry, deps: RegistrarDeps): Register {
  const limitDownload = createDownloadLimits();
  return (name, handler, options = {}) => {
    registry.add(name);
    const endpoint: Endpoint = endpoints[name];
    // TypeScript has already checked these types in the call of `register`. The code below handles all endpoints in the same
    // way.
    const work = handler as unknown as (call: unknown) => Promise<unknown>;
    const compresses = mayCompress(endpoint);
    router[verbs[endpoint.method]](endpoint.path, async (request, response) => {
      const admitted = await admit(name, endpoint, request, response, deps);
      const reply = await answer(
        { name, endpoint, work, options, limitDownload },
        admitted,
        { request, response },
        deps,
      );
      if (reply instanceof StreamReply) await sendStream(response, reply);
      else {
        const sent = compresses ? compressReply(reply, request) : reply;
        await sendReply(response, sent, endpoint.successStatus ?? 200, deps.peerAuth);
      }
    });
  };
}

interface Route {
  readonly name: EndpointName;
  readonly endpoint: Endpoint;
  readonly work: (call: unknown) => Promise<unknown>;
  readonly options: RegisterOptions;
  readonly limitDownload: LimitDownload;
}

interface Exchange {
  readonly request: Request;
  readonly response: Response;
}

async function answer(
  route: Route,
  admitted: Admitted,
  exchange: Exchange,
  deps: RegistrarDeps,
): Promise<RawReply | StreamReply> {
  const { endpoint, name } = route;
  const { request, response } = exchange;
  const { input, ...caller } = admitted;
  const body: unknown = bodyOf(endpoint, input);
  const query: unknown = endpoint.query === undefined ? undefined : parseInput(endpoint.query, request.query);
  const signal = signalOf(response);
  if (endpoint.runsOn === 'main' && deps.isSecondary()) {
    if (request.headers[FORWARDED_HEADER] !== undefined || caller.sessionToken === null) {
      throw new Fault('NOT_MAIN', 'This server is not the main one, and it was asked on behalf of another server.');
    }
    const { method, originalUrl: path } = request;
    return deps.forwardToMain({ name, method, path, body, sessionToken: caller.sessionToken, signal });
  }
  request.body = body;
  const remoteAddress = remoteAddressOf(request);
  const call = {
    ...caller,
    body,
    mediaType: mediaTypeOf(request),
    query,
    wasForwarded: request.headers[FORWARDED_HEADER] !== undefined,
    params: request.params,
    remoteAddress,
    userAgent: request.get('user-agent') ?? '',
    calledUrl: `${request.protocol}://${request.headers.host ?? ''}`,
    isHttps: request.secure,
    signal,
  };
  const pending = [...(route.options.before ?? [])];
  return deps.relay.answer({ ...admitted, ...exchange, name, endpoint, remoteAddress, signal }, async () => {
    // A rate limit counts the request once, however often it is tried.
    for (const middleware of pending.splice(0)) await runMiddleware(middleware, request, response);
    // Only changes get a row in the audit log.
    const write = (): Promise<unknown> =>
      answerOnce(deps.keyedWrites, { endpoint, request, user: caller.user, body }, () =>
        callerAddress.run(remoteAddress, route.work, call),
      );
    const result = await (endpoint.method === 'GET'
      ? route.work(call)
      : answerWhenCopied(deps.copyWait, { endpoint, body }, write));
    if (result instanceof StreamReply)
      return beginStream(route.limitDownload(result, caller.user?.username ?? '', response));
    return result instanceof RawReply ? result : RawReply.json(result);
  });
}

/** Returns the body. Raw bytes stay as they arrived. JSON is checked against the endpoint's schema. */
function bodyOf(endpoint: Endpoint, input: unknown): unknown {
  if (endpoint.bytes !== undefined) return input;
  return endpoint.body === undefined ? undefined : parseInput(endpoint.body, input, endpoint.bodyLimits?.values);
}

async function admit(
  name: EndpointName,
  endpoint: Endpoint,
  request: Request,
  response: Response,
  deps: RegistrarDeps,
): Promise<Admitted> {
  const hasBody = endpoint.body !== undefined;
  switch (endpoint.access) {
    case 'everyone':
      if (endpoint.method !== 'GET') refuseCrossSite(request);
      return {
        ...nobody,
        refreshToken: presentedRefreshToken(request),
        deviceMark: presentedDeviceMark(request),
        input: hasBody ? await readPeopleBody(request, response) : undefined,
      };
    case 'user':
    case 'seller':
    case 'viewer':
    case 'admin': {
      await deps.relay.adoptCaller(request);
      const signedIn = await admitPersonOrProgram(name, request, deps);
      if (endpoint.bytes !== undefined) {
        return { ...nobody, ...signedIn, input: await readUploadedBytes(request, response, endpoint.bytes) };
      }
      if (!hasBody) return { ...nobody, ...signedIn, input: undefined };
      const input = await readPeopleBody(request, response, endpoint.bodyLimits?.bytes);
      // A caller can hold the body back for half a minute, and be disabled or demoted meanwhile.
      return { ...nobody, ...(await admitPersonOrProgram(name, request, deps)), input };
    }
    case 'script': {
      const scriptToken = bearerToken(request);
      if (scriptToken === null) throw new Fault('BAD_TOKEN', "The script's token is missing.");
      return { ...nobody, scriptToken, input: hasBody ? await readScriptBody(request, response) : undefined };
    }
    case 'server':
      return admitServer(name, endpoint, request, response, deps.peerAuth);
  }
}

async function admitPersonOrProgram(
  name: EndpointName,
  request: Request,
  deps: RegistrarDeps,
): Promise<Pick<Admitted, 'user' | 'sessionToken'>> {
  const token = bearerToken(request);
  if (token?.startsWith(TOKEN_PREFIX) !== true) return admitPerson(name, request, deps.sessions);
  const user = await deps.apiTokens.admit(token, name);
  markAuthenticated(request.socket);
  // A forwarded call carries the API token itself, so main checks its scope again.
  return { user, sessionToken: token };
}

async function admitPerson(
  name: EndpointName,
  request: Request,
  sessions: RegistrarDeps['sessions'],
): Promise<Pick<Admitted, 'user' | 'sessionToken'>> {
  const presented = presentedToken(request);
  const user = presented === null ? null : await sessions.verify(presented.token);
  if (presented === null || user === null) throw new Fault('NOT_SIGNED_IN', 'Sign in first.');
  // A page of another site can send a request to this panel, and the browser adds the panel's cookie. So check which site
  // the request comes from. A request with the header Authorization needs no check, because another site's page cannot set
  // that header.
  if (presented.by === 'cookie' && endpoints[name].method !== 'GET') refuseCrossSite(request);
  const refusal = refusalOf(user, name);
  if (refusal !== null) throw refusal;
  markAuthenticated(request.socket);
  return { user, sessionToken: await sessions.tokenForMain(user, presented.token) };
}

async function admitServer(
  name: EndpointName,
  endpoint: Endpoint,
  request: Request,
  response: Response,
  peerAuth: PeerAuthPort,
): Promise<Admitted> {
  const bytes = await readPeerBytes(request, response, !CALLABLE_BEFORE_JOIN.has(name));
  const peer = await peerAuth.verify({
    token: request.get('x-cluster-token'),
    method: request.method,
    path: request.path,
    body: bytes,
    remoteAddress: remoteAddressOf(request),
  });
  markAuthenticated(request.socket);
  signRepliesFor(response, peer);
  return { ...nobody, peer, input: endpoint.body === undefined ? undefined : jsonOf(bytes) };
}

function jsonOf(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes));
  } catch (error) {
    throw new Fault('INVALID_JSON', 'The body is not valid JSON.', { cause: error });
  }
}

function mediaTypeOf(request: Request): string | null {
  const declared = request.headers['content-type']?.split(';', 1)[0]?.trim().toLowerCase();
  return declared === undefined || declared === '' ? null : declared;
}

/** A proxy may send any text, for example an address with a port. Then the proxy's own address counts. */
function remoteAddressOf({ ip = '', socket }: Request): string {
  const own = socket.remoteAddress ?? '';
  return (ip === own || isIP(ip) !== 0 ? ip : own).replace(/^::ffff:(?=\d+\.)/, '');
}

function signalOf(response: Response): AbortSignal {
  const controller = new AbortController();
  response.once('close', () => {
    if (!response.writableFinished) controller.abort(new Error('The caller went away before the reply was sent.'));
  });
  return controller.signal;
}
