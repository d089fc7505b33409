/**
 * Promotes this server's database and writes the promotion to node.json (docs/safety.md#promotion). Every way to become main uses
 * these functions. `record-promotion.ts` then records the promotion in the database.
 */
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import { Fault, sentenceOf } from '@proxpanel/contracts/fault';
import { writeDeadlineMs } from '@proxpanel/failover/decision/lease';
import { say } from '@proxpanel/contracts/messages/say';
import { observeForDecision, policyOf } from '../observing/observe-for-decision.ts';
import { ownPromotions } from '../observing/promotions.ts';
import { cancelPromotion } from '../peers/fence-database.ts';
import { StepObsolete, waitBeforeRetry } from '../operations/run-plan.ts';
import { finishReplay } from '../replication/fix-replay.ts';
import { withFormerMain, withoutFormerMain } from '../state/absences.ts';
import { changeMembership, isArbiterOverridden, withOwnPromotion } from '../state/change-membership.ts';
import { configuredRole, otherPeers, requireMembership } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';
import { withPromotions } from '../state/saved-facts.ts';
import type { Membership } from '../ports/node-file.ts';
import type { PromotionContext } from './context.ts';

/** After this time the panel looks at its lease again, and repeats its order. The promotion itself may take longer. */
const PROMOTE_LIMIT_SECONDS = 10;
const PROMOTE_PAUSE_MS = 1_000;

/** The new timeline of a promotion, and the LSN at which it begins. */
interface Fork {
  readonly timeline: number;
  readonly forkLsn: string;
}

/**
 * Runs pg_promote. Writes the promotion with a new id to node.json before the database accepts any other write of the panel.
 * The caller may repeat the call.
 *
 * @throws StepObsolete if this server has learned of another main during pg_promote.
 */
export async function promoteAndSave(context: PromotionContext): Promise<Promotion> {
  const claimed = requireMembership(context.nodeFile.get());
  shutGateOfMain(context, claimed);
  const fork = await promoteUntilDone(context, claimed);
  return saveNewPromotion(context, fork, claimed);
}

/**
 * If only main's PostgreSQL has restarted, the gate is still open. The panel would then take writes as soon as it sees the end of
 * recovery, while standby.signal is missing and node.json lacks the promotion (docs/safety.md#promotion). A secondary refuses
 * writes anyway. The code is the same as after a restart of the panel, so the panel's loop opens the gate if the promotion fails.
 */
function shutGateOfMain({ roles }: PromotionContext, membership: Membership): void {
  if (configuredRole(membership) !== 'main' || roles.view().gateShutBy !== null) return;
  roles.shutGate('asking', say('Writes stay shut until it is certain that this server is still main.'));
}

/**
 * pg_promote may take minutes. If another server became main during that time, the other server stays main, and the panel makes
 * this database read-only again. Without an arbiter, an admin may have promoted the other server in the same term.
 */
function requireNoNewerMain(context: PromotionContext, claimed: Membership): void {
  const membership = requireMembership(context.nodeFile.get());
  if (!hasNewerMain(membership, claimed)) return;
  context.roles.shutGate('promotion');
  throw metNewerMain();
}

/** @param claimed the membership when this server began its promotion. */
export function hasNewerMain(now: Membership, claimed: Membership): boolean {
  // A main that gets its lease back during its promotion has a higher term, and is still main.
  return now.main_node_id !== now.node_id && (now.term > claimed.term || now.main_term >= claimed.term);
}

function metNewerMain(): StepObsolete {
  return new StepObsolete(say('A newer main was met while the database was being promoted.'));
}

/**
 * A main that promotes itself again calls this directly before pg_promote. Since it asked whether it is still main, an admin may
 * have chosen another server.
 *
 * @throws StepObsolete if this server is not main any more, or if its writes were shut.
 */
export function requireStillMain({ nodeFile }: PromotionContext): void {
  const membership = requireMembership(nodeFile.get());
  if (configuredRole(membership) !== 'main' || membership.fence !== null) throw metNewerMain();
}

