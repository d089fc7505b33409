/** Data of the dashboard: counts, and the state of this server. */
import { z } from 'zod';
import { percentSchema, timestampSchema } from '../primitives.ts';

export const dashboardReplySchema = z.object({
  /** When the rows were counted. The server keeps the result for 30 s. */
  counted_at: timestampSchema,
  /** `cache`: from Redis. `database`: counted for this request. */
  source: z.enum(['cache', 'database']),
  subscribers: z.object({
    total: z.int(),
    online: z.int(),
    active: z.int(),
    expired: z.int(),
    expiring_in_7_days: z.int(),
  }),
  sessions: z.object({ open: z.int(), started_today: z.int() }),
  /** State of the server that replies. Only for admins and viewers. */
  server: z
    .object({
      cpu_percent: percentSchema.nullable(),
      memory_percent: percentSchema.nullable(),
      disk_percent: percentSchema.nullable(),
    })
    .nullable(),
});
export type DashboardReply = z.infer<typeof dashboardReplySchema>;
