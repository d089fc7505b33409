/**
 * Limits how many connections and requests this process accepts, from all callers together. The same process also keeps
 * main's lease and writes node.json. These limits are far below the limits of the process itself, so that very many requests
 * from unknown callers cannot stop this work (docs/safety.md#strangers).
 */
import { readFileSync } from 'node:fs';

export interface ConnectionLimits {
  readonly connections: number;
  /**
   * Requests whose body is still arriving. All these bodies together need at most 64 MB. A lower limit would not help: if
   * the server closes a connection, its caller tries again, and a new attempt costs more than the memory for a body.
   */
  readonly bodies: number;
  /** A body must arrive within this time. An upload must make progress in each such period. */
  readonly bodyMs: number;
  /**
   * Requests that one connection may send before it has the reply to its first request. Browsers, load balancers and other
   * servers send only one.
   */
  readonly pipelined: number;
}

const MAX_CONNECTIONS = 1_000;

/**
 * Returns the limits. Connections may use at most half of the file descriptors. The other half is for PostgreSQL, Redis, the
 * arbiter, other servers and files.
 */
export function readConnectionLimits(): ConnectionLimits {
  // Read the limit of the running process, because Node.js raises its own limit when it starts.
  const descriptors = /^Max open files\s+(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1] ?? Infinity;
  const connections = Math.min(MAX_CONNECTIONS, Math.floor(Number(descriptors) / 2));
  return { connections, bodies: 200, bodyMs: 30_000, pipelined: 20 };
}
