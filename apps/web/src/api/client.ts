/**
 * The page's only HTTP client (docs/decisions.md#one-endpoint-table). It takes method, path and types from the endpoint
 * table.
 */
import { t } from '@lingui/core/macro';
import {
  endpoints,
  type BodyInputOf,
  type EndpointName,
  type QueryInputOf,
  type ReplyOf,
} from '@proxpanel/contracts/api/endpoints';
import { pathWith, type Endpoint } from '@proxpanel/contracts/api/endpoint';
import { IDEMPOTENCY_HEADER, takesIdempotencyKey } from '@proxpanel/contracts/api/idempotency';
import type { ErrorReply } from '@proxpanel/contracts/fault';
import { ACCESS_LIFETIME_MS } from '@proxpanel/contracts/accounts/session-lifetimes';
import { ApiError, isNotSignedIn } from './errors.ts';
import { isErrorCode, translatedFault } from './fault-words.ts';
import { withIdempotencyKey, type WriteKey } from './idempotency.ts';
import { translationOf } from './said.ts';

/** Longer than the server holds a write during a switchover (25 s), plus its longest wait for a secondary (60 s). */
const PANEL_WRITE_MS = 90_000;
/** Longer than a secondary waits for main's reply to a write with `isLong` (30 min). */
const LONG_WRITE_MS = 31 * 60_000;
/** Longer than a secondary waits for main. */
export const ON_MAIN_MS = 35_000;

type PathOf<Name extends EndpointName> = (typeof endpoints)[Name]['path'];
type ParamIn<Path extends string> = Path extends `${string}:${infer Rest}`
  ? Rest extends `${infer Param}/${infer Tail}`
    ? Param | ParamIn<Tail>
    : Rest
  : never;

type Without = Record<never, never>;
type ParamsPart<Name extends EndpointName> = [ParamIn<PathOf<Name>>] extends [never]
  ? Without
  : { params: Record<ParamIn<PathOf<Name>>, string | number> };
type BodyPart<Name extends EndpointName> = [BodyInputOf<Name>] extends [never] ? Without : { body: BodyInputOf<Name> };
type QueryPart<Name extends EndpointName> = [QueryInputOf<Name>] extends [never]
  ? Without
  : { query?: QueryInputOf<Name> };

export type RequestOf<Name extends EndpointName> = ParamsPart<Name> & BodyPart<Name> & QueryPart<Name>;

export type CallOptions<Name extends EndpointName> = {
  signal?: AbortSignal;
  /** How long to wait for the reply. Default: 15 000 ms, `PANEL_WRITE_MS` for a write that waits for a secondary, or `LONG_WRITE_MS`. */
  timeout_ms?: number;
  /** For a write whose key must outlast other writes and closed forms. */
  writeKey?: WriteKey;
} & RequestOf<Name>;

export type CallArguments<Name extends EndpointName> =
  Without extends CallOptions<Name> ? [options?: CallOptions<Name>] : [options: CallOptions<Name>];

interface LooseOptions {
  params?: Record<string, string | number>;
  body?: unknown;
  file?: File;
  headers?: Record<string, string>;
  query?: Record<string, string | number | undefined>;
  signal?: AbortSignal;
  timeout_ms?: number;
  writeKey?: WriteKey;
}

function urlOf(path: string, options: LooseOptions): string {
  const filled = pathWith(path, options.params ?? {});
  const query = new URLSearchParams();
  for (const [key, value] of Object.entries(options.query ?? {})) {
    if (value !== undefined && value !== '') query.set(key, String(value));
  }
  const text = query.toString();
  return text === '' ? filled : `${filled}?${text}`;
}

/** Returns the address of an endpoint, for links and images that the browser itself fetches. */
export function addressOf<Name extends EndpointName>(name: Name, options: ParamsPart<Name> & QueryPart<Name>): string {
  return urlOf(endpoints[name].path, options as LooseOptions);
}

/** Returns the request's body: JSON, or the bytes of a file. */
function contentOf(endpoint: Endpoint, { body, file }: LooseOptions): { type: string; content: string | File } | null {
  if (file !== undefined) return { type: file.type, content: file };
  return endpoint.body === undefined ? null : { type: 'application/json', content: JSON.stringify(body ?? {}) };
}

/** A reply whose body may still be on its way. */
interface Arriving {
  response: Response;
  /** Aborts when the time for the whole reply has passed. */
  timeout: AbortSignal;
  /** The caller's own signal. */
  signal: AbortSignal | undefined;
}

