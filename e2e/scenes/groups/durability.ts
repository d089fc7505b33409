/** Commits wait for a second server (`durability = sync`). */
import { ask, LONG_TIMERS, setSettings } from '../acts.ts';
import { places } from '../cluster.ts';
import { commitsHang, inRecovery, runs, synchronous } from '../facts.ts';
import type { Scenario } from '../scene.ts';

export const durability: readonly Scenario[] = [
  {
    scenes: [
      {
        code: 'protected_sync',
        on: 'beirut',
        make: (cluster) => setSettings(cluster, 'beirut', { durability: 'sync' }),
        facts: [inRecovery('beirut', false), synchronous('beirut', 'tripoli', true)],
      },
      {
        code: 'commits_wait',
        on: 'beirut',
        make: async (cluster) => {
          await setSettings(cluster, 'beirut', LONG_TIMERS);
          await cluster.server('tripoli').postgres.kill();
          cluster.goOnWith(
            cluster.panel('beirut').post('/api/subscribers', { username: 'waits' }, { timeoutMs: 300_000 }),
          );
        },
        facts: [runs('tripoli', 'postgres', false), commitsHang('beirut', true)],
      },
      {
        code: 'sync_degraded',
        isAlso: true,
        on: 'beirut',
        // The secondary promises to wait, and then its machine is lost too.
        make: async (cluster) => {
          await ask(cluster, 'beirut', 'post', 'allow-async', { confirm: places.beirut });
          await cluster.waitForStarted();
          await cluster.server('tripoli').kill();
        },
        facts: [runs('tripoli', 'panel', false), commitsHang('beirut', false), inRecovery('beirut', false)],
      },
    ],
  },
];
