/** Imports a file as a spreadsheet saves it, on a real server. */
import { expect, test, type Page } from 'playwright/test';
import { expectAccessible } from './steps/accessible.ts';
import { openPanel, sendSignIn } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

const testbed = testbedOfFile({ timers: 'long' }, ['main']);

const sheet = (secondAddress: string): string =>
  [
    'Customers;;;;;',
    'Login;Password;Expiry;Static IP;Street;Phone',
    'anna;Cedar2026;03/04/2037;100.64.0.7;Mühlenstraße 4;555 0100',
    `omar;Olive2026;05/06/2037;${secondAddress};;555 0101`,
  ].join('\r\n');

async function chooseAndAnswer(page: Page, text: string): Promise<void> {
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Choose a CSV file' }).click();
  const file = { name: 'customers.csv', mimeType: 'application/vnd.ms-excel', buffer: Buffer.from(text, 'latin1') };
  await (await chooser).setFiles(file);
  await page.getByRole('radio', { name: 'windows-1252', checked: false }).click();
  await page.getByRole('radio', { name: 'Day first' }).check();
}

test('an admin corrects a file, maps a column, imports it, and finds a subscriber by address', async ({ browser }) => {
  const server = testbed().server('main');
  const page = await openPanel(browser, server, '/subscribers');
  await sendSignIn(page, 'admin', server.adminPassword);
  await page.getByRole('link', { name: 'Import', exact: true }).click();

  await chooseAndAnswer(page, sheet('100.64.0.7'));
  await expect(page.getByRole('row', { name: /^4 Fixed IP address .*also in row 3/ })).toBeVisible();

  await chooseAndAnswer(page, sheet('100.64.0.8'));
  await page.getByLabel('Note', { exact: true }).selectOption('Street');
  await expect(page.getByRole('row', { name: /anna.*Mühlenstraße 4/ })).toBeVisible();
  await expect(page.getByText('Columns that are not stored: Phone')).toBeVisible();
  await expectAccessible(page, 'the preview of an import');
  const stored = () =>
    server.postgres.query("SELECT username, to_char(expires_at, 'Mon') AS month FROM subscribers ORDER BY 1");
  expect(await stored()).toEqual([]);

  await page.getByRole('button', { name: 'Import', exact: true }).click();
  await expect(page.getByText('The import is complete.')).toBeVisible();
  expect(await stored()).toEqual([
    { username: 'anna', month: 'Apr' },
    { username: 'omar', month: 'Jun' },
  ]);

  await page.getByRole('link', { name: 'Show subscribers' }).click();
  await page.getByRole('searchbox', { name: 'Search' }).fill('100.64.0.8');
  await expect(page.getByText('1 found')).toBeVisible();
  await page.getByRole('button', { name: 'Edit omar' }).click();
  const address = page.getByLabel('Fixed IP address');
  await address.fill('100.64.0.7');
  await page.getByRole('button', { name: 'Save' }).click();
  await expect(address).toHaveAccessibleDescription(/Another subscriber has this IP address/);
});
