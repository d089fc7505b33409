/** After a merge, each byte counts once, for the subscriber who signed in (docs/safety.md#merging-radius-rows). */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { AddAllResult } from '@proxpanel/contracts/cluster/lost-rows';
import { makePair, panelOf, type Pair } from '@proxpanel/testbed/pair';
import { linesOf, listAfterReturn, loseWrites } from '../support/lost-writes.ts';

const BEGAN = `'${new Date().toISOString()}'::timestamptz`;
const USAGE = `
  SELECT username, open_sessions, sum(download_bytes) FROM subscribers LEFT JOIN fup_counters ON subscriber_id = id
   WHERE username NOT LIKE 'last of %' GROUP BY id ORDER BY 1`;

/** `seconds`: the session's time. */
const report = (id: string, user: string, seconds: number, bytes: number, router = '10.0.0.1'): string => `
  INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, callingstationid, nasportid, acctstarttime, acctupdatetime,
                       acctsessiontime, acctoutputoctets)
  VALUES ('${id}', md5('${id} ${router}'), '${user}', '${router}', '${id}', 'ether2', ${BEGAN}, ${BEGAN} + interval '${String(seconds)} s',
          ${String(seconds)}, ${String(bytes)})
  ON CONFLICT (acctuniqueid) DO UPDATE SET acctupdatetime = excluded.acctupdatetime, acctsessiontime = excluded.acctsessiontime,
    acctoutputoctets = excluded.acctoutputoctets;`;
const rename = (from: string, to: string): string =>
  `UPDATE subscribers SET username = '${to}' WHERE username = '${from}';`;
const sell = (name: string): string => `INSERT INTO subscribers (username) VALUES ('${name}');`;

let pair: Pair;
let path: string;

beforeAll(async () => {
  pair = await makePair();
  const { one: old, other: main } = pair;
  await old.postgres.query(['anna', 'omar', 'mona', 'gone', 'zeina'].map(sell).join(''));
  await loseWrites(pair, old, main, async () => {
    for (const statement of [
      report('of anna', 'anna', 0, 1),
      rename('anna', 'anne'),
      sell('anna'),
      report('only here', 'anna', 0, 20),
      report('on both', 'anna', 0, 100),
      report('of omar', 'omar', 0, 7),
      report('begun on main', 'omar', 5, 600),
      report('moved there', 'mona', 5, 3_000),
      report('moved here', 'mona', 9, 50_000, '10.0.0.2'),
      report('of gone', 'gone', 0, 8),
      report('of zeina', 'zeina', 0, 4),
      sell('twice'),
      report('of twice', 'twice', 0, 9),
    ])
      await old.postgres.query(statement);
  });
  for (const statement of [
    // The new "anna" has this id on the old main.
    `SELECT setval('subscribers_id_seq', max(id)) FROM subscribers; ${sell('stranger')}`,
    "DELETE FROM subscribers WHERE username = 'gone'",
    // The name is sold later.
    "UPDATE cluster_former_names SET until = until - interval '1 minute', deleted_at = deleted_at - interval '1 minute'",
    `DELETE FROM subscribers WHERE username = 'zeina'; ${sell('zeina')}`,
    report('on both', 'anna', 5, 300),
    rename('omar', 'umar'),
    ...['omar', 'gone', 'twice'].map(sell),
    report('begun on main', 'omar', 0, 0),
    report('moved there', 'mona', 9, 3_100, '10.0.0.2'),
    report('moved here', 'mona', 5, 40_000),
  ])
    await main.postgres.query(statement);
  path = `/api/cluster/lost-rows/${(await listAfterReturn(pair, old, main)).id}`;
}, 240_000);

afterAll(() => pair.testbed.dispose());

test('no file or page has a subscriber’s id with a session', async () => {
  for (const name of ['rows', 'rows.sql']) {
    const panel = panelOf(pair, pair.other);
    expect(JSON.stringify(await panel.expectOk(panel.get(`${path}/${name}?table=radacct`)))).not.toMatch(
      /subscriber("|_id)/,
    );
  }
});

test('sessions follow renames and new numbers, and wait for a subscriber who is not added', async () => {
  const { other: main } = pair;
  const panel = panelOf(pair, main);
  const addAll = (preview: boolean) =>
    panel.expectOk(panel.post<AddAllResult>(`${path}/add-all`, { preview, with_changes: true }));
  await addAll(true);
  const { skipped, renumbered } = await addAll(false);
  expect([renumbered, ...skipped.map(({ table, name }) => `${table} ${String(name)}`)]).toEqual([
    1,
    'subscribers twice',
    'radacct twice',
  ]);
  await panel.expectOk(
    panel.post(`${path}/added`, { number: skipped[0]?.number, with_new_key: true, if_duplicate: 'already_there' }),
  );
  expect(await addAll(false)).toMatchObject({ skipped: [] });
  expect(await linesOf(main, USAGE)).toEqual([
    ...['anna 2 320', 'anne 1 1', 'gone 0 null', 'mona 2 53100'],
    ...['omar 1 600', 'stranger 0 null', 'twice 1 9', 'umar 1 7', 'zeina 1 4'],
  ]);
  expect(await linesOf(main, "SELECT DISTINCT nasipaddress FROM radacct WHERE username = 'mona'")).toEqual([
    '10.0.0.2',
  ]);
});

test('the next records go on from there', async () => {
  const { other: main } = pair;
  await main.postgres.query(report('of anna', 'anna', 20, 2) + report('on both', 'anna', 20, 400, '10.0.0.2'));
  expect((await linesOf(main, USAGE)).slice(0, 2)).toEqual(['anna 2 420', 'anne 1 2']);
});
