/** Tests that each row is found that only an old main has. The test remembers what it has written, and compares it with the list. */
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { Adding, FoundRows } from '@proxpanel/cluster/ports/lost-row-ports';
import type { FoundRow, MainsVersion } from '@proxpanel/contracts/cluster/lost-rows';
import { parseLsn } from '@proxpanel/failover/replication/lsn';
import { segmentOf } from '../formats/wal-files.ts';
import { createAddedRows } from '../panel-store/added-rows.ts';
import { prepareDatabase } from '../panel-store/panel-role.ts';
import { createSubscriberStore } from '../panel-store/subscribers.ts';
import { lsnOf, promoteSecondary, startPair, type Node, type Pair } from '../testing/standby.ts';
import { dumpWal } from './dump-wal.ts';
import { createLostRows } from './lost-rows.ts';

const SESSIONS = 100_000;
const SESSIONS_AT_ONCE = 50_000;
const THINGS = 1_000;
const noLimit = new AbortController().signal;
const hide = (secret: string): string => String(secret.length);

let pair: Pair;
let found: FoundRows;
/** What is missing if the histories had parted later: before some usual work, and before a change of a table's columns. */
let afterWork: FoundRows['missing'];
let afterAlter: FoundRows['missing'];
let forkLsn: bigint;
let rows: (FoundRow & MainsVersion)[];
/** How often PostgreSQL has read whole tables on the old main while the list was made. */
let scans: number;
/** The table `things` as the test knows it: at the fork, and on the old main at the end. */
let atFork: ReadonlyMap<number, string>;
const things = new Map<number, string>();

beforeAll(async () => {
  pair = await startPair();
  const { main, secondary } = pair;
  const { connections } = main;
  await prepareDatabase({ connections, nodeFile: connections.nodeFile, log: connections.log, radius: null });
  await fill(main);
  const early = new pg.Client({ connectionString: main.server.url() });
  await early.connect();
  await early.query(`BEGIN; INSERT INTO things VALUES (2000, 'begun before the fork')`);
  const fork = await promoteSecondary(pair);
  atFork = new Map(things);
  await early.query('COMMIT');
  await early.end();
  things.set(2000, 'begun before the fork');
  await writeMuch(main);
  await writeOfAllKinds(main);
  await secondary.server.query(`
    UPDATE things SET text = 'changed on main' WHERE id = 1;
    DELETE FROM things WHERE id = 2;
    INSERT INTO things VALUES (3000, 'on main')`);

  const beforeWork = await lsnOf(main);
  await main.server.query(`UPDATE things SET text = 'later' WHERE id = 5000; ANALYZE plain, things`);
  things.set(5000, 'later');
  // So does autovacuum, in each database.
  const { socketDirectory, port } = main.server;
  const address = ['-h', socketDirectory, '-p', String(port), '-U', 'postgres', '-d', 'postgres'];
  await main.server.runProgram('psql', ['-Xq', ...address, '-c', 'ANALYZE']);
  const beforeAlter = await lsnOf(main);
  await main.server.query('ALTER TABLE plain ADD COLUMN more text');

  await main.server.stop();
  await writeFile(join(main.server.dataDirectory, 'standby.signal'), '');
  await main.server.start();
  const end = await main.replication.endOfWal(noLimit);
  const before = await scansOf(main);
  const read: FoundRow[] = [];
  let nextXid = 0;
  const take = async (more: readonly FoundRow[], next: number): Promise<void> => {
    read.push(...more);
    nextXid = next;
  };
  found = await createLostRows(connections.cluster).read({ fork, end, hide, take, signal: noLimit });
  scans = (await scansOf(main)) - before;
  const ignore = (): Promise<void> => Promise.resolve();
  const readPart = async (from: bigint, to: bigint): Promise<FoundRows['missing']> =>
    (await createLostRows(connections.cluster).read({ fork: from, end: to, hide, take: ignore, signal: noLimit }))
      .missing;
  afterWork = await readPart(beforeWork, beforeAlter);
  afterAlter = await readPart(beforeAlter, end);
  forkLsn = fork;
  const mains = createLostRows(secondary.connections.cluster);
  const versions = await mains.compare(read, { nextXid, hide });
  rows = read.map((row, index) => ({ ...row, ...(versions[index] as MainsVersion) }));
}, 180_000);
afterAll(() => pair[Symbol.asyncDispose]());

