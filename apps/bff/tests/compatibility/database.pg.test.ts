/** Today's panel on the database of each release: first as an updated secondary, which cannot migrate, and then as main. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { migrations } from '@proxpanel/adapters/postgres/migrations/migrations';
import { SUBSCRIBER_PASSWORD } from './boundary-values.ts';
import { findFailingReads, readRows } from './read-everything.ts';
import { readRecorded, releases } from './releases.ts';

test.each(releases)('the rows of %s are read whole, before and after the migration', async (release) => {
  const { password, replies } = JSON.parse(readRecorded(release, 'replies.json')) as {
    password: string;
    replies: object;
  };
  await using testbed = await createTestbed({ timers: 'long' });
  const server = await testbed.addServer('updated', { adminPassword: password, start: { bff: false } });
  const { postgres, bff } = server;
  await postgres.query(readRecorded(release, 'database.sql.gz'));
  await postgres.stop();
  await writeFile(join(postgres.dataDirectory, 'standby.signal'), '');
  await postgres.start();
  // A dump has no roles.
  await bff.restart({ PANEL_DATABASE_URL: bff.environment['DATABASE_URL'] });
  const panel = await server.panel().signIn();
  expect(await findFailingReads(panel)).toEqual([]);
  expect(await readRows(panel)).toMatchObject(replies);
  expect(JSON.stringify(await readRows(panel))).not.toContain('_sealed');

  await postgres.query('SELECT pg_promote()');
  await expect.poll(() => postgres.query('SELECT FROM kysely_migration')).toHaveLength(Object.keys(migrations).length);
  expect(await findFailingReads(panel)).toEqual([]);
  expect(await readRows(panel)).toMatchObject(replies);
  const opened = await postgres.query(
    `SET proxpanel.encryption_key = '${String(bff.environment['PANEL_ENCRYPTION_KEY'])}';
     SELECT panel_open(password_sealed) AS password FROM subscribers WHERE id = 1`,
  );
  expect(opened).toEqual([{ password: SUBSCRIBER_PASSWORD }]);
});
