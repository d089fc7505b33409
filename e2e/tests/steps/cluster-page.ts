/** Steps of an admin on Settings → Cluster. They find buttons and fields by their visible text. */
import { readFile } from 'node:fs/promises';
import type { CommandResult } from '@proxpanel/testbed/command';
import type { TestServer } from '@proxpanel/testbed/server';
import { expect, type Locator, type Page } from 'playwright/test';
import { card, goToClusterPage } from './panel-page.ts';

/** Fills in and sends the first step of "Configure as Main Server". Returns the dialog with the secret. */
export async function configureAsMain(page: Page, displayName: string): Promise<Locator> {
  await page.getByRole('button', { name: 'Configure as Main Server' }).click();
  const form = card(page, 'Configure as Main Server');
  await form.getByLabel('Display name').fill(displayName);
  await form.getByRole('button', { name: 'Configure', exact: true }).click();
  const dialog = page.getByRole('dialog', { name: 'Save this secret now' });
  await expect(dialog).toBeVisible();
  return dialog;
}

/** Copies the secret to the clipboard and closes the dialog. Also checks that the dialog cannot be closed before that. */
export async function saveSecret(page: Page, dialog: Locator): Promise<string> {
  const field = dialog.getByLabel('Cluster Secret');
  await expect(field).toHaveAttribute('type', 'password');
  await expect(dialog.getByRole('button', { name: 'Close' })).toBeDisabled();
  await page.keyboard.press('Escape');
  await expect(dialog).toBeVisible();
  await dialog.getByRole('button', { name: 'Copy the cluster secret' }).click();
  await expect(dialog.getByRole('button', { name: 'Copied' })).toBeVisible();
  await dialog.getByRole('button', { name: 'Show' }).click();
  await expect(field).toHaveAttribute('type', 'text');
  const secret = await field.inputValue();
  expect(secret).toMatch(/^[0-9a-f]{64}$/);
  await dialog.getByRole('checkbox', { name: 'I have saved it' }).check();
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(dialog).toBeHidden();
  return secret;
}

/** Opens "Join as Secondary", and fills in main's address and the secret. Returns the form. */
export async function fillJoinForm(page: Page, mainAddress: string, secret: string): Promise<Locator> {
  await page.getByRole('button', { name: 'Join as Secondary' }).click();
  const form = card(page, 'Join as Secondary');
  await form.getByLabel('Main Server IP').fill(mainAddress);
  await form.getByLabel('Cluster Secret').fill(secret);
  return form;
}

/** Clicks "Test Connection". Returns the dialog when all checks have their result. */
export async function testConnection(page: Page): Promise<Locator> {
  await page.getByRole('button', { name: 'Test Connection' }).click();
  const dialog = page.getByRole('dialog', { name: 'Test Connection' });
  await expect(dialog.getByRole('list', { name: 'Checks' })).toBeVisible();
  await expect(dialog.getByRole('button', { name: /^(Close|Continue)$/ })).toBeVisible({ timeout: 60_000 });
  return dialog;
}

/** After a good test: ticks the required confirmation, and clicks "Join Cluster". Returns when the page shows the script. */
export async function joinCluster(page: Page): Promise<void> {
  const wizard = joinWizard(page);
  await wizard.getByRole('checkbox', { name: /own database/ }).check();
  await wizard.getByRole('button', { name: 'Join Cluster' }).click();
  await expect(wizard.getByRole('heading', { name: 'One step left: run the script' })).toBeVisible({ timeout: 60_000 });
}

/** Returns the part of the page that shows the steps of a join, from the address of main to the end of the copy. */
export function joinWizard(page: Page): Locator {
  return card(page, 'Join as Secondary');
}

/**
 * Returns the command that the page shows. First checks that its script is the same as the one that the page lets people
 * download.
 */
export async function readScriptCommand(page: Page): Promise<string> {
  const clone = joinWizard(page);
  const command = await clone.getByRole('code').first().innerText();
  await clone.getByText('Read the script first').click();
  const shown = clone.getByLabel('setup_replica.sh');
  await expect(shown).toContainText('pipefail');
  const download = page.waitForEvent('download');
  await clone.getByRole('link', { name: 'Download' }).click();
  const served = await readFile(await (await download).path(), 'utf8');
  expect(await shown.textContent()).toBe(served);
  const path = /^bash (\S+)$/.exec(command)?.[1];
  expect(await readFile(path ?? '', 'utf8')).toBe(served);
  return command;
}

/** Runs a command in a shell on this server, as an admin does who copied it from the page. */
export function runInShell(server: TestServer, command: string): Promise<CommandResult> {
  return server.run(['bash', '-c', command], { timeoutMs: 180_000 });
}

/** Leaves the cluster with a database that takes writes. Returns when the page shows a standalone server. */
export async function leaveCluster(page: Page): Promise<void> {
  await goToClusterPage(page, 'Settings');
  await page.getByRole('button', { name: 'Leave Cluster' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('button', { name: 'Leave Cluster' })).toBeDisabled();
  await expect(dialog.getByText('Choose what becomes of the database first.')).toBeVisible();
  await dialog.getByRole('radio', { name: 'Promote it out of recovery' }).check();
  await dialog.getByRole('button', { name: 'Leave Cluster' }).click();
  await expect(dialog.getByText(/Its database was promoted and accepts writes. Main was told./)).toBeVisible({
    timeout: 60_000,
  });
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(page.getByRole('heading', { name: 'This server left the cluster.' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Join as Secondary' })).toBeEnabled({ timeout: 60_000 });
}

/** Returns one server of the topology on the Overview. */
export function serverCard(page: Page, displayName: string): Locator {
  return card(page, 'Servers and paths').getByRole('article', { name: displayName });
}

/** Waits until the topology shows that this secondary receives main's WAL and has all of it. */
export async function expectStreaming(page: Page, displayName: string): Promise<void> {
  const paths = page.getByRole('list', { name: new RegExp(`^Paths between .* and ${displayName}$`) });
  const wal = paths.getByRole('listitem').filter({ hasText: 'WAL' });
  await expect(wal).toContainText('streaming', { timeout: 90_000 });
  await expect(serverCard(page, displayName)).toContainText('Lag 0 B', { timeout: 90_000 });
}

/** Waits until the history has a row with this text, also in its details. Then goes back to the Overview. */
export async function expectEvent(page: Page, text: string | RegExp): Promise<void> {
  await goToClusterPage(page, 'History');
  const lines = page.getByRole('list', { name: /^Events: / }).getByRole('listitem');
  const news = page.getByRole('button', { name: /^\d+ new$/ });
  await expect(async () => {
    // The list does not change by itself: new events wait behind a button.
    if (await news.isVisible()) await news.click();
    await expect(lines.filter({ hasText: text }).first()).toBeVisible({ timeout: 2_000 });
  }).toPass({ timeout: 60_000 });
  await goToClusterPage(page, 'Overview');
}
