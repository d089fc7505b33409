/** Tests a server that hears of a new main long after its promotion, for example because its panel hung (docs/safety.md#fresh). */
import type { AnnounceBody } from '@proxpanel/contracts/cluster/peer';
import { behindMs } from '@proxpanel/failover/replication/end-of-wal';
import { expect, test } from 'vitest';
import { readArbiter } from '../lease/read-arbiter.ts';
import { mainsEndOf } from '../observing/note-mains-end.ts';
import { peerOf } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { acceptAnnouncement } from './accept-announcement.ts';
import { probePeers } from './probe-peers.ts';

const FORK = 0x4000000n;

/** Creates node 3. Node 2 was promoted at the fork 15 s ago, and has written since. Its clock is `aheadMs` ahead. */
async function aLateServer(aheadMs = 0) {
  const server = await aServerInMemory({ node_id: 3, term: 2, main_node_id: 2 });
  const { context, outside, members } = server;
  Object.assign(context, { redis: { follow: () => Promise.resolve() } });
  const mainsTime = (agoMs: number) => new Date(outside.wallMs + aheadMs - agoMs).toISOString();
  const promotionOf = (timeline: number, fork_lsn: string, agoMs: number) => ({
    promotion_id: `a3f0c1de-0000-4000-8000-00000000000${String(timeline)}`,
    term: timeline,
    timeline,
    fork_lsn,
    node_id: 2,
    at: mainsTime(agoMs),
  });
  const earlier = [promotionOf(0, '0/100', 900_000), promotionOf(1, '0/1000000', 800_000)];
  const last = promotionOf(2, '0/4000000', 15_000);
  const reign = { term: 2, timeline: 2, forks: [], promotions: [...earlier, last] };
  const announcement: AnnounceBody = { ...reign, main: peerOf(2), promotion_id: last.promotion_id };
  const status = { ...outside.status, ...reign, node_id: 2, main_node_id: 2, write_lsn: '0/5000000' };
  return Object.assign(server, {
    probe: () => {
      Object.assign(members.get(2)?.answers ?? {}, { peerStatus: () => ({ ...status, at: mainsTime(0) }) });
      return probePeers(context, context.ending);
    },
    announce: () => acceptAnnouncement(context, announcement, 2),
    readArbiter: () => {
      outside.arbiter = arbiterWith({ nodeId: 2, timeline: 2, lsn: 0x5000000n }, { main: null, term: 2 });
      return readArbiter(context, context.ending);
    },
    /** The age of the oldest write that a server with this WAL lacks. */
    behindSeconds: (heldLsn: bigint) =>
      Math.round(behindMs(mainsEndOf(context) ?? expect.fail('Nothing is known of main.'), heldLsn) / 1_000),
  });
}

test('safety.md#fresh: a probe shows since when the writes of a new main are missing, whatever its clock says', async () => {
  await using server = await aLateServer(3_600_000);
  await server.probe();
  expect(server.behindSeconds(FORK)).toBe(15);
});

test.each([
  ['before', ['announce', 'readArbiter']],
  ['after', ['readArbiter', 'announce']],
] as const)(
  'safety.md#fresh: so does a late announcement that is read %s main’s position in the arbiter',
  async (_, order) => {
    await using server = await aLateServer();
    for (const step of order) await server[step]();
    expect(server.behindSeconds(FORK)).toBe(15);
  },
);

test('safety.md#fresh: a server that has streamed past the fork does not count from the promotion', async () => {
  await using server = await aLateServer();
  await server.probe();
  await server.announce();
  expect(server.behindSeconds(FORK + 8n)).toBe(0);
});

test('safety.md#fresh: an announcement from a clock that is ahead does not hide the writes that follow it', async () => {
  await using server = await aLateServer(3_600_000);
  await server.announce();
  await server.clock.runFor(20_000);
  await server.readArbiter();
  expect(server.behindSeconds(FORK)).toBe(20);
});
