/**
 * Tests which servers may take over, and in which cases (docs/safety.md#becoming-main). Some reasons keep a server from
 * taking over by itself, but do not stop an admin.
 *
 * @module-tag long
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { TestServer } from '@proxpanel/testbed/server';
import { killWhenWalIsCopied } from '@proxpanel/testbed/wal-copies';
import { makePair, panelOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { waitForStatus } from '../support/panel-status.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

let pair: Pair;

beforeAll(async () => {
  pair = await makePair({
    environment: { AUTO_FAILOVER: 'true', DB_DOWN_AFTER_MS: '1000', FAILOVER_AFTER_MS: '900000' },
  });
}, 240_000);

afterAll(() => pair.testbed.dispose());

/** Waits until the secondary's page names each of these reasons against an automatic failover. */
async function waitForBlocks(secondary: TestServer, codes: readonly string[]): Promise<void> {
  await waitForStatus(panelOf(pair, secondary), `${codes.join(', ')} to be in the way`, ({ failover }) => {
    const standing = new Set<string>(failover?.blockers.map(({ code }) => code));
    return codes.every((code) => standing.has(code));
  });
}

test('safety.md#becoming-main: a planned change goes on under a hold, with automatic failover off, and shortly after a failover', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  // The old main has to follow afterwards, so it must not die with WAL that only it has.
  await main.bff.pause();
  await killWhenWalIsCopied(main.postgres, secondary.postgres);
  main.bff.resume();
  await waitForStatus(panelOf(pair, secondary), 'the other server to be main', ({ writes }) => writes.allowed);
  await main.postgres.start();
  expect(await waitUntilSettled(pair)).toEqual({ main: secondary, secondary: main });
  const panel = panelOf(pair, secondary);
  await panel.expectOk(panel.patch('/api/cluster/settings', { auto_failover: false }));
  const until = new Date(Date.now() + 3_600_000).toISOString();
  await panel.expectOk(panel.post('/api/cluster/hold', { until, reason: 'work on the rack' }));
  await waitForBlocks(main, ['switched_off', 'hold', 'flapping']);
  const operation = await askToSwitch(pair, main, { node_id: 1 });
  expect(await waitForOperation(pair, main, operation)).toMatchObject({ state: 'completed' });
  expect(await waitUntilSettled(pair)).toEqual({ main, secondary });
});

test('safety.md#becoming-main: "an incompatible version": neither by itself nor by a planned change', async () => {
  const { secondary } = await waitUntilSettled(pair);
  await secondary.bff.restart({ PANEL_VERSION: '1.0.0' });
  await waitForBlocks(secondary, ['versions_differ']);
  const { promote } = await waitForStatus(panelOf(pair, secondary), 'the change to be refused', (status) =>
    status.promote.reasons.some(({ code }) => code === 'versions_differ'),
  );
  expect(promote.allowed).toBe(false);
});
