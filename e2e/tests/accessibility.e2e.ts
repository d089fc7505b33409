/**
 * Checks every page and every dialog of the panel with axe's accessibility rules. Also tests that no page writes errors into
 * the browser's console.
 */
import { joinPair } from '@proxpanel/testbed/pair';
import { expect, test, type Page } from 'playwright/test';
import { expectAccessible } from './steps/accessible.ts';
import { configureAsMain, expectStreaming, fillJoinForm, testConnection } from './steps/cluster-page.ts';
import { addressesOn, ARABIC, ENGLISH, expectFaultless } from './steps/every-page.ts';
import { fillPanel } from './steps/full-panel.ts';
import { goToClusterPage, openClusterTab, openPanel, sendSignIn } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

const testbed = testbedOfFile({ timers: 'long' }, ['main', 'secondary', 'alone']);
const STANDBY = 'DC2 Standby';

test.beforeAll(async () => {
  await joinPair(testbed().server('main'), testbed().server('secondary'));
  await fillPanel(testbed().server('main'));
});

for (const each of [ENGLISH, ARABIC]) {
  // The Arabic pages get every check of the English ones, and more.
  const tag = each === ENGLISH ? '@long' : [];
  test(`every page in the language ${each.language}, in the ${each.theme} theme`, { tag }, async ({ browser }) => {
    // axe needs some seconds for each of the pages on a busy machine.
    test.setTimeout(720_000);
    for (const place of ['main', 'secondary', 'alone'] as const) {
      await expectFaultless(browser, testbed().server(place), addressesOn(place), each);
    }
  });
}

test('the sign-in page, also with a refusal on it', async ({ browser }) => {
  const page = await openPanel(browser, testbed().server('main'));
  await expect(page.getByRole('button', { name: 'Sign in' })).toBeVisible();
  await expectAccessible(page, 'sign-in');
  await sendSignIn(page, 'admin', 'wrong');
  await expect(page.getByRole('alert')).toBeVisible();
  await expectAccessible(page, 'sign-in refused');
});

test('the tab of a main server and its dialogs', async ({ browser }) => {
  const page = await openClusterTab(browser, testbed().server('main'));
  await expectStreaming(page, STANDBY);
  await expectAccessible(page, 'main');
  await goToClusterPage(page, 'Settings');
  for (const name of ['Rotate secret', 'Disband Cluster', `Remove ${STANDBY}`]) {
    await expectDialogAccessible(page, name);
  }
  for (const name of ['Add channel', 'Switch to sync…']) await expectDialogAccessible(page, name);
});

test('the tab of a secondary server and its dialogs', async ({ browser }) => {
  const page = await openClusterTab(browser, testbed().server('secondary'));
  await expectStreaming(page, STANDBY);
  await expectAccessible(page, 'secondary');
  await expectDialogAccessible(page, 'Promote to Main');
  await goToClusterPage(page, 'Settings');
  await expectDialogAccessible(page, 'Leave Cluster');
});

test('the tab of a standalone server, its forms, the test of the connection and the secret', async ({ browser }) => {
  const server = testbed().server('alone');
  const page = await openClusterTab(browser, server);
  await expect(page.getByRole('button', { name: 'Join as Secondary' })).toBeEnabled();
  await expectAccessible(page, 'standalone');
  await fillJoinForm(page, server.url, 'ab'.repeat(32));
  await expectAccessible(page, 'join form');
  await testConnection(page);
  await expectAccessible(page, 'test connection', '[role=dialog]');
  await page.getByRole('button', { name: 'Close' }).click();
  await page.getByRole('link', { name: 'Back' }).click();
  await expect(page.getByRole('dialog', { name: 'Discard what you have typed?' })).toBeVisible();
  await expectAccessible(page, 'the question about a typed form', '[role=dialog]');
  await page.getByRole('button', { name: 'Discard' }).click();
  await configureAsMain(page, 'Alone');
  await expectAccessible(page, 'secret', '[role=dialog]');
});

async function expectDialogAccessible(page: Page, button: string): Promise<void> {
  await page.getByRole('button', { name: button }).click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await expectAccessible(page, button, '[role=dialog]');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  // The button that opened the dialog has the focus again, so a person can continue with the keyboard.
  await expect(page.getByRole('button', { name: button })).toBeFocused();
}
