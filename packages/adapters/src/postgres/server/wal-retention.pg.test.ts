import { expect, test } from 'vitest';
import { startPostgres } from '@proxpanel/testbed/postgres-server';
import { connect } from '../testing/test-database.ts';
import { createSlot, releaseSlot } from './slots.ts';
import { readWalRetention } from './wal-retention.ts';

test('WAL that waits for the archiver stays, and a released slot keeps none until it is made again', async () => {
  await using server = await startPostgres({ settings: { archive_mode: 'on', wal_keep_size: '0' } });
  await using connections = connect(server);
  const pool = connections.cluster;
  const keeping = () => server.query('SELECT restart_lsn IS NOT NULL AS keeps FROM pg_replication_slots');
  const before = await readWalRetention(pool);
  await createSlot(pool, 'replica_2');
  await server.query("SELECT pg_logical_emit_message(false, '', ''), pg_switch_wal() FROM generate_series(1, 3)");
  expect((await readWalRetention(pool)).keptFromLsn).toBe(before.keptFromLsn - (before.keptFromLsn % 0x100_0000n));
  expect([await releaseSlot(pool, 'replica_2'), await releaseSlot(pool, 'replica_3')]).toEqual([true, false]);
  expect(await keeping()).toEqual([{ keeps: false }]);
  await createSlot(pool, 'replica_2');
  expect(await keeping()).toEqual([{ keeps: true }]);
});
