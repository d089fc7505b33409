/** Lets the fast loops share their timers. Each wake-up costs CPU time, even if the tick has nothing to do. */

const GRID_MS = 100;
/** Longer sleeps are exact. A loop that wakes early finds its work not yet due, and so would do it a whole pause later. */
const MAX_COARSE_MS = 200;

interface Slot {
  readonly timer: NodeJS.Timeout;
  readonly sleepers: Set<() => void>;
}

/** Creates `ClockPort.sleepCoarsely`. A short sleep ends at the last multiple of 100 ms that is not after its exact end. */
export function createCoarseSleep(): (durationMs: number, signal: AbortSignal) => Promise<void> {
  const slots = new Map<number, Slot>();
  let reachedMs = 0;

  function openSlot(endMs: number): Slot {
    const sleepers = new Set<() => void>();
    const wakeAll = (): void => {
      reachedMs = endMs;
      for (const wake of sleepers) wake();
    };
    const slot = { sleepers, timer: setTimeout(wakeAll, Math.max(1, Math.ceil(endMs - performance.now()))) };
    slots.set(endMs, slot);
    return slot;
  }

  return (durationMs, signal) => {
    if (signal.aborted) return Promise.resolve();
    // Node's timers may fire a millisecond early, and the same slot must not be used twice.
    const exactMs = Math.max(performance.now(), reachedMs) + durationMs;
    const endMs =
      durationMs < GRID_MS || durationMs > MAX_COARSE_MS ? exactMs : Math.floor(exactMs / GRID_MS) * GRID_MS;
    const { sleepers, timer } = slots.get(endMs) ?? openSlot(endMs);
    return new Promise((resolve) => {
      const wake = (): void => {
        signal.removeEventListener('abort', wake);
        sleepers.delete(wake);
        if (sleepers.size === 0) {
          clearTimeout(timer);
          slots.delete(endMs);
        }
        resolve();
      };
      sleepers.add(wake);
      signal.addEventListener('abort', wake);
    });
  };
}
