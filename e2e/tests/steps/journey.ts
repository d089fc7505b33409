/** The most important work of an admin, from two standalone servers to a failover and back. Uses only the page. */
import { killQuietly } from '@proxpanel/testbed/kill-quietly';
import type { TestServer } from '@proxpanel/testbed/server';
import { expect, test, type Browser, type Page } from 'playwright/test';
import { withCheckpointsHeld } from './checkpoints.ts';
import {
  configureAsMain,
  expectEvent,
  expectStreaming,
  fillJoinForm,
  joinCluster,
  joinWizard,
  leaveCluster,
  readScriptCommand,
  runInShell,
  saveSecret,
  serverCard,
  testConnection,
} from './cluster-page.ts';
import {
  addSubscriber,
  expectReadOnly,
  findSubscriber,
  goToCluster,
  goToClusterPage,
  goToSubscribers,
  openClusterTab,
  sendSignIn,
} from './panel-page.ts';

const MAIN = 'DC1 Primary';
const SECONDARY = 'DC2 Secondary';

interface Pages {
  main: Page;
  secondary: Page;
}

/**
 * Configures main, copies its secret, tests the connection, joins a secondary and runs the script. Then checks that data is
 * replicated and that the secondary refuses writes. Switches over, kills the new main, and promotes the first server
 * again. At the end the killed server returns and leaves the cluster.
 */
export async function runJourney(browser: Browser, main: TestServer, secondary: TestServer): Promise<void> {
  const pages = await test.step('sign in on both', async () => ({
    main: await openClusterTab(browser, main),
    secondary: await openClusterTab(browser, secondary),
  }));
  const secret = await test.step('configure main and copy its secret', () => configure(pages.main, main));
  await test.step('test the connection and join', () => join(pages, main, secret));
  await test.step('run the script that the page served', () => clone(pages, main, secondary));
  await test.step("sign in with main's account", () => signInAnew(pages.secondary, main));
  await test.step('write on main, read on the secondary', () => replicate(pages));
  await test.step('a write on the secondary is refused', () => refuseWrite(pages.secondary, main));
  await test.step('switch over', () => switchOver(pages));
  await test.step('the new main is killed and the other server says so', () => loseMain(pages.main, secondary, main));
  await test.step('promote through the page', () => promote(pages.main));
  await test.step('write on the new main', () => goOn(pages.main));
  await test.step('the killed server returns, follows and leaves', () => returnAndLeave(pages, secondary));
}

async function configure(page: Page, main: TestServer): Promise<string> {
  await expect(page.getByRole('button', { name: 'Configure as Main Server' })).toBeEnabled();
  const dialog = await configureAsMain(page, MAIN);
  const secret = await saveSecret(page, dialog);
  // A new PostgreSQL has `wal_log_hints` off. So the page says that PostgreSQL needs a restart, and shows the command.
  const left = page.getByRole('list', { name: 'Still to be done' }).getByRole('listitem');
  const restart = left.filter({ hasText: 'Restart PostgreSQL once' });
  await expect(restart).toContainText('wal_log_hints');
  await expect(restart.getByRole('code')).toContainText(main.postgres.dataDirectory);
  await expect(left.filter({ hasText: 'TLS between the servers' })).toContainText('done');
  await main.postgres.stop('fast');
  await main.postgres.start();
  await expect(left.first()).toContainText('No setting waits for a restart', { timeout: 60_000 });
  await page.getByRole('link', { name: 'Open the Overview' }).click();
  await expect(serverCard(page, MAIN)).toContainText('Takes writes');
  await expectEvent(page, 'Main configured');
  return secret;
}

