/**
 * The candidate's operation in a switchover. The candidate receives all WAL, asks main for the grant (its
 * permission to be promoted), and promotes itself while the grant is valid (docs/safety.md#grant).
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { formatLsn, parseLsn } from '@proxpanel/failover/replication/lsn';
import type { ReplayFacts } from '@proxpanel/failover/decision/observation';
import { GRANT_VALID_MS, PLANS } from '@proxpanel/failover/operations/plans';
import { whyReplayStopped } from '@proxpanel/failover/replication/replay';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault, isReplyLost, messageOf } from '@proxpanel/contracts/fault';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import type { SwitchoverContext } from './context.ts';
import {
  askedAgain,
  beginHandover,
  changeHandover,
  discardedAndFenced,
  remainingGrantMs,
  bootInstantAfter,
  requireHandover,
} from '../state/handover.ts';
import { mainPeer, requireMembership, targetOf } from '../state/membership.ts';
import { observeReplication } from '../observing/observe-replication.ts';
import { markTookWrites } from '../observing/own-standing.ts';
import type { WalPositions } from '../ports/postgres-ports.ts';
import { prepareForPromotion, giveUpCandidacy } from './prepare-for-promotion.ts';
import { promotionSteps } from '../promotion/promotion-steps.ts';
import type { PlanRun, RunStep } from '../operations/run-plan.ts';
import { cancelPromotion, enforceFence, fenceWithoutRecord } from '../peers/fence-database.ts';
import { promoteWithin, requireTurn, saveNewPromotion } from '../promotion/promote-database.ts';

const REPLAY_POLL_MS = 10;
const GRANT_TIMEOUT_MS = 1_500;
/** If the candidate's deadline is nearer than this, the candidate sets a new deadline before it asks main. */
const ASK_ANEW_MS = 8_000;

/** What main told the candidate after main's writes had ended. */
export interface MainsWalEnd {
  /** Where main's WAL ends. Null if main's database is dead: the candidate then uses the WAL that it has received. */
  readonly lastLsn: string | null;
  readonly lastIsCheckpoint: boolean;
}

export function candidateRun(takeOver: MainsWalEnd): PlanRun<SwitchoverContext> {
  return {
    plan: PLANS.switchover_candidate,
    steps: {
      ...promotionSteps,
      prepare_candidate: prepareCandidate,
      reach_end: reachEnd(takeOver),
      ask_grant: askGrant((context) => receivedLsn(context, takeOver)),
      promote_database: promoteWithinGrant,
    },
    outcome: (context) =>
      say('"{name}" is the main server.', { name: requireMembership(context.nodeFile.get()).display_name }),
    onFailed: giveUpCandidacy,
  };
}

const prepareCandidate: RunStep<SwitchoverContext> = async (context, operation) => {
  if (context.memory.handover.preparedId !== operation.id) {
    await prepareForPromotion(context, operation.id);
    return { detail: say('Slots are ready; readers were ended.') };
  }
  // The preparation ended all queries that delayed the replay. Newer queries cannot delay it, because the allowed delay is 0
  // now (docs/safety.md#promotion).
  return { detail: say('All was ready before main was shut.'), skipped: true };
};

const reachEnd =
  ({ lastLsn, lastIsCheckpoint }: MainsWalEnd): RunStep<SwitchoverContext> =>
  async (context, operation, signal) => {
    let positions = await observeReplication(context);
    await requireStandby(context, operation, positions);
    requireReplay(positions?.replay);
    if (lastLsn === null) {
      const end = await context.replication.endOfWal(signal);
      return { detail: say('All that was received is replayed, up to {end_lsn}.', { end_lsn: formatLsn(end) }) };
    }
    const last = parseLsn(lastLsn);
    for (;;) {
      const replayed = positions?.replayLsn ?? 0n;
      if (lastIsCheckpoint ? replayed > last : replayed >= last)
        return { detail: say("Main's last WAL is here: {last_lsn}.", { last_lsn: lastLsn }) };
      // One of main's last WAL records may stop the replay, if a setting here is too low. No server takes writes while this
      // step waits, so check each time.
      requireReplay(positions?.replay);
      if (signal.aborted) {
        context.log.warn(
          { last_lsn: lastLsn, replayed_lsn: formatLsn(replayed) },
          "timed out waiting to replay main's last WAL",
        );
        throw new Fault('BLOCKED', say("Not all of main's WAL was replayed in time."));
      }
      await context.clock.sleep(REPLAY_POLL_MS, signal);
      positions = await observeReplication(context);
      await requireStandby(context, operation, positions);
    }
  };

