/** Test data: complete status replies of a main and of a secondary while the second server joins. */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { agoIso, mainNode, secondaryNode } from './node-fixtures.ts';
import { mainStatus, secondaryStatus, verdict } from './status-fixtures.ts';

/** The status of a main that waits for its first secondary. PostgreSQL still needs a restart. */
export function mainAloneStatus(changes: Partial<ClusterStatus> = {}): ClusterStatus {
  const base = mainStatus();
  return {
    ...base,
    verdict: verdict({
      code: 'main_without_second',
      level: 'unprotected',
      act: { code: 'show_join' },
      sentence: 'DC1 Primary has no second server: if it is lost, everything since the last backup is lost too.',
      consequence: 'A second one can join it and hold a live copy.',
    }),
    database: {
      ...base.database,
      pending_restart: ['wal_log_hints'],
      restart_command: 'pg_ctlcluster 15 main restart',
    },
    nodes: [mainNode()],
    paths: [],
    indicators: [],
    parity: [],
    reachable: { postgres: true, redis: true },
    ...changes,
  };
}

/** The status of a secondary that has joined, while the script clones main's database. */
export function cloningStatus(changes: Partial<ClusterStatus> = {}): ClusterStatus {
  const base = secondaryStatus();
  const clone = {
    phase: 'streaming database files',
    streamed_bytes: 412e6,
    total_bytes: 1_003e6,
    percent: 41.1,
    bytes_per_s: 18e6,
    left_s: 40,
  };
  const nowMs = Date.now();
  const at = (secondsAgo: number) => agoIso(secondsAgo * 1_000, nowMs);
  return {
    ...base,
    poll_after_ms: 1_000,
    verdict: verdict({
      code: 'cloning',
      level: 'changing',
      act: null,
      since: at(26),
      sentence: 'Copying DC1 Primary’s database to DC2 Secondary: 41 %.',
      consequence: 'DC1 Primary goes on. It is not protected until this ends.',
    }),
    database: {
      ...base.database,
      state: 'down',
      sentence: 'PostgreSQL is stopped while it is cloned.',
      subscriber_count: null,
    },
    nodes: [
      mainNode({ is_self: false }),
      secondaryNode({
        is_self: true,
        status: 'syncing',
        status_reason: 'It is cloning main’s database.',
        clone,
        replication_lag_bytes: null,
        replication_lag_seconds: null,
        wal: { state: 'backup', sent_lsn: null, replay_lsn: null, slot_active: true, measured_at: null },
      }),
    ],
    join: {
      node_id: 2,
      slot_name: 'replica_2',
      main_address: '10.0.0.1',
      script_path: '/tmp/setup_replica.sh',
      script_command: 'bash /tmp/setup_replica.sh',
      download_command: 'curl -fsS -o /tmp/setup_replica.sh -b session http://10.0.0.2/api/cluster/setup_replica.sh',
      credential_expires_at: new Date(Date.now() + 12 * 60_000).toISOString(),
      old_database_note: 'The old database is kept in /var/lib/postgresql/15/main.before-join-20261122T1900.',
      database_bytes: 1_003e6,
      runs: 'by_hand',
      phases: [
        { phase: 'preflight', state: 'completed', detail: 'PostgreSQL 15.14, 84 GB free', at: at(25.8) },
        { phase: 'credential', state: 'completed', detail: '', at: at(25.2) },
        { phase: 'stop', state: 'completed', detail: '', at: at(24) },
        { phase: 'move_aside', state: 'completed', detail: 'main.before-join-20261122T1900', at: at(23.9) },
        { phase: 'base_backup', state: 'running', detail: '', at: at(23.9) },
      ],
      clone,
      finished: false,
    },
    ...changes,
  };
}

type Join = NonNullable<ClusterStatus['join']>;

/** The status of a server that has joined, at any step of its script. */
export function joiningStatus(
  changes: Partial<Join>,
  state: ClusterStatus['database']['state'] = 'writable',
): ClusterStatus {
  const base = cloningStatus();
  const join = base.join === null ? null : { ...base.join, ...changes };
  const nodes = join?.finished === true ? secondaryStatus().nodes : base.nodes;
  const waits = verdict({
    code: 'script_waits',
    level: 'changing',
    act: { code: 'copy_command' },
    sentence: 'One step left: run the script on DC2 Secondary.',
    consequence: 'It copies the database of DC1 Primary.',
  });
  const evaluated = join?.finished === true ? verdict() : join?.phases.length === 0 ? waits : base.verdict;
  return { ...base, verdict: evaluated, nodes, database: { ...base.database, state }, join };
}

/** What the script reports when its copy breaks off. */
export function failedPhases(): Join['phases'] {
  const detail = [
    'The clone failed: pg_basebackup: error: could not read COPY data: connection reset by peer',
    'pg_basebackup: checkpoint completed',
    'pg_basebackup: write-ahead log start point: 0/6B001A8 on timeline 1',
    'pg_basebackup: error: could not read COPY data: connection reset by peer',
  ].join('\n');
  const nowMs = Date.now();
  return [
    ...(['preflight', 'credential', 'stop', 'move_aside'] as const).map((phase, index) => ({
      phase,
      state: 'completed' as const,
      detail: '',
      at: agoIso(90_000 - index * 1_300, nowMs),
    })),
    { phase: 'base_backup', state: 'failed', detail, at: agoIso(8_000, nowMs) },
    { phase: 'rolled_back', state: 'completed', detail: 'The old database is back.', at: agoIso(5_000, nowMs) },
  ];
}
