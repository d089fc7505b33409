import { sql } from 'kysely';
import pg from 'pg';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { waitFor } from '@proxpanel/testbed/wait-for';
import type { DatabasePool } from '../connections/pool.ts';
import { lsnOf, startPair, type Pair } from '../testing/standby.ts';
import { recordingLog } from '../testing/test-database.ts';
import { withPatientAuditRow } from './audit.ts';
import { readExportTime } from './export-time.ts';
import { prepareDatabase } from './panel-role.ts';

let pair: Pair;
let onMain: DatabasePool;
let onSecondary: DatabasePool;

beforeAll(async () => {
  pair = await startPair({ autovacuum: 'off' });
  const { connections } = pair.main;
  await prepareDatabase({ connections, nodeFile: connections.nodeFile, log: recordingLog(), radius: null });
  const login = connections.nodeFile.get().panel_database;
  await pair.secondary.connections.nodeFile.update((file) => ({ ...file, panel_database: login }));
  [onMain, onSecondary] = [connections.panel, pair.secondary.connections.panel];
});
afterAll(() => pair[Symbol.asyncDispose]());

/** An export's time has whole milliseconds, so each write gets one of its own. */
function add(username: string): Promise<void> {
  return withPatientAuditRow(onMain, async (db, audit) => {
    await db.insertInto('subscribers').values({ username }).execute();
    await audit({ actor: 'ann', action: 'create', entity: 'subscriber', entityId: username, changes: {} });
    await sql`SELECT pg_sleep(0.003)`.execute(db);
  });
}

async function untilReplayed(): Promise<void> {
  const end = await lsnOf(pair.main);
  await waitFor(async () => ((await pair.secondary.replication.positions()).replayLsn ?? 0n) >= end, {
    describe: 'the replay',
  });
}

/** Returns those of `names` whose entry in the change journal is later than `time`. */
async function addedSince(time: string, names: readonly string[]): Promise<string[]> {
  const rows = await pair.main.server.query<{ name: string }>(
    `SELECT name FROM cluster_journal, jsonb_extract_path_text(new_values, 'username') AS name
      WHERE at > $1 AND name = ANY ($2) ORDER BY at`,
    [time, names],
  );
  return rows.map(({ name }) => name);
}

async function begin(statement: string): Promise<pg.Client> {
  const client = new pg.Client(pair.main.server.url());
  await client.connect();
  onTestFinished(() => client.end());
  await client.query(`BEGIN; ${statement}`);
  return client;
}

test('on a quiet pair, an edit just before the export is not later', async () => {
  await add('just-before');
  await untilReplayed();
  for (const pool of [onMain, onSecondary])
    expect(await addedSince(await readExportTime(pool), ['just-before'])).toEqual([]);
});

test('on main, an open transaction that changes no subscriber does not count', async () => {
  await begin('SELECT pg_current_xact_id()');
  await add('beside');
  expect(await addedSince(await readExportTime(onMain), ['beside'])).toEqual([]);
});

test('the time is before a running import, and after the edit before it', async () => {
  await add('before-import');
  const time = await withPatientAuditRow(onMain, async (db) => {
    await db.insertInto('subscribers').values({ username: 'imported' }).execute();
    await add('during-import');
    return readExportTime(onMain);
  });
  expect(await addedSince(time, ['before-import', 'imported'])).toEqual(['imported']);
});

test("the time is before another role's open transaction, on both servers", async () => {
  await add('long-before');
  await add('last-before');
  // A commit of an older transaction leaves the open one out of a snapshot's list.
  const older = await begin('SELECT pg_current_xact_id()');
  const open = await begin("INSERT INTO subscribers (username) VALUES ('by-sql'); SELECT pg_sleep(0.002)");
  await older.query("INSERT INTO subscribers (username) VALUES ('older'); COMMIT");
  await untilReplayed();
  const times = [await readExportTime(onMain), await readExportTime(onSecondary)];
  await open.query('COMMIT');
  for (const time of times) expect(await addedSince(time, ['long-before', 'by-sql'])).toEqual(['by-sql']);
});

test('on a secondary that lags, the time is before what it lacks', async () => {
  await add('replayed');
  await untilReplayed();
  await pair.secondary.server.query('SELECT pg_wal_replay_pause()');
  await waitFor(
    async () =>
      (await pair.secondary.server.query("SELECT WHERE pg_get_wal_replay_pause_state() = 'paused'")).length > 0,
    {
      describe: 'the pause',
    },
  );
  await add('lacking');
  expect(await addedSince(await readExportTime(onSecondary), ['replayed', 'lacking'])).toEqual(['lacking']);
});
