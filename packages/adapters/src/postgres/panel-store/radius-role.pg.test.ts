import { expect, onTestFinished, test } from 'vitest';
import { startPostgres } from '@proxpanel/testbed/postgres-server';
import { connect, recordingLog } from '../testing/test-database.ts';
import { prepareDatabase } from './panel-role.ts';

test("only FreeRADIUS' login is cheap, also after an update, and a repeat writes nothing", async () => {
  const server = await startPostgres();
  const connections = connect(server);
  onTestFinished(async () => {
    await connections.close();
    await server.dispose();
  });
  // As in release 2.2.0, with PostgreSQL's 4 096 iterations.
  await server.query("CREATE ROLE proxpanel_radius LOGIN PASSWORD 'of-radius'");
  const radius = { user: 'proxpanel_radius', password: 'of-radius' };
  const prepare = () => prepareDatabase({ connections, nodeFile: connections.nodeFile, log: recordingLog(), radius });
  const readLogins = () =>
    server.query(
      "SELECT rolname, rolpassword FROM pg_authid WHERE rolname <> 'postgres' AND rolcanlogin ORDER BY rolname = $1",
      [radius.user],
    );
  await prepare();
  const logins = await readLogins();
  expect(logins).toMatchObject([
    { rolpassword: expect.stringMatching(/^SCRAM-SHA-256\$4096:/) },
    { rolname: radius.user, rolpassword: expect.stringMatching(/^SCRAM-SHA-256\$1:/) },
  ]);
  await prepare();
  expect(await readLogins()).toEqual(logins);
});
