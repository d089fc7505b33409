/** The steps that all promotions share (docs/safety.md#promotion). The plan of each operation says which of them run. */
import { logIfDefect } from '@proxpanel/contracts/defect';
import { Fault, messageOf } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { isDisbandedByRow, markDisbanded } from '../peers/hear-of-disbanding.ts';
import { REDIS_WAIT_MS } from '../peers/follow-main-redis.ts';
import { waitAtMost } from '../ports/shared/wait-at-most.ts';
import { announceMain } from './announce-main.ts';
import type { PromotionContext } from './context.ts';
import { fenceMain } from './fence-main.ts';
import { startFirstCheckpoint } from './first-checkpoint.ts';
import { evaluateOwnPromotion } from './evaluate-promotion.ts';
import type { Membership } from '../ports/node-file.ts';
import { makeSlotsOfOthers } from '../replication/ensure-slots.ts';
import { copyMemberRows } from '../state/member-keys.ts';
import { hbaLinesFor, requireMembership } from '../state/membership.ts';
import { finishReplay } from '../replication/fix-replay.ts';
import type { RunStep, StepResult, StepTable } from '../operations/run-plan.ts';
import { promoteAndSave, requireReplay, requireStillMain } from './promote-database.ts';
import { recordPromotion } from './record-promotion.ts';
import { takeLeaseStep } from './take-lease-step.ts';
import { whatBlocksHere } from '../observing/what-blocks-here.ts';

/**
 * Checks again whether this server may be promoted: the facts may have changed since the panel's loop decided, or since the
 * admin clicked.
 */
const check: RunStep<PromotionContext> = async (context, { id, kind, without_arbiter: withoutArbiter }) => {
  // Finish the replay before main's writes are stopped. If the replay cannot end, this server cannot be promoted, and no
  // server would take writes.
  if (kind === 'emergency_promotion') await finishReplay(context);
  context.memory.checkedOn = { operationId: id, view: context.memory.arbiter.view };
  const evaluation = evaluateOwnPromotion(context, true);
  const { forecast } = evaluation;
  const blockers =
    kind === 'automatic_failover'
      ? whatBlocksHere(context, 'automatic', true)
      : // If the arbiter has fallen silent since the admin's request, refuse before main is shut.
        evaluation.blockers.filter(({ code }) => !withoutArbiter || code !== 'arbiter_away');
  const [blocker] = blockers;
  if (blocker !== undefined) throw new Fault('BLOCKED', blocker, { reasons: blockers });
  // The former main of a disbanded cluster comes back writable, and the next heartbeat may be half a minute away.
  if (kind === 'automatic_failover' && (await isDisbandedByRow(context, requireMembership(context.nodeFile.get())))) {
    await markDisbanded(context);
    throw new Fault('BLOCKED', say('The cluster was disbanded.'));
  }
  return { detail: forecast.report };
};

export const prepareCandidate: RunStep<PromotionContext> = async (context) => {
  const membership = requireMembership(context.nodeFile.get());
  if (context.database.view().state !== 'recovery') return { detail: say('Already out of recovery.'), skipped: true };
  await makeSlotsAndHbaForOthers(context);
  await context.replication.prepareCandidate(commitsAwaitRecord(membership));
  // If PostgreSQL crashes before its promotion is recorded, it comes up in recovery. It must follow nobody then: main may have
  // the same timeline number by now, and other rows (docs/safety.md#histories).
  await context.replication.clearStandbySource();
  return { detail: say('Slots are ready; readers were ended.') };
};

/**
 * Returns true if a new main must not acknowledge commits until its promotion is recorded. After pg_promote, PostgreSQL
 * takes writes at once. The panel writes to node.json a moment later that this server is main. If PostgreSQL is killed
 * between the two, the former main may become main again, and it lacks these writes. With `sync`, no acknowledged write may
 * be lost (docs/safety.md#promotion).
 */
export function commitsAwaitRecord({ settings }: Pick<Membership, 'settings'>): boolean {
  return settings.durability === 'sync';
}

/**
 * Makes slots and pg_hba lines for the other servers. Call it before the promotion: a slot that is made after the promotion
 * would lack the first WAL of the new main (docs/safety.md#slots). Does not change slots that other servers use.
 */
export async function makeSlotsAndHbaForOthers(context: PromotionContext): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  await makeSlotsOfOthers(context, membership);
  await context.replication.writeHbaBlock(hbaLinesFor(membership, context.own.databaseName));
}

const promoteDatabase: RunStep<PromotionContext> = async (context, { kind }) => {
  const view = await context.database.look();
  if (view.state === 'writable') return { detail: say('The database is out of recovery.'), skipped: true };
  await requireReplay(context);
  if (kind === 'resume_main') requireStillMain(context);
  const promotion = await promoteAndSave(context);
  await context.database.look();
  return {
    detail: say('Timeline {timeline} began at {fork_lsn}.', {
      timeline: promotion.timeline,
      fork_lsn: promotion.fork_lsn,
    }),
  };
};

const promoteRedis: RunStep<PromotionContext> = async (context) => {
  let result: StepResult = { detail: say('Redis is slow to answer. It is promoted in the background.'), skipped: true };
  const promoting = tryPromotingRedis(context).then((ended) => (result = ended));
  await waitAtMost(context.clock, REDIS_WAIT_MS, promoting);
  return result;
};

async function tryPromotingRedis(context: PromotionContext): Promise<StepResult> {
  try {
    await context.redis.stopFollowing();
    await copyMemberRows(context);
    await context.redis.ensureReplicationUsers();
    return { detail: say('Redis follows nobody and accepts writes.') };
  } catch (error) {
    logIfDefect(context.log, error, 'Redis could not be promoted');
    // Continue without Redis, so that the database takes writes at once. The panel's regular loop tries Redis again each
    // time it runs.
    context.memory.standingFaults.set(
      'redis_promote',
      say('Redis could not be promoted: {fault}', { fault: messageOf(error) }),
    );
    return { detail: say('Redis did not answer: {fault}', { fault: messageOf(error) }), skipped: true };
  }
}

export const promotionSteps: StepTable<PromotionContext> = {
  check,
  fence_main: fenceMain,
  take_lease: takeLeaseStep,
  prepare_candidate: prepareCandidate,
  promote_database: promoteDatabase,
  record_promotion: recordPromotion,
  checkpoint: startFirstCheckpoint,
  promote_redis: promoteRedis,
  announce: async (context) => ({ detail: await announceMain(context) }),
};
