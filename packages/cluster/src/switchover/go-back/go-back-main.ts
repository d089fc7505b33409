/**
 * Main's operation in going back (docs/safety.md#going-back). It is a switchover, but the candidate cannot replay main's WAL. So
 * main puts its own rows into a list on both servers before it gives the grant.
 */
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { errorFields } from '@proxpanel/contracts/defect';
import { Fault } from '@proxpanel/contracts/fault';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { PLANS } from '@proxpanel/failover/operations/plans';
import { formatLsn, parseLsn } from '@proxpanel/failover/replication/lsn';
import type { PlanRun, RunStep } from '../../operations/run-plan.ts';
import { askMain, attachToMain } from '../../replication/attach-to-main.ts';
import { gapsWhileWriting } from '../../replication/lost-rows/compare-sides.ts';
import { keepLostRows } from '../../replication/lost-rows/keep-lost-rows.ts';
import { countOf, gapsAgainstGoingBack, gapsOf } from '../../replication/lost-rows/lost-row.ts';
import { makeList } from '../../replication/lost-rows/make-list.ts';
import { swapLists } from '../../replication/lost-rows/swap-lists.ts';
import { changeMembership } from '../../state/change-membership.ts';
import { mainPeer, requireMembership } from '../../state/membership.ts';
import { recordEvent } from '../../state/record-event.ts';
import { withWentBack } from '../../state/who-may-write.ts';
import { askToDiscard, askToGoBack, candidatePeer } from '../ask-candidate.ts';
import { untilCompared } from '../await-new-main.ts';
import type { SwitchoverContext } from '../context.ts';
import { switchoverRun, tellFailure, type SwitchoverPlan } from '../switchover-main.ts';
import { untilUp } from '../rollback-steps.ts';
import { findAddedRows, refuse } from './check-go-back.ts';
import { endOwnPause, pauseFailover, requirePause } from './pause-failover.ts';

const ASK_TIMEOUT_MS = 10_000;

interface Sides {
  readonly candidateNodeId: number;
  readonly forkLsn: string;
  /** The admin has agreed that main's list may lack a part of the WAL. */
  readonly acceptsGap?: boolean;
}

/** @param forkLsn missing after a restart: the steps before the grant do not run again. */
export function goBackRun({ forkLsn, ...plan }: SwitchoverPlan & Partial<Sides>): PlanRun<SwitchoverContext> {
  const sides = forkLsn === undefined ? null : { ...plan, forkLsn };
  return {
    plan: PLANS.go_back_main,
    steps: {
      ...switchoverRun(plan).steps,
      ...(sides === null ? {} : { try_list: tryList(sides), list_rows: listRows(sides) }),
      pause_failover: pauseFailover,
      follow_new_main: stayDiverged,
    },
    outcome: (context) =>
      say('"{name}" is main again. Add the rows of "{self}" to it, rejoin, and resume automatic failover.', {
        name: mainPeer(requireMembership(context.nodeFile.get()))?.display_name ?? '',
        self: requireMembership(context.nodeFile.get()).display_name,
      }),
    async onFailed(context, operation, failed) {
      await tellFailure(context, operation, failed);
      await cancelGoBack(context, operation);
    },
  };
}

/** After a failure: lets the old main rejoin again, and ends the pause. */
export async function cancelGoBack(context: SwitchoverContext, operation: Operation): Promise<void> {
  if (operation.to_node_id !== null) await askToDiscard(context, operation.id, operation.to_node_id);
  await endOwnPause(context, operation);
}

