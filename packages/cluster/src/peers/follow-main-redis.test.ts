/** Tests whose Redis this server follows, and when it tells that Redis has lost its data (docs/safety.md#redis). */
import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import type { Membership } from '../ports/node-file.ts';
import { membershipOf, peerOf } from '../testing/node-file.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { followMainRedis, lookAtRedis, tryFollowingMainRedis } from './follow-main-redis.ts';

async function followedBy(changes: Partial<Membership>): Promise<unknown[]> {
  await using server = await aServerInMemory(changes);
  const followed: unknown[] = [];
  const follow = (main: unknown) => Promise.resolve(void followed.push(main));
  Object.assign(server.context, { redis: { follow } });
  await followMainRedis(server.context);
  return followed;
}

test.each([
  ['on', true],
  ['starting', true],
  ['ending', false],
  ['off', false],
] as const)('a secondary follows main’s Redis with its own login; with TLS %s', async (tls, isThroughPanel) => {
  const main = peerOf(1, { address: '10.0.0.1', redis_port: 6_380, api_url: 'https://10.0.0.1' });
  const { settings, redis_replication: login } = membershipOf();
  const changes = { node_id: 2, peers: [main, peerOf(2)], settings: { ...settings, tls }, redis_replication: login };
  const panelUrl = isThroughPanel ? 'https://10.0.0.1' : null;
  expect(await followedBy(changes)).toEqual([{ host: '10.0.0.1', port: 6_380, login, panelUrl }]);
});

test('main’s Redis follows nobody, and neither does that of a server that does not know its main', async () => {
  expect(await followedBy({})).toEqual([]);
  expect(await followedBy({ node_id: 2, main_node_id: 9 })).toEqual([]);
});

test('a role change does not wait for a Redis that hangs, and its later fault is shown', async () => {
  await using server = await aServerInMemory({ node_id: 2, peers: [peerOf(1), peerOf(2)] });
  const { context, clock } = server;
  const following = Promise.withResolvers<void>();
  Object.assign(context, { redis: { follow: () => following.promise } });
  await Promise.all([tryFollowingMainRedis(context), clock.runFor(2_000)]);
  following.reject(new Fault('REDIS_DOWN', 'No answer.'));
  await clock.runFor(1);
  expect(context.memory.standingFaults.has('redis_follow')).toBe(true);
});

test('safety.md#redis: a loss of Redis’ data is told once, and another one again', async () => {
  await using server = await aServerInMemory();
  const { context } = server;
  let alert: string | null = null;
  let seen: string | null = null;
  const look = () => Promise.resolve({ alert: (seen = alert) });
  Object.assign(context, { redis: { view: () => ({ alert: seen }), look } });
  for (const next of [null, 'Redis came back empty.', 'Redis came back empty.', 'Redis is full.', null]) {
    alert = next;
    await lookAtRedis(context);
  }
  const journal = context.nodeFile.get().journal;
  expect(journal.map(({ message }) => message)).toEqual(['Redis came back empty.', 'Redis is full.']);
  expect(journal[0]).toMatchObject({ type: 'redis_alert', severity: 'critical', node_id: 1 });
});
