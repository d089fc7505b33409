/**
 * While main's panel is silent, a secondary asks main's PostgreSQL whether it takes writes. Its WAL does not show that, because a
 * read-only main sends it too. Only reports read the answer, so it neither causes nor delays a failover.
 */
import { receiverStreams } from '../observing/observe-replication.ts';
import { configuredRole, standbySourceOf } from '../state/membership.ts';
import { bootMs, contactWith, isAfter, recordWritable } from '../state/peer-contact.ts';
import type { PeerContact } from '../state/context.ts';
import type { PeersContext } from './context.ts';

/** Outlasts one question that times out. */
const MAX_ANSWER_AGE_MS = 5_000;

export async function watchSilentMain(context: PeersContext): Promise<void> {
  const { memory, nodeFile, replication } = context;
  const { membership } = nodeFile.get();
  if (membership === null || configuredRole(membership) !== 'secondary') return;
  const { main_node_id: mainId } = membership;
  if (memory.probes.get(mainId)?.lastFailedAtMs == null) return;
  const contact = contactWith(context, mainId);
  const source = standbySourceOf(membership);
  const isDown = isAfter(contact.databaseFailedMs, contact.databaseAnsweredMs) && !receiverStreams(memory.positions);
  if (source === null || isDown) return;
  const askedMs = bootMs(context);
  const isReadOnly = await replication.upstreamInRecovery(source);
  if (isReadOnly === null) return;
  if (!isReadOnly) recordWritable(contact, askedMs);
  const sinceMs = uncontradictedAnswer(contact)?.readOnlySinceMs ?? askedMs;
  contact.databaseAnswer = { askedMs, readOnlySinceMs: isReadOnly ? sinceMs : null };
}

/** Returns what main's PostgreSQL has just said. undefined: nothing, or its panel speaks for it again. */
export function answerOfSilentMain(
  context: Pick<PeersContext, 'clock' | 'memory'>,
  mainId: number,
): PeerContact['databaseAnswer'] {
  const answer = uncontradictedAnswer(contactWith(context, mainId));
  return answer !== undefined && bootMs(context) - answer.askedMs <= MAX_ANSWER_AGE_MS ? answer : undefined;
}

function uncontradictedAnswer({
  databaseAnswer,
  probedMs,
  databaseFailedMs,
}: PeerContact): PeerContact['databaseAnswer'] {
  const newsMs = Math.max(probedMs ?? 0, databaseFailedMs ?? 0);
  return databaseAnswer !== undefined && databaseAnswer.askedMs > newsMs ? databaseAnswer : undefined;
}
