/** Tests the settings of RADIUS, and that no result depends on a machine's time zone (docs/settings.md#radius-settings). */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { BodyOf } from '@proxpanel/contracts/api/endpoints';
import { RADIUS_SETTINGS } from '../migrations/radius-settings.ts';
import { findUnknownTimeZone } from '../server/time-zone.ts';
import { HOSTILE_TEXTS, startPanelDatabase, type PanelDatabase } from '../testing/panel-database.ts';
import { createBusinessCalendar } from './business-calendar.ts';
import { createCountStore } from './counts.ts';
import { createRadiusSettingsStore } from './radius-settings.ts';

/** The first and the last are 26 hours apart, so one of them always has another date than the business. */
const MACHINE_ZONES = ['Etc/GMT+12', 'UTC', 'Pacific/Kiritimati'];
let database: PanelDatabase;

beforeAll(async () => {
  database = await startPanelDatabase();
  await database.server.query(
    `INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_unit, pool, daily_quota_bytes, slow_upload_kbps)
     VALUES ('Home', 20000, 5000, 0, 'month', '', 1000, 100);
     INSERT INTO subscribers (username, service_id) VALUES ('anna', 1), ('noc', NULL)`,
  );
}, 60_000);
afterAll(() => database[Symbol.asyncDispose]());

async function change(values: Omit<BodyOf<'changeRadiusSettings'>, 'row_version'>) {
  const store = createRadiusSettingsStore(database.panel);
  return (await store.update({ ...values, row_version: (await store.read()).row_version }, 'admin')).settings;
}

const queryIn = (zone: string, text: string) => database.server.query(`SET LOCAL TimeZone = '${zone}'; ${text}`);
const addSession = (at: string): string =>
  `INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctupdatetime, acctoutputoctets)
   VALUES ('s', gen_random_uuid(), 'anna', '10.0.0.1', '${at}', '${at}', 1000)`;

test('a zone is needed while it is UTC and nobody has chosen it', async () => {
  const needsZoneIn = async (zone: string) => {
    await database.server.query('UPDATE radius_settings SET time_zone = $1', [zone]);
    return (await createRadiusSettingsStore(database.panel).read()).needs_time_zone;
  };
  expect(await needsZoneIn('Asia/Baghdad')).toBe(false);
  expect(await needsZoneIn('UTC')).toBe(true);
  await change({ router_logins: [] });
  expect(await needsZoneIn('Etc/UTC')).toBe(true);
  await change({ time_zone: 'Etc/UTC' });
  expect(await needsZoneIn('Etc/UTC')).toBe(false);
  expect((await database.newAudit()).map(({ changes }) => changes)).toEqual([
    {},
    { time_zone: ['Etc/UTC', 'Etc/UTC'] },
  ]);
});

test('every subscriber is asked for interims, and a program may still clear radreply', async () => {
  const read = () => database.server.query("SELECT attribute, value FROM radreply WHERE username = 'noc'");
  expect(await read()).toEqual([{ attribute: 'Acct-Interim-Interval', value: '300' }]);
  await change({ interim_interval_seconds: 600 });
  await database.server.query("DELETE FROM radreply WHERE username = 'noc'");
  expect(await read()).toEqual([{ attribute: 'Acct-Interim-Interval', value: '600' }]);
  expect((await database.newAudit()).map(({ changes }) => changes)).toEqual([{ interim_interval_seconds: [300, 600] }]);
  const outdated = createRadiusSettingsStore(database.panel).update({ row_version: 0 }, 'admin');
  await expect(outdated).rejects.toMatchObject({ code: 'ROW_CHANGED' });
});

test('the right to log in to routers stays with the account, and never passes to a new one of its name', async () => {
  await expect(change({ router_logins: ['nco'] })).rejects.toThrow('There is no subscriber "nco".');
  expect((await change({ router_logins: ['noc', 'anna', 'noc'] })).router_logins).toEqual(['noc', 'anna']);
  await database.panel.query("UPDATE subscribers SET username = 'staff' WHERE username = 'noc'");
  expect((await change({})).router_logins).toEqual(['staff', 'anna']);
  await database.panel.query("DELETE FROM subscribers WHERE username = 'staff'");
  expect((await change({})).router_logins).toEqual(['anna']);
});

test('a zone may be typed in any case, but must name a place', async () => {
  expect((await change({ time_zone: 'america/new york' })).time_zone).toBe('America/New_York');
  for (const zone of ['localtime', 'CET', 'UTC+3', 'Asia/Bagdad', HOSTILE_TEXTS[0]])
    await expect(change({ time_zone: zone })).rejects.toThrow('A time zone is a region and a city');
});

