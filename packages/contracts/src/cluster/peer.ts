/**
 * Requests and replies between servers (docs/api.md#servers). All of them are signed (docs/safety.md#signatures). Replies
 * with secrets are also encrypted ("sealed") as a JWE, a standard form for encrypted JSON.
 */
import { z } from 'zod';
import { nodeStatusSchema, databaseStateSchema, roleSchema } from '../roles.ts';
import {
  displayNameSchema,
  lsnSchema,
  nodeIdSchema,
  percentSchema,
  portSchema,
  publicKeySchema,
  reasonSchema,
  sentenceSchema,
  termSchema,
  timestampSchema,
  apiUrlSchema,
  hostSchema,
  uuidSchema,
} from '../primitives.ts';
import { clusterSettingsSchema } from './settings.ts';
import { settingsTable } from './settings-table.ts';
import { cloneProgressSchema } from './script.ts';
import { holdSchema, lastFailoverSchema, promotionSchema, timelineForkSchema } from './role-change.ts';
import { clusterEventSchema } from './events.ts';
import { installationSchema } from '../messages/host-commands.ts';
import { ownReplicationSchema, recoverySettingSchema } from './own-replication.ts';
import { parityFactsSchema, textOrderSchema } from '../health/parity.ts';
import { whatIsSeenSchema } from '../health/paths.ts';
import { sharedVerdictSchema } from '../health/shared-verdict.ts';
import { rotationIdSchema } from './signed-calls.ts';
import { isolationReportSchema } from './isolation.ts';
import { placementSchema } from './placement.ts';
import { damageSchema } from './damage.ts';

/** Also the addresses of members that joined before `hostSchema` existed. A refusal here would part them from main. */
const hostShape = z.string().trim().min(1).max(255);
const versionShape = z.string().trim().min(1).max(50);

export const preflightBodySchema = z
  .object({ server_id: uuidSchema, version: versionShape, postgres_version_num: z.int().nullable() })
  .strict();

/** PostgreSQL settings that must not be lower on a standby than on its main (docs/joining.md#test-connection). */
export const postgresLimitsSchema = z.object({
  max_connections: z.int(),
  max_worker_processes: z.int(),
  max_wal_senders: z.int(),
  max_prepared_transactions: z.int(),
  max_locks_per_transaction: z.int(),
});
export type PostgresLimits = z.infer<typeof postgresLimitsSchema>;

/** What a machine must have to run a clone of main (docs/joining.md#locales). */
const cloneNeedsSchema = z.object({
  /** Locales of the C library, spelled as on main. */
  locales: z.array(z.string()),
  icu: z.boolean(),
  /** The programs of the recovery commands in main's postgresql.auto.conf, which a clone inherits. */
  programs: z.array(z.object({ setting: z.string(), program: z.string() })),
});
export type CloneNeeds = z.infer<typeof cloneNeedsSchema>;

export const preflightReplySchema = z.object({
  cluster_id: uuidSchema,
  server_id: uuidSchema,
  node_id: nodeIdSchema,
  display_name: z.string(),
  version: versionShape,
  server_time: timestampSchema,
  postgres_version_num: z.int(),
  system_identifier: z.string(),
  address: hostShape,
  postgres_port: portSchema,
  redis_port: portSchema,
  database_bytes: z.number().nonnegative(),
  subscriber_count: z.number().nullable(),
  limits: postgresLimitsSchema,
  text_order: textOrderSchema,
  /** Directories in which a clone makes its tablespaces. Older panels do not say them. */
  tablespace_homes: z.array(z.string()).default([]),
  /** Older panels send neither of these. */
  recovery_settings: z.array(recoverySettingSchema).optional().catch(undefined),
  clone_needs: cloneNeedsSchema.optional(),
  /** The cluster's setting. Missing: an older panel. */
  tls: settingsTable.tls.schema.optional().catch(undefined),
  /** Missing: main has no arbiter, or an older panel. */
  arbiter_host: hostShape.optional().catch(undefined),
});
export type PreflightReply = z.infer<typeof preflightReplySchema>;

