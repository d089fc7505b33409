/** Tests when a secondary takes over main's list of promotions (docs/safety.md#promotions). */
import type { Promotion } from '@proxpanel/contracts/cluster/role-change';
import { expect, test } from 'vitest';
import { rememberMainsPromotions } from '../observing/promotions.ts';
import type { Membership } from '../ports/node-file.ts';
import { withMembership } from '../state/membership.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { copyMainsPromotions } from './attach-to-main.ts';

const promotionOf = (number: number): Promotion => ({
  promotion_id: `a3f0c1de-0000-4000-8000-00000000000${String(number)}`,
  term: number,
  timeline: number,
  fork_lsn: '0/3000000',
  node_id: 1,
  at: '2026-01-01T00:00:00.000Z',
});
const [first, second, own] = [promotionOf(2), promotionOf(3), promotionOf(4)];
const attached = { node_id: 2, term: 3, attached: { main_node_id: 1, term: 3 }, promotions: [own] };

/** Creates a secondary of node 1, whose list has two promotions. The rows of `held` have arrived. */
async function aSecondary(held: readonly Promotion[] | null, changes: Partial<Membership> = {}) {
  const listPromotions = async () => {
    await world.meanwhile();
    return held;
  };
  const server = await aServerInMemory({ ...attached, ...changes }, { rows: { listPromotions } });
  const world = { meanwhile: (): Promise<unknown> => Promise.resolve() };
  const said = { nodeId: 1, term: 3, promotions: [first, second], timeline: 3, forks: [], askedMs: 0 };
  rememberMainsPromotions(server.context, said);
  return { server, world, listed: () => server.context.nodeFile.get().membership?.promotions };
}

test('safety.md#promotions: main’s list replaces the own one once all its rows have arrived', async () => {
  const { server, listed } = await aSecondary([second, own, first]);
  await using _ = server;
  await copyMainsPromotions(server.context);
  expect(listed()).toEqual([first, second]);
  // After that there is nothing to do.
  server.calls.length = 0;
  await copyMainsPromotions(server.context);
  expect(server.calls).toEqual([]);
});

test.each([
  ['a row is still on its way', [first, own], {}],
  ['it was not compared with main', [first, second], { attached: null }],
  ['its cluster was disbanded', [first, second], { is_active: false }],
] satisfies [string, Promotion[], Partial<Membership>][])(
  'safety.md#promotions: a server keeps its own list while %s',
  async (_, held, changes) => {
    const { server, listed } = await aSecondary(held, changes);
    await using _server = server;
    await copyMainsPromotions(server.context);
    expect(listed()).toEqual([own]);
  },
);

test('safety.md#promotions: nothing is copied from a main that has not said its list, or while the rows cannot be read', async () => {
  const { server, listed } = await aSecondary([first, second]);
  await using _ = server;
  const { context, outside, calls } = server;
  const said = context.memory.mainsPromotions;
  context.memory.mainsPromotions = null;
  await copyMainsPromotions(context);
  context.memory.mainsPromotions = said;
  outside.seeDatabase('down');
  await copyMainsPromotions(context);
  expect([listed(), calls]).toEqual([[own], []]);
  await context.nodeFile.update((file) => ({ ...file, membership: null }));
  await copyMainsPromotions(context);
});

test.each([
  ['a newer term', { term: 4, attached: { main_node_id: 1, term: 4 } }],
  ['a doubt about its data', { attached: null }],
])('safety.md#promotions: a list is not written over %s that came meanwhile', async (_, changes) => {
  const { server, world, listed } = await aSecondary([first, second]);
  await using _server = server;
  const { nodeFile } = server.context;
  world.meanwhile = () => nodeFile.update((file) => withMembership(file, (now) => ({ ...now, ...changes })));
  await copyMainsPromotions(server.context);
  expect(listed()).toEqual([own]);
});

test('a server that does not follow main does not ask its database for main’s rows', async () => {
  const { server } = await aSecondary([first, second], { attached: null });
  await using _ = server;
  await copyMainsPromotions(server.context);
  expect(server.calls).toEqual([]);
});
