/** Tests the traffic that the database counts from accounting, and what a used up quota changes (docs/radius.md). */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createSubscriberStore } from '../panel-store/subscribers.ts';
import { startPanelDatabase, type PanelDatabase } from '../testing/panel-database.ts';

const GIB_4 = 2 ** 32;
let database: PanelDatabase;

beforeAll(async () => {
  database = await startPanelDatabase();
}, 60_000);
afterAll(() => database[Symbol.asyncDispose]());

const addSubscriber = (username: string) =>
  database.server.query('INSERT INTO subscribers (username) VALUES ($1)', [username]);

interface Accounted {
  /** Seconds since the session began. */
  readonly at: number;
  readonly bytes: number;
  readonly begunAt?: string;
}

/** Writes a record as FreeRADIUS' own statements do: first an UPDATE of the open row, then an INSERT. */
async function account(username: string, { at, bytes, begunAt = '2026-03-01 12:00Z' }: Accounted): Promise<void> {
  const values = [username, begunAt, at, bytes];
  const changed = await database.server.query(
    `UPDATE radacct SET acctupdatetime = $2::timestamptz + $3::bigint * interval '1 s', acctsessiontime = $3, acctoutputoctets = $4
      WHERE acctuniqueid = $1 AND acctstoptime IS NULL RETURNING 1`,
    values,
  );
  if (changed.length > 0) return;
  await database.server.query(
    `INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctupdatetime, acctsessiontime, acctoutputoctets)
     VALUES ('s', $1, $1, '10.0.0.1', $2::timestamptz, $2::timestamptz + $3::bigint * interval '1 s', $3, $4)
     ON CONFLICT (acctuniqueid) DO NOTHING`,
    values,
  );
}

async function usedBy(username: string): Promise<number> {
  const [row] = await database.server.query<{ used: string }>(
    'SELECT coalesce(sum(download_bytes), 0) AS used FROM fup_counters JOIN subscribers ON id = subscriber_id WHERE username = $1',
    [username],
  );
  return Number(row?.used);
}

test.each<[string, readonly Accounted[], number]>([
  [
    'comes twice',
    [
      { at: 10, bytes: 100 },
      { at: 20, bytes: 300 },
      { at: 20, bytes: 300 },
    ],
    300,
  ],
  [
    'comes late',
    [
      { at: 10, bytes: 100 },
      { at: 30, bytes: 500 },
      { at: 20, bytes: 300 },
      { at: 40, bytes: 600 },
    ],
    600,
  ],
  [
    'begins again at 0',
    [
      { at: 10, bytes: 500 },
      { at: 20, bytes: 50 },
      { at: 30, bytes: 70 },
    ],
    570,
  ],
  [
    'is over 4 GiB',
    [
      { at: 10, bytes: GIB_4 - 1 },
      { at: 20, bytes: GIB_4 + 5 },
    ],
    GIB_4 + 5,
  ],
])('a counter that %s counts once', async (name, records, expected) => {
  const username = name.replaceAll(' ', '-');
  await addSubscriber(username);
  for (const record of records) await account(username, record);
  expect(await usedBy(username)).toBe(expected);
});

test('a router that has restarted may use the name of an ended session again, and nothing of the new one is lost', async () => {
  await addSubscriber('again');
  await account('again', { at: 10, bytes: 500 });
  await database.server.query(
    `INSERT INTO nasreload (nasipaddress, reloadtime) VALUES ('10.0.0.1', '2026-03-01 12:01Z')
     ON CONFLICT (nasipaddress) DO UPDATE SET reloadtime = excluded.reloadtime`,
  );
  const online = () => database.server.query("SELECT open_sessions FROM subscribers WHERE username = 'again'");
  expect(await online()).toEqual([{ open_sessions: 0 }]);
  await account('again', { at: 0, bytes: 0, begunAt: '2026-03-01 12:02Z' });
  await account('again', { at: 10, bytes: 200, begunAt: '2026-03-01 12:02Z' });
  expect(await usedBy('again')).toBe(700);
  expect(await online()).toEqual([{ open_sessions: 1 }]);
});

test('a used up quota slows the subscriber until the reset day', async () => {
  await database.server.query(
    `INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_unit, pool, monthly_quota_bytes,
                           slow_download_kbps, quota_reset_day)
     VALUES ('Fair', 20000, 5000, 0, 'month', '', 1000, 1000, extract(day FROM least(current_date, date_trunc('month', current_date) + interval '27 days')));
     INSERT INTO subscribers (username, service_id) SELECT 'heavy', id FROM services WHERE name = 'Fair';
     INSERT INTO fup_counters SELECT id, current_date - 40, 5000, 0 FROM subscribers WHERE username = 'heavy'`,
  );
  const speeds = () =>
    database.server.query("SELECT value FROM radreply WHERE username = 'heavy' AND attribute = 'Mikrotik-Rate-Limit'");
  const [heavy] = await database.server.query<{ id: number }>("SELECT id FROM subscribers WHERE username = 'heavy'");
  const quota = async () => (await createSubscriberStore(database.panel).usage(heavy?.id ?? 0, null)).quota;
  expect(await speeds()).toEqual([]);
  expect(await quota()).toMatchObject({ period_bytes: 0, monthly_quota_bytes: 1_000, is_slowed: false });
  await account('heavy', { at: 10, bytes: 1_000, begunAt: new Date().toISOString() });
  expect(await speeds()).toEqual([{ value: '5000k/1000k' }]);
  expect(await quota()).toMatchObject({ period_bytes: 1_000, today_bytes: 1_000, is_slowed: true });
});
