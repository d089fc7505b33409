/** Closed lists of roles, node states and event types (docs/glossary.md#roles). */
import { z } from 'zod';

export const roleSchema = z.enum(['standalone', 'main', 'secondary']);
export type Role = z.infer<typeof roleSchema>;

export const databaseStateSchema = z.enum(['writable', 'recovery', 'starting', 'down']);
export type DatabaseState = z.infer<typeof databaseStateSchema>;

export const redisStateSchema = z.enum(['main', 'replica', 'down']);
export type RedisState = z.infer<typeof redisStateSchema>;

export const nodeStatusSchema = z.enum([
  'joining',
  'syncing',
  'online',
  'late',
  'offline',
  'unreachable',
  'fenced',
  'diverged',
  'removed',
]);
export type NodeStatus = z.infer<typeof nodeStatusSchema>;

export const eventTypeSchema = z.enum([
  'main_configured',
  'node_joined',
  'node_left',
  'node_removed',
  'node_offline',
  'node_online',
  'promote_requested',
  'switchover_started',
  'switchover_completed',
  'failover_started',
  'failover_completed',
  'failover_blocked',
  'main_fenced',
  'main_demoted',
  'split_brain_detected',
  'rejoin_completed',
  'settings_changed',
  'secret_rotated',
  'cluster_disbanded',
  'redis_alert',
  'main_resumed',
  'switchover_failed',
  'node_diverged',
  'durability_degraded',
  'durability_restored',
  'hold_set',
  'hold_ended',
  'failover_acknowledged',
  /** Written only together with the checklist, and never to a journal: an older main refuses unknown types. */
  'checklist_changed',
  'arbiter_lost',
  'arbiter_back',
  /** Never written to a journal, for the same reason. */
  'rehearsed',
  /** Never written to a journal, for the same reason. */
  'backup_done',
  /** Never written to a journal, for the same reason. */
  'nightly_backup',
  /** Never written to a journal, for the same reason. */
  'node_renamed',
  /** Never written to a journal. The database has these two under an older type (ports/shared/stored-event.ts of the cluster). */
  'main_went_on_alone',
  'main_no_longer_alone',
  'sales_stopped',
  'sales_resumed',
  'secondary_backup',
  /** A journal has the rest under an older type, for the same reason. */
  'hook_ran',
  'damage_found',
  'damage_dismissed',
  'clone_requested',
]);
export type EventType = z.infer<typeof eventTypeSchema>;

export const severitySchema = z.enum(['info', 'warning', 'critical']);
export type Severity = z.infer<typeof severitySchema>;

/** A viewer sees most of what an admin sees, and changes nothing (docs/panel.md#people). */
export const userRoleSchema = z.enum(['admin', 'staff', 'viewer', 'reseller']);
export type UserRole = z.infer<typeof userRoleSchema>;
