/** The metrics that each scrape reads anew (docs/monitoring.md#metrics). */
import type { MonitoringFacts } from '@proxpanel/cluster/status/read-monitoring';
import type { RadiusState } from '@proxpanel/contracts/radius/status';
import { databaseStateSchema, redisStateSchema, roleSchema } from '@proxpanel/contracts/roles';

/** An unknown value gives no sample. Samples with equal labels are added. */
type Sample = readonly [value: number | boolean | null | undefined, ...labels: (string | number)[]];

interface MetricRow {
  readonly help: string;
  readonly labels?: readonly string[];
  readonly read: (facts: MonitoringFacts) => Sample[];
}

const RADIUS_UP: Partial<Record<RadiusState, boolean>> = { answering: true, no_database: false, silent: false };

/** The key is the name without its prefix. A name that ends in `_total` is a counter. */
export const metricTable: Readonly<Record<string, MetricRow>> = {
  build_info: {
    help: "Always 1, with the panel's version",
    labels: ['version'],
    read: ({ version }) => [[1, version]],
  },
  cluster_info: {
    help: '1 on a member, with its cluster and its own id',
    labels: ['cluster_id', 'node_id'],
    read: ({ membership }) => (membership === null ? [] : [[1, membership.cluster_id, membership.node_id]]),
  },
  node_info: {
    help: '1 for each member, with its name',
    labels: ['node_id', 'name'],
    read: ({ nodes }) => nodes.map((node) => [1, node.id, node.display_name]),
  },
  role: {
    help: '1 for the configured role: standalone, main or secondary',
    labels: ['role'],
    read: ({ role }) => oneOf(roleSchema.options, role),
  },
  writable: { help: '1 if this server takes writes', read: ({ takesWrites }) => [[takesWrites]] },
  term: {
    help: 'The term, which rises when another server becomes main',
    read: ({ membership }) => [[membership?.term]],
  },
  database_state: {
    help: '1 for the state of PostgreSQL: writable, recovery, starting or down',
    labels: ['state'],
    read: ({ databaseState }) => oneOf(databaseStateSchema.options, databaseState),
  },
  redis_state: {
    help: '1 for the state of Redis: main, replica or down',
    labels: ['state'],
    read: ({ redisState }) => oneOf(redisStateSchema.options, redisState),
  },
  condition: {
    help: 'How many such conditions are true; absent if none is',
    labels: ['code', 'severity', 'node_id', 'suppressed'],
    read: ({ conditions }) =>
      conditions.map((each) => [1, each.code, each.severity, each.node_id ?? '', String(each.suppressed_by !== null)]),
  },
  replication_lag_seconds: {
    help: 'How long a secondary is behind main',
    labels: ['node_id'],
    read: ({ secondaries }) => secondaries.map((each) => [each.replication_lag_seconds, each.id]),
  },
  replication_lag_bytes: {
    help: 'How much WAL a secondary is behind main',
    labels: ['node_id'],
    read: ({ secondaries }) => secondaries.map((each) => [each.replication_lag_bytes, each.id]),
  },
  confirmed_writes_safe: {
    help: '1 if a secondary has every write that the panel has confirmed, and the next one waits too',
    read: ({ areConfirmedWritesSafe }) => [[areConfirmedWritesSafe]],
  },
  slot_active: {
    help: 'On main: 1 if the secondary uses its replication slot',
    labels: ['node_id'],
    read: ({ secondaries }) => secondaries.map((each) => [each.wal.slot_active, each.id]),
  },
  slot_retained_bytes: {
    help: 'On main: the WAL that the slot retains',
    labels: ['node_id'],
    read: ({ slots }) => slots.map((each) => [each.kept_bytes, each.node_id]),
  },
  slot_limit_bytes: {
    help: 'On main: the most WAL that the slot may retain; absent without a limit',
    labels: ['node_id'],
    read: ({ slots }) => slots.map((each) => [each.limit_bytes, each.node_id]),
  },
  arbiter_up: { help: '1 if the arbiter answers', read: ({ arbiter }) => [[arbiter && arbiter.state !== 'away']] },
  lease_held: {
    help: '1 if the arbiter says that this server holds the lease',
    read: ({ arbiter, membership }) =>
      arbiter?.state === 'ok' ? [[arbiter.lease_node_id === membership?.node_id]] : [],
  },
  lease_remaining_seconds: {
    help: 'On main: how long it may take writes without a renewal',
    read: ({ arbiter }) => [[seconds(arbiter?.deadline_in_ms)]],
  },
  failovers_total: {
    help: 'Failovers that made this server main, automatic or by hand',
    read: ({ promotions }) => [[promotions.filter(({ kind }) => kind !== 'switchover').length]],
  },
  switchovers_total: {
    help: 'Switchovers that made this server main',
    read: ({ promotions }) => [[promotions.filter(({ kind }) => kind === 'switchover').length]],
  },
  last_failover_timestamp_seconds: {
    help: "When the cluster's last automatic failover happened",
    read: ({ membership }) => [[seconds(membership?.last_failover && Date.parse(membership.last_failover.at))]],
  },
  last_write_gap_seconds: {
    help: "How long writes paused in this server's last switchover or failover",
    read: ({ lastWriteGapMs }) => [[seconds(lastWriteGapMs)]],
  },
  radius_up: {
    help: "1 if this server's FreeRADIUS answers; absent if it is off or not set up",
    read: ({ radius }) => [[radius && RADIUS_UP[radius.state]]],
  },
  radius_spool_bytes: {
    help: 'Accounting data that waits for the database',
    read: ({ radius }) => [[radius?.spool?.bytes]],
  },
  radius_spool_age_seconds: {
    help: 'How long the oldest accounting record has waited',
    read: ({ radius }) => [[seconds(radius?.spool?.age_ms)]],
  },
  radius_set_aside_records: {
    help: 'Accounting records that PostgreSQL has refused',
    read: ({ radius }) => [[radius?.spool?.set_aside_records]],
  },
  notification_attempts_total: {
    help: 'Attempts to send a notification: delivered, retry, or final (given up)',
    labels: ['outcome'],
    read: ({ deliveries }) =>
      (['delivered', 'retry', 'final'] as const).map((outcome) => [deliveries[outcome], outcome]),
  },
  notifications_queued: {
    help: 'Notifications that wait in the outbox',
    read: ({ deliveries }) => [[deliveries.queued]],
  },
  // The library's default metrics would wake an idle panel 100 times a second.
  process_cpu_seconds_total: {
    help: 'CPU time of the panel',
    read: () => {
      const { user, system } = process.cpuUsage();
      return [[(user + system) / 1e6]];
    },
  },
  process_resident_memory_bytes: { help: 'Resident memory of the panel', read: () => [[process.memoryUsage.rss()]] },
  process_heap_used_bytes: { help: 'JavaScript heap in use', read: () => [[process.memoryUsage().heapUsed]] },
  process_event_loop_busy_seconds_total: {
    help: 'Time in which the event loop was not idle',
    read: () => [[seconds(performance.eventLoopUtilization().active)]],
  },
  process_start_time_seconds: { help: 'When the panel started', read: () => [[seconds(performance.timeOrigin)]] },
};

function oneOf(states: readonly string[], current: string): Sample[] {
  return states.map((state) => [state === current, state]);
}

function seconds(ms: number | null | undefined): number | null {
  return ms == null ? null : ms / 1_000;
}
