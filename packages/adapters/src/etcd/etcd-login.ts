/**
 * Keeps the token of an etcd login, and decides when to log in (docs/safety.md#arbiter-login). etcd hashes the password for
 * each login, even after its client has given up. So logins that overlap slow each other down until none ends in time.
 */
import { untilAborted } from '@proxpanel/cluster/ports/shared/until-aborted';

const MIN_BACKOFF_MS = 1_000;
const MAX_BACKOFF_MS = 8_000;
/** A busy etcd misses single time-outs. A rebuilt one answers no call with the old token. */
const SUSPECT_AFTER_MS = 3_000;

export interface LoginCalls {
  /** A cheap call without a token. Rejects if the endpoint does not answer. */
  ping(url: string): Promise<unknown>;
  /** Returns a new token. */
  authenticate(url: string): Promise<string>;
}

export interface EtcdLogin {
  /**
   * Returns the token, and logs in at this endpoint if there is none. The login goes on when `signal` ends the wait.
   *
   * @throws the signal's reason, or the error of the login. During a back-off, that is the error of the last one.
   */
  token(url: string, signal: AbortSignal): Promise<string>;
  /** Notes that etcd has answered a call with this token. */
  noteAnswer(token: string): void;
  /**
   * Notes that a call with this token got no answer. A token contains an index of etcd's log, and a rebuilt etcd waits for
   * that index instead of refusing the token. So a long silence starts a login. The token stays in use until it succeeds.
   */
  noteSilence(token: string, url: string): void;
  /** Drops a token that etcd has refused, unless a newer one has replaced it. */
  drop(token: string): void;
}

interface Backoff {
  readonly error: unknown;
  readonly lengthMs: number;
  readonly untilMs: number;
}

export function createEtcdLogin(calls: LoginCalls, steadyMs: () => number): EtcdLogin {
  let current: string | null = null;
  let answeredMs = 0;
  // By endpoint, so that one that hangs does not delay the others.
  const running = new Map<string, Promise<string>>();
  const backoffs = new Map<string, Backoff>();

  async function logIn(url: string): Promise<string> {
    const backoff = backoffs.get(url);
    if (backoff !== undefined && steadyMs() < backoff.untilMs) throw backoff.error;
    // An endpoint that is away gets no login. Its long time limit and the back-off would delay the endpoint's return.
    await calls.ping(url);
    try {
      current = await calls.authenticate(url);
    } catch (error) {
      const lengthMs = backoff === undefined ? MIN_BACKOFF_MS : Math.min(MAX_BACKOFF_MS, 2 * backoff.lengthMs);
      backoffs.set(url, { error, lengthMs, untilMs: steadyMs() + lengthMs });
      throw error;
    }
    backoffs.delete(url);
    answeredMs = steadyMs();
    return current;
  }

  function joinLogin(url: string): Promise<string> {
    const login = running.get(url) ?? logIn(url).finally(() => running.delete(url));
    running.set(url, login);
    return login;
  }

  return {
    token: async (url, signal) => current ?? untilAborted(signal, joinLogin(url)),
    noteAnswer(token) {
      if (token === current) answeredMs = steadyMs();
    },
    noteSilence(token, url) {
      // The caller reports the silence, and the next one repeats a login that fails.
      if (token === current && steadyMs() - answeredMs >= SUSPECT_AFTER_MS) joinLogin(url).catch(() => undefined);
    },
    drop(token) {
      if (token === current) current = null;
    },
  };
}
