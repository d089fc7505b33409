/** What a pair replicates and reports, also while a program is down. The roles never change. */
import { describe } from 'vitest';
import { sharePair } from '../support/shared-pair.ts';

sharePair({});

// First, because it counts all rows.
describe('secondary-guard', async () => {
  await import('../api/secondary-guard.suite.ts');
});
describe('reports', async () => {
  await import('./reports.suite.ts');
});
describe('lag', async () => {
  await import('./lag.suite.ts');
});
// From here on, commits wait for the standby.
describe('allow-async', async () => {
  await import('./allow-async.suite.ts');
});
describe('idempotency-keys', async () => {
  await import('../api/idempotency-keys.suite.ts');
});
