/** Somebody runs pg_promote() on the secondary. */
import { addSubscriber } from '../acts.ts';
import type { SceneCluster } from '../cluster.ts';
import { inRecovery, runs, subscriberCount } from '../facts.ts';
import type { Scenario } from '../scene.ts';

export const outsideThePanel: readonly Scenario[] = [
  {
    scenes: [
      {
        code: 'promoted_outside',
        on: 'tripoli',
        make: async (cluster) => {
          // With this setting the panel cannot make PostgreSQL read-only again.
          await restartAfterCrash(cluster, 'off');
          await cluster.server('tripoli').postgres.query('SELECT pg_promote()');
          await addSubscriber(cluster, 'tripoli', 'written-beside-main');
        },
        facts: [
          inRecovery('beirut', false),
          inRecovery('tripoli', false),
          subscriberCount('beirut', 240),
          subscriberCount('tripoli', 241),
        ],
      },
      {
        code: 'not_compared',
        isAlso: true,
        on: 'tripoli',
        make: async (cluster) => {
          await cluster.server('beirut').bff.stop();
          await restartAfterCrash(cluster, 'on');
        },
        facts: [inRecovery('tripoli', true), runs('beirut', 'panel', false), inRecovery('beirut', false)],
      },
    ],
  },
];

async function restartAfterCrash(cluster: SceneCluster, value: 'on' | 'off'): Promise<void> {
  const { postgres } = cluster.server('tripoli');
  await postgres.query(`ALTER SYSTEM SET restart_after_crash = ${value}`);
  await postgres.query('SELECT pg_reload_conf()');
}