async function fill({ server }: Node): Promise<void> {
  // Each statement has a time limit. Most sessions have ended, so the indexes of open sessions cost no time.
  for (let first = 1; first <= SESSIONS; first += SESSIONS_AT_ONCE) {
    await server.query(`
      SET session_replication_role = replica;
      INSERT INTO radacct (radacctid, acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctstoptime)
        SELECT i, i, 10000000 + i, 'user-' || i, '10.0.0.1', now(), CASE WHEN i > 1000 THEN now() END
          FROM generate_series(${String(first)}, ${String(first + SESSIONS_AT_ONCE - 1)}) i`);
  }
  await server.query(`
    CREATE TABLE plain (note text);
    INSERT INTO plain SELECT 'note ' || i FROM generate_series(1, 20) i;
    CREATE TABLE short_lived AS SELECT 1 AS id;
    CREATE TABLE things (id integer PRIMARY KEY, text text, api_token text DEFAULT 'a secret');
    INSERT INTO things SELECT i, 'thing ' || i FROM generate_series(1, ${String(THINGS)}) i`);
  // As on a real server, these rows are older than the WAL around the fork.
  await server.query('SELECT pg_switch_wal(); CHECKPOINT');
  for (let id = 1; id <= THINGS; id += 1) things.set(id, `thing ${String(id)}`);
}

/** Many small transactions. Some are rolled back, and VACUUM gives places to new rows between them. */
async function writeMuch({ server }: Node): Promise<void> {
  const client = new pg.Client({ connectionString: server.url() });
  await client.connect();
  let random = 7;
  const next = (limit: number): number => {
    random = (random * 48_271) % 2_147_483_647;
    return random % limit;
  };
  for (let round = 0; round < 600; round += 1) {
    const changed = new Map<number, string | null>();
    await client.query('BEGIN');
    for (let step = 0; step <= next(4); step += 1) {
      const id = 10 + next(1_200);
      const text = `round ${String(round)}, step ${String(step)}`;
      const act = next(3);
      if (act === 0) await client.query('DELETE FROM things WHERE id = $1', [id]);
      else {
        await client.query('INSERT INTO things VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET text = excluded.text', [
          id,
          text,
        ]);
      }
      changed.set(id, act === 0 ? null : text);
    }
    const isKept = next(5) > 0;
    await client.query(isKept ? 'COMMIT' : 'ROLLBACK');
    for (const [id, text] of isKept ? changed : []) {
      if (text === null) things.delete(id);
      else things.set(id, text);
    }
    if (round === 200) await client.query('CHECKPOINT');
    if (round % 150 === 0) await client.query('VACUUM things');
  }
  await client.end();
}

async function writeOfAllKinds({ server, connections }: Node): Promise<void> {
  await server.query(`
    COPY things (id, text) FROM PROGRAM 'printf "4000\\tcopied\\n4001\\tcopied\\n4002\\tcopied\\n"';
    UPDATE things SET text = 'copied, then changed' WHERE id = 4001;
    DELETE FROM things WHERE id = 4002`);
  things.set(4000, 'copied').set(4001, 'copied, then changed');
  await server.query(`
    BEGIN; SAVEPOINT a; INSERT INTO things VALUES (5000, 'inner'); RELEASE a;
    SAVEPOINT b; INSERT INTO things VALUES (5001, 'rolled back'); ROLLBACK TO b; COMMIT`);
  things.set(5000, 'inner');
  await server.query(`UPDATE things SET text = 'changed on both' WHERE id IN (1, 2)`);
  things.set(1, 'changed on both').set(2, 'changed on both');
  await server.query(`INSERT INTO things VALUES (3000, 'on the old main')`);
  things.set(3000, 'on the old main');
  await server.query(`UPDATE radacct SET acctstoptime = now() WHERE radacctid = 777`);
  await server.query(`UPDATE plain SET note = 'changed' WHERE note = 'note 3'`);
  await server.query('DROP TABLE short_lived');
  const subscribers = createSubscriberStore(connections.panel);
  await subscribers.insert({ username: 'rania', password_sealed: Buffer.from('sealed') }, 'karim');
}

async function scansOf({ server }: Node): Promise<number> {
  const [row] = await server.query<{ scans: number }>(
    `SELECT sum(seq_scan)::int AS scans FROM pg_stat_user_tables WHERE relname IN ('radacct', 'things')`,
  );
  return row?.scans ?? NaN;
}

