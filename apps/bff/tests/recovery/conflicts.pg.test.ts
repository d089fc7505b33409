/**
 * Both servers have changed the same subscribers, and the WAL of that time is gone. The admin goes back, and resolves the conflicts
 * (docs/failover.md#conflicts). The tests build on each other.
 */
import { readdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ReplyOf } from '@proxpanel/contracts/api/endpoints';
import { nameOfRow, type AddAllResult, type ConflictChoice } from '@proxpanel/contracts/cluster/lost-rows';
import { makePair, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { cli } from '../support/command-line.ts';
import { linesOf, listAfterReturn, loseWrites, record } from '../support/lost-writes.ts';
import { expectRefusal } from '../support/panel-status.ts';

let pair: Pair;
let path: string;

const get = <Reply>(address: string) => pair.onePanel.expectOk(pair.onePanel.get<Reply>(address));
const post = <Reply>(address: string, body: object) => pair.onePanel.expectOk(pair.onePanel.post<Reply>(address, body));
const renew = (...names: string[]): string =>
  `UPDATE subscribers SET expires_at = '2040-02-01Z', row_version = 1 WHERE username = ANY ('{${names.join()}}');`;
const stateOf = (name: string) =>
  linesOf(
    pair.one,
    `SELECT (expires_at AT TIME ZONE 'UTC')::date::text, note, row_version, (SELECT count(*) FROM invoices WHERE subscriber_id = subscribers.id)
       FROM subscribers WHERE username = '${name}'`,
  );

/** Returns what the admin was asked. */
async function add(name: string, choice?: ConflictChoice): Promise<ReplyOf<'rowConflicts'>> {
  const { rows } = await get<ReplyOf<'lostRows'>>(`${path}/rows?table=subscribers`);
  const number = rows.find(({ old, main }) => nameOfRow(old ?? main) === name)?.number;
  const asked = await get<ReplyOf<'rowConflicts'>>(`${path}/conflicts?number=${String(number)}`);
  await post(`${path}/added`, { number, keep: Object.fromEntries(asked.conflicts.map(({ id }) => [id, choice])) });
  return asked;
}

beforeAll(async () => {
  pair = await makePair({ control: true, names: { main: 'a', secondary: 'b' } });
  const { one: a, other: b } = pair;
  await a.postgres.query(`
    UPDATE radius_settings SET time_zone = 'UTC';
    INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_value, expiry_unit, pool) VALUES ('Home', 1, 1, 0, 1, 'month', '');
    INSERT INTO subscribers (username, service_id, expires_at) SELECT unnest('{merged,twice,redials,restored,gone}'::text[]), 1, '2040-01-01Z';
    INSERT INTO invoices (subscriber_id, subscriber_name, amount_minor) SELECT id, username, n FROM subscribers, generate_series(1, 3) AS n`);
  await loseWrites(pair, a, b, () =>
    a.postgres.query(`
      ${renew('twice')} UPDATE subscribers SET note = 'moved' WHERE username = 'merged'; ${record('again', 'redials', 1, 1)}
      DELETE FROM subscribers WHERE username IN ('restored', 'gone');
      INSERT INTO users (id, username, role, password_hash) OVERRIDING SYSTEM VALUE VALUES (500, 'stranger', 'reseller', '')`),
  );
  await b.postgres.query(`
    ${renew('merged', 'twice', 'restored')} DELETE FROM subscribers WHERE username IN ('redials', 'gone');
    INSERT INTO users (id, username, role, password_hash) OVERRIDING SYSTEM VALUE VALUES (500, 'shop', 'reseller', '');
    INSERT INTO reseller_transactions (reseller_id, amount_minor, note, actor) VALUES (500, 700, '', 'admin')`);
  path = `/api/cluster/lost-rows/${(await listAfterReturn(pair, a, b)).id}`;
}, 240_000);

afterAll(() => pair.testbed.dispose());

test('the checklist tells missing changes from missing subscribers', async () => {
  const changes = `SELECT takeover #>> '{missing_changes,subscribers}' FROM cluster_checklists`;
  await expect.poll(() => linesOf(pair.other, changes)).toEqual(['3']);
});

test("going back without main's WAL needs its typed name", async () => {
  const { other: b } = pair;
  const [segment] = await linesOf(b, 'SELECT pg_walfile_name(pg_current_wal_lsn())');
  for (const name of ['wal_keep_size', 'max_slot_wal_keep_size'])
    await b.postgres.query(`ALTER SYSTEM SET ${name} = 0`);
  const recycle = `SELECT pg_reload_conf(), pg_switch_wal(); CHECKPOINT; SELECT name FROM pg_ls_waldir() WHERE name = '${String(segment)}'`;
  await expect.poll(() => linesOf(b, recycle)).toEqual([]);
  await b.postgres.query('ALTER SYSTEM RESET max_slot_wal_keep_size');
  await b.postgres.query('SELECT pg_reload_conf()');
  await waitFor(() => get<ReplyOf<'previewGoBack'>>(`${path}/go-back`), {
    describe: 'going back to be offered',
    until: ({ reasons }) => reasons.length === 0,
  });
  const goBack = (...more: string[]) => cli(b, 'promote', '--go-back', '--confirm', 'a', ...more);
  expect((await goBack()).stderr).toContain('accept this gap');
  expect((await goBack()).stderr).toContain('add --accept-gap');
  expectRefusal(await pair.onePanel.post(`${path}/go-back`, { confirm: 'a', accept_gap: 'a' }), 'CONFIRMATION_NEEDED');
  expect(await goBack('--accept-gap', 'b')).toMatchObject({ exitCode: 0 });
  const { lists } = await waitFor(() => get<ReplyOf<'lostRowLists'>>('/api/cluster/lost-rows'), {
    describe: "the former main's list",
    until: (reply) => reply.lists[0]?.node_name === 'b',
  });
  expect(lists[0]?.gaps.map(({ code }) => code)).toContain('start_removed');
  path = `/api/cluster/lost-rows/${String(lists[0]?.id)}`;
});

test('Add all merges a renewal with a note, and names what needs an admin', async () => {
  for (const preview of [true, false]) {
    const { changed, skipped } = await post<AddAllResult>(`${path}/add-all`, { preview, with_changes: true });
    expect(changed).toEqual({ subscribers: 1 });
    expect(skipped.map(({ reason }) => reason.sentence).toSorted()).toEqual([
      'Changed on the old main, but deleted on main.',
      'Main has no reseller "shop". Create that reseller first.',
      'Renewed on both servers.',
    ]);
  }
  expect(await stateOf('merged')).toEqual(['2040-02-01 moved 2 3']);
});

test('two renewals to the same date offer one more, which counts once', async () => {
  const expiry = (day: string) => ({ expires_at: `${day} 00:00:00+00` });
  expect(await add('twice', 'renew')).toMatchObject({
    conflicts: [
      {
        earlier: expiry('2040-01-01'),
        old: expiry('2040-02-01'),
        main: expiry('2040-02-01'),
        renews_to: '2040-03-01T00:00:00.000Z',
      },
    ],
    names: { service_id: { 1: 'Home' } },
  });
  await add('twice', 'renew');
  expect(await stateOf('twice')).toEqual(['2040-03-01  2 3']);
});

test('a deleted subscriber who has redialled keeps the invoices until the deletion is added', async () => {
  expect(await stateOf('redials')).toEqual(['2040-01-01  0 3']);
  await add('redials');
  expect(await stateOf('redials')).toEqual([]);
});

test('a subscriber whom main had deleted comes back with the invoices', async () => {
  await add('restored', 'old');
  expect(await stateOf('restored')).toEqual(['2040-02-01  2 3']);
});

test('a payment goes to its own reseller, and not to the one with the same id', async () => {
  await pair.one.postgres.query(await get<string>(`${path}/rows.sql?table=reseller_transactions`));
  await pair.one.postgres.query("INSERT INTO users (username, role, password_hash) VALUES ('shop', 'reseller', '')");
  await post(`${path}/add-all`, {});
  expect(
    await linesOf(pair.one, 'SELECT username FROM reseller_transactions JOIN users ON users.id = reseller_id'),
  ).toEqual(['shop']);
});

test('the rejoin keeps the old data directory', async () => {
  await post(`${path}/rejoin`, {});
  await waitUntilSettled(pair, 100_000);
  const parent = dirname(pair.other.postgres.dataDirectory);
  const kept = (await readdir(parent)).find((name) => name.includes('.before-rejoin-'));
  expect(await readdir(`${parent}/${String(kept)}`)).toContain('base');
});