/**
 * Creates a promotion with a new id from the result of pg_promote, and makes this server main in node.json. The gate (the
 * panel's own stop for writes) stays shut until the promotion is recorded in the database.
 *
 * @param claimed the membership when this server began its promotion.
 * @throws StepObsolete if another server has become main since then.
 */
export async function saveNewPromotion(
  context: PromotionContext,
  { timeline, forkLsn }: Fork,
  claimed: Membership,
): Promise<Promotion> {
  context.roles.shutGate('promotion');
  // The history in memory was read before the promotion. Delete it, so that this server does not send it to the others as
  // the history of its new timeline.
  context.memory.timelineHistory = null;
  const promotion = newPromotion(context, timeline, forkLsn);
  const others = ownPromotions(context);
  const ownEnd = { lsn: forkLsn, boot: { boot_id: context.clock.bootId(), boot_ms: bootMs(context) } };
  const withReplaced = (now: Membership): Membership =>
    context.arbiter.configured ? withoutFormerMain(now) : withFormerMain(now, context.memory.handover.departingStartId);
  // The disk may be slow, and this server may meet a newer main meanwhile. So the check is a part of the write.
  const { before, after } = await changeMembership(context, (now) =>
    hasNewerMain(now, claimed) ? now : withOwnPromotion(withReplaced(now), promotion, others, ownEnd),
  );
  if (before === after) throw metNewerMain();
  return promotion;
}

function newPromotion(context: PromotionContext, timeline: number, forkLsn: string): Promotion {
  const membership = requireMembership(context.nodeFile.get());
  const { handover, divergence } = membership;
  // In going back, main's list of rows has the operation's id too. So this promotion tells both servers that the list counts.
  const goesBack = divergence !== null && handover?.side === 'candidate' && handover.state === 'granted';
  return {
    promotion_id: goesBack ? handover.operation_id : context.random.uuid(),
    term: membership.term,
    timeline,
    fork_lsn: forkLsn,
    node_id: membership.node_id,
    at: new Date(context.clock.nowMs()).toISOString(),
  };
}

/**
 * Adds a promotion that is missing in node.json: main's database is on a timeline that no recorded promotion explains. Does
 * not promote the database, and does not remove a fence (the entry in node.json that keeps a database read-only). If the
 * database has gone into recovery since the caller's check, the query fails.
 *
 * @returns undefined if nothing was missing.
 * @throws Fault of the database.
 */
export async function saveMissingPromotion(context: PromotionContext): Promise<Promotion | undefined> {
  const { term } = requireMembership(context.nodeFile.get());
  const { timeline, forks } = await context.replication.timelineHistory();
  const forkLsn = forks?.at(-1)?.left_at_lsn;
  if (forkLsn === undefined) return undefined;
  const promotion = newPromotion(context, timeline, forkLsn);
  const others = ownPromotions(context);
  const { before, after } = await changeMembership(context, (now) => {
    const isMainAsBefore = configuredRole(now) === 'main' && now.term === term && now.fence === null;
    const isMissing = others.every((each) => each.timeline < timeline);
    return isMainAsBefore && isMissing ? withPromotions(now, [...others, promotion]) : now;
  });
  return before === after ? undefined : promotion;
}

/**
 * Waits until pg_promote has ended, without a time limit. PostgreSQL cannot cancel a promotion. If the panel stopped
 * waiting, the database could accept writes later while no server knows it as main.
 *
 * @throws StepObsolete if PostgreSQL is still read-only and this server has no leave to write any more. Its guard may have
 * started PostgreSQL again, and that ends a promotion. Also if another server has become main since this one `claimed` its term.
 */
async function promoteUntilDone(context: PromotionContext, claimed: Membership): Promise<Fork> {
  for (;;) {
    if (context.database.view().state !== 'writable') {
      try {
        requireTurn(context, claimed);
        requireMainsDatabase(context);
      } catch (error) {
        await cancelPromotion(context);
        throw error;
      }
    }
    const fork = await unlessNewerMain(context, claimed, (signal) => promoteOnce(context, signal));
    if (fork !== null) return fork;
  }
}

