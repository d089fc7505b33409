/**
 * Helps a secondary whose WAL ends in an incomplete record. This happened after 2 of 58 fences (forced stops of main's
 * writes) under load (docs/safety.md#half-a-record). There are two cases:
 *
 * - The secondary's PostgreSQL repeats the error "ahead of the WAL flush position". Then main ends its WAL segment.
 * - The secondary's PostgreSQL stops with a PANIC. Then `start-after-crash.ts` starts it again.
 */
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { Fault } from '@proxpanel/contracts/fault';
import type { PeersContext } from './context.ts';
import { senderOf } from '../observing/observe-replication.ts';
import { configuredRole } from '../state/membership.ts';
import { bootMs } from '../state/peer-contact.ts';

/** If a follower receives no WAL for this time, it is stuck. Before that, its WAL receiver may still be connecting. */
const STUCK_AFTER_MS = 3_000;

type Follower = Pick<PeerStatusReply, 'standing' | 'database_state'> & { readonly receiver_streaming: boolean | null };

/**
 * On main: checks what a member reports about itself, in a heartbeat or in a reply to a probe. If the member could receive
 * WAL and does not, main ends its own WAL segment (pg_switch_wal). After each promotion, main does this at most once for
 * each member, and never for a member that has received WAL since: such a member is only away. The rest of a segment that
 * was ended is empty, but it would look like up to 16 MB of writes that the member lacks.
 */
export async function helpStuckFollower(context: PeersContext, nodeId: number, said: Follower): Promise<void> {
  const { memory } = context;
  const { membership } = context.nodeFile.get();
  const promotion = membership?.promotions.at(-1)?.promotion_id ?? 'first';
  const sender = memory.positions === null ? null : senderOf(memory.positions, nodeId);
  if (sender?.state === 'streaming') memory.stuckFollowers.set(nodeId, { sinceMs: Infinity, helpedAfter: promotion });
  const mayStream = said.standing === 'following' && said.database_state === 'recovery';
  const isOurs = configuredRole(membership) === 'main' && context.database.view().state === 'writable';
  const seen = memory.stuckFollowers.get(nodeId);
  // Equivalent mutant (ConditionalExpression 5): Without a membership, the configured role is standalone.
  if (membership === null || !isOurs || !mayStream || said.receiver_streaming !== false) {
    // Keep the entry, because it says after which promotion main has ended the segment. Otherwise, main would end a segment
    // each time this member stops and starts.
    // Equivalent mutant (ConditionalExpression 1): An entry without a promotion and with an infinite time means the
    // same as none.
    if (seen !== undefined) memory.stuckFollowers.set(nodeId, { ...seen, sinceMs: Infinity });
    return;
  }
  const nowMs = bootMs(context);
  const sinceMs = seen === undefined || seen.sinceMs === Infinity ? nowMs : seen.sinceMs;
  const helpedAfter = seen?.helpedAfter ?? null;
  memory.stuckFollowers.set(nodeId, { sinceMs, helpedAfter });
  if (nowMs - sinceMs < STUCK_AFTER_MS || helpedAfter === promotion) return;
  memory.stuckFollowers.set(nodeId, { sinceMs, helpedAfter: promotion });
  context.log.warn({ node_id: nodeId }, 'an attached secondary is not streaming; switching to a new WAL segment');
  try {
    await context.replication.switchWal();
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    context.log.warn({ reason: error.message }, 'pg_switch_wal failed');
  }
}
