/** Tests what an admin reads first, with real servers (docs/verdict.md). */
import { joinPair } from '@proxpanel/testbed/pair';
import { pauseBackend } from '@proxpanel/testbed/pause-backend';
import { expect, test, type Locator, type Page } from 'playwright/test';
import { waitUntilDrawn } from '../drawn-page.ts';
import { countInOnePoll, countInOneShift, reloadWatched, repeatReplies } from '../open-page.ts';
import { measurePage } from '../page-size.ts';
import { expectAccessible } from './steps/accessible.ts';
import { expectStreaming } from './steps/cluster-page.ts';
import { ARABIC, expectFaultless } from './steps/every-page.ts';
import { openClusterTab } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

const testbed = testbedOfFile({ mode: 'ports' }, ['main', 'secondary']);
const STANDBY = 'DC2 Standby';

// All tests use the same cluster, so they must run in this order. The last one kills main.
test.describe.configure({ mode: 'serial' });

test.beforeAll(async () => {
  const { onePanel: panel } = await joinPair(testbed().server('main'), testbed().server('secondary'));
  const settings = { auto_failover: true, failover_after_ms: 120_000 };
  await panel.expectOk(panel.patch('/api/cluster/settings', settings));
});

test('a healthy Overview fits 1280 × 800 in 150 words', async ({ browser }) => {
  const page = await openClusterTab(browser, testbed().server('main'));
  await expectStreaming(page, STANDBY);
  await expect(verdictOf(page)).toContainText('Protected');
  const setupList = page.getByRole('region', { name: 'Set-up list' });
  await expect(setupList).toBeVisible();
  await page.setViewportSize({ width: 1_280, height: 800 });
  await waitUntilDrawn(page);
  const { words, heightPx } = await measurePage(page);
  expect(words).toBeLessThanOrEqual(150);
  expect(heightPx).toBeLessThanOrEqual(800);
  const indicators = page.getByRole('region', { name: 'Indicators' });
  expect(await bottomOf(indicators.getByText('Same version'))).toBe(
    await bottomOf(indicators.getByText('Main heartbeat')),
  );
  for (const card of [indicators, setupList]) {
    await card.locator('summary').click();
    await expect(card.getByRole('list')).toBeVisible();
  }
  await expectAccessible(page, 'the unfolded Overview');
});

test('on a phone, one row of tabs stands above the headline', async ({ browser }) => {
  const page = await openClusterTab(browser, testbed().server('main'));
  await page.setViewportSize({ width: 360, height: 640 });
  expect(await bottomOf(verdictOf(page))).toBeLessThan(640);
  const tabs = page.getByRole('navigation').getByRole('link');
  await expect(tabs).toHaveText(['Overview', 'History', 'Settings']);
  expect(await bottomOf(tabs.last())).toBe(await bottomOf(tabs.first()));
});

test('the paths have room at every width', async ({ browser }) => {
  const page = await openClusterTab(browser, testbed().server('main'));
  for (const width of [360, 768, 900, 1_024, 1_100]) {
    await page.setViewportSize({ width, height: 800 });
    const paths = await page.getByRole('list', { name: /^Paths between/ }).boundingBox();
    expect(paths?.width, `at ${String(width)}`).toBeGreaterThan(160);
  }
});

test('nothing scrolls sideways at 320 px, nor at a zoom of 200 %', async ({ browser }) => {
  const page = await openClusterTab(browser, testbed().server('main'));
  // A zoom of 200 % leaves half of 1 280 px.
  for (const width of [320, 640]) {
    await page.setViewportSize({ width, height: 640 });
    for (const part of ['', '/history', '/configure#advanced', '/servers/2', '/switch']) {
      await page.goto(`/settings/cluster${part}`);
      // `waitUntilDrawn` looks for the role `main`. While a dialog is open, the rest of the page has no roles.
      if (part === '/switch') await page.getByRole('dialog').waitFor();
      else await waitUntilDrawn(page);
      const needed = Number(await page.evaluate('document.documentElement.scrollWidth'));
      expect.soft(needed, `width of ${part} at ${String(width)}`).toBeLessThanOrEqual(width);
    }
  }
});

