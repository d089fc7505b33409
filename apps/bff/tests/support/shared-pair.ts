/** One pair for all `*.suite.ts` files that a test file imports (packages/testbed/README.md#sharing-a-pair). */
import { afterAll, beforeAll } from 'vitest';
import { makePair, waitUntilSettled, type Pair, type PairOptions } from '@proxpanel/testbed/pair';

let shared: Pair | undefined;

/** Starts a pair before this file's tests, and removes it after them. */
export function sharePair(options: PairOptions): void {
  beforeAll(async () => {
    shared = await makePair(options);
  });
  afterAll(async () => {
    const ending = shared;
    shared = undefined;
    await ending?.testbed.dispose();
  });
}

/** Returns the file's pair, once it has settled after the previous suite. */
export async function sharedPair(): Promise<Pair> {
  if (shared === undefined) throw new Error('Import this suite from a test file that calls sharePair().');
  await waitUntilSettled(shared);
  return shared;
}
