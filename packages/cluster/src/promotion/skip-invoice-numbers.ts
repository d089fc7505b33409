/** A lost main may have issued invoice numbers that this server never heard of (docs/failover.md#invoice-numbers). */
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import { errorFields } from '@proxpanel/contracts/defect';
import type { PromotionContext } from './context.ts';

const SKIPPED_NUMBERS = 100_000;
/** Events are sorted by the clocks of several servers. */
const NEWEST_FAILOVERS = 5;

/** Call it after the promotion is recorded, and before the gate opens. The caller may repeat the call. Never throws. */
export async function skipInvoiceNumbers(
  { rows, log }: PromotionContext,
  { promotion_id: id }: Promotion,
): Promise<void> {
  try {
    // Only the record says whether another server was main before, and a repeated call finds it too.
    const { events } = await rows.listEvents({ type: 'failover_completed', limit: NEWEST_FAILOVERS });
    const failover = events.find(({ details }) => details['promotion_id'] === id);
    if (failover === undefined) return;
    if (failover.details['was_sync'] === true || failover.details['has_all_wal'] === true) return;
    if ((await rows.readConfig())?.settings.skip_invoice_numbers === false) return;
    await rows.skipInvoiceNumbers(id, SKIPPED_NUMBERS);
  } catch (error) {
    // Writes matter more. An invoice whose number is taken gets a new one when it is added.
    log.warn(errorFields(error), 'skipping invoice numbers after the failover failed');
  }
}