test(
  'a page that stays open does not move, and renders little while nothing happens',
  { tag: '@long' },
  async ({ browser }) => {
    const page = await openClusterTab(browser, testbed().server('main'));
    // A server that has just joined is not protected yet, so its page still changes.
    await expectStreaming(page, STANDBY);
    await expect(verdictOf(page)).toContainText('Protected');
    await reloadWatched(page);
    await waitUntilDrawn(page);
    const polls: Awaited<ReturnType<typeof countInOnePoll>>[] = [];
    for (let poll = 0; poll < 100; poll += 1) polls.push(await countInOnePoll(page));
    // Not quite 0: an age that goes on, such as "9 s ago", moves the words beside it by some pixels.
    const farthest = polls.reduce((one, other) => (other.shifted > one.shifted ? other : one));
    expect(farthest.shifted.toFixed(3), farthest.moved.join('\n')).toBe('0.000');
    // A poll lets 5 s pass. Its replies render only what they change, and the ages go on without React.
    const rendered = polls.map((poll) => poll.rendered);
    const most = rendered.toSorted((one, other) => one - other);
    // Real figures change, such as the CPU's load. The slower the machine is, the more polls have such a change.
    expect(most[24], rendered.join(' ')).toBeLessThan(10);
    expect(most[99], 'the counter sees renders').toBeGreaterThan(0);
    // If no figure changes, no poll may render more. Within the first 12 polls, the page has asked for each reply once.
    await repeatReplies(page);
    const repeated: number[] = [];
    for (let poll = 0; poll < 36; poll += 1) repeated.push((await countInOnePoll(page)).rendered);
    expect(Math.max(...repeated.slice(13)), repeated.join(' ')).toBeLessThan(10);
    expect((await countInOneShift(page)).shifted, 'the counter sees a shift').toBeGreaterThan(0.01);
  },
);

test('a WAL receiver that hangs is said on top of both pages, and that it is over', async ({ browser }) => {
  const [main, secondary] = [testbed().server('main'), testbed().server('secondary')];
  const pages = [await openClusterTab(browser, main), await openClusterTab(browser, secondary)];
  for (const page of pages) {
    await expectStreaming(page, STANDBY);
    await expect(verdictOf(page)).toContainText('Protected');
  }
  const receiver = await pauseBackend(secondary.postgres, 'walreceiver');
  try {
    for (const page of pages) {
      await expect(verdictOf(page)).toContainText(`${STANDBY} receives nothing`, { timeout: 60_000 });
      await expect(verdictOf(page)).toContainText('At risk');
    }
  } finally {
    receiver.resume();
  }
  for (const page of pages) await expect(verdictOf(page)).toContainText('Protected', { timeout: 60_000 });
});

test('main is dead: the verdict and both acts stand in the first screen, wide and narrow', async ({ browser }) => {
  const [main, secondary] = [testbed().server('main'), testbed().server('secondary')];
  await main.kill();
  const [row] = await secondary.postgres.query<{ isReplica: boolean }>('SELECT pg_is_in_recovery() AS "isReplica"');
  expect(row?.isReplica).toBe(true);
  const page = await openClusterTab(browser, secondary);
  const verdict = verdictOf(page);
  await expect(verdict).toContainText(`${STANDBY} takes over by itself`, { timeout: 60_000 });
  await expect(page).toHaveTitle(/^\(\d:\d\d\) Main lost · /);
  await expect(page.getByRole('link', { name: new RegExp(`^${STANDBY}.*takes over soon`) })).toBeVisible();
  for (const [width, height, lowest] of [
    [1_280, 900, 900],
    [360, 780, 780],
  ] as const) {
    await page.setViewportSize({ width, height });
    await page.reload();
    for (const name of ['Promote to Main', 'Pause failover']) {
      expect(await bottomOf(verdict.getByRole('button', { name })), `${name} at ${String(width)}`).toBeLessThan(lowest);
    }
  }
  await expectAccessible(page, 'main lost');
});

test('after the failover: its report and its checklist, in Arabic', async ({ browser }) => {
  const secondary = testbed().server('secondary');
  const page = await openClusterTab(browser, secondary);
  await page.getByRole('button', { name: 'Promote to Main' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Promote to Main' }).click();
  await expect(page.getByText(`${STANDBY} is the main server.`)).toBeVisible({ timeout: 60_000 });
  const change = new URL(page.url()).pathname;
  expect(change).toMatch(/\/change\/[^/]+$/);
  await page.getByRole('link', { name: 'Recovery', exact: true }).click();
  await page.getByRole('button', { name: 'Notify your team' }).click();
  await page.getByRole('button', { name: 'Skip…' }).click();
  await expect(page.getByRole('dialog')).toBeVisible();
  const list = new URL(page.url()).pathname.replace('/leave-out', '');
  const addresses = [change, list, `${list}/leave-out?line=tell`];
  await expectFaultless(browser, secondary, addresses, ARABIC);
});

function verdictOf(page: Page): Locator {
  return page.getByRole('region', { name: 'State of the cluster' });
}

async function bottomOf(part: Locator): Promise<number> {
  await expect(part).toBeVisible();
  const box = await part.boundingBox();
  return box === null ? Infinity : box.y + box.height;
}
