/** Sends signed calls to other servers, and checks their signed replies (docs/api.md#servers, docs/safety.md#signatures). */
import { pathWith } from '@proxpanel/contracts/api/endpoint';
import { endpoints } from '@proxpanel/contracts/api/endpoints';
import type { ClockPort, LogPort, RandomPort } from '@proxpanel/cluster/ports/ports';
import {
  WRONG_SECRET_CODES,
  type PeerBodyOf,
  type PeerCallOptions,
  type PeerEndpointName,
  type PeerPort,
  type PeerReply,
  type PeerTarget,
} from '@proxpanel/cluster/ports/peer-ports';
import { Fault, errorReplySchema, type ErrorReply } from '@proxpanel/contracts/fault';
import { parseJson } from '@proxpanel/cluster/ports/shared/parse-json';
import { say } from '@proxpanel/contracts/messages/say';
import { candidateUrls } from './candidate-urls.ts';
import { audienceOf, isSignedReply, REPLY_HEADER, signRequest, TOKEN_HEADER } from './cluster-token.ts';
import { findServer } from './find-server.ts';
import { localAddressTowards } from './local-address.ts';
import { dialledOf, type HttpReply, type PeerHttp } from './peer-http.ts';
import { wrongServerFault } from './network-errors.ts';

/**
 * Sentences for replies that the other server cannot sign. Either it has no secret yet, or it has another secret, or it
 * refuses the caller before it checks the token.
 *
 * Without a signature, anybody may have sent such a reply. So this server uses it only on join and preflight, where a person
 * reads the result. The person sees the sentences below, not a text from the reply.
 */
const UNSIGNED_SENTENCES = {
  SECRET_MISMATCH: () => say('cluster secret mismatch'),
  SAME_SERVER: (url: string) =>
    say('The address {url} leads back to this same server; give the address of the other one.', { url }),
  NOT_CONFIGURED: (url: string) => say('The server at {url} is not configured as a main server.', { url }),
  TOO_MANY_REQUESTS: (url: string) =>
    say('The server at {url} was given wrong secrets too often and asks to wait.', { url }),
  CLOCK_SKEW: (url: string) => say('The clocks of this server and of {url} differ by more than a minute.', { url }),
} as const;

/** These carry subscribers' rows. No failover waits for them. */
const PERSONAL_CALLS: ReadonlySet<PeerEndpointName> = new Set([
  'takeLostRows',
  'takeComparedRows',
  'mergeLostRows',
  'searchRejectLog',
]);

interface Call {
  readonly name: PeerEndpointName;
  readonly target: PeerTarget;
  readonly text: string | undefined;
  /** The path with its parameters filled in. */
  readonly path: string;
  /** The query, with its question mark. Empty when there is no query. */
  readonly search: string;
  readonly deadline: number;
  readonly signal: AbortSignal | undefined;
}

export function createPeerClient(parts: {
  readonly http: PeerHttp;
  readonly clock: ClockPort;
  readonly random: RandomPort;
  readonly log: LogPort;
  /** Random id of this start of the panel. */
  readonly startId: string;
  /** Called when a member accepts the newest secret. From that moment on, this server also uses that secret. */
  readonly onNextSecret: () => Promise<void>;
}): PeerPort {
  return {
    call: (name, target, body, options) => call(parts, name, target, body, options),
    candidateUrls,
    findServer: (candidates, timeoutMs) => findServer(parts.http, candidates, timeoutMs),
    localAddressTowards,
  };
}

type Parts = Parameters<typeof createPeerClient>[0];

async function call<Name extends PeerEndpointName>(
  parts: Parts,
  name: Name,
  target: PeerTarget,
  body: PeerBodyOf<Name>,
  options: PeerCallOptions,
): Promise<PeerReply<Name>> {
  // Equivalent mutant (ConditionalExpression 2): JSON has no text for undefined, so the result is undefined too.
  const text = body === undefined ? undefined : JSON.stringify(body);
  const deadline = parts.clock.steadyMs() + options.timeoutMs;
  const { params = {}, query = {} } = options;
  const path = pathWith(endpoints[name].path, params);
  const search = new URLSearchParams(query).toString();
  const request: Call = {
    name,
    target,
    text,
    path,
    search: search === '' ? '' : `?${search}`,
    deadline,
    signal: options.signal,
  };
  const first = await exchangeInTime(parts, request, options.timeoutMs);
  const { nextSecret } = target;
  // The other server may already use the next secret, a moment before this server does. So try again with that one.
  if (first.signed || nextSecret == null || !knowsAnotherSecret(first)) return readReply(name, target, first);
  const newer = { ...request, target: { ...target, secret: nextSecret } };
  const second = await exchangeInTime(parts, newer, Math.max(1, Math.ceil(deadline - parts.clock.steadyMs())));
  if (second.signed) await parts.onNextSecret();
  return readReply(name, target, second);
}

function knowsAnotherSecret({ reply }: Exchange): boolean {
  const code = errorOf(reply)?.code;
  return WRONG_SECRET_CODES.some((each) => each === code);
}

