/**
 * Tests the repair of an old main that has rows of its own (docs/safety.md#rejoin, docs/failover.md#the-old-main-returns).
 * An admin presses Rejoin and runs its script, and the server follows the new main.
 */
import { readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { AddedRow, LostRowList } from '@proxpanel/contracts/cluster/lost-rows';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { makePair } from '@proxpanel/testbed/pair';
import { cli } from '../support/command-line.ts';
import { addSubscriber, expectRefusal, readNodeFile, subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { promoteWhenLost } from '../support/promotions.ts';
import { runScript } from '../support/scripts.ts';

let testbed: Testbed;
let old: TestServer;
let main: TestServer;
let oldPanel: PanelClient;
let mainPanel: PanelClient;

beforeAll(async () => {
  ({ testbed, one: old, other: main, onePanel: oldPanel, otherPanel: mainPanel } = await makePair());

  await old.postgres.query(`
    INSERT INTO nas_devices (name, address, type, secret_sealed)
      SELECT name, name, 'other', 'a secret' FROM unnest(ARRAY['to change', 'to delete', 'for both']) AS name;
    INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_unit, pool)
      VALUES ('deleted on main', 1, 1, 0, 'day', '')`);
  await addSubscriber(oldPanel, 'before-the-fork');
  await waitFor(() => subscribersOf(main), { describe: 'the row to arrive', until: (rows) => rows.length === 1 });
  await old.kill();
  await promoteWhenLost(mainPanel);
  await addSubscriber(mainPanel, 'on-the-new-main');
  // Let the old main write a row of its own, as if it had been cut off from the other server.
  await rm(join(old.postgres.dataDirectory, 'standby.signal'), { force: true });
  await old.postgres.start();
  await old.postgres.query(`INSERT INTO subscribers (username) VALUES ('only-on-the-old-main')`);
  await old.postgres.query(`
    INSERT INTO invoices (id, subscriber_id, subscriber_name, amount_minor) OVERRIDING SYSTEM VALUE
      SELECT 100500, id, $$'); DROP TABLE users; --$$, 5 FROM subscribers WHERE username = 'only-on-the-old-main';
    INSERT INTO users (username, role, password_hash) VALUES ('karim', 'admin', 'a hash'), ('twice', 'admin', 'a hash');
    UPDATE nas_devices SET ports = 8 WHERE name IN ('to change', 'for both');
    DELETE FROM nas_devices WHERE name = 'to delete'`);
  await old.start();
  // PostgreSQL is read-only a moment before its panel knows it, and the panel refuses a repair until then.
  const isReadOnly = ({ database }: ClusterStatus): boolean => database.state === 'recovery';
  await waitForStatus(oldPanel, 'the old main to be read-only', isReadOnly, 60_000);
}, 300_000);

afterAll(() => testbed.dispose());

test('a server that has not parted from main is refused, with the reason', async () => {
  expectRefusal(await mainPanel.post('/api/cluster/rejoin', {}), 'BLOCKED', /is main/);
  expectRefusal(await oldPanel.get('/api/cluster/rejoin.sh'), 'NOT_AVAILABLE', /Rejoin/);
});

const listsOf = (panel: PanelClient) =>
  panel.expectOk(panel.get<ReplyOf<'lostRowLists'>>('/api/cluster/lost-rows')).then(({ lists }) => lists);

const countsOf = (list: LostRowList | undefined) =>
  list?.tables.map(({ name, created, changed, deleted }) => [name, created, changed, deleted].join(' ')).toSorted();

test('failover.md#rows-of-the-old-main: both servers keep a list of them', async () => {
  const [list] = await waitFor(() => listsOf(oldPanel), {
    describe: 'the list',
    until: (lists) => lists.length > 0,
  });
  expect(list).toMatchObject({ node_name: 'DC1 Primary', gaps: [] });
  expect(countsOf(list)).toEqual(['invoices 1 0 0', 'nas_devices 0 2 1', 'subscribers 1 0 0', 'users 2 0 0']);
  expect(await listsOf(mainPanel)).toEqual([list]);
  const page = await mainPanel.expectOk(
    mainPanel.get<ReplyOf<'lostRows'>>(`/api/cluster/lost-rows/${String(list?.id)}/rows?table=subscribers`),
  );
  expect(page).toMatchObject({ rows: [{ act: 'created', old: { username: 'only-on-the-old-main' } }], next: null });
  const directory = join(main.stateDirectory, 'lost-rows');
  const modes = await Promise.all(
    (await readdir(directory)).map(async (name) => (await stat(join(directory, name))).mode),
  );
  expect(modes.map((mode) => mode & 0o777)).toEqual([0o600, 0o600]);
});

test('failover.md#rows-of-both-sides: on request, both pages list what only main has', async () => {
  await main.postgres.query(`
    UPDATE subscribers SET note = 'on main' WHERE username = 'before-the-fork';
    DELETE FROM services`);
  const partingOn = async (panel: PanelClient) =>
    (await panel.expectOk(panel.get<ReplyOf<'lostRowLists'>>('/api/cluster/lost-rows'))).parting;
  await waitFor(() => partingOn(mainPanel), { describe: 'main to know the fork', until: (found) => found !== null });
  for (const [asked, other] of [
    [oldPanel, mainPanel],
    [mainPanel, oldPanel],
  ] as const) {
    const before = (await partingOn(other))?.lists.map(({ id }) => id);
    await asked.expectOk(asked.post('/api/cluster/lost-rows/comparison', {}));
    const parting = await partingOn(other);
    expect(parting?.mains_bytes).toBeGreaterThan(0);
    const list = parting?.lists.find(({ id }) => before?.includes(id) === false);
    expect([list?.gaps, countsOf(list)]).toEqual([[], expect.arrayContaining(['services 0 0 1', 'subscribers 1 1 0'])]);
    const path = `/api/cluster/lost-rows/${String(list?.id)}`;
    const csv = await other.get<string>(`${path}/rows.csv`);
    expect(csv.body).toMatch(/own,other[^]*deleted on main[^]*on-the-new-main/);
    expectRefusal(await other.post(`${path}/added`, { number: 0 }), 'NOT_FOUND', /no such list/);
  }
  expect(await listsOf(mainPanel)).toHaveLength(1);
});

test('on the command line, rejoin first says which rows only this server has', async () => {
  const { exitCode, stdout } = await cli(old, 'rejoin');
  expect(stdout).toContain('Only on this server: subscribers: 1 created, 0 changed, 0 deleted');
  expect(stdout).toContain('Both servers keep these rows in a list.');
  expect(stdout).toContain('rejoin.sh');
  expect(exitCode).toBe(0);
});

/** Adds the listed row that contains this text, from the page of the old main. */
async function add(table: string, text: string, withNewKey = false) {
  const path = `/api/cluster/lost-rows/${String((await listsOf(oldPanel))[0]?.id)}`;
  const { rows } = await oldPanel.expectOk(oldPanel.get<ReplyOf<'lostRows'>>(`${path}/rows?table=${table}`));
  const number = rows.find((row) => JSON.stringify(row.old ?? row.main).includes(text))?.number;
  return oldPanel.post<AddedRow>(`${path}/added`, { number, with_new_key: withNewKey });
}

test('failover.md#add-a-row-to-main: a change and a deletion arrive, unless main has changed the same field', async () => {
  await main.postgres.query(`
    UPDATE nas_devices SET ports = 9 WHERE name = 'for both'`);
  await oldPanel.expectOk(add('nas_devices', 'to change'));
  await oldPanel.expectOk(add('nas_devices', 'to delete'));
  expectRefusal(await add('nas_devices', 'for both'), 'ROW_CHANGED', /Changed differently on both servers/);
  expect(
    await main.postgres.query(
      `SELECT name, ports, encode(secret_sealed, 'escape') AS secret FROM nas_devices ORDER BY id`,
    ),
  ).toEqual([
    { name: 'to change', ports: 8, secret: 'a secret' },
    { name: 'for both', ports: 9, secret: 'a secret' },
  ]);
});

test('failover.md#add-a-row-to-main: a user arrives with the password, unless the name is taken', async () => {
  await main.postgres.query(`
    INSERT INTO users (id, username, role, password_hash) OVERRIDING SYSTEM VALUE VALUES (900, 'twice', 'admin', '')`);
  expectRefusal(await add('users', 'twice'), 'DUPLICATE', /given this name/);
  expect((await oldPanel.expectOk(add('users', 'karim'))).missing_secrets).toEqual([]);
  const hashes = await main.postgres.query("SELECT password_hash FROM users WHERE username = 'karim'");
  expect(hashes).toEqual([{ password_hash: 'a hash' }]);
});

test('Rejoin makes the script, which repairs the server; then the fence is gone and main’s promotions are its own', async () => {
  const made = await oldPanel.expectOk(
    oldPanel.post<{ slot_name: string; script_path: string; script_command: string }>('/api/cluster/rejoin', {}),
  );
  expect(made.script_path).toMatch(/\/rejoin\.sh$/);
  const { membership } = readNodeFile(old);
  expect(made.slot_name).toBe(`replica_${String(membership?.node_id)}`);
  const script = await oldPanel.get<string>('/api/cluster/rejoin.sh');
  expect(script.body).toContain("REPAIR='rewind'");
  expect(script.body).not.toContain(membership?.replication.password);
  await waitFor(() => main.postgres.query('SELECT FROM pg_replication_slots WHERE slot_name = $1', [made.slot_name]), {
    describe: 'the slot on main',
    until: (rows) => rows.length === 1,
  });

  const end = await runScript(old, made.script_path);
  expect(end.output).toContain('rewinding from last common checkpoint');
  expect(end.exitCode, end.output).toBe(0);
  const after = await waitFor(() => readNodeFile(old), {
    describe: 'the repair to be complete',
    until: (file) => file.membership?.fence === null && file.membership.divergence === null,
  });
  const mains = readNodeFile(main).membership;
  expect(after.membership?.promotions.map((each) => each.promotion_id)).toEqual(
    mains?.promotions.map((each) => each.promotion_id),
  );
  expect(after.join_script?.finished).toBe(true);
  expect(await subscribersOf(old)).toEqual(['before-the-fork', 'on-the-new-main']);
  expect(await old.postgres.isInRecovery()).toBe(true);
  await addSubscriber(mainPanel, 'after-the-repair');
  await waitFor(() => subscribersOf(old), { describe: 'the next row', until: (rows) => rows.length === 3 });
  const events = await oldPanel.expectOk(
    oldPanel.get<{ events: { type: string }[] }>('/api/cluster/events?type=rejoin_completed'),
  );
  expect(events.events).toHaveLength(1);
});

test('the list outlives the repair, and its SQL runs on main', async () => {
  const [list] = await listsOf(oldPanel);
  expect(await listsOf(mainPanel)).toEqual([list]);
  const sql = await mainPanel.get<string>(`/api/cluster/lost-rows/${String(list?.id)}/rows.sql?table=subscribers`);
  // Both servers have given the same number to another row, so a person has to choose a new one.
  expect(sql.body).toMatch(/^-- INSERT INTO public\.subscribers .*'only-on-the-old-main'/m);
  await main.postgres.query(sql.body.replace(/^-- (INSERT.*VALUES \()'\d+', '[\w-]+'/m, "$1'4711', 'by-the-file'"));
  await waitFor(() => subscribersOf(old), {
    describe: 'the row on both servers',
    until: (names) => names.includes('by-the-file'),
  });
  const csv = await oldPanel.get<string>(`/api/cluster/lost-rows/${String(list?.id)}/rows.csv`);
  expect(csv.body).toContain('only-on-the-old-main');
});

test('failover.md#add-a-row-to-main: an invoice follows its subscriber to a new number, once', async () => {
  expectRefusal(await add('invoices', 'DROP'), 'NOT_AVAILABLE', /new row of "subscribers"/);
  expectRefusal(await add('subscribers', 'only-on'), 'CONFIRMATION_NEEDED', /needs a new number/);
  const twice = await Promise.all([1, 2].map(() => oldPanel.expectOk(add('subscribers', 'only-on', true))));
  expect(twice[0]).toMatchObject({ by: 'admin', new_key: { id: '4712' } });
  expect(twice[1]).toEqual(twice[0]);
  await oldPanel.expectOk(add('invoices', 'DROP'));
  // Main must not give the invoice's number to its next one.
  await main.postgres.query(`INSERT INTO invoices (subscriber_name, amount_minor) VALUES ('next', 1)`);
  expect(
    await main.postgres.query(`
      SELECT invoices.id::int, subscriber_name, username
        FROM invoices LEFT JOIN subscribers ON subscribers.id = subscriber_id ORDER BY 1`),
  ).toEqual([
    { id: 100_500, subscriber_name: `'); DROP TABLE users; --`, username: 'only-on-the-old-main' },
    { id: 100_501, subscriber_name: 'next', username: null },
  ]);
  const audited = await main.postgres.query<{ deed: string }>(
    `SELECT concat_ws(' ', actor, action, entity_id) AS deed FROM audit_log WHERE entity = 'lost_row' ORDER BY id`,
  );
  expect(audited.map(({ deed }) => deed)).toEqual([
    ...['admin change nas_devices 1', 'admin remove nas_devices 2', expect.stringMatching(/^admin create users \d+$/)],
    ...['admin create subscribers 4712', 'admin create invoices 100500'],
  ]);
  const path = `/api/cluster/lost-rows/${String((await listsOf(oldPanel))[0]?.id)}/added`;
  expect((await oldPanel.expectOk(oldPanel.get<ReplyOf<'addedRows'>>(path))).added).toHaveLength(5);
});

test('it is done: another Rejoin is refused, and another run has nothing to do', async () => {
  expectRefusal(await oldPanel.post('/api/cluster/rejoin', {}), 'BLOCKED', /nothing to repair/);
  const again = await runScript(old, readNodeFile(old).join_script?.script_path ?? 'none');
  expect(again.output).toContain('nothing to do');
  expect(again.exitCode).toBe(0);
});