async function send(endpoint: Endpoint, options: LooseOptions): Promise<Arriving> {
  const timeout = AbortSignal.timeout(options.timeout_ms ?? 15_000);
  const signal = options.signal === undefined ? timeout : AbortSignal.any([options.signal, timeout]);
  const sent = contentOf(endpoint, options);
  try {
    const response = await fetch(urlOf(endpoint.path, options), {
      method: endpoint.method,
      credentials: 'same-origin',
      signal,
      headers: { accept: '*/*', ...options.headers, ...(sent === null ? {} : { 'content-type': sent.type }) },
      body: sent?.content ?? null,
    });
    return { response, timeout, signal: options.signal };
  } catch (error) {
    // The caller cancelled the request, for example because the person left the page. That is no error of the server.
    if (options.signal?.aborted === true) throw error;
    if (timeout.aborted) throw new ApiError(t`The server did not answer in time.`, { code: 'TIMED_OUT', status: 0 });
    throw new ApiError(t`The server does not answer.`, { code: 'NO_ANSWER', status: 0 });
  }
}

function unexpectedReply({ status }: Response): ApiError {
  return new ApiError(t`The server sent an unexpected reply (HTTP ${status}).`, { code: 'UNEXPECTED_REPLY', status });
}

function slowReply(): ApiError {
  return new ApiError(t`The server is slow: its answer did not arrive completely in time.`, {
    code: 'TIMED_OUT',
    status: 0,
  });
}

async function bodyOf(arriving: Arriving, kind: 'json' | 'text'): Promise<unknown> {
  const { response, timeout, signal } = arriving;
  try {
    return await response[kind]();
  } catch (error) {
    if (signal?.aborted === true) throw error;
    if (timeout.aborted) throw slowReply();
    // The body is incomplete or not JSON, for example a proxy's error page. The status helps more than the parser's error.
    throw unexpectedReply(response);
  }
}

/**
 * Needs no schema, so that the first page does not load zod. A reply of another program, such as a proxy, has no
 * known code.
 */
function isErrorReply(reply: unknown): reply is ErrorReply {
  const { error, code } = (reply ?? {}) as Partial<Record<keyof ErrorReply, unknown>>;
  return typeof error === 'string' && typeof code === 'string' && isErrorCode(code);
}

/** Converts an error reply of the server into the error that the page throws. */
async function refusalOf(arriving: Arriving): Promise<ApiError> {
  const { response } = arriving;
  const reply = await bodyOf(arriving, 'json');
  if (!isErrorReply(reply)) return unexpectedReply(response);
  return errorOfReply(reply, response.status, response.headers.get('x-main-server'));
}

export function errorOfReply(reply: ErrorReply, status: number, mainServer: string | null = null): ApiError {
  const { error, code, field, reasons, operation_id: operationId } = reply;
  const facts = { code, status, field, reasons, mainServer, operationId };
  const translation = translatedFault(code);
  if (translation === null) return new ApiError(error, facts);
  // This reason repeats the error's sentence, and may have a translation of its own, which says what is in the way.
  const inUse = reasons?.find((reason) => reason.code === 'in_use');
  const exact = inUse === undefined ? null : translationOf(inUse);
  return exact === null ? new ApiError(translation, { ...facts, original: error }) : new ApiError(exact, facts);
}

async function sendOnce(endpoint: Endpoint, options: LooseOptions): Promise<Arriving> {
  const arriving = await send(endpoint, options);
  if (!arriving.response.ok) throw await refusalOf(arriving);
  if (endpoint === endpoints.login || endpoint === endpoints.refresh) renewedAtMs = Date.now();
  return arriving;
}

let refreshing: Promise<void> | null = null;
/** When this page last got an access token. Before the first time, the age of the browser's token is not known. */
let renewedAtMs = 0;

/** Gets the next access token. If several calls need a token at the same time, they share one request. */
function refreshSession(): Promise<void> {
  refreshing ??= sendOnce(endpoints.refresh, {})
    // Read the whole reply: until then the browser keeps the connection for it. The new token is in its headers, so it does no
    // harm if the rest does not arrive.
    .then(async ({ response }) => {
      // The browser has no refresh token: nobody has signed in there.
      if (response.status === 204)
        throw new ApiError(t`You are not signed in.`, { code: 'NOT_SIGNED_IN', status: 204 });
      await response.text().catch(() => '');
    })
    .finally(() => {
      refreshing = null;
    });
  return refreshing;
}

/**
 * Renews the access token if two thirds of its lifetime have passed. Call it before a download: the browser does not repeat
 * a download that fails because of an old token. Rejects like `call`, with NOT_SIGNED_IN when the session has ended.
 */
export async function keepSignedIn(): Promise<void> {
  const age = Date.now() - renewedAtMs;
  if (age < 0 || age > (ACCESS_LIFETIME_MS * 2) / 3) await refreshSession();
}

/**
 * Sends a request. If the access token has expired, gets a new one and sends the request once more. If the server refuses a
 * new token, the session has ended (NOT_SIGNED_IN). If the server does not answer, the session may still be valid, and the
 * caller gets that error.
 */
