/**
 * Limits wrong passwords to ten a minute for one address and one user name. For one address with any user names, the limit
 * is a hundred a minute. After that, the caller has to wait. Each allowed guess costs this server the calculation of a
 * password hash. A guess that is refused here costs nothing.
 *
 * Wrong passwords from one address do not block other addresses. So an attacker at another address cannot lock an admin out.
 *
 * A browser in which the user signed in before has its own limit of ten mistakes. Behind a proxy, all users have the same
 * address, so they would otherwise share one limit.
 */
import type { RequestHandler } from 'express';
import { ipKeyGenerator, rateLimit } from 'express-rate-limit';
import { Fault } from '@proxpanel/contracts/fault';
import { createBoundedStore, secondsUntil } from '@proxpanel/panel/accounts/attempt-store';
import type { Devices } from './device-cookie.ts';
import { presentedDeviceMark } from './session-cookie.ts';

const WINDOW_MS = 60_000;
const FAILURES_OF_A_NAME = 10;
/**
 * Behind a proxy, all users have the same address. But even all together, they do not make so many mistakes within a minute.
 */
const FAILURES_OF_AN_ADDRESS = 100;
const COUNTED_KEYS = 10_000;

/** Returns the limiters. They count only wrong user names and passwords, and not, for example, a failure of the database. */
export function createLoginLimiters(devices: Devices, nowMs: () => number): RequestHandler[] {
  const nameOf: KeyOf = (request) => (request.body as { username: string }).username;
  const knownMark = (request: LoginRequest): string | null => {
    const mark = presentedDeviceMark(request);
    return devices.recognises(mark, nameOf(request)) ? mark : null;
  };
  // All spellings of a name open one account, so they share its attempts.
  const nameAt: KeyOf = (request) => knownMark(request) ?? `${addressOf(request)} ${nameOf(request).toLowerCase()}`;
  return [
    limiter({
      limit: FAILURES_OF_AN_ADDRESS,
      keyGenerator: addressOf,
      whose: 'from this address',
      nowMs,
      skip: (request) => knownMark(request) !== null,
    }),
    limiter({ limit: FAILURES_OF_A_NAME, keyGenerator: nameAt, whose: 'for this user', nowMs }),
  ];
}

type LoginRequest = Parameters<RequestHandler>[0];
type KeyOf = (request: LoginRequest) => string;

const addressOf: KeyOf = (request) => ipKeyGenerator(request.ip ?? '');

interface Limit {
  readonly limit: number;
  readonly keyGenerator: KeyOf;
  readonly whose: string;
  readonly nowMs: () => number;
  readonly skip?: (request: LoginRequest) => boolean;
}

function limiter({ limit, keyGenerator, whose, nowMs, skip = () => false }: Limit): RequestHandler {
  return rateLimit({
    windowMs: WINDOW_MS,
    limit,
    skip,
    legacyHeaders: false,
    standardHeaders: false,
    skipSuccessfulRequests: true,
    requestWasSuccessful: (_request, response) => response.statusCode !== 401,
    store: createBoundedStore(COUNTED_KEYS, WINDOW_MS, nowMs),
    keyGenerator,
    handler: (request, _response, next) => {
      const { resetTime } = (request as typeof request & { rateLimit: { resetTime?: Date } }).rateLimit;
      const retryAfterSeconds = secondsUntil(resetTime, nowMs());
      const sentence = `Too many wrong passwords ${whose}; try again in ${String(retryAfterSeconds)} s.`;
      next(new Fault('TOO_MANY_REQUESTS', sentence, { retryAfterSeconds }));
    },
  });
}
