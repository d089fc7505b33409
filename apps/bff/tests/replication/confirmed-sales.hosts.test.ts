/** Four clerks sell by API, and main's host dies for good. The new main must have every sale that got a 2xx reply. */
import { expect, test } from 'vitest';
import { killHost } from '@proxpanel/testbed/ha/faults';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import type { Writers } from '@proxpanel/testbed/ha/writers';
import { makePair, type Pair, type PairOptions } from '@proxpanel/testbed/pair';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { findLostSales, startClerks, waitUntilRepliesWait } from '../support/confirmed-sales.ts';
import { importByApi } from '../support/imports.ts';
import { subscribersOf } from '../support/panel-status.ts';
import { waitUntilProtected } from '../support/protection.ts';

const LIMIT = { timeout: 300_000 };
const LONG = { ...LIMIT, tags: 'long' };
const IMPORTED = 10_000;

async function killMainAfter(
  options: PairOptions,
  strike: (pair: Pair, clerks: Writers) => Promise<unknown>,
): Promise<{ subscribers: string[]; outcomes: string[] }> {
  const environment = { AUTO_FAILOVER: 'true', FAILOVER_AFTER_MS: '15000' };
  await using pair = await makePair({ mode: 'hosts', environment, ...options });
  await waitUntilProtected([pair.onePanel, pair.otherPanel], { despiteWarnings: true });
  await waitUntilRepliesWait(pair, pair.one);
  await pair.other.host?.limitDownload(10);
  const clerks = startClerks(pair);
  try {
    await clerks.waitForAcks(20);
    await strike(pair, clerks);
    await killHost(pair, { server: pair.one, disk: undefined });
    await clerks.waitForAck(0, { server: pair.other.name, deadlineMs: 120_000 });
  } finally {
    await clerks.stop();
  }
  process.stdout.write(`${JSON.stringify(clerks.outcomes)}\n`);
  expect(await findLostSales(clerks, pair.other)).toEqual([]);
  return { subscribers: await subscribersOf(pair.other), outcomes: Object.keys(clerks.outcomes) };
}

test('safety.md#confirmed-writes: main dies when an import over 10 Mbit/s has just ended', LIMIT, async () => {
  const lines = Array.from({ length: IMPORTED }, (_, index) => `imported.${index},secret-${index},Flat ${index}\n`);
  const { subscribers } = await killMainAfter({}, async ({ onePanel }) => {
    const report = await importByApi(onePanel, `username,password,note\n${lines.join('')}`);
    expect(report).toMatchObject({ outcome: 'imported' });
  });
  expect(subscribers.filter((name) => name.startsWith('imported.'))).toHaveLength(IMPORTED);
});

test('safety.md#confirmed-writes: main dies while 20 MB of WAL of another program are on their way', LONG, async () => {
  await killMainAfter({}, async ({ one }) => {
    await one.postgres.query("SELECT pg_logical_emit_message(true, '', repeat('x', 20000000))");
    const halfWay = 'SELECT FROM pg_stat_replication WHERE pg_current_wal_lsn() - flush_lsn < 8000000';
    await waitFor(async () => (await one.postgres.query(halfWay))[0], { describe: 'most of it', deadlineMs: 60_000 });
  });
});

test('safety.md#alone: main dies after it was cut off from the secondary and the arbiter', LONG, async () => {
  const { outcomes } = await killMainAfter({ arbiter: true }, async (pair, clerks) => {
    await pair.testbed.cutHost(pair.one);
    const cutMs = monotonicMs();
    await clerks.waitForAck(cutMs, { server: pair.other.name });
  });
  expect(outcomes).toContain('504 OUTCOME_UNKNOWN');
});
