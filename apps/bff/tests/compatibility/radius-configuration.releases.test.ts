/** FreeRADIUS' configuration is updated from each release since 2.1.0, and goes back to it, as the package's script does it. */
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import { RadiusServer, startRadius } from '@proxpanel/testbed/radius-server';
import { entryOf } from '@proxpanel/testbed/router/strict-router';
import { createTestbed } from '@proxpanel/testbed/testbed';
import { findMissingRecords, LARGE_PROVIDER, RadiusTraffic } from '../support/radius-traffic.ts';
import { isSpoolEmpty, loggedRejects } from '../support/radius.ts';
import { buildRelease, mainPathIn, releases } from './releases.ts';

const secret = 'secret-of-the-router';
const SINCE_2_1 = releases.slice(releases.indexOf('4f359799'));
const LIMIT = { timeout: 900_000 };

test.for(SINCE_2_1)('an update from %s and back keeps RADIUS, its spool and a hand edit', LIMIT, async (release) => {
  const released = mainPathIn(await buildRelease(release));
  let build = released;
  class InstalledRadius extends RadiusServer {
    protected override buildPath = (): string => build;
  }
  await using testbed = await createTestbed({ timers: 'long' });
  const server = await testbed.addServer('main');
  const panel = await server.panel().signIn();
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: '127.0.0.0/24', secret }));
  await panel.expectOk(panel.post('/api/subscribers', { username: 'anna', password: 'right' }));
  const radius = await startRadius(server, InstalledRadius);
  const read = (name: string): Promise<string> => readFile(join(radius.directory, name), 'utf8');
  // A downgrade leaves the newer version's own files, which nothing includes then.
  const names = await readdir(radius.directory);
  const readAll = (): Promise<string[]> => Promise.all(names.map(read));
  const edited = (await read('servers.conf')).replace('Interval = 300', 'Interval = 600');
  await writeFile(join(radius.directory, 'servers.conf'), edited);
  const before = await readAll();
  const fillSpool = async (): Promise<RadiusTraffic> => {
    await server.postgres.query(
      `CREATE OR REPLACE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE read_only_sql_transaction; END $$;
       CREATE TRIGGER refuse BEFORE INSERT ON radacct EXECUTE FUNCTION refuse()`,
    );
    const subscriber = { username: 'anna', password: 'right' };
    await using traffic = new RadiusTraffic({
      entries: [entryOf(radius)],
      secret,
      ...subscriber,
      rate: LARGE_PROVIDER,
    });
    await expect.poll(() => traffic.acknowledged.length).toBeGreaterThan(400);
    return traffic;
  };
  const install = async (path: string): Promise<void> => {
    const traffic = await fillSpool();
    build = path;
    expect(await radius.runBare(['--refresh'])).toMatchObject({ exitCode: 0, stderr: '' });
    await radius.stop();
    await server.postgres.query('DROP TRIGGER refuse ON radacct');
    await radius.start();
    await expect.poll(() => findMissingRecords(server, traffic)).toEqual([]);
    await expect.poll(() => isSpoolEmpty(radius)).toBe(true);
    expect((await radius.radtest({ username: 'anna', password: 'right' }, secret)).accepted).toBe(true);
    expect((await radius.radtest({ username: 'anna', password: 'wrong' }, secret)).output).toContain('Access-Reject');
    expect(await read('servers.conf')).toContain('Interval = 600');
  };

  await install(builtBffPath);
  expect(await loggedRejects(radius)).toHaveLength(1);
  await install(released);
  expect(await readAll()).toEqual(before);
});
