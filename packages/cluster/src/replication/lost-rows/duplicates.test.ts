/** Which rows main has already, may have, or lacks (docs/safety.md#duplicates). `money-after-failover.pg.test.ts` has the SQL. */
import type { RequestKey, StoredRow } from '@proxpanel/contracts/cluster/lost-rows';
import { expect, test } from 'vitest';
import type { VerifiedPeer } from '../../ports/peer-ports.ts';
import { aMainWithLists, created } from '../../testing/main-with-lists.ts';
import { addAllRows } from './add-all-rows.ts';
import { addLostRow } from './add-lost-row.ts';
import { giveUpRows } from './give-up-rows.ts';
import { acceptMerge } from './merge-harmless-list.ts';
import { readAddedRows } from './read-added-rows.ts';
import { requireList } from './read-lost-rows.ts';
import { settleRepeats } from './settle-repeats.ts';

const HOUR_MS = 3_600_000;

async function aMain() {
  const main = await aMainWithLists();
  const { context, world } = main;
  const forkMs = context.clock.nowMs();
  /** @param hours when the request was committed, from the fork. */
  const keyOf = (id: string, hours: number, reply: object | null, fingerprint = 'same'): RequestKey => ({
    ...{ id, fingerprint, reply: JSON.stringify(reply) },
    expires_at: new Date(forkMs + (hours + 24) * HOUR_MS).toISOString(),
  });
  const commit = (key: RequestKey): void => void world.keys.set(key.id, key);
  const addAll = (id: string, preview = false) =>
    addAllRows(context, id, { preview, after: 0, with_changes: true }, 'rania');
  const add = (id: string, number: number, choice?: 'add' | 'already_there') =>
    addLostRow(context, id, { number, with_new_key: true, if_duplicate: choice }, 'rania');
  return { ...main, keyOf, commit, addAll, add };
}

const payment = (id: number, amount = 500) => ({ id: String(id), reseller_id: '3', amount_minor: String(amount) });
const invoice = (id: number, subscriber: number | null) => ({
  ...{ id: String(id), subscriber_id: subscriber?.toString() ?? null, subscriber_name: 'anna', amount_minor: '10' },
});
const paid = (id: number, ...requests: (RequestKey | null)[]) =>
  created('reseller_transactions', payment(id), requests.length === 0 ? {} : { requests });
const anna = { id: '7', username: 'anna', created_at: '2026-01-01 10:00:00+00', row_version: '0' };

test.each([
  ['at once', 0, 0.01, 'same', 'there'],
  ['24 h after the fork', 1, 24, 'same', 'there'],
  ['over 24 h after the fork', 2, 25, 'same', 'suspected'],
  ['24 h before the old main took the key anew', 23, -1, 'same', 'suspected'],
  ['with another request', 0, 0.01, 'other', 'suspected'],
])('main has committed the same key %s', async (_, lostHours, mainsHours, fingerprint, expected) => {
  await using main = await aMain();
  const id = main.receive([paid(1, main.keyOf('k', lostHours, { id: 1 }))]);
  main.commit(main.keyOf('k', mainsHours, { id: 34 }, fingerprint));
  const isThere = expected === 'there';
  const result = await main.addAll(id, true);
  expect([result.added, result.already_there]).toEqual([{}, isThere ? { reseller_transactions: 1 } : undefined]);
  expect(result.skipped.map(({ reason }) => reason.code)).toEqual(isThere ? [] : ['SUSPECTED_DUPLICATE']);
  for (let round = 0; round < 2; round += 1) await settleRepeats(main.context, requireList(main.context, id));
  expect(main.world.added).toMatchObject(isThere ? [{ by: 'system', was_there: true, new_key: { id: '34' } }] : []);
  expect(main.world.audit).toMatchObject(isThere ? [{ act: 'already_there', row: 'reseller_transactions 34' }] : []);
});

