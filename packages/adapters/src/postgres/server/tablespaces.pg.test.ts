import { chown, mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { postgresAccount } from '@proxpanel/testbed/placement';
import { startPostgres } from '@proxpanel/testbed/postgres-server';
import { connect } from '../testing/test-database.ts';
import { findUnwritable, tablespaceHomes } from './tablespaces.ts';

test('a server says where its clones make tablespaces, and where its PostgreSQL cannot write', async () => {
  await using server = await startPostgres();
  await using connections = connect(server);
  const pool = connections.cluster;
  expect(await tablespaceHomes(pool)).toEqual([]);

  const home = join(dirname(server.dataDirectory), 'a fast disk');
  // A clone has made this directory.
  const location = join(home, 'proxpanel-20260101T000000Z-1');
  await mkdir(location, { recursive: true });
  const { uid, gid } = postgresAccount();
  for (const path of [home, location]) await chown(path, uid, gid);
  await server.query(`CREATE TABLESPACE fast LOCATION '${location}'`);
  expect(await tablespaceHomes(pool)).toEqual([home]);

  const [missing, foreign] = [join(home, 'not', 'there'), '/proc/fast'];
  expect(await findUnwritable(pool, [home, missing, foreign])).toEqual([foreign]);
});
