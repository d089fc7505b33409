/**
 * Calls etcd through any of its endpoints (its addresses). Begins with the endpoint that answered last. If an endpoint does
 * not answer within `timeoutMs`, tries the next one.
 *
 * The first endpoint may have carried out the call although its answer was lost. Then etcd carries out the same call twice.
 * So the caller of a transaction must recognise its own earlier attempt (`take-lease.ts`).
 */
import { StepTimeout } from '@proxpanel/cluster/ports/shared/step-watch';
import type { z } from 'zod';
import { logIfDefect } from '@proxpanel/contracts/defect';
import type { LogPort } from '@proxpanel/cluster/ports/ports';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { parseJson } from '@proxpanel/cluster/ports/shared/parse-json';
import type { EtcdHttp, EtcdReply } from './etcd-http.ts';
import { createEtcdLogin, type EtcdLogin } from './etcd-login.ts';
import { authenticateReply, errorReply, watchLine } from './etcd-replies.ts';

export interface EtcdAccess {
  /** Base URLs of etcd's endpoints. */
  readonly urls: readonly string[];
  readonly username: string | null;
  readonly password: string | null;
}

export interface EtcdClientOptions {
  readonly access: EtcdAccess;
  readonly http: EtcdHttp;
  /** Time limit of one call to one endpoint. */
  readonly timeoutMs: number;
  /** Clients of one process share it. null: there is no account. */
  readonly login: EtcdLogin | null;
}

/** A small or busy machine needs a second for the password hash of one login, and all servers may log in at once. */
const LOGIN_TIMEOUT_MS = 10_000;

/** An error that etcd itself reports. Every endpoint would report the same error, except for the codes in `AWAY`. */
export class EtcdRefusal extends Error {
  readonly grpcCode: number;

  constructor(message: string, grpcCode: number) {
    super(message);
    this.name = 'EtcdRefusal';
    this.grpcCode = grpcCode;
  }
}

export const NOT_FOUND = 5;
export const FAILED_PRECONDITION = 9;
export const OUT_OF_RANGE = 11;
const UNAUTHENTICATED = 16;
/**
 * gRPC codes which mean that this endpoint cannot carry out the call now, but another one may: canceled, unknown, deadline
 * exceeded, internal, unavailable.
 */
const AWAY: readonly number[] = [1, 2, 4, 13, 14];

export interface EtcdClient {
  /**
   * Faults: ARBITER_AWAY when no endpoint can carry out the call. Also throws EtcdRefusal when etcd refuses the call. If the
   * caller aborts, throws the reason of the abort.
   */
  call<Reply>(path: string, body: object, schema: z.ZodType<Reply>, signal?: AbortSignal): Promise<Reply>;
  /**
   * Watches a key. Calls `onLine` when the watch has opened, and for each event. When the watch breaks, throws the reason. A
   * watch without data for `idleMs` counts as broken. If a watch could not be opened, the next one uses another endpoint.
   */
  watch(key: string, idleMs: number, onLine: () => void, signal: AbortSignal): Promise<never>;
}

/** @param log gets the defects, which the caller sees only as ARBITER_AWAY. */
export function createEtcdClient(options: EtcdClientOptions, log?: LogPort): EtcdClient {
  const { access, http, timeoutMs, login } = options;
  let current = 0;
  const withToken = createWithToken(login, timeoutMs);

  return {
    async call(path, body, schema, signal) {
      const problems: string[] = [];
      const first = current;
      for (let step = 0; step < access.urls.length; step += 1) {
        const index = (first + step) % access.urls.length;
        const url = access.urls[index] ?? '';
        try {
          const reply = await withToken(url, signal, async (given) =>
            parseReply(await http.post({ url, path, body, token: given, timeoutMs, signal }), schema),
          );
          current = index;
          return reply;
        } catch (error) {
          signal?.throwIfAborted();
          if (error instanceof EtcdRefusal && !AWAY.includes(error.grpcCode)) throw error;
          if (log !== undefined) logIfDefect(log, error, 'a call to the arbiter failed');
          problems.push(`${url}: ${reasonOf(error, timeoutMs)}`);
        }
      }
      // All endpoints have failed. The next call begins with another endpoint.
      current = (first + 1) % access.urls.length;
      throw new Fault('ARBITER_AWAY', `The arbiter does not answer (${problems.join('; ')}).`);
    },

    async watch(key, idleMs, onLine, signal) {
      const url = access.urls[current] ?? '';
      const body = { create_request: { key, progress_notify: true } };
      let wasOpen = false;
      try {
        const follow = async (given: string | null): Promise<never> => {
          const lines = http.lines({ url, path: '/v3/watch', body, token: given, timeoutMs, idleMs, signal });
          for await (const line of lines) {
            const { result } = parseReply({ status: 200, text: line }, watchLine);
            // If etcd does not accept the login token of a watch, it says so only in the text of `cancel_reason`.
            if (result.canceled) throw new EtcdRefusal(result.cancel_reason, codeInside(result.cancel_reason));
            if (!result.created && result.events.length === 0) continue;
            wasOpen = true;
            onLine();
          }
          throw new Error('it closed the connection');
        };
        return await withToken(url, signal, follow, () => wasOpen);
      } catch (error) {
        if (!wasOpen && access.urls[current] === url) current = (current + 1) % access.urls.length;
        throw error;
      }
    },
  };
}

