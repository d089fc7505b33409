/** Lists the rows of two servers that have parted, from their journals. */
import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ReadRowsOptions } from '@proxpanel/cluster/ports/lost-row-ports';
import { MAX_ASKED_ENTRIES, nameOfRow, type FoundRow } from '@proxpanel/contracts/cluster/lost-rows';
import { pendingKey } from '@proxpanel/panel/idempotency-ports';
import { createAddedRows } from '../panel-store/added-rows.ts';
import { prepareDatabase } from '../panel-store/panel-role.ts';
import { createSubscriberStore } from '../panel-store/subscribers.ts';
import { lsnOf, promoteSecondary, startPair, type Node, type Pair } from '../testing/standby.ts';
import { createLostRows } from './lost-rows.ts';

const NAMES = ['early', 'renewed', 'deleted', 'secret', 'secret twice', 'busy', 'shared', 'online', 'back'];
const LISTED = [
  'back changed',
  'busy changed',
  'deleted deleted',
  'early changed',
  'new created',
  'renewed changed',
  'secret changed',
  'secret twice changed',
];
const hide = (secret: string): string => secret;

let pair: Pair;
let fork: bigint;
let beforeShared: bigint;
let list: Awaited<ReturnType<typeof listOf>>;

async function listOf(own: Node, other: Node, options: Partial<ReadRowsOptions> = {}) {
  const others = createLostRows(other.connections.cluster);
  const found: FoundRow[] = [];
  const take = async (more: readonly FoundRow[]) => void found.push(...more);
  const head = await createLostRows(own.connections.cluster).read({
    ...{ fork, end: await lsnOf(own), hide, take, signal: new AbortController().signal },
    compareJournals: others.compareJournals,
    ...options,
  });
  const versions = await others.compare(found, { nextXid: 0, hide });
  const rows = found.map((row, index) => ({ ...row, ...versions[index] }));
  const subscribers = new Map(
    rows.filter(({ table }) => table === 'subscribers').map((row) => [nameOfRow(row.old ?? row.main ?? null), row]),
  );
  return {
    ...head,
    rows,
    subscribers,
    acts: [...subscribers].map(([name, { act }]) => `${String(name)} ${act}`).sort(),
  };
}

beforeAll(async () => {
  pair = await startPair();
  const { server, connections } = pair.main;
  await prepareDatabase({ connections, nodeFile: connections.nodeFile, log: connections.log, radius: null });
  await server.query(`
    CREATE DOMAIN district AS text NOT NULL DEFAULT 'north'; ALTER TABLE subscribers ADD district district;
    INSERT INTO users (username, role, password_hash) VALUES ('shop', 'reseller', '');
    INSERT INTO subscribers (username, password_sealed, expires_at) SELECT unnest('{${NAMES.join()}}'::text[]), 'a', '2040-01-01Z';
    INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor) VALUES (3, 'deleted', 1), (3, 'deleted', 2); CHECKPOINT`);
  const early = new pg.Client({ connectionString: server.url() });
  await early.connect();
  await early.query("BEGIN; UPDATE subscribers SET note = 'open at the fork', password_sealed = 'b' WHERE id = 1");
  beforeShared = await lsnOf(pair.main);
  const manyEdits = `DO $$ BEGIN FOR n IN 0..${String(MAX_ASKED_ENTRIES)} LOOP
    UPDATE subscribers SET note = n WHERE username = 'shared'; COMMIT; END LOOP; END $$`;
  // The open transaction keeps every version of the row, so these edits take several seconds.
  await server.query(manyEdits, [], { timeoutMs: 120_000 });
  fork = await promoteSecondary(pair);
  await early.query('COMMIT');
  await early.end();
  const store = createSubscriberStore(connections.panel);
  const keyed = (id: string, work: () => Promise<unknown>) =>
    pendingKey.run({ id, fingerprint: 'f', replyOf: () => ({}) }, work);
  for (let rowVersion = 0; rowVersion < 12; rowVersion += 1)
    await keyed(`key ${String(rowVersion)}`, () =>
      store.update({ id: 6, rowVersion, owner: null }, { note: String(rowVersion) }, 'karim'),
    );
  await server.query(`
    UPDATE subscribers SET expires_at = '2040-02-01Z' WHERE id = 2; UPDATE subscribers SET expires_at = '2040-03-01Z' WHERE id = 2;
    UPDATE subscribers SET password_sealed = 'b' WHERE id IN (4, 5); UPDATE subscribers SET open_sessions = 1 WHERE id = 8;
    DELETE FROM subscribers WHERE id = 9; INSERT INTO subscribers (id, username) OVERRIDING SYSTEM VALUE VALUES (9, 'back');
    INSERT INTO subscribers (username, reseller_id) VALUES ('new', 1), ('came and went', NULL); UPDATE subscribers SET note = 'later' WHERE id = 10;
    INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor) VALUES (11, 'came and went', 3);
    DELETE FROM subscribers WHERE id = 3; INSERT INTO subscribers (id, username) OVERRIDING SYSTEM VALUE VALUES (3, 'deleted');
    UPDATE invoices SET subscriber_id = 3 WHERE id = 2;
    DELETE FROM subscribers WHERE id = 11; UPDATE invoices SET status = 'paid' WHERE id = 2`);
  await keyed('deletion', () => store.remove({ id: 3, rowVersion: 0, owner: null }, 'karim'));
  await pair.secondary.server.query(`
    UPDATE subscribers SET open_sessions = 1; UPDATE subscribers SET note = 'on main' WHERE id IN (2, 4);
    UPDATE subscribers SET password_sealed = 'c' WHERE id IN (1, 5)`);
  list = await listOf(pair.main, pair.secondary);
}, 180_000);
afterAll(() => pair[Symbol.asyncDispose]());