test.each<[string, (key: RequestKey, other: RequestKey) => (RequestKey | null)[]]>([
  ['by plain SQL', (key) => [key, null]],
  ['by a request that was not repeated', (key, other) => [key, other]],
])('a row that was also written %s needs an admin, and then follows main’s id', async (_, requestsOf) => {
  await using main = await aMain();
  const id = main.receive([paid(1, ...requestsOf(main.keyOf('k', 0, { id: 1 }), main.keyOf('other', 0, { id: 1 })))]);
  main.commit(main.keyOf('k', 1, { id: 34 }));
  await expect(main.add(id, 0)).rejects.toMatchObject({
    code: 'CONFIRMATION_NEEDED',
    details: { field: 'if_duplicate' },
  });
  expect(await main.add(id, 0, 'already_there')).toMatchObject({ was_there: true, new_key: { id: '34' } });
  expect([...main.world.keys.values()]).toEqual([main.keyOf('k', 1, { id: 34 })]);
});

test('a repeated request that named another person’s id on main is only suspected', async () => {
  await using main = await aMain();
  const requests = [main.keyOf('k', 0, { id: 1, subscriber_id: 7 })];
  const id = main.receive([created('subscribers', anna), created('invoices', invoice(1, 7), { requests })]);
  main.world.tables['subscribers'] = [{ ...anna, username: 'stranger' }];
  main.commit(main.keyOf('k', 1, { id: 34, subscriber_id: 7 }));
  await settleRepeats(main.context, requireList(main.context, id));
  expect((await main.addAll(id)).skipped).toMatchObject([{ name: 'anna', reason: { code: 'SUSPECTED_DUPLICATE' } }]);
});

test('a repeated change is already there, and one whose key main has used otherwise is not written unasked', async () => {
  await using main = await aMain();
  const renamed = (key: RequestKey): StoredRow =>
    created('subscribers', { ...anna, username: 'hanna' }, { act: 'changed', main: anna, requests: [key] });
  const id = main.receive([renamed(main.keyOf('k', 0, { id: 7 })), renamed(main.keyOf('reused', 0, { id: 7 }))]);
  main.world.tables['subscribers'] = [anna];
  main.commit(main.keyOf('k', 1, { id: 7 }));
  main.commit(main.keyOf('reused', 1, { id: 9 }, 'other'));
  expect(await main.addAll(id)).toMatchObject({ changed: {}, already_there: { subscribers: 1 }, skipped_count: 1 });
  expect(main.world.added).toMatchObject([{ new_key: null }]);
  await main.add(id, 0, 'add');
  expect(main.world.tables['subscribers']).toMatchObject([{ username: 'hanna' }]);
  expect(main.world.countedSessions).toEqual([`hanna ${String(main.world.lists[0]?.forked_at)}`]);
});

test('an added row brings its key with main’s ids, and a changed invoice number is named', async () => {
  await using main = await aMain();
  const reply = { id: 34, number: 'INV-000034', subscriber_id: 7, amount_minor: 7 };
  const requests = [main.keyOf('k', 0, reply), main.keyOf('expired', -24, reply), main.keyOf('no reply', 0, null)];
  const id = main.receive([created('subscribers', anna), created('invoices', invoice(34, 7), { requests })]);
  Object.assign(main.world.tables, { subscribers: [{ ...anna, username: 'stranger' }], invoices: [invoice(34, 7)] });
  expect((await main.addAll(id, true)).new_numbers).toEqual([{ from: 'INV-000034', to: null }]);
  expect([main.world.keys.size, main.world.countedSessions]).toEqual([0, []]);
  expect(await main.addAll(id)).toMatchObject({
    renumbered: 2,
    new_numbers: [{ from: 'INV-000034', to: 'INV-000901' }],
  });
  expect([...main.world.keys.values()]).toEqual([
    main.keyOf('k', 0, { id: 901, number: 'INV-000901', subscriber_id: 901, amount_minor: 7 }),
    requests[2],
  ]);
  expect(main.world.audit.at(-1)).toMatchObject({ changes: { number: ['INV-000034', 'INV-000901'] } });
  expect(main.world.countedSessions).toEqual(['anna 2026-01-01 10:00:00+00']);
});

test('the key that one row of a transaction has brought does not hide the others', async () => {
  await using main = await aMain();
  const key = main.keyOf('k', 0, { id: 1 });
  expect((await main.addAll(main.receive([paid(1, key), paid(2, key)]))).added).toEqual({ reseller_transactions: 2 });
});