/** Creates the login for this account; null without one. Does not log in yet. */
export function createLogin(
  { access, http, timeoutMs }: Omit<EtcdClientOptions, 'login'>,
  steadyMs: () => number,
): EtcdLogin | null {
  if (access.username === null) return null;
  const body = { name: access.username, password: access.password };
  const request = {
    path: '/v3/auth/authenticate',
    body,
    token: null,
    timeoutMs: Math.max(LOGIN_TIMEOUT_MS, timeoutMs),
  };
  return createEtcdLogin(
    {
      ping: (url) => http.post({ url, path: '/v3/maintenance/status', body: {}, token: null, timeoutMs }),
      authenticate: async (url) => parseReply(await http.post({ ...request, url }), authenticateReply).token,
    },
    steadyMs,
  );
}

/** Creates a client with a login of its own, for a single check. */
export function createLoneClient(options: Omit<EtcdClientOptions, 'login'>, steadyMs: () => number): EtcdClient {
  return createEtcdClient({ ...options, login: createLogin(options, steadyMs) });
}

/**
 * Returns a function that runs a call with a login token. If etcd does not accept the token, runs the call once more with a
 * new token. This is normal: etcd forgets its tokens after some minutes, and when it restarts.
 *
 * A call waits at most `timeoutMs` for a login, so main asks for promises in time. `wasAnswered` is for a watch that was open,
 * because each quiet watch ends by a time-out.
 */
function createWithToken(login: EtcdLogin | null, timeoutMs: number) {
  return async function withToken<Result>(
    url: string,
    signal: AbortSignal | undefined,
    ask: (token: string | null) => Promise<Result>,
    wasAnswered: () => boolean = () => false,
  ): Promise<Result> {
    if (login === null) return ask(null);
    const attempt = async (): Promise<Result> => {
      const limit = AbortSignal.timeout(timeoutMs);
      const token = await login.token(url, signal ? AbortSignal.any([limit, signal]) : limit);
      try {
        const result = await ask(token);
        login.noteAnswer(token);
        return result;
      } catch (error) {
        if (isTokenFault(error)) login.drop(token);
        else if (error instanceof EtcdRefusal) login.noteAnswer(token);
        else if (!wasAnswered()) login.noteSilence(token, url);
        throw error;
      }
    };
    return attempt().catch((error: unknown) => {
      if (!isTokenFault(error)) throw error;
      return attempt();
    });
  };
}

function parseReply<Reply>({ status, text }: EtcdReply, schema: z.ZodType<Reply>): Reply {
  const json = parseJson(text);
  const refusal = errorReply.safeParse(json);
  if (refusal.success) throw new EtcdRefusal(refusal.data.error, refusal.data.code);
  const reply = schema.safeParse(json);
  if (status === 200 && reply.success) return reply.data;
  throw new Error(`it answers with status ${String(status)}, but not as etcd does`, { cause: reply.error });
}

/**
 * Returns true when etcd does not accept the login token. Perhaps etcd was restarted and has forgotten the token, or etcd's
 * accounts have changed.
 */
function isTokenFault(error: unknown): boolean {
  // Equivalent mutant (ConditionalExpression 2): Other errors have no gRPC code, and never say these words.
  if (!(error instanceof EtcdRefusal)) return false;
  return error.grpcCode === UNAUTHENTICATED || /invalid auth token|auth store is old/.test(error.message);
}

function codeInside(reason: string): number {
  return reason.includes('Unauthenticated') ? UNAUTHENTICATED : 2;
}

/** Returns the reason why an endpoint failed, for a person. */
export function reasonOf(error: unknown, timeoutMs: number): string {
  if (isTimeout(error)) {
    const missing = error instanceof StepTimeout ? error.message : 'no answer';
    return `${missing} within ${String(Math.round(timeoutMs / 100) / 10)} s`;
  }
  // If a host name has several addresses, only the inner errors contain the reasons.
  if (error instanceof AggregateError) return error.errors.map(messageOf).join(', ');
  return messageOf(error);
}

/** Returns true when a time limit has passed, and false for any other error. */
export function isTimeout(error: unknown): boolean {
  return error instanceof Error && error.name === 'TimeoutError';
}
