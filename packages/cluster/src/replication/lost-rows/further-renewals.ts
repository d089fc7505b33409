/** Both servers have renewed a subscriber. If each renewal was paid, the later version gets the other's too (docs/safety.md#conflicts). */
import type { RowConflict } from '@proxpanel/contracts/cluster/lost-rows';
import { countRenewals } from '@proxpanel/contracts/panel/renewed-expiry';
import type { Adding } from '../../ports/lost-row-ports.ts';
import { expiryMs, type Versions } from './plan-merge.ts';

type Offers = Pick<RowConflict, 'renews' | 'renews_to' | 'renewals' | 'renews_all_to'>;

/** @param areApart no renewal is on both servers, where it would count twice. */
export async function offerRenewals(
  adding: Adding,
  { earlier, old, main }: Versions,
  renews: 'old' | 'main',
  areApart: boolean,
): Promise<Offers> {
  const [later, other] = renews === 'old' ? [old, main] : [main, old];
  const service = later['service_id'];
  const once = service == null ? null : await adding.renewedExpiry(service, expiryMs(later));
  if (service == null || once === null) return {};
  const offers = { renews, renews_to: once };
  if (!areApart || other['service_id'] !== service) return offers;
  const renewals = await countRenewals((atMs) => adding.renewedExpiry(service, atMs, atMs), {
    fromMs: expiryMs({ ...old, ...earlier }),
    toMs: expiryMs(other),
    madeAtMs: Date.parse(other['updated_at'] ?? ''),
  });
  let all: string | null = once;
  for (let count = 1; count < renewals && all !== null; count += 1)
    all = await adding.renewedExpiry(service, Date.parse(all));
  return renewals < 2 || all === null ? offers : { ...offers, renewals, renews_all_to: all };
}
