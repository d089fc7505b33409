/**
 * What members store and exchange about notifications. Codes are plain strings, because a newer member may know more.
 * Older members read the keys `sighting` (condition), `alarms` (alerts), `message` (notification) and `entries` (deliveries).
 */
import { z } from 'zod';
import { ranks, verdictLevels } from '../health/verdict-levels.ts';
import { reasonSchema, sentenceSchema } from '../primitives.ts';
import { severitySchema } from '../roles.ts';

const nodeIdsSchema = z.array(z.int()).readonly();

/** The wording for people. Where it is missing, as after a copy by an older panel, they get `title` and `text`. */
const briefSchema = z.object({
  effect: sentenceSchema,
  action: sentenceSchema,
  text: sentenceSchema,
  /** A countdown, which is worded at the delivery. */
  takeover: z.object({ name: z.string(), at: z.string(), is_certain: z.boolean() }).optional(),
  /** The server whose page has the action. Missing: any. */
  node_id: z.int().optional(),
});
export type Brief = z.infer<typeof briefSchema>;

/** A condition as one member reports it to the others. */
const reportedConditionSchema = z.object({
  /** The same on every server, and for every stage of one problem. */
  key: z.string(),
  code: z.string(),
  node_id: z.int().nullable(),
  subject: z.string().nullable(),
  severity: severitySchema,
  title: sentenceSchema,
  text: sentenceSchema,
  brief: briefSchema.optional(),
});
export type ReportedCondition = z.infer<typeof reportedConditionSchema>;

const alertSchema = z.object({
  sighting: reportedConditionSchema,
  /** Rises with each change, so that a merge needs no clock. */
  version: z.int(),
  began_ms: z.number(),
  absent_since_ms: z.number().nullable(),
  ended_ms: z.number().nullable(),
  /** How often it has returned soon after its end. */
  flaps: z.int(),
  /** The servers that have seen it. Only they can tell that it has ended. Not the witnesses of the isolation checks. */
  witnesses: nodeIdsSchema,
  /** The critical codes that have had their notification. That of an outage counts only while the outage lasts. */
  announced: z.array(z.string()).readonly(),
  /** Missing: an older panel has raised or copied it. */
  incident_id: z.string().optional(),
});
export type Alert = z.infer<typeof alertSchema>;

const rankSchema = z.enum(ranks).catch('paperwork');

/** Who takes writes and who could take over, as one server sees it. */
const situationSchema = reportedConditionSchema.extend({
  state: z.enum(['trouble', 'changing', 'paused', 'calm']),
  rank: rankSchema,
  level: z.enum(verdictLevels),
  term: z.int(),
  /** The same as long as people need no new notification. */
  stage: z.string(),
  lasted_ms: z.number(),
});
export type Situation = z.infer<typeof situationSchema>;

/** The newest incident about writes and failover. It lasts until the cluster is protected again. */
const incidentSchema = z.object({
  id: z.string(),
  /** Counts the incidents, so that both sides of a split find the same id. */
  serial: z.int(),
  version: z.int(),
  began_ms: z.number(),
  ended_ms: z.number().nullable(),
  flaps: z.int(),
  /** What the last notification to people has said. null: there was none yet. */
  told: z.object({ stage: z.string(), rank: rankSchema, term: z.int() }).nullable(),
  /** The time of its first failover. Missing: it has none, or an older panel has copied this. */
  first_failover_ms: z.number().optional(),
});
export type Incident = z.infer<typeof incidentSchema>;

/** One notification for one channel. */
const storedDeliverySchema = z.object({
  message: z.object({
    id: z.string(),
    type: z.string(),
    at_ms: z.number(),
    title: sentenceSchema,
    text: sentenceSchema,
    brief: briefSchema.optional(),
    data: z.record(z.string(), z.union([z.string(), z.number(), z.null()])),
  }),
  channel_id: z.string(),
  channel_name: z.string(),
  server_name: z.string(),
  state: z.enum(['pending', 'delivered', 'failed']),
  attempts: z.int(),
  last_attempt_ms: z.number().nullable(),
  cause: reasonSchema.nullable(),
  /** The servers that got a final refusal. */
  refused: nodeIdsSchema,
  /** The recipients of an e-mail who have it, although others do not. Missing: nobody, or an older panel has copied this. */
  reached: z.array(z.string()).readonly().optional(),
});
export type StoredDelivery = z.infer<typeof storedDeliverySchema>;
export type Notification = StoredDelivery['message'];

export const ledgerSchema = z.object({
  cluster_id: z.string().nullable(),
  /** Promotions up to this term need no more notification. null: no channel is enabled. */
  term: z.int().nullable(),
  alarms: z.array(alertSchema),
  entries: z.array(storedDeliverySchema),
  /** Missing, like the next: there is none, or an older panel has written this. */
  incident: incidentSchema.optional(),
  /** The other members when this server last looked, so that main notices a departure. */
  members: z.array(z.object({ node_id: z.int(), name: z.string() })).optional(),
});
export type Ledger = z.infer<typeof ledgerSchema>;

export const notificationReportSchema = z.object({
  /** The conditions that have lasted long enough for a notification. */
  due: z.array(reportedConditionSchema).readonly(),
  /** The keys of all true conditions, because a suppressed one has not ended. */
  present: z.array(z.string()).readonly(),
  /** False: a condition may be absent only because its facts are unknown. */
  is_complete: z.boolean(),
  /** The incidents with a condition that is not due yet. Missing, like the next: an older panel. */
  pending: z.array(z.string()).readonly().optional(),
  /** null: too little is known. */
  situation: situationSchema.nullable().optional().catch(undefined),
  /** It is main, and nothing stops its writes. Missing: an older panel. */
  takes_writes: z.boolean().optional(),
  /** `present` has the routers' problems as main has just read them. Missing: an older panel. */
  knows_routers: z.boolean().optional(),
  /** The members whose reports this server gets. */
  hears: nodeIdsSchema,
  /** Changes with the ledger. */
  revision: z.string(),
});
export type NotificationReport = z.infer<typeof notificationReportSchema>;
export type View = Omit<NotificationReport, 'hears' | 'revision'>;
