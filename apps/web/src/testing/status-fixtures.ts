/** Test data: complete status replies. When a test uses one, the API client checks it against its schema. */
import { usualCommands, type HostCommands } from '@proxpanel/contracts/messages/host-commands';
import { defaultClusterSettings } from '@proxpanel/contracts/cluster/settings';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { Verdict } from '@proxpanel/contracts/health/verdict';
import { healthyAnswers } from './answer-fixtures.ts';
import { asyncDurability, changeActions, failoverReady } from './change-fixtures.ts';
import { sameOnBoth } from './parity-fixtures.ts';
import { goodPaths } from './figure-fixtures.ts';
import {
  agoIso,
  allowed,
  mainNode,
  MAIN_SERVER_ID,
  refused,
  secondaryNode,
  SECONDARY_SERVER_ID,
} from './node-fixtures.ts';

/** What a server with the Debian package says. */
export const debianCommands: HostCommands = {
  ...usualCommands,
  installed_by: 'debian',
  psql: `${usualCommands.psql} --cluster 15/main`,
  postgres_log: 'tail -n 30 /var/log/postgresql/postgresql-15-main.log',
  restart_postgres: 'pg_ctlcluster 15 main restart',
  update: 'proxpanel-cluster update proxpanel_*.deb',
};

const CLUSTER_ID = '3f0f6d0e-8f54-4f6e-9a70-2f3a5b6c7d81';

const promoteRefused: ClusterStatus['promote'] = {
  ...refused('NOT_SECONDARY', 'This server is not a secondary.'),
  node_id: null,
  mode: 'emergency',
  warnings: [],
  confirm_name: null,
  loss_forecast: null,
};

export function verdict(changes: Partial<Verdict> = {}): Verdict {
  return {
    code: 'protected',
    level: 'protected',
    since: agoIso(34 * 86_400_000),
    params: {},
    also: [],
    sentence: 'If DC1 Primary is lost, DC2 Secondary takes over in about 2 min with all confirmed sales.',
    consequence: 'Automatic failover is armed. DC2 Secondary has all that DC1 Primary wrote.',
    act: { code: 'promote' },
    ...changes,
  };
}

export function standaloneStatus(changes: Partial<ClusterStatus> = {}): ClusterStatus {
  return {
    as_of: new Date().toISOString(),
    poll_after_ms: 5_000,
    verdict: verdict({
      code: 'standalone',
      level: 'unprotected',
      act: { code: 'set_up' },
      sentence: 'This server stands alone.',
      consequence: 'A second one can hold a live copy and take over.',
    }),
    answers: [],
    server: {
      server_id: MAIN_SERVER_ID,
      node_id: null,
      display_name: null,
      role: 'standalone',
      effective_role: 'standalone',
      role_sentence: 'This server stands alone: it is in no cluster.',
      version: '1.0.0',
      address: '10.0.0.1',
      api_url: 'http://10.0.0.1',
      postgres_port: 5432,
      redis_port: 6379,
      commands: debianCommands,
      may_repair_itself: true,
    },
    database: {
      state: 'writable',
      sentence: 'PostgreSQL answers and takes writes.',
      postgres_version: '15.14',
      subscriber_count: 42,
      pending_restart: [],
      restart_command: null,
    },
    redis: { state: 'main', link_up: null, sentence: 'Redis answers and takes writes.' },
    writes: { allowed: true, sentence: 'Writes are open.' },
    resources: { cpu_percent: 21, memory_percent: 48, disk_percent: 63 },
    cluster: null,
    nodes: [],
    paths: [],
    indicators: [],
    parity: [],
    join: null,
    reachable: null,
    operation: null,
    notices: [],
    actions: {
      setup_main: allowed,
      join: allowed,
      leave: refused('NOT_SECONDARY', 'This server is not a secondary.'),
      disband: refused('NOT_CONFIGURED', 'There is no cluster.'),
      rotate_secret: refused('NOT_CONFIGURED', 'There is no cluster.'),
      change_settings: refused('NOT_CONFIGURED', 'There is no cluster.'),
      ...changeActions(refused('NOT_CONFIGURED', 'There is no cluster.')),
    },
    promote: promoteRefused,
    failover: null,
    arbiter: null,
    durability: null,
    rehearsal: null,
    divergence: null,
    events: [],
    ...changes,
  };
}

