/**
 * After a failover, each payment exists once (docs/safety.md#duplicates). The database has seen more than 2^31 transactions. The two
 * servers take turns as main, and the tests build on each other.
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { AddAllResult } from '@proxpanel/contracts/cluster/lost-rows';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { cli, cliOnTerminal } from '../support/command-line.ts';
import { linesOf, listAfterReturn, loseWrites, record } from '../support/lost-writes.ts';
import { expectRefusal, readNodeFile, waitForStatus } from '../support/panel-status.ts';
import { eventTypesOf } from '../support/promotions.ts';
import { ageDatabase, openSessions, storeInterims } from '../support/provider-data.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

interface Saved {
  readonly id: number;
  readonly number?: string;
}

let pair: Pair;
let path: string;
let shop: number;
/** The replies of the old main, by key. */
const lost = new Map<string, Saved>();

beforeAll(async () => {
  pair = await makePair({
    control: true,
    async beforeJoin(one) {
      await one.postgres.query(`
        INSERT INTO users (username, role, password_hash) VALUES ('shop', 'reseller', '');
        INSERT INTO subscribers (username) VALUES ('anna'), ('omar'), ('lina')`);
      await openSessions(one, 20);
      await ageDatabase(one);
      await one.bff.restart();
    },
  });
  shop = Number(await linesOf(pair.one, `SELECT id FROM users WHERE username = 'shop'`));
}, 240_000);

afterAll(() => pair.testbed.dispose());

const keyed = (key: string) => ({ headers: { 'idempotency-key': key } });
const pay = (panel: PanelClient, key: string, amount: number) =>
  panel.post<Saved>('/api/reseller-transactions', { reseller_id: shop, amount_minor: amount, note: '' }, keyed(key));
const bill = (panel: PanelClient, key: string, subscriber: number, amount: number) =>
  panel.post<Saved>('/api/invoices', { subscriber_id: subscriber, amount_minor: amount }, keyed(key));
const sell = (panel: PanelClient, username: string) =>
  panel.post<Saved>('/api/subscribers', { username }, keyed(username));
const renew = (panel: PanelClient) =>
  panel.patch<Saved>('/api/subscribers/1', { row_version: 0, expires_at: '2040-01-01T00:00:00Z' }, keyed('renew'));

/** A record of a session that has just begun. */
const report = (name: string, seconds: number, bytes: number): string =>
  record(name, name, seconds, bytes).replace(`'2026-01-01 12:00Z'::timestamptz`, 'now()');

const skips = (server: TestServer) =>
  linesOf(server, `SELECT changes -> 'number' ->> 1 FROM audit_log WHERE entity = 'invoice_numbers' ORDER BY id`);
const paymentsOn = (server: TestServer) => linesOf(server, 'SELECT amount_minor FROM reseller_transactions ORDER BY 1');
const invoicesOn = (server: TestServer) =>
  linesOf(
    server,
    'SELECT username, amount_minor FROM invoices JOIN subscribers ON subscribers.id = subscriber_id ORDER BY 2',
  );
const waitForHeadline = (panel: PanelClient, sentence: string) =>
  waitForStatus(panel, sentence, ({ verdict }) => verdict.sentence === sentence, 60_000);

test('with frozen rows of a negative age, one lost Start is harmless', async () => {
  const { one: old, other: main } = pair;
  expect(await linesOf(old, `SELECT age(xmin) < 0 FROM subscribers WHERE username = 'anna'`)).toEqual(['true']);
  await loseWrites(pair, old, main, () => old.postgres.query(report('anna', 0, 0)));
  expect(await listAfterReturn(pair, old, main)).toMatchObject({ tables: [{ name: 'radacct' }], gaps: [] });
  await waitFor(() => eventTypesOf(main), {
    describe: 'the rejoin',
    deadlineMs: 90_000,
    until: (types) => types.includes('rejoin_completed'),
  });
  await waitUntilSettled(pair);
  expect(await skips(main)).toEqual(['INV-100001']);
}, 240_000);

