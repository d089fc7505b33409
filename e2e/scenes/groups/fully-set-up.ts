/** The cluster of the guide: two servers without an arbiter, with RADIUS, a router, notifications, backups and TLS. */
import { ask, hang, hold, leaveListOut, release, waitUntilSwitchable, workAsUsual } from '../acts.ts';
import type { SceneCluster } from '../cluster.ts';
import { inRecovery, runs, standby, subscriberCount } from '../facts.ts';
import type { Group } from '../scene.ts';
import { setUpFully } from '../set-up.ts';
import { emergencyDialog, notificationSettings, routersPage, sellAnywayDialog, switchoverDialog } from '../views.ts';
import { healthy } from './healthy-pair.ts';
import { mainIsDead } from './main-lost.ts';
import { cutLink } from './two-mains.ts';

const mainIsCutOff = [inRecovery('beirut', false), standby('beirut', 'tripoli', null)];

export const fullySetUp: Group = {
  name: 'two servers that are fully set up',
  cluster: { servers: ['beirut', 'tripoli'], environment: { ISOLATION_CHECKS: 'true', RUN_SCRIPTS: 'true' } },
  setUp: setUpFully,
  scenarios: [
    {
      scenes: [
        {
          code: 'protected',
          on: 'beirut',
          make: (cluster) => workAsUsual(cluster, 'beirut'),
          facts: [...healthy, subscriberCount('tripoli', 240)],
        },
        { code: 'routers', on: 'beirut', view: routersPage, facts: healthy },
        { code: 'notifications', on: 'beirut', view: notificationSettings, facts: healthy },
        { code: 'promote', on: 'beirut', view: switchoverDialog, facts: healthy },
      ],
      end: () => Promise.resolve(),
    },
    {
      scenes: [{ code: 'held', on: 'beirut', make: (cluster) => hold(cluster, 'beirut'), facts: healthy }],
      end: (cluster) => ask(cluster, 'beirut', 'delete', 'hold'),
    },
    {
      scenes: [
        {
          code: 'no_wal',
          on: 'beirut',
          make: (cluster) => hang(cluster, 'tripoli', 'walreceiver'),
          facts: [runs('tripoli', 'panel', true), inRecovery('tripoli', true), standby('beirut', 'tripoli', null)],
        },
      ],
      end: async (cluster) => {
        release(cluster);
      },
    },
    {
      scenes: [
        { code: 'main_lost_counting', on: 'tripoli', make: loseMain, facts: mainIsDead },
        { code: 'promote_emergency', on: 'tripoli', view: emergencyDialog, facts: mainIsDead },
        {
          code: 'took_over',
          on: 'tripoli',
          make: waitForFailover,
          facts: [runs('beirut', 'postgres', false), inRecovery('tripoli', false)],
        },
        {
          code: 'failover_unseen',
          on: 'tripoli',
          make: async (cluster) => {
            await cluster.server('beirut').start();
            await cluster.radius('beirut').start();
            await leaveListOut(cluster, 'tripoli');
          },
          facts: [inRecovery('tripoli', false), inRecovery('beirut', true), standby('tripoli', 'beirut', 'streaming')],
        },
      ],
    },
    ...cutLink,
    {
      scenes: [
        {
          code: 'main_cut_off',
          on: 'beirut',
          make: (cluster) => cluster.testbed.cutHost(cluster.server('beirut')),
          facts: mainIsCutOff,
        },
        { code: 'sell_anyway', on: 'beirut', view: sellAnywayDialog, facts: mainIsCutOff },
      ],
    },
  ],
};

async function loseMain(cluster: SceneCluster): Promise<void> {
  await waitUntilSwitchable(cluster, 'beirut');
  await Promise.all([cluster.server('beirut').kill(), cluster.radius('beirut').kill()]);
}

/** Lets the two minutes pass, so that the page names the outage of the default timers. */
function waitForFailover(cluster: SceneCluster): Promise<unknown> {
  return cluster.waitFor(() => cluster.server('tripoli').postgres.isInRecovery(), {
    describe: 'the automatic failover',
    deadlineMs: 180_000,
    intervalMs: 500,
    until: (isInRecovery) => !isInRecovery,
  });
}
