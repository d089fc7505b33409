/** Main works, and its copy does not keep up or is away. */
import { ask, hang, hold, LONG_TIMERS, release, setSettings, SHORT_TIMERS, writeWal } from '../acts.ts';
import { inRecovery, replayPaused, runs, standby, waitForFacts } from '../facts.ts';
import type { Scenario } from '../scene.ts';
import type { SceneCluster } from '../cluster.ts';

const query = (cluster: SceneCluster, sql: string) => cluster.server('tripoli').postgres.query(sql);

export const copyInTrouble: readonly Scenario[] = [
  {
    scenes: [
      {
        code: 'behind',
        on: 'beirut',
        make: async (cluster) => {
          await query(cluster, 'SELECT pg_wal_replay_pause()');
          await writeWal(cluster, 'beirut', 40);
        },
        facts: [standby('beirut', 'tripoli', 'streaming'), replayPaused('tripoli', true)],
      },
    ],
    end: (cluster) => query(cluster, 'SELECT pg_wal_replay_resume()'),
  },
  {
    scenes: [
      {
        code: 'copy_down',
        on: 'tripoli',
        make: (cluster) => cluster.server('tripoli').postgres.stop(),
        facts: [inRecovery('beirut', false), runs('tripoli', 'postgres', false)],
      },
    ],
    end: (cluster) => cluster.server('tripoli').postgres.start(),
  },
  {
    scenes: [
      {
        code: 'main_alone_cut_off',
        on: 'beirut',
        make: (cluster) => cluster.cutLink('beirut', 'tripoli'),
        facts: [
          inRecovery('beirut', false),
          standby('beirut', 'tripoli', null),
          inRecovery('tripoli', true),
          runs('tripoli', 'panel', true),
        ],
      },
    ],
    end: (cluster) => cluster.healLink('beirut', 'tripoli'),
  },
  {
    scenes: [
      {
        code: 'nobody_can_take_over',
        on: 'beirut',
        make: async (cluster) => {
          await hold(cluster, 'beirut');
          await cluster.server('tripoli').kill();
        },
        facts: [inRecovery('beirut', false), runs('tripoli', 'postgres', false), runs('tripoli', 'panel', false)],
      },
    ],
    end: async (cluster) => {
      await cluster.server('tripoli').start();
      await ask(cluster, 'beirut', 'delete', 'hold');
    },
  },
  {
    scenes: [
      {
        code: 'wal_fills_disk',
        isAlso: true,
        on: 'beirut',
        make: async (cluster) => {
          await setSettings(cluster, 'beirut', LONG_TIMERS);
          await cluster.server('tripoli').kill();
          await writeWal(cluster, 'beirut', 600);
        },
        facts: [inRecovery('beirut', false), standby('beirut', 'tripoli', null)],
      },
      {
        code: 'catching_up',
        on: 'beirut',
        make: async (cluster) => {
          const started = cluster.server('tripoli').start();
          await hang(cluster, 'beirut', 'streaming walsender');
          await started;
        },
        facts: [inRecovery('tripoli', true), standby('beirut', 'tripoli', 'catchup')],
      },
    ],
    end: async (cluster) => {
      release(cluster);
      // The last scene starts this server. If that scene was not wanted, the server is still down.
      await cluster.server('tripoli').start();
      await waitForFacts(cluster, [standby('beirut', 'tripoli', 'streaming')]);
      await setSettings(cluster, 'beirut', SHORT_TIMERS);
    },
  },
];
