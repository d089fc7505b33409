/** Main is gone: its secondary takes over, or says why it does not. */
import { ask, hang, hold, setSettings, waitForNodeFile } from '../acts.ts';
import { inRecovery, replayPaused, runs } from '../facts.ts';
import type { Scenario } from '../scene.ts';

export const mainIsDead = [
  runs('beirut', 'postgres', false),
  runs('beirut', 'panel', false),
  inRecovery('tripoli', true),
];

export const mainLost: readonly Scenario[] = [
  {
    scenes: [
      {
        code: 'main_lost_by_hand',
        on: 'tripoli',
        make: async (cluster) => {
          await cluster.server('beirut').kill();
          await hold(cluster, 'tripoli');
        },
        facts: mainIsDead,
      },
      {
        code: 'main_lost_blocked',
        on: 'tripoli',
        make: async (cluster) => {
          await cluster.server('tripoli').postgres.query('SELECT pg_wal_replay_pause()');
          await ask(cluster, 'tripoli', 'delete', 'hold');
        },
        facts: [...mainIsDead, replayPaused('tripoli', true)],
      },
    ],
    end: async (cluster) => {
      await cluster.server('beirut').start();
      await cluster.server('tripoli').postgres.query('SELECT pg_wal_replay_resume()');
    },
  },
  {
    scenes: [
      {
        code: 'taking_over',
        on: 'tripoli',
        make: async (cluster) => {
          await setSettings(cluster, 'beirut', { failover_after_ms: 6_000 });
          await waitForNodeFile(cluster, 'tripoli', /"failover_after_ms":\s*6000\b/);
          await hang(cluster, 'tripoli', 'startup');
          await cluster.server('beirut').kill();
        },
        facts: [runs('beirut', 'postgres', false), runs('beirut', 'panel', false)],
      },
    ],
  },
];
