/** The time of the simulated world. It jumps from one event to the next, so a minute takes a fraction of a second. */
import { createEventQueue } from './event-queue.ts';

export interface WorldTime {
  /** Milliseconds since the world began. */
  readonly nowMs: number;
  /** Runs `run` once, after `delayMs`. Returns a function that cancels this. */
  after(delayMs: number, run: () => void): () => void;
  /** The event that runs now has settled no promise and called no async function. So nothing else can go on after it. */
  wakeNobody(): void;
  /** Runs everything that happens until `untilMs`. Ends earlier as soon as `isOver` returns true. */
  runUntil(untilMs: number, isOver: () => boolean): Promise<void>;
}

export function createWorldTime(): WorldTime {
  const queue = createEventQueue();
  let hasRun = false;
  let count = 0;
  // Plain fields, here and in the machine and the process: V8 makes an object with a getter of its own slow.
  const time = {
    nowMs: 0,
    after(delayMs: number, run: () => void) {
      const event = queue.push(time.nowMs + Math.max(0, Math.round(delayMs)), run);
      return () => {
        event.run = null;
      };
    },
    wakeNobody() {
      hasRun = false;
    },
    async runUntil(untilMs: number, isOver: () => boolean) {
      let isReached = false;
      time.after(untilMs - time.nowMs, () => {
        isReached = true;
      });
      while (!isReached && !isOver()) {
        const event = queue.pop();
        if (event === undefined) return;
        time.nowMs = event.atMs;
        hasRun = event.run !== null;
        event.run?.();
        if (!hasRun) continue;
        count += 1;
        await untilNobodyCanGoOn(count);
      }
    },
  };
  return time;
}

/** After so many events, Node may do its other work, such as the messages of a test runner. */
const EVENTS_AT_ONCE = 2_000;

/**
 * All promises that can go on do so before this resolves. So the next event finds a world that waits for it. Node runs a "next
 * tick" only when no promise can go on, and this takes a tenth of the time of `setImmediate`.
 */
function untilNobodyCanGoOn(count: number): Promise<void> {
  return new Promise((resolve) => {
    if (count % EVENTS_AT_ONCE === 0) setImmediate(resolve);
    else process.nextTick(resolve);
  });
}
