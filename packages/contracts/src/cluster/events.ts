/** Rows of the table cluster_events, newest first, in keyset pages (docs/architecture.md#events, docs/api.md#events). */
import { z } from 'zod';
import { idSchema, textSchema } from '../panel/primitives.ts';
import { givenTimeSchema, timestampSchema, uuidSchema, saidSchema } from '../primitives.ts';
import { eventTypeSchema, severitySchema, type EventType } from '../roles.ts';
import { searchTexts } from '../values/text.ts';
import { bomSchema } from '../api/paging.ts';

export const clusterEventSchema = z.object({
  /**
   * A random id, not a number from the database. A server writes each event to its journal first, and copies it to the
   * database when the database takes writes.
   */
  id: uuidSchema,
  at: timestampSchema,
  type: eventTypeSchema,
  node_id: z.int().nullable(),
  actor: z.string(),
  severity: severitySchema,
  message: z.string(),
  /**
   * Only for the page. node.json, the database and other servers keep it as `details.said`, because older panels keep only
   * the fields that they know.
   */
  said: saidSchema.optional(),
  /**
   * Number of the transition that caused the event (packages/failover/README.md#the-transitions). null: a person caused it.
   */
  rule: z.int().nullable(),
  details: z.record(z.string(), z.unknown()),
});
export type ClusterEvent = z.infer<typeof clusterEventSchema>;

export const eventGroupSchema = z.enum(['change_of_main', 'members', 'trouble', 'settings']);
export type EventGroup = z.infer<typeof eventGroupSchema>;

/** Each type belongs to one group, so that a person can choose among four groups instead of 30 types. */
export const groupOfEvent: Readonly<Record<EventType, EventGroup>> = {
  main_configured: 'members',
  node_joined: 'members',
  node_left: 'members',
  node_removed: 'members',
  node_renamed: 'members',
  cluster_disbanded: 'members',
  rejoin_completed: 'members',
  promote_requested: 'change_of_main',
  switchover_started: 'change_of_main',
  switchover_completed: 'change_of_main',
  switchover_failed: 'change_of_main',
  failover_started: 'change_of_main',
  failover_completed: 'change_of_main',
  failover_acknowledged: 'change_of_main',
  main_demoted: 'change_of_main',
  main_resumed: 'change_of_main',
  checklist_changed: 'change_of_main',
  rehearsed: 'change_of_main',
  hook_ran: 'change_of_main',
  damage_found: 'trouble',
  damage_dismissed: 'trouble',
  clone_requested: 'trouble',
  failover_blocked: 'trouble',
  main_fenced: 'trouble',
  split_brain_detected: 'trouble',
  node_diverged: 'trouble',
  node_offline: 'trouble',
  node_online: 'trouble',
  redis_alert: 'trouble',
  durability_degraded: 'trouble',
  durability_restored: 'trouble',
  main_went_on_alone: 'trouble',
  main_no_longer_alone: 'trouble',
  sales_stopped: 'trouble',
  sales_resumed: 'trouble',
  arbiter_lost: 'trouble',
  arbiter_back: 'trouble',
  settings_changed: 'settings',
  secret_rotated: 'settings',
  hold_set: 'settings',
  hold_ended: 'settings',
  backup_done: 'settings',
  nightly_backup: 'settings',
  secondary_backup: 'settings',
};

const filters = {
  type: eventTypeSchema.optional(),
  group: eventGroupSchema.optional(),
  severity: severitySchema.optional(),
  /** Number of the server that the event is about. */
  node: z.coerce.number().pipe(idSchema).optional(),
  /** The whole name of the actor: the person, or the part of the panel, that caused the event. */
  actor: textSchema('The name', 100).optional(),
  from: givenTimeSchema.optional(),
  /** Events at exactly this time are not included. */
  to: givenTimeSchema.optional(),
  /** A part of the event's sentence, or of the actor's name. Capital letters do not matter. */
  q: textSchema('The search', 100).optional(),
};

/** All events that match every filter. */
export const exportEventsQuerySchema = z.object({ ...filters, bom: bomSchema });
export type EventFilters = Omit<z.infer<typeof exportEventsQuerySchema>, 'bom'>;

export const listEventsQuerySchema = z.object({
  /** `next_before` of the last page. Missing: return the newest events. */
  before: z.string().max(100).optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  ...filters,
});
export type ListEventsQuery = z.infer<typeof listEventsQuerySchema>;

/** Says whether the event matches every filter. The database answers the same question for its own events. */
export function matchesFilters(event: ClusterEvent, wanted: EventFilters): boolean {
  const { type, group, severity, node, actor = '', from, to, q = '' } = wanted;
  const atMs = Date.parse(event.at);
  return (
    (type === undefined || event.type === type) &&
    (group === undefined || groupOfEvent[event.type] === group) &&
    (severity === undefined || event.severity === severity) &&
    (node === undefined || event.node_id === node) &&
    (actor === '' || event.actor === actor) &&
    (from === undefined || atMs >= Date.parse(from)) &&
    (to === undefined || atMs < Date.parse(to)) &&
    searchTexts(q.toLowerCase()).some(
      (text) => event.message.toLowerCase().includes(text) || event.actor.toLowerCase().includes(text),
    )
  );
}

export const eventListReplySchema = z.object({
  events: z.array(clusterEventSchema),
  /** Pass this as `before` to get the next page, with older events. null: there are no more. */
  next_before: z.string().nullable(),
  /** False: the database does not answer, so the reply contains only this server's journal. */
  complete: z.boolean(),
});
export type EventListReply = z.infer<typeof eventListReplySchema>;