const of = (table: string) => rows.filter((row) => row.table === table);
const idOf = ({ old, main }: FoundRow & MainsVersion): number => Number((old ?? main)?.['id']);

test('the list has each row that the test has created, changed or deleted on the old main, and no other', () => {
  const ids = new Set([...atFork.keys(), ...things.keys()]);
  const changed = [...ids].filter((id) => atFork.get(id) !== things.get(id));
  expect(changed.length).toBeGreaterThan(300);
  // A row that was deleted and created again is in the list with both.
  const listed = of('things').filter((row) => row.old !== null || (row.main !== null && !things.has(idOf(row))));
  expect(listed.map(idOf).toSorted((a, b) => a - b)).toEqual(changed.toSorted((a, b) => a - b));
  for (const row of listed) {
    const id = idOf(row);
    expect(row.old?.['text']).toBe(things.get(id));
    expect(row.act, String(id)).toBe(!things.has(id) ? 'deleted' : atFork.has(id) ? 'changed' : 'created');
  }
});

test('main’s version is the one from before the fork, unless main has gone on too', () => {
  const untouched = of('things').filter((row) => row.main !== null && ![1, 2, 3000].includes(idOf(row)));
  expect(untouched.length).toBeGreaterThan(200);
  expect(untouched.map(({ main }) => main?.['text'])).toEqual(untouched.map((row) => atFork.get(idOf(row))));
  expect(untouched.filter((row) => row.is_changed_on_main)).toEqual([]);
});

test('it says where main has gone on too', () => {
  const versionOf = (id: number) => of('things').find((row) => idOf(row) === id);
  expect(versionOf(1)).toMatchObject({ is_changed_on_main: true, main: { text: 'changed on main' } });
  expect(versionOf(2)).toMatchObject({ is_changed_on_main: true, main: null });
  expect(versionOf(3000)).toMatchObject({ act: 'created', is_changed_on_main: true, main: { text: 'on main' } });
});

test('a large table is not read as a whole, and a table without a key has its changes too', () => {
  expect(of('radacct')).toMatchObject([
    { act: 'changed', old: { acctsessionid: '777' }, main: { acctstoptime: null } },
  ]);
  expect(of('plain')).toMatchObject([{ act: 'changed', old: { note: 'changed' }, main: { note: 'note 3' } }]);
  expect(scans).toBe(0);
});

test('it knows when and by whom, and no secret is in it', () => {
  const [subscriber] = of('subscribers');
  expect(subscriber).toMatchObject({
    act: 'created',
    by: 'karim',
    old: { username: 'rania', password_sealed: 'hidden:14' },
  });
  expect(Math.abs(Date.parse(subscriber?.at ?? '') - Date.now())).toBeLessThan(180_000);
  expect(JSON.stringify(rows)).not.toContain('a secret');
  const times = rows.map(({ at }) => Date.parse(at ?? ''));
  expect(times).toEqual(times.toSorted((a, b) => b - a));
});

test('it says so if PostgreSQL has removed the WAL after the fork', async () => {
  const { main } = pair;
  const [oldest] = await main.server.query<{ name: string }>('SELECT min(name) AS name FROM pg_ls_waldir()');
  const first = segmentOf(oldest?.name.slice(8) ?? '', 16 * 1024 * 1024);
  const options = { fork: first - 1n, end: first + 1_000n, hide, take: () => Promise.resolve(), signal: noLimit };
  expect((await createLostRows(main.connections.cluster).read(options)).missing.isStartRemoved).toBe(true);
  expect(found.missing.isStartRemoved).toBe(false);
});

