import { expect, test } from 'vitest';
import { startPanelDatabase } from '../testing/panel-database.ts';
import { listHeardRouters } from './heard-routers.ts';

test('credits a session to the router that sent it, or to the reported address if main has no source column', async () => {
  await using database = await startPanelDatabase();
  await database.server.query(`
    INSERT INTO nas_devices (name, address, type, secret_sealed)
    VALUES ('north', '10.1.0.1', 'other', ''), ('south', '10.2.0.1', 'other', '');
    INSERT INTO radacct (acctsessionid, acctuniqueid, nasipaddress, source_address, acctupdatetime)
    VALUES ('1', '1', '10.1.0.1', '10.2.0.1', now())`);
  const heard = async (): Promise<string[]> =>
    (await listHeardRouters(database.panel)).filter(({ newestAt }) => newestAt !== null).map(({ name }) => name);
  expect(await heard()).toEqual(['south']);
  await database.server.query('ALTER TABLE radacct DROP COLUMN source_address CASCADE');
  expect(await heard()).toEqual(['north']);
});
