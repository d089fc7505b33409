/**
 * Settings of the whole cluster (docs/settings.md#the-clusters-settings). An admin edits them, and PostgreSQL replicates
 * them in the table cluster_config. Fields with `_ms` are milliseconds.
 */
import { z } from 'zod';

/** Means "no limit". In older versions null meant this, but today null means the default value. */
const noLimit = z.literal('no_limit');
const bytesLimit = z.union([z.int().positive(), noLimit]);
const secondsLimit = z.union([z.int().positive('At least 1 s.'), noLimit]);

const DEFAULT_FAILOVER_LAG_BYTES = 64 * 1024 * 1024;
/** PostgreSQL's documentation recommends a warning above this lag. */
const DEFAULT_FAILOVER_LAG_SECONDS = 30;

/** Means "no limit" in messages to members with an older version, because they accept only a number here. */
const limitlessBytes = Number.MAX_SAFE_INTEGER;

/** 0 means the smallest limit. It is kept as 1, because members with version 2.0.0 refuse 0, also in their node.json. */
const maxFailoverLagBytes = z
  .union([z.int().nonnegative('At least 0.'), noLimit])
  .nullable()
  .transform((limit) => (limit === 0 ? 1 : limit))
  .transform((limit) => (limit === limitlessBytes ? 'no_limit' : (limit ?? DEFAULT_FAILOVER_LAG_BYTES)))
  .pipe(bytesLimit);
const maxFailoverLagSeconds = secondsLimit
  .nullable()
  .transform((limit) => limit ?? DEFAULT_FAILOVER_LAG_SECONDS)
  .pipe(secondsLimit);

const interval = z.int().min(200, 'At least 200 ms.').max(3_600_000, 'At most one hour.');

/**
 * Whether an old main that has diverged comes back by itself (docs/failover.md#the-old-main-comes-back). `always`: also if its
 * clients believe that its own rows are saved, or if these are very many. It is `on` in a new cluster. A cluster of an older
 * version keeps `off`, because an update must not begin to replace data by itself.
 */
const autoRejoin = z.enum(['off', 'on', 'always']);

/**
 * TLS between the servers (docs/security.md#tls). An admin asks for `on` or `off`. Main first sets `starting` or
 * `ending`, and the last value only when every member has followed.
 */
const tls = z.enum(['off', 'starting', 'on', 'ending']);

export const clusterSettingsSchema = z.object({
  heartbeat_interval_ms: interval,
  probe_interval_ms: interval,
  late_after_ms: interval,
  offline_after_ms: interval,
  failover_after_ms: interval,
  auto_failover: z.boolean(),
  db_down_after_ms: interval,
  durability: z.enum(['async', 'sync']),
  auto_rejoin: autoRejoin.default('off'),
  /** An old main that repairs itself keeps its whole old data directory if its disk has room, and not only the WAL. */
  keep_old_data: z.boolean().default(false),
  tls: tls.default('off'),
  /**
   * A secondary does not take over by itself if it lacks more of main's WAL than this. The same is true if any WAL has been
   * missing for longer than `max_failover_lag_seconds` (docs/safety.md#fresh). null means the default. The limit is never
   * under four WAL segments.
   */
  max_failover_lag_bytes: maxFailoverLagBytes,
  max_failover_lag_seconds: maxFailoverLagSeconds.default(DEFAULT_FAILOVER_LAG_SECONDS),
  /**
   * null: after a restart, main promotes itself again only if a peer or an admin confirms that it is still main
   * (docs/safety.md#only-main).
   */
  self_promote_after_ms: interval.nullable(),
});
export type ClusterSettings = z.infer<typeof clusterSettingsSchema>;

export const defaultClusterSettings: Readonly<ClusterSettings> = Object.freeze({
  heartbeat_interval_ms: 30_000,
  probe_interval_ms: 30_000,
  late_after_ms: 60_000,
  offline_after_ms: 120_000,
  failover_after_ms: 120_000,
  auto_failover: true,
  db_down_after_ms: 3_000,
  durability: 'async',
  auto_rejoin: 'on',
  keep_old_data: false,
  tls: 'off',
  max_failover_lag_bytes: DEFAULT_FAILOVER_LAG_BYTES,
  max_failover_lag_seconds: DEFAULT_FAILOVER_LAG_SECONDS,
  self_promote_after_ms: null,
});

/**
 * Says which timer contradicts another one. The server refuses such settings, and the page says so while an admin types.
 *
 * @returns null if the timers fit together.
 */
export function contradictionIn(
  timers: Pick<ClusterSettings, 'heartbeat_interval_ms' | 'late_after_ms' | 'offline_after_ms'>,
): { field: 'late_after_ms' | 'offline_after_ms'; sentence: string } | null {
  if (timers.late_after_ms <= timers.heartbeat_interval_ms) {
    const sentence = '"Late after" must be longer than the time between two heartbeats, or every server is late.';
    return { field: 'late_after_ms', sentence };
  }
  if (timers.offline_after_ms <= timers.late_after_ms) {
    return { field: 'offline_after_ms', sentence: '"Offline after" must be longer than "late after".' };
  }
  return null;
}

/** Returns the settings in a form that members with an older version also accept. */
export function settingsForPeers(settings: ClusterSettings): ClusterSettings {
  const { max_failover_lag_bytes: limit } = settings;
  return { ...settings, max_failover_lag_bytes: limit === 'no_limit' ? limitlessBytes : limit };
}

export const settingsPatchSchema = clusterSettingsSchema
  // No default values here: a setting that is missing in the patch must not change.
  .extend({
    max_failover_lag_seconds: maxFailoverLagSeconds,
    auto_rejoin: autoRejoin,
    keep_old_data: z.boolean(),
    tls: tls.extract(['off', 'on']),
  })
  .partial()
  .strict()
  .refine((patch) => Object.keys(patch).length > 0, 'Name at least one setting to change.');
export type SettingsPatch = z.infer<typeof settingsPatchSchema>;

export const settingsReplySchema = z.object({ settings: clusterSettingsSchema });
