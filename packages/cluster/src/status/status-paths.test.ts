import type { ClusterPath, WhatIsSeen } from '@proxpanel/contracts/health/paths';
import { expect, test } from 'vitest';
import { contactWith } from '../state/peer-contact.ts';
import { BOOT_MS, mainsPositions, NOW_MS, seenByMain, type SeenCluster } from '../testing/seen-cluster.ts';
import { readPaths } from './status-paths.ts';
import { readHealth } from './status-verdict.ts';

/** What the secondary says of its own paths while all is well. */
const well: WhatIsSeen = {
  members: [{ node_id: 1, heard_ms: 2_000, answers: true, rtt_ms: 12, wal: true }],
  redis: { state: 'replica', link_up: true },
};

const statesOf = ({ context, membership }: SeenCluster): string[] =>
  readPaths(context, membership).map(({ state }) => state);
const pathOf = ({ context, membership }: SeenCluster, kind: ClusterPath['kind']): ClusterPath | undefined =>
  readPaths(context, membership).find((path) => path.kind === kind);

test('each end says what it sees itself, and when it said so', () => {
  const main = seenByMain([{ sees: well }]);
  contactWith(main.context, 2).heardMs = BOOT_MS - 1_000;
  expect(statesOf(main)).toEqual(['ok', 'ok', 'ok']);
  const now = new Date(NOW_MS).toISOString();
  expect(pathOf(main, 'api')).toMatchObject({
    main: { works: true, heard_at: new Date(NOW_MS - 1_000).toISOString(), as_of: now },
    secondary: { works: true, heard_at: new Date(NOW_MS - 2_000).toISOString(), as_of: now },
  });
});

test('a path that works in one direction alone is told apart from a dead one', () => {
  const members = [{ node_id: 1, heard_ms: 90_000, answers: false, rtt_ms: null, wal: false }];
  const main = seenByMain([{ sees: { ...well, members } }]);
  expect(statesOf(main)).toEqual(['one_way', 'one_way', 'ok']);
  main.context.memory.positions = mainsPositions({ senders: [] });
  expect(pathOf(main, 'wal')?.state).toBe('dead');
});

test('what a silent server said last counts no more, and its age is told', () => {
  const main = seenByMain([{ sees: well }]);
  const probe = main.context.memory.probes.get(2);
  if (probe === undefined) throw new Error('The fixture has no probe.');
  main.pass(41_000);
  main.context.memory.probes.set(2, { ...probe, lastFailedAtMs: NOW_MS + 40_000 });
  contactWith(main.context, 2).failedMs = BOOT_MS + 40_000;
  main.context.memory.positions = null;
  expect(statesOf(main)).toEqual(['dead', 'unknown', 'unknown']);
  expect(pathOf(main, 'api')?.secondary).toMatchObject({ works: null, as_of: new Date(NOW_MS).toISOString() });
});

test('one call without an answer is no dead path while WAL flows, and is one as soon as WAL has stopped too', () => {
  const main = seenByMain([{ sees: well }]);
  main.pass(10_000);
  contactWith(main.context, 2).failedMs = BOOT_MS + 9_000;
  expect(pathOf(main, 'api')?.state).toBe('ok');
  main.context.memory.positions = mainsPositions({ senders: [] });
  expect(pathOf(main, 'api')?.state).toBe('one_way');
  main.context.memory.positions = mainsPositions();
  main.pass(60_000);
  expect(pathOf(main, 'api')?.state).toBe('one_way');
});

test('a server that is heard and does not answer: the path works in one direction, unless WAL flows', () => {
  const main = seenByMain([{ sees: well }]);
  const probe = main.context.memory.probes.get(2);
  if (probe === undefined) throw new Error('The fixture has no probe.');
  main.context.memory.probes.set(2, { ...probe, lastFailedAtMs: NOW_MS });
  contactWith(main.context, 2).heardMs = BOOT_MS;
  expect(pathOf(main, 'api')?.state).toBe('ok');
  main.context.memory.positions = mainsPositions({ senders: [] });
  expect(pathOf(main, 'api')?.state).toBe('one_way');
});

test('a path on which nothing has come for long is late', () => {
  const main = seenByMain([{ sees: well }]);
  contactWith(main.context, 2).heardMs = BOOT_MS - 61_000;
  expect(pathOf(main, 'api')?.state).toBe('late');
});

test('slow answers are told, as either end measures them', () => {
  const members = [{ node_id: 1, heard_ms: 2_000, answers: true, rtt_ms: 420, wal: true }];
  expect(pathOf(seenByMain([{ sees: { ...well, members } }]), 'api')).toMatchObject({ state: 'late', rtt_ms: 420 });
  expect(pathOf(seenByMain([{ sees: well }]), 'api')).toMatchObject({ state: 'ok', rtt_ms: 12 });
});

test('an older panel says nothing of its paths: this end alone counts, and cannot tell who copies its Redis', () => {
  const main = seenByMain();
  expect(statesOf(main)).toEqual(['ok', 'ok', 'unknown']);
  expect(pathOf(main, 'wal')?.secondary).toEqual({ works: null, heard_at: null, as_of: null });
});

test('a removed server has no paths', () => {
  const main = seenByMain([{ sees: well }]);
  const peers = main.membership.peers.map((peer) =>
    peer.node_id === 2 ? { ...peer, status: 'removed' as const } : peer,
  );
  expect(readPaths(main.context, { ...main.membership, peers })).toEqual([]);
});

test.each([
  ['Redis 7.0.15', false, 'Redis 7.0.15 on Node 2 is too old to copy Redis 8.0.2 on Node 1.'],
  ['Redis 8.0.2', false, 'The Redis connection between Node 1 and Node 2 is down.'],
  [undefined, false, 'The Redis connection between Node 1 and Node 2 is down.'],
  ['Redis 7.0.15', true, undefined],
])('names the cause if %s follows Redis 8, with link_up %s', (software, linkUp, sentence) => {
  const main = seenByMain([{ sees: { ...well, redis: { state: 'replica', link_up: linkUp, software } } }]);
  const view = { ...main.context.redis.view(), software: 'Redis 8.0.2' };
  Object.assign(main.context.redis, { view: () => view });
  readHealth(main.context);
  main.pass(15_000);
  const { conditions } = readHealth(main.context);
  expect(conditions.find(({ code }) => code === 'path_down')?.sentence).toBe(sentence);
});
