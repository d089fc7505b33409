/**
 * Main dies while a forwarded payment and an invoice wait for their standby. The secondary takes over, and repeats both by their keys.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import type { AddAllResult } from '@proxpanel/contracts/cluster/lost-rows';
import { makePair, waitUntilSettled } from '@proxpanel/testbed/pair';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { linesOf, listAfterReturn } from '../support/lost-writes.ts';
import { waitForStatus } from '../support/panel-status.ts';

test('with sync and forwarding, each exists once, no invoice number is skipped, and nothing is missing', async () => {
  await using pair = await makePair({
    arbiter: true,
    control: true,
    environment: { AUTO_FAILOVER: 'true' },
  });
  const { one: old, other: main, onePanel, otherPanel: panel } = pair;
  await old.postgres.query(`
    INSERT INTO users (username, role, password_hash) VALUES ('shop', 'reseller', ''); INSERT INTO subscribers (username) VALUES ('anna')`);
  await onePanel.expectOk(onePanel.patch('/api/cluster/settings', { forward_writes: true, durability: 'sync' }));
  await waitForStatus(
    panel,
    'sync',
    ({ conditions = [], cluster }) =>
      conditions.some(({ code }) => code === 'protected_sync') && cluster?.settings.forward_writes === true,
  );
  const shop = Number(await linesOf(old, `SELECT id FROM users WHERE username = 'shop'`));
  process.kill(Number(await linesOf(old, 'SELECT pid FROM pg_stat_replication')), 'SIGSTOP');
  const patient = { timeoutMs: 60_000 };
  const replies = Promise.all([
    panel.post('/api/reseller-transactions', { reseller_id: shop, amount_minor: 50_000, note: '' }, patient),
    panel.post('/api/invoices', { subscriber_id: 1, amount_minor: 100 }, patient),
  ]);
  await waitFor(
    () => linesOf(old, `SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND usename <> 'postgres'`),
    {
      describe: 'both commits to wait',
      intervalMs: 20,
      until: ({ length }) => length >= 2,
    },
  );
  await old.kill();
  expect((await replies).map(({ status }) => status)).toEqual([201, 201]);

  const list = await listAfterReturn(pair, old, main);
  expect(list.tables.map(({ name }) => name)).toEqual(expect.arrayContaining(['invoices', 'reseller_transactions']));
  const path = `/api/cluster/lost-rows/${list.id}`;
  await waitFor(() => panel.expectOk(panel.get<{ added: unknown[] }>(`${path}/added`)), {
    describe: 'main to find both by itself',
    until: ({ added }) => added.length === 2,
  });
  await waitUntilSettled(pair);
  const result = await panel.expectOk(panel.post<AddAllResult>(`${path}/add-all`, { with_changes: true }));
  expect(result).toMatchObject({ added: {}, skipped: [] });
  expect(await linesOf(main, 'SELECT sum(amount_minor) FROM reseller_transactions')).toEqual(['50000']);
  expect(await linesOf(main, 'SELECT id < 100 FROM invoices')).toEqual(['true']);
  await waitForStatus(
    panel,
    'no missing row',
    ({ conditions = [] }) => !conditions.some(({ code }) => code === 'rows_missing'),
  );
}, 300_000);
