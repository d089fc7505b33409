/** Reply of GET /api/cluster/status: everything that the Cluster tab shows. The page asks for it about every 5 s. */
import { z } from 'zod';
import { writesSchema } from '../api/writes.ts';
import { divergenceSchema, holdSchema, lastFailoverSchema, rehearsalSchema } from '../cluster/role-change.ts';
import { clusterEventSchema } from '../cluster/events.ts';
import { hostCommandsSchema, usualCommands } from '../messages/host-commands.ts';
import { availabilitySchema, statusNodeSchema } from '../cluster/nodes.ts';
import { shownOperationSchema } from '../cluster/operations.ts';
import { nodeParitySchema } from './parity.ts';
import { clusterPathSchema } from './paths.ts';
import {
  nodeIdSchema,
  percentSchema,
  reasonSchema,
  termSchema,
  timestampSchema,
  uuidSchema,
  saidSchema,
  sentenceSchema,
} from '../primitives.ts';
import { conditionSchema } from './conditions.ts';
import { radiusStatusSchema } from '../radius/status.ts';
import { nodeReadinessSchema } from './readiness.ts';
import { setupLineSchema } from './setup-list.ts';
import { databaseStateSchema, redisStateSchema, roleSchema, severitySchema } from '../roles.ts';
import { cloneProgressSchema, scriptRunPhaseSchema } from '../cluster/script.ts';
import { clusterSettingsSchema } from '../cluster/settings.ts';
import { answerSchema, verdictSchema } from './verdict.ts';
import { isolationStatusSchema } from '../cluster/isolation.ts';
import { placementStatusSchema } from '../cluster/placement.ts';

export const noticeSchema = reasonSchema.extend({
  severity: severitySchema,
  /** The command that solves the problem. null: no command does. */
  command: z.string().nullable(),
  /** Set if the page of this server shows the notice too. */
  node_id: nodeIdSchema.optional(),
});
export type Notice = z.infer<typeof noticeSchema>;

export const indicatorSchema = sentenceSchema.extend({
  name: z.enum([
    'main_heartbeat',
    'secondary_heartbeat',
    'replication_lag',
    'slot_active',
    'in_recovery',
    'versions_equal',
  ]),
  node_id: nodeIdSchema.nullable(),
  /** null: not known now. Do not treat it as "fine". */
  ok: z.boolean().nullable(),
});
export type Indicator = z.infer<typeof indicatorSchema>;

/** What the page shows for a good check. For any other check, it shows the sentence of the server. */
export const goodIndicatorWords: Readonly<Record<Indicator['name'], string>> = {
  main_heartbeat: 'Main is heard',
  secondary_heartbeat: 'The secondary is heard',
  replication_lag: 'Replication lag is low',
  slot_active: 'Replication slot in use',
  in_recovery: 'Database in recovery',
  versions_equal: 'Both run the same version',
};

export const lossForecastSchema = sentenceSchema.extend({
  loss_bytes: z.number().nonnegative().nullable(),
  wait_bytes: z.number().nonnegative().nullable(),
  /** `loss_bytes` covers main's writes only up to this time. null: not known. */
  known_at: timestampSchema.nullable(),
  /** How long ago `known_at` was. */
  knowledge_age_ms: z.number().nonnegative().nullable().default(null),
});

/** A reason against a promotion. `fix`: what an admin can do about it. Missing: the sentence says it, or nothing helps. */
const obstacleSchema = reasonSchema.extend({ fix: z.string().optional(), fix_said: saidSchema.optional() });
export type Obstacle = z.infer<typeof obstacleSchema>;

/** What the page needs for its Promote button (docs/api.md#one-button-one-confirmation). */
export const promoteAvailabilitySchema = availabilitySchema.extend({
  node_id: nodeIdSchema.nullable(),
  /**
   * In an emergency: another secondary that has more of main's writes, so the admin should promote that one. Missing: none is
   * known.
   */
  instead_node_id: nodeIdSchema.optional(),
  /** On a secondary: the main that it would replace. A request for an emergency sends this back. */
  replaces_node_id: nodeIdSchema.optional(),
  mode: z.enum(['switchover', 'emergency']),
  reasons: z.array(obstacleSchema),
  warnings: z.array(obstacleSchema),
  /** The display name that the admin must type. null: the admin need not type a name. */
  confirm_name: z.string().nullable(),
  loss_forecast: lossForecastSchema.nullable(),
});

