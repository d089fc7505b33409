/** What RADIUS would answer to a subscriber's sign-in now, given the right password. */
import { z } from 'zod';

const speedSchema = z.object({
  reason: z.enum(['service', 'rule', 'daily_quota', 'monthly_quota', 'no_service']),
  /** null: there is no limit, or a bandwidth rule applies and the caller is a reseller, who does not see rules. */
  download_kbps: z.int().nullable(),
  upload_kbps: z.int().nullable(),
  /** The bandwidth rule for this time of day. */
  rule_name: z.string().nullable(),
  /** The day on which the used-up quota begins anew. null: no quota slows the subscriber, or the quota is 0. */
  slow_until: z.iso.date().nullable(),
});
export type SignInSpeed = z.infer<typeof speedSchema>;

export const signInOutlookSchema = z.object({
  /** Empty: it would be accepted. `unreadable_password`: this server lacks the key with which it was stored. */
  refusals: z.array(z.enum(['inactive', 'expired', 'no_password', 'unreadable_password'])),
  /** null: unknown, because main has the tables of an older version. */
  speed: speedSchema.nullable(),
  /** As many sessions are open as the service allows. Routers enforce that limit, not RADIUS. */
  is_at_session_limit: z.boolean(),
});
export type SignInOutlook = z.infer<typeof signInOutlookSchema>;