test('lists each changed row once, newest first, also of a transaction that began long before the fork', () => {
  expect(list).toMatchObject({ usesJournal: true, acts: LISTED });
  const times = list.rows.map(({ at }) => at ?? '');
  expect(times).toEqual(times.toSorted().toReversed());
});

test('has the values at the fork, and of a new row those at its creation', () => {
  expect(list.subscribers.get('renewed')?.earlier).toEqual({ expires_at: '2040-01-01 00:00:00+00' });
  expect(list.subscribers.get('renewed')).toMatchObject({
    old: { expires_at: '2040-03-01 00:00:00+00' },
    is_changed_on_main: true,
  });
  expect(list.subscribers.get('new')).toMatchObject({ earlier: { note: '' }, reseller: { username: 'shop' } });
});

test('lists the deletion of a subscriber who has redialled, and leaves the invoices attached', () => {
  expect(list.subscribers.get('deleted')).toMatchObject({
    is_changed_on_main: false,
    by: 'karim',
    requests: [null, { id: 'deletion' }],
  });
  const invoices = list.rows.filter(({ table }) => table === 'invoices');
  expect(invoices.map(({ old, requests }) => [old?.['id'], old?.['subscriber_id'], requests])).toEqual([
    ['2', '3', undefined],
    ['3', null, undefined],
  ]);
});

test('knows whether main has changed a password too, in both directions', async () => {
  expect(list.subscribers.get('secret')?.earlier).toEqual({ password_sealed: String.raw`hidden:\x61` });
  expect(list.subscribers.get('secret twice')?.earlier).toEqual({ password_sealed: 'hidden:' });
  const { subscribers } = await listOf(pair.secondary, pair.main);
  expect(subscribers.get('early')).toMatchObject({ earlier: { password_sealed: 'hidden:' }, is_changed_on_main: true });
});

test('keeps the first and the newest keys of a row, and marks that some are left out', () => {
  const keys = list.subscribers.get('busy')?.requests?.map((key) => key?.id.slice(4));
  expect(keys).toEqual(['0', undefined, '4', '5', '6', '7', '8', '9', '10', '11']);
  expect(list.subscribers.get('busy')?.entry_columns?.[0]?.toSorted()).toEqual(['note', 'row_version', 'updated_at']);
});

test('leaves out shared entries after a fork that was stated too early', async () => {
  expect((await listOf(pair.main, pair.secondary, { fork: beforeShared })).acts).toEqual(LISTED);
});

test("reads only the journal's rows up to the fork itself", async () => {
  const { acts, tables } = await listOf(pair.main, pair.secondary, { end: fork });
  expect([acts, tables.map(({ name }) => name)]).toEqual([LISTED, ['subscribers', 'invoices']]);
});

test('keeps the oldest rows at the limit, and counts the others', async () => {
  const { acts, missing } = await listOf(pair.secondary, pair.main, { maxRows: { other: 2 } });
  expect([acts, missing.leftOut]).toEqual([['renewed changed', 'secret changed'], 2]);
});

test('knows an added change by its origin, on both servers', async () => {
  const { connections } = pair.secondary;
  await prepareDatabase({ connections, nodeFile: connections.nodeFile, log: connections.log, radius: null });
  const entries = list.subscribers.get('new')?.entries ?? [];
  await createAddedRows(connections, String).change(crypto.randomUUID(), async (adding) => {
    await (await adding.table('subscribers'))?.insert({ id: '500', username: 'new' });
    await adding.noteOrigins(
      'subscribers',
      '500',
      entries.map((id) => ({ id, requestKey: null })),
    );
  });
  expect((await listOf(pair.secondary, pair.main)).subscribers.get('new')?.entries).toEqual(entries);
  const rowOn = async (node: Node) => [
    ...(await createAddedRows(node.connections, String).findOrigins(entries)).values(),
  ];
  expect([await rowOn(pair.main), await rowOn(pair.secondary)]).toEqual([['10'], ['500']]);
});

test('ignores entries that only the other server has pruned', async () => {
  await pair.secondary.server.query(`
    WITH pruned AS (DELETE FROM cluster_journal WHERE old_values IS NULL AND row_id < 100 RETURNING lsn)
    UPDATE cluster_journal_state SET pruned_lsn = (SELECT max(lsn) FROM pruned)`);
  expect(await listOf(pair.main, pair.secondary)).toMatchObject({ usesJournal: true, acts: LISTED });
});

test('lists the same rows when the WAL is gone', async () => {
  const { server } = pair.main;
  await server.query('ALTER SYSTEM SET wal_keep_size = 0');
  await server.query("SELECT pg_drop_replication_slot('replica_2')");
  await server.stop();
  await server.start();
  await server.query('SELECT pg_switch_wal(); CHECKPOINT; SELECT pg_switch_wal(); CHECKPOINT');
  expect((await listOf(pair.main, pair.secondary, { end: fork })).acts).toEqual(LISTED);
  expect(await listOf(pair.main, pair.secondary)).toMatchObject({
    acts: LISTED,
    forkedAt: expect.any(String),
    missing: { isStartRemoved: true },
  });
});

test('uses only the WAL if either journal begins after the fork', async () => {
  await pair.main.server.query('UPDATE cluster_journal_state SET pruned_lsn = pg_current_wal_lsn()');
  expect(await listOf(pair.main, pair.secondary)).toMatchObject({ usesJournal: false, acts: [] });
  expect(await listOf(pair.secondary, pair.main)).toMatchObject({
    usesJournal: false,
    acts: expect.arrayContaining(['renewed changed']),
  });
});
