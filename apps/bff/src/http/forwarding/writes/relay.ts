/** Connects HTTP requests to write forwarding, on the member that forwards and on main (docs/api.md#write-forwarding). */
import { TempFile } from '@proxpanel/adapters/temp-file';
import type { Request, Response } from 'express';
import { CALLER_HEADER, POSITION_HEADER, type RelayPort } from '@proxpanel/cluster/ports/forwarding-ports';
import { FORWARDED_HEADER, isForPeople, type Endpoint } from '@proxpanel/contracts/api/endpoint';
import type { EndpointName } from '@proxpanel/contracts/api/endpoints';
import { IDEMPOTENCY_HEADER, takesIdempotencyKey } from '@proxpanel/contracts/api/idempotency';
import { isPreview } from '@proxpanel/contracts/api/writes';
import { Fault } from '@proxpanel/contracts/fault';
import type { SessionUser } from '@proxpanel/panel/sessions/session';
import { settle, tryHere, type Job, type Reply } from './attempt.ts';
import { createDispatcher, type DispatchDeps } from './dispatch.ts';

/** These replies describe the server that was asked. */
const ABOUT_THIS_SERVER: ReadonlySet<EndpointName> = new Set(['me', 'dashboard', 'openApi', 'apiPage']);
const WRITES_WITHOUT_KEY: ReadonlySet<EndpointName> = new Set(['createToken', 'importSubscribers']);
/** The sealed header must stay below the limits of proxies. */
const MAX_USER_AGENT_LENGTH = 512;

export interface RelayDeps extends DispatchDeps, Pick<RelayPort, 'openCaller'> {
  /** null: the database is down or in recovery. */
  readonly flushPosition: () => Promise<bigint | null>;
  readonly makeKey: () => string;
}

/** A request whose caller and input have been checked. */
interface Incoming {
  readonly name: EndpointName;
  readonly endpoint: Endpoint;
  readonly request: Request;
  readonly response: Response;
  /** The body before its schema has transformed it. */
  readonly input: unknown;
  readonly user: SessionUser | null;
  readonly sessionToken: string | null;
  readonly remoteAddress: string;
  readonly signal: AbortSignal;
}

export interface Relay {
  /** True if this server would forward or hold this write. */
  takes(request: Request): boolean;
  /** Makes a forwarded request look as the forwarding member saw it. Fault: NOT_SIGNED_IN. */
  adoptCaller(request: Request): Promise<void>;
  answer(incoming: Incoming, runHere: () => Promise<Reply>): Promise<Reply>;
}

export function createRelay(deps: RelayDeps): Relay {
  const dispatcher = createDispatcher(deps);
  // A write that passed the read-only guard this way must never run unchecked, even if forwarding ends meanwhile.
  const taken = new WeakSet<Request>();
  const takes = (request: Request): boolean => {
    // One hop: two servers may each take the other for main.
    if (deps.route() !== 'off' && request.headers[FORWARDED_HEADER] === undefined) taken.add(request);
    return taken.has(request);
  };
  return {
    takes,
    adoptCaller: (request) => adoptCaller(deps, request),
    answer(incoming, runHere) {
      const { name, endpoint, request } = incoming;
      if (!takes(request)) return answerHere(deps, incoming, runHere);
      const hasKey = takesIdempotencyKey(endpoint);
      if (hasKey) request.headers[IDEMPOTENCY_HEADER] ??= deps.makeKey();
      if (hasKey || WRITES_WITHOUT_KEY.has(name)) return dispatcher.write(jobOf(incoming, runHere), hasKey);
      if (name === 'login') return dispatcher.signIn(jobOf(incoming, runHere));
      return readsPanel(endpoint) ? dispatcher.read(jobOf(incoming, runHere)) : runHere();
    },
  };
}

function readsPanel({ method, access, path }: Endpoint): boolean {
  return method === 'GET' && isForPeople(access) && /^\/api\/(?!cluster\/)/.test(path);
}

async function answerHere(deps: RelayDeps, incoming: Incoming, runHere: Job['runHere']): Promise<Reply> {
  const { headers } = incoming.request;
  const isRelayed = incoming.user !== null && headers[CALLER_HEADER] !== undefined;
  const hasKey = headers[IDEMPOTENCY_HEADER] !== undefined && takesIdempotencyKey(incoming.endpoint);
  // Without a key and without forwarding, an unknown outcome keeps the 503 that programs know.
  if (!isRelayed && !hasKey) return runHere();
  const reply = settle(await tryHere({ runHere }));
  const position = isRelayed ? await deps.flushPosition() : null;
  if (position !== null) incoming.response.setHeader(POSITION_HEADER, String(position));
  return reply;
}

function jobOf(incoming: Incoming, runHere: Job['runHere']): Job {
  const { name, endpoint, request, user, signal } = incoming;
  const isDryRun = name === 'importSubscribers' ? request.query['dry_run'] === 'true' : isPreview(incoming.input);
  return {
    request: requestOf(incoming),
    isDryRun,
    isLong: endpoint.isLong,
    sessionExpiresAtMs: user?.expiresAtMs ?? 0,
    signal,
    runHere,
  };
}

function requestOf(incoming: Incoming): Job['request'] {
  const { name, endpoint, request, user, sessionToken: token, remoteAddress: address } = incoming;
  if (token === null || user?.scope !== 'all' || ABOUT_THIS_SERVER.has(name)) return null;
  const userAgent = (request.get('user-agent') ?? '').slice(0, MAX_USER_AGENT_LENGTH);
  return {
    caller: { token, address, userAgent, host: request.headers.host ?? '', isHttps: request.secure },
    method: endpoint.method,
    path: request.originalUrl,
    ...contentOf(incoming),
  };
}

function contentOf({ request, input }: Incoming): Pick<NonNullable<Job['request']>, 'headers' | 'body'> {
  const key = request.get(IDEMPOTENCY_HEADER);
  const headers = key === undefined ? {} : { [IDEMPOTENCY_HEADER]: key };
  if (input === undefined) return { headers, body: undefined };
  return input instanceof Uint8Array || input instanceof TempFile
    ? { headers: { ...headers, 'content-type': request.get('content-type') ?? '' }, body: input }
    : { headers: { ...headers, 'content-type': 'application/json' }, body: JSON.stringify(input) };
}

/** Changes the request itself, so that the audit log, rate limits and cookies all see the same caller. */
async function adoptCaller(deps: RelayDeps, request: Request): Promise<void> {
  const header = request.get(CALLER_HEADER);
  if (header === undefined) return;
  const caller = await deps.openCaller(header);
  if (caller === null) throw new Fault('NOT_SIGNED_IN', 'This request was not forwarded by a member of the cluster.');
  Object.assign(request.headers, {
    authorization: `Bearer ${caller.token}`,
    host: caller.host,
    'user-agent': caller.userAgent,
  });
  Object.defineProperties(request, {
    ip: { value: caller.address },
    protocol: { value: caller.isHttps ? 'https' : 'http' },
  });
}
