/**
 * STATE_DIR/node.json: this server's own identity, which must survive when its database is replaced
 * (docs/architecture.md#nodejson). The names are in snake case, because admins read the file too.
 */
import { z } from 'zod';
import {
  divergenceSchema,
  holdSchema,
  lastFailoverSchema,
  promotionSchema,
  timelineForkSchema,
  unprovedSchema,
  type Divergence,
  type Unproved,
} from '@proxpanel/contracts/cluster/role-change';
import { clusterEventSchema } from '@proxpanel/contracts/cluster/events';
import { loginSchema, peerSchema } from '@proxpanel/contracts/cluster/peer';
import { rotationIdSchema } from '@proxpanel/contracts/cluster/signed-calls';
import {
  lsnSchema,
  nodeIdSchema,
  publicKeySchema,
  termSchema,
  timestampSchema,
  uuidSchema,
  sentenceSchema,
} from '@proxpanel/contracts/primitives';
import { scriptRunPhaseSchema } from '@proxpanel/contracts/cluster/script';
import { clusterSettingsSchema } from '@proxpanel/contracts/cluster/settings';
import { fenceSchema } from './fence-schema.ts';
import { bootInstantSchema, handoverSchema } from './handover-schema.ts';
import { placementSchema } from '@proxpanel/contracts/cluster/placement';
import { damageSchema } from '@proxpanel/contracts/cluster/damage';

/** This server has promised not to be promoted before this time (docs/safety.md#arbiter-away). */
export const promiseSchema = bootInstantSchema.extend({
  /** The same time by the wall clock. It counts after a restart of the machine. Missing: an older panel wrote this. */
  until: timestampSchema.optional(),
  /** How long the promise lasted when it was given. Missing: an older panel wrote this. */
  duration_ms: z.int().positive().optional(),
  to_node_id: nodeIdSchema,
  term: termSchema,
});

/** The end of main's WAL, as this secondary knew it when it wrote this record (docs/safety.md#fresh). */
const keptEndSchema = z.object({
  /** Names the main and its promotion: `<cluster id>/<node id>/<timeline>`. */
  reign: z.string(),
  lsn: lsnSchema,
  /** Age of the oldest write that had not arrived here, in ms. */
  behind_ms: z.number().nonnegative(),
  /**
   * Time from main's last known LSN to the last sign that main could take writes, in ms. 0: no such sign came after the LSN.
   */
  unheard_ms: z.number().nonnegative(),
  /** When this was saved, by the wall clock. After a reboot, only this clock tells how long the server was away. */
  at: timestampSchema,
  boot: bootInstantSchema,
  /**
   * The arbiter that this server last read, and its revision. They show whether the arbiter has lost data since then. This
   * server does not trust an arbiter that has lost data (docs/safety.md#lease).
   */
  arbiter: z.object({ arbiter_id: z.string(), revision: z.number() }).nullable().default(null),
  /** True: the panel ended in the normal way. False: it ended in a power cut or a kill. */
  orderly: z.boolean(),
});
export type KeptEnd = z.infer<typeof keptEndSchema>;

const waitedForSchema = z.object({ secret: z.string(), waiting_node_ids: z.array(nodeIdSchema) });

const successorSchema = z.object({ node_id: nodeIdSchema, paused_until: timestampSchema.nullable() });
export type Successor = z.infer<typeof successorSchema>;

/** The only other member, which this main has replaced and not heard since (docs/safety.md#survivor). */
const formerMainSchema = z.object({
  node_id: nodeIdSchema,
  /** It has announced its shutdown, or an admin has confirmed that it is off. */
  is_off: z.boolean(),
  /** The panel that announced the shutdown. */
  start_id: z.string().optional(),
});
export type FormerMain = z.infer<typeof formerMainSchema>;