export const joinProgressSchema = z.object({
  node_id: nodeIdSchema,
  slot_name: z.string(),
  main_address: z.string(),
  script_path: z.string(),
  script_command: z.string(),
  download_command: z.string(),
  /** When the script's one-time token ends. null: it was used or has expired. */
  credential_expires_at: timestampSchema.nullable(),
  /** Says where the script moves the old data directory (docs/joining.md#after-the-join). */
  old_database_note: z.string(),
  old_database_note_said: saidSchema.optional(),
  /** Size of main's database when the script was made. */
  database_bytes: z.number().nonnegative(),
  /**
   * `by_hand`: an admin runs the script. `offered`: the panel runs it on request (RUN_SCRIPTS). `running`: the panel runs it
   * now.
   */
  runs: z.enum(['by_hand', 'offered', 'running']),
  phases: z.array(scriptRunPhaseSchema),
  clone: cloneProgressSchema.nullable(),
  finished: z.boolean(),
  /** Renew this script with `cloneAgain`, not with `rejoin`. */
  is_clone_again: z.literal(true).optional(),
});
export type JoinProgress = z.infer<typeof joinProgressSchema>;

export const actionNames = [
  'setup_main',
  'join',
  'leave',
  'disband',
  'rotate_secret',
  'change_settings',
  'hold',
  'end_hold',
  'acknowledge_failover',
  'claim_main',
  'demote',
  'allow_async',
  'rehearse',
  'rejoin',
] as const;

/**
 * State of automatic failover on this server (docs/safety.md#becoming-main). null on a standalone server. The sentence says
 * what this server does now, and why.
 */
export const failoverStatusSchema = sentenceSchema.extend({
  /** True: nothing blocks a failover. Only main's silence has not lasted long enough yet. */
  armed: z.boolean(),
  /** Time until a failover begins. null: no countdown runs. */
  countdown_ms: z.number().nonnegative().nullable(),
  /** Why this server does not take over now. A `failover_blocked` event has the same reasons. */
  blockers: z.array(reasonSchema),
  hold: holdSchema.nullable(),
  last_failover: lastFailoverSchema.nullable(),
  /** On a main that has not heard the server that it replaced. `is_off`: it resumes alone after a restart. */
  former_main: z.object({ node_id: nodeIdSchema, is_off: z.boolean() }).optional(),
});
export type FailoverStatus = z.infer<typeof failoverStatusSchema>;

/** State of the arbiter, in a cluster that has one. */
export const arbiterStatusSchema = sentenceSchema.extend({
  state: z.enum(['ok', 'away', 'forgetful']),
  lease_node_id: nodeIdSchema.nullable(),
  lease_ttl_ms: z.int(),
  /** On main: how long it may still take writes if the lease is not renewed. */
  deadline_in_ms: z.number().nullable(),
  /** On main: whether the guard runs. This process makes PostgreSQL read-only at the deadline. */
  guard_alive: z.boolean().nullable(),
});
export type ArbiterStatus = z.infer<typeof arbiterStatusSchema>;

export const durabilityStatusSchema = sentenceSchema.extend({
  wanted: z.enum(['async', 'sync']),
  /**
   * `degraded`: `sync` is set, but commits do not wait for a standby now. `stalled`: commits wait, and no standby answers.
   */
  state: z.enum(['async', 'sync', 'degraded', 'stalled', 'unknown']),
  since: timestampSchema.nullable(),
  /** A secondary has every write that the panel has confirmed, and the next one waits too. Missing: not known on this server. */
  confirmed_writes_safe: z.boolean().optional(),
});
export type DurabilityStatus = z.infer<typeof durabilityStatusSchema>;

