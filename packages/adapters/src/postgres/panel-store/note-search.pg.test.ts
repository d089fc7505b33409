import { Readable } from 'node:stream';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { listSubscribersQuerySchema } from '@proxpanel/contracts/panel/subscribers';
import { NOTE_INDEX, noteKey } from '../migrations/search-indexes.ts';
import { HOSTILE_TEXTS, startPanelDatabase, type PanelDatabase } from '../testing/panel-database.ts';
import { createSubscriberStore } from './subscribers.ts';

const NOTES = {
  c1: 'René Khoury, 03 123-456',
  c2: 'أَحْمَد عبد الله ٠٧٧٠ ٩٨٧ ٦٥٤٣',
  c3: 'فاطمة مصطفى\n+961 (71) 555 010',
  c4: '100% paid',
  'khoury.shop': '',
  '03123999': '',
  '53123999': '',
  '+96170111222@isp': '',
  '76-333-444': '',
  '2000456789': '',
};
let database: PanelDatabase;

beforeAll(async () => {
  database = await startPanelDatabase();
  for (const [username, note] of Object.entries(NOTES))
    await createSubscriberStore(database.panel).insert({ username, note }, 'ann');
  await database.server.query(`
    INSERT INTO users (username, role, password_hash) VALUES ('rob', 'reseller', 'x');
    INSERT INTO subscribers (username, note, reseller_id) VALUES ('robs', 'Khoury', (SELECT id FROM users));
    INSERT INTO subscribers (username, note) SELECT 'bulk' || n, 'Tower street' FROM generate_series(1, 1100) AS n`);
});
afterAll(() => database[Symbol.asyncDispose]());

const list = (query: object, owner: string | null = null) =>
  createSubscriberStore(database.panel).list(listSubscribersQuerySchema.parse({ sort: 'username', ...query }), owner);
const namesFor = async (search: string, owner: string | null = null) =>
  (await list({ search, with_note: 'true' }, owner)).subscribers.map(({ username }) => username);

test.each([
  ['KHOURY', ['c1', 'khoury.shop', 'robs']],
  ['khoury rene', ['c1']],
  ['RENÉ', ['c1']],
  ['03123456', ['c1']],
  ['+961 3 123 456', ['c1']],
  ['٠٣-١٢٣٤٥٦', ['c1']],
  ['9613123456', ['c1']],
  ['961 03 123 456', ['c1']],
  ['071 555 010', ['c3']],
  ['03 123 999', ['03123999']],
  ['03 123 9', ['03123999']],
  ['9613123999', ['03123999']],
  ['+961 3 123 999', ['03123999']],
  ['070 111 222', ['+96170111222@isp']],
  ['00961 70 111 222', ['+96170111222@isp']],
  ['76333444', ['76-333-444']],
  ['+961 76 333 444', ['76-333-444']],
  ['1000456789', []],
  ['1 . . .', []],
  ['احمد', ['c2']],
  ['عبدالله', ['c2']],
  ['0770-987-6543', ['c2']],
  ['00964 770 987 6543', ['c2']],
  ['فاطمه مصطفي', ['c3']],
  ['71555010', ['c3']],
  ['100%', ['c4']],
  ['kho％ry', []],
  ['\u200c\u200c\u200c', []],
  ['kho_ry', []],
  ['%%%', []],
  ['re', []],
  ['- . -', []],
  ['rene\\', []],
  ...HOSTILE_TEXTS.map((text): [string, string[]] => [text, []]),
])('the search %j finds %j', async (search, names) => {
  expect(await namesFor(search)).toEqual(names);
});

test('without the parameter, a search finds only names', async () => {
  expect((await list({ search: 'khoury' })).subscribers).toMatchObject([{ username: 'khoury.shop' }]);
});

test('a reseller finds only their own subscribers', async () => {
  expect(await namesFor('khoury', 'rob')).toEqual(['robs']);
  expect(await namesFor('tower', 'rob')).toEqual([]);
});

test('the pages and the export of a frequent word have every match', async () => {
  const query = { search: 'tower', with_note: 'true', limit: 200 };
  const ids = new Set<number>();
  for (let cursor: string | null | undefined; cursor !== null;) {
    const page = await list({ ...query, cursor });
    expect(page.matches).toEqual({ count: 1_000, more: true });
    for (const { id } of page.subscribers) ids.add(id);
    cursor = page.next;
  }
  const batches = createSubscriberStore(database.panel).stream({ search: 'tower', with_note: true }, null);
  expect([ids.size, (await Readable.from(batches).toArray()).flat().length]).toEqual([1_100, 1_100]);
});

test.each(['SQL_ASCII', 'LATIN1'])('a database in %s gets the index, and finds a phone number', async (encoding) => {
  const name = encoding.toLowerCase();
  await database.server.query(`CREATE DATABASE ${name} TEMPLATE template0 ENCODING '${encoding}' LOCALE 'C'`);
  const rows = await database.server
    .query(
      `CREATE EXTENSION pg_trgm; CREATE TABLE subscribers AS SELECT 'René 03 123-456' AS note; ${NOTE_INDEX.join(';')}`,
      [],
      { database: name },
    )
    .then(() =>
      database.server.query(`SELECT FROM subscribers WHERE ${noteKey('note')} LIKE '%3123456%'`, [], {
        database: name,
      }),
    );
  expect(rows).toHaveLength(1);
});