/**
 * Somebody may promote this PostgreSQL by hand during the change. Main would then take its role back beside a second server that
 * takes writes. So this server is shut before it gives up.
 *
 * @throws Fault NOT_SECONDARY if this PostgreSQL takes writes.
 */
async function requireStandby(
  context: SwitchoverContext,
  { id }: Operation,
  positions: WalPositions | null,
): Promise<void> {
  if (positions?.inRecovery !== false) return;
  const cause = new Fault('NOT_SECONDARY', say('Somebody has promoted the PostgreSQL of this server by hand.'));
  await markTookWrites(context);
  await fenceThisServer(context, id, cause);
  throw cause;
}

/**
 * @throws Fault BLOCKED if the replay has stopped before the end of main's WAL. The candidate then tells main at once, and
 * main takes writes again.
 */
function requireReplay(replay: ReplayFacts | null | undefined): void {
  const why = whyReplayStopped(replay);
  if (why !== null) throw new Fault('BLOCKED', why);
}

/**
 * Asks main for the grant. Since the operation began, node.json says that this server asks for the grant. So after a restart
 * this server knows that main may have given the grant. The next step writes the grant to disk, together with the term or
 * the lease. If the panel restarts before that, this server discards the grant.
 *
 * @param heldLsn returns the LSN up to which this server has main's writes.
 */
export const askGrant =
  (heldLsn: (context: SwitchoverContext) => string): RunStep<SwitchoverContext> =>
  async (context, operation, signal) => {
    const received = heldLsn(context);
    const { asking } = context.memory.handover;
    if (asking?.operationId === operation.id) await asking.written;
    const asked = requireHandover(context, 'candidate', operation.id);
    // The candidate's deadline must begin before its request. After a long replay too little time may be left. Then set a
    // new deadline here, before the request.
    if (remainingGrantMs(context, asked) < ASK_ANEW_MS) await askAnew(context, operation.id);
    if (requireHandover(context, 'candidate', operation.id).state !== 'asked') {
      throw new Fault('GRANT_REFUSED', say('Main has rolled the switchover back.'));
    }
    // All of main's WAL is here, so PostgreSQL needs its source no more. If it crashes before its promotion is recorded, it must
    // follow nobody: main may have the same timeline number by then, and other rows (docs/safety.md#histories).
    const granted = askUntilAnswered(context, operation, received, signal);
    // Main was promoted again, and will refuse. Only the source can bring the row of that promotion, so keep it until the answer.
    if (isTimelineNew(context)) await granted;
    // The password alone leads nowhere. `record_promotion` removes it, when clients write again.
    await Promise.all([granted, context.replication.clearStandbySource({ keepsPassword: true })]);
    context.memory.handover.grantedId = operation.id;
    return { detail: say('Main has granted it.') };
  };

function receivedLsn({ memory }: SwitchoverContext, { lastLsn }: MainsWalEnd): string {
  const replayed = memory.positions?.replayLsn ?? null;
  return lastLsn === null || replayed === null ? (lastLsn ?? '0/0') : formatLsn(replayed);
}

/** Returns whether main sends WAL of a timeline that this server has not compared with main's promotions yet. */
function isTimelineNew({ memory, nodeFile }: SwitchoverContext): boolean {
  const proved = requireMembership(nodeFile.get()).proved_line;
  return proved !== null && (memory.receivedTimeline ?? 0) > proved.timeline;
}

/** Writes to node.json that this server asks for the grant. Call this when the operation begins. */
export async function beginCandidacy(context: SwitchoverContext, operationId: string): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  await beginHandover(context, {
    operation_id: operationId,
    side: 'candidate',
    candidate_node_id: membership.node_id,
    term: membership.term,
    state: 'asked',
    good_until: bootInstantAfter(context, GRANT_VALID_MS),
  });
}

async function askAnew(context: SwitchoverContext, operationId: string): Promise<void> {
  await changeHandover(context, 'candidate', operationId, (handover) =>
    askedAgain(handover, bootInstantAfter(context, GRANT_VALID_MS)),
  );
}

