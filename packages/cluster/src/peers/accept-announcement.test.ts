/** Tests what an announcement of another member changes here (docs/safety.md#terms). */
import { Fault } from '@proxpanel/contracts/fault';
import type { AnnounceBody } from '@proxpanel/contracts/cluster/peer';
import { expect, test } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { peerOf } from '../testing/node-file.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { acceptAnnouncement } from './accept-announcement.ts';

const promotion = {
  promotion_id: 'a3f0c1de-0000-4000-8000-000000000002',
  term: 2,
  timeline: 2,
  fork_lsn: '0/4000000',
  node_id: 2,
  at: '2026-01-01T00:00:00.000Z',
};
const candidate = peerOf(2, { address: '10.0.0.2', role: 'main' });
const promoted: AnnounceBody = {
  term: 2,
  main: candidate,
  promotion_id: promotion.promotion_id,
  promotions: [promotion],
  timeline: 2,
  forks: [],
};
const claimed: AnnounceBody = { ...promoted, promotion_id: null, promotions: [], timeline: null };

/** Creates a server that hears node 2. `follow`: what its Redis does when it is told to follow the new main. */
async function aServer(changes: Partial<Membership>, follow: () => Promise<void> = () => Promise.resolve()) {
  const server = await aServerInMemory(changes);
  const { context, members } = server;
  let follows = 0;
  Object.assign(context, { redis: { follow: () => ((follows += 1), follow()) } });
  const answers = members.get(2)?.answers ?? {};
  answers['peerStatus'] = () => ({ term: 2 });
  return {
    server,
    context,
    follows: () => follows,
    membership: () => context.nodeFile.get().membership,
    hear: (body: AnnounceBody) => acceptAnnouncement(context, body, 2),
  };
}

test('a secondary follows the announced main at once, also with its Redis, and knows where its timeline began', async () => {
  const { server, context, follows, membership, hear } = await aServer({ node_id: 3 });
  await using _ = server;
  expect(await hear(promoted)).toEqual({ ok: true, effective_role: 'secondary', writes_shut: true });
  expect(membership()).toMatchObject({ term: 2, main_node_id: 2 });
  expect(membership()?.peers.find((peer) => peer.node_id === 2)?.address).toBe('10.0.0.2');
  expect(context.memory.mainsPromotions).toMatchObject({ nodeId: 2, promotions: [promotion], askedMs: null });
  expect(context.memory.mainsEnd?.history.at(-1)?.lsn).toBe(0x4000000n);
  expect(follows()).toBe(1);
  expect(context.memory.standingFaults.size).toBe(0);
  // The new main repeats it when the answer was lost.
  expect(await hear(promoted)).toMatchObject({ ok: true });
});

test('safety.md#terms: main answers a claim only when its database takes no writes any more', async () => {
  const { server, context, follows, hear } = await aServer({});
  await using _ = server;
  server.outside.seeDatabase('writable');
  server.takesMs['replication.fence'] = 4_000;
  expect(await hear(claimed)).toEqual({ ok: true, effective_role: 'secondary', writes_shut: true });
  expect(server.outside.database.state).toBe('recovery');
  // The candidate is not main yet. So its promotions do not count, and no Redis follows it.
  expect([context.memory.mainsPromotions, context.memory.mainsEnd, follows()]).toEqual([null, null, 0]);
});

test('safety.md#terms: main does not say that its writes are shut while its PostgreSQL still takes them', async () => {
  const { server, hear } = await aServer({});
  await using _ = server;
  const { replication, rows } = server.context;
  const fence = () => Promise.reject(new Fault('HOST_FAULT', 'It hangs.'));
  const appendEvents = () => Promise.resolve();
  Object.assign(server.context, { replication: { ...replication, fence }, rows: { ...rows, appendEvents } });
  server.outside.seeDatabase('writable');
  expect(await hear(claimed)).toMatchObject({ writes_shut: false });
});

test('safety.md#terms: the fence that a heartbeat has begun ends before the answer', async () => {
  const fence = { kind: 'superseded', at: '2026-01-01T00:00:00.000Z', reason: 'Superseded.', term: 2 } as const;
  const { server, hear } = await aServer({ term: 2, main_node_id: 2, fence });
  await using _ = server;
  server.outside.seeDatabase('writable');
  expect(await hear(promoted)).toMatchObject({ writes_shut: true });
});

test('a main that gives its role away says nothing of its writes while its PostgreSQL is down', async () => {
  const handover = {
    operation_id: 'a3f0c1de-0000-4000-8000-000000000009',
    candidate_node_id: 2,
    term: 1,
    own_timeline: 1,
    side: 'main' as const,
    state: 'granted' as const,
    way: 'stop' as const,
    good_until: { boot_id: 'this-boot', boot_ms: 112_000 },
  };
  const { server, hear } = await aServer({ handover });
  await using _ = server;
  server.outside.seeDatabase('down');
  expect(await hear(claimed)).toMatchObject({ writes_shut: false });
});

test('a Redis that cannot follow the new main yet is told on the page, and does not stop the announcement', async () => {
  const away = () => Promise.reject(new Fault('REDIS_DOWN', 'Redis is away.'));
  const { server, context, hear } = await aServer({ node_id: 3 }, away);
  await using _ = server;
  expect(await hear(promoted)).toMatchObject({ ok: true });
  expect(context.memory.standingFaults.get('redis_follow')).toMatchObject({
    sentence: expect.stringContaining('Redis is away.'),
  });
});

test('an announcement of a term that is over, or by somebody else, changes nothing', async () => {
  const { server, context, hear } = await aServer({ node_id: 3, term: 3 });
  await using _ = server;
  const before = context.nodeFile.get();
  await expect(hear(promoted)).rejects.toMatchObject({ code: 'STALE_TERM' });
  await expect(acceptAnnouncement(context, { ...promoted, term: 4 }, 1)).rejects.toMatchObject({ code: 'BAD_TOKEN' });
  expect([context.nodeFile.get(), context.memory.mainsPromotions]).toEqual([before, null]);
});
