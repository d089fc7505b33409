/**
 * Logs requests: one line for each request that changed something. Refused requests are logged too, but only up to a limit.
 */
import type { ClockPort, RandomPort } from '@proxpanel/cluster/ports/ports';
import type { RequestHandler, Response } from 'express';
import type { Logger } from 'pino';

const BURST = 100;
const REFILL_MS = 1_000;

/** Returns the id under which this request is logged. An error reply names it too. */
export function requestIdOf(response: Response): string {
  const id: unknown = response.locals['requestId'];
  return typeof id === 'string' ? id : '';
}

export interface AccessLogDeps {
  readonly log: Logger;
  /**
   * Returns false when the log's disk is almost full. Then refused requests are not logged, because anybody can cause them.
   */
  readonly logHasSpace: () => boolean;
  readonly clock: Pick<ClockPort, 'steadyMs'>;
  readonly random: RandomPort;
}

/**
 * Requests that only read are logged at debug level. Headers and bodies are never logged. If a line is not written, no time
 * is spent on it: most requests are regular polls.
 */
export function createAccessLog({ log, logHasSpace, clock, random }: AccessLogDeps): RequestHandler {
  const mayLogRefusal = createRefusalLog(log, logHasSpace, clock.steadyMs);
  return (request, response, next) => {
    const startedMs = clock.steadyMs();
    // Read the address here, because Express's routers change it later.
    const { method, url } = request;
    response.locals['requestId'] = random.uuid();
    response.once('close', () => {
      const level = levelOf(method, response, mayLogRefusal);
      if (level === null || !log.isLevelEnabled(level)) return;
      const line = {
        reqId: requestIdOf(response),
        req: { method, path: url.split('?', 1)[0], from: request.ip },
        res: { status: response.statusCode },
        responseTime: Math.round(clock.steadyMs() - startedMs),
      };
      log[level](line, response.writableFinished ? 'request completed' : 'request aborted');
    });
    next();
  };
}

function levelOf(method: string, response: Response, mayLogRefusal: () => boolean): 'error' | 'info' | 'debug' | null {
  if (response.statusCode === 500) return 'error';
  // A caller that disconnects before its reply also causes a line. So these lines are limited in the same way as refusals.
  if (response.statusCode >= 400 || !response.headersSent) return mayLogRefusal() ? 'info' : null;
  return method === 'GET' || method === 'HEAD' ? 'debug' : 'info';
}

/**
 * Limits how many refused requests are logged. Anybody can cause any number of them, and the log is on the same disk as
 * PostgreSQL. The first hundred are logged, and after that one a second. None are logged while the disk is almost full.
 * Refusals that are not logged are counted.
 *
 * @returns a function to call once for each refusal. It returns true when that refusal may be logged.
 */
export function createRefusalLog(
  log: Pick<Logger, 'info'>,
  hasSpace: () => boolean,
  nowMs: () => number,
): () => boolean {
  let left = BURST;
  let countedMs = nowMs();
  let leftOut = 0;
  return () => {
    const earned = Math.floor((nowMs() - countedMs) / REFILL_MS);
    countedMs += earned * REFILL_MS;
    left = Math.min(BURST, left + earned);
    if (left === 0 || !hasSpace()) {
      leftOut += 1;
      return false;
    }
    left -= 1;
    if (leftOut > 0) log.info({ count: leftOut }, 'suppressed log lines of refused requests');
    leftOut = 0;
    return true;
  };
}
