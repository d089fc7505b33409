import { readFileSync } from 'node:fs';

const TICK_MS = 50;

/** A clock that stands still while the main thread of this process waits for a CPU core. */
function unhinderedMs(): number {
  const [, waitedNs] = readFileSync('/proc/self/schedstat', 'utf8').split(' ');
  return performance.now() - Number(waitedNs) / 1e6;
}

/**
 * Calls `onEnd` after this time, unless the returned function is called first. A time-out kills a mutant, so a busy machine must
 * not cause one: waiting for a core does not count, and a standstill of the whole process counts as one tick.
 */
export function afterTicks(limitMs: number, onEnd: () => void, nowMs: () => number = unhinderedMs): () => void {
  let leftMs = limitMs;
  let lastMs: number | undefined;
  const timer = setInterval(() => {
    const tickMs = nowMs();
    // Can be negative, because Linux reports a wait only when it has ended.
    leftMs -= Math.min(TICK_MS, tickMs - (lastMs ?? tickMs));
    lastMs = tickMs;
    if (leftMs > 0) return;
    clearInterval(timer);
    onEnd();
  }, TICK_MS);
  return () => {
    clearInterval(timer);
  };
}
