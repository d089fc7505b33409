/**
 * Learns what was really lost in a failover. The forecast only says what the new main had heard of. The old main knows more:
 * when it comes back, it compares the end of its own WAL with the point at which the new main was promoted
 * (docs/failover.md#the-old-main-returns).
 */
import type { Checklist, Takeover } from '@proxpanel/contracts/cluster/checklist';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { countMissingRows, totalOf } from '@proxpanel/contracts/cluster/missing-rows';
import { countByTable, countChanges, countRenewals, readOutcomes } from '../replication/lost-rows/read-added-rows.ts';
import type { ChecklistContext } from './context.ts';

/**
 * Returns how many bytes the old main held that this main lacks. null: the two were not compared yet. A repaired old main
 * proves nothing, because its own data are gone.
 *
 * @throws Fault of the database.
 */
export async function readProvedLoss(context: ChecklistContext, { takeover }: Checklist): Promise<number | null> {
  const { from_node_id: node, writing_at: from, proved_lost_bytes: known = null } = takeover;
  if (known !== null || node === null) return known;
  const heardMs = context.memory.probes.get(node)?.lastGoodAtMs ?? 0;
  if (heardMs < Date.parse(from)) return null;
  const query = { node, from, limit: 50 };
  const lists = await Promise.all([
    context.rows.listEvents({ ...query, type: 'rejoin_completed' }),
    context.rows.listEvents({ ...query, type: 'node_diverged' }),
  ]);
  // Later, the old main may be repaired, and may diverge from a later main. So only the first comparison counts.
  const [first] = lists
    .flatMap(({ events }) => events)
    .toSorted((one, other) => Date.parse(one.at) - Date.parse(other.at));
  return first === undefined ? null : provedBy(first);
}

/** Returns the list of the old main's own rows, if it has made one since this failover. */
export function findOldMainsRows(
  { lostRowFiles }: Pick<ChecklistContext, 'lostRowFiles'>,
  takeover: Pick<Takeover, 'from_node_id' | 'writing_at'>,
): LostRowList | undefined {
  const since = Date.parse(takeover.writing_at);
  return lostRowFiles
    .list()
    .find(({ node_id: nodeId, made_at: at }) => nodeId === takeover.from_node_id && Date.parse(at) >= since);
}

/** Returns whether the old main's complete list of rows has arrived since main last checked this open checklist. */
export function hasUncountedRows(
  context: Pick<ChecklistContext, 'lostRowFiles'>,
  { takeover, closed_at: closedAt }: Checklist,
): boolean {
  if (closedAt !== null || takeover.missing_rows !== undefined) return false;
  return findOldMainsRows(context, takeover)?.gaps.length === 0;
}

/**
 * Returns the rows of this list that main lacks, and how many of them are not given up.
 *
 * @throws Fault of the database or the disk.
 */
export async function readMissingRows(
  context: ChecklistContext,
  rows: LostRowList | undefined,
): Promise<{
  readonly missing: Pick<Takeover, 'missing_rows' | 'missing_changes' | 'missing_renewals'>;
  readonly openCount: number;
}> {
  if (rows === undefined || totalOf(countMissingRows(rows)) === 0)
    return { missing: { missing_rows: {} }, openCount: 0 };
  const { open, givenUp } = await readOutcomes(context, rows);
  const all = [...open, ...givenUp];
  return {
    missing: {
      missing_rows: countByTable(all),
      missing_changes: countChanges(all),
      missing_renewals: countRenewals(all),
    },
    openCount: open.length,
  };
}

function provedBy({ type, details }: ClusterEvent): number | null {
  const { bytes_past_fork: bytes, is_compared: isCompared } = details;
  const isProof = type === 'node_diverged' || (type === 'rejoin_completed' && isCompared === true);
  return isProof && typeof bytes === 'number' ? bytes : null;
}
