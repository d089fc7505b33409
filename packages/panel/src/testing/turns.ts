/** For tests: shows without a clock whether work lets the event loop go on. */
import { onTestFinished } from 'vitest';

/** Returns a function that says how many turns the event loop has had since this call. */
export function countTurns(): () => number {
  let turns = 0;
  let next = setImmediate(function count() {
    turns += 1;
    next = setImmediate(count);
  });
  onTestFinished(() => clearImmediate(next));
  return () => turns;
}
