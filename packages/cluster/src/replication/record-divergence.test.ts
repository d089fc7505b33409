/** Tests what a server writes down when it has diverged. An admin decides by it (docs/failover.md#the-old-main-returns). */
import { Fault } from '@proxpanel/contracts/fault';
import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { withMembership } from '../state/membership.ts';
import { aFollower, promotionOf, second, third } from '../testing/follower-in-memory.ts';
import { AT, supersededFence } from '../testing/old-main-in-memory.ts';

const [own, others] = [promotionOf(2, '0/2000000', { node_id: 2 }), promotionOf(3, '0/2100000', { node_id: 3 })];

test.each([
  ['its own last one, if it was main', [own, others], 2],
  ['that of the main which it followed last', [others], 3],
  ['the first one, if nobody was ever promoted', [], 1],
])('a server that has diverged names the term of its data: %s', async (_, rows, term) => {
  await using server = await aFollower({ rows, timeline: rows.at(-1)?.timeline ?? 1, end: 0x300_1600n });
  server.mainAnswers();
  expect(await server.follow()).toBe('diverged');
  expect(server.membership()?.divergence).toMatchObject({
    own_term: term,
    own_promotion_ids: rows.map((row) => row.promotion_id),
  });
});

test('rows are not counted from a promotion that came after the fork', async () => {
  // Nobody has recorded the promotion with which main left timeline 1.
  const forks = [{ timeline: 1, left_at_lsn: '0/2000000' }];
  await using server = await aFollower({ mains: [third], forks, end: 0x300_1600n });
  server.mainAnswers();
  expect(await server.follow()).toBe('diverged');
  expect(server.membership()?.divergence).toMatchObject({ fork_lsn: '0/2000000', rows_since_fork: [] });
});

test('a divergence is recorded even if its rows cannot be counted', async () => {
  await using server = await aFollower({ end: 0x300_1600n });
  const { replication } = server.context;
  server.mainAnswers();
  replication.countRowsSince = () => Promise.reject(new TypeError('A bug in the program.'));
  await expect(server.follow()).rejects.toThrow('A bug');
  replication.countRowsSince = () => Promise.reject(new Fault('DATABASE_DOWN', 'It is slow.'));
  expect(await server.follow()).toBe('diverged');
  expect(server.membership()?.divergence).toMatchObject({ fork_lsn: second.fork_lsn, rows_since_fork: [] });
});

test('safety.md#standings: nobody has diverged from a main that was replaced meanwhile', async () => {
  await using server = await aFollower({ end: 0x300_1600n });
  const { context } = server;
  server.mainAnswers();
  context.replication.countRowsSince = async () => {
    await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, term: 3, main_node_id: 3 })));
    return [];
  };
  expect(await server.follow()).toBe('not_yet');
  expect(server.membership()?.divergence).toBeNull();
  expect(server.events()).toEqual([]);
});

const attached = { main_node_id: 1, term: 1 };
const doubt = { since: AT, reason: 'It took writes.', took_writes: true };

test.each<[string, Partial<Membership>]>([
  ['a candidate that was fenced', { fence: supersededFence }],
  ['a secondary that took writes', { unproved: doubt }],
])('safety.md#histories: %s may have begun its timeline at the same LSN as main', async (_, changes) => {
  // Both servers began timeline 2, and neither recorded that promotion.
  const forks = [
    { timeline: 1, left_at_lsn: second.fork_lsn },
    { timeline: 2, left_at_lsn: third.fork_lsn },
  ];
  const membership = { attached, proved_line: { timeline: 1, fork: null }, ...changes };
  await using server = await aFollower({ membership, mains: [third], forks, timeline: 2, end: 0x300_1600n });
  server.mainAnswers();
  expect(await server.follow()).toBe('diverged');
  expect(server.membership()?.divergence).toMatchObject({ fork_lsn: second.fork_lsn, bytes_past_fork: 0x1600 });
});

test('safety.md#histories: its own timeline counts, also if the last look found PostgreSQL down', async () => {
  await using server = await aFollower({ membership: { attached, unproved: doubt }, timeline: 2 });
  const { outside } = server.server;
  outside.database = { ...outside.database, timeline: null };
  server.mainAnswers();
  expect(await server.follow()).toBe('diverged');
});

test('a return without new rows is not critical', async () => {
  await using server = await aFollower({ end: 0x300_0098n });
  server.mainAnswers();
  server.context.replication.countRowsSince = () => Promise.resolve([{ table: 'subscribers', rows: 0 }]);
  await server.follow();
  expect(server.events()).toMatchObject([{ type: 'node_diverged', severity: 'warning' }]);
});
