/** Applies one action to many subscribers: all or none (docs/mass-changes.md#bulk-actions). */
import type { User } from '@proxpanel/contracts/accounts/auth';
import { Fault } from '@proxpanel/contracts/fault';
import {
  MAX_BULK_IDS,
  TOO_MANY_FOR_BULK,
  type BulkActionBody,
  type BulkActionReply,
  type BulkCounts,
  type BulkExample,
} from '@proxpanel/contracts/panel/bulk-actions';
import type { SubscriberFilters } from '@proxpanel/contracts/panel/subscribers';
import type { AwaitCopy } from '../import-ports.ts';
import type { MassChangeStore } from '../mass-change-ports.ts';
import { ownerOf, requireMayChooseReseller } from '../ownership.ts';
import { createBatches, type Pacing } from './batches.ts';

const MAX_EXAMPLES = 10;
const OUTCOMES = ['changed', 'unchanged', 'never_expires', 'without_service'] as const;

export interface BulkDeps {
  readonly massChanges: MassChangeStore;
  readonly awaitCopy: AwaitCopy;
}

/** Fault: INVALID_REQUEST if more match than a bulk action takes. */
export async function findIdsForBulk(deps: BulkDeps, user: User, filters: SubscriberFilters): Promise<number[]> {
  const ids = await deps.massChanges.findIds(filters, ownerOf(user), MAX_BULK_IDS + 1);
  if (ids.length > MAX_BULK_IDS) throw new Fault('INVALID_REQUEST', TOO_MANY_FOR_BULK);
  return ids;
}

/** Faults: ADMIN_ONLY, and those of `MassChangeStore`. */
export async function runBulkAction(
  { massChanges, awaitCopy }: BulkDeps,
  user: User,
  body: BulkActionBody,
  onProgress: Pacing['onProgress'],
): Promise<BulkActionReply> {
  if (body.action === 'set_reseller') requireMayChooseReseller(user);
  const isPreview = body.preview === true;
  const ids = [...new Set(body.ids)].sort((left, right) => left - right);
  const batches = createBatches({ awaitCopy, isPreview, onProgress }, ids.length);
  return massChanges.inBulk(body, { actor: user.username, owner: ownerOf(user), isPreview }, async (transaction) => {
    const counts: BulkCounts = { changed: 0, unchanged: 0, never_expires: 0, without_service: 0, missing: ids.length };
    const examples: BulkExample[] = [];
    for await (const batch of batches(ids, body.action === 'delete' && !isPreview ? 'delete' : 'update')) {
      const counted = await transaction.apply(batch);
      for (const outcome of OUTCOMES) {
        counts[outcome] += counted[outcome] ?? 0;
        counts.missing -= counted[outcome] ?? 0;
      }
      if (isPreview && examples.length < Math.min(counts.changed, MAX_EXAMPLES))
        examples.push(...(await transaction.findExamples(batch, MAX_EXAMPLES - examples.length)));
    }
    if (isPreview) return { counts, examples };
    if (counts.changed > 0) await transaction.audit(counts.changed);
    return { counts };
  });
}