test.each(MACHINE_ZONES)('a server in %s gives the speeds of the business hour and day', async (zone) => {
  // It is between 12:00 and 13:00 there.
  const westHours = new Date().getUTCHours() - 12;
  await change({ time_zone: `Etc/GMT${westHours < 0 ? '' : '+'}${String(westHours)}` });
  await database.server.query(
    `DELETE FROM bandwidth_rules; DELETE FROM fup_counters;
     INSERT INTO bandwidth_rules (service_id, name, from_time, to_time, download_kbps, upload_kbps, is_active)
     VALUES (1, 'night', '14:00', '12:00', 1, 1, true), (1, 'morning', '08:00', '12:00', 2, 2, true),
            (1, 'noon', '12:00', '14:00', 90000, 9000, true)`,
  );
  const slowed = () => queryIn(zone, "SELECT value FROM radreply WHERE attribute = 'Mikrotik-Rate-Limit'");
  expect(await queryIn(zone, 'SELECT value FROM radgroupreply')).toEqual([{ value: '9000k/90000k' }]);
  await queryIn(zone, addSession(new Date(Date.now() - 14 * 3_600_000).toISOString()));
  expect(await slowed()).toEqual([]);
  await queryIn(zone, addSession(new Date(Date.now() - 11 * 3_600_000).toISOString()));
  expect(await slowed()).toEqual([{ value: '100k/90000k' }]);
  await database.server.query(
    "DELETE FROM bandwidth_rules WHERE name = 'noon'; UPDATE bandwidth_rules SET from_time = '12:00', to_time = '01:00' WHERE name = 'night'",
  );
  expect(await queryIn(zone, 'SELECT value FROM radgroupreply')).toEqual([{ value: '1k/1k' }]);
  expect((await createCountStore(database.panel).countForDashboard(null)).sessions.started_today).toBe(1);
  await database.server.query('DELETE FROM radacct');
});

test('traffic belongs to the business day, also to one of 25 hours', async () => {
  await change({ time_zone: 'Europe/Berlin' });
  await database.server.query('DELETE FROM fup_counters');
  for (const at of ['2025-10-25 22:00Z', '2025-10-26 22:59Z', '2025-10-26 23:00Z'])
    await queryIn('UTC', addSession(at));
  expect(await database.server.query('SELECT day::text, download_bytes::int FROM fup_counters ORDER BY 1')).toEqual([
    { day: '2025-10-26', download_bytes: 2_000 },
    { day: '2025-10-27', download_bytes: 1_000 },
  ]);
});

test('an Expiration is in the business zone, unless it or its connection names another', async () => {
  await change({ time_zone: 'Asia/Baghdad' });
  const read = "SELECT panel_time_of('31 Dec 2035') AS plain, panel_time_of('2035-12-31 00:00Z') AS named";
  const named = new Date('2035-12-31T00:00Z');
  expect(await database.server.query(read)).toEqual([{ plain: new Date('2035-12-30T21:00Z'), named }]);
  expect(await queryIn('Asia/Tokyo', read)).toEqual([{ plain: new Date('2035-12-30T15:00Z'), named }]);
});

test("a sign-in that FreeRADIUS logs in its machine's local time gets the true time", async () => {
  const logged = await database.server.query(
    `CREATE ROLE proxpanel_radius; GRANT ALL ON radpostauth, radpostauth_id_seq TO proxpanel_radius;
     SET LOCAL SESSION AUTHORIZATION proxpanel_radius;
     INSERT INTO radpostauth (username, authdate) VALUES ('anna', localtimestamp + '3 hours') RETURNING authdate = now() AS is_now`,
  );
  expect(logged).toEqual([{ is_now: true }]);
});

test.each([
  ['Asia/Baghdad', '2025-02-28T22:00Z', 1, 'month', '2025-03-31T22:00Z'],
  ['Asia/Baghdad', '2025-01-31T09:00Z', 1, 'month', '2025-02-28T09:00Z'],
  ['Europe/Berlin', '2025-03-29T11:00Z', 1, 'day', '2025-03-30T10:00Z'],
  ['Europe/Berlin', '2025-03-29T11:00Z', 24, 'hour', '2025-03-30T11:00Z'],
] as const)('in %s, a service sold at %s for %i %s ends at %s', async (zone, from, count, unit, end) => {
  await change({ time_zone: zone });
  expect(await createBusinessCalendar(database.panel).add(Date.parse(from), count, unit)).toBe(
    new Date(end).toISOString(),
  );
});

test.each([
  ['has no midnight', '2024-03-10T18:00Z', '2024-03-10T05:00:00.000Z'],
  ['has two midnights', '2024-11-03T18:00Z', '2024-11-03T04:00:00.000Z'],
])('a day that %s begins with its first second', async (_, at, start) => {
  await change({ time_zone: 'America/Havana' });
  expect(await createBusinessCalendar(database.panel).startOfDay(Date.parse(at))).toBe(start);
});

test('a server that does not know the zone still answers, and can say so', async () => {
  expect(await findUnknownTimeZone(database.panel)).toBeNull();
  await database.server.query("UPDATE radius_settings SET time_zone = 'Asia/Renamed'");
  expect(await database.server.query('SELECT value FROM radgroupreply')).toHaveLength(1);
  const [own] = await database.panel.query<{ used: string }>("SELECT current_setting('TimeZone') AS used");
  expect(await findUnknownTimeZone(database.panel)).toEqual({ zone: 'Asia/Renamed', ...own });
});

test.each([
  ['Asia/Baghdad', /^Asia\/Baghdad$/],
  ['CET', /^Europe\//],
  ['<+03>-3', /^Etc\/GMT-3$/],
])('a main in %s keeps its clock, under a name that every server reads alike', async (zone, name) => {
  await queryIn(zone, ['DELETE FROM radius_settings', ...RADIUS_SETTINGS].join(';'));
  expect((await change({})).time_zone).toMatch(name);
});