export const clusterStatusSchema = z.object({
  as_of: timestampSchema,
  /** When the page should ask again. The time is shorter while an operation or a clone runs. */
  poll_after_ms: z.int(),
  verdict: verdictSchema,
  /** Missing: an older panel. A reader that does not know a newer panel's code still gets the rest of the status. */
  conditions: z.array(conditionSchema).optional().catch(undefined),
  /**
   * The answers under "If main is lost", from the same facts as the verdict. Empty: this server is in no cluster, or its
   * panel is older.
   */
  answers: z.array(answerSchema).default([]),
  server: z.object({
    server_id: uuidSchema,
    node_id: nodeIdSchema.nullable(),
    display_name: z.string().nullable(),
    role: roleSchema,
    effective_role: roleSchema,
    role_sentence: z.string(),
    role_sentence_said: saidSchema.optional(),
    version: z.string(),
    address: z.string(),
    api_url: z.string(),
    postgres_port: z.int(),
    redis_port: z.int(),
    commands: hostCommandsSchema.default(usualCommands),
    /** Whether the panel may stop and start PostgreSQL for that. Older panels do not say it. */
    may_repair_itself: z.boolean().default(true),
  }),
  database: sentenceSchema.extend({
    state: databaseStateSchema,
    postgres_version: z.string().nullable(),
    subscriber_count: z.number().nullable(),
    /** PostgreSQL settings that need a restart before they take effect. `restart_command` does that restart. */
    pending_restart: z.array(z.string()),
    restart_command: z.string().nullable(),
  }),
  redis: sentenceSchema.extend({ state: redisStateSchema, link_up: z.boolean().nullable() }),
  writes: writesSchema,
  resources: z.object({
    cpu_percent: percentSchema.nullable(),
    memory_percent: percentSchema.nullable(),
    disk_percent: percentSchema.nullable(),
  }),
  cluster: z
    .object({
      cluster_id: uuidSchema,
      term: termSchema,
      is_active: z.boolean(),
      main_node_id: nodeIdSchema.nullable(),
      secret_fingerprint: z.string(),
      settings: clusterSettingsSchema,
      /** Why the set-up left TLS off, if nobody has asked for that. */
      tls_off_reason: sentenceSchema.optional(),
      /** What holds now: `answers` as English texts. */
      promises: z.array(z.string()).default([]),
    })
    .nullable(),
  nodes: z.array(statusNodeSchema),
  /** Three for each secondary: API, WAL, Redis. */
  paths: z.array(clusterPathSchema),
  indicators: z.array(indicatorSchema),
  /** For each other node: its differences from main in things that PostgreSQL does not replicate. */
  parity: z.array(nodeParitySchema),
  /** Each server's FreeRADIUS. Empty: no server is known to have one. Missing: an older panel. */
  radius: z.array(radiusStatusSchema).optional(),
  /** Whether each secondary has all that a takeover needs. Missing: an older panel. */
  readiness: z.array(nodeReadinessSchema).optional(),
  /** Missing: no cluster, or an older panel. */
  placement: placementStatusSchema.optional(),
  /** Each member's witnesses and other paths. Missing: no cluster, a cluster with an arbiter, or an older panel. */
  isolation: z.array(isolationStatusSchema).optional(),
  /** The set-up list. Missing: no cluster, or an older panel. */
  setup: z.array(setupLineSchema).optional().catch(undefined),
  join: joinProgressSchema.nullable(),
  /**
   * On a main without a second server: whether other servers can reach its PostgreSQL and its Redis. `null` inside: not known
   * now.
   */
  reachable: z.object({ postgres: z.boolean().nullable(), redis: z.boolean().nullable() }).nullable(),
  operation: shownOperationSchema.nullable(),
  /** The last rehearsal of a planned change. null: there was none, or the database does not answer. */
  rehearsal: rehearsalSchema.nullable().default(null),
  notices: z.array(noticeSchema),
  actions: z.record(z.enum(actionNames), availabilitySchema),
  /** Each warning needs its own consent. Missing: an older panel. */
  clone_again: availabilitySchema.extend({ warnings: availabilitySchema.shape.reasons }).optional(),
  promote: promoteAvailabilitySchema,
  failover: failoverStatusSchema.nullable(),
  arbiter: arbiterStatusSchema.nullable(),
  durability: durabilityStatusSchema.nullable(),
  /** Set if this server has diverged (holds rows that main does not have): why, and the facts of both servers. */
  divergence: divergenceSchema.nullable(),
  events: z.array(clusterEventSchema),
});
export type ClusterStatus = z.infer<typeof clusterStatusSchema>;