export const joinBodySchema = z
  .object({
    server_id: uuidSchema,
    /**
     * Public key of the joining server, created for this join. The private key never leaves that server. Missing: an older
     * panel, which cannot join.
     */
    public_key: publicKeySchema.optional(),
    display_name: displayNameSchema,
    address: hostSchema,
    api_url: apiUrlSchema,
    postgres_port: portSchema,
    redis_port: portSchema,
    version: versionShape,
    postgres_version_num: z.int(),
  })
  .strict();
export type JoinBody = z.infer<typeof joinBodySchema>;

/** A reply that is encrypted for the public key in the request. `by`: the public key of the server that encrypted it. */
export const sealedReplySchema = z.object({ sealed: z.string(), by: publicKeySchema });

export const loginSchema = z.object({ user: z.string(), password: z.string() });
export type Login = z.infer<typeof loginSchema>;

/** A node and its addresses. Every node knows all the others, so that it can find the new main after a failover. */
export const peerSchema = z.object({
  node_id: nodeIdSchema,
  server_id: uuidSchema,
  display_name: z.string(),
  role: roleSchema,
  status: nodeStatusSchema,
  address: hostShape,
  api_url: z.string(),
  postgres_port: portSchema,
  redis_port: portSchema,
  /**
   * The address from which this node connects to PostgreSQL. The other servers need it for pg_hba.conf, which lists the
   * addresses that may connect (docs/safety.md#access). Missing: this node has not connected yet.
   */
  seen_address: hostShape.optional(),
  /** Missing: the node has not sent one, because its panel is older. */
  public_key: publicKeySchema.optional(),
});
export type Peer = z.infer<typeof peerSchema>;

export const heartbeatBodySchema = z
  .object({
    node_id: nodeIdSchema,
    server_id: uuidSchema,
    term: termSchema,
    version: versionShape,
    database_state: databaseStateSchema,
    receiver_streaming: z.boolean().nullable(),
    receive_lsn: lsnSchema.nullable(),
    replay_lsn: lsnSchema.nullable(),
    cpu_percent: percentSchema.nullable(),
    memory_percent: percentSchema.nullable(),
    disk_percent: percentSchema.nullable(),
    subscriber_count: z.int().nonnegative().nullable(),
    replication_lag_seconds: z.number().nonnegative().nullable(),
    replication_lag_bytes: z.number().nonnegative().nullable(),
    /** True while setup_replica.sh replaces the database. */
    cloning: z.boolean(),
    hold: holdSchema.nullable(),
    last_failover: lastFailoverSchema.nullable().default(null),
    /**
     * Events that this server could not write to its read-only database. Main stores them, so that its page shows them too.
     */
    journal: z.array(clusterEventSchema).max(20).default([]),
    /**
     * `fenced`: another server became main, and this server does not follow it yet. `diverged`: this server has other rows
     * than main, and waits for a repair. Main shows this value on its page.
     */
    standing: z.enum(['following', 'fenced', 'diverged']),
    /** As in the reply to a probe, for a link that works in one direction only. Sent only if true: an older main refuses it. */
    was_main: z.literal(true).optional(),
    /** This server has diverged, and repairs itself now. It is sent only if it is true, as `was_main`. */
    comes_back: z.literal(true).optional(),
    /** The present addresses of this server. They may have changed since it joined. */
    place: z
      .object({ address: hostShape, api_url: apiUrlSchema, postgres_port: portSchema, redis_port: portSchema })
      .strict()
      .optional(),
    /** The `peers_tag` of the list of peers that this server already has. null: it has no list yet. */
    peers_tag: z.string().max(64).nullable().default(null),
  })
  .strict();
export type HeartbeatBody = z.infer<typeof heartbeatBodySchema>;

/**
 * The end of main's WAL.
 *
 * - If main's database is down: the last LSN that main read from it.
 * - If main's database is in recovery: where its replay ended.
 */
const mainsEndShape = {
  write_lsn: lsnSchema.nullable(),
  /** Time from the query for `write_lsn` until this reply. Older versions query once a second and do not send this field. */
  write_lsn_age_ms: z.number().nonnegative().default(0),
  /**
   * Only from a main whose machine was restarted, and that takes no writes yet: where its WAL ends. Main has lost everything
   * that it wrote after this LSN (docs/safety.md#returned-main). Otherwise null.
   */
  end_after_restart: lsnSchema.nullable().default(null),
};

