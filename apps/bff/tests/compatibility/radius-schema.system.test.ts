/** The secondary is updated first, so today's FreeRADIUS configuration meets the tables of each release. */
import { expect, test } from 'vitest';
import { radiusLogin } from '@proxpanel/cluster/ports/own-server';
import { startRadius } from '@proxpanel/testbed/radius-server';
import { entryOf, StrictRouter, type Session } from '@proxpanel/testbed/router/strict-router';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { sessionsOf } from '../support/radius.ts';
import { SUBSCRIBER_PASSWORD } from './boundary-values.ts';
import { readRecorded, releases } from './releases.ts';

test.each(releases)('a strict router is served from the schema of %s', async (release) => {
  await using testbed = await createTestbed();
  const server = await testbed.addServer('updated', { start: { bff: false } });
  // The panel writes node.json, and must not migrate.
  await server.postgres.stop();
  await server.bff.start();
  await server.bff.waitUntilReady();
  await server.bff.stop();
  await server.postgres.start();
  const key = String(server.bff.environment['PANEL_ENCRYPTION_KEY']);
  const { user, password } = radiusLogin(key);
  await server.postgres.query(readRecorded(release, 'database.sql.gz'));
  // A dump has no roles. These are the rights that the releases give.
  const [nas] = await server.postgres.query<{ secret: string }>(
    `CREATE ROLE ${user} LOGIN PASSWORD '${password}';
     GRANT SELECT ON radcheck, radreply, radusergroup, radgroupcheck, radgroupreply, nas TO ${user};
     GRANT SELECT, INSERT, UPDATE ON radacct TO ${user};
     DO $$ BEGIN GRANT SELECT, INSERT, UPDATE ON nasreload TO ${user}; EXCEPTION WHEN undefined_table THEN END $$;
     GRANT USAGE ON radacct_radacctid_seq TO ${user};
     GRANT EXECUTE ON FUNCTION panel_open(bytea) TO ${user};
     UPDATE subscribers SET username = 'anna', is_active = true, expires_at = NULL WHERE id = 1;
     UPDATE nas_devices SET address = '127.0.0.0/24' WHERE id = 1;
     SET proxpanel.encryption_key = '${key}';
     SELECT secret FROM nas WHERE id = 1`,
  );
  using router = new StrictRouter({ entries: [entryOf(await startRadius(server))], secret: String(nas?.secret) });
  expect((await router.signIn('anna', 'wrong')).outcome).toBe('rejected');
  const connect = async () => {
    const session = (await router.signIn('anna', SUBSCRIBER_PASSWORD)).session as Session;
    expect(session).toMatchObject({ interimSeconds: 300 });
    await router.start(session);
    return session;
  };
  const stored = async () =>
    (await sessionsOf(server, 'anna'))
      .map((row) => `${row.acctoutputoctets} ${row.acctstoptime ? 'ended' : 'open'}`)
      .sort();

  await router.stop(Object.assign(await connect(), { downloadBytes: 5e9 }));
  await connect();
  // Without this column, the records wait in the spool until main is updated.
  if (!readRecorded(release, 'database.sql.gz').includes('source_address')) await server.bff.start();
  await expect.poll(stored).toEqual(['0 open', '5000000000 ended']);
  await router.reboot();
  await expect.poll(stored).toEqual(['0 ended', '5000000000 ended']);
});