test('a reader that gives up does not wait for a pg_waldump that hangs, and leaves no file behind', async () => {
  const { server, connections } = pair.main;
  // Opening a pipe waits for its writer.
  const pipe = 'pg_wal/00000063000000FF00000000';
  await server.query(`COPY (SELECT WHERE false) TO PROGRAM 'mkfifo ${pipe}'`);
  const part = { timeline: 0x63, from: parseLsn('FF/28'), to: parseLsn('FF/1000'), segmentBytes: 2 ** 24, skipped: [] };
  const countDumps = async (): Promise<number> => {
    const pids = (await readdir('/proc')).filter((name) => /^\d+$/.test(name));
    const commands = await Promise.all(pids.map((pid) => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')));
    return commands.filter((command) => /^[^\0]*pg_waldump\0.*--timeline=99\0/.test(command)).length;
  };
  const giveUp = async (): Promise<never> => {
    await expect.poll(countDumps).toBe(1);
    throw new Error('not wanted any more');
  };
  await expect(dumpWal(connections.cluster, part, giveUp)).rejects.toThrow('not wanted any more');
  expect(await readdir(join(server.dataDirectory, 'base/pgsql_tmp'))).toEqual([]);
  await server.query(`COPY (SELECT WHERE false) TO PROGRAM ': > ${pipe}; rm ${pipe}'`);
  await expect.poll(countDumps).toBe(0);
});

test('it counts what is missing', () => {
  expect(found.missing).toMatchObject({ vanished: 0, leftOut: 0, mayBeginEarlier: false, unreadable: null });
  expect(found.missing.removedTables).toBeGreaterThan(0);
});

test('a change of a table without any row is no row, but is said to be missing; statistics are not', () => {
  expect(afterWork).toMatchObject({ structure: 0, removedTables: 0, elsewhere: 0 });
  expect(afterAlter).toMatchObject({ removedTables: 0 });
  expect(afterAlter.structure).toBeGreaterThan(0);
});

const added = { number: 0, at: new Date().toISOString(), by: 'admin', new_key: null, missing_secrets: [] };

test('main lists its own rows while it takes writes, also up to a limit in the middle of a record', async () => {
  const { secondary } = pair;
  const readTo = async (end: bigint, other = 100) => {
    const ids: unknown[] = [];
    const take = (more: readonly FoundRow[]) => Promise.resolve(void ids.push(...more.map(({ old }) => old?.['id'])));
    const options = { fork: forkLsn, end, maxRows: { other }, hide, take, signal: noLimit };
    return { ids, ...(await createLostRows(secondary.connections.cluster).read(options)).missing };
  };
  await secondary.server.query(`INSERT INTO things VALUES (3001, 'after the limit')`);
  const end = await lsnOf(secondary);
  const whole = { unreadable: null, isStartRemoved: false, mayBeginEarlier: false, leftOut: 0 };
  expect(await readTo(end)).toMatchObject({ ...whole, ids: ['3001', '3000', undefined, '1'] });
  expect((await readTo(end, 1)).leftOut).toBeGreaterThanOrEqual(3);
  const [{ lsn } = { lsn: '' }] = await secondary.server.query<{ lsn: string }>(`
    INSERT INTO things VALUES (3002, 'after the limit') RETURNING pg_current_wal_insert_lsn()::text AS lsn`);
  expect(await readTo(parseLsn(lsn) - 12n)).toMatchObject({ ...whole, ids: ['3001', '3000', undefined, '1'] });
});

test('files that PostgreSQL has filled with zeros for later do not make the WAL unreadable', async () => {
  const { server, connections } = pair.secondary;
  // So many that one of them is almost surely the directory's first.
  const names = Array.from({ length: 1_000 }, (_, index) => `00000002${String(10_000_000 + index)}00000000`);
  const paths = names.map((name) => join(server.dataDirectory, 'pg_wal', name));
  for (const path of paths) await writeFile(path, Buffer.alloc(8_192), { mode: 0o644 });
  const options = {
    fork: forkLsn,
    end: await lsnOf(pair.secondary),
    hide,
    take: async () => undefined,
    signal: noLimit,
  };
  const { missing } = await createLostRows(connections.cluster).read(options);
  for (const path of paths) await rm(path);
  expect(missing.unreadable).toBeNull();
});

test('no name of a list becomes SQL, and only the panel’s own tables take its rows', async () => {
  const { connections, server } = pair.secondary;
  await prepareDatabase({ connections, nodeFile: connections.nodeFile, log: connections.log, radius: null });
  await createAddedRows(connections, String).change(crypto.randomUUID(), async (adding) => {
    for (const name of [
      'things',
      'cluster_nodes',
      'added_rows',
      'idempotency_keys',
      'pg_catalog.pg_authid',
      'users; DROP TABLE things',
    ]) {
      expect(await adding.table(name), name).toBeNull();
    }
    await (await adding.table('subscribers'))?.insert({ id: '900000', username: 'a', 'note) VALUES (1); --': '' });
    return added;
  });
  const next = await server.query(`INSERT INTO subscribers (username) VALUES ('b') RETURNING id`);
  expect(next).toEqual([{ id: 900_001 }]);
});

test('main’s row has its times as a list has them, and traffic counts for the business day', async () => {
  const { connections, server } = pair.secondary;
  await server.query(`ALTER ROLE proxpanel_panel SET timezone = 'America/Lima'`);
  await server.query(`UPDATE radius_settings SET time_zone = 'Asia/Tokyo'`);
  await connections.panel.endIdle(5_000);
  await createAddedRows(connections, String).change(crypto.randomUUID(), async (adding) => {
    const subscriber = await (await adding.table('subscribers'))?.lock({ id: '900000' });
    expect(subscriber?.['created_at']).toMatch(/\+00$/);
    const session = { radacctid: '1500000', acctsessionid: 'a', acctuniqueid: 'a', nasipaddress: '10.0.0.1/32' };
    const traffic = { username: 'a', acctupdatetime: '2026-01-01 20:00:00+00', acctinputoctets: '5' };
    await (await adding.table('radacct'))?.insert({ ...session, ...traffic });
    return added;
  });
  expect(await server.query('SELECT day::text FROM fup_counters')).toEqual([{ day: '2026-01-02' }]);
});

test('a transaction sees its own records, origins and keys, and saves them with its rows or not at all', async () => {
  const { connections, server } = pair.secondary;
  const [port, id, origin] = [createAddedRows(connections, String), crypto.randomUUID(), crypto.randomUUID()];
  const key = { id: 'k', fingerprint: 'f', reply: '{"id": 7}', expires_at: '2040-01-01T00:00:00.000Z' };
  const record = {
    number: 3,
    at: key.expires_at,
    by: 'x',
    new_key: { id: '7' },
    missing_secrets: ['a'],
    was_there: true as const,
  };
  const look = async (adding: Adding) => [
    await adding.added(3),
    await adding.findOrigins([origin]),
    await adding.lockKeys(['k']),
  ];
  const noted = [record, new Map([[origin, '7']]), [key]];
  const add = async (adding: Adding): Promise<void> => {
    await adding.readAhead([{ number: 3, entries: [origin], requests: [key, null] }]);
    expect(await look(adding)).toEqual([null, new Map(), []]);
    const table = await adding.table('subscribers');
    expect(await table?.lock({ username: 'c' })).toBeNull();
    await expect(table?.insert({ id: '7', username: 'a' })).rejects.toMatchObject({ code: 'DUPLICATE' });
    await table?.insert({ id: '7', username: 'c' });
    expect(await table?.lock({ username: 'c' })).toMatchObject({ id: '7' });
    await adding.record(record, { act: 'created', row: 'subscribers 7', changes: {} });
    for (const rowId of ['7', '8']) await adding.noteOrigins('subscribers', rowId, [{ id: origin, requestKey: 'k' }]);
    for (const reply of ['null', key.reply]) await adding.storeKey({ ...key, reply });
    expect(await look(adding)).toEqual(noted);
  };
  const failure = new Error('The last row fails.');
  await expect(port.change(id, (adding) => add(adding).then(() => Promise.reject(failure)))).rejects.toThrow();
  await port.change(id, add);
  expect(await port.change(id, look)).toEqual(noted);
  // A later list finds the author of a change by this transaction.
  const audited = `SELECT actor FROM audit_log JOIN cluster_journal ON xid::xid = audit_log.xmin WHERE origin = '${origin}'`;
  expect(await server.query(audited)).toEqual([{ actor: 'x' }]);
});

test('added rows are all listed, in short statements', async () => {
  const { connections, server } = pair.secondary;
  const id = crypto.randomUUID();
  await server.query(`INSERT INTO added_rows (list_id, number, at, actor, missing_secrets)
    SELECT '${id}', n * 2, now(), 'admin', '{}' FROM generate_series(0, 5000) AS n`);
  const statements = vi.spyOn(connections.panel, 'query');
  const numbers: number[] = [];
  for await (const { number } of createAddedRows(connections, String).list(id)) numbers.push(number);
  expect(numbers).toEqual(Array.from({ length: 5_001 }, (_, index) => index * 2));
  expect(statements).toHaveBeenCalledTimes(2);
});
