/** From a server that stands alone to its first copy. */
import { configureMain, renewClusterSecret, waitForWrites } from '@proxpanel/testbed/join-servers';
import { ask, hang } from '../acts.ts';
import { places, type SceneCluster } from '../cluster.ts';
import { inRecovery, sendsBackup, setting, slotCount, waitsForRestart } from '../facts.ts';
import type { Group } from '../scene.ts';
import { startRadius } from '../set-up.ts';
import { connectionTest, secretDialog } from '../views.ts';

/** Large enough that the copy of the database can be stopped in its middle. */
const databaseMb = 400;

const unjoined = { servers: ['beirut', 'tripoli'], joined: false } as const;
const isStandalone = [inRecovery('beirut', false), slotCount('beirut', 0)];

/** PostgreSQL's own default lacks this setting, so Configure as Main asks for a restart. */
export const withRestart: Group = {
  name: 'a server that was installed by hand',
  cluster: { ...unjoined, servers: ['beirut'], postgresSettings: { wal_log_hints: false } },
  scenarios: [
    {
      scenes: [
        {
          code: 'restart_needed',
          on: 'beirut',
          make: (cluster) => ask(cluster, 'beirut', 'post', 'setup-main', { display_name: places.beirut }),
          facts: [inRecovery('beirut', false), waitsForRestart('beirut', true)],
        },
        {
          code: 'main_without_second',
          on: 'beirut',
          make: async (cluster) => {
            await cluster.server('beirut').postgres.stop();
            await cluster.server('beirut').postgres.start();
          },
          facts: [inRecovery('beirut', false), waitsForRestart('beirut', false), slotCount('beirut', 0)],
        },
      ],
    },
  ],
};

export const joining: Group = {
  name: 'the first two servers',
  cluster: unjoined,
  setUp: (cluster) => startRadius(cluster, 'beirut'),
  scenarios: [
    {
      scenes: [
        { code: 'standalone', on: 'beirut', facts: isStandalone },
        { code: 'copy_secret', on: 'beirut', view: secretDialog, facts: isStandalone },
      ],
    },
    {
      scenes: [
        {
          code: 'test_connection',
          on: 'tripoli',
          view: connectionTest,
          make: async (cluster) => {
            await configureMain(cluster.server('beirut'), places.beirut);
          },
          facts: [...isStandalone, setting('beirut', 'tls', 'on')],
        },
        {
          code: 'script_waits',
          on: 'tripoli',
          make: join,
          facts: [inRecovery('tripoli', false), slotCount('beirut', 1), sendsBackup('beirut', false)],
        },
        {
          code: 'cloning',
          on: 'beirut',
          make: copyHalf,
          facts: [inRecovery('beirut', false), sendsBackup('beirut', true)],
        },
      ],
    },
  ],
};

async function join(cluster: SceneCluster): Promise<void> {
  const [main, secondary] = [cluster.server('beirut'), cluster.server('tripoli')];
  const body = { main_address: main.url, display_name: places.tripoli };
  await waitForWrites(main);
  const secret = await renewClusterSecret(main);
  await cluster.waitFor(() => ask(cluster, 'tripoli', 'post', 'setup-secondary', { ...body, cluster_secret: secret }), {
    describe: `${secondary.name} to join`,
    intervalMs: 500,
  });
}

/** Runs the script that the page names, and lets the base backup hang in its middle. */
async function copyHalf(cluster: SceneCluster): Promise<void> {
  const { postgres } = cluster.server('beirut');
  await postgres.query('CREATE TABLE ballast AS SELECT repeat(md5(n::text), 60) FROM generate_series(1, $1) AS n', [
    databaseMb * 500,
  ]);
  const { verdict } = await cluster.status('tripoli');
  const command = String(verdict.params['command']);
  cluster.goOnWith(cluster.server('tripoli').run(['bash', '-c', command], { timeoutMs: 300_000 }));
  const sent = 'SELECT backup_streamed::float / backup_total AS part FROM pg_stat_progress_basebackup';
  await cluster.waitFor(() => postgres.query<{ part: number | null }>(sent), {
    describe: 'a third of the copy',
    intervalMs: 1,
    until: ([row]) => (row?.part ?? 0) > 0.33,
  });
  await hang(cluster, 'beirut', 'walsender');
}
