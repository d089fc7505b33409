/**
 * First step of an emergency promotion. Makes the old main read-only, or makes sure that it is silent, before a second main
 * can exist.
 */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import { Fault, isReplyLost, messageOf } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import type { SteadyMs } from '../ports/clocks.ts';
import { claimTerm } from './take-lease-step.ts';
import type { PromotionContext } from './context.ts';
import { mainPeer, ownPeer, requireMembership, standbySourceOf, targetOf } from '../state/membership.ts';
import type { Membership } from '../ports/node-file.ts';
import { observeReplication, receiverStreams } from '../observing/observe-replication.ts';
import { ownPromotions } from '../observing/promotions.ts';
import { waitBeforeRetry, type StepResult } from '../operations/run-plan.ts';
import { changeMembership, withClaimUndone } from '../state/change-membership.ts';

/**
 * The old main answers the announcement of a new main only when its database is in recovery. On a large database this takes
 * seconds.
 */
const FENCE_TIMEOUT_MS = 20_000;
const WAL_POLL_MS = 250;
/** Added to the receiver's time-out, because the receiver checks it only from time to time. */
const WAL_MARGIN_MS = 1_000;

/**
 * Makes the present main read-only if it still answers. Writes the new term to disk before it tells main.
 *
 * @throws Fault BLOCKED if main cannot end its writes, or if main's panel is silent while its WAL still arrives. Main may
 * then still take writes, so no server is promoted (docs/safety.md#two-servers-alone).
 * @throws Fault BLOCKED if another server has become main since the operation began.
 */
export async function fenceMain(
  context: PromotionContext,
  operation: Pick<Operation, 'from_node_id'>,
): Promise<StepResult> {
  const membership = requireMembership(context.nodeFile.get());
  const main = mainPeer(membership);
  const term = await claimTerm(context, operation);
  if (main === null || main.node_id === membership.node_id)
    return { detail: say('There is no other main.'), skipped: true };
  const self = ownPeer(context.nodeFile.get(), membership, context.own, 'main');
  const body = { term, main: self, promotion_id: null, promotions: ownPromotions(context) };
  const askedMs = context.clock.steadyMs();
  const reply = await context.peers
    .call('announce', targetOf(membership, main), body, { timeoutMs: FENCE_TIMEOUT_MS })
    .catch((error: unknown) => silenceOf(main, error));
  if (typeof reply !== 'string') {
    if (reply.body.writes_shut)
      return { detail: say('"{name}" answered and has shut its writes.', { name: main.display_name }) };
    throw new Fault(
      'BLOCKED',
      say(
        '"{name}" answered but could not shut its writes; its own page says why. Stop PostgreSQL there, then promote again.',
        { name: main.display_name },
      ),
    );
  }
  if (await mayStillWrite(context, membership, askedMs)) {
    // Undo the new term here. With the new term, this server's next probe would tell a healthy main of a higher term, and
    // main would make itself read-only. If main has acted on the announcement by now, it is read-only already, and its next
    // reply says so.
    await changeMembership(context, (now) => withClaimUndone(now, term));
    throw new Fault(
      'BLOCKED',
      say(
        '"{name}" did not answer, but its database still sends WAL and may take writes. Stop PostgreSQL there, then promote again.',
        { name: main.display_name },
      ),
    );
  }
  // Main does not answer and sends no WAL, so continue. If main comes back, the higher term makes it read-only.
  return { detail: say('"{name}" did not answer: {fault}', { name: main.display_name, fault: reply }), skipped: true };
}

/**
 * Returns why main did not answer as a main.
 *
 * @throws Fault BLOCKED if main answered with a refusal: main is alive, so no server is promoted.
 */
function silenceOf(main: Peer, error: unknown): string {
  if (isReplyLost(error)) return error.message;
  // It has left the cluster, so it is nobody's main. Its refusal would keep the others read-only for ever.
  if (error instanceof Fault && error.code === 'NOT_CONFIGURED') return error.message;
  const why = say('"{name}" is alive and refuses: {fault}', { name: main.display_name, fault: messageOf(error) });
  throw new Fault('BLOCKED', why, { cause: error });
}

/**
 * Returns whether main's PostgreSQL still sends WAL, and may take writes. A dead host looks alive until the WAL receiver's time-out is
 * over. So this function waits for that time, counted from `askedMs`.
 */
async function mayStillWrite(context: PromotionContext, before: Membership, askedMs: SteadyMs): Promise<boolean> {
  const deadlineMs = askedMs + context.own.walTimeoutMs + WAL_MARGIN_MS;
  while (receiverStreams(await observeReplication(context))) {
    // Ask only now: a main that was restarted a moment ago is read-only too, and may just be promoted again.
    if (context.clock.steadyMs() >= deadlineMs) return !(await isSenderReadOnly(context, before));
    await waitBeforeRetry(context, WAL_POLL_MS);
  }
  return false;
}

/** A read-only PostgreSQL sends WAL too. For example, an old main that has left the cluster. */
async function isSenderReadOnly({ memory, replication }: PromotionContext, before: Membership): Promise<boolean> {
  const main = standbySourceOf(before);
  // Equivalent mutant (ConditionalExpression 2): Only a server that knows another main comes here, and it has a source.
  // Equivalent mutant (BooleanLiteral 1): Only a server that knows another main comes here, so this line never returns.
  if (main === null) return false;
  const answer = await replication.upstreamInRecovery(main);
  if (answer !== null) return answer;
  // Main may have died before this server followed it. Then the WAL still comes from the main before it.
  const { senderHost: host = null, senderPort: port = null } = memory.positions?.receiver ?? {};
  if (host === null || port === null) return false;
  return (await replication.upstreamInRecovery({ ...main, host, port })) === true;
}
