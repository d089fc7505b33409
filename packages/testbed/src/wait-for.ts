import { inspect } from 'node:util';
import { setTimeout as delay } from 'node:timers/promises';
import { TestbedError } from './errors.ts';

export interface WaitForOptions<Value> {
  /** What the test waits for. The text must fit into the error message after "waited 30.0 s for". */
  describe: string;
  /** How long to try, in ms. Default 60 000. This is long, so that a test does not fail on a busy machine. */
  deadlineMs?: number;
  /** Pause between two calls of `probe`, in ms. Default 50. */
  intervalMs?: number;
  /** Says whether the value is the one that the test waits for. Default: every truthy value is. */
  until?: (value: Value) => boolean;
  /** Chooses what the error shows of the last value. Default: all of it. */
  summarise?: (value: Value) => unknown;
  /** Aborts the wait. `waitFor` then throws the signal's reason. */
  signal?: AbortSignal;
}

/**
 * Calls `probe` again and again until it returns the value that the test waits for. Returns this value. If `probe` throws,
 * calls it again. After the deadline, throws an error that contains the last value, even if `probe` hangs.
 *
 * @throws TestbedError `DEADLINE`, or the reason of `signal`.
 */
export async function waitFor<Value>(
  probe: () => Value | Promise<Value>,
  options: WaitForOptions<Value>,
): Promise<Exclude<Value, false | null | undefined>> {
  const { describe, deadlineMs = 60_000, intervalMs = 50, until = Boolean, summarise } = options;
  const started = performance.now();
  const deadline = AbortSignal.timeout(deadlineMs);
  const stop = options.signal ? AbortSignal.any([deadline, options.signal]) : deadline;
  let lastSeen = 'nothing: the first probe never returned';
  while (!stop.aborted) {
    try {
      const value = await orAborted(Promise.resolve(probe()), stop);
      if (until(value)) return value as Exclude<Value, false | null | undefined>;
      lastSeen = inspect(summarise ? summarise(value) : value, { depth: 4, breakLength: 120 });
    } catch (error) {
      // Keep the probe's error for the message. Do not keep the reason of the abort, which is no error of the probe.
      if (error !== stop.reason) lastSeen = error instanceof Error ? `${error.name}: ${error.message}` : inspect(error);
    }
    if (stop.aborted) break;
    // If the signal aborts during this pause, the condition of the loop ends the loop. So ignore the error here.
    await delay(intervalMs, undefined, { signal: stop }).catch(() => undefined);
  }
  if (options.signal?.aborted) throw options.signal.reason;
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  throw new TestbedError('DEADLINE', `waited ${seconds} s for ${describe}; last saw ${lastSeen}`);
}

/** Returns the promise's result. If the signal aborts first, rejects with the signal's reason. */
async function orAborted<Value>(promise: Promise<Value>, signal: AbortSignal): Promise<Value> {
  const { promise: first, resolve, reject } = Promise.withResolvers<Value>();
  const onAbort = () => reject(signal.reason);
  signal.addEventListener('abort', onAbort, { once: true });
  promise.then(resolve, reject);
  try {
    return await first;
  } finally {
    signal.removeEventListener('abort', onAbort);
  }
}
