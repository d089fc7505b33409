import { expect } from 'vitest';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { readNodeFile } from './panel-status.ts';

/** Kills the joining panel while main's insert of its row waits for a lock. So main's reply reaches nobody. */
export async function failHalfWay(main: TestServer, joining: TestServer, join: () => Promise<unknown>): Promise<void> {
  const countPeers = (): number => readNodeFile(main).membership?.peers.length ?? 0;
  const before = countPeers();
  const unlock = await main.postgres.holdLocks('LOCK TABLE cluster_nodes IN SHARE MODE');
  try {
    // The panel is killed, so the call fails.
    const reply = join().catch(() => null);
    const waiting = `SELECT FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND query ~* 'INSERT INTO .cluster_nodes'`;
    await waitFor(async () => (await main.postgres.query(waiting)).length > 0, { describe: "main's insert" });
    await joining.bff.kill();
    expect(await reply).toBeNull();
  } finally {
    await unlock();
  }
  await waitFor(() => countPeers() > before, { describe: 'main to list the server' });
}