async function sendSignedIn(endpoint: Endpoint, options: LooseOptions): Promise<Arriving> {
  try {
    return await sendOnce(endpoint, options);
  } catch (error) {
    if (!isNotSignedIn(error) || endpoint.access === 'everyone') throw error;
    await refreshSession();
    options.signal?.throwIfAborted();
    return sendOnce(endpoint, options);
  }
}

function checkedReply(endpoint: Endpoint, name: string, reply: unknown): unknown {
  // In development and in tests, every reply is checked against its schema. In production only the short check below runs.
  if (import.meta.env.DEV && endpoint.reply !== undefined) {
    const parsed = endpoint.reply.safeParse(reply);
    if (!parsed.success) {
      // eslint-disable-next-line lingui/no-unlocalized-strings -- only developers see this
      const message = `The reply of ${name} is not what the contracts say: ${parsed.error.message}`;
      throw new ApiError(message, { code: 'UNEXPECTED_REPLY', status: 200 });
    }
  } else if (typeof reply !== 'object' || reply === null) {
    throw new ApiError(t`The server sent an unexpected reply.`, { code: 'UNEXPECTED_REPLY', status: 200 });
  }
  return reply;
}

/** Sends a request and reads its JSON reply. A write counts as confirmed only when the whole reply has arrived. */
function exchange(name: EndpointName, options: LooseOptions, sendWith: typeof sendOnce): Promise<unknown> {
  const endpoint: Endpoint = endpoints[name];
  const { method, path, access } = endpoint;
  const ask = async (defaults: LooseOptions): Promise<unknown> =>
    checkedReply(endpoint, name, await bodyOf(await sendWith(endpoint, { ...defaults, ...options }), 'json'));
  // A sign-in between two attempts must not end their key.
  if (method === 'GET' || access === 'everyone') return ask({});
  const isKeyStored = takesIdempotencyKey(endpoint);
  const write = { method, url: urlOf(path, options), content: contentOf(endpoint, options)?.content, isKeyStored };
  // Not `copyWaitOf`, whose module would bring zod into the first page.
  const mayWait = isKeyStored || (endpoint.copyWait ?? 'none') !== 'none';
  const limit = mayWait ? { timeout_ms: endpoint.isLong === true ? LONG_WRITE_MS : PANEL_WRITE_MS } : {};
  return withIdempotencyKey(
    write,
    (key) => ask({ headers: { [IDEMPOTENCY_HEADER]: key }, ...limit }),
    options.writeKey,
  );
}

/**
 * Calls one endpoint with JSON in and out. Rejects with ApiError. If `options.signal` aborts the call, rejects with that
 * abort error.
 */
export async function call<Name extends EndpointName>(
  name: Name,
  ...[options]: CallArguments<Name>
): Promise<ReplyOf<Name>> {
  return (await exchange(name, (options ?? {}) as LooseOptions, sendSignedIn)) as ReplyOf<Name>;
}

/**
 * Calls an endpoint that sends its reply in lines of JSON, and passes each line to `take` as soon as it arrives. Rejects like
 * `call`. The time-out is for the whole reply.
 */
export async function callLines<Name extends 'connectionChecks' | 'importSubscribers'>(
  name: Name,
  options: CallOptions<Name> & { file?: File },
  take: (reply: ReplyOf<Name>) => void,
): Promise<void> {
  const endpoint: Endpoint = endpoints[name];
  const arriving = await sendSignedIn(endpoint, options as LooseOptions);
  const reader = arriving.response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (;;) {
    const { value, done } = await readOn(reader, options.signal, arriving.timeout);
    const lines = (rest + (value ?? '')).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) take(checkedReply(endpoint, name, JSON.parse(line)) as ReplyOf<Name>);
    if (done) return;
  }
}

async function readOn(
  reader: ReadableStreamDefaultReader<string> | undefined,
  signal: AbortSignal | undefined,
  timeout: AbortSignal,
): Promise<{ value?: string | undefined; done: boolean }> {
  try {
    return (await reader?.read()) ?? { done: true };
  } catch (error) {
    if (signal?.aborted === true) throw error;
    if (timeout.aborted) throw slowReply();
    throw new ApiError(t`The server ended its reply too early.`, { code: 'NO_ANSWER', status: 0 });
  }
}

/** Calls an endpoint whose reply is text, such as a generated script. Rejects like `call`. */
export async function callText(
  name: 'setupReplicaScript' | 'rejoinScript',
  options: { signal?: AbortSignal } = {},
): Promise<string> {
  return (await bodyOf(await sendSignedIn(endpoints[name], options), 'text')) as string;
}

/** Sends a file. Renews the access token first, because a large file should not be sent twice. Rejects like `call`. */
export async function callWithFile<Name extends 'putUpload'>(
  name: Name,
  options: { file: File; timeout_ms: number } & ParamsPart<Name>,
): Promise<ReplyOf<Name>> {
  await keepSignedIn();
  return (await exchange(name, options, sendOnce)) as ReplyOf<Name>;
}
