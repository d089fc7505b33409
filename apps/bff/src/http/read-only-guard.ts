/**
 * The read-only guard (docs/api.md#read-only-servers) refuses every write to /api before any other code handles the request.
 * It does this on a secondary, and on a server that was fenced (its writes are stopped). On a main that is cut off, it refuses
 * the sales. It reads only values from memory, because it may take at most 0.1 ms.
 */
import type { Request, RequestHandler } from 'express';
import { cutOffFault, isSale } from '@proxpanel/contracts/api/writes';
import { Fault } from '@proxpanel/contracts/fault';
import { READ_ONLY_SENTENCE } from './error-mapping.ts';

export interface WritesView {
  /** True when PostgreSQL is out of recovery and the gate (the panel's own block for writes) is open. */
  readonly allowed: boolean;
  /** This main refuses sales, although it takes writes (docs/safety.md#cut-off). */
  readonly isCutOff?: boolean;
  /** Base URL of main's API, for the header X-Main-Server. */
  readonly mainApiUrl: string | null;
}

const READING = new Set(['GET', 'HEAD', 'OPTIONS']);
const SESSION_PATHS = new Set(['/api/auth/login', '/api/auth/refresh', '/api/auth/logout']);

/**
 * Returns true for a write that a read-only server must refuse. Sign-in, refresh and sign-out are allowed, because a
 * secondary can do them. So is the end of another session of the same person. The cluster's own operations are allowed,
 * because they can end the read-only state.
 */
export function isGuarded(method: string, path: string): boolean {
  if (READING.has(method) || !path.startsWith('/api/')) return false;
  if (path.startsWith('/api/cluster/')) return false;
  return !SESSION_PATHS.has(path) && !path.startsWith('/api/auth/sessions/');
}

/** `isRelayed` lets a write pass that this server will forward or hold. */
export function createReadOnlyGuard(
  writes: () => WritesView,
  isRelayed?: (request: Request) => boolean,
): RequestHandler {
  return (request, _response, next) => {
    if (!isGuarded(request.method, request.path)) return next();
    const { allowed, isCutOff } = writes();
    if (isCutOff === true && isSale(request.path)) return next(cutOffFault());
    if (allowed || isRelayed?.(request) === true) return next();
    next(new Fault('READ_ONLY', READ_ONLY_SENTENCE));
  };
}
