/** Role changes while the Redis of both servers hangs (docs/safety.md#redis). */
import { expect, test } from 'vitest';
import { makePair, waitUntilSettled } from '@proxpanel/testbed/pair';
import { addSubscriber, subscribersOf, waitForIdleMain, waitForStatus } from '../support/panel-status.ts';

test('the role moves to the preferred main, and the old main follows', async () => {
  await using pair = await makePair({ environment: { AUTO_FAILOVER: 'true', RUN_SCRIPTS: 'true' } });
  const { one, other, onePanel, otherPanel } = pair;
  await waitUntilSettled(pair);
  await Promise.all([one, other].map(({ redis }) => redis.command('CLIENT', 'PAUSE', 600_000, 'ALL')));
  await waitForStatus(onePanel, 'the failed check', ({ readiness }) => readiness?.[0]?.state === 'not_ready', 90_000);

  await onePanel.expectOk(onePanel.patch('/api/cluster/placement', { preferred_node_id: 2, healthy_for_ms: 5_000 }));
  await waitForStatus(otherPanel, 'the switchover', ({ writes }) => writes.allowed, 90_000);
  await waitForIdleMain(otherPanel);
  await addSubscriber(otherPanel, 'after-switchover');
  await expect.poll(() => subscribersOf(one), { timeout: 60_000 }).toEqual(['after-switchover']);
}, 300_000);