/**
 * Sends the call. If the other server does not trust the time in the token, it replies with a random text (a nonce). In that
 * case, signs this text and sends the call once more.
 */
async function exchangeInTime(parts: Parts, request: Call, timeoutMs: number): Promise<Exchange> {
  const exchange = await exchangeOnce(parts, request, timeoutMs, undefined);
  const challenge = errorOf(exchange.reply);
  if (exchange.reply.status !== 401 || challenge?.code !== 'CLOCK_SKEW' || challenge.nonce === undefined) {
    return exchange;
  }
  // It is safe to sign such a text, even if it does not come from the cluster. The new token is valid only for this call to
  // the same server.
  parts.log.info(
    { peer: request.target.apiUrl, said: challenge.error },
    "peer refused the request's timestamp (CLOCK_SKEW); retrying with its nonce",
  );
  const left = Math.max(1, Math.ceil(request.deadline - parts.clock.steadyMs()));
  return exchangeOnce(parts, request, left, challenge.nonce);
}

interface Exchange {
  readonly reply: HttpReply;
  readonly signed: boolean;
}

async function exchangeOnce(parts: Parts, call: Call, timeoutMs: number, nonce: string | undefined): Promise<Exchange> {
  const { name, target, path } = call;
  const { method } = endpoints[name];
  const { clusterId, nodeId } = target;
  const member = clusterId === null || nodeId === null ? null : { clusterId, nodeId };
  const { token, jti } = await signRequest({
    jti: parts.random.uuid(),
    secret: target.secret,
    issuer: target.issuer,
    audience: audienceOf(member, method, path),
    body: call.text ?? '',
    nowMs: parts.clock.nowMs(),
    startId: parts.startId,
    nonce,
  });
  const reply = await parts.http.request({
    apiUrl: target.apiUrl,
    path: `${path}${call.search}`,
    method,
    headers: { [TOKEN_HEADER]: token, ...(call.text === undefined ? {} : { 'content-type': 'application/json' }) },
    body: call.text,
    timeoutMs,
    signal: call.signal,
    // A server that does not belong to the cluster yet has no certificate of it.
    toMember: member === null ? undefined : PERSONAL_CALLS.has(name) ? 'personal' : 'signed',
  });
  const signed = await isSignedReply(reply.header(REPLY_HEADER), { jti, secret: target.secret }, reply);
  return { reply, signed };
}

function readReply<Name extends PeerEndpointName>(
  name: Name,
  target: PeerTarget,
  { reply, signed }: Exchange,
): PeerReply<Name> {
  if (!signed) throw unsignedFault(target, reply);
  // Equivalent mutant (ConditionalExpression 1, EqualityOperator 1): Below status 400, `errorOf` returns null too.
  const refusal = reply.status >= 300 ? errorOf(reply) : null;
  if (refusal) throw faultOf(refusal, reply);
  const body = endpoints[name].reply.safeParse(parseJson(reply.body));
  if (reply.status >= 300 || !body.success) {
    const what = `HTTP ${reply.status} to ${endpoints[name].path}`;
    const why = say('{url} answers {what} in a form that this version does not understand.', {
      url: target.apiUrl,
      what,
    });
    throw new Fault('BAD_REPLY', why, { cause: body.error });
  }
  return { body: body.data as PeerReply<Name>['body'], roundTripMs: reply.roundTripMs };
}

function unsignedFault(target: PeerTarget, reply: HttpReply): Fault {
  const said = errorOf(reply);
  if (said === null) {
    const expected = say('a ProxPanel server (HTTP {status})', { status: reply.status });
    return wrongServerFault(dialledOf(target.apiUrl, 0), expected);
  }
  if (target.nodeId === null && said.code in UNSIGNED_SENTENCES) {
    const code = said.code as keyof typeof UNSIGNED_SENTENCES;
    const retryAfterSeconds = retryAfterOf(reply) ?? undefined;
    return new Fault(code, UNSIGNED_SENTENCES[code](target.apiUrl), { retryAfterSeconds });
  }
  // Show only the code, which is from a closed list. So a server that does not belong to the cluster cannot show its own
  // text to an admin.
  return new Fault(
    'BAD_REPLY',
    say("{url} answers {code} without the cluster's signature: its secret may be another one.", {
      url: target.apiUrl,
      code: said.code,
    }),
    { cause: new Fault(said.code, said.code) },
  );
}

function faultOf({ code, error, field, reasons }: ErrorReply, reply: HttpReply): Fault {
  return new Fault(code, error, { field, reasons, retryAfterSeconds: retryAfterOf(reply) ?? undefined });
}

function errorOf(reply: HttpReply): ErrorReply | null {
  const parsed = errorReplySchema.safeParse(parseJson(reply.body));
  return reply.status >= 400 && parsed.success ? parsed.data : null;
}

/**
 * Returns the seconds in the header Retry-After. null when it is missing or contains a date. ProxPanel servers send seconds.
 */
export function retryAfterOf(reply: HttpReply): number | null {
  const seconds = Number(reply.header('retry-after') ?? 'none');
  return Number.isInteger(seconds) && seconds >= 0 ? seconds : null;
}
