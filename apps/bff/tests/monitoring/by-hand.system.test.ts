/** What an admin does by hand on the servers of one pair. The commands need root. */
import { describe } from 'vitest';
import { sharePair } from '../support/shared-pair.ts';

sharePair({ timers: 'long' });

describe('set-by-hand', async () => {
  await import('./set-by-hand.suite.ts');
});
// Last, because it ends the cluster.
describe('page-commands', async () => {
  await import('./page-commands.suite.ts');
});
