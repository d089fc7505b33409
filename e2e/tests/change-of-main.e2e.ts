/**
 * What an admin can do while both servers are healthy: pause automatic failover (hold), rehearse a switchover, and do a
 * planned switchover (docs/failover.md).
 */
import { configureMain, joinSecondary } from '@proxpanel/testbed/join-servers';
import { expect, test, type Page } from 'playwright/test';
import { expectEvent, expectStreaming, serverCard } from './steps/cluster-page.ts';
import { card, goToClusterPage, openClusterTab } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

const MAIN = 'DC1 Primary';
const SECOND = 'DC2 Standby';
const testbed = testbedOfFile({ timers: 'long' }, ['main', 'second']);

// Both tests use the same cluster, so they must run in this order.
test.describe.configure({ mode: 'serial' });

test.beforeAll(async () => {
  const configured = await configureMain(testbed().server('main'), MAIN);
  await joinSecondary(testbed().server('main'), testbed().server('second'), configured.clusterSecret, SECOND);
});

test('"Hold automatic failover" asks why, stands on both pages, and is ended on either', async ({ browser }) => {
  const main = await openClusterTab(browser, testbed().server('main'));
  await goToClusterPage(main, 'Protection');
  await card(main, 'Automatic failover').getByRole('button', { name: 'Hold automatic failover' }).click();
  const dialog = main.getByRole('dialog', { name: 'Hold automatic failover' });
  const hold = dialog.getByRole('button', { name: 'Hold', exact: true });
  await expect(hold).toBeDisabled();
  await expect(dialog.getByText('Say why first.')).toBeVisible();
  await dialog.getByRole('radio', { name: /2 hours/ }).check();
  await dialog.getByLabel('Reason').fill('Work on the link');
  await hold.click();
  await expect(dialog).toBeHidden();
  const sentence = /On hold until .*set by admin: Work on the link/;
  await expect(card(main, 'Automatic failover').getByText(sentence)).toBeVisible();

  const second = await openClusterTab(browser, testbed().server('second'));
  await goToClusterPage(second, 'Protection');
  const there = card(second, 'Automatic failover');
  await expect(there.getByText(sentence)).toBeVisible({ timeout: 60_000 });
  await there.getByRole('button', { name: 'End the hold' }).click();
  await expect(there.getByText(sentence)).toBeHidden();
  await expect(card(main, 'Automatic failover').getByText(sentence)).toBeHidden({ timeout: 60_000 });
});

test('a planned switchover from the secondary’s page: rehearsed, followed phase by phase, both sides streaming after it', async ({
  browser,
}) => {
  const main = await openClusterTab(browser, testbed().server('main'));
  const page = await openClusterTab(browser, testbed().server('second'));
  await expectStreaming(page, SECOND);
  await page.getByRole('button', { name: 'Promote to Main' }).click();
  const drawer = page.getByRole('dialog', { name: `Make ${SECOND} the main server` });
  await expect(drawer.getByText(/Nothing is lost; writes pause/)).toBeVisible();
  await drawer.getByRole('button', { name: 'Rehearse' }).click();
  await expect(drawer.getByText('Both servers are ready for a planned switchover.')).toBeVisible({ timeout: 60_000 });
  // docs/api.md#one-button-one-confirmation: no data is lost and there are no warnings. So one click is enough.
  await expect(drawer.getByLabel(/Type the display name/)).toBeHidden();
  await expect(drawer.getByRole('checkbox')).toHaveCount(0);
  await drawer.getByLabel('Reason (optional)').fill('New memory for DC1');
  await drawer.getByRole('button', { name: 'Promote to Main' }).click();
  await expectWholeChange(page);
  // The old main shows the same steps, also those of the other server.
  await main.goto(new URL(new URL(page.url()).pathname, main.url()).href);
  await expectWholeChange(main);

  await page.getByRole('link', { name: 'Back to the Overview' }).click();
  await main.getByRole('link', { name: 'Back to the Overview' }).click();
  await expect(serverCard(page, SECOND)).toContainText('Takes writes', { timeout: 60_000 });
  await expectStreaming(page, MAIN);
  await expectStreaming(main, MAIN);
  await expect(serverCard(main, SECOND)).toContainText('Takes writes');
  // The rehearsal was recorded by the old main. The new one knows it too.
  await page.getByRole('button', { name: 'Promote to Main' }).click();
  await expect(page.getByRole('dialog').getByText(/writes pause for about \d/)).toBeVisible();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expectEvent(page, 'Switchover completed');
});

/** Waits until the page of the change shows the steps of both servers as done, and how long nobody could write. */
async function expectWholeChange(page: Page): Promise<void> {
  await expect(page.getByText(/^Took .* s; nobody could write for .* s\.$/)).toBeVisible({ timeout: 60_000 });
  const steps = page.getByRole('list', { name: 'Steps of Planned switchover' }).getByRole('listitem');
  await expect(steps).toHaveCount(10);
  await expect(steps.filter({ hasText: /not yet|running|failed|not known/ })).toHaveCount(0);
}
