/** What main shows between a change and the next answer of its secondary. */
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { expect, test } from 'vitest';
import { contactWith } from '../state/peer-contact.ts';
import { BOOT_MS, mainsPositions, NOW_MS, seenByMain, WELL } from '../testing/seen-cluster.ts';
import { readNodes, rowOfPeer } from './status-nodes.ts';
import { readPaths } from './status-paths.ts';
import { readVerdict } from './status-verdict.ts';

const sees = (works: boolean): PeerStatusReply['sees'] => ({
  members: [{ node_id: 1, heard_ms: 0, answers: true, rtt_ms: 1, wal: works }],
  redis: { state: 'replica', link_up: works },
});
const ATTACHED = { term: 2, receiver_streaming: true, sees: sees(true) };

/** WAL flows, but the last probe is from before that. */
function afterChange(change: 'switchover' | 'clone' = 'switchover') {
  const main = seenByMain([{ term: 1, receiver_streaming: false, sees: sees(false) }]);
  const { context, membership } = main;
  const code = (): string => readVerdict(context).code;
  if (change === 'clone') context.memory.heartbeats.set(2, { atWallMs: NOW_MS, cloning: true });
  code();
  context.memory.heartbeats.clear();
  if (change === 'switchover') Object.assign(membership, { term: 2 });
  const answer = (reply: Partial<PeerStatusReply>) => Object.assign(context.memory.probes.get(2)?.reply ?? {}, reply);
  return { ...main, code, answer, paths: () => readPaths(context, membership).map(({ state }) => state) };
}

test.each(['switchover', 'clone'] as const)('a probe from before a %s is no fault, for 15 s', (change) => {
  const main = afterChange(change);
  expect([main.code(), main.paths()]).toEqual(['catching_up', ['ok', 'unknown', 'unknown']]);
  main.pass(15_000);
  expect([main.code(), main.paths()]).toEqual(['not_armed', ['ok', 'one_way', 'one_way']]);
});

test('once both ends agree, the next fault shows with the next probe', () => {
  const main = afterChange();
  main.answer(ATTACHED);
  expect(main.code()).toBe('protected');
  main.context.memory.positions = mainsPositions({ senders: [] });
  // Until it has answered again, it may be cut off, and about to take over.
  expect(main.code()).toBe('starting');
  contactWith(main.context, 2).heardMs = BOOT_MS + 1;
  expect(main.code()).toBe('no_wal');
});

test('a Redis link that still runs from the old main to the new one is no fault, for 15 s', () => {
  const main = afterChange();
  const { redis } = main.context;
  const view = { ...redis.view(), state: 'replica', linkUp: true };
  Object.assign(redis, { view: () => view });
  main.answer({ ...ATTACHED, sees: { members: sees(true)?.members ?? [], redis: { state: 'main', link_up: null } } });
  expect(main.paths()).toEqual(['ok', 'ok', 'unknown']);
  main.pass(15_000);
  expect(main.paths()).toEqual(['ok', 'ok', 'dead']);
});

test('a blocker that does not end by itself is not hidden', () => {
  const main = afterChange();
  main.answer({ ...ATTACHED, blocks: { ...WELL, automatic: [{ code: 'disk_full', sentence: 'The disk is full.' }] } });
  expect(readVerdict(main.context).level).toBe('at_risk');
});

test('a silent secondary is not catching up', () => {
  const main = afterChange();
  Object.assign(main.context.memory.probes.get(2) ?? {}, { lastFailedAtMs: NOW_MS, lastFailure: 'No answer.' });
  expect(main.code()).not.toBe('catching_up');
});

test('a lost main was last seen when its silence began, whatever its row and the last probe say', () => {
  const { context, membership, ...second } = seenByMain([{}], { main_node_id: 2 });
  contactWith(context, 2).heardMs = BOOT_MS + 17_000;
  second.pass(56_000);
  const stored = { last_heartbeat_at: new Date(NOW_MS + 25_000).toISOString() };
  const rows = membership.peers.map((peer) => ({ ...rowOfPeer(peer), ...stored }));
  expect(readNodes(context, membership, rows)[1]?.last_seen_at).toBe(new Date(NOW_MS + 17_000).toISOString());
});

test('a server that does not follow main shows no old figures of the others', () => {
  const fence = { at: new Date(NOW_MS).toISOString(), kind: 'superseded', reason: 'Replaced.' };
  const { context, membership } = seenByMain([{}], { main_node_id: 2 });
  const rows = membership.peers.map((peer) => ({ ...rowOfPeer(peer), subscriber_count: 4 }));
  expect(readNodes(context, membership, rows)[1]?.subscriber_count).toBe(4);
  expect(readNodes(context, Object.assign(membership, { fence }), rows)[1]?.subscriber_count).toBeNull();
});
