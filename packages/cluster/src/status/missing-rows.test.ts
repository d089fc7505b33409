/** The verdict names the rows of a list until each is added or given up (docs/failover.md#give-rows-up). */
import type { Checklist } from '@proxpanel/contracts/cluster/checklist';
import type { LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import { Fault } from '@proxpanel/contracts/fault';
import { sayRows } from '@proxpanel/failover/health/missing-rows';
import { expect, test, vi } from 'vitest';
import type { Membership } from '../ports/node-file.ts';
import { giveUpRows } from '../replication/lost-rows/give-up-rows.ts';
import { readAddedRows } from '../replication/lost-rows/read-added-rows.ts';
import { changeMembership } from '../state/change-membership.ts';
import { requireMembership } from '../state/membership.ts';
import { aMainWithLists, created, FORK_LSN } from '../testing/main-with-lists.ts';
import { promotion } from '../testing/old-main-in-memory.ts';
import { openListFacts, updateMissingRows } from './missing-rows.ts';

const ROWS = [created('subscribers', { id: '1' }), created('audit_log', {})];

async function aServer(changes: Partial<Membership> = {}) {
  const main = await aMainWithLists(changes);
  const { context, server } = main;
  const named = async (): Promise<string[]> => {
    await server.clock.runFor(6_000);
    await updateMissingRows(context);
    const lists = openListFacts(context, requireMembership(context.nodeFile.get()));
    return lists.flatMap(({ missing }) => sayRows(missing).map(({ sentence }) => sentence));
  };
  const isDiverged = () =>
    context.memory.probes.set(1, { lastFailedAtMs: null, reply: { fork_lsn: FORK_LSN } } as never);
  return { ...main, named, isDiverged };
}

test('invoices, payments and sessions have their own names, also in a list with a gap', async () => {
  await using main = await aServer();
  const changed = (table: string) => created(table, {}, { act: 'changed' });
  const rows = [
    ...['invoices', 'reseller_transactions', 'radacct', 'users'].map((table) => created(table, {})),
    ...ROWS,
  ];
  main.receive([...rows, changed('radacct'), changed('invoices')], { gaps: [{ code: 'structure', sentence: '' }] });
  expect(await main.named()).toEqual([
    '1 new subscriber',
    '1 invoice',
    '1 payment',
    '1 change',
    '2 sessions',
    '1 other row',
  ]);
});

test('the verdict and the page get the same count of renewals', async () => {
  await using main = await aServer();
  const earlier = { expires_at: '2040-01-01 12:00:00+00' };
  const renewal = created('subscribers', { expires_at: '2040-02-01 12:00:00+00' }, { act: 'changed', earlier });
  const id = main.receive([
    renewal,
    renewal,
    renewal,
    created('users', {}),
    created('invoices', {}, { act: 'deleted' }),
  ]);
  await giveUpRows(main.context, id, { number: 4 }, 'rania');
  expect(await main.named()).toEqual(['2 renewals', '1 change', '1 other row']);
  expect(await readAddedRows(main.context, id)).toMatchObject({
    open_renewals: 2,
    given_up_renewals: 1,
    manual: [1, 0],
  });
});

test('rows are named until they are given up, and again if the next main lacks that decision', async () => {
  await using main = await aServer();
  const id = main.receive(ROWS);
  expect([await main.named(), main.context.memory.openListIds]).toEqual([['1 new subscriber'], new Set([id])]);
  await giveUpRows(main.context, id, { number: 'all' }, 'rania');
  await main.named();
  expect([await main.named(), main.context.memory.openListIds]).toEqual([[], new Set()]);
  main.world.givenUp.clear();
  await changeMembership(main.context, (now) => ({ ...now, term: 3 }));
  expect(await main.named()).toEqual(['1 new subscriber']);
});

test('main tells a diverged server its count, which that server’s own condition names', async () => {
  await using main = await aServer();
  main.receive(ROWS);
  main.isDiverged();
  expect(await main.named()).toEqual([]);
  expect(main.context.memory.sharedVerdict.missing_rows).toMatchObject([{ node_id: 1, subscribers: 1, given_up: 0 }]);
});

test('a request that is repeated after the list was made ends its row, and a failed note hides no row', async () => {
  await using main = await aServer();
  const expiry = (ms: number) => new Date(main.context.clock.nowMs() + 86_400_000 + ms).toISOString();
  const key = { id: 'k', fingerprint: 'f', reply: '{"id":1}', expires_at: expiry(0) };
  main.receive([created('subscribers', { id: '1' }, { requests: [key] })]);
  const { findKeys } = main.context.addedRows;
  main.context.addedRows.findKeys = () => Promise.reject(new Fault('DATABASE_DOWN', 'No answer.'));
  expect(await main.named()).toEqual(['1 new subscriber']);
  main.context.addedRows.findKeys = findKeys;
  main.world.keys.set('k', { ...key, expires_at: expiry(5) });
  expect(await main.named()).toEqual([]);
});

test.each<[string, Partial<LostRowList>[], Partial<Membership>, number]>([
  ['a list that was made again', [{}, {}], {}, 1],
  ['a list that was made again with a gap', [{}, { gaps: [{ code: 'start_removed', sentence: '' }] }], {}, 2],
  ['two failovers', [{}, { fork_lsn: '0/4000000', last_lsn: '0/4001000' }], {}, 2],
  ['a removed member', [{ node_id: 9 }], {}, 1],
  ['another cluster', [{ cluster_id: 'other' }], {}, 0],
  ['a server that was promoted with its own rows', [{}], { promotions: [{ ...promotion, fork_lsn: '0/3001000' }] }, 0],
  ['a server that was promoted after its rejoin', [{}], { promotions: [{ ...promotion, fork_lsn: '0/3002000' }] }, 1],
])('with %s, as many lists count as are needed', async (_, heads, changes, count) => {
  await using main = await aServer(changes);
  for (const head of heads) main.receive(ROWS, head);
  expect(await main.named()).toHaveLength(count);
});

test.each([
  ['open', 1],
  ['waived', 0],
])('a list of an older panel whose task is %s keeps that state when the checklist is gone', async (state, count) => {
  await using main = await aServer();
  main.receive(ROWS, { cluster_id: undefined });
  const takeover = { from_node_id: 1, writing_at: main.world.lists[0]?.made_at };
  main.context.memory.newestChecklist = { takeover, lines: [{ kind: 'kept_rows', state }] } as Checklist;
  await main.named();
  main.context.memory.newestChecklist = null;
  expect(await main.named()).toHaveLength(count);
});

test('a list of an older panel whose server has not rejoined is still named after the rejoin', async () => {
  await using main = await aServer();
  main.receive(ROWS, { cluster_id: undefined });
  main.isDiverged();
  await main.named();
  main.context.memory.probes.clear();
  expect(await main.named()).toEqual(['1 new subscriber']);
});

test.each([
  [['list 0'], 0],
  [undefined, 0],
  [[], 1],
])('a secondary whose main follows %j names %i lists, and keeps its own copy', async (ids, count) => {
  await using secondary = await aServer({ main_node_id: 1 });
  const id = secondary.receive(ROWS);
  secondary.context.memory.probes.set(1, { reply: { followed_lists: ids } } as never);
  expect(await secondary.named()).toHaveLength(count);
  expect(secondary.context.memory).toMatchObject({
    openListIds: new Set([id]),
    sharedVerdict: { followed_lists: [id] },
  });
});

test('the server that is updated last follows the list that the other one has found open', async () => {
  await using main = await aServer();
  const id = main.receive(ROWS, { cluster_id: undefined });
  expect(await main.named()).toEqual([]);
  main.context.memory.probes.set(1, { reply: { followed_lists: [id] } } as never);
  expect(await main.named()).toEqual(['1 new subscriber']);
});

test('a list that cannot be read counts as a whole', async () => {
  await using main = await aServer();
  main.receive(ROWS);
  main.context.lostRowFiles.rows = () => {
    throw new Fault('HOST_FAULT', 'It is damaged.');
  };
  expect(await main.named()).toEqual(['1 new subscriber']);
});

test('a new count does not read the list again', async () => {
  await using main = await aServer();
  const id = main.receive([created('invoices', { id: '1' }), ...ROWS]);
  expect(await main.named()).toEqual(['1 new subscriber', '1 invoice']);
  const rows = vi.spyOn(main.context.lostRowFiles, 'rows');
  await giveUpRows(main.context, id, { number: 'all' }, 'rania');
  expect(await main.named()).toEqual([]);
  expect(rows).not.toHaveBeenCalled();
});
