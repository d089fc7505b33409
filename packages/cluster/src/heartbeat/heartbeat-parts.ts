/**
 * The parts of a heartbeat that both sides use: when the last heartbeats arrived, the tag of the list of members, and the
 * events of a server that cannot write to its database (docs/architecture.md#events).
 */
import { createHash } from 'node:crypto';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import type { HeartbeatContext, HeartbeatMemory, HeardPeers } from './context.ts';
import { standingOf } from '../state/membership.ts';
import { withoutEvents } from '../state/record-event.ts';
import { bootMs } from '../state/peer-contact.ts';

/**
 * The page shows the last 48 heartbeat intervals. This limit is higher, because a server that is being cloned sends several
 * heartbeats in one interval.
 */
const KEPT_BEATS = 96;

/**
 * Remembers the present time. Main calls this when a heartbeat arrives, and a secondary calls it when main has accepted its
 * heartbeat.
 */
export function noteBeat(context: Pick<HeartbeatContext, 'clock' | 'memory'>, nodeId: number): void {
  const { beats } = context.memory;
  beats.set(nodeId, [...(beats.get(nodeId) ?? []), bootMs(context)].slice(-KEPT_BEATS));
}

/**
 * Main: returns the tag (a hash) of its list of members. If a secondary already has this list, main's reply to its heartbeat
 * contains only the tag.
 */
export function tagOfPeers(memory: Pick<HeartbeatMemory, 'ownTag'>, peers: readonly Peer[]): string {
  // Equivalent mutant (ConditionalExpression 2): The same tag is computed again, which only costs time.
  if (memory.ownTag?.peers === peers) return memory.ownTag.tag;
  const tag = createHash('sha256').update(JSON.stringify(peers)).digest('base64url');
  memory.ownTag = { peers, tag };
  return tag;
}

/**
 * Secondary: returns the tag of the list that main sent. null if main sent none, or if this server has changed the list
 * since.
 */
export function tagOfUnchangedPeers(heard: HeardPeers | null, peers: readonly Peer[]): string | null {
  return heard !== null && heard.text === JSON.stringify(peers) ? heard.tag : null;
}

const EVENTS_AT_ONCE = 20;
/** Maximum length of one event as JSON. Without this limit, a member could fill main's disk with large events. */
const LARGEST_EVENT_CHARS = 8_000;
const NEWEST_AHEAD_MS = 24 * 3_600_000;

/**
 * Returns the oldest events that main has not stored yet, 20 at most. An event that is too large is never sent, and stays in
 * this server's journal.
 */
export function journalToSend({ nodeFile, memory }: Pick<HeartbeatContext, 'nodeFile' | 'memory'>): ClusterEvent[] {
  const { journal, membership } = nodeFile.get();
  const nodeId = membership?.node_id ?? null;
  return journal
    .filter((event) => !memory.takenEvents.has(event.id) && isAcceptable(event, nodeId))
    .slice(0, EVENTS_AT_ONCE);
}

/**
 * Writes a member's events to main's database, and returns the ids of the written events. Ignores an event that is about
 * another member, too large, or more than 24 h in the future.
 *
 * So the pages of all servers show these events. For example, each page must say that two servers were main at the same time
 * (docs/safety.md#two-servers-alone).
 */
export async function takeJournal(
  context: Pick<HeartbeatContext, 'rows' | 'clock'>,
  nodeId: number,
  events: readonly ClusterEvent[],
): Promise<string[]> {
  const latestMs = context.clock.nowMs() + NEWEST_AHEAD_MS;
  const acceptable = events.filter((event) => isAcceptable(event, nodeId) && Date.parse(event.at) <= latestMs);
  if (acceptable.length > 0) await context.rows.appendEvents(acceptable);
  return acceptable.map((event) => event.id);
}

function isAcceptable(event: ClusterEvent, nodeId: number | null): boolean {
  const isOwn = event.node_id === null || event.node_id === nodeId;
  return isOwn && JSON.stringify(event).length <= LARGEST_EVENT_CHARS;
}

/**
 * Removes the events that main has stored from this server's journal, because replication copies them to this server's
 * database. A server that does not follow main gets no copy, so it keeps its events in the journal. Otherwise its page would
 * not show why it takes no writes.
 */
export async function removeTakenEvents(
  context: Pick<HeartbeatContext, 'nodeFile' | 'memory'>,
  taken: readonly string[],
): Promise<void> {
  const { journal, membership } = context.nodeFile.get();
  for (const id of taken) context.memory.takenEvents.add(id);
  const { takenEvents } = context.memory;
  for (const id of takenEvents) if (!journal.some((event) => event.id === id)) takenEvents.delete(id);
  if (membership === null || standingOf(membership) !== 'following') return;
  if (!journal.some((event) => takenEvents.has(event.id))) return;
  await context.nodeFile.update((file) => withoutEvents(file, takenEvents));
}
