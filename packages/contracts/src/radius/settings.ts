/** What RADIUS reads from the database on every server (docs/settings.md#radius-settings). */
import { z } from 'zod';
import { lineSchema, rowVersionSchema } from '../panel/primitives.ts';
import { subscriberNameSchema } from '../values/name.ts';

export const DEFAULT_INTERIM_INTERVAL_SECONDS = 300;
const INTERVAL_LIMITS = 'The interval is 60 to 86400 seconds.';

const radiusSettingsSchema = z.object({
  /** The business time zone, for example Asia/Baghdad. */
  time_zone: z.string(),
  interim_interval_seconds: z.int(),
  /** The subscribers who may log in to a router itself. */
  router_logins: z.array(z.string()),
});
export const radiusSettingsReplySchema = z.object({
  settings: radiusSettingsSchema,
  row_version: rowVersionSchema,
  /** The zone is UTC, and nobody has chosen it. Missing in a forwarded reply of a main with 2.2.0. */
  needs_time_zone: z.boolean().optional(),
});

export const changeRadiusSettingsBodySchema = z
  .object({
    row_version: rowVersionSchema,
    time_zone: lineSchema('The time zone', 100).optional(),
    // RFC 2869, 5.16 allows no less than a minute.
    interim_interval_seconds: z.int().min(60, INTERVAL_LIMITS).max(86_400, INTERVAL_LIMITS).optional(),
    router_logins: z.array(subscriberNameSchema).max(100, 'At most 100 accounts may log in to routers.').optional(),
  })
  .strict();
