/** An admin decides that a diverged old main stays, and becomes main again (docs/failover.md#going-back). */
import type { GoBackBody } from '@proxpanel/contracts/cluster/go-back';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { isSameName } from '@proxpanel/contracts/messages/names';
import { say } from '@proxpanel/contracts/messages/say';
import { stepNames } from '@proxpanel/failover/operations/plans';
import { beginOperation, requireNoOperation, startOperation } from '../../operations/operation-record.ts';
import { runPlan } from '../../operations/run-plan.ts';
import { requireList } from '../../replication/lost-rows/read-lost-rows.ts';
import { requireMembership } from '../../state/membership.ts';
import { recordEvent } from '../../state/record-event.ts';
import { candidatePeer } from '../ask-candidate.ts';
import type { SwitchoverContext } from '../context.ts';
import { wayToShut } from '../check-for-shutdown.ts';
import { checkGoBack, refuse } from './check-go-back.ts';
import { goBackRun } from './go-back-main.ts';

/**
 * On main: begins to go back. Resolves once the operation is on disk and running.
 *
 * @param listId the old main's list of rows.
 * @throws Fault BLOCKED with reasons; CONFIRMATION_NEEDED; BUSY; the faults of `checkGoBack`.
 */
export async function goBack(
  context: SwitchoverContext,
  listId: string,
  { confirm, reason, accept_gap: acceptGap }: GoBackBody,
  actor: string,
): Promise<Operation> {
  requireNoOperation(context);
  refuse(await checkGoBack(context, listId, actor));
  const { node_id: candidateNodeId, fork_lsn: forkLsn } = requireList(context, listId);
  const name = candidatePeer(context, candidateNodeId).display_name;
  if (!isSameName(confirm, name)) {
    const sentence = say('Type "{name}" to make that server main again.', { name });
    throw new Fault('CONFIRMATION_NEEDED', sentence, { field: 'confirm' });
  }
  const { display_name: self } = requireMembership(context.nodeFile.get());
  const acceptsGap = acceptGap !== undefined;
  if (acceptsGap && !isSameName(acceptGap, self)) {
    const sentence = say('Type "{name}" to accept the gap in its list.', { name: self });
    throw new Fault('CONFIRMATION_NEEDED', sentence, { field: 'accept_gap' });
  }
  const plan = { candidateNodeId, way: wayToShut(context), forkLsn, acceptsGap };
  const begin = async (): Promise<Operation> => {
    const operation = await beginOperation(context, {
      kind: 'switchover',
      goesBack: true,
      actor,
      reason: reason ?? null,
      phases: stepNames('go_back_main'),
      between: [requireMembership(context.nodeFile.get()).node_id, candidateNodeId],
    });
    await recordEvent(context, {
      type: 'promote_requested',
      message: say('{actor} asked to go back to "{name}".', { actor, name }),
      actor,
      nodeId: candidateNodeId,
      details: {
        operation_id: operation.id,
        reason: operation.reason,
        way: plan.way,
        goes_back: true,
        accepts_gap: acceptsGap,
      },
    });
    return operation;
  };
  return startOperation(context, say('a switchover'), begin, (operation) =>
    runPlan(context, goBackRun(plan), operation),
  );
}
