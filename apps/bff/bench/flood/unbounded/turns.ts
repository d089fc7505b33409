/** In place of `http/connections/turns.ts` in the build that has to fail: everybody at once. */
import type { TakeTurn } from '../../../src/http/connections/turns.ts';

export function createTurns(): TakeTurn {
  return (work) => {
    work();
  };
}
