/**
 * Tests what a new main tells the other servers about its promotions. From this they decide whether they may follow it
 * (docs/safety.md#promotions).
 */
import { expect, test } from 'vitest';
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import type { AnnounceBody } from '@proxpanel/contracts/cluster/peer';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Fault } from '@proxpanel/contracts/fault';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { saveMissingPromotion } from './promote-database.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { promotionSteps } from './promotion-steps.ts';
import { testClock, testRandom } from '../testing/test-clock.ts';

function promotionOf(nodeId: number, term: number): Promotion {
  return {
    promotion_id: `0000000${String(term)}-0000-4000-8000-000000000000`,
    term,
    timeline: term + 1,
    fork_lsn: `0/${String(term)}000000`,
    node_id: nodeId,
    at: `2026-01-01T00:00:0${String(term)}.000Z`,
  };
}

const reignBefore = promotionOf(1, 2);
const ownPromotion = promotionOf(2, 3);
const forks = [ownPromotion].map(({ timeline, fork_lsn: lsn }) => ({ timeline: timeline - 1, left_at_lsn: lsn }));

/**
 * Creates server 2, main of term 3, whose panel has just been restarted. Only its database knows that server 1 was main in
 * term 2.
 */
async function startedAgain(listPromotions: () => Promise<Promotion[]>) {
  const temporary = await temporaryNodeFile(
    membershipOf({
      node_id: 2,
      main_node_id: 2,
      term: 3,
      peers: [peerOf(1), peerOf(2)],
      promotions: [ownPromotion],
    }),
  );
  const told: AnnounceBody[] = [];
  const context = {
    log: recordingLog(),
    memory: createClusterMemory(),
    nodeFile: temporary.file,
    own: { version: '1.0.0', address: '127.0.0.1', apiUrl: 'http://127.0.0.1', postgresPort: 1, redisPort: 2 },
    database: { view: () => ({ state: 'writable', timeline: 4 }) },
    rows: { listPromotions },
    replication: { timelineHistory: () => Promise.resolve({ timeline: 4, forks }) },
    peers: { call: (_route: string, _target: unknown, body: AnnounceBody) => Promise.resolve(told.push(body)) },
  } as unknown as ClusterContext;
  const announce = async () => promotionSteps.announce?.(context, {} as Operation, AbortSignal.timeout(10_000));
  return { told, announce, [Symbol.asyncDispose]: () => temporary[Symbol.asyncDispose]() };
}

test('safety.md#promotions: a panel started again in the middle of telling tells of the reign before as well, though node.json does not know it', async () => {
  await using main = await startedAgain(() => Promise.resolve([reignBefore, ownPromotion]));
  await main.announce();
  expect(main.told).toMatchObject([{ term: 3, promotions: [reignBefore, ownPromotion], forks }]);
});

test.each([
  ['the database is away', () => Promise.reject(new Fault('DATABASE_DOWN', 'It is away.'))],
  ['its own promotion is not recorded', () => Promise.resolve([reignBefore])],
])('safety.md#promotions: a list that may have a gap is told to nobody: %s', async (_, listPromotions) => {
  await using main = await startedAgain(listPromotions);
  await expect(main.announce()).rejects.toMatchObject({ code: 'DATABASE_DOWN' });
  expect(main.told).toEqual([]);
});

/**
 * Creates a main of term 3 whose database went on to timeline 5 without the panel's knowledge. `meanwhile` changes the
 * membership while the panel reads PostgreSQL's history. Nothing here can promote the database.
 */
async function onAnUnseenTimeline(meanwhile: object) {
  const temporary = await temporaryNodeFile(
    membershipOf({ node_id: 2, main_node_id: 2, term: 3, promotions: [ownPromotion] }),
  );
  const timelineHistory = async () => {
    await temporary.file.update((file) => ({
      ...file,
      membership: file.membership === null ? null : { ...file.membership, ...meanwhile },
    }));
    return { timeline: 5, forks: [...forks, { timeline: 4, left_at_lsn: '0/5000000' }] };
  };
  const context = {
    memory: createClusterMemory(),
    nodeFile: temporary.file,
    clock: testClock({ nowMs: () => 0 }),
    random: testRandom,
    replication: { timelineHistory },
  } as unknown as ClusterContext;
  return {
    keep: () => saveMissingPromotion(context),
    membership: () => temporary.file.get().membership,
    [Symbol.asyncDispose]: () => temporary[Symbol.asyncDispose](),
  };
}

test('safety.md#promotions: a promotion that nobody saw is kept as PostgreSQL tells of it', async () => {
  await using main = await onAnUnseenTimeline({});
  expect(await main.keep()).toMatchObject({ term: 3, timeline: 5, fork_lsn: '0/5000000', node_id: 2 });
  expect(main.membership()?.promotions).toMatchObject([ownPromotion, { timeline: 5 }]);
});

const fence = { kind: 'superseded', at: '2026-01-01T00:00:00.000Z', reason: 'Superseded.', term: 3 } as const;

test.each([
  ['it was fenced', { fence }],
  ['a higher term was met', { term: 4 }],
  ['another server is main', { main_node_id: 1 }],
])(
  'safety.md#fail-safe: a main that is looked after promotes nothing, and what was met meanwhile stands: %s',
  async (_, meanwhile) => {
    await using main = await onAnUnseenTimeline(meanwhile);
    expect(await main.keep()).toBeUndefined();
    expect(main.membership()).toMatchObject({ ...meanwhile, promotions: [ownPromotion] });
  },
);

test('a Redis that does not answer delays a promotion by two seconds, and its step counts as skipped', async () => {
  await using server = await aServerInMemory({ node_id: 2 });
  const { context, clock } = server;
  Object.assign(context, { redis: { stopFollowing: () => Promise.withResolvers<void>().promise } });
  const promoting = promotionSteps.promote_redis?.(context, {} as Operation, context.ending);
  await clock.runFor(2_000);
  expect(await promoting).toMatchObject({ skipped: true });
});
