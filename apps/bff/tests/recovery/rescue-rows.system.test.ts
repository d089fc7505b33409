/** After a split brain, an admin rescues the old main's subscribers and invoices (docs/failover.md#add-a-row-to-main). */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import type { AddAllResult } from '@proxpanel/contracts/cluster/lost-rows';
import { makePair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { startRadius } from '@proxpanel/testbed/radius-server';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { readNodeFile, subscribersOf } from '../support/panel-status.ts';
import { promoteWhenLost } from '../support/promotions.ts';
import { runScript } from '../support/scripts.ts';

const secret = 'the-secret-of-the-router';
const password = 'rescued-password';

let testbed: Testbed;
let old: TestServer;
let main: TestServer;
let panel: PanelClient;
let path: string;

/** Each subscriber gets an invoice and a session. Both servers count from the same number. */
const sell = (server: TestServer, names: string[], amount: number) =>
  server.postgres.query(`
    SELECT setval('subscribers_id_seq', 100);
    INSERT INTO subscribers (username, password_sealed, service_id)
      SELECT unnest('{${names.join()}}'::text[]), password_sealed, (SELECT max(id) FROM services) FROM subscribers;
    INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor)
      SELECT id, username, ${String(amount)} FROM subscribers WHERE id > 100 ORDER BY id;
    INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctupdatetime)
      SELECT id, gen_random_uuid(), username, '127.0.0.1', now(), now() FROM subscribers WHERE id > 100`);

beforeAll(async () => {
  const pair = await makePair();
  ({ testbed, one: old, other: main, otherPanel: panel } = pair);
  const before = pair.onePanel;
  await before.expectOk(before.post('/api/nas', { name: 'router', address: '127.0.0.0/24', secret }));
  await before.expectOk(before.post('/api/subscribers', { username: 'before', password }));
  await waitFor(() => subscribersOf(main), { describe: 'the row to arrive', until: (rows) => rows.length === 1 });
  await old.kill();
  await promoteWhenLost(panel);
  await sell(main, ['twice'], 2);
  await rm(join(old.postgres.dataDirectory, 'standby.signal'), { force: true });
  await old.postgres.start();
  await old.postgres.query(`
    INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_unit, pool) VALUES ('new', 1, 1, 0, 'day', '');
    INSERT INTO users (username, role, password_hash) VALUES ('karim', 'admin', 'a hash');
    UPDATE subscribers SET note = 'changed'`);
  await sell(old, ['renumbered', 'twice', 'free'], 1);
  await old.start();
  const { lists } = await waitFor(
    () => before.expectOk(before.get<ReplyOf<'lostRowLists'>>('/api/cluster/lost-rows')),
    {
      describe: 'the list',
      deadlineMs: 60_000,
      until: (reply) => reply.lists.length > 0,
    },
  );
  path = `/api/cluster/lost-rows/${String(lists[0]?.id)}`;
}, 300_000);

afterAll(() => testbed.dispose());

const addAll = (preview: boolean) => panel.expectOk(panel.post<AddAllResult>(`${path}/add-all`, { preview }));

async function invoices(): Promise<string[]> {
  const rows = await main.postgres.query<{ line: string }>(`
    SELECT username || ' ' || amount_minor AS line FROM invoices JOIN subscribers ON subscribers.id = subscriber_id ORDER BY 1`);
  return rows.map(({ line }) => line);
}

test('main’s page rejoins the old main', async () => {
  const reply = await panel.expectOk(panel.post<ReplyOf<'rejoinMember'>>(`${path}/rejoin`, {}));
  const script = readNodeFile(old).join_script?.script_path ?? 'none';
  expect(reply.script_command).toContain(script);
  const end = await runScript(old, script);
  expect(end.exitCode, end.output).toBe(0);
  await waitFor(() => readNodeFile(old).membership?.divergence === null, { describe: 'the rejoin to end' });
});

const expected = { added: { services: 1, subscribers: 2, invoices: 2, radacct: 2 }, without_secret: 0, next: null };
const skippedIn = ({ skipped }: AddAllResult) => skipped.map(({ table, name }) => `${table} ${String(name)}`);
const conflicts = ['subscribers twice', 'invoices twice', 'radacct twice'];

test('the preview names a conflict and its dependants, and uses up no number', async () => {
  const sequences = () => main.postgres.query('SELECT sequencename, last_value FROM pg_sequences ORDER BY 1');
  const before = await sequences();
  const preview = await addAll(true);
  expect(preview).toMatchObject(expected);
  expect(skippedIn(preview)).toEqual(conflicts);
  expect([await sequences(), await invoices()]).toEqual([before, ['twice 2']]);
});

test('the SQL file skips a duplicate name with its invoice, and invents no password', async () => {
  for (const table of ['services', 'subscribers', 'invoices']) {
    await main.postgres.query(
      (await panel.get<string>(`${path}/rows.sql?table=${table}`)).body.replaceAll(/^UPDATE.*/gm, ''),
    );
  }
  expect(await invoices()).toEqual(['free 1', 'twice 2']);
  expect(await main.postgres.query('SELECT username FROM subscribers WHERE password_sealed IS NULL')).toEqual([
    { username: 'free' },
  ]);
});

test('Add all adds each new business row once, and no change or panel account', async () => {
  const result = await addAll(false);
  expect(result).toMatchObject(expected);
  expect(skippedIn(result)).toEqual(conflicts);
  expect((await addAll(false)).added).toEqual({});
  expect(await invoices()).toEqual(['free 1', 'renumbered 1', 'twice 2']);
  const others = `SELECT id FROM users WHERE username = 'karim' UNION SELECT id FROM subscribers WHERE note = 'changed'`;
  expect(await main.postgres.query(others)).toEqual([]);
});

test('no reply, download or audit row has a sealed password', async () => {
  const [row] = await main.postgres.query<{ hex: string }>(
    `SELECT encode(password_sealed, 'hex') AS hex FROM subscribers WHERE username = 'before'`,
  );
  const replies = await Promise.all(
    ['rows', 'rows.csv', 'rows.sql'].map((end) => panel.expectOk(panel.get(`${path}/${end}`))),
  );
  for (const shown of [...replies, await main.postgres.query('SELECT changes FROM audit_log')]) {
    expect(JSON.stringify(shown)).toContain('renumbered');
    expect(JSON.stringify(shown)).not.toContain(row?.hex ?? '');
  }
});

test('the rescued subscribers sign in through RADIUS on the rejoined server', async () => {
  await waitFor(() => subscribersOf(old), { describe: 'the rows', until: (names) => names.includes('renumbered') });
  const radius = await startRadius(old);
  for (const username of ['renumbered', 'free']) {
    const { accepted, output } = await radius.radtest({ username, password }, secret);
    expect(accepted, output).toBe(true);
  }
});
