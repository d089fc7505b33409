/** Both servers took writes while their link was cut. An admin repairs that (docs/failover.md#recovery). */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { joinPair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { expect, test } from 'playwright/test';
import { expectAccessible } from './steps/accessible.ts';
import { runInShell } from './steps/cluster-page.ts';
import { card, findSubscriber, goToSubscribers, openClusterTab } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

const testbed = testbedOfFile({ mode: 'hosts' }, ['beirut', 'tripoli'], { environment: { AUTO_FAILOVER: 'off' } });

async function sell(panel: PanelClient, names: readonly string[]): Promise<void> {
  for (const username of names) {
    const { id } = await panel.expectOk(
      panel.post<{ id: number }>('/api/subscribers', { username, password: 'a-password' }),
    );
    await panel.expectOk(panel.post('/api/invoices', { subscriber_id: id, amount_minor: 2_500 }));
  }
}

test.beforeAll(async () => {
  const [beirut, tripoli] = [testbed().server('beirut'), testbed().server('tripoli')];
  const names = { main: 'Beirut', secondary: 'Tripoli' };
  await beirut.postgres.query(`
    INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_value, expiry_unit, pool)
    SELECT unnest('{Home 20,Home 50}'::text[]), 1, 1, 0, 30, 'day', '';
    INSERT INTO subscribers (username, service_id, expires_at) VALUES ('nour', 1, '2040-01-01 12:00Z')`);
  const { onePanel: old, otherPanel: main } = await joinPair(beirut, tripoli, { names });
  const status = () => main.expectOk(main.get<ClusterStatus>('/api/cluster/status'));
  await testbed().cutLink(beirut, tripoli);
  // The name to confirm changes once main counts as silent.
  await expect
    .poll(async () => (await status()).promote, { timeout: 90_000 })
    .toMatchObject({ allowed: true, mode: 'emergency', confirm_name: 'Beirut' });
  await main.expectOk(main.post('/api/cluster/promote', { mode: 'emergency', confirm: 'Beirut' }));
  await expect.poll(async () => (await status()).writes.allowed, { timeout: 90_000 }).toBe(true);
  await sell(old, ['rania', 'omar', 'lina', 'karim']);
  await sell(main, ['karim', 'samir']);
  const renewal = { row_version: 0, expires_at: '2040-01-31T12:00:00Z' };
  await old.expectOk(old.patch('/api/subscribers/1', { ...renewal, note: 'Paid in cash' }));
  await main.expectOk(main.patch('/api/subscribers/1', { ...renewal, note: 'Moved house', service_id: 2 }));
  await testbed().healLink(beirut, tripoli);
});

test('both pages lead through the repair of a split brain: compare, add all, resolve, rejoin', async ({ browser }) => {
  const old = await openClusterTab(browser, testbed().server('beirut'));
  const main = await openClusterTab(browser, testbed().server('tripoli'));
  for (const page of [old, main]) {
    await page.getByRole('link', { name: 'Recovery' }).click({ timeout: 60_000 });
    await expect(card(page, 'What differs')).toContainText('4 subscribers, 4 invoices', { timeout: 60_000 });
    await expect(card(page, 'What differs')).toContainText('2 subscribers, 2 invoices');
  }

  await expect(old.getByText('karim (Subscribers): Main has another subscriber with this name.')).toBeVisible();
  await old.getByRole('button', { name: 'Add all' }).click();
  await expect(old.getByText('Added: 3 subscribers, 3 invoices')).toBeVisible();
  await expect(card(old, 'What differs')).toContainText('1 subscriber, 1 invoice; changes to 1 subscriber');

  await old.getByRole('button', { name: 'Decide… nour' }).click();
  const conflict = old.getByRole('dialog', { name: 'Conflict: nour' });
  await expect(conflict.getByRole('group', { name: 'Tripoli, main now' }).first()).toContainText('Service: “Home 50”');
  await expect(conflict.getByRole('button', { pressed: true })).toHaveCount(0);
  await expectAccessible(old, 'a conflict', '[role=dialog]');
  await conflict.getByRole('button', { name: 'Renew once more' }).click();
  await conflict.getByRole('button', { name: 'Keep Beirut, the old main' }).last().click();
  await expect(conflict).toBeHidden();
  expect(
    await testbed()
      .server('tripoli')
      .postgres.query('SELECT service_id, expires_at, note FROM subscribers WHERE id = 1'),
  ).toEqual([{ service_id: 2, expires_at: new Date('2040-03-01T12:00:00Z'), note: 'Paid in cash' }]);

  for (const page of [old, main]) await expect(page.getByText('Decide about each, and rejoin Beirut.')).toBeVisible();

  const rejoin = card(main, '4. Rejoin Beirut');
  await rejoin.getByRole('checkbox', { name: 'Rejoin although Tripoli lacks rows: 1 subscriber, 1 invoice' }).check();
  await rejoin.getByRole('button', { name: 'Rejoin' }).click();
  const end = await runInShell(testbed().server('beirut'), await rejoin.locator('code').innerText());
  expect(end.exitCode, end.stderr).toBe(0);
  for (const page of [old, main]) await expect(page.getByText('No server needs a rejoin.')).toBeVisible();
  await goToSubscribers(old);
  await findSubscriber(old, 'rania');
});
