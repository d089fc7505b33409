/**
 * Tests what the page shows after wrong input and when a server is lost. Also tests removing a server and disbanding
 * (docs/joining.md#leaving).
 */
import { joinSecondary, type ConfiguredMain } from '@proxpanel/testbed/join-servers';
import { joinPair } from '@proxpanel/testbed/pair';
import { expect, test, type Locator } from 'playwright/test';
import { expectEvent, fillJoinForm, saveSecret, serverCard, testConnection } from './steps/cluster-page.ts';
import { addSubscriber, goToCluster, goToClusterPage, goToSubscribers, openClusterTab } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

const MAIN = 'DC1 Primary';
const SECOND = 'DC2 Standby';
const testbed = testbedOfFile({ mode: 'ports' }, ['main', 'second', 'spare']);
let configured: ConfiguredMain;

// All tests use the same cluster, so they must run in this order. Each test continues with the result of the test before
// it.
test.describe.configure({ mode: 'serial' });

test.beforeAll(async () => {
  configured = (await joinPair(testbed().server('main'), testbed().server('second'))).joined.main;
});

test('joining: a secret of 63 characters is refused before it is sent', async ({ browser }) => {
  const page = await openClusterTab(browser, testbed().server('spare'));
  const sent: string[] = [];
  page.on('request', (request) => sent.push(new URL(request.url()).pathname));
  await fillJoinForm(page, testbed().server('main').url, configured.clusterSecret.slice(1));
  await page.getByRole('button', { name: 'Test Connection' }).click();
  const sentence = 'The cluster secret must be exactly 64 hexadecimal characters; this one has 63.';
  await expect(page.getByText(sentence)).toBeVisible();
  expect(sent.filter((path) => /test-connection|setup-secondary/.test(path))).toEqual([]);
});

test('joining: a wrong secret and an unreachable main, each with what to do', async ({ browser }) => {
  const main = testbed().server('main');
  const page = await openClusterTab(browser, testbed().server('spare'));
  const form = await fillJoinForm(page, main.url, '0'.repeat(64));
  const wrong = await testConnection(page);
  await expect(failedChecks(wrong)).toContainText([/cluster secret mismatch.*What to do: .*64 hex/s]);
  await wrong.getByRole('button', { name: 'Close' }).click();

  const unreachable = [
    { address: '127.0.0.1:9', says: /127\.0\.0\.1:9.*refuse.*What to do/s },
    { address: 'main.invalid', says: /main\.invalid.*What to do: The name look-up fails/s },
  ];
  for (const { address, says } of unreachable) {
    await form.getByLabel('Main Server IP').fill(address);
    const dialog = await testConnection(page);
    await expect(failedChecks(dialog)).toContainText([says]);
    await dialog.getByRole('button', { name: 'Close' }).click();
  }
});

test('PostgreSQL stops: the page stays up, says so, and recovers by itself', async ({ browser }) => {
  const main = testbed().server('main');
  const page = await openClusterTab(browser, main);
  await expect(serverCard(page, MAIN)).toContainText('Takes writes');
  await main.postgres.stop('fast');
  await expect(serverCard(page, MAIN)).toContainText('Writes are shut', { timeout: 60_000 });
  await page.reload();
  await expect(serverCard(page, MAIN)).toContainText('Writes are shut');
  await expect(serverCard(page, SECOND)).toBeVisible();
  await goToSubscribers(page);
  await expect(page.getByRole('alert')).toHaveText('PostgreSQL refuses connections: it is not running.', {
    timeout: 60_000,
  });
  await main.postgres.start();
  await goToCluster(page);
  await expect(serverCard(page, MAIN)).toContainText('Takes writes', { timeout: 60_000 });
  await addSubscriber(page, 'after-the-stop');
});

test('the panel itself stops: the page keeps what it shows and says how old that is', async ({ browser }) => {
  const main = testbed().server('main');
  const page = await openClusterTab(browser, main);
  await expect(serverCard(page, SECOND)).toBeVisible();
  await main.bff.kill();
  // The space before the unit is a non-breaking one, which `\s` matches, too.
  const age = page.getByText(/^Shown data is \d+\ss old; the server does not answer\.$/);
  await expect(age).toBeVisible({ timeout: 60_000 });
  await expect(serverCard(page, SECOND)).toBeVisible();
  const before = await age.textContent();
  await expect(age).not.toHaveText(before ?? '');
  await main.bff.start();
  await main.bff.waitUntilReady();
  await expect(age).toBeHidden({ timeout: 60_000 });
  await expect(serverCard(page, SECOND)).toContainText('Read-only', { timeout: 60_000 });
});

test('"×" removes a server after asking, shows the new secret, and the removed server says so', async ({ browser }) => {
  const [main, second] = [testbed().server('main'), testbed().server('second')];
  const page = await openClusterTab(browser, main);
  const removedPage = await openClusterTab(browser, second);
  await goToClusterPage(page, 'Settings');
  await page.getByRole('button', { name: `Remove ${SECOND}` }).click();
  const dialog = page.getByRole('dialog', { name: `Remove ${SECOND}?` });
  await expect(dialog.getByText(/^It loses its replication slot and its logins/)).toBeVisible();
  await dialog.getByRole('button', { name: 'Remove', exact: true }).click();
  const secretDialog = page.getByRole('dialog', { name: 'Save this secret now' });
  await expect(secretDialog).toBeVisible({ timeout: 60_000 });
  const secret = await saveSecret(page, secretDialog);
  expect(secret).not.toBe(configured.clusterSecret);
  configured = { ...configured, clusterSecret: secret };
  await goToClusterPage(page, 'Overview');
  await expect(serverCard(page, SECOND)).toBeHidden({ timeout: 60_000 });
  await expectEvent(page, 'Node removed');
  await expect(removedPage.getByText(/^Main has removed this server from the cluster/)).toBeVisible({
    timeout: 60_000,
  });
  const slots = await main.postgres.query(`SELECT slot_name FROM pg_replication_slots`);
  expect(slots).toEqual([]);
});

test('"Disband Cluster" asks, keeps all data, lists the slots, and the secondary says so', async ({ browser }) => {
  const [main, spare] = [testbed().server('main'), testbed().server('spare')];
  const { slotName } = await joinSecondary(main, spare, configured.clusterSecret, 'DC3 Spare');
  const page = await openClusterTab(browser, main);
  const sparePage = await openClusterTab(browser, spare);
  await goToClusterPage(page, 'Settings');
  await page.getByRole('button', { name: 'Disband Cluster' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByText('Every server keeps its data', { exact: false })).toBeVisible();
  await dialog.getByRole('button', { name: 'Disband Cluster' }).click();
  const done = page.getByRole('dialog', { name: 'The cluster is disbanded' });
  await expect(done.getByRole('code')).toContainText(`pg_drop_replication_slot('${slotName}')`, { timeout: 60_000 });
  await done.getByRole('button', { name: 'Close' }).click();
  await expect(page.getByRole('heading', { name: 'The cluster was disbanded.' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Configure as Main Server' })).toBeEnabled({ timeout: 60_000 });
  await expect(sparePage.getByText('The cluster was disbanded.', { exact: false })).toBeVisible({
    timeout: 60_000,
  });
  await expect(sparePage.getByRole('button', { name: 'Promote to Main' })).toBeHidden();
  await addSubscriber(page, 'after-the-cluster');
});

function failedChecks(dialog: Locator): Locator {
  return dialog
    .getByRole('list', { name: 'Checks' })
    .getByRole('listitem')
    .filter({ hasText: /^failed/ });
}