export const heartbeatReplySchema = z.object({
  term: termSchema,
  main_node_id: nodeIdSchema,
  is_active: z.boolean(),
  ...mainsEndShape,
  /** Present timeline of main's database. null: not known now. */
  timeline: z.int().nullable().default(null),
  /** null: main runs an older version, which does not send it. */
  database_state: databaseStateSchema.nullable().default(null),
  at: timestampSchema,
  settings: clusterSettingsSchema,
  /** null: the caller already has this list, according to its `peers_tag`. This keeps replies small in a large cluster. */
  peers: z.array(peerSchema).nullable(),
  /** Identifies the present version of main's list of peers. The caller only sends it back. */
  peers_tag: z.string(),
  clone: cloneProgressSchema.nullable(),
  hold: holdSchema.nullable(),
  last_failover: lastFailoverSchema.nullable(),
  /**
   * The newest rotation (change of the shared secrets) that main knows. A list of members from before this rotation may
   * still contain a server that has left.
   */
  rotation_id: rotationIdSchema.optional(),
  /** Ids of the events from `journal` that main has stored. */
  journal_taken: z.array(uuidSchema).default([]),
  /**
   * Set if the caller signed with a previous cluster secret: a RotationGrant, encrypted for the caller's own key. The caller
   * must then ignore the rest of this reply.
   */
  rotation: z.string().nullable(),
});
export type HeartbeatReply = z.infer<typeof heartbeatReplySchema>;

export const peerStatusReplySchema = z.object({
  server_id: uuidSchema,
  /** Random id, new at each start of this server's panel (docs/safety.md#copies). Missing: an older panel. */
  start_id: z.string().optional(),
  node_id: nodeIdSchema,
  role: roleSchema,
  effective_role: roleSchema,
  term: termSchema,
  version: versionShape,
  main_node_id: nodeIdSchema.nullable(),
  database_state: databaseStateSchema,
  gate_open: z.boolean(),
  ...mainsEndShape,
  receive_lsn: lsnSchema.nullable(),
  /** Time since this node asked its PostgreSQL for `receive_lsn`. Missing: an older version of the panel, which asks once a second. */
  receive_lsn_age_ms: z.number().nonnegative().optional(),
  replay_lsn: lsnSchema.nullable(),
  /** All promotions that this node knows, from its database and from node.json (docs/safety.md#promotions). */
  promotions: z.array(promotionSchema),
  /**
   * False: other servers must not compare their promotions with this list. The latest promotion is not in the database yet, or
   * this main still counts on their absence (docs/safety.md#survivor).
   */
  promotions_whole: z.boolean().default(true),
  /** Present timeline of its database. null: not known now. */
  timeline: z.int().nullable().default(null),
  /** From a main that takes writes: each earlier timeline, with the LSN at which its database left it. */
  forks: z.array(timelineForkSchema).default([]),
  /** This server receives WAL now. */
  receiver_streaming: z.boolean(),
  hold: holdSchema.nullable(),
  last_failover: lastFailoverSchema.nullable(),
  standing: z.enum(['following', 'fenced', 'diverged']),
  /** From a server that has diverged: where its history and main's part. Missing: not known, or an older panel. */
  fork_lsn: lsnSchema.optional(),
  /**
   * This server was main of `term` too. It shut its writes when it met the other main of that term, and an admin has not
   * chosen between them yet (docs/safety.md#terms). Missing: an older panel.
   */
  was_main: z.boolean().optional(),
  /** An admin has let this main write without the arbiter, and it has no lease yet. Missing: it is not so. */
  writes_without_lease: z.literal(true).optional(),
  /** This panel has the variables of an arbiter. Missing: an older panel. */
  has_arbiter: z.boolean().optional(),
  /** From a secondary: why it may not become main now, for each kind of role change. Missing: an older panel. */
  blocks: z
    .object({
      automatic: z.array(reasonSchema),
      hand_over: z.array(reasonSchema),
      planned: z.array(reasonSchema),
    })
    .optional(),
  /** What this server sees of its own paths, for the topology on the page. Missing: an older panel. */
  sees: whatIsSeenSchema.optional(),
  /**
   * Missing: an older panel, or a kind of installation that this version does not know. It only helps the page, so it must not
   * make a reply invalid.
   */
  installation: installationSchema.optional().catch(undefined),
  /** null: nothing was chosen. Missing: an older panel, which ignores the placement. */
  placement: placementSchema.nullable().optional().catch(undefined),
  /** From main: why it does not begin the switchover that is due. */
  placement_waiting: sentenceSchema.optional(),
  reboot_pending: z.boolean().optional(),
  /** Its PostgreSQL cannot fill a new file (docs/safety.md#cannot-save). */
  has_no_room: z.boolean().optional(),
  /** False: its machine has announced a shutdown. Missing: an older panel, which cannot know. */
  is_staying_up: z.boolean().optional(),
  /** Missing: it makes no isolation checks, or is an older panel. */
  isolation: isolationReportSchema.optional().catch(undefined),
  ...ownReplicationSchema.shape,
  damage: damageSchema.optional().catch(undefined),
  /** On main: each commit waits for one of these members. Missing: not known, or an older panel. */
  sync_node_ids: z.array(nodeIdSchema).optional(),
  /**
   * From main: a secondary has every confirmed write, and replies wait for one. False with `sync`, where commits wait instead.
   * Missing: an older panel, whose replies never wait.
   */
  confirmed_writes_safe: z.boolean().optional(),
  ...sharedVerdictSchema.shape,
  /** It answers `noteServing`. Missing: an older panel. */
  offers_serving_report: z.boolean().optional(),
  /** The address at which it calls main. Missing: an older panel. */
  main_address: hostShape.optional(),
  /** It answers `compareJournals`. Missing: an older panel. */
  offers_journal: z.boolean().optional(),
  /** null: not measured yet, or an older version. */
  parity: parityFactsSchema.nullable().default(null),
  at: timestampSchema,
});
export type PeerStatusReply = z.infer<typeof peerStatusReplySchema>;

