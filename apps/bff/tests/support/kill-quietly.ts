/**
 * Kills a main that has to follow the new main later. With `async`, a plain kill may leave a last WAL record that only the old main
 * has, because its panel writes all the time. Then the old main has diverged, and rightly stays fenced (docs/safety.md#standings).
 */
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';

async function endOfWal(server: TestServer): Promise<string> {
  const [row] = await server.postgres.query<{ lsn: string }>(
    `SELECT CASE WHEN pg_is_in_recovery() THEN pg_last_wal_receive_lsn() ELSE pg_current_wal_lsn() END::text AS lsn`,
  );
  return row?.lsn ?? '';
}

/** Waits until the other servers hold all WAL of `main`. This stays true only while its panel is dead or paused. */
export async function waitUntilWalIsCopied(main: TestServer, ...others: readonly TestServer[]): Promise<void> {
  await waitFor(() => Promise.all([main, ...others].map((each) => endOfWal(each))), {
    describe: `the others to hold all that ${main.name} wrote`,
    until: (ends) => new Set(ends).size === 1,
  });
}

/** Kills main's panel first, so that it writes nothing more. Kills PostgreSQL and Redis once the other servers hold all WAL. */
export async function killQuietly(main: TestServer, ...others: readonly TestServer[]): Promise<void> {
  await main.bff.kill();
  await waitUntilWalIsCopied(main, ...others);
  await Promise.all([main.postgres.kill(), main.redis.kill()]);
}
