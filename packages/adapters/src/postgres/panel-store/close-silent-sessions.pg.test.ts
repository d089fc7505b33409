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

test('keeps the closed batches if a later one fails, and spares a session that has reported since the search', async () => {
  await using database = await startPanelDatabase();
  // Session 400 reports while the first batch runs. Session 599, in the third batch, cannot be closed.
  await database.server.query(`
    INSERT INTO radacct (acctsessionid, acctuniqueid, nasipaddress, acctstarttime, acctinterval, received_at)
    SELECT n, n, '192.0.2.1', now() - interval '2 hours', 300, now() - interval '1 hour' FROM generate_series(1, 600) AS n;
    ALTER TABLE radacct ADD CONSTRAINT refused CHECK (acctsessionid <> '599' OR acctstoptime IS NULL);
    CREATE FUNCTION report() RETURNS trigger LANGUAGE plpgsql AS $$
      BEGIN UPDATE radacct SET received_at = now() WHERE acctsessionid = '400'; RETURN NULL; END $$;
    CREATE TRIGGER report AFTER UPDATE ON radacct FOR EACH ROW WHEN (NEW.acctsessionid = '1') EXECUTE FUNCTION report()`);
  const readOpen = () => database.server.query('SELECT acctsessionid FROM radacct WHERE acctstoptime IS NULL');
  await expect(closeSilentSessions(database.panel, new Date())).rejects.toThrow(/refused/);
  expect(await readOpen()).toHaveLength(101);
  await database.server.query('ALTER TABLE radacct DROP CONSTRAINT refused');
  expect(await closeSilentSessions(database.panel, new Date())).toBe(100);
  expect(await readOpen()).toEqual([{ acctsessionid: '400' }]);
});
