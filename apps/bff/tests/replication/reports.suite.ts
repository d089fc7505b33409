/** Tests a long report that reads on the secondary while main cleans up (docs/safety.md#reports). */
import pg from 'pg';
import { expect, test, onTestFinished } from 'vitest';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { settingOf } from '../support/promotions.ts';
import { sharedPair } from '../support/shared-pair.ts';

test('safety.md#reports: a report outlives a clean-up on main, and replay goes on', async () => {
  const { one: main, other: secondary } = await sharedPair();
  await waitFor(() => settingOf(secondary, 'hot_standby_feedback'), {
    describe: 'the panel to protect reports',
    deadlineMs: 60_000,
    until: (value) => value === 'on',
  });
  const slot = 'SELECT FROM pg_replication_slots WHERE xmin IS NOT NULL';
  await waitFor(async () => (await main.postgres.query(slot)).length === 1, { describe: 'main to hear of reports' });
  await main.postgres.query('CREATE TABLE sold AS SELECT i FROM generate_series(1, 1000) AS i');
  const count = async (): Promise<number> =>
    (await secondary.postgres.query<{ count: number }>('SELECT count(*)::int AS count FROM sold'))[0]?.count ?? 0;
  const arrived = async (): Promise<boolean> =>
    (await secondary.postgres.query("SELECT FROM pg_class WHERE relname = 'sold'")).length === 1;
  await waitFor(arrived, { describe: 'the table to arrive' });

  const report = new pg.Client({ connectionString: secondary.postgres.url() });
  report.on('error', () => undefined);
  await report.connect();
  onTestFinished(() => report.end());
  await report.query('BEGIN ISOLATION LEVEL REPEATABLE READ');
  const read = () => report.query<{ count: number }>('SELECT count(*)::int AS count FROM sold');
  expect((await read()).rows).toEqual([{ count: 1_000 }]);
  await main.postgres.query('DELETE FROM sold WHERE i <= 500');
  // Newer versions leave empty pages at the table's end. Cutting them off needs the report's lock.
  await main.postgres.query('VACUUM (TRUNCATE false) sold');
  await main.postgres.query('INSERT INTO sold VALUES (0)');
  // Without protection, replay waits here for 30 s, and then the report ends.
  await waitFor(async () => (await count()) === 501, { describe: 'the replay to go on', deadlineMs: 15_000 });
  expect((await read()).rows).toEqual([{ count: 1_000 }]);
});