const membershipFieldsSchema = z.object({
  cluster_id: uuidSchema,
  node_id: nodeIdSchema,
  display_name: z.string(),
  is_active: z.boolean(),
  secret: z.string(),
  /**
   * The cluster secret before the last change of the secret (a rotation). Only the members in `waiting_node_ids` may still
   * use it, and only to fetch the new secret (docs/safety.md#leavers).
   */
  previous_secret: waitedForSchema.nullable(),
  /** The secrets before earlier rotations, each with its waiting members: a member may have missed several rotations. */
  earlier_secrets: z.array(waitedForSchema).default([]),
  /** The next secret, which all members get before main begins to sign with it. This server accepts it already. */
  next_secret: z.string().nullable().default(null),
  /**
   * The newest rotation whose values this server has. `mains_last` is set if another member passed these values on. It is
   * then the last rotation that main itself sent.
   */
  rotation: rotationIdSchema
    .extend({ leaver_node_id: nodeIdSchema.nullable(), mains_last: rotationIdSchema.optional() })
    .default({ term: 0, number: 0, leaver_node_id: null }),
  /** The highest term that this server has ever seen. If main meets a higher term, another server is main. */
  term: termSchema,
  /** If this is `node_id`, this server is main. The effective role also depends on the database (docs/glossary.md#roles). */
  main_node_id: nodeIdSchema,
  /** The term of which `main_node_id` is main. `term` is higher while this server claims the next one. 0: not known. */
  main_term: termSchema.default(0),
  peers: z.array(peerSchema),
  /**
   * Secrets of removed nodes, kept for 30 days. This server uses them only to sign the answer 410 to a removed node
   * (docs/joining.md#leaving).
   */
  removed_nodes: z.array(z.object({ node_id: nodeIdSchema, secret: z.string(), until: timestampSchema })),
  /** This server has begun to leave its cluster, so `is_active` is false although main may still list it. */
  is_leaving: z.literal(true).optional(),
  /** This main has disbanded its cluster, and its guard or standby.signal may still stop its writes. */
  is_disbanding: z.literal(true).optional(),
  slot_name: z.string().nullable(),
  /** This server has joined, but main's database is not copied yet. Until then this server's own accounts are valid here. */
  awaits_copy: z.boolean().default(false),
  settings: clusterSettingsSchema,
  /** Why the set-up of this cluster left TLS off. It goes when TLS is switched on. */
  tls_off_reason: sentenceSchema.optional(),
  /**
   * This member's own logins for replication. In older clusters all members share one login. Its user name is then
   * `replicator` for PostgreSQL, and `proxpanel_replica` for Redis.
   */
  replication: loginSchema,
  redis_replication: loginSchema,
  /** Key: a user name in main's Redis. Value: the SHA-256 of its password. Absent: replicas use only the shared login. */
  redis_users: z.record(z.string(), z.string()).optional(),
  /** `due`: this member needs new logins of its own. `old_open`: it has them, but the old ones must still be locked. */
  renewal: z.enum(['none', 'due', 'old_open']).default('none'),
  /**
   * Id of the data in Redis. Redis stores this id too. If Redis no longer has the id, it has lost its data
   * (docs/safety.md#redis).
   */
  redis_dataset_id: uuidSchema.optional(),
  /** On main: the `run_id` of Redis (new at each start) when `redis_dataset_id` was last found there. */
  redis_seen_run_id: z.string().optional(),
  promotions: z.array(promotionSchema),
  /** The newest hold that this server knows: an admin's pause of automatic failover. It has no effect after its `until`. */
  hold: holdSchema.nullable().default(null),
  last_failover: lastFailoverSchema.nullable().default(null),
  placement: placementSchema.optional(),
  promise: promiseSchema.nullable().default(null),
  handover: handoverSchema.nullable().default(null),
  former_main: formerMainSchema.optional(),
  /** This server was shut down while main went on, and has not caught up since (docs/safety.md#shutdown). */
  must_catch_up: z.enum(['as_former_main', 'as_secondary']).optional(),
  /**
   * The lease that this server holds or held. With it, the panel can continue to renew the lease after a restart. The arbiter's
   * id shows then whether the arbiter has lost data meanwhile. An older version did not write it.
   */
  lease: z
    .object({ lease_id: z.string(), term: termSchema, arbiter_id: z.string().optional() })
    .nullable()
    .default(null),
  /**
   * The highest term that this server itself has taken from the arbiter, even if it never became main in that term
   * (docs/safety.md#terms).
   */
  taken_term: termSchema.default(0),
  /**
   * An admin has allowed main to write in this term without a lease, until the arbiter is back
   * (docs/safety.md#arbiter-away).
   */
  arbiter_override: z.object({ term: termSchema }).nullable().default(null),
  divergence: divergenceSchema.nullable().default(null),
  /**
   * Set when this secondary may no longer be main's copy, for example because it took writes. The panel saves this before it
   * stops the writes (docs/safety.md#standings). It stays until the server is compared with main, gets a new copy, or is
   * promoted.
   */
  unproved: unprovedSchema.nullable().default(null),
  /**
   * The timeline on which this server was last proved to be main's copy, and the fork where that timeline began. On the first main of a
   * cluster: its first timeline.
   */
  proved_line: z.object({ timeline: z.int(), fork: timelineForkSchema.nullable() }).nullable().default(null),
  /**
   * The main and term that this server may follow. The panel checks this once for each main and term
   * (docs/safety.md#following-main).
   */
  attached: z.object({ main_node_id: nodeIdSchema, term: termSchema }).nullable().default(null),
  mains_end: keptEndSchema.nullable().default(null),
  /**
   * Main: how far it had written its WAL when it last saved this value, and in which boot of its machine
   * (docs/safety.md#returned-main).
   */
  own_end: z.object({ lsn: lsnSchema, boot: bootInstantSchema }).nullable().default(null),
  /** The version of main's panel at the last contact. */
  mains_version: z.object({ node_id: nodeIdSchema, version: z.string() }).nullable().default(null),
  /** The addresses that have answered steadily while main was heard (docs/safety.md#isolation). */
  witnesses: z.array(z.string()).optional(),
  /** On main: the secondaries that could take over from it in this term (docs/safety.md#cut-off). */
  successors: z.object({ term: termSchema, members: z.array(successorSchema) }).optional(),
  /** Key: a member's node id. Value: its panel at each address of its machine, as it last told them. */
  member_urls: z.record(z.string(), z.array(z.string())).optional(),
  /** The durability that main last set. It is stored here for a cluster without an arbiter (docs/safety.md#durability). */
  durability: z
    .object({ state: z.enum(['sync', 'async']), node_ids: z.array(nodeIdSchema), since: timestampSchema })
    .nullable()
    .default(null),
  /**
   * The headline of the page (docs/verdict.md): its code, since when it has been true, and in which boot of the machine.
   */
  verdict: z.object({ code: z.string(), since: timestampSchema, boot_id: z.string() }).optional(),
  fence: fenceSchema.nullable(),
});

