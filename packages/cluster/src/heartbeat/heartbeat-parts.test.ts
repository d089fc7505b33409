import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import type { Peer } from '@proxpanel/contracts/cluster/peer';
import type { ClusterEvent } from '@proxpanel/contracts/cluster/events';
import { createHeartbeatMemory } from './context.ts';
import {
  journalToSend,
  noteBeat,
  removeTakenEvents,
  tagOfPeers,
  tagOfUnchangedPeers,
  takeJournal,
} from './heartbeat-parts.ts';
import { createClusterMemory } from '../loops/cluster-context.ts';
import { testClock } from '../testing/test-clock.ts';
import { membershipOf, peerOf, temporaryNodeFile } from '../testing/node-file.ts';
import type { Membership } from '../ports/node-file.ts';
import type { ClusterRowsPort } from '../ports/ports.ts';

const peer = (nodeId: number, status: Peer['status'] = 'online'): Peer => ({
  node_id: nodeId,
  server_id: `00000000-0000-4000-8000-00000000000${String(nodeId)}`,
  status,
  display_name: `Node ${String(nodeId)}`,
  role: 'secondary',
  address: '10.0.0.1',
  api_url: 'http://10.0.0.1',
  postgres_port: 5_432,
  redis_port: 6_379,
});

test('any change of any member is another tag, and the same list made anew is the same', () => {
  const memory = createHeartbeatMemory();
  const tag = tagOfPeers(memory, [peer(1), peer(2)]);
  expect(tagOfPeers(memory, [peer(1), peer(2)])).toBe(tag);
  expect(tagOfPeers(memory, [peer(1), peer(2, 'late')])).not.toBe(tag);
  expect(tagOfPeers(memory, [peer(1)])).not.toBe(tag);
});

test('a server says the tag only while it holds the list that main gave it: what it changed itself is sent anew', () => {
  const given = [peer(1), peer(2)];
  const heard = { tag: 'a', text: JSON.stringify(given) };
  expect(tagOfUnchangedPeers(heard, [peer(1), peer(2)])).toBe('a');
  expect(tagOfUnchangedPeers(heard, [peer(1), { ...peer(2), role: 'main' }])).toBeNull();
  expect(tagOfUnchangedPeers(null, given)).toBeNull();
});

const nowMs = Date.UTC(2026, 0, 1);
const eventOf = (nodeId: number | null, changes: Partial<ClusterEvent> = {}): ClusterEvent => ({
  id: randomUUID(),
  at: new Date(nowMs).toISOString(),
  type: 'main_fenced',
  node_id: nodeId,
  actor: 'system',
  severity: 'critical',
  message: 'Superseded.',
  rule: null,
  details: {},
  ...changes,
});

async function aSecondary(journal: readonly ClusterEvent[], changes: Partial<Membership> = {}) {
  const peers = [peerOf(1), peerOf(2)];
  const temporary = await temporaryNodeFile(membershipOf({ node_id: 2, peers, ...changes }));
  await temporary.file.update((file) => ({ ...file, journal: [...journal] }));
  const context = { nodeFile: temporary.file, memory: createClusterMemory() };
  return {
    context,
    journal: () => temporary.file.get().journal,
    [Symbol.asyncDispose]: temporary[Symbol.asyncDispose],
  };
}

test('a member tells of itself alone, little at a time, and nothing that would fill main’s disk', async () => {
  const many = Array.from({ length: 30 }, () => eventOf(2));
  const huge = eventOf(2, { details: { text: 'x'.repeat(9_000) } });
  await using secondary = await aSecondary([huge, eventOf(1), ...many]);
  const sent = journalToSend(secondary.context);
  expect(sent).toEqual(many.slice(0, 20));
});

test('main takes what a member may tell, and says which: another’s, a huge one and one of the future are not among it', async () => {
  const written: ClusterEvent[] = [];
  const rows = {
    appendEvents: (events: readonly ClusterEvent[]) => Promise.resolve(void written.push(...events)),
  } as unknown as ClusterRowsPort;
  const good = [eventOf(2), eventOf(null)];
  const bad = [
    eventOf(1),
    eventOf(2, { details: { text: 'x'.repeat(9_000) } }),
    eventOf(2, { at: new Date(nowMs + 48 * 3_600_000).toISOString() }),
  ];
  const clock = testClock({ nowMs: () => nowMs });
  expect(await takeJournal({ rows, clock }, 2, [...bad, ...good])).toEqual(good.map(({ id }) => id));
  expect(written).toEqual(good);
  // Most heartbeats bring no event, and need no transaction.
  const unasked = { appendEvents: () => expect.fail('Nothing is to be written.') } as unknown as ClusterRowsPort;
  expect(await takeJournal({ rows: unasked, clock }, 2, bad)).toEqual([]);
});

test('the page gets the last 96 heartbeats of each server', () => {
  const context = { clock: testClock(), memory: createClusterMemory() };
  for (let beat = 0; beat < 100; beat += 1) {
    noteBeat({ ...context, clock: testClock({ bootSeconds: () => beat }) }, 2);
  }
  const beats = context.memory.beats.get(2) ?? [];
  expect([beats.length, beats.at(0), beats.at(-1)]).toEqual([96, 4_000, 99_000]);
});

test('what main has taken leaves the journal of a server that follows, and is not sent twice by one that does not', async () => {
  const [first, second] = [eventOf(2), eventOf(2)];
  await using follower = await aSecondary([first, second]);
  await removeTakenEvents(follower.context, [first.id]);
  expect(follower.journal()).toEqual([second]);

  const fence = { kind: 'superseded', at: new Date(nowMs).toISOString(), reason: 'Superseded.', term: 2 } as const;
  await using fenced = await aSecondary([first, second], { fence });
  await removeTakenEvents(fenced.context, [first.id]);
  expect(fenced.journal()).toEqual([first, second]);
  expect(journalToSend(fenced.context)).toEqual([second]);
  // Once an event has left the journal, its id is not kept for ever.
  await fenced.context.nodeFile.update((file) => ({ ...file, journal: [second] }));
  await removeTakenEvents(fenced.context, []);
  expect([...fenced.context.memory.takenEvents]).toEqual([]);
  await fenced.context.nodeFile.update((file) => ({ ...file, membership: null }));
  await removeTakenEvents(fenced.context, [second.id]);
  expect(fenced.journal()).toEqual([second]);
});

test('main still takes an event of exactly 8000 characters, and one that is exactly a day ahead', async () => {
  const space = 8_000 - JSON.stringify(eventOf(2, { message: '' })).length;
  const at = new Date(nowMs + 24 * 3_600_000).toISOString();
  const events = [eventOf(2, { message: 'x'.repeat(space) }), eventOf(2, { at })];
  const rows = { appendEvents: () => Promise.resolve() } as unknown as ClusterRowsPort;
  expect(await takeJournal({ rows, clock: testClock({ nowMs: () => nowMs }) }, 2, events)).toHaveLength(2);
});
