/**
 * Lets an admin decide that writes go on after the loss of a synchronous standby. Without an arbiter, only an admin can
 * decide this (docs/safety.md#durability).
 */
import type { Reason } from '@proxpanel/contracts/primitives';
import { isSameName } from '@proxpanel/contracts/messages/names';
import { Fault } from '@proxpanel/contracts/fault';
import { inTurn, say } from '@proxpanel/contracts/messages/say';
import { overrideStop } from '../copy-wait/watch-cut-off.ts';
import { askPromises } from '../lease/promises.ts';
import type { ReplicationContext } from './context.ts';
import { configuredRole, otherPeers, requireMembership } from '../state/membership.ts';
import { senderOf } from '../observing/observe-replication.ts';
import { recordEvent } from '../state/record-event.ts';
import { bootMs, contactWith } from '../state/peer-contact.ts';
import { waitForNobody } from './change-durability.ts';
import { inDurabilityTurn } from './durability-turn.ts';

/** How long each secondary promises not to be promoted: 5 min, the longest promise that it gives. */
export const PROMISE_MS = 300_000;

/**
 * Returns why an admin cannot let writes go on now, or why this is not needed. Empty: the admin may do it. The page shows
 * these reasons beside its disabled button.
 */
export function evaluateAllowAsync(context: ReplicationContext): Reason[] {
  const { membership } = context.nodeFile.get();
  const { positions, synchronous } = context.memory;
  // Equivalent mutant (ConditionalExpression 3): Without a membership, the configured role is standalone.
  if (membership === null || configuredRole(membership) !== 'main') {
    return [{ code: 'not_main', ...say('This is done on the main server.') }];
  }
  if (membership.settings.durability !== 'sync' || synchronous?.nodeIds.length === 0) {
    return [{ code: 'not_waiting', ...say('Commits wait for no standby.') }];
  }
  if (context.arbiter.configured) {
    const why = say('With an arbiter main goes on by itself, as soon as the arbiter has recorded it.');
    return [{ code: 'has_arbiter', ...why }];
  }
  if (synchronous === null) {
    return [{ code: 'database_not_writable', ...inTurn(context.database.view()) }];
  }
  const streams = synchronous.nodeIds.some(
    (id) => positions !== null && senderOf(positions, id)?.state === 'streaming',
  );
  if (!streams) return [];
  return [{ code: 'standby_streams', ...say('A synchronous standby streams: commits are acknowledged.') }];
}

/**
 * Lets commits go on without a synchronous standby, until a standby has caught up. First asks every secondary to promise
 * that it will not be promoted. If a secondary does not promise, the event says that acknowledged writes may be lost.
 *
 * @throws Fault BLOCKED with the reasons; CONFIRMATION_NEEDED without the typed name of this server.
 */
export async function allowAsync(context: ReplicationContext, confirm: string, actor: string): Promise<void> {
  await context.lock.run(say('letting writes go on'), async () => {
    const membership = requireMembership(context.nodeFile.get());
    const reasons = evaluateAllowAsync(context);
    const [first] = reasons;
    if (first !== undefined) throw new Fault('BLOCKED', first.sentence, { reasons });
    if (!isSameName(confirm, membership.display_name)) {
      const sentence = `Type the name of this server, "${membership.display_name}": what it acknowledges from now on may be lost with it.`;
      throw new Fault('CONFIRMATION_NEEDED', sentence, { field: 'confirm' });
    }
    const askedMs = bootMs(context);
    await askPromises(context, PROMISE_MS);
    const silent = otherPeers(membership).filter(
      (peer) => (contactWith(context, peer.node_id).promiseAskedMs ?? -Infinity) < askedMs,
    );
    const since = new Date(context.clock.nowMs()).toISOString();
    await inDurabilityTurn(context, () => waitForNobody(context, since));
    if (context.memory.cutOff.stop !== null) overrideStop(context, actor);
    const names = silent.map((peer) => `"${peer.display_name}"`).join(', ');
    const fate =
      silent.length === 0
        ? say('Every secondary promised to wait 5 minutes before it could be promoted.')
        : say('{names} did not promise to wait: what is acknowledged from now on is lost if it is promoted.', {
            names,
          });
    await recordEvent(context, {
      type: 'durability_degraded',
      actor,
      severity: 'critical',
      nodeId: membership.node_id,
      message: inTurn(say('{actor} let writes go on without a synchronous standby.', { actor }), fate),
      details: { not_promised: silent.map((peer) => peer.node_id) },
    });
  });
}
