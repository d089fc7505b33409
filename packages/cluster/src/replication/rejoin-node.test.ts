/** Tests when a former main counts as repaired. Only then it may become main again (docs/safety.md#rejoin). */
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import { expect, test } from 'vitest';
import { rememberMainsPromotions } from '../observing/promotions.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { completeRejoin, evaluateRejoin } from './rejoin-node.ts';

const promotion: Promotion = {
  promotion_id: 'a3f0c1de-0000-4000-8000-000000000002',
  term: 2,
  timeline: 2,
  fork_lsn: '0/3000000',
  node_id: 1,
  at: '2026-01-01T00:00:00.000Z',
};
const fence = { kind: 'superseded', at: promotion.at, reason: 'Superseded.', term: 2 } as const;

/** Creates node 2, which was main until node 1 was promoted. Its database has these rows about promotions. */
async function aFormerMain(held: readonly Promotion[]) {
  const server = await aServerInMemory(
    { node_id: 2, term: 2, fence },
    { rows: { listPromotions: () => held }, replication: { receivedHistory: () => ({ timeline: 1, forks: null }) } },
  );
  const said = { nodeId: 1, term: 2, promotions: [promotion], timeline: 2, forks: [], askedMs: 0 };
  rememberMainsPromotions(server.context, said);
  const isFenced = () => server.context.nodeFile.get().membership?.fence != null;
  return { server, isFenced, [Symbol.asyncDispose]: () => server[Symbol.asyncDispose]() };
}

test('safety.md#rejoin: data without main’s promotion are not main’s, whatever streams', async () => {
  await using former = await aFormerMain([]);
  await expect(completeRejoin(former.server.context)).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(former.isFenced()).toBe(true);
  await using other = await aFormerMain([{ ...promotion, promotion_id: 'a3f0c1de-0000-4000-8000-000000000003' }]);
  await expect(completeRejoin(other.server.context)).rejects.toMatchObject({ code: 'BLOCKED' });
});

test('safety.md#rejoin: with main’s promotion it follows again, but not while it takes writes', async () => {
  await using former = await aFormerMain([promotion]);
  const { context, outside } = former.server;
  outside.seeDatabase('writable');
  expect(evaluateRejoin(context)).toMatchObject([{ code: 'writable' }]);
  await expect(completeRejoin(context)).rejects.toMatchObject({ code: 'BLOCKED' });
  expect(former.isFenced()).toBe(true);
  outside.seeDatabase('recovery');
  expect(evaluateRejoin(context)).toEqual([]);
  await completeRejoin(context);
  expect(former.isFenced()).toBe(false);
  expect(evaluateRejoin(context)).toMatchObject([{ code: 'not_diverged' }]);
});

test('safety.md#rejoin: nobody repairs a main, because that would delete its rows', async () => {
  await using main = await aServerInMemory({ fence });
  expect(evaluateRejoin(main.context)).toMatchObject([{ code: 'is_main' }]);
});
