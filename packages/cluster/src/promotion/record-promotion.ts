/**
 * Records this server's promotion in the database: the new main's first write (docs/safety.md#promotion). Every way to become main
 * uses these functions. One transaction writes the promotion, the term, the cluster's config, the node rows and the events
 * (docs/safety.md#promotions, docs/failover.md).
 */
import { isDeepStrictEqual } from 'node:util';
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { completePromotionList, ownPromotions, haveSamePromotions, idsOf } from '../observing/promotions.ts';
import { StepObsolete, type RunStep } from '../operations/run-plan.ts';
import { inDurabilityTurn } from '../replication/durability-turn.ts';
import { setFirstStandbys } from '../replication/first-standbys.ts';
import { changeMembership } from '../state/change-membership.ts';
import { withSettings } from '../state/member-list.ts';
import { configuredRole, otherPeers, requireMembership, slotNameOf } from '../state/membership.ts';
import { flushJournal } from '../state/record-event.ts';
import { withPromotions } from '../state/saved-facts.ts';
import { withoutUnfinishedScript } from '../state/script-progress.ts';
import { withFailover } from '../state/who-may-write.ts';
import type { PromotionContext } from './context.ts';
import { promoteAndSave, requireMainsDatabase, requireTurn } from './promote-database.ts';
import { eventsOf, type PromotionCause } from './promotion-events.ts';
import { skipInvoiceNumbers } from './skip-invoice-numbers.ts';

/** The step of a plan in which this server's promotion is recorded. */
export const recordPromotion: RunStep<PromotionContext> = async (context, operation) => {
  const membership = requireMembership(context.nodeFile.get());
  const kept = membership.promotions.at(-1);
  const { timeline, state, sentence, refused } = await context.database.look();
  if (state === 'recovery')
    throw new StepObsolete(say('The database was shut again before its promotion was recorded.'));
  if (state !== 'writable') {
    requireTurn(context, membership);
    if (refused) requireMainsDatabase(context);
    // Do not call pg_promote here. PostgreSQL may come up read-only, and an admin may have chosen another main meanwhile. Then
    // this server first has to ask the others (docs/safety.md#fail-safe).
    throw new Fault('DATABASE_DOWN', sentence);
  }
  const isKept =
    configuredRole(membership) === 'main' && kept?.node_id === membership.node_id && kept.timeline === timeline;
  // If node.json lacks the promotion, the panel ended after pg_promote and before it wrote node.json. Then read the timeline
  // and the fork from the database.
  const promotion = isKept ? kept : await promoteAndSave(context);
  await completePromotion(context, promotion, operation);
  return { detail: say('Term {term} is recorded.', { term: promotion.term }) };
};

/**
 * Writes all that must be in place before the first write of a client (docs/safety.md#promotions,
 * docs/safety.md#being-main). Then opens the gate (the panel's own stop for writes), so that the panel takes writes. The
 * caller may repeat the call.
 */
export async function completePromotion(
  context: PromotionContext,
  promotion: Promotion,
  cause: PromotionCause,
): Promise<void> {
  // Clients may write to PostgreSQL already, and the arbiter may not answer for minutes. Until this row has arrived, a secondary
  // that restarts cannot know that the new timeline is main's.
  await writePromotion(context, promotion, cause);
  // Equivalent mutant (ConditionalExpression 1): A switchover records no failover. This only spares its pause a query.
  if (cause.kind !== 'switchover') await skipInvoiceNumbers(context, promotion);
  await inDurabilityTurn(context, () => setFirstStandbys(context, cause.actor === 'system'));
  // Remove the address of the former main from PostgreSQL's settings. Otherwise this main would follow that server after a
  // crash (docs/safety.md#fail-safe).
  await context.replication.clearStandbySource();
  await takeOverSettings(context);
  await rememberFailover(context, promotion, cause);
  if (otherPeers(requireMembership(context.nodeFile.get())).length > 0) {
    // PostgreSQL deletes standby.signal at each promotion, so the promotion has written it again. Make sure that it is there:
    // somebody else may have promoted this PostgreSQL (docs/safety.md#fail-safe).
    await context.replication.writeStandbySignal();
    context.memory.standbySignal = true;
  }
  context.roles.openGate('promotion');
  await saveWholeList(context);
  await context.nodeFile.update(withoutUnfinishedScript);
}

/**
 * Writes the complete list of promotions to node.json. The other servers compare their own lists with it. Main needs it even
 * while its database is down.
 */
async function saveWholeList(context: PromotionContext): Promise<void> {
  if (!(await completePromotionList(context))) return;
  const promotions = ownPromotions(context);
  await changeMembership(context, (now) =>
    haveSamePromotions(now.promotions, promotions) ? now : withPromotions(now, promotions),
  );
}

/**
 * Takes the cluster's settings from the database. A secondary gets them with main's replies to its heartbeats. If main was lost
 * before the next heartbeat, only the database has the last change, for example from `async` to `sync`.
 */
async function takeOverSettings(context: PromotionContext): Promise<void> {
  const config = await context.rows.readConfig();
  await changeMembership(context, (now) =>
    config?.cluster_id !== now.cluster_id || isDeepStrictEqual(config.settings, now.settings)
      ? now
      : withSettings(now, config.settings),
  );
}

/** Writes the promotion to the database. Does nothing if it is there already. */
async function writePromotion(context: PromotionContext, promotion: Promotion, cause: PromotionCause): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  await context.rows.transaction(async (rows) => {
    const known = new Set(idsOf(await rows.listPromotions()));
    if (known.has(promotion.promotion_id)) return;
    const wasMain = (await rows.readConfig())?.node_id === membership.node_id;
    // Also write the missing rows of earlier promotions: a fence may have made the database read-only before the panel wrote
    // them. All copies of this server's data contain the timelines of these promotions. Another server may know the
    // promotions from its node.json. Without the rows it would conclude that this data belongs to another cluster
    // (docs/safety.md#following-main).
    for (const each of [...membership.promotions, promotion]) {
      if (known.has(each.promotion_id)) continue;
      // node.json has the new promotion too. Nobody can write now, so ask the database only once for each row.
      known.add(each.promotion_id);
      await rows.insertPromotion(each);
    }
    await rows.patchConfig({ role: 'main', node_id: membership.node_id, term: promotion.term });
    for (const node of await rows.listNodes()) {
      if (node.removed_at !== null) continue;
      const isMain = node.id === membership.node_id;
      await rows.patchNode(node.id, {
        role: isMain ? 'main' : 'secondary',
        slot_name: isMain ? null : slotNameOf(node.id),
        // The new main has not received a heartbeat from the other servers yet.
        status: isMain ? 'online' : 'offline',
      });
    }
    await rows.appendEvents(eventsOf(context, membership, promotion, cause, wasMain));
  });
  await flushJournal(context);
}

async function rememberFailover(context: PromotionContext, promotion: Promotion, cause: PromotionCause): Promise<void> {
  if (cause.kind !== 'automatic_failover') return;
  await changeMembership(context, (now) => withFailover(now, promotion));
}
