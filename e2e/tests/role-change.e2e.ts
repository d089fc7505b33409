/**
 * What an admin can do while both servers are healthy: pause automatic failover (hold), rehearse a switchover, and do a
 * planned switchover (docs/failover.md).
 */
import { waitForCompletion } from '@proxpanel/testbed/ha/change-main';
import { joinPair, waitUntilSettled, type JoinedPair } from '@proxpanel/testbed/pair';
import { expect, test, type Locator, type Page } from 'playwright/test';
import { expectEvent, expectStreaming, serverCard } from './steps/cluster-page.ts';
import { addSubscriber, goToSubscribers, goToClusterPage, openClusterTab, settingRow } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

const MAIN = 'DC1 Primary';
const SECOND = 'DC2 Standby';
const testbed = testbedOfFile({ timers: 'long' }, ['main', 'second']);
let pair: JoinedPair;

// All tests use the same cluster, so they must run in this order.
test.describe.configure({ mode: 'serial' });

test.beforeAll(async () => {
  pair = await joinPair(testbed().server('main'), testbed().server('second'));
});

test('"Pause automatic failover" takes an optional reason, stands on both pages, and is ended on either', async ({
  browser,
}) => {
  const main = await openClusterTab(browser, testbed().server('main'));
  await main.setViewportSize({ width: 360, height: 740 });
  const tabs = main.getByRole('navigation', { name: 'Cluster' });
  await expect(tabs.getByRole('link', { name: 'Settings' })).toBeInViewport({ ratio: 1 });
  await main.setViewportSize({ width: 1_280, height: 720 });
  await goToClusterPage(main, 'Settings');
  await settingRow(main, 'Maintenance pause').getByRole('button', { name: 'Pause failover…' }).click();
  const dialog = main.getByRole('dialog', { name: 'Pause automatic failover' });
  const hold = dialog.getByRole('button', { name: 'Pause', exact: true });
  await expect(hold).toBeEnabled();
  await dialog.getByRole('radio', { name: /2 hours/ }).check();
  await dialog.getByLabel('Reason').fill('Work on the link');
  await hold.click();
  await expect(dialog).toBeHidden();
  const sentence = /Until .*set by admin: Work on the link/;
  await expect(settingRow(main, 'Maintenance pause').getByText(sentence)).toBeVisible();

  const second = await openClusterTab(browser, testbed().server('second'));
  await goToClusterPage(second, 'Settings');
  const there = settingRow(second, 'Maintenance pause');
  await expect(there.getByText(sentence)).toBeVisible({ timeout: 60_000 });
  await there.getByRole('button', { name: 'Resume' }).click();
  await expect(there.getByText(sentence)).toBeHidden();
  await expect(settingRow(main, 'Maintenance pause').getByText(sentence)).toBeHidden({ timeout: 60_000 });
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
  await expect(page.getByRole('main')).toBeFocused();
  // The old main shows the same steps, also those of the other server.
  await main.goto(new URL(new URL(page.url()).pathname, main.url()).href);
  await expectWholeChange(main);

  await page.getByRole('link', { name: 'Back to the Overview' }).click();
  await main.getByRole('link', { name: 'Back to the Overview' }).click();
  await expect(serverCard(page, SECOND)).toContainText('Takes writes', { timeout: 60_000 });
  await expectStreaming(page, MAIN);
  await expectStreaming(main, MAIN);
  await expect(serverCard(main, SECOND)).toContainText('Takes writes');
  // Now a pause has been measured.
  await page.getByRole('button', { name: 'Promote to Main' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Rehearse' }).click();
  await expect(page.getByRole('dialog').getByText(/writes pause for about \d/)).toBeVisible();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expectEvent(page, 'Switchover completed');
});

test('with write forwarding, forms on both servers are saved once through a switchover', async ({ browser }) => {
  // The test above has swapped the roles.
  const [oldMain, newMain] = [testbed().server('second'), testbed().server('main')];
  const page = await openClusterTab(browser, newMain);
  await goToClusterPage(page, 'Settings');
  await settingRow(page, 'Write forwarding').getByRole('button', { name: 'Switch on…' }).click();
  await page.getByRole('button', { name: 'Switch on forwarding' }).click();
  await expect(settingRow(page, 'Write forwarding').getByText('on', { exact: true })).toBeVisible({ timeout: 90_000 });
  await goToClusterPage(page, 'Overview');
  await expectStreaming(page, MAIN);
  await addSubscriber(page, 'forwarded');
  await expect(page.getByRole('region', { name: 'Read-only' })).toBeHidden();

  // The old main saves this one, but the browser never learns of it.
  const unsure = await openClusterTab(browser, oldMain);
  const repeat = await typeSubscriber(unsure, 'repeated');
  await unsure.route('**/api/subscribers', async (route) => {
    await route.fetch();
    await route.abort();
  });
  await repeat.click();
  await expect(unsure.getByRole('alert')).toContainText('This may have been saved.');
  await unsure.unrouteAll();

  const other = await openClusterTab(browser, oldMain);
  const buttons = [await typeSubscriber(page, 'via-new-main'), await typeSubscriber(other, 'via-old-main')];
  await waitUntilSettled(pair);
  // A click may take longer than the pause in writes. So click first, and release both requests when the pause begins.
  const pause = Promise.withResolvers<undefined>();
  for (const each of [page, other])
    await each.route('**/api/subscribers', (route) => pause.promise.then(() => route.continue()));
  await Promise.all(buttons.map((button) => button.click()));
  const panel = await newMain.panel().signIn();
  const started = await panel.expectOk(
    panel.post<{ operation_id: string }>('/api/cluster/promote', { mode: 'switchover' }),
  );
  await expect.poll(async () => (await other.request.get('/read-write')).status(), { intervals: [10] }).toBe(503);
  pause.resolve(undefined);
  await expect(page.getByRole('cell', { name: 'via-new-main', exact: true })).toBeVisible();
  await expect(other.getByRole('cell', { name: 'via-old-main', exact: true })).toBeVisible();
  await waitForCompletion(panel, started.operation_id);

  // Without its key, the new main would refuse the name as a duplicate.
  await repeat.click();
  await expect(unsure.getByRole('cell', { name: /^(forwarded|repeated|via-\w+-main)$/ })).toHaveCount(4);
});

/** Fills in the form of a new subscriber, and returns the button that sends it. */
async function typeSubscriber(page: Page, username: string): Promise<Locator> {
  await goToSubscribers(page);
  await page.getByRole('button', { name: 'Add subscriber' }).click();
  const dialog = page.getByRole('dialog', { name: 'Add a subscriber' });
  await dialog.getByLabel('User name').fill(username);
  await dialog.getByLabel('Service').selectOption('none');
  return dialog.getByRole('button', { name: 'Add subscriber' });
}

/** Waits until the page of the change shows the steps of both servers as done, and how long nobody could write. */
async function expectWholeChange(page: Page): Promise<void> {
  await expect(page.getByText(/^Took .* s; nobody could write for .* s\.$/)).toBeVisible({ timeout: 60_000 });
  const steps = page.getByRole('list', { name: 'Steps of Planned switchover' }).getByRole('listitem');
  await expect(steps).toHaveCount(10);
  await expect(steps.filter({ hasText: /not yet|running|failed|not known/ })).toHaveCount(0);
}
