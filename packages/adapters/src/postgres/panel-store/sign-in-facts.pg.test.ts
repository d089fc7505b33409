import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { createColumnSeal } from '@proxpanel/panel/seal-column';
import { explainSignIn } from '@proxpanel/panel/subscribers/explain-sign-in';
import { startPanelDatabase, type PanelDatabase } from '../testing/panel-database.ts';
import { createSubscriberStore } from './subscribers.ts';

const seal = createColumnSeal('c2'.repeat(32));
const RULE = `
  INSERT INTO bandwidth_rules (service_id, name, from_time, to_time, download_kbps, upload_kbps, is_active)
  VALUES (1, 'Now', localtime - interval '1 hour', localtime + interval '1 hour', 90000, 100, true)`;
const USED = 'INSERT INTO fup_counters VALUES (1, current_date, 1000, 0)';
let database: PanelDatabase;

beforeAll(async () => {
  database = await startPanelDatabase();
  await database.server.query("INSERT INTO users (username, role, password_hash) VALUES ('rob', 'reseller', 'x')");
});
beforeEach(async () => {
  await database.server.query(`
    TRUNCATE services, subscribers RESTART IDENTITY CASCADE;
    INSERT INTO services (name, download_kbps, upload_kbps, slow_download_kbps, price_minor, expiry_unit, pool)
    VALUES ('Gold', 20000, 5000, 512, 0, 'month', '');
    INSERT INTO subscribers (username, service_id, reseller_id, password_sealed)
    VALUES ('amina', 1, 1, '\\x${seal.seal('secret').toString('hex')}')`);
});
afterAll(() => database[Symbol.asyncDispose]());

const explain = (user = { username: 'ann', role: 'admin' }, withSeal = seal) =>
  explainSignIn({ subscribers: createSubscriberStore(database.panel), seal: withSeal }, user as never, 1);

test.each([
  ['is_active = false', ['inactive']],
  ["expires_at = now() - interval '1 second'", ['expired']],
  ["expires_at = now() + interval '1 hour'", []],
  ["is_active = false, expires_at = '2020-01-01', password_sealed = NULL", ['inactive', 'expired', 'no_password']],
])('with %s, the refusals are %j, as in radcheck', async (change, refusals) => {
  await database.server.query(`UPDATE subscribers SET ${change}`);
  expect((await explain()).refusals).toEqual(refusals);
  const rejects = await database.server.query("SELECT FROM radcheck WHERE attribute = 'Auth-Type'");
  expect(rejects.length > 0).toBe(refusals.length > 0);
});

test('a password that was stored with another key is a refusal', async () => {
  expect((await explain(undefined, createColumnSeal('d3'.repeat(32)))).refusals).toEqual(['unreadable_password']);
});

test.each([
  [USED, { reason: 'service', download_kbps: 20_000, upload_kbps: 5_000, slow_until: null }],
  ['UPDATE subscribers SET service_id = NULL', { reason: 'no_service', download_kbps: null }],
  [RULE, { reason: 'rule', rule_name: 'Now', download_kbps: 90_000, upload_kbps: 100 }],
  [`${RULE}; UPDATE bandwidth_rules SET is_active = false`, { reason: 'service', rule_name: null }],
  [
    `${USED}; UPDATE services SET daily_quota_bytes = 1000`,
    { reason: 'daily_quota', download_kbps: 512, upload_kbps: 5_000 },
  ],
  [
    `${USED}; ${RULE}; UPDATE services SET monthly_quota_bytes = 1`,
    { reason: 'monthly_quota', download_kbps: 512, upload_kbps: 100 },
  ],
  [`${USED}; UPDATE services SET monthly_quota_bytes = 1, slow_download_kbps = NULL`, { reason: 'service' }],
  ['UPDATE services SET monthly_quota_bytes = 0', { reason: 'monthly_quota', slow_until: null }],
])('speed %#', async (change, speed) => {
  await database.server.query(change);
  expect((await explain()).speed).toMatchObject(speed);
});

/** Each rule has its hours before and after now. The long ones nearly always go over midnight. */
test.each<[string, [before: number, after: number][], number]>([
  [
    'the shorter rule, although it is newer',
    [
      [4, 5],
      [1, 2],
    ],
    2,
  ],
  [
    'the shorter rule, if the other began long ago',
    [
      [22, 1],
      [1, 21],
    ],
    2,
  ],
  [
    'the shorter rule, if the other ends much later',
    [
      [1, 22],
      [21, 1],
    ],
    2,
  ],
  [
    'the older of two equally long rules',
    [
      [1, 2],
      [2, 1],
    ],
    1,
  ],
])('RADIUS, the slow speed and the sign-in line take %s', async (_, hours, winner) => {
  const [now] = await database.server.query<{ at: string }>('SELECT localtime(0)::text AS at');
  for (const [index, [before, after]] of hours.entries()) {
    await database.server.query(
      `INSERT INTO bandwidth_rules (service_id, name, from_time, to_time, download_kbps, upload_kbps, is_active)
       SELECT 1, $1::int, $4::time - $2 * interval '1 hour', $4::time + $3 * interval '1 hour', 90000, $1::int, true`,
      [index + 1, before, after, now?.at],
    );
  }
  const readRate = () =>
    database.server.query("SELECT item_value FROM panel_sign_in('amina') WHERE item_attribute = 'Mikrotik-Rate-Limit'");
  expect(await readRate()).toEqual([{ item_value: `${String(winner)}k/90000k` }]);
  expect((await explain()).speed).toMatchObject({ reason: 'rule', rule_name: String(winner), upload_kbps: winner });
  await database.server.query(`${USED}; UPDATE services SET daily_quota_bytes = 1`);
  expect(await readRate()).toEqual([{ item_value: `${String(winner)}k/512k` }]);
});

test('a used-up quota lasts until the next day, or the next reset day', async () => {
  await database.server.query(`${USED}; UPDATE services SET daily_quota_bytes = 1, quota_reset_day = 17`);
  const [days] = await database.server.query(`
    SELECT (current_date + 1)::text AS tomorrow, (SELECT min(current_date + n)::text FROM generate_series(1, 31) AS n
                                                   WHERE extract(day FROM current_date + n) = 17) AS reset`);
  expect((await explain()).speed?.slow_until).toBe(days?.['tomorrow']);
  await database.server.query('UPDATE services SET monthly_quota_bytes = 1');
  expect((await explain()).speed?.slow_until).toBe(days?.['reset']);
});

test('the limit of sessions counts the open ones', async () => {
  await database.server.query('UPDATE services SET port_limit = 2; UPDATE subscribers SET open_sessions = 1');
  expect((await explain()).is_at_session_limit).toBe(false);
  await database.server.query('UPDATE subscribers SET open_sessions = 2');
  expect((await explain()).is_at_session_limit).toBe(true);
});

test('a reseller learns nothing about a rule, or about the subscribers of others', async () => {
  await database.server.query(RULE);
  const { speed } = await explain({ username: 'rob', role: 'reseller' });
  expect(speed).toEqual({ reason: 'rule', rule_name: null, download_kbps: null, upload_kbps: null, slow_until: null });
  await expect(explain({ username: 'sue', role: 'reseller' })).rejects.toMatchObject({ code: 'NOT_FOUND' });
});