/** Finds out whether a complete list can be made, before any write is stopped. */
const tryList =
  (sides: Sides): RunStep<SwitchoverContext> =>
  async (context, operation, signal) => {
    const order = { stage: 'check', last_lsn: null } as const;
    refuse(await askToGoBack(context, operation, sides.candidateNodeId, order, { timeoutMs: ASK_TIMEOUT_MS, signal }));
    const { currentLsn } = await context.replication.positions();
    if (currentLsn === null) throw new Fault('READ_ONLY', say('This server takes no changes now.'));
    const list = await listOwnRows(context, sides, { end: currentLsn, signal });
    // A row that main has changed during the trial will be in the last list.
    requireComplete({ ...list, gaps: list.gaps.filter(({ code }) => code !== 'changed_again') });
    refuse(await findAddedRows(context, list));
    return { detail: say('Rows in the trial list: {rows}.', { rows: countOf(list) }) };
  };

const listRows =
  (sides: Sides): RunStep<SwitchoverContext> =>
  async (context, { id }, signal) => {
    await untilUp(context, signal);
    const end = await context.replication.endOfWal(signal);
    // Only now can nobody add a row any more.
    refuse(await findAddedRows(context, { fork_lsn: sides.forkLsn }));
    const list = await listOwnRows(context, sides, { end, signal, operationId: id });
    requireComplete(list);
    requirePause(context);
    context.memory.handover.end = { operationId: id, lastLsn: list.last_lsn, isCheckpoint: false };
    return { detail: say('Rows in the list on both servers: {rows}.', { rows: countOf(list) }) };
  };

/** @param operationId missing in the trial. */
async function listOwnRows(
  context: SwitchoverContext,
  { candidateNodeId, forkLsn, acceptsGap }: Sides,
  { end, signal, ...last }: { readonly end: bigint; readonly signal: AbortSignal; readonly operationId?: string },
): Promise<LostRowList> {
  try {
    return await makeList(context, requireMembership(context.nodeFile.get()), {
      ...last,
      other: candidatePeer(context, candidateNodeId),
      route: 'takeComparedRows',
      files: context.comparedRowFiles,
      read: { fork: parseLsn(forkLsn), end, signal: AbortSignal.any([signal, context.ending]) },
      head: { fork_lsn: forkLsn, last_lsn: formatLsn(end), ...(acceptsGap === true ? { is_gap_accepted: true } : {}) },
      gapsOf: last.operationId === undefined ? gapsWhileWriting : gapsOf,
    });
  } catch (error) {
    if (!signal.aborted) throw error;
    throw new Fault('BUSY', say("Main's own rows could not be listed in time."), { cause: error });
  }
}

function requireComplete(list: LostRowList): void {
  const gaps = gapsAgainstGoingBack(list);
  if (gaps.length === 0) return;
  const isAcceptable = gapsAgainstGoingBack({ ...list, is_gap_accepted: true }).length === 0;
  const advice = isAcceptable ? say('To go back anyway, begin again and accept this gap.') : null;
  throw new Fault('BLOCKED', inTurn(say("The list of main's own rows is not complete."), ...gaps, advice));
}

/** The last step: the former main becomes an ordinary diverged old main. */
const stayDiverged: RunStep<SwitchoverContext> = async (context, { id, actor }, signal) => {
  const membership = requireMembership(context.nodeFile.get());
  const names = { self: membership.display_name, name: mainPeer(membership)?.display_name ?? '' };
  const message = say('"{self}" handed back to "{name}". It keeps its own rows until it rejoins.', names);
  await changeMembership(context, (now) => withWentBack(now, new Date(context.clock.nowMs()).toISOString(), message));
  await untilCompared(context, signal, isCompared);
  await swapLists(context);
  // Makes another list only if the comparison has found another fork or end.
  await keepLostRows(context, signal);
  const details = { operation_id: id, term: membership.term };
  await recordEvent(context, { type: 'main_demoted', message, actor, nodeId: membership.node_id, details });
  return { detail: message };
};

async function isCompared(context: SwitchoverContext, signal: AbortSignal): Promise<boolean> {
  try {
    if ((await attachToMain(context, signal)) !== 'not_yet') return true;
    await askMain(context, requireMembership(context.nodeFile.get()), signal);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    context.log.info(errorFields(error), 'comparing histories with the new main failed; retrying');
  }
  return false;
}
