/** Requests of an admin that create, change or end a cluster (docs/api.md, docs/joining.md#leaving). */
import { z } from 'zod';
import {
  addressSchema,
  clusterSecretSchema,
  displayNameSchema,
  nodeIdSchema,
  timestampSchema,
  uuidSchema,
  saidSchema,
  sentenceSchema,
} from '../primitives.ts';
import { roleSchema } from '../roles.ts';
import { settingsTable } from './settings-table.ts';

export const setupMainBodySchema = z
  .object({
    display_name: displayNameSchema.optional(),
    address: addressSchema.optional(),
    /** TLS between the servers. Missing: on, unless this server has an exception (docs/security.md#tls). */
    tls: settingsTable.tls.schema.extract(['off', 'on']).optional(),
  })
  .strict();
export type SetupMainBody = z.infer<typeof setupMainBodySchema>;

export const changeAddressBodySchema = z.object({ address: addressSchema }).strict();

export const rejoinBodySchema = z
  .object({
    /** Repair the server also if the rows that only it has cannot be kept in a list first. */
    without_list: z.boolean().default(false),
  })
  .strict();

export const pendingRestartSchema = z.object({ name: z.string(), wanted: z.string(), running: z.string() });

export const setupMainReplySchema = z.object({
  cluster_id: uuidSchema,
  /** Shown once and never again (docs/joining.md#configure-main). */
  cluster_secret: z.string(),
  /** SHA-256 of the secret. The status has it too, so an admin can compare a saved secret later. */
  secret_fingerprint: z.string(),
  node_id: nodeIdSchema,
  role: roleSchema,
  hba_line: z.string(),
  pending_restart: z.array(pendingRestartSchema),
  restart_command: z.string().nullable(),
  /** What the admin still has to do by hand, for example change listen_addresses. Empty: nothing. */
  advice: z.array(z.string()),
  tls: settingsTable.tls.schema.default('off'),
  /** Why TLS is off, if nobody has asked for that. */
  tls_off_reason: sentenceSchema.optional(),
});
export type SetupMainReply = z.infer<typeof setupMainReplySchema>;

export const testConnectionBodySchema = z
  .object({ main_address: addressSchema, cluster_secret: clusterSecretSchema })
  .strict();

export const connectionCheckNames = [
  'api',
  'secret',
  'main_role',
  'panel_version',
  'postgres_version',
  'clock',
  'database_port',
  'redis_port',
  'disk_room',
  'database_limits',
  'postgres_control',
] as const;

export const connectionCheckSchema = z.object({
  name: z.enum(connectionCheckNames),
  ok: z.boolean(),
  /** True: the check passed, but the admin should look at it. Example: a round trip over 50 ms. */
  warning: z.boolean(),
  detail: z.string(),
  detail_said: saidSchema.optional(),
  /** How to solve the problem. null: nothing to do. */
  fix: z.string().nullable(),
  fix_said: saidSchema.optional(),
  latency_ms: z.number().nonnegative().optional(),
});
export type ConnectionCheck = z.infer<typeof connectionCheckSchema>;

export type ConnectionCheckName = ConnectionCheck['name'];

export const connectionChecksBodySchema = testConnectionBodySchema.extend({
  /** Run this check again, and the ones that it needs. Missing: run all. */
  only: z.enum(connectionCheckNames).optional(),
});

export const testConnectionReplySchema = z.object({
  ok: z.boolean(),
  checks: z.array(connectionCheckSchema),
  main: z.object({ display_name: z.string(), subscriber_count: z.number().nullable() }).nullable(),
  /** Number of subscribers on this server. A join replaces them with main's (docs/joining.md#after-the-join). */
  own_subscriber_count: z.number().nullable(),
});
export type TestConnectionReply = z.infer<typeof testConnectionReplySchema>;

export const setupSecondaryBodySchema = z
  .object({
    main_address: addressSchema,
    cluster_secret: clusterSecretSchema,
    display_name: displayNameSchema.optional(),
    /** Only with RUN_SCRIPTS. `false`: do not run the script yet. Default: run it at once. */
    run_script: z.boolean().optional(),
  })
  .strict();
export type SetupSecondaryBody = z.infer<typeof setupSecondaryBodySchema>;

export const setupSecondaryReplySchema = z.object({
  node_id: nodeIdSchema,
  slot_name: z.string(),
  script_path: z.string(),
  script_command: z.string(),
  /** After a join: the host of main's arbiter, if this server still needs its login there. */
  missing_arbiter_host: z.string().optional(),
  /** After a join: the warning of Test Connection that the cluster's TLS does not suit this server. */
  tls_warning: z.string().optional(),
});
export type SetupSecondaryReply = z.infer<typeof setupSecondaryReplySchema>;

export const leaveBodySchema = z
  .object({ promote_database: z.boolean({ error: 'Say whether the database is to be promoted (promote_database).' }) })
  .strict();
export const leaveReplySchema = sentenceSchema.extend({ ok: z.literal(true), told_main: z.boolean() });

export const renameNodeBodySchema = z.object({ display_name: displayNameSchema }).strict();

export const removeNodeReplySchema = sentenceSchema.extend({
  ok: z.literal(true),
  /** The new secret after the removal, shown only once (docs/safety.md#leavers). null: the node was already removed. */
  cluster_secret: z.string().nullable(),
});

export const disbandReplySchema = sentenceSchema.extend({
  ok: z.literal(true),
  /** Replication slots that still exist, each with the command that drops it (docs/joining.md#leaving). */
  slots: z.array(z.object({ slot_name: z.string(), drop_command: z.string() })),
});

export const rotateSecretReplySchema = sentenceSchema.extend({
  /** The new secret, shown only once. */
  cluster_secret: z.string(),
  secret_fingerprint: z.string(),
});

export const metricPointSchema = z.object({
  at: timestampSchema,
  cpu_percent: z.number().nullable(),
  memory_percent: z.number().nullable(),
  disk_percent: z.number().nullable(),
  replication_lag_bytes: z.number().nullable(),
  replication_lag_seconds: z.number().nullable(),
});
export type MetricPoint = z.infer<typeof metricPointSchema>;
export const nodeMetricsReplySchema = z.object({ node_id: nodeIdSchema, points: z.array(metricPointSchema) });
