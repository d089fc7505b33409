import pg from 'pg';
import { expect, test } from 'vitest';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { startPair, waitForStreaming } from '../testing/standby.ts';

test('safety.md#reports: main cleans up again when a standby has gone, keeps its WAL, and the standby comes back', async () => {
  await using pair = await startPair();
  const { main, secondary } = pair;
  await secondary.replication.applyMainSettings({ walTimeoutMs: 10_000 });
  const slot = async () => {
    const [row] = await main.server.query<{ needs: boolean; active: boolean; lsn: string }>(
      'SELECT xmin IS NOT NULL AS needs, active, restart_lsn::text AS lsn FROM pg_replication_slots',
    );
    return row;
  };
  await waitFor(slot, { describe: 'the standby to tell what it needs', until: (row) => row?.needs === true });
  await main.replication.releaseOldRows('replica_2');
  expect(await slot()).toMatchObject({ needs: true, active: true });

  await secondary.server.stop();
  await waitFor(slot, { describe: 'the standby to have gone', until: (row) => row?.active === false });
  const before = await slot();
  // PostgreSQL itself goes on to keep old rows for it.
  expect(before?.needs).toBe(true);
  await main.server.query('CREATE TABLE kept AS SELECT 1 AS id');
  await main.replication.releaseOldRows('replica_2');
  expect(await slot()).toEqual({ ...before, needs: false });
  await main.replication.releaseOldRows('replica_2');

  await secondary.server.start();
  await waitForStreaming(main);
  await waitFor(() => secondary.server.query('SELECT FROM pg_class WHERE relname = $1', ['kept']), {
    describe: 'the missing WAL to arrive',
    until: ({ length }) => length === 1,
  });
});

test('safety.md#reports: a report that runs too long is ended, and other clients are not', async () => {
  await using pair = await startPair();
  const { replication, server } = pair.secondary;
  const clients = await Promise.all(
    [1, 2].map(async () => {
      const client = new pg.Client({ connectionString: server.url() });
      client.on('error', () => undefined);
      await client.connect();
      return client;
    }),
  );
  await clients[0]?.query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1');
  expect(await replication.endLongReports(60_000)).toBe(0);
  // The panel's own statement is older than this limit too.
  expect(await replication.endLongReports(0)).toBe(1);
  await expect(clients[0]?.query('SELECT 1')).rejects.toThrow();
  await clients[1]?.query('SELECT 1');
  expect(await pair.main.replication.endLongReports(0)).toBe(0);
  await clients[1]?.end();
});