/**
 * Runs pg_promote once. If this throws, the promotion may still end, so the caller must cancel it.
 *
 * @throws StepObsolete as soon as another server has become main since this one `claimed` its term.
 * @throws Fault DATABASE_DOWN after `limitSeconds`.
 */
export async function promoteWithin(
  context: PromotionContext,
  claimed: Membership,
  limitSeconds: number,
): Promise<Fork> {
  const fork = await unlessNewerMain(context, claimed, (signal) => context.replication.promote(limitSeconds, signal));
  if (fork === null) throw metNewerMain();
  return fork;
}

/**
 * Ends the waits of `work` as soon as node.json names a newer main, and returns null then. An error of `work` is ignored
 * then, because the promotion is given up anyway. The newer main believes that this server takes no writes. So the promotion must
 * end at once (docs/safety.md#promotion).
 */
async function unlessNewerMain(
  { nodeFile, ending }: PromotionContext,
  claimed: Membership,
  work: (signal: AbortSignal) => Promise<Fork | null>,
): Promise<Fork | null> {
  const met = new AbortController();
  const stopWatching = nodeFile.onChange((file) => {
    if (hasNewerMain(requireMembership(file), claimed)) met.abort();
  });
  try {
    return await work(AbortSignal.any([ending, met.signal]));
  } catch (error) {
    if (!met.signal.aborted) throw error;
    return null;
  } finally {
    stopWatching();
  }
}

/** Returns null if the promotion has not ended in time, or if the connection was lost. */
async function promoteOnce(context: PromotionContext, signal: AbortSignal): Promise<Fork | null> {
  try {
    return await context.replication.promote(PROMOTE_LIMIT_SECONDS, signal);
  } catch (error) {
    if (!(error instanceof Fault) || error.code !== 'DATABASE_DOWN') throw error;
    context.log.warn(
      { reason: error.message },
      'pg_promote timed out or lost its connection; waiting for the promotion',
    );
    await context.database.look();
    // The caller cancels the promotion: this PostgreSQL may only be slow.
    if (isMainsDatabaseAway(context)) return null;
    await requireReplay(context, signal);
    await waitBeforeRetry({ clock: context.clock, ending: signal }, PROMOTE_PAUSE_MS);
    return null;
  }
}

/** @throws StepObsolete if another server has become main since this one `claimed` its term, or if this server's lease has ended. */
export function requireTurn(context: PromotionContext, claimed: Membership): void {
  requireNoNewerMain(context, claimed);
  requireLeaveToWrite(context);
}

/**
 * Main's leave to promote itself again ends with its PostgreSQL. And while this operation runs, nothing starts PostgreSQL or hands over.
 *
 * @throws StepObsolete if this server is main and its PostgreSQL is away.
 */
export function requireMainsDatabase(context: PromotionContext): void {
  if (isMainsDatabaseAway(context)) throw new StepObsolete(context.database.view());
}

function isMainsDatabaseAway({ nodeFile, database }: PromotionContext): boolean {
  const { state } = database.view();
  return (state === 'down' || state === 'starting') && configuredRole(nodeFile.get().membership) === 'main';
}

function requireLeaveToWrite(context: PromotionContext): void {
  const membership = requireMembership(context.nodeFile.get());
  if (!context.arbiter.configured || isArbiterOverridden(membership) || otherPeers(membership).length === 0) return;
  const deadlineMs = writeDeadlineMs(observeForDecision(context, membership), policyOf(context, membership)) ?? 0;
  if (deadlineMs > bootMs(context)) return;
  throw new StepObsolete(say('The lease does not last long enough any more.'));
}

/** Ends the operation if the replay cannot end. Otherwise the panel would repeat this step for ever. */
export async function requireReplay(context: PromotionContext, signal = context.ending): Promise<void> {
  try {
    await finishReplay(context, signal);
  } catch (error) {
    if (error instanceof Fault && error.code === 'BLOCKED') throw new StepObsolete(sentenceOf(error));
    throw error;
  }
}
