/** A row of the table cluster_nodes, and further facts for the page (docs/architecture.md#tables). */
import { z } from 'zod';
import { hostCommandsSchema } from '../messages/host-commands.ts';
import { ownReplicationSchema } from './own-replication.ts';
import {
  lsnSchema,
  nodeIdSchema,
  percentSchema,
  portSchema,
  reasonSchema,
  timestampSchema,
  uuidSchema,
  saidSchema,
} from '../primitives.ts';
import { databaseStateSchema, nodeStatusSchema, roleSchema } from '../roles.ts';
import { cloneProgressSchema } from './script.ts';
import { damageSchema } from './damage.ts';

/** Has the same names as the columns of cluster_nodes. */
export const clusterNodeRowSchema = z.object({
  id: nodeIdSchema,
  display_name: z.string(),
  role: roleSchema,
  server_id: uuidSchema,
  status: nodeStatusSchema,
  address: z.string(),
  api_url: z.string(),
  postgres_port: portSchema,
  redis_port: portSchema,
  version: z.string(),
  last_heartbeat_at: timestampSchema.nullable(),
  cpu_percent: percentSchema.nullable(),
  memory_percent: percentSchema.nullable(),
  disk_percent: percentSchema.nullable(),
  subscriber_count: z.int().nonnegative().nullable(),
  /** null: unknown. Never show it as 0. */
  replication_lag_seconds: z.number().nonnegative().nullable(),
  replication_lag_bytes: z.number().nonnegative().nullable(),
  slot_name: z.string().nullable(),
  joined_at: timestampSchema,
  removed_at: timestampSchema.nullable(),
});
export type ClusterNodeRow = z.infer<typeof clusterNodeRowSchema>;

/** Whether an action is allowed now. If not, `reasons` says why, and the page shows them beside the disabled button. */
export const availabilitySchema = z.object({ allowed: z.boolean(), reasons: z.array(reasonSchema) });
export type Availability = z.infer<typeof availabilitySchema>;

export const statusNodeSchema = clusterNodeRowSchema.extend({
  is_self: z.boolean(),
  is_main: z.boolean(),
  /** Whether the node takes writes now. null: the node does not answer, so nobody knows. */
  takes_writes: z.boolean().nullable(),
  /** One sentence that says why the node has this status. */
  status_reason: z.string(),
  status_reason_said: saidSchema.optional(),
  /** Time of the last heartbeat or the last successful probe, whichever is later, as this server knows it. */
  last_seen_at: timestampSchema.nullable(),
  wal: z.object({
    /** `unknown`: not known now, because the WAL receiver, the link or the database is down. */
    state: z.enum(['streaming', 'catchup', 'backup', 'none', 'unknown', 'source']),
    sent_lsn: lsnSchema.nullable(),
    replay_lsn: lsnSchema.nullable(),
    slot_active: z.boolean().nullable(),
    measured_at: timestampSchema.nullable(),
  }),
  clone: cloneProgressSchema.nullable(),
  remove: availabilitySchema,
  /** What an admin can run on this node. Missing: it has not said that. */
  commands: hostCommandsSchema.optional(),
  /** Whether its page has https, as it said last. Missing: it has not said that. */
  has_https: z.boolean().optional(),
  ...ownReplicationSchema.shape,
  /** Of a silent member: what it said last. */
  damage: damageSchema.optional(),
  /** Missing: the member is silent. */
  database_state: databaseStateSchema.optional(),
});
export type StatusNode = z.infer<typeof statusNodeSchema>;