test('repeated requests are not missing, and the headline names the rest in true words', async () => {
  const { other: old, one: main } = pair;
  const [before, panel] = [panelOf(pair, old), panelOf(pair, main)];
  await loseWrites(pair, old, main, async () => {
    const save = async (key: string, reply: ReturnType<typeof pay>) => void lost.set(key, await before.expectOk(reply));
    await storeInterims(old, 3);
    await save('renew', renew(before));
    await save('sold twice', sell(before, 'rania'));
    await save('sold once', sell(before, 'sami'));
    for (const [key, amount] of Object.entries({
      equal: 500,
      repeated: 500,
      'equal too': 500,
      typed: 700,
      reused: 800,
    }))
      await save(key, pay(before, key, amount));
    await save('bill twice', bill(before, 'bill twice', 1, 10));
    await save('bill typed', bill(before, 'bill typed', 2, 20));
    await save('of rania', bill(before, 'of rania', lost.get('sold twice')?.id ?? 0, 30));
    await save('of sami', bill(before, 'of sami', lost.get('sold once')?.id ?? 0, 40));
    await old.postgres.query(
      `UPDATE subscribers SET note = 'lost' WHERE username = 'lina'; ${report('sami', 1, 1_000_000)}`,
    );
  });
  await main.postgres.query(`
    INSERT INTO subscribers (id, username) OVERRIDING SYSTEM VALUE VALUES (${String(lost.get('sold once')?.id)}, 'stranger');
    SELECT setval('subscribers_id_seq', 1000); ${report('sami', 20, 6_100_000_000)}`);
  for (const reply of [
    () => renew(panel),
    () => sell(panel, 'rania'),
    () => pay(panel, 'repeated', 500),
    () => pay(panel, 'typed again', 700),
    () => pay(panel, 'reused', 900),
    () => bill(panel, 'bill twice', 1, 10),
    () => bill(panel, 'bill typed again', 2, 20),
  ])
    await panel.expectOk(reply());
  path = `/api/cluster/lost-rows/${(await listAfterReturn(pair, old, main)).id}`;
  const sentence = '1 new subscriber, 3 invoices, 4 payments, 1 change and 21 sessions exist only on DC2 Standby.';
  for (const each of [panel, before]) await waitForHeadline(each, sentence);
  expect(await panel.expectOk(panel.get(`${path}/go-back`))).toEqual({ reasons: [] });
  expect(JSON.stringify(await panel.expectOk(panel.get(`${path}/rows`)))).not.toContain('fingerprint');
}, 240_000);

