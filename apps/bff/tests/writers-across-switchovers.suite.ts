/**
 * Tests writes that are under way while main changes (docs/api.md#read-only-servers). After a 201 the new main has the row.
 * After a 503 the row does not exist. The answer is never a 500. `SWITCHOVERS=20` makes twenty changes.
 */
import { beforeAll, expect, test } from 'vitest';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { startFollowingWriters, type FollowingWriters } from './support/following-writers.ts';
import { askToSwitch, setControl, waitForOperation } from './support/switchovers.ts';
import { sharedPair } from './support/shared-pair.ts';

const switchovers = Number(process.env['SWITCHOVERS'] ?? 4);
const clients = 32;

let pair: Pair;

beforeAll(async () => {
  pair = await sharedPair();
});

async function namesOn(server: TestServer): Promise<Set<string>> {
  const rows = await server.postgres.query<{ username: string }>('SELECT username FROM subscribers', [], {
    timeoutMs: 60_000,
  });
  return new Set(rows.map(({ username }) => username));
}

/** Waits until the clients have written enough new rows on this server: then they have found main. */
async function waitForWrites(writers: FollowingWriters, server: TestServer): Promise<void> {
  const before = writers.byServer.get(server) ?? 0;
  await waitFor(() => writers.byServer.get(server) ?? 0, {
    describe: `the clients to write on ${server.name}`,
    until: (count) => count >= before + clients,
  });
}

/** Changes main `count` times while clients write, and compares the rows with the answers that the clients got. */
async function changeUnderWriters(count: number, prefix: string): Promise<void> {
  const writers = startFollowingWriters({ panels: pair.panels, clients, prefix });
  try {
    for (let change = 0; change < count; change += 1) {
      const { main, secondary } = await waitUntilSettled(pair);
      await waitForWrites(writers, main);
      const id = await askToSwitch(pair, main);
      const operation = await waitForOperation(pair, secondary, id);
      expect(operation.state, JSON.stringify(operation)).toBe('completed');
      await waitForWrites(writers, secondary);
    }
  } finally {
    await writers.stop();
  }
  const { main } = await waitUntilSettled(pair);
  const present = await namesOn(main);
  const answers = JSON.stringify(Object.fromEntries(writers.answers));
  expect(writers.violations, answers).toEqual([]);
  expect(
    [...writers.acknowledged].filter((name) => !present.has(name)),
    answers,
  ).toEqual([]);
  expect(
    [...writers.refused].filter((name) => present.has(name)),
    answers,
  ).toEqual([]);
  // Without refused writes this test would prove nothing.
  expect(writers.refused.size, answers).toBeGreaterThanOrEqual(count);
}

test(`a demotion under ${String(clients)} writers loses nothing acknowledged and keeps nothing refused`, async () => {
  await setControl(pair, false);
  await changeUnderWriters(1, 'once');
});

const half = Math.ceil(switchovers / 2);
const limitMs = 60_000 * switchovers + 120_000;

test(
  `${String(half)} demotions of main under ${String(clients)} writers lose nothing acknowledged and keep nothing refused`,
  { tags: 'long', timeout: limitMs },
  async () => {
    await setControl(pair, false);
    await changeUnderWriters(half, 'demoted');
  },
);

test(
  `${String(switchovers - half)} stops of main under ${String(clients)} writers lose nothing acknowledged and keep nothing refused`,
  { tags: 'long', timeout: limitMs },
  async () => {
    await setControl(pair, true);
    await changeUnderWriters(switchovers - half, 'stopped');
  },
);
