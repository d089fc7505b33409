/** Tests the second factor in a browser: an admin turns it on, and signs in on two servers (docs/panel.md#second-factor). */
import { createAuthenticatorApp, type AuthenticatorApp } from '@proxpanel/testbed/authenticator-app';
import { joinPair } from '@proxpanel/testbed/pair';
import { expect, test, type Browser, type Page } from 'playwright/test';
import { expectAccessible } from './steps/accessible.ts';
import { card, openPanel, sendSignIn } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

const environment = { AUTO_FAILOVER: 'false', PANEL_ENCRYPTION_KEY: 'cd'.repeat(32) };
const testbed = testbedOfFile({ mode: 'ports' }, ['main', 'secondary'], { environment });
const NEEDS_CODE = 'You also need a code of your app to sign in.';

let app: AuthenticatorApp;
let recoveryCodes: string[];

// Each test signs in with what an earlier test has made.
test.describe.configure({ mode: 'serial' });

test.beforeAll(async () => {
  await joinPair(testbed().server('main'), testbed().server('secondary'));
});

/** Sends the right password. The sign-in then asks for a code. */
async function openCodeField(browser: Browser, name: 'main' | 'secondary'): Promise<Page> {
  const server = testbed().server(name);
  const page = await openPanel(browser, server, '/settings/account');
  await sendSignIn(page, 'admin', server.adminPassword);
  await expect(page.getByLabel('Code of your app')).toBeFocused();
  return page;
}

async function sendCode(page: Page, code: string): Promise<void> {
  await page.getByLabel('Code of your app').fill(code);
  await page.getByRole('button', { name: 'Sign in' }).click();
}

test('an admin turns it on, and keeps the recovery codes', async ({ browser }) => {
  const server = testbed().server('main');
  const page = await openPanel(browser, server, '/settings/account');
  await sendSignIn(page, 'admin', server.adminPassword);
  await page.getByRole('button', { name: 'Turn on…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Turn on the second factor' });
  const secret = await dialog.getByText(/^([A-Z2-7]{4} ?){8}$/).innerText();
  app = createAuthenticatorApp(secret.replaceAll(' ', ''));
  await expectAccessible(page, 'turn on', '[role=dialog]');
  await dialog.getByLabel('Code of the app').fill(await app.nextCode());
  await dialog.getByLabel('Present password').fill(server.adminPassword);
  await dialog.getByRole('button', { name: 'Turn on' }).click();
  const saved = page.getByRole('dialog', { name: 'Save these recovery codes now' });
  const codes = saved.getByRole('list', { name: 'Recovery codes' }).getByRole('listitem');
  await expect(codes).toHaveCount(10);
  recoveryCodes = await codes.allTextContents();
  await expectAccessible(page, 'recovery codes', '[role=dialog]');
  await saved.getByLabel('I have saved them').check();
  await saved.getByRole('button', { name: 'Close' }).click();
  await expect(card(page, 'Second factor')).toContainText(NEEDS_CODE);
});

test('a code that main has taken does not sign in on the secondary', async ({ browser }) => {
  const code = await app.nextCode();
  const onMain = await openCodeField(browser, 'main');
  await expectAccessible(onMain, 'sign-in with a code');
  await sendCode(onMain, code);
  await expect(card(onMain, 'Second factor')).toContainText(NEEDS_CODE);
  const onSecondary = await openCodeField(browser, 'secondary');
  await sendCode(onSecondary, code);
  await expect(onSecondary.getByRole('alert')).toHaveText('The code is wrong, or was used already.');
});

test('while main is dead, a recovery code signs in on the secondary, once', async ({ browser }) => {
  await testbed().server('main').kill();
  const [code = ''] = recoveryCodes;
  const page = await openCodeField(browser, 'secondary');
  await sendCode(page, code);
  await expect(card(page, 'Second factor')).toContainText('Recovery codes that are left: 9.');
  const again = await openCodeField(browser, 'secondary');
  await sendCode(again, code);
  await expect(again.getByRole('alert')).toHaveText('The code is wrong, or was used already.');
});