test('the SQL file leaves out each row that main may have', async () => {
  const { one: main } = pair;
  const { body } = await panelOf(pair, main).get<string>(`${path}/rows.sql?table=reseller_transactions`);
  const check = `DO $$ BEGIN RAISE '%', (SELECT array_agg(amount_minor ORDER BY amount_minor) FROM reseller_transactions); END $$;`;
  // Main's own ids are elsewhere, so no conflict of keys hides a duplicate.
  const moved = body.replaceAll(/^(?:-- )?(INSERT .*? SELECT ')/gm, '$19000').replace('COMMIT;', () => check);
  await expect(main.postgres.query(moved.replace(/^SELECT setval.*/m, ''))).rejects.toThrow('{500,700,900}');
});

test('the command line asks before a rejoin ends going back, and points to Recovery', async () => {
  const { other: old } = pair;
  const { exitCode, stdout } = await cliOnTerminal(old, 'n', 'rejoin');
  expect(stdout).toContain('1 change and 21 sessions exist only on DC2 Standby. After a rejoin');
  expect(exitCode).not.toBe(0);
  expect(readNodeFile(old).join_script?.finished).not.toBe(false);
  expect(stdout).toContain('Nothing was done.');
  expect((await cli(old, 'status')).stdout).toContain('/settings/cluster/repair');
});

test('Add all skips and names the suspected duplicates, and dependants follow main’s ids', async () => {
  const { one: main } = pair;
  const panel = panelOf(pair, main);
  for (const preview of [true, false]) {
    const result = await panel.expectOk(panel.post<AddAllResult>(`${path}/add-all`, { preview, with_changes: true }));
    expect(result).toMatchObject({
      added: { subscribers: 1, invoices: 2, reseller_transactions: 2 },
      changed: { subscribers: 1 },
    });
    expect(result.new_numbers).toBeUndefined();
    expect(result.skipped.map(({ name, reason }) => `${String(name)} ${reason.code}`)).toEqual(
      ['omar', 'shop', 'shop'].map((name) => `${name} SUSPECTED_DUPLICATE`),
    );
  }
  expect(await paymentsOn(main)).toEqual(['500', '500', '500', '700', '900']);
  expect(await invoicesOn(main)).toEqual(['anna 10', 'omar 20', 'rania 30', 'sami 40']);
  const { id, number } = lost.get('of sami') ?? { id: 0 };
  expect(await panel.expectOk(panel.get(`/api/invoices/${String(id)}`))).toMatchObject({ number, amount_minor: 40 });
  expect(await skips(main)).toHaveLength(2);
});

test('a subscriber whose session went on is online, with the usage that the router reported', async () => {
  const usage = `SELECT open_sessions, sum(download_bytes) FROM subscribers JOIN fup_counters ON subscriber_id = id
                  WHERE username = 'sami' GROUP BY 1`;
  expect(await linesOf(pair.one, usage)).toEqual(['1 6100000000']);
  await pair.one.postgres.query(report('sami', 30, 6_200_000_000));
  expect(await linesOf(pair.one, usage)).toEqual(['1 6200000000']);
});

test('a request that is repeated after its row was added gets main’s ids, and writes nothing', async () => {
  const { one: main } = pair;
  const panel = panelOf(pair, main);
  const id = Number(await linesOf(main, `SELECT id FROM subscribers WHERE username = 'sami'`));
  const replayed = { headers: { 'idempotent-replayed': 'true' } };
  expect(id).not.toBe(lost.get('sold once')?.id);
  expect(await sell(panel, 'sami')).toMatchObject({ ...replayed, body: { id } });
  expect(await bill(panel, 'of sami', lost.get('sold once')?.id ?? 0, 40)).toMatchObject({
    ...replayed,
    body: { subscriber_id: id },
  });
  expect(await pay(panel, 'equal', 500)).toMatchObject(replayed);
  expect(await paymentsOn(main)).toHaveLength(5);
});

test('missing rows stay in the headline through a closed checklist, the rejoin and a switchover', async () => {
  const { other: old, one: main } = pair;
  const panel = panelOf(pair, main);
  const newest = `SELECT promotion_id FROM cluster_checklists WHERE takeover ->> 'to_name' = 'DC1 Primary'`;
  const [id] = await waitFor(() => linesOf(main, newest), {
    describe: 'the checklist',
    until: (ids) => ids.length === 1,
    deadlineMs: 60_000,
  });
  const checklist = `/api/cluster/checklists/${String(id)}`;
  // Main saves the checklist before it has found the lines. The status names it only afterwards.
  const { lines } = await waitFor(() => panel.expectOk(panel.get<{ lines: { key: string }[] }>(checklist)), {
    describe: 'the lines of the checklist',
    until: (list) => list.lines.length > 0,
  });
  await panel.expectOk(panel.patch(checklist, { keys: lines.map(({ key }) => key), state: 'waived', reason: 'Later' }));
  await panel.expectOk(panel.post(`${path}/rejoin`, {}));
  await waitFor(() => readNodeFile(old).membership?.divergence === null, {
    describe: 'the rejoin',
    deadlineMs: 90_000,
  });
  await waitUntilSettled(pair);
  await waitForHeadline(panel, 'Missing on DC1 Primary since the failover: 1 invoice and 2 payments.');
  await waitForOperation(pair, main, await askToSwitch(pair, main));
  await waitUntilSettled(pair);
  for (const each of [panel, panelOf(pair, old)])
    await waitForHeadline(each, 'Missing on DC2 Standby since the failover: 1 invoice and 2 payments.');
  expect(await skips(old)).toHaveLength(2);
}, 240_000);

test('each suspected duplicate ends as added, already there or given up, and the audit log says who decided', async () => {
  const { other: main } = pair;
  const panel = panelOf(pair, main);
  const { skipped } = await panel.expectOk(panel.post<AddAllResult>(`${path}/add-all`, { preview: true }));
  const [invoice, typed] = skipped.map(({ number }) => number);
  const add = (body: object) => panel.post(`${path}/added`, { with_new_key: true, ...body });
  expectRefusal(await add({ number: typed }), 'CONFIRMATION_NEEDED', 'This may be a duplicate');
  expect(await add({ number: typed, if_duplicate: 'already_there' })).toMatchObject({ body: { was_there: true } });
  await panel.expectOk(add({ number: invoice, if_duplicate: 'add' }));
  const giveUp = () => panel.expectOk(panel.post<ReplyOf<'giveUpRows'>>(`${path}/given-up`, { number: 'all' }));
  expect([await giveUp(), await giveUp()]).toEqual([{ given_up: { reseller_transactions: 1 } }, { given_up: {} }]);
  await waitForStatus(
    panel,
    'no missing row',
    ({ conditions = [] }) => !conditions.some(({ code }) => code === 'rows_missing'),
  );
  expect(await panel.expectOk(panel.post(`${path}/add-all`, { with_changes: true }))).toMatchObject({
    added: {},
    skipped: [],
  });
  expect(await paymentsOn(main)).toHaveLength(5);
  expect(await invoicesOn(main)).toEqual(['anna 10', 'omar 20', 'omar 20', 'rania 30', 'sami 40']);
  const decisions = `SELECT action, actor, count(*) FROM audit_log WHERE action IN ('match', 'give_up') GROUP BY 1, 2 ORDER BY 1, 2`;
  expect(await linesOf(main, decisions)).toEqual(['give_up admin 1', 'match admin 1', 'match system 4']);
});
