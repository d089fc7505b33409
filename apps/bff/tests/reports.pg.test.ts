/** Tests a long report that reads on the secondary while main cleans up (docs/safety.md#reports). */
import pg from 'pg';
import { expect, test } from 'vitest';
import { joinServers } from '@proxpanel/testbed/join-servers';
import { withTestbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { promoteWhenLost, settingOf } from './support/promotions.ts';

test('safety.md#reports: a report outlives a clean-up on main, replay goes on, and a promotion does not wait for it', async () => {
  await withTestbed({}, async (testbed) => {
    const [main, secondary] = await Promise.all([testbed.addServer('main'), testbed.addServer('secondary')]);
    await joinServers(main, secondary);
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
    await report.query('BEGIN ISOLATION LEVEL REPEATABLE READ');
    const read = () => report.query<{ count: number }>('SELECT count(*)::int AS count FROM sold');
    expect((await read()).rows).toEqual([{ count: 1_000 }]);
    await main.postgres.query('DELETE FROM sold WHERE i <= 500');
    // Newer versions leave empty pages at the table's end. Cutting them off needs the report's lock, which is tested below.
    await main.postgres.query('VACUUM (TRUNCATE false) sold');
    await main.postgres.query('INSERT INTO sold VALUES (0)');
    // Without protection, replay waits here for 30 s, and then the report ends.
    await waitFor(async () => (await count()) === 501, { describe: 'the replay to go on', deadlineMs: 15_000 });
    expect((await read()).rows).toEqual([{ count: 1_000 }]);

    // This needs a lock that the report has. So replay waits for the report, until the promotion ends it.
    await main.postgres.query('TRUNCATE sold');
    const [end] = await main.postgres.query<{ lsn: string }>('SELECT pg_current_wal_flush_lsn()::text AS lsn');
    const has = 'SELECT FROM pg_stat_wal_receiver WHERE flushed_lsn >= $1 AND pg_last_wal_replay_lsn() < $1';
    await waitFor(async () => (await secondary.postgres.query(has, [end?.lsn])).length === 1, {
      describe: 'the report to hold up replay',
    });
    const panel = await secondary.panel().signIn();
    await main.kill();
    await promoteWhenLost(panel);
    await expect(read()).rejects.toThrow();
    expect(await count()).toBe(0);
  });
});