test('each of main’s payments stands for one of the list, also in a later call', async () => {
  await using main = await aMain();
  const id = main.receive([paid(1), paid(2), paid(3), created('reseller_transactions', payment(4, 600))]);
  Object.assign(main.world.tables, { reseller_transactions: [payment(34)], users: [{ id: '3', username: 'shop' }] });
  const { added, skipped } = await main.addAll(id);
  expect([added, skipped.map(({ name }) => name)]).toEqual([{ reseller_transactions: 1 }, ['shop', 'shop', 'shop']]);
  expect(await main.add(id, 3, 'already_there')).toMatchObject({ new_key: { id: '34' } });
  await main.add(id, 2);
  await expect(main.add(id, 1, 'already_there')).rejects.toMatchObject({ code: 'NOT_AVAILABLE' });
  expect((await main.addAll(id)).added).toEqual({ reseller_transactions: 1 });
  expect(main.world.tables['reseller_transactions']).toHaveLength(4);
});

test('of main’s equal payments, the one with the row’s key stands for it', async () => {
  await using main = await aMain();
  const id = main.receive([paid(1, main.keyOf('k', 0, { id: 1 }), null)]);
  main.world.tables['reseller_transactions'] = [payment(34), payment(35), payment(36)];
  main.commit(main.keyOf('k', 1, { id: 35 }));
  expect(await main.add(id, 0, 'already_there')).toMatchObject({ new_key: { id: '35' } });
});

test.each([2, null])('an invoice to the same subscriber (%s) names main’s number', async (subscriber) => {
  await using main = await aMain();
  main.world.tables['invoices'] = [invoice(100_001, 2)];
  await expect(main.add(main.receive([created('invoices', invoice(1, subscriber))]), 0)).rejects.toThrow('INV-100001');
});

test('rows are given up one by one or together, once, and Add all leaves them out', async () => {
  await using main = await aMain();
  const { context, world } = main;
  const id = main.receive([created('audit_log', {}), created('subscribers', anna), paid(1), paid(2)]);
  const giveUp = async (number: number | 'all') => (await giveUpRows(context, id, { number }, 'rania')).given_up;
  await expect(giveUp(9)).rejects.toMatchObject({ code: 'NOT_FOUND' });
  expect([await giveUp(0), await giveUp(0)]).toEqual([{ reseller_transactions: 1 }, {}]);
  await main.add(id, 1);
  expect([await giveUp('all'), await giveUp('all')]).toEqual([{ subscribers: 1 }, {}]);
  expect(world.audit.filter((row) => 'act' in row && row.act === 'give_up')).toEqual([
    { by: 'rania', act: 'give_up', row: 'reseller_transactions 2', changes: { amount_minor: 500 } },
    { by: 'rania', act: 'give_up', row: id, changes: { name: 'Node 1', subscribers: 1 } },
  ]);
  expect((await main.addAll(id)).added).toEqual({});
  await main.add(id, 0);
  expect(await readAddedRows(context, id)).toMatchObject({ given_up: [2], given_up_counts: { subscribers: 1 } });
  main.gate.writesAllowed = false;
  await expect(giveUp('all')).rejects.toMatchObject({ code: 'READ_ONLY' });
});

test('a list that is longer than what Add all holds in memory is added whole, oldest first', async () => {
  await using main = await aMain();
  const ids = Array.from({ length: 10_060 }, (_, index) => String(index));
  const id = main.receive(ids.map((each) => created('radpostauth', { id: each })));
  const numbers: number[] = [];
  main.context.addedRows.change = (_, work) =>
    work({
      table: async () => ({}),
      readAhead: async () => undefined,
      added: async (number: number) => numbers.push(number),
    } as never);
  await main.addAll(id);
  const oldestFirst = ids.map(Number).toReversed();
  expect(numbers).toEqual([...oldestFirst, ...oldestFirst]);
});

