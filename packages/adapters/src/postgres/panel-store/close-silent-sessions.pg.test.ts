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