/** A server that has diverged was compared with main. So it is no longer unproved (docs/safety.md#standings). */
type DivergedOrUnproved = { divergence: Divergence; unproved: null } | { divergence: null; unproved: Unproved | null };

/** What this server knows about its cluster. Null on a standalone server. */
export const membershipSchema = membershipFieldsSchema.transform(({ divergence, unproved, ...fields }) => {
  const standing: DivergedOrUnproved = divergence === null ? { divergence, unproved } : { divergence, unproved: null };
  return { ...fields, ...standing };
});
export type Membership = z.infer<typeof membershipSchema>;

/**
 * Progress of the generated script, and the SHA-256 of its two tokens (docs/joining.md#the-script). The credential token
 * works only once.
 */
export const joinScriptSchema = z.object({
  main_address: z.string(),
  script_path: z.string(),
  /** Hash of the script itself. Missing: an older panel made the script. */
  script_sha256: z.string().optional(),
  credential_sha256: z.string().nullable(),
  credential_expires_at: timestampSchema,
  phase_token_sha256: z.string(),
  database_bytes: z.number(),
  /**
   * The panel itself has begun this repair: which attempt this is since the server diverged. Missing: an admin has begun it.
   */
  attempt: z.int().positive().optional(),
  /** "Clone again" of a server that has not diverged, with the admin's consents (docs/safety.md#clone-again). */
  clone_again: z
    .object({ asked_at: timestampSchema, term: termSchema, without_list: z.boolean(), let_commits_wait: z.boolean() })
    .optional(),
  phases: z.array(scriptRunPhaseSchema),
  finished: z.boolean(),
});
export type JoinScript = z.infer<typeof joinScriptSchema>;

/** The private keys never leave this file. */
const memberKeysSchema = z.object({ public_key: publicKeySchema, private_key: z.string() });

const formerKeysSchema = memberKeysSchema.extend({
  /** After this time, no session that these keys signed is valid any more. */
  verify_until: timestampSchema,
  /** `former`: the accounts of these sessions were replaced when main's database was copied. */
  accounts: z.enum(['current', 'former']),
});

export const nodeFileSchema = z.object({
  format: z.literal(1),
  server_id: uuidSchema,
  /** The address at which other servers reach this one, as an admin last confirmed it; null: NODE_ADDRESS. */
  address: z.string().nullable(),
  membership: membershipSchema.nullable(),
  /** Shown on the page until the next join: this server was removed, or its cluster was disbanded. */
  ended_membership: sentenceSchema.extend({ at: timestampSchema }).nullable(),
  join_script: joinScriptSchema.nullable(),
  /** This server makes new keys at each join, and when it leaves a cluster. */
  member_keys: memberKeysSchema,
  /** Earlier keys of this server. Sessions that they signed are valid only on this server. */
  former_keys: z.array(formerKeysSchema).default([]),
  accounts_from_main_since: timestampSchema.nullable(),
  /** The logins of the local database: a superuser for the cluster's adapters, and the panel's own role. */
  cluster_database: loginSchema.nullable(),
  panel_database: loginSchema.nullable(),
  /**
   * Earlier values of `cluster_database` and `panel_database`, newest first. A database copy that is behind, or on another
   * timeline, accepts only earlier logins.
   */
  former_logins: z
    .array(z.object({ cluster_database: loginSchema.nullable(), panel_database: loginSchema.nullable() }))
    .default([]),
  /**
   * The data directory that the local PostgreSQL last reported. The panel needs it to find and start a stopped PostgreSQL.
   */
  postgres_data_directory: z.string().nullable().default(null),
  /**
   * The newest accepted `iat` (seconds) of each caller. So nobody can send an old token again after a restart
   * (docs/safety.md#signatures).
   */
  newest_iat_by_issuer: z.record(z.string(), z.number()),
  /**
   * Set while the panel restarts PostgreSQL. If the panel is killed during this time, it starts PostgreSQL at its next
   * start.
   */
  restarting_postgres_since: timestampSchema.nullable().optional(),
  damage: damageSchema.optional(),
  /** PostgreSQL keeps reporting its last checksum failure. An admin has dismissed this one. */
  checksum_failed_at: timestampSchema.optional(),
  /** Events that are not in the database yet. */
  journal: z.array(clusterEventSchema),
});
export type NodeFile = z.infer<typeof nodeFileSchema>;
