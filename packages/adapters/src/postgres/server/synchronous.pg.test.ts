import pg from 'pg';
import { expect, test } from 'vitest';
import { pauseBackend } from '@proxpanel/testbed/pause-backend';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { migrate } from '../migrations/migrations.ts';
import { nodeOf, startPair } from '../testing/standby.ts';
import { startPostgres } from '@proxpanel/testbed/postgres-server';

test('safety.md#durability: names are set and cleared, and who has caught up is told beyond a given position', async () => {
  await using pair = await startPair();
  const { server, replication } = pair.main;
  expect(await replication.synchronousState()).toMatchObject({ nodeIds: [], caughtUpNodeIds: [], waitingBackends: 0 });
  await replication.setSynchronousNodes([3, 2]);
  await replication.setSynchronousNodes([2, 3]);
  expect(await server.query("SELECT current_setting('synchronous_standby_names') AS value")).toEqual([
    { value: 'ANY 1 (node_2, node_3)' },
  ]);
  await server.query('CREATE TABLE kept AS SELECT 1 AS id');
  const { currentLsn } = await replication.positions();
  const state = await waitFor(() => replication.synchronousState(currentLsn), {
    describe: 'the secondary to be caught up',
    until: ({ caughtUpNodeIds }) => caughtUpNodeIds.length > 0,
  });
  expect(state).toMatchObject({ nodeIds: [2, 3], caughtUpNodeIds: [2], waitingBackends: 0 });
  expect(await replication.synchronousState((currentLsn ?? 0n) + 1_000_000_000n)).toMatchObject({
    nodeIds: [2, 3],
    caughtUpNodeIds: [],
  });

  await pair.secondary.server.stop();
  const client = new pg.Client({ connectionString: server.url() });
  await client.connect();
  const commit = client.query('INSERT INTO kept VALUES (2)');
  await waitFor(() => replication.synchronousState(), {
    describe: 'the commit to wait',
    until: ({ waitingBackends }) => waitingBackends === 1,
  });
  expect((await replication.synchronousState()).caughtUpNodeIds).toEqual([]);
  // The same commit waits at each look.
  const { firstWaiting, names } = await replication.synchronousState();
  expect(firstWaiting).toMatch(/ \d+$/);
  expect(await replication.synchronousState()).toMatchObject({ firstWaiting, names });
  // Cleared, whoever waited goes on.
  await replication.setSynchronousNodes([]);
  await commit;
  await client.end();
  expect(await replication.synchronousState()).toMatchObject({ nodeIds: [], waitingBackends: 0 });
});

test('safety.md#durability: commits begin and cease to wait only when the checkpointer has reloaded', async () => {
  await using pair = await startPair();
  const { server, replication } = pair.main;
  using beforeNames = await pauseBackend(server, 'checkpointer');
  await replication.setSynchronousNodes([2]);
  await expect.poll(async () => (await replication.synchronousState(1n)).caughtUpNodeIds).toEqual([2]);
  expect(await replication.probeCommitWait()).toBe(false);
  beforeNames.resume();
  await expect.poll(() => replication.probeCommitWait()).toBe(true);

  using beforeRemoval = await pauseBackend(server, 'checkpointer');
  await replication.setSynchronousNodes([]);
  expect(await replication.probeCommitWait()).toBe(true);
  // The probe's own commit does not wait for ever.
  await expect.poll(async () => (await replication.synchronousState()).waitingBackends).toBe(0);
  beforeRemoval.resume();
  await expect.poll(() => replication.probeCommitWait()).toBe(false);
});

test('safety.md#standings: rows since an instant are counted for each panel table, also in recovery', async () => {
  await using server = await startPostgres();
  const { replication, connections } = nodeOf(server);
  await migrate(connections, connections.log);
  await server.query(`
    INSERT INTO subscribers (username, created_at) VALUES ('old', '2020-01-01'), ('a', '2024-01-02'), ('b', '2024-01-03');
    CREATE TABLE "Odd ""name" (created_at timestamptz DEFAULT now());
    CREATE TABLE undated (id int)`);
  const expected = [
    { table: 'Odd "name', rows: 0 },
    { table: 'api_tokens', rows: 0 },
    { table: 'nas_devices', rows: 0 },
    { table: 'services', rows: 0 },
    { table: 'subscribers', rows: 2 },
    { table: 'users', rows: 0 },
  ];
  const since = new Date('2024-01-01T00:00:00Z');
  expect(await replication.countRowsSince(since)).toEqual(expected);
  await replication.fence(new AbortController().signal);
  expect(await replication.countRowsSince(since)).toEqual(expected);
  await connections.close();
});

test('polls reuse their plans, and still see new values', async () => {
  await using server = await startPostgres();
  const { connections, replication } = nodeOf(server);
  const { currentLsn } = await replication.positions();
  // PostgreSQL plans the first five runs of a statement with parameters anew.
  for (let run = 0; run < 6; run += 1) await replication.synchronousState(currentLsn);
  const reused = await connections.cluster.query(
    'SELECT name FROM pg_prepared_statements WHERE generic_plans > 0 ORDER BY name',
  );
  expect(reused).toEqual([{ name: 'synchronous_state' }, { name: 'wal_positions' }]);
  await server.query('CREATE TABLE kept AS SELECT 1 AS id');
  await replication.setSynchronousNodes([2]);
  expect((await replication.positions()).currentLsn).toBeGreaterThan(currentLsn ?? Infinity);
  expect((await replication.synchronousState(currentLsn)).nodeIds).toEqual([2]);
  await connections.close();
});
