/** Which servers have heard each router (docs/radius-setup.md#last-heard-by). */
import { z } from 'zod';
import { timestampSchema } from '../primitives.ts';
import { radiusStatusSchema } from './status.ts';

const heardBySchema = radiusStatusSchema.pick({ node_id: true, name: true, state: true }).extend({
  /** Exact to a minute. null: not yet seen, which is normal for a router's second entry. */
  at: timestampSchema.nullable(),
});
export type HeardBy = z.infer<typeof heardBySchema>;

export const heardRoutersReplySchema = z.object({
  routers: z.array(z.object({ id: z.int(), servers: z.array(heardBySchema) })),
});
