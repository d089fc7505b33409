/** The server that is main does not take writes for the moment. */
import { join } from 'node:path';
import { runChecked } from '@proxpanel/testbed/command';
import type { SceneCluster } from '../cluster.ts';
import { ask, hang, hold, LONG_TIMERS, release, setSettings, SHORT_TIMERS, writeWal } from '../acts.ts';
import { inRecovery, runs, startsUp } from '../facts.ts';
import type { Scenario } from '../scene.ts';

const inMainsDisk = (cluster: SceneCluster, script: string): Promise<unknown> =>
  runChecked(['sh', '-c', script], { cwd: join(cluster.server('beirut').postgres.dataDirectory, '..') });

export const mainStandsStill: readonly Scenario[] = [
  {
    scenes: [
      {
        code: 'cannot_save',
        on: 'beirut',
        make: async (cluster) => {
          await hold(cluster, 'beirut');
          await inMainsDisk(cluster, 'fallocate -l $(df --output=avail -B1 . | tail -1) filler');
        },
        facts: [inRecovery('beirut', false), inRecovery('tripoli', true)],
      },
    ],
    end: async (cluster) => {
      await inMainsDisk(cluster, 'rm filler');
      await ask(cluster, 'beirut', 'delete', 'hold');
    },
  },
  {
    scenes: [
      {
        code: 'database_down',
        on: 'beirut',
        make: (cluster) => cluster.server('beirut').postgres.stop(),
        facts: [runs('beirut', 'postgres', false), runs('beirut', 'panel', true), inRecovery('tripoli', true)],
      },
    ],
    end: (cluster) => cluster.server('beirut').postgres.start(),
  },
  {
    scenes: [
      {
        code: 'starting',
        on: 'beirut',
        make: async (cluster) => {
          const { postgres } = cluster.server('beirut');
          // A secondary whose WAL is late would become the headline.
          await setSettings(cluster, 'beirut', LONG_TIMERS);
          await writeWal(cluster, 'beirut', 300);
          await postgres.kill();
          cluster.goOnWith(postgres.start());
          await hang(cluster, 'beirut', 'startup');
        },
        facts: [runs('beirut', 'postgres', true), startsUp('beirut', true)],
      },
    ],
    end: async (cluster) => {
      release(cluster);
      await cluster.waitForStarted();
      await cluster.waitUntilWell();
      await setSettings(cluster, 'beirut', SHORT_TIMERS);
    },
  },
  {
    scenes: [
      {
        code: 'main_waiting',
        on: 'beirut',
        make: async (cluster) => {
          await cluster.server('tripoli').bff.stop();
          await cluster.server('beirut').postgres.kill();
          await cluster.server('beirut').postgres.start();
        },
        facts: [inRecovery('beirut', true), runs('tripoli', 'panel', false)],
      },
      {
        code: 'resuming',
        on: 'beirut',
        make: async (cluster) => {
          await hang(cluster, 'beirut', 'startup');
          await cluster.server('tripoli').bff.start();
        },
        facts: [inRecovery('beirut', true), runs('tripoli', 'panel', true)],
      },
    ],
    end: async (cluster) => {
      release(cluster);
    },
  },
];
