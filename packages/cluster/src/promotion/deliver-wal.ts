/** For a main whose PostgreSQL may not send its WAL again once it is killed. */
import { Fault } from '@proxpanel/contracts/fault';
import { say } from '@proxpanel/contracts/messages/say';
import { senderOf } from '../observing/observe-replication.ts';
import type { PromotionContext } from './context.ts';

const DELIVER_LIMIT_MS = 5_000;
const POLL_MS = 20;

/**
 * Waits until main's present WAL is on the candidate's disk. Returns the end of a record that the candidate has replayed.
 *
 * @throws Fault BLOCKED after 5 s.
 */
export async function deliverWal(
  context: PromotionContext,
  candidateNodeId: number,
  signal: AbortSignal,
): Promise<bigint> {
  const { replication, clock } = context;
  const limit = AbortSignal.any([signal, clock.timeout(DELIVER_LIMIT_MS)]);
  let positions = await replication.positions();
  const end = positions.currentLsn ?? 0n;
  for (;;) {
    const sender = senderOf(positions, candidateNodeId);
    if (sender?.flushLsn != null && sender.flushLsn >= end) return sender.replayLsn ?? 0n;
    if (limit.aborted) throw new Fault('BLOCKED', say("Main's last WAL has not reached the candidate in time."));
    await clock.sleep(POLL_MS, limit);
    positions = await replication.positions();
  }
}