/**
 * Asks main for the grant, and asks again if the reply is lost. If main has given the grant already, main gives the same
 * grant again. This server's deadline still counts from its first request.
 */
async function askUntilAnswered(
  context: SwitchoverContext,
  operation: Operation,
  received: string,
  signal: AbortSignal,
): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  const main = mainPeer(membership);
  if (main === null) throw new Fault('NOT_MAIN', say('This server knows no main.'));
  const { term } = requireHandover(context, 'candidate', operation.id);
  const body = { operation_id: operation.id, term, candidate_node_id: membership.node_id, received_lsn: received };
  for (;;) {
    try {
      const options = { timeoutMs: GRANT_TIMEOUT_MS, signal };
      const { body: reply } = await context.peers.call('grant', targetOf(membership, main), body, options);
      context.memory.handover.departingStartId = reply.departing_start_id;
      if (reply.has_all_wal === true) context.memory.handover.hasAllWalId = operation.id;
      if (reply.granted) return;
      throw new Fault('GRANT_REFUSED', inTurn(say('Main refuses:'), reply.reason ?? say('It does not say why.')));
    } catch (error) {
      if (!isReplyLost(error) || signal.aborted) throw error;
      context.log.warn(
        { operation_id: operation.id, ...errorFields(error) },
        'no reply to the promotion grant request; retrying',
      );
      await context.clock.sleep(REPLAY_POLL_MS, signal);
    }
  }
}

/** If the grant ends sooner than this, do not begin pg_promote: it might not end in time. */
const MIN_GRANT_LEFT_MS = 500;

/**
 * Runs pg_promote while main's grant is valid. If pg_promote returns after the grant has run out, this server fences
 * itself: it makes itself read-only.
 */
const promoteWithinGrant: RunStep<SwitchoverContext> = async (context, operation) => {
  const live = context.memory.handover;
  const handover = requireHandover(context, 'candidate', operation.id);
  const leftMs = remainingGrantMs(context, handover);
  // There must be no `await` between this check and `promotingId`. The answer to "discard" checks `promotingId` in the same
  // way, so only one of the two can continue.
  if (handover.state !== 'granted' || live.discardingId === operation.id) {
    throw new Fault('GRANT_REFUSED', say('Main has rolled the switchover back.'));
  }
  if (leftMs < MIN_GRANT_LEFT_MS) throw new Fault('GRANT_REFUSED', say('The grant has run out.'));
  live.promotingId = operation.id;
  const claimed = requireMembership(context.nodeFile.get());
  try {
    // The grant may last longer than the lease, for example if this operation was interrupted.
    requireTurn(context, claimed);
    const fork = await promoteWithin(context, claimed, Math.max(1, Math.floor(leftMs / 1_000)));
    if (remainingGrantMs(context, handover) <= 0)
      throw new Fault('GRANT_REFUSED', say('pg_promote returned after the grant had run out.'));
    const promotion = await saveNewPromotion(context, fork, claimed);
    void context.database.look();
    return {
      detail: say('Timeline {timeline} began at {fork_lsn}.', {
        timeline: promotion.timeline,
        fork_lsn: promotion.fork_lsn,
      }),
    };
  } catch (error) {
    // If this process ends, pg_promote may still succeed. The next start of the panel then goes on with this step.
    context.ending.throwIfAborted();
    await fenceThisServer(context, operation.id, error);
    throw error;
  } finally {
    live.promotingId = null;
  }
};

/**
 * Fences this server (keeps it read-only), because its promotion did not end in time. PostgreSQL may still leave recovery
 * later. The panel then puts it back into recovery.
 */
export async function fenceThisServer(context: SwitchoverContext, operationId: string, cause: unknown): Promise<void> {
  const reason = say('Not promoted in time, so main may be main again: {fault}', { fault: messageOf(cause) });
  const at = new Date(context.clock.nowMs()).toISOString();
  context.roles.shutGate('fence', reason);
  const recorded = changeHandover(context, 'candidate', operationId, (handover, membership) =>
    discardedAndFenced(handover, membership, { at, reason }),
  );
  await fenceWithoutRecord(context, recorded);
  await recorded;
  await context.database.look();
  await cancelPromotion(context);
  await enforceFence(context);
}
