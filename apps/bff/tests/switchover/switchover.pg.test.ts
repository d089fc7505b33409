/** Switchovers on one pair: refused, completed and interrupted. */
import { describe } from 'vitest';
import { sharePair } from '../support/shared-pair.ts';

sharePair({ timers: 'long', writers: true });

// These two need the first main, and a cluster without an earlier switchover.
describe('switchover-refused', async () => {
  await import('./switchover-refused.suite.ts');
});
describe('renaming', async () => {
  await import('../membership/renaming.suite.ts');
});
// The rest works with either main.
describe('writers-across-switchovers', async () => {
  await import('./writers-across-switchovers.suite.ts');
});
describe('switchover', async () => {
  await import('./switchover.suite.ts');
});
describe('switchover-grant', async () => {
  await import('./switchover-grant.suite.ts');
});
describe('switchover-interrupted', async () => {
  await import('./switchover-interrupted.suite.ts');
});