const cluster: NonNullable<ClusterStatus['cluster']> = {
  cluster_id: CLUSTER_ID,
  term: 1,
  is_active: true,
  main_node_id: 1,
  secret_fingerprint: '9f'.repeat(32),
  promises: [],
  settings: defaultClusterSettings,
};

const events: ClusterStatus['events'] = [
  {
    id: '11111111-1111-4111-8111-111111111111',
    at: agoIso(3_600_000),
    type: 'node_joined',
    node_id: 2,
    actor: 'admin',
    severity: 'info',
    message: 'DC2 Secondary joined from 10.0.0.2.',
    rule: null,
    details: {},
  },
  {
    id: '22222222-2222-4222-8222-222222222222',
    at: agoIso(7_200_000),
    type: 'main_configured',
    node_id: 1,
    actor: 'admin',
    severity: 'info',
    message: 'DC1 Primary became the main server of a new cluster.',
    rule: null,
    details: {},
  },
];

/** The status that main sends. Its only secondary streams. */
export function mainStatus(changes: Partial<ClusterStatus> = {}): ClusterStatus {
  const base = standaloneStatus();
  return {
    ...base,
    verdict: verdict(),
    answers: healthyAnswers,
    server: {
      ...base.server,
      node_id: 1,
      display_name: 'DC1 Primary',
      role: 'main',
      effective_role: 'main',
      role_sentence: 'This server is main and takes writes.',
    },
    cluster,
    nodes: [mainNode(), secondaryNode()],
    paths: goodPaths(),
    indicators: [
      { name: 'main_heartbeat', node_id: 1, ok: true, sentence: 'Main was heard 4 s ago.' },
      { name: 'secondary_heartbeat', node_id: 2, ok: true, sentence: 'DC2 Secondary was heard 4 s ago.' },
      { name: 'replication_lag', node_id: 2, ok: true, sentence: 'DC2 Secondary lags 0 s.' },
      { name: 'slot_active', node_id: 2, ok: true, sentence: 'The slot replica_2 is in use.' },
      { name: 'in_recovery', node_id: 2, ok: true, sentence: 'DC2 Secondary is in recovery.' },
      { name: 'versions_equal', node_id: null, ok: true, sentence: 'Both servers run version 1.0.0.' },
    ],
    parity: [sameOnBoth(2)],
    actions: {
      setup_main: refused('ALREADY_CONFIGURED', 'This server is in a cluster.'),
      join: refused('ALREADY_CONFIGURED', 'This server is in a cluster.'),
      leave: refused('NOT_SECONDARY', 'This server is not a secondary.'),
      disband: allowed,
      rotate_secret: allowed,
      change_settings: allowed,
      ...changeActions(refused('NOT_NEEDED', 'There is nothing to do.')),
      hold: allowed,
      rehearse: allowed,
    },
    failover: failoverReady(),
    durability: asyncDurability,
    events,
    ...changes,
  };
}

/** The status that a secondary sends. It streams from main, and main is alive. */
export function secondaryStatus(changes: Partial<ClusterStatus> = {}): ClusterStatus {
  const base = mainStatus();
  const onMain = refused('NOT_MAIN', 'This is done on the main server.');
  return {
    ...base,
    server: {
      ...base.server,
      server_id: SECONDARY_SERVER_ID,
      node_id: 2,
      display_name: 'DC2 Secondary',
      role: 'secondary',
      effective_role: 'secondary',
      role_sentence: 'This server is a secondary and follows DC1 Primary.',
      address: '10.0.0.2',
      api_url: 'http://10.0.0.2',
    },
    database: { ...base.database, state: 'recovery', sentence: 'PostgreSQL follows main and is read-only.' },
    redis: { state: 'replica', link_up: true, sentence: 'Redis follows main.' },
    writes: { allowed: false, sentence: 'This server is a secondary: changes are made on DC1 Primary (10.0.0.1).' },
    nodes: [mainNode({ is_self: false, remove: onMain }), secondaryNode({ is_self: true, remove: onMain })],
    actions: { ...base.actions, leave: allowed, disband: onMain, rotate_secret: onMain, change_settings: onMain },
    promote: {
      allowed: true,
      reasons: [],
      node_id: 2,
      mode: 'emergency',
      warnings: [],
      confirm_name: null,
      loss_forecast: {
        loss_bytes: 0,
        wait_bytes: 0,
        knowledge_age_ms: null,
        known_at: '2026-11-27T20:40:37Z',
        sentence: 'This server has everything that main had written up to 2026-11-27T20:40:37Z.',
      },
    },
    ...changes,
  };
}
