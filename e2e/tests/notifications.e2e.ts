import { joinPair } from '@proxpanel/testbed/pair';
import { startHttpReceiver } from '@proxpanel/testbed/receivers';
import { expect, test } from 'playwright/test';
import { expectAccessible } from './steps/accessible.ts';
import { openPanel, sendSignIn, settingRow } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

const environment = { AUTO_FAILOVER: 'false', PANEL_ENCRYPTION_KEY: 'cd'.repeat(32) };
const testbed = testbedOfFile({ mode: 'ports' }, ['main', 'secondary'], { environment });

test('on the server that has just joined, an admin adds, tests, changes and removes a channel', async ({ browser }) => {
  await using receiver = await startHttpReceiver();
  await joinPair(testbed().server('main'), testbed().server('secondary'));
  // Messages of older versions link to this address.
  const page = await openPanel(browser, testbed().server('secondary'), '/settings/cluster/notifications');
  await page.setViewportSize({ width: 360, height: 740 });
  await sendSignIn(page, 'admin', testbed().server('secondary').adminPassword);
  await expect(settingRow(page, 'Channels')).toBeInViewport({ ratio: 1 });
  const dialog = page.getByRole('dialog');
  const row = page.getByRole('group', { name: 'Webhook' });
  await page.getByRole('button', { name: 'Add channel' }).click();
  await dialog.getByLabel('Type').selectOption('webhook');
  await dialog.getByLabel('URL').fill(`${receiver.url}/secret-path`);
  await dialog.getByRole('button', { name: 'Save' }).click();
  receiver.answerWith(403);
  await row.getByRole('button', { name: 'Send test' }).click();
  await expect(row).toContainText('Not delivered');

  await row.getByRole('button', { name: 'Edit' }).click();
  await expect(dialog.getByLabel('URL')).toHaveValue('');
  await dialog.getByLabel('Language').selectOption('ar');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(row).toContainText('العربية');
  receiver.answerWith(200);
  await row.getByRole('button', { name: 'Send test' }).click();
  await expect(row).toContainText('Delivered');
  expect(receiver.requests.at(-1)?.path).toBe('/secret-path');
  expect(receiver.requests.at(-1)?.body).toMatch(/\p{Script=Arabic}/u);

  await page.getByRole('button', { name: 'Set URL' }).click();
  await dialog.getByLabel('URL').fill(`${receiver.url}/secret-ping`);
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(settingRow(page, 'Outside monitor')).toContainText('127.0.0.1');
  await expect(settingRow(page, 'Outside monitor')).toContainText('Delivered');
  await expect(page.locator('body')).not.toContainText('secret-p');
  await expectAccessible(page, 'Notifications', 'main');

  // The channels load after the page, and push down the rows below them.
  await page.goto('/settings/cluster/protection#reports');
  await expect(row).toBeAttached();
  await expect
    .poll(async () => (await settingRow(page, 'Long reports on a secondary').boundingBox())?.y)
    .toBeLessThan(150);

  await row.getByRole('button', { name: 'Remove' }).click();
  await dialog.getByRole('button', { name: 'Remove' }).click();
  await expect(settingRow(page, 'Channels')).toContainText('No channel is on');
});
