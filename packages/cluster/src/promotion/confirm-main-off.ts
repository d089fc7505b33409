/** An admin confirms that the former main is off, so that the survivor resumes after its own restarts (docs/safety.md#survivor). */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { probePeer } from '../peers/probe-peers.ts';
import { formerMainOf, withFormerMainOff } from '../state/absences.ts';
import { changeMembership } from '../state/change-membership.ts';
import { peerById, requireMembership } from '../state/membership.ts';
import { recordEvent } from '../state/record-event.ts';
import type { PromotionContext } from './context.ts';
import { postgresAnswers } from './probe-former-main.ts';

/**
 * A repeated call changes nothing.
 *
 * @throws Fault BLOCKED if the former main runs or was heard since the failover, or if this server is no survivor.
 */
export async function confirmMainOff(context: PromotionContext, actor: string): Promise<void> {
  const membership = requireMembership(context.nodeFile.get());
  const former = formerMainOf(membership);
  const peer = former && peerById(membership, former.node_id);
  if (peer === null || context.arbiter.configured) {
    throw new Fault(
      'BLOCKED',
      say(
        'There is nothing to confirm. This is for the new main of two servers without an arbiter, until it hears the former main.',
      ),
    );
  }
  const { display_name: name } = peer;
  const answers = await Promise.all([
    probePeer(context, membership, peer, context.ending),
    postgresAnswers(context, peer),
  ]);
  const runs = new Fault('BLOCKED', say('"{name}" is not off: it answers.', { name }));
  if (answers.includes(true)) throw runs;
  const { before, after } = await changeMembership(context, withFormerMainOff);
  if (formerMainOf(after) === null) throw runs;
  if (before === after) return;
  const message = say('{actor} confirmed that "{name}" is off.', { actor, name });
  await recordEvent(context, { type: 'settings_changed', actor, nodeId: peer.node_id, message });
}