/** A moment on the secondary's own clock. A report that repeats it was made after that moment. */
const challengeSchema = z.object({ start_id: z.string().max(64), boot_ms: z.number() }).strict();

/** Main's state, for a secondary that cannot ask for it (docs/safety.md#isolation). */
export const servingBodySchema = z
  .object({
    /** null: main only asks for one. */
    challenge: challengeSchema.nullable(),
    term: termSchema,
    is_serving: z.boolean(),
    timeline: z.int().nullable(),
    ...mainsEndShape,
  })
  .strict();
export type ServingBody = z.infer<typeof servingBodySchema>;

export const servingReplySchema = z.object({
  /** null: the secondary needs no report. */
  challenge: challengeSchema.nullable(),
  /** The report prevents a failover, and came from this address. null: it does not count. */
  heard_from: hostShape.nullable(),
});
export type ServingReply = z.infer<typeof servingReplySchema>;

/** "I am main of this term." If the receiver is main of a lower term, it makes itself read-only (docs/safety.md#terms). */
export const announceBodySchema = z
  .object({
    term: termSchema,
    main: peerSchema,
    /**
     * null: the sender is not promoted yet. It announces itself before the promotion, so that the old main first stops
     * taking writes.
     */
    promotion_id: uuidSchema.nullable(),
    /**
     * All promotions that the sender knows. The receiver uses them to decide if it may follow (docs/safety.md#promotions).
     */
    promotions: z.array(promotionSchema),
    timeline: z.int().nullable().default(null),
    forks: z.array(timelineForkSchema).default([]),
  })
  .strict();
export type AnnounceBody = z.infer<typeof announceBodySchema>;
export const announceReplySchema = z.object({
  ok: z.literal(true),
  effective_role: roleSchema,
  writes_shut: z.boolean(),
});

export const farewellBodySchema = z.object({ node_id: nodeIdSchema }).strict();