test('a new row whose repeated change has hit another row is only suspected', async () => {
  await using main = await aMain();
  const requests = ['sell', 'renew'].map((key) => main.keyOf(key, 0, { id: 7 }));
  const id = main.receive([created('subscribers', { ...anna, row_version: '1' }, { requests })]);
  main.commit(main.keyOf('sell', 1, { id: 8 }));
  main.commit(main.keyOf('renew', 1, { id: 7 }));
  await expect(main.add(id, 0)).rejects.toThrow(/may be a duplicate.*has changed it afterwards/);
});

test('a row that was given up stays so when its list is made again', async () => {
  await using main = await aMain();
  await giveUpRows(main.context, main.receive([paid(1)]), { number: 'all' }, 'rania');
  await main.addAll(main.receive([paid(1), created('reseller_transactions', payment(2, 600))]));
  expect(main.world.tables['reseller_transactions']).toEqual([payment(2, 600)]);
});

test('a row with a repeated change and another one is not already there, and neither key is stored on the admin’s word', async () => {
  await using main = await aMain();
  const requests = ['other', 'repeated'].map((key) => main.keyOf(key, 0, { id: 7 }));
  const id = main.receive([
    created('subscribers', { ...anna, username: 'hanna' }, { act: 'changed', main: anna, requests }),
  ]);
  main.world.tables['subscribers'] = [anna];
  main.commit(main.keyOf('repeated', 1, { id: 7 }));
  await expect(main.add(id, 0)).rejects.toThrow(/same idempotency key\.$/);
  expect(await main.add(id, 0, 'already_there')).toMatchObject({ was_there: true, new_key: null });
  expect([...main.world.keys.keys()]).toEqual(['repeated']);
});

test('the reply to another request under the same key does not say which row is main’s', async () => {
  await using main = await aMain();
  const id = main.receive([paid(1, main.keyOf('k', 0, { id: 1 }))]);
  const mains = main.keyOf('k', 1, { id: 34 }, 'other');
  main.commit(mains);
  await expect(main.add(id, 0, 'already_there')).rejects.toMatchObject({ code: 'NOT_AVAILABLE' });
  await main.add(id, 0, 'add');
  expect(main.world.keys.get('k')).toEqual(mains);
});

test('a payment that was typed again gets the lost key, with main’s id', async () => {
  await using main = await aMain();
  const id = main.receive([paid(1, main.keyOf('k', 0, { id: 1 }))]);
  main.world.tables['reseller_transactions'] = [payment(34)];
  await main.add(id, 0, 'already_there');
  expect(main.world.keys.get('k')).toEqual(main.keyOf('k', 0, { id: 34 }));
});

test('a repeated payment for the same reseller is already there, and keeps its id if main’s is the same', async () => {
  await using main = await aMain();
  const reply = { id: 1, reseller_id: 3 };
  const id = main.receive([paid(1, main.keyOf('k', 0, reply))]);
  main.commit(main.keyOf('k', 1, reply));
  expect(await main.add(id, 0)).toMatchObject({ was_there: true, new_key: null });
});

test('a repeated deletion is already there', async () => {
  await using main = await aMain();
  const more = { act: 'deleted', old: null, main: invoice(1, 7), requests: [main.keyOf('k', 0, { subscriber_id: 7 })] };
  const id = main.receive([created('invoices', {}, more as Partial<StoredRow>)]);
  main.commit(main.keyOf('k', 1, { subscriber_id: 7 }));
  expect(await main.add(id, 0)).toMatchObject({ was_there: true });
});

test('a repeated change does not give its row the id in main’s reply', async () => {
  await using main = await aMain();
  const id = main.receive([{ ...paid(1, main.keyOf('k', 0, { id: 1 })), act: 'changed' }]);
  main.commit(main.keyOf('k', 1, { id: 34 }));
  expect(await main.add(id, 0)).toMatchObject({ was_there: true, new_key: null });
});

test.each([
  ['is about another row', { id: 2 }, { id: 34 }],
  ['names no row', null, null],
])('a new row is only suspected if the reply to its repeated request %s', async (_, lost, mains) => {
  await using main = await aMain();
  const id = main.receive([paid(1, main.keyOf('k', 0, lost))]);
  main.commit(main.keyOf('k', 1, mains));
  await expect(main.add(id, 0)).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED' });
});

