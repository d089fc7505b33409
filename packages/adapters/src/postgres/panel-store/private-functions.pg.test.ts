import { expect, onTestFinished, test } from 'vitest';
import { startPostgres, type PostgresServer } from '@proxpanel/testbed/postgres-server';
import { findUnintendedPublicFunctions } from '../testing/public-functions.ts';
import { connect, recordingLog } from '../testing/test-database.ts';
import { prepareDatabase } from './panel-role.ts';

async function startPrepared(): Promise<{ server: PostgresServer; prepare: () => Promise<unknown> }> {
  const server = await startPostgres();
  const connections = connect(server);
  onTestFinished(async () => {
    await connections.close();
    await server.dispose();
  });
  const radius = { user: 'proxpanel_radius', password: 'of-radius' };
  const prepare = () => prepareDatabase({ connections, nodeFile: connections.nodeFile, log: recordingLog(), radius });
  await prepare();
  return { server, prepare };
}

test("a new database lets PUBLIC run only the intended functions with their owner's rights", async () => {
  const { server } = await startPrepared();
  expect(await findUnintendedPublicFunctions(server)).toEqual([]);
});

test("an update closes the function that older versions left public, and keeps an admin's own GRANT", async () => {
  const { server, prepare } = await startPrepared();
  await server.query(
    `UPDATE pg_proc SET proacl = NULL WHERE proname = 'panel_count_of_resellers';
     GRANT EXECUTE ON FUNCTION panel_open(bytea) TO public`,
  );
  await prepare();
  expect(await findUnintendedPublicFunctions(server)).toEqual(['panel_open']);
});

test('functions that a restore has made public get the privileges of a new database', async () => {
  const { server, prepare } = await startPrepared();
  const ours = "pronamespace = 'public'::regnamespace AND proacl IS NOT NULL";
  const privileges = () => server.query(`SELECT proname, proacl::text FROM pg_proc WHERE ${ours} ORDER BY oid`);
  const before = await privileges();
  expect(before).toContainEqual(expect.objectContaining({ proname: 'panel_open' }));

  // As after `pg_restore --no-acl`.
  await server.query(`UPDATE pg_proc SET proacl = NULL WHERE ${ours}`);
  await prepare();
  expect(await privileges()).toEqual(before);
});
