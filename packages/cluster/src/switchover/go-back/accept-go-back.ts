/**
 * The old main's part in going back (docs/safety.md#going-back). It is the candidate of a switchover, but asks for the grant
 * when it has main's list of rows instead of main's WAL.
 */
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { PrepareGoBackBody } from '@proxpanel/contracts/cluster/go-back';
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { Reason } from '@proxpanel/contracts/primitives';
import { PLANS } from '@proxpanel/failover/operations/plans';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { observeReplication } from '../../observing/observe-replication.ts';
import type { PlanRun, RunStep } from '../../operations/run-plan.ts';
import { pullBeforeTakingOver } from '../../parity/pull-uploads.ts';
import { gapsAgainstGoingBack } from '../../replication/lost-rows/lost-row.ts';
import { sayWhyOutdated, whyListIsOutdated } from '../../replication/lost-rows/outdated-list.ts';
import { swapLists } from '../../replication/lost-rows/swap-lists.ts';
import { requireMembership } from '../../state/membership.ts';
import { bootMs } from '../../state/peer-contact.ts';
import { isScriptUnderway, leavesDataIncomplete } from '../../state/script-progress.ts';
import { evaluateCandidate, requireOwnMain, takeOver } from '../accept-prepare.ts';
import type { SwitchoverContext } from '../context.ts';
import { prepareForPromotion, runsOnMain, undoPreparation } from '../prepare-for-promotion.ts';
import { askGrant, candidateRun, type MainsWalEnd } from '../switchover-candidate.ts';
import { refuse } from './check-go-back.ts';

/** These are true of every diverged server. */
const EXPECTED = ['diverged', 'not_streaming', 'lag'];
const ASK_EVERY_MS = 3_000;

/**
 * Answers main's request to get ready or to take over. A refusal is a reply with reasons.
 *
 * @throws Fault as `acceptPrepare`.
 */
export async function acceptGoBack(
  context: SwitchoverContext,
  body: PrepareGoBackBody,
  callerNodeId: number | null,
): Promise<ReplyOf<'prepareGoBack'>> {
  await requireOwnMain(context, body, callerNodeId);
  const live = context.memory.handover;
  if (body.stage === 'take_over') {
    const order = { ...body, kind: 'switchover', last_is_checkpoint: false } as const;
    const run = oldMainsRun({ lastLsn: body.last_lsn, lastIsCheckpoint: false });
    const refusals = await takeOver(context, order, run, EXPECTED);
    // From here on, the lock and node.json keep a rejoin away.
    if (refusals.length === 0) live.reserved = null;
    return { reasons: refusals.map((sentence) => ({ code: 'candidate_not_ready', sentence })) };
  }
  const blockers = await evaluateCandidate(context, EXPECTED);
  const reasons = [...whyNotOwnData(context), ...blockers];
  if (reasons.length === 0) reasons.push(...(await whyOtherMembers(context)));
  if (reasons.length > 0 || body.stage === 'rehearse') return { reasons };
  live.reserved = { operationId: body.operation_id, askedMs: bootMs(context) };
  // With this, the status shows main's operation.
  live.preparedId = body.operation_id;
  await pullBeforeTakingOver(context);
  return { reasons };
}

/**
 * Lets this server rejoin again if main's operation has ended, because main's message about that may be lost. Call it regularly.
 * While main is silent, no rejoin is possible anyway.
 */
export async function endStaleReservation(context: SwitchoverContext, signal: AbortSignal): Promise<void> {
  const live = context.memory.handover;
  if (live.reserved === null || bootMs(context) - live.reserved.askedMs < ASK_EVERY_MS) return;
  const { operationId: id } = live.reserved;
  live.reserved = { operationId: id, askedMs: bootMs(context) };
  if ((await runsOnMain(context, id, signal)) === false && context.lock.running() === null)
    await undoPreparation(context, id);
}

/** Returns why this server's data may not be the ones that were compared with main. */
function whyNotOwnData(context: SwitchoverContext): Reason[] {
  const { membership, join_script: script } = context.nodeFile.get();
  const { positions, isScriptRunning } = context.memory;
  if (membership?.divergence == null) {
    return [{ code: 'not_diverged', ...say('This server has not parted from main: there is nothing to repair.') }];
  }
  // A script that an admin has not started yet counts too. One that has failed and left the data whole does not.
  const isOpen =
    script?.finished === false &&
    (script.phases.length === 0 || isScriptUnderway(script) || leavesDataIncomplete(script));
  if (isScriptRunning || isOpen || positions?.receiver != null) return [rejoinBegun];
  const outdated = whyListIsOutdated(context);
  return outdated === null ? [] : [{ code: 'not_diverged', ...sayWhyOutdated(outdated) }];
}

/** No list has the cluster's own tables and logins. This database would forget a new member, and let a removed one in again. */
async function whyOtherMembers({ rows, nodeFile }: SwitchoverContext): Promise<Reason[]> {
  const listed = (await rows.listNodes()).filter((node) => node.removed_at === null).map(({ id }) => id);
  const { peers } = requireMembership(nodeFile.get());
  if (listed.length === peers.length && peers.every(({ node_id: id }) => listed.includes(id))) return [];
  return [{ code: 'members_changed', ...say('A server has joined or left the cluster since this one was main.') }];
}

const rejoinBegun: Reason = { code: 'rejoin_begun', ...say('Its rejoin has begun.') };

export function oldMainsRun(end: MainsWalEnd): PlanRun<SwitchoverContext> {
  const run = candidateRun(end);
  return {
    ...run,
    plan: PLANS.go_back_candidate,
    steps: {
      ...run.steps,
      async prepare_candidate(context, { id }) {
        await prepareForPromotion(context, id);
        return { detail: say('Slots are ready; readers were ended.') };
      },
      reach_end: requireMainsList(end),
      ask_grant: askGrant(() => end.lastLsn ?? '0/0'),
      async swap_lists(context) {
        await swapLists(context);
        return { detail: say("The former main's rows can be added now.") };
      },
    },
  };
}

/** Runs under the operation lock, so no rejoin can begin after this check. */
const requireMainsList =
  ({ lastLsn }: MainsWalEnd): RunStep<SwitchoverContext> =>
  async (context, { id }, signal) => {
    const ownEnd = await context.replication.endOfWal(signal);
    await observeReplication(context);
    refuse(whyNotOwnData(context));
    const { divergence, main_node_id: mainNodeId } = requireMembership(context.nodeFile.get());
    // A script may have replaced the data while this panel did not run.
    if (divergence === null || ownEnd !== parseLsn(divergence.own_last_lsn)) refuse([rejoinBegun]);
    const list = context.comparedRowFiles.list().find((each) => each.id === id && each.node_id === mainNodeId);
    if (list?.last_lsn !== lastLsn || list.fork_lsn !== divergence?.fork_lsn || gapsAgainstGoingBack(list).length > 0) {
      throw new Fault('BLOCKED', say("The list of main's own rows is not complete."));
    }
    return { detail: say("The list of main's own rows is here.") };
  };