test('main’s key with the same expiry and another request raises a suspicion', async () => {
  await using main = await aMain();
  const id = main.receive([paid(1, main.keyOf('k', 0, { id: 1 }))]);
  main.commit(main.keyOf('k', 0, { id: 1 }, 'other'));
  await expect(main.add(id, 0)).rejects.toMatchObject({ code: 'CONFIRMATION_NEEDED' });
});

test('a stored reply gets main’s ids only where it named this row and its present subscriber', async () => {
  await using main = await aMain();
  const requests = [
    main.keyOf('moved', 0, { id: 34, subscriber_id: 6 }),
    main.keyOf('other', 0, { id: 2, subscriber_id: 7 }),
  ];
  const id = main.receive([created('subscribers', anna), created('invoices', invoice(34, 7), { requests })]);
  main.world.tables['subscribers'] = [{ ...anna, username: 'stranger' }];
  await main.addAll(id);
  expect([...main.world.keys.values()]).toEqual(requests);
});

test('a row that waits for its subscriber does not keep main from noting the other repeats', async () => {
  await using main = await aMain();
  const [forAnna, other] = [{ id: 1, subscriber_id: 7 }, { id: 2 }];
  const id = main.receive([
    created('subscribers', anna),
    created('invoices', invoice(2, null), { requests: [main.keyOf('other', 0, other)] }),
    created('invoices', invoice(1, 7), { requests: [main.keyOf('k', 0, forAnna)] }),
  ]);
  for (const key of [main.keyOf('k', 1, forAnna), main.keyOf('other', 1, other)]) main.commit(key);
  await settleRepeats(main.context, requireList(main.context, id));
  expect(main.world.added).toMatchObject([{ number: 1, was_there: true }]);
});

test('main merges the new and the changed sessions of a harmless list without an admin', async () => {
  await using main = await aMain();
  const session = (id: string, time: string) => ({
    radacctid: id,
    acctuniqueid: id,
    username: 'anna',
    nasipaddress: '10.0.0.1',
    acctupdatetime: `2026-01-01 ${time}:00+00`,
  });
  main.world.tables['radacct'] = [session('3', '12:00')];
  const rows = [
    created('radacct', session('3', '12:05'), { act: 'changed' }),
    created('radacct', session('4', '12:05')),
  ];
  const caller = { nodeId: 1, usedPreviousSecret: false } as VerifiedPeer;
  await acceptMerge(main.context, { list_id: main.receive(rows), after: 0 }, caller);
  expect(main.world.tables['radacct']).toMatchObject([session('3', '12:05'), { acctuniqueid: '4' }]);
  expect(main.world.added).toMatchObject([{ by: 'system' }, { by: 'system' }]);
});

test('a row with several edits is already there on the admin’s word if main has all their keys', async () => {
  await using main = await aMain();
  const edits = { act: 'changed' as const, entries: ['e1', 'e2'], entry_columns: [['amount_minor'], ['amount_minor']] };
  const id = main.receive([{ ...paid(1, main.keyOf('one', 0, null), main.keyOf('two', 0, null)), ...edits }]);
  for (const key of ['one', 'two']) main.commit(main.keyOf(key, 1, null, 'other'));
  expect(await main.add(id, 0, 'already_there')).toMatchObject({ was_there: true });
});

test.each([
  ['is already there', '0', { was_there: true }],
  ['needs a choice if the old main has changed it since', '1', { code: 'ROW_CHANGED' }],
])('an account whose creation was repeated %s', async (_, version, outcome) => {
  await using main = await aMain();
  Object.assign(main.context, { seal: { prove: () => 'code' } });
  main.world.moreColumns['users'] = ['note', 'row_version'];
  const account = { id: '3', username: 'karim', note: 'old', row_version: version };
  main.world.tables['users'] = [{ ...account, id: '9', note: 'main' }];
  const id = main.receive([created('users', account, { requests: [main.keyOf('k', 0, { id: 3 }), null] })]);
  main.commit(main.keyOf('k', 1, { id: 9 }));
  expect(await main.add(id, 0, 'already_there').catch((error: unknown) => error)).toMatchObject(outcome);
});
