import { expect, test } from 'vitest';
import { startPostgres } from '@proxpanel/testbed/postgres-server';
import { connect } from '../testing/test-database.ts';
import { readTextOrder } from './collation.ts';

test('the library of an index is told with its version, and an index of another version with its name', async () => {
  await using server = await startPostgres();
  await using connections = connect(server);
  const before = await readTextOrder(connections.cluster);
  expect(before).toMatchObject({ installed: { icu: expect.stringMatching(/^ICU [\d.]+$/) }, foreign: [] });
  expect(before.used).not.toHaveProperty('icu');

  await server.query('CREATE TABLE places (name text COLLATE "und-x-icu" UNIQUE)');
  const { installed, used, foreign } = await readTextOrder(connections.cluster);
  expect({ used: used['icu'], foreign }).toEqual({ used: installed['icu'], foreign: [] });

  // So it is on a new main whose library is not the one with which the old main has made its indexes.
  await server.query(`UPDATE pg_collation SET collversion = '1' WHERE collname = 'und-x-icu'`);
  expect((await readTextOrder(connections.cluster)).foreign).toEqual([
    { database: 'proxpanel', collations: ['"und-x-icu"'] },
  ]);
});