async function join({ main: mainPage, secondary: page }: Pages, main: TestServer, secret: string): Promise<void> {
  const form = await fillJoinForm(page, main.url, '');
  // Paste the secret that the Copy button put on the clipboard, as a person does.
  await form.getByLabel('Cluster Secret').click();
  await page.keyboard.press('ControlOrMeta+V');
  await expect(form.getByLabel('Cluster Secret')).toHaveValue(secret);
  await form.getByLabel('Display name').fill(SECONDARY);
  const dialog = await testConnection(page);
  await expect(dialog.getByText(`Everything needed is in place to join “${MAIN}”.`)).toBeVisible();
  const checks = dialog.getByRole('list', { name: 'Checks' }).getByRole('listitem');
  expect(await checks.count()).toBeGreaterThanOrEqual(10);
  for (const check of await checks.all()) await expect(check).toContainText(/^(ok|warning)/);
  await dialog.getByRole('button', { name: 'Continue' }).click();
  await joinCluster(page);
  await expect(serverCard(mainPage, SECONDARY)).toContainText('Has joined');
}

async function clone({ main: mainPage, secondary: page }: Pages, main: TestServer, secondary: TestServer) {
  const command = await readScriptCommand(page);
  const steps = joinWizard(page).getByRole('list', { name: 'Steps of the clone' }).getByRole('listitem');
  // A base backup begins with a checkpoint of main. While the checkpoint waits, the script stays in this phase, so the test
  // can see it.
  const running = await withCheckpointsHeld(main.postgres, async () => {
    const script = runInShell(secondary, command);
    await expect(steps.filter({ hasText: 'Stop PostgreSQL' })).toContainText('done', { timeout: 60_000 });
    await expect(steps.filter({ hasText: 'Put the old data aside' })).toContainText('done', { timeout: 60_000 });
    await expect(steps.filter({ hasText: 'Clone the main database' })).toContainText('running', { timeout: 60_000 });
    await expect(serverCard(mainPage, SECONDARY)).toContainText('Being copied', { timeout: 60_000 });
    return { script };
  });
  const ended = await running.script;
  expect(ended, ended.stderr).toMatchObject({ exitCode: 0 });
  // Both pages continue without a reload and without a new sign-in.
  await expect(page.getByRole('heading', { name: `${SECONDARY} follows ${MAIN}` })).toBeVisible({ timeout: 60_000 });
  await page.getByRole('link', { name: 'Open the Overview' }).click();
  await serverCard(page, SECONDARY).getByRole('link').click();
  await expect(page.getByText('To see where, run: proxpanel-cluster old-data')).toBeVisible();
  await expect(page.getByRole('article', { name: SECONDARY })).toContainText('replica_2');
  await goToClusterPage(page, 'Overview');
  await expectStreaming(mainPage, SECONDARY);
  await expectStreaming(page, SECONDARY);
  await expect(mainPage.getByRole('group', { name: 'WAL kept' })).toContainText(/\d.*B of/);
  await expectEvent(mainPage, 'Node joined');
  await expectEvent(page, 'Main configured');
}

/**
 * This session began with an account from before the join. It may see the cluster, but not main's data. So sign out, and
 * sign in with an account of main.
 */
async function signInAnew(page: Page, main: TestServer): Promise<void> {
  await goToSubscribers(page);
  await expect(page.getByText('now uses the main server’s accounts')).toBeVisible();
  await page.getByRole('button', { name: 'Sign in again' }).click();
  await sendSignIn(page, 'admin', main.adminPassword);
  await expect(page.getByRole('button', { name: 'Sign out' })).toBeVisible();
}

async function replicate({ main: mainPage, secondary: page }: Pages): Promise<void> {
  await addSubscriber(mainPage, 'amina');
  await findSubscriber(page, 'amina');
  await goToCluster(mainPage);
  await expectStreaming(mainPage, SECONDARY);
  for (const name of [MAIN, SECONDARY]) await expect(serverCard(mainPage, name)).toContainText('1 subscriber');
}

