/** Both servers have renewed a subscriber. If each renewal was paid, the later version gets the other's too (docs/safety.md#conflicts). */
import type { RowConflict, RowValues } from '@proxpanel/contracts/cluster/lost-rows';
import type { Adding } from '../../ports/lost-row-ports.ts';
import { expiryMs, type Versions } from './plan-merge.ts';

/** Each costs two statements. */
const MAX_RENEWALS = 100;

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
  const renewals = await countRenewals(adding, service, { ...old, ...earlier }, other);
  let all: string | null = once;
  for (let count = 1; count < renewals && all !== null; count += 1)
    all = await adding.renewedExpiry(service, Date.parse(all));
  return renewals < 2 || all === null ? offers : { ...offers, renewals, renews_all_to: all };
}

/** Counts periods rather than edits, because one edit may add several, or correct a date. Rounds to the nearest. 0: there are too many. */
async function countRenewals(adding: Adding, service: string, before: RowValues, version: RowValues): Promise<number> {
  // The renewal of a subscriber who has expired begins when it is made.
  let atMs = Math.max(expiryMs(before) || 0, Date.parse(version['updated_at'] ?? '') || 0);
  for (let count = 0; count <= MAX_RENEWALS; count += 1) {
    const next = await adding.renewedExpiry(service, atMs, atMs);
    if (next === null) break;
    if (expiryMs(version) < (atMs + Date.parse(next)) / 2) return count;
    atMs = Date.parse(next);
  }
  return 0;
}
