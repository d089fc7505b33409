/** Steps of a person on any page of the panel. They find elements only by role and label. */
import type { TestServer } from '@proxpanel/testbed/server';
import { expect, type Browser, type Locator, type Page } from 'playwright/test';

/**
 * Opens the panel in a separate browser session for each server. Browsers send cookies to all ports of an address, so two
 * servers on one address would otherwise share a session. Uses the address at which other servers reach this server.
 */
export async function openPanel(browser: Browser, server: TestServer, path = '/'): Promise<Page> {
  const context = await browser.newContext({ baseURL: server.url });
  const page = await context.newPage();
  await page.goto(path);
  return page;
}

/** Fills in and sends the sign-in form. The caller checks the result. */
export async function sendSignIn(page: Page, username: string, password: string): Promise<void> {
  await page.getByLabel('User name').fill(username);
  await page.getByLabel('Password').fill(password);
  await page.getByRole('button', { name: 'Sign in' }).click();
}

/** Opens the address of Settings → Cluster and signs in as admin. After the sign-in, the panel must show that page. */
export async function openClusterTab(browser: Browser, server: TestServer): Promise<Page> {
  const page = await openPanel(browser, server, '/settings/cluster');
  await sendSignIn(page, 'admin', server.adminPassword);
  await expect(page.getByRole('heading', { name: 'Settings', exact: true })).toBeVisible();
  await expect(page).toHaveURL(/\/settings\/cluster$/);
  return page;
}

/** Goes to Settings → Cluster through the panel's links. */
export async function goToCluster(page: Page): Promise<void> {
  await page.getByRole('navigation', { name: 'Panel' }).getByRole('link', { name: 'Settings' }).click();
  await page.getByRole('navigation', { name: 'Settings' }).getByRole('link', { name: 'Cluster' }).click();
}

/** Opens one of the pages of Settings → Cluster. */
export async function goToClusterPage(page: Page, name: 'Overview' | 'History' | 'Settings'): Promise<void> {
  const link = page.getByRole('navigation', { name: 'Cluster' }).getByRole('link', { name });
  await link.click();
  await expect(link).toHaveAttribute('aria-current', 'page');
}

/** Returns one row of the cluster's Settings. */
export function settingRow(page: Page, name: string): Locator {
  return page.getByRole('group', { name, exact: true });
}

/** Goes to the list of subscribers through the panel's links. */
export async function goToSubscribers(page: Page): Promise<void> {
  await page.getByRole('navigation', { name: 'Panel' }).getByRole('link', { name: 'Subscribers' }).click();
  await expect(page.getByRole('heading', { name: 'Subscribers', exact: true })).toBeVisible();
}

/** Adds a subscriber and checks that the list shows them. */
export async function addSubscriber(page: Page, username: string, service = 'none'): Promise<void> {
  await goToSubscribers(page);
  await page.getByRole('button', { name: 'Add subscriber' }).click();
  const dialog = page.getByRole('dialog', { name: 'Add a subscriber' });
  await dialog.getByLabel('User name').fill(username);
  await dialog.getByLabel('Service').selectOption(service);
  const reply = page.waitForResponse(
    (response) => response.url().endsWith('/api/subscribers') && response.request().method() === 'POST',
  );
  await dialog.getByRole('button', { name: 'Add subscriber' }).click();
  const response = await reply;
  expect({ status: response.status(), body: await response.json() }).toMatchObject({ status: 201, body: { username } });
  await expect(page.getByRole('cell', { name: username, exact: true })).toBeVisible();
}

/** Searches a subscriber. Repeats the search until it finds them, because a secondary may get the row a little later. */
export async function findSubscriber(page: Page, username: string): Promise<void> {
  await goToSubscribers(page);
  const search = page.getByLabel('Search');
  await expect(async () => {
    await search.fill('');
    // The page searches only after a pause in typing. Then its address contains the search text.
    await expect(page).not.toHaveURL(/search=/);
    await search.fill(username);
    await expect(page.getByRole('cell', { name: username, exact: true })).toBeVisible({ timeout: 3_000 });
  }).toPass({ timeout: 60_000 });
}

/** Checks the page of a secondary: it has one banner with a link to main, and these buttons are disabled and say why. */
export async function expectReadOnly(page: Page, mainUrl: string, buttons: readonly string[]): Promise<void> {
  const banner = page.getByRole('region', { name: 'Read-only' });
  await expect(banner).toContainText('This server is a secondary: its database follows main and is read-only.');
  const link = banner.getByRole('link', { name: mainUrl });
  // The address may still change, because a search reaches it after a pause in typing.
  await expect(async () => {
    const { pathname, search } = new URL(page.url());
    expect(await link.getAttribute('href')).toBe(`${mainUrl}${pathname}${search}`);
  }).toPass({ timeout: 30_000 });
  for (const name of buttons) {
    const button = page.getByRole('button', { name, exact: true });
    await expect(button).toBeDisabled();
    await expect(button).toHaveAccessibleDescription(/\S/);
  }
}

/** Returns a titled part of the page. */
export function card(page: Page, title: string | RegExp): Locator {
  return page.getByRole('region', { name: title });
}
