import { expect, onTestFinished, test } from 'vitest';
import { startPostgres } from '@proxpanel/testbed/postgres-server';
import { connect, recordingLog } from '../testing/test-database.ts';
import { prepareDatabase } from './panel-role.ts';

test('functions that a restore has made public get the privileges of a new database', async () => {
  const server = await startPostgres();
  const connections = connect(server);
  onTestFinished(async () => {
    await connections.close();
    await server.dispose();
  });
  const radius = { user: 'proxpanel_radius', password: 'of-radius' };
  const prepare = () => prepareDatabase({ connections, nodeFile: connections.nodeFile, log: recordingLog(), radius });
  const ours = "pronamespace = 'public'::regnamespace AND proacl IS NOT NULL";
  const privileges = () => server.query(`SELECT proname, proacl::text FROM pg_proc WHERE ${ours} ORDER BY oid`);
  await prepare();
  const before = await privileges();
  expect(before).toContainEqual(expect.objectContaining({ proname: 'panel_open' }));

  // As after `pg_restore --no-acl`.
  await server.query(`UPDATE pg_proc SET proacl = NULL WHERE ${ours}`);
  await prepare();
  expect(await privileges()).toEqual(before);
});
