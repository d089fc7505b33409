/**
 * Creates a cluster for measurements. As on real servers, PostgreSQL's fsync is on, and the timers have the product's
 * defaults.
 */
import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { configureMain, joinSecondary } from '../join-servers.ts';
import type { TestServer } from '../server.ts';
import { createTestbed, type Testbed } from '../testbed.ts';
import { waitFor } from '../wait-for.ts';
import { HaCluster, WRITER_ROLE, WRITER_TABLE, type HaNode } from './ha-cluster.ts';
import { makePerishableDisk } from './perishable-disk.ts';
import { waitUntilSteady } from './wait-until-steady.ts';

export interface ClusterOptions {
  /** Start an etcd on a separate virtual host. Default true. */
  arbiter?: boolean;
  /** Default 10 000, as in the product. */
  leaseTtlMs?: number;
  /** Default `async`. */
  durability?: 'async' | 'sync';
  /** The panel can stop and start PostgreSQL (RUN_SCRIPTS). Default false. */
  control?: boolean;
  /** Default 1. */
  secondaries?: number;
  /** Size of main's database before the first secondary joins, in MB. Default 100. */
  databaseMb?: number;
  /**
   * `defaults`: the timers have the product's values. `short`: they last seconds instead of minutes, for tests. Default
   * `defaults`.
   */
  timers?: 'defaults' | 'short';
  /** More environment variables for all BFFs. */
  environment?: Record<string, string>;
  /** True: each server has a disk that can lose unsynced data. */
  perishableDisks?: boolean;
  /** Default true. Use false for tests that do not depend on the disk. */
  fsync?: boolean;
  /**
   * Path of another build of the BFF. Default: the path in `PROXPANEL_BENCH_BFF`. If that is not set, this repository's
   * build.
   */
  bffMainPath?: string | undefined;
}

/**
 * In the testbed, these timers are normally shorter than in the product (`defaultEnvironment`). A measurement removes the
 * short values.
 */
const SHORTENED = [
  'HEARTBEAT_INTERVAL_MS',
  'PROBE_INTERVAL_MS',
  'LATE_AFTER_MS',
  'OFFLINE_AFTER_MS',
  'FAILOVER_AFTER_MS',
];

/** Creates a healthy cluster in which all secondaries stream. Needs root. The caller must dispose of it. */
export async function makeCluster(options: ClusterOptions = {}): Promise<HaCluster> {
  const testbed = await createTestbed({ mode: 'hosts' });
  try {
    return await fillTestbed(testbed, options);
  } catch (error) {
    for (const { name, bff } of testbed.servers) {
      process.stderr.write(`--- the BFF of ${name} said last:\n${bff.readLog().slice(-2_000)}\n`);
    }
    await testbed.dispose();
    throw error;
  }
}

async function fillTestbed(testbed: Testbed, options: ClusterOptions): Promise<HaCluster> {
  const arbiter = (options.arbiter ?? true) ? await testbed.addArbiter('arbiter') : undefined;
  const { bffMainPath = process.env['PROXPANEL_BENCH_BFF'] } = options;
  const names = Array.from({ length: 1 + (options.secondaries ?? 1) }, (_, index) => `server-${index + 1}`);
  const nodes = await Promise.all(
    names.map(async (name): Promise<HaNode> => {
      const disk = options.perishableDisks ? await makePerishableDisk(testbed.workspace, name) : undefined;
      const server = await testbed.addServer(name, {
        environment: environmentOf(options),
        postgresFsync: options.fsync ?? true,
        redisSnapshots: true,
        ...(bffMainPath === undefined ? {} : { bffMainPath }),
      });
      await letWritersIn(server);
      return { server, nodeId: 0, displayName: name.toUpperCase(), panel: server.panel(), disk };
    }),
  );
  const [main, ...secondaries] = nodes as [HaNode, ...HaNode[]];
  await prepareDatabase(main.server, options.databaseMb ?? 100);
  const configured = await configureMain(main.server, main.displayName);
  main.nodeId = configured.nodeId;
  for (const node of secondaries) {
    const joined = await joinSecondary(main.server, node.server, configured.clusterSecret, node.displayName);
    node.nodeId = joined.nodeId;
  }
  // Real clusters get their arbiter after the join, and an old build with RUN_SCRIPTS would run the join script itself.
  const later = { ...arbiter?.environment, ...(options.control ? { RUN_SCRIPTS: 'true' } : {}) };
  if (Object.keys(later).length > 0) await Promise.all(nodes.map(({ server }) => server.bff.restart(later)));
  await Promise.all(nodes.map(({ panel }) => panel.signIn()));
  const cluster = new HaCluster(testbed, nodes, arbiter);
  await waitUntilSteady(cluster);
  if (options.durability === 'sync') {
    await main.panel.expectOk(main.panel.patch('/api/cluster/settings', { durability: 'sync' }));
    await waitFor(() => cluster.status(main), {
      describe: 'commits to wait for a secondary',
      intervalMs: 250,
      until: ({ durability }) => durability?.state === 'sync',
    });
    await waitUntilSteady(cluster);
  }
  // The testbed's initdb does not sync its files. On a real server, these files are on the disk long before the first power
  // cut.
  for (const { disk } of nodes) await disk?.syncAll();
  return cluster;
}

export function environmentOf(options: ClusterOptions): Record<string, string | undefined> {
  const timers = Object.fromEntries(SHORTENED.map((name) => [name, undefined]));
  return {
    ...(options.timers === 'short' ? {} : timers),
    ...(options.leaseTtlMs === undefined ? {} : { LEASE_TTL_MS: String(options.leaseTtlMs) }),
    AUTO_FAILOVER: 'true',
    ...options.environment,
  };
}

/**
 * Lets the clients connect without a password, because the measurement should not include the time for the sign-in. A join
 * keeps this line in pg_hba.conf.
 */
async function letWritersIn({ postgres }: TestServer): Promise<void> {
  await appendFile(join(postgres.dataDirectory, 'pg_hba.conf'), `host proxpanel ${WRITER_ROLE} all trust\n`);
  await postgres.query('SELECT pg_reload_conf()');
}

/** Creates the clients' role and table, and fills the database up to `databaseMb`. */
async function prepareDatabase({ postgres }: TestServer, databaseMb: number): Promise<void> {
  await postgres.query(`
    CREATE ROLE ${WRITER_ROLE} LOGIN;
    CREATE SCHEMA bench AUTHORIZATION ${WRITER_ROLE};
    ALTER ROLE ${WRITER_ROLE} SET search_path = bench;
    CREATE TABLE ${WRITER_TABLE} (id text PRIMARY KEY);
    ALTER TABLE ${WRITER_TABLE} OWNER TO ${WRITER_ROLE};
    CREATE TABLE bench.ballast (id bigint PRIMARY KEY, filler text NOT NULL)`);
  // With their index, 1 000 of these rows need a little more than 1 MB.
  await postgres.query(
    `INSERT INTO bench.ballast SELECT id, repeat(md5(id::text), 30) FROM generate_series(1, $1::bigint) AS id`,
    [databaseMb * 950],
    { timeoutMs: 600_000 },
  );
  // Run VACUUM now. Otherwise autovacuum runs during a measurement and writes extra WAL.
  await postgres.query('VACUUM (FREEZE, ANALYZE) bench.ballast', [], { timeoutMs: 600_000 });
  await postgres.query('CHECKPOINT', [], { timeoutMs: 600_000 });
}
