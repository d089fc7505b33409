/** Damages the files of a test's PostgreSQL, as a bad disk does. */
import { open, readdir, rm, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';

/** Overwrites the first page of a table. */
export function overwritePage(main: TestServer, secondary: TestServer, table: string): Promise<void> {
  return changeFile(main, secondary, table, async (path) => {
    await using handle = await open(path, 'r+');
    await handle.write(Buffer.alloc(8_192, 0xab));
  });
}

/** Deletes the file of a table, as `fsck` may. */
export function deleteFile(main: TestServer, secondary: TestServer, table: string): Promise<void> {
  return changeFile(main, secondary, table, rm);
}

/** PostgreSQL restarts, because it has the file's pages in memory. */
async function changeFile(
  main: TestServer,
  { postgres }: TestServer,
  table: string,
  change: (path: string) => Promise<void>,
): Promise<void> {
  // A replay from an earlier checkpoint would repair the page.
  await main.postgres.query(`VACUUM FREEZE ${table}`);
  await main.postgres.query('CHECKPOINT');
  const [file] = await main.postgres.query<{ path: string; lsn: string }>(
    `SELECT pg_relation_filepath('${table}') AS path, pg_current_wal_lsn() AS lsn`,
  );
  await waitFor(() => postgres.query(`SELECT WHERE pg_last_wal_replay_lsn() >= '${String(file?.lsn)}'`), {
    describe: 'the replay of the checkpoint',
    until: (rows) => rows.length === 1,
  });
  await postgres.stop();
  await change(join(postgres.dataDirectory, String(file?.path)));
  await postgres.start();
}

/** For a stopped PostgreSQL. */
export async function emptyWalFiles({ postgres }: TestServer): Promise<void> {
  const directory = join(postgres.dataDirectory, 'pg_wal');
  for (const name of await readdir(directory)) if (/^[0-9A-F]{24}$/.test(name)) await truncate(join(directory, name));
}
