/** The panel's records and accounts on one pair, and then through a failover. */
import { describe } from 'vitest';
import { sharePair } from '../support/shared-pair.ts';

sharePair({ timers: 'long', redisSnapshots: true });

// First, because it counts all rows.
describe('panel-records', async () => {
  await import('./panel-records.suite.ts');
});
describe('people', async () => {
  await import('./people.suite.ts');
});
describe('api-tokens', async () => {
  await import('./api-tokens.suite.ts');
});
describe('second-factor', async () => {
  await import('./second-factor.suite.ts');
});
describe('sessions', async () => {
  await import('./sessions.suite.ts');
});
describe('mass-changes', async () => {
  await import('./mass-changes.suite.ts');
});
describe('staff', async () => {
  await import('./staff.suite.ts');
});
// Last, because it loses main.
describe('panel-failover', async () => {
  await import('./panel-failover.suite.ts');
});
