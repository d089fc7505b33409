/** A pair that streams: who takes over, and what an admin has decided about that. */
import { ask, setSettings } from '../acts.ts';
import { inRecovery, panelVersion, redisHasData, runs, setting, standby, type Fact } from '../facts.ts';
import { places, SHOWN_VERSION } from '../cluster.ts';
import type { Scenario } from '../scene.ts';
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';

export const healthy: readonly Fact[] = [
  inRecovery('beirut', false),
  inRecovery('tripoli', true),
  standby('beirut', 'tripoli', 'streaming'),
];

export const healthyPair: readonly Scenario[] = [
  {
    scenes: [
      { code: 'no_news', on: 'beirut', facts: healthy, whileOpen: (cluster) => cluster.server('beirut').bff.kill() },
    ],
    end: async (cluster) => {
      await cluster.server('beirut').bff.start();
      await cluster.server('beirut').bff.waitUntilReady();
    },
  },
  {
    scenes: [
      {
        code: 'auto_off',
        on: 'beirut',
        make: (cluster) => setSettings(cluster, 'beirut', { auto_failover: false }),
        facts: [...healthy, setting('tripoli', 'auto_failover', false)],
      },
    ],
    end: (cluster) => setSettings(cluster, 'beirut', { auto_failover: true }),
  },
  {
    scenes: [
      {
        code: 'versions_differ',
        on: 'beirut',
        make: (cluster) => cluster.server('tripoli').bff.restart({ PANEL_VERSION: '1.1.0' }),
        facts: [...healthy, panelVersion('tripoli', '1.1.0')],
      },
    ],
    end: (cluster) => cluster.server('tripoli').bff.restart({ PANEL_VERSION: SHOWN_VERSION }),
  },
  {
    scenes: [
      {
        code: 'recovery_setting',
        on: 'beirut',
        make: async (cluster) => {
          await cluster.server('beirut').postgres.query("ALTER SYSTEM SET recovery_target_time = '2020-01-01'");
        },
        facts: healthy,
      },
    ],
    end: async (cluster) => {
      await cluster.server('beirut').postgres.query('ALTER SYSTEM RESET recovery_target_time');
    },
  },
  {
    scenes: [
      {
        code: 'redis_down',
        on: 'beirut',
        make: (cluster) => cluster.server('beirut').redis.kill(),
        facts: [...healthy, runs('beirut', 'redis', false)],
      },
      {
        code: 'redis_alert',
        on: 'beirut',
        make: async (cluster) => {
          const { redis } = cluster.server('beirut');
          await rm(join(dirname(redis.configPath), 'dump.rdb'));
          await redis.start();
        },
        facts: [...healthy, runs('beirut', 'redis', true), redisHasData('beirut', false)],
      },
    ],
    // Does what the command of the alert does.
    end: async (cluster) => {
      const { verdict } = await cluster.status('beirut');
      const [, id = ''] = /accept-redis (\S+)$/.exec(String(verdict.params['command'])) ?? [];
      await cluster.server('beirut').redis.command('SET', 'cluster:dataset', id);
    },
  },
  {
    scenes: [
      {
        code: 'demoted_by_admin',
        on: 'beirut',
        make: (cluster) =>
          ask(cluster, 'beirut', 'post', 'demote', { confirm: places.beirut, reason: 'Moving the data' }),
        facts: [inRecovery('beirut', true), inRecovery('tripoli', true)],
      },
    ],
    end: (cluster) => ask(cluster, 'beirut', 'delete', 'demote'),
  },
];
