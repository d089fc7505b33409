/** What members store and exchange about notifications. Codes are plain strings, because a newer member may know more. */
import { z } from 'zod';
import { reasonSchema, sentenceSchema } from '../primitives.ts';
import { severitySchema } from '../roles.ts';

const nodeIdsSchema = z.array(z.int()).readonly();

const sightingSchema = z.object({
  key: z.string(),
  code: z.string(),
  node_id: z.int().nullable(),
  subject: z.string().nullable(),
  severity: severitySchema,
  title: sentenceSchema,
  text: sentenceSchema,
});

const alarmSchema = z.object({
  sighting: sightingSchema,
  version: z.int(),
  began_ms: z.number(),
  absent_since_ms: z.number().nullable(),
  ended_ms: z.number().nullable(),
  flaps: z.int(),
  witnesses: nodeIdsSchema,
  announced: z.array(z.string()).readonly(),
});

const entrySchema = z.object({
  message: z.object({
    id: z.string(),
    type: z.string(),
    at_ms: z.number(),
    title: sentenceSchema,
    text: sentenceSchema,
    data: z.record(z.string(), z.union([z.string(), z.number(), z.null()])),
  }),
  channel_id: z.string(),
  channel_name: z.string(),
  server_name: z.string(),
  state: z.enum(['pending', 'delivered', 'failed']),
  attempts: z.int(),
  last_attempt_ms: z.number().nullable(),
  cause: reasonSchema.nullable(),
  refused: nodeIdsSchema,
});

export const ledgerSchema = z.object({
  cluster_id: z.string().nullable(),
  /** Promotions up to this term need no more message. null: no channel is enabled. */
  term: z.int().nullable(),
  alarms: z.array(alarmSchema),
  entries: z.array(entrySchema),
});
export type Ledger = z.infer<typeof ledgerSchema>;

export const notificationReportSchema = z.object({
  due: z.array(sightingSchema).readonly(),
  present: z.array(z.string()).readonly(),
  is_complete: z.boolean(),
  /** The members whose reports this server gets. */
  hears: nodeIdsSchema,
  /** Changes with the ledger. */
  revision: z.string(),
});
export type NotificationReport = z.infer<typeof notificationReportSchema>;
