/**
 * The lists of promotions, this server's own and main's. A member compares the two to decide whether it may follow main
 * (docs/safety.md#promotions).
 */
import type { Promotion, TimelineFork } from '@proxpanel/contracts/cluster/role-change';
import { Fault } from '@proxpanel/contracts/fault';
import type { PromotionRecord } from '@proxpanel/failover/replication/promotion-history';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import type { ObservingContext, MainsPromotions } from './context.ts';
import type { BootMs } from '../ports/clocks.ts';
import type { Membership } from '../ports/node-file.ts';

/**
 * Returns all known promotions, oldest first. The first write of a new main is the row of its promotion. Another server gets
 * this row only by copying the data of that main, or of a later main. So the rows show from which mains a server's data
 * come. This server's own promotion is in node.json even before its row is written.
 */
export function ownPromotions(context: ObservingContext): Promotion[] {
  const { membership } = context.nodeFile.get();
  const byId = new Map(
    [...(context.memory.promotionRows ?? []), ...(membership?.promotions ?? [])].map((each) => [
      each.promotion_id,
      each,
    ]),
  );
  return [...byId.values()].sort((left, right) => left.timeline - right.timeline || left.at.localeCompare(right.at));
}

/** Returns the earlier timelines of this server's database, each with the LSN at which the database left it. */
export function ownForks({ memory }: Pick<ObservingContext, 'memory'>): TimelineFork[] {
  return [...(memory.timelineHistory?.forks ?? [])];
}

/**
 * Returns whether the list of promotions is complete. This server must have read the rows from the database at least once.
 * After a promotion of this server, the rows must also contain that promotion. If they do not, this server read them too
 * early, and earlier promotions may be missing too.
 */
export function isPromotionListComplete(context: ObservingContext): boolean {
  const { memory, nodeFile, database } = context;
  const { state, timeline } = database.view();
  // After a restart, main's PostgreSQL is read-only until the panel promotes it again (docs/safety.md#fail-safe). That
  // promotion is not in the list yet, so the list is not complete.
  if (memory.promotionRows === null || state !== 'writable') return false;
  if (timeline !== null && (memory.timelineHistory?.timeline !== timeline || hasUnrecordedPromotion(context)))
    return false;
  const { membership } = nodeFile.get();
  const last = membership?.promotions.at(-1);
  if (last === undefined || last.node_id !== membership?.node_id || membership.main_node_id !== last.node_id)
    return true;
  return memory.promotionRows.some((row) => row.promotion_id === last.promotion_id);
}

/**
 * Returns whether PostgreSQL is on a timeline whose promotion is not recorded. This happens, for example, if the panel
 * stopped after the promotion and before it wrote the promotion to node.json. If the cluster has had no promotion yet, this
 * function compares with main's first timeline.
 */
export function hasUnrecordedPromotion(context: ObservingContext): boolean {
  const { state, timeline } = context.database.view();
  const known = ownPromotions(context).at(-1)?.timeline ?? context.nodeFile.get().membership?.proved_line?.timeline;
  return state === 'writable' && timeline !== null && known !== undefined && timeline > known;
}

/**
 * Reads the rows again if the list of promotions is not complete, because this server must send only a complete list to the
 * others. Returns false if the list is still not complete.
 */
export async function completePromotionList(context: ObservingContext): Promise<boolean> {
  if (!isPromotionListComplete(context)) await readPromotionRows(context);
  return isPromotionListComplete(context);
}

/**
 * Reads the promotions from the database. A standby has the rows that it has replayed so far. Returns false when the rows
 * could not be read; the rows of the last successful read then stay valid.
 */
export async function readPromotionRows(context: ObservingContext): Promise<boolean> {
  const { state } = context.database.view();
  // Forget the timeline history while the database is not writable. The database may be replaced by a clone, or be promoted
  // again. Then the same timeline number can begin at another LSN.
  if (state !== 'writable') context.memory.timelineHistory = null;
  if (state !== 'writable' && state !== 'recovery') return false;
  try {
    // Until its clone, a new member still has the rows of its last cluster.
    const awaitsCopy = context.nodeFile.get().membership?.awaits_copy === true;
    context.memory.promotionRows = awaitsCopy ? [] : await context.rows.listPromotions();
    if (state === 'writable') await readForks(context);
    return true;
  } catch (error) {
    // Usually the database went down after its state was read.
    if (!(error instanceof Fault)) throw error;
    context.log.info({ code: error.code, reason: error.message }, 'the promotions could not be read');
    return false;
  }
}

/**
 * Reads the timeline history from PostgreSQL at each call. The number of the timeline does not show whether the history has
 * changed: two histories can have the same number.
 */
async function readForks({ memory, nodeFile, replication }: ObservingContext): Promise<void> {
  if (nodeFile.get().membership !== null) memory.timelineHistory = await replication.timelineHistory();
}

/**
 * Keeps main's list of promotions in memory.
 *
 * @param said the list that main itself sent about its own term. Never pass the list of a candidate: it has taken the term,
 * but is not main yet.
 */
export function rememberMainsPromotions(context: Pick<ObservingContext, 'memory'>, said: MainsPromotions): void {
  // A main that was replaced may still send its list. This old list must not replace the list of the new main.
  if (said.term >= (context.memory.mainsPromotions?.term ?? 0)) context.memory.mainsPromotions = said;
}

/** Returns the promotions of the main that node.json names. null: this main has not sent its list in this term yet. */
export function mainsPromotionsOf(
  context: Pick<ObservingContext, 'memory'>,
  membership: Membership,
): readonly Promotion[] | null {
  const said = context.memory.mainsPromotions;
  if (said?.nodeId !== membership.main_node_id || said.term !== membership.term) return null;
  return said.promotions;
}

/**
 * Returns main's list of promotions, but only if this server asked for it at or after `sinceMs` (boot clock). Main may have
 * been promoted again within its term, and an older list would lack that promotion.
 */
export function mainsPromotionsSince(
  context: Pick<ObservingContext, 'memory'>,
  membership: Membership,
  sinceMs: BootMs,
): readonly Promotion[] | null {
  const { askedMs = null } = context.memory.mainsPromotions ?? {};
  return askedMs === null || askedMs < sinceMs ? null : mainsPromotionsOf(context, membership);
}

export function promotionRecords(promotions: readonly Promotion[]): PromotionRecord[] {
  return promotions.map((promotion) => ({
    promotionId: promotion.promotion_id,
    timeline: promotion.timeline,
    forkLsn: parseLsn(promotion.fork_lsn),
  }));
}

export function idsOf(promotions: readonly Promotion[]): string[] {
  return promotions.map((promotion) => promotion.promotion_id);
}

export function haveSamePromotions(left: readonly Promotion[], right: readonly Promotion[]): boolean {
  const known = new Set(idsOf(left));
  return known.size === new Set(idsOf(right)).size && right.every((each) => known.has(each.promotion_id));
}

/**
 * Returns the promotion at which the two servers diverged. This is the promotion with the lowest fork LSN among those that
 * only one of the two servers has. null: both have the same promotions.
 */
export function divergingPromotion(own: readonly Promotion[], mains: readonly Promotion[]): Promotion | null {
  const inBoth = new Set(idsOf(own).filter((id) => idsOf(mains).includes(id)));
  const apart = [...own, ...mains].filter((each) => !inBoth.has(each.promotion_id));
  return apart.reduce<Promotion | null>(
    (lowest, each) => (lowest === null || parseLsn(each.fork_lsn) < parseLsn(lowest.fork_lsn) ? each : lowest),
    null,
  );
}
