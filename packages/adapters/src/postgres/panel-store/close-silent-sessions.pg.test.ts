import { expect, test } from 'vitest';
import { startPanelDatabase } from '../testing/panel-database.ts';
import { closeSilentSessions } from './close-silent-sessions.ts';

test('after an outage of RADIUS, a session has its own interval to report', async () => {
  await using database = await startPanelDatabase();
  await database.server.query(`
    INSERT INTO radacct (acctsessionid, acctuniqueid, username, nasipaddress, acctstarttime, acctupdatetime,
                         acctsessiontime, acctinterval, received_at)
    SELECT 'quiet', 'quiet', 'anna', '192.0.2.1', at - interval '600 s', at, 600, 600, at
      FROM (SELECT now() - interval '1 hour' AS at) AS last`);
  const now = new Date();
  const closeAfter = (healthySeconds: number): Promise<number> =>
    closeSilentSessions(database.panel, now, new Date(now.getTime() - healthySeconds * 1_000));
  expect(await closeAfter(599)).toBe(0);
  expect(await closeAfter(601)).toBe(1);
});

test('does not measure a session by the interims of another router that reports the same address', async () => {
  await using database = await startPanelDatabase();
  await database.server.query(`
    UPDATE radius_settings SET interval_changed_at = now() - interval '1 day';
    INSERT INTO nas_devices (name, address, type, secret_sealed)
    VALUES ('north', '10.1.0.0/24', 'other', ''), ('south', '10.1.0.200', 'other', '');
    INSERT INTO radacct (acctsessionid, acctuniqueid, nasipaddress, source_address, acctstarttime, acctupdatetime, acctinterval)
    VALUES ('reporting', 'reporting', '192.168.88.1', '10.1.0.1', now() - interval '2 hours', now(), 300);
    INSERT INTO radacct (acctsessionid, acctuniqueid, nasipaddress, source_address, acctstarttime, received_at)
    SELECT name, name, '192.168.88.1', source::inet, now() - interval '1 hour', now() - interval '1 hour'
      FROM (VALUES ('north', '10.1.0.2'), ('south', '10.1.0.200'), ('released', NULL)) AS quiet (name, source)`);
  await closeSilentSessions(database.panel, new Date());
  expect(
    await database.server.query('SELECT acctsessionid FROM radacct WHERE acctstoptime IS NULL ORDER BY 1'),
  ).toEqual([{ acctsessionid: 'reporting' }, { acctsessionid: 'south' }]);
});