async function refuseWrite(page: Page, main: TestServer): Promise<void> {
  await goToSubscribers(page);
  await expectReadOnly(page, main.url, ['Add subscriber']);
  const direct = await page.request.post('/api/subscribers', { data: { username: 'nobody' } });
  expect(direct.status()).toBe(503);
  expect(await direct.json()).toMatchObject({ error: 'secondary server is read-only', code: 'READ_ONLY' });
  expect(direct.headers()).toMatchObject({ 'x-main-server': main.url, 'retry-after': expect.any(String) });
}

async function switchOver({ main: oldMain, secondary: page }: Pages): Promise<void> {
  await goToCluster(page);
  await page.getByRole('button', { name: 'Promote to Main' }).click();
  const dialog = page.getByRole('dialog', { name: `Make ${SECONDARY} the main server` });
  await expect(dialog.getByText(/Nothing is lost; writes pause/)).toBeVisible();
  await dialog.getByRole('button', { name: 'Promote to Main' }).click();
  await expect(page.getByText(/^Took .* s; nobody could write for .* s\.$/)).toBeVisible({ timeout: 60_000 });
  await addSubscriber(page, 'carim');
  await findSubscriber(oldMain, 'carim');
  await goToCluster(oldMain);
  await expectStreaming(oldMain, MAIN);
}

async function loseMain(page: Page, main: TestServer, survivor: TestServer): Promise<void> {
  await goToCluster(page);
  await killQuietly(main, survivor);
  await expect(serverCard(page, SECONDARY)).toContainText('Silent', { timeout: 90_000 });
  await expect(page.getByText('nothing flows')).toBeVisible({ timeout: 60_000 });
  // Main receives no more heartbeats, so the age of the last heartbeat must grow.
  const indicators = page.getByRole('region', { name: 'Indicators' });
  await indicators.locator('summary').click();
  await expect(indicators.getByText(/The last heartbeat of the secondary came ([2-9]|\d\d+) s ago/)).toBeVisible();
}

async function promote(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Promote to Main' }).click();
  const dialog = page.getByRole('dialog', { name: `Make ${MAIN} the main server` });
  await expect(dialog.getByText('Loss forecast')).toBeVisible();
  // docs/api.md#one-button-one-confirmation: main does not answer and there are no warnings. So the admin need not type a
  // name.
  await expect(dialog.getByLabel(/Type the display name/)).toBeHidden();
  await dialog.getByLabel('Reason (optional)').fill('The first data centre has no power');
  await dialog.getByRole('button', { name: 'Promote to Main' }).click();
  const steps = page.getByRole('list', { name: 'Steps of Emergency promotion' });
  await expect(steps.getByRole('listitem').filter({ hasText: `Promote ${MAIN}’s database` })).toContainText('done', {
    timeout: 60_000,
  });
  await expect(page.getByText(`${MAIN} is the main server.`)).toBeVisible({ timeout: 60_000 });
  await expect(steps.getByText('failed')).toBeHidden();
  await page.getByRole('link', { name: 'Back to the Overview' }).click();
}

async function goOn(page: Page): Promise<void> {
  await expect(serverCard(page, MAIN)).toContainText('Takes writes');
  await expect(serverCard(page, MAIN)).toContainText('online');
  await expectEvent(page, 'asked to promote');
  await expectEvent(page, 'Failover completed');
  await addSubscriber(page, 'bilal');
  await findSubscriber(page, 'amina');
  await goToCluster(page);
}

async function returnAndLeave({ main: mainPage, secondary: page }: Pages, server: TestServer): Promise<void> {
  await server.start();
  await expectStreaming(mainPage, SECONDARY);
  await page.goto('/settings/cluster');
  await expectStreaming(page, SECONDARY);
  await leaveCluster(page);
  await expect(serverCard(mainPage, SECONDARY)).toBeHidden({ timeout: 60_000 });
  await expectEvent(mainPage, 'Node left');
  await addSubscriber(page, 'on-its-own');
  await findSubscriber(page, 'bilal');
}
