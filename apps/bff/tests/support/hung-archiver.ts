/** Planned changes while main's PostgreSQL cannot archive its WAL, so that its shutdown hangs. */
import { expect } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { askToSwitch, expectNothingLost, startClients, waitForOperation } from './switchovers.ts';

/**
 * Makes this server's archiver hang at each file, until the result is disposed. The shutdown of PostgreSQL itself creates
 * such a file.
 */
async function hangArchiver(server: TestServer): Promise<AsyncDisposable> {
  const set = async (sql: string): Promise<void> => {
    await server.postgres.query(sql);
    await server.postgres.query('SELECT pg_reload_conf()');
  };
  await set("ALTER SYSTEM SET archive_command = 'sleep 1000'");
  return { [Symbol.asyncDispose]: () => set('ALTER SYSTEM RESET archive_command') };
}

/** Makes the secondary main while the old main's archiver hangs. Expects that no row is lost. */
export async function changeWithHungArchiver(pair: Pair): Promise<Operation> {
  const { main, secondary } = await waitUntilSettled(pair);
  await using _hung = await hangArchiver(main);
  const writers = startClients(pair);
  try {
    await writers.waitForAcks(50);
    const operation = await waitForOperation(pair, main, await askToSwitch(pair, main), 120_000);
    expect(operation.state, JSON.stringify(operation)).toBe('completed');
    const after = await waitUntilSettled(pair);
    expect(after.main).toBe(secondary);
    return operation;
  } finally {
    await writers.stop();
    await expectNothingLost(secondary, writers);
  }
}
