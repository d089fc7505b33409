/** GET /health: 200 while the process answers requests, even if the database is down (docs/load-balancers.md). */
import { z } from 'zod';
import { roleSchema } from '../roles.ts';

export const healthReplySchema = z.object({ status: z.literal('ok'), role: roleSchema, version: z.string() });
export type HealthReply = z.infer<typeof healthReplySchema>;
