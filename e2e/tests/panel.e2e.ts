/**
 * Tests the other pages of the panel with two real servers: forms, two people who edit the same row, CSV export, and the
 * pages of a secondary.
 */
import { readFile, writeFile } from 'node:fs/promises';
import { joinPair } from '@proxpanel/testbed/pair';
import { expect, test, type Browser, type Locator, type Page } from 'playwright/test';
import { expectAccessible } from './steps/accessible.ts';
import { expectInOrder } from './steps/arabic-page.ts';
import { card, expectReadOnly, findSubscriber, goToSubscribers, openPanel, sendSignIn } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

const testbed = testbedOfFile({ timers: 'long' }, ['main', 'secondary']);
const SERVICE = 'Silver 20';
const SUBSCRIBER = 'amina@north';

// Each test reads data that an earlier test wrote, so they must run in this order.
test.describe.configure({ mode: 'serial' });

test.beforeAll(async () => {
  await joinPair(testbed().server('main'), testbed().server('secondary'));
});

async function openSignedIn(browser: Browser, name: 'main' | 'secondary', path: string): Promise<Page> {
  const server = testbed().server(name);
  const page = await openPanel(browser, server, path);
  await sendSignIn(page, 'admin', server.adminPassword);
  await expect(page.getByRole('navigation', { name: 'Panel' })).toBeVisible();
  return page;
}

async function openEditor(page: Page): Promise<Locator> {
  await page.getByRole('button', { name: `Edit ${SUBSCRIBER}` }).click();
  const dialog = page.getByRole('dialog', { name: `Edit ${SUBSCRIBER}` });
  await expect(dialog).toBeVisible();
  return dialog;
}

test('an admin makes a service and a subscriber who has it; what is wrong is said beside its field', async ({
  browser,
}) => {
  const page = await openSignedIn(browser, 'main', '/services');
  await page.getByRole('button', { name: 'Add service' }).click();
  const service = page.getByRole('dialog', { name: 'Add a service' });
  await service.getByLabel('Name').fill(SERVICE);
  await service.getByLabel(/^Price/).fill('19.999');
  await service.getByLabel('Download (Mbit/s)', { exact: true }).fill('20');
  await service.getByLabel('Upload (Mbit/s)', { exact: true }).fill('0.512');
  await service.getByRole('button', { name: 'Add service' }).click();
  await expect(service.getByLabel(/^Price/)).toHaveAccessibleDescription('Type a price such as 12.50.');
  await expect(service.getByLabel(/^Price/)).toBeFocused();
  await service.getByLabel(/^Price/).fill('19.99');
  await service.getByRole('button', { name: 'Add service' }).click();
  await expect(page.getByRole('cell', { name: '20 Mbit/s / 0.512 Mbit/s' })).toBeVisible();

  await goToSubscribers(page);
  await page.getByRole('button', { name: 'Add subscriber' }).click();
  const added = page.getByRole('dialog', { name: 'Add a subscriber' });
  await added.getByLabel('User name').fill(SUBSCRIBER);
  await added.getByLabel('Password').fill('a-password-of-amina');
  await added.getByLabel('Service').selectOption(SERVICE);
  await added.getByRole('button', { name: 'Add subscriber' }).click();
  await expect(page.getByRole('cell', { name: SUBSCRIBER, exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Add subscriber' }).click();
  const again = page.getByRole('dialog', { name: 'Add a subscriber' });
  await again.getByLabel('User name').fill(SUBSCRIBER);
  await again.getByLabel('Service').selectOption(SERVICE);
  await again.getByRole('button', { name: 'Add subscriber' }).click();
  await expect(again.getByLabel('User name')).toHaveAccessibleDescription(/already/);
});

test('of two who edit one row the second is told, and loads the newer one without losing what was typed', async ({
  browser,
}) => {
  const first = await openSignedIn(browser, 'main', '/subscribers');
  const second = await openSignedIn(browser, 'main', '/subscribers');
  const firstEditor = await openEditor(first);
  const secondEditor = await openEditor(second);
  await expect(firstEditor.getByLabel('Service').locator('option:checked')).toContainText(SERVICE);
  await firstEditor.getByLabel('Note').fill('moved to the north');
  await firstEditor.getByRole('button', { name: 'Save' }).click();
  await expect(firstEditor).toBeHidden();

  await secondEditor.getByLabel('Note').fill('pays in cash');
  await secondEditor.getByRole('button', { name: 'Save' }).click();
  await expect(secondEditor.getByRole('alert')).toContainText('Somebody else has changed');
  await expect(secondEditor.getByLabel('Note')).toHaveValue('pays in cash');
  await secondEditor.getByRole('button', { name: 'Load the newer one' }).click();
  await expect(secondEditor.getByText('Note: “pays in cash”, now “moved to the north”')).toBeVisible();
  await secondEditor.getByLabel('Note').fill('moved to the north, pays in cash');
  await secondEditor.getByRole('button', { name: 'Save' }).click();
  await expect(secondEditor).toBeHidden();
  await second.getByRole('link', { name: SUBSCRIBER }).click();
  await expect(second.getByText('moved to the north, pays in cash')).toBeVisible();
});

test('the CSV that the page leads to holds the row, and a filter that it does not match leaves it out', async ({
  browser,
}) => {
  const page = await openSignedIn(browser, 'main', '/subscribers');
  const all = await downloadCsv(page);
  expect(all.split('\r\n')[0]).toContain('username');
  expect(all).toContain(SUBSCRIBER);
  await page.getByLabel('State').selectOption('Inactive');
  await expect(page).toHaveURL(/state=inactive/);
  await expect(page.getByText('Nobody matches.')).toBeVisible();
  expect(await downloadCsv(page)).not.toContain(SUBSCRIBER);
});

async function downloadCsv(page: Page): Promise<string> {
  const download = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Export as CSV' }).click();
  return readFile(await (await download).path(), 'utf8');
}

test('the secondary reads the row, and its page is that of a copy', async ({ browser }) => {
  const mainUrl = testbed().server('main').url;
  const page = await openSignedIn(browser, 'secondary', '/subscribers');
  await findSubscriber(page, SUBSCRIBER);
  await expectReadOnly(page, mainUrl, ['Add subscriber', `Edit ${SUBSCRIBER}`]);
  await page.getByRole('link', { name: SUBSCRIBER }).click();
  await expect(page.getByRole('heading', { name: SUBSCRIBER })).toBeVisible();
  await expectReadOnly(page, mainUrl, ['Edit', 'Remove']);
  await page.getByRole('navigation', { name: 'Panel' }).getByRole('link', { name: 'Services' }).click();
  await expect(page.getByRole('cell', { name: SERVICE, exact: true })).toBeVisible();
  await expectReadOnly(page, mainUrl, ['Add service', `Edit ${SERVICE}`, `Remove ${SERVICE}`]);
  await expectAccessible(page, 'read-only services');
});

/** Each page's path, and an element that is visible when its data is loaded. */
const PAGES: readonly [address: string, shown: (page: Page) => Locator][] = [
  ['/dashboard', (page) => page.getByRole('list', { name: 'Counts' })],
  ['/subscribers', (page) => page.getByRole('cell', { name: SUBSCRIBER, exact: true })],
  ['/services', (page) => page.getByRole('list', { name: 'Services and their rules' })],
  ['/routers', (page) => card(page, 'Router recipe')],
  ['/resellers', (page) => page.getByText('There is no reseller yet.')],
  ['/invoices', (page) => page.getByText('There is no invoice yet.')],
  ['/audit-log', (page) => page.getByText(`Created subscriber ${SUBSCRIBER}`)],
  ['/settings/company', (page) => page.getByRole('button', { name: 'Change retention' })],
  ['/settings/branding', (page) => page.getByRole('button', { name: 'Upload Logo' })],
  ['/settings/license', (page) => page.getByRole('list', { name: 'Versions' })],
];

test('every page fits a phone, and empty lists, the menu and a form pass axe', async ({ browser }) => {
  const page = await openSignedIn(browser, 'main', '/dashboard');
  await page.setViewportSize({ width: 390, height: 800 });
  for (const [address, shown] of PAGES) {
    await page.goto(address);
    await expect(shown(page)).toBeVisible();
    // The page must not scroll sideways. Only a table may do that, inside its own frame.
    const isWider = 'document.documentElement.scrollWidth > document.documentElement.clientWidth';
    expect(await page.evaluate(isWider), address).toBe(false);
    // accessibility.e2e.ts checks every page, but has no empty list.
    if (['/resellers', '/invoices'].includes(address)) await expectAccessible(page, address);
  }
  await page.getByRole('button', { name: 'Menu' }).click();
  await expectAccessible(page, 'the menu of a narrow page');
  await page.getByRole('navigation', { name: 'Panel' }).getByRole('link', { name: 'Subscribers' }).click();
  await page.getByRole('button', { name: 'Add subscriber' }).click();
  await expect(page.getByRole('dialog')).toBeVisible();
  await expectAccessible(page, 'the form of a narrow page', '[role=dialog]');
});

test('an invoice fits a phone, names its service, and keeps a phone number in order', async ({ browser }) => {
  const panel = await testbed().server('main').panel().signIn();
  const { row_version: version } = await panel.expectOk(panel.get<{ row_version: number }>('/api/settings'));
  await panel.expectOk(
    panel.patch('/api/settings', { row_version: version, currency: 'IQD', support_contact: 'هاتف +964 770 123 4567' }),
  );
  const subscriber = { username: 'abdulrahman.alkhatib@north', password: 'a-password', service_id: 1 };
  const { id } = await panel.expectOk(panel.post<{ id: number }>('/api/subscribers', subscriber));
  await panel.expectOk(panel.post('/api/invoices', { subscriber_id: id, amount_minor: 35_000_000 }));
  const page = await openSignedIn(browser, 'main', '/invoices');
  await page.setViewportSize({ width: 360, height: 800 });
  await expect(page.getByRole('button', { name: /^Cancel INV/ })).toBeInViewport({ ratio: 1 });
  await page.getByRole('link', { name: /^INV/ }).click();
  await expect(page.getByRole('article')).toContainText(SERVICE);
  await expectInOrder(page);
  await page.goto('/audit-log');
  await expect(page.getByText('770 123')).toBeVisible();
  await expectInOrder(page);
});

test('on the secondary, a phone number leads to the state, the invoices and the changes of a subscriber', async ({
  browser,
}) => {
  const panel = await testbed().server('main').panel().signIn();
  const subscriber = { username: 'c1043', password: 'a-password', service_id: 1, note: 'Rami Khoury, 03 123 456' };
  const { id } = await panel.expectOk(panel.post<{ id: number }>('/api/subscribers', subscriber));
  const invoice = await panel.expectOk(
    panel.post<{ id: number; number: string }>('/api/invoices', { subscriber_id: id, amount_minor: 2_500 }),
  );
  await panel.expectOk(panel.patch(`/api/invoices/${String(invoice.id)}`, { row_version: 0, status: 'paid' }));
  await panel.expectOk(panel.patch(`/api/subscribers/${String(id)}`, { row_version: 0, is_active: false }));
  const { postgres } = testbed().server('secondary');
  await expect
    .poll(() => postgres.query('SELECT FROM subscribers WHERE NOT is_active AND id = $1', [id]))
    .toHaveLength(1);

  const page = await openSignedIn(browser, 'secondary', '/subscribers');
  await page.setViewportSize({ width: 360, height: 800 });
  await page.getByLabel('Search').fill('+961 3 123456');
  await expect(page.getByText(subscriber.note)).toBeVisible();
  await page.getByRole('link', { name: 'c1043' }).click();
  await expect(page.getByText('A sign-in would be refused now. The account is inactive')).toBeVisible();
  await expect(card(page, 'Its invoices').getByRole('row', { name: `${invoice.number} paid` })).toBeVisible();
  await expectAccessible(page, 'a subscriber with invoices');
  const download = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Export as CSV' }).click();
  expect(await readFile(await (await download).path(), 'utf8')).toMatch(
    /^\ufeffnumber,.*\r\nINV-\d+,\d+,c1043,.*,25\.00,.*\r\n$/,
  );
  await page.getByRole('link', { name: 'Who changed this?' }).click();
  await expect(page.getByRole('row').filter({ hasText: 'Disabled subscriber c1043' })).toContainText('admin');
  await expectAccessible(page, 'the audit log of one record');
});

test('an admin disables two subscribers at once, and undoes it', async ({ browser }) => {
  const page = await openSignedIn(browser, 'main', '/subscribers?state=active');
  await page.getByRole('checkbox', { name: 'Select all on this page' }).check();
  await page.getByRole('button', { name: 'Bulk action…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Action').selectOption('Disable');
  await dialog.getByRole('button', { name: 'Preview' }).click();
  await expect(dialog.getByRole('row', { name: `${SUBSCRIBER} active inactive` })).toBeVisible();
  await expectAccessible(page, 'the preview of a bulk action', '[role=dialog]', ['light']);
  await dialog.getByRole('button', { name: 'Disable' }).click();
  await expect(dialog.getByRole('alert')).toHaveText('Disabled 2 subscribers');
  await expect(page.getByText('Nobody matches.')).toBeVisible();

  await dialog.getByRole('link', { name: 'Undo a change' }).click();
  await page.getByRole('button', { name: /^Undo Bulk action/ }).click();
  await expect(dialog.getByText('Puts back the old values of 2 subscribers.')).toBeVisible();
  await expectAccessible(page, 'the preview of an undo', '[role=dialog]', ['dark']);
  await dialog.getByRole('button', { name: 'Undo this change' }).click();
  await expect(dialog.getByRole('alert')).toHaveText('Undone: 2 changed back');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(page.getByRole('row', { name: /^Bulk action/ })).toContainText('Undone on');
  await page.goBack();
  await expect(page.getByRole('cell', { name: SUBSCRIBER, exact: true })).toBeVisible();
});

test('the search opens a quickly typed name, and Back asks before it drops the typed form there', async ({
  browser,
}) => {
  const page = await openSignedIn(browser, 'main', '/dashboard');
  await expect(page.getByRole('button', { name: 'Search' })).toBeVisible();
  await page.keyboard.press('Control+K');
  await page.keyboard.type('amina\n');
  await expect(page.getByRole('heading', { name: SUBSCRIBER })).toBeVisible();
  const address = page.url();
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  await page.getByLabel('Note').fill('kept');
  const question = page.getByRole('dialog', { name: 'Discard what you have typed?' });
  await page.evaluate('history.back()');
  await question.getByRole('button', { name: 'Keep editing' }).click();
  await expect(page).toHaveURL(address);
  await expect(page.getByLabel('Note')).toHaveValue('kept');
  await page.evaluate('history.back()');
  await question.getByRole('button', { name: 'Discard' }).click();
  await expect(page).toHaveURL(/\/dashboard$/);
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('on a phone, a token’s name stays whole, and the name of the server is centred in its chip', async ({
  browser,
}) => {
  const main = testbed().server('main');
  const api = await main.panel().signIn();
  const token = { name: 'Bookkeeping', scopes: ['metrics'], own_password: main.adminPassword };
  await api.expectOk(api.post('/api/cluster/tokens', token));
  // For a finger, the chip is higher than its text.
  const phone = await browser.newContext({ baseURL: main.url, viewport: { width: 360, height: 740 }, hasTouch: true });
  const page = await phone.newPage();
  await page.goto('/settings/tokens');
  await sendSignIn(page, 'admin', main.adminPassword);
  const boxOf = async (part: Locator) => (await part.boundingBox()) ?? { y: NaN, height: NaN };
  const LINE_PX = 24;
  expect((await boxOf(page.getByText(token.name).first())).height).toBeLessThanOrEqual(LINE_PX);
  await expect(page.getByRole('button', { name: `Remove ${token.name}` })).toBeInViewport({ ratio: 1 });
  const chip = page.getByRole('banner').locator('a[href="/settings/cluster"]');
  const [outer, inner] = [await boxOf(chip), await boxOf(chip.locator('bdi'))];
  expect(Math.abs(outer.y + outer.height / 2 - (inner.y + inner.height / 2))).toBeLessThanOrEqual(1);
});

test('on a phone, the buttons of routers, services and resellers with long names are in view', async ({ browser }) => {
  const panel = await testbed().server('main').panel().signIn();
  const name = 'x'.repeat(61);
  await panel.expectOk(panel.post('/api/nas', { name, address: '2001:db8:1234:5678::/64', secret: 'a-long-secret' }));
  await panel.expectOk(panel.post('/api/services', { name, download_kbps: 1, upload_kbps: 1 }));
  await panel.expectOk(
    panel.post('/api/resellers', { username: name, display_name: name, password: 'a-long-password' }),
  );
  const page = await openSignedIn(browser, 'main', '/');
  await page.setViewportSize({ width: 360, height: 2_000 });
  for (const path of ['/routers', '/services', '/resellers']) {
    await page.goto(new URL(path, page.url()).href);
    await expect(page.getByRole('button', { name: `Edit ${name}` })).toBeInViewport({ ratio: 1 });
  }
});

test('a black and a white logo stand out in both themes, and one file can be chosen twice', async ({ browser }) => {
  const page = await openSignedIn(browser, 'main', '/settings/branding');
  const logo = card(page, 'Logo');
  const grounds = { black: 'rgb(255, 255, 255)', white: 'rgb(17, 20, 26)' };
  for (const [ink, ground] of Object.entries(grounds)) {
    const drawn = await page.evaluate<string>(`{
      const canvas = document.createElement('canvas');
      Object.assign(canvas.getContext('2d'), { fillStyle: '${ink}' }).fillRect(50, 50, 200, 50);
      canvas.toDataURL().split(',')[1];
    }`);
    const path = test.info().outputPath(`${ink}.png`);
    await writeFile(path, drawn, 'base64');
    await logo.getByLabel('Choose an image for logo').setInputFiles(path);
    await logo.getByRole('button', { name: 'Put it away' }).click();
    await logo.getByLabel('Choose an image for logo').setInputFiles(path);
    await expect(logo.getByRole('img', { name: /^Preview/ })).toBeVisible();
    await logo.getByRole('button', { name: 'Upload Logo' }).click();
    await expect(logo.getByRole('img', { name: /^Preview/ })).toBeHidden();
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme });
      await expect(page.getByRole('banner').getByRole('img')).toHaveCSS('background-color', ground);
    }
  }
});

/** Makes a subscriber with these open invoices, and returns the id. */
async function addInvoiced(username: string, amounts: readonly number[]): Promise<number> {
  const panel = await testbed().server('main').panel().signIn();
  const { id } = await panel.expectOk(panel.post<{ id: number }>('/api/subscribers', { username, service_id: 1 }));
  for (const amount of amounts)
    await panel.expectOk(panel.post('/api/invoices', { subscriber_id: id, amount_minor: amount }));
  return id;
}

test('a long name leaves the buttons of invoices in view', async ({ browser }) => {
  await addInvoiced('w'.repeat(61), [100]);
  const page = await openSignedIn(browser, 'main', '/invoices');
  for (const width of [1280, 1024, 800, 360]) {
    await page.setViewportSize({ width, height: 1200 });
    await expect(page.getByRole('button', { name: /^Cancel INV/ }).first()).toBeInViewport({ ratio: 1 });
  }
});

test('a double click on Mark paid does not pay the invoice that moves up', async ({ browser }) => {
  await addInvoiced('twice', [100, 200, 300]);
  const page = await openSignedIn(browser, 'main', '/invoices?status=open&search=twice');
  const buttons = page.getByRole('button', { name: /^Mark paid/ });
  await expect(page.getByText('3 found')).toBeVisible();
  const paid: string[] = [];
  page.on('request', (request) => {
    if (request.method() === 'PATCH') paid.push(request.url());
  });
  await buttons.first().click();
  await expect(buttons).toHaveCount(2);
  // The second half of the double click, after a server that has answered at once.
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await page.getByLabel('Status').selectOption('paid');
  await expect(page.getByRole('button', { name: /^Reopen/ }).first()).toBeVisible();
  expect(paid).toHaveLength(1);
});

test('a half-typed day is an error in a form and in a filter, and is never taken as empty', async ({ browser }) => {
  const id = await addInvoiced('halfway', []);
  const page = await openSignedIn(browser, 'main', `/subscribers/${String(id)}`);
  await page.getByRole('button', { name: 'Edit', exact: true }).click();
  const expiry = page.getByLabel('Expires');
  await page.getByLabel('Time of day').fill('');
  await expiry.press('Backspace');
  await page.getByRole('button', { name: 'Save' }).click();
  await expect(expiry).toHaveAccessibleDescription(/This day is incomplete/);

  await page.getByRole('button', { name: 'Cancel' }).click();
  await page.goto(`/invoices?subscriber=${String(id)}`);
  await expect(page.getByLabel(/^Amount/)).toHaveValue('19.99');
  await page.getByLabel('Due').pressSequentially('01');
  await page.keyboard.press('Enter');
  await expect(page.getByLabel('Due')).toHaveAccessibleDescription(/This day is incomplete/);

  await page.goto('/audit-log');
  const from = page.getByLabel('From', { exact: true });
  await from.pressSequentially('01');
  await expect(from).toHaveAccessibleDescription(/filters nothing/);
});

test('an invoice prints with the same dates from browsers in three time zones', async ({ browser }) => {
  const [main, secondary] = [testbed().server('main'), testbed().server('secondary')];
  const panel = await main.panel().signIn();
  const { row_version: version } = await panel.expectOk(panel.get<{ row_version: number }>('/api/settings/radius'));
  await panel.expectOk(panel.patch('/api/settings/radius', { row_version: version, time_zone: 'Asia/Beirut' }));
  const page = await openSignedIn(browser, 'main', `/invoices?subscriber=${String(await addInvoiced('zoned', []))}`);
  await expect(page.getByLabel(/^Amount/)).toHaveValue('19.99');
  await expect(page.getByLabel('Due')).toHaveAccessibleDescription(/Asia\/Beirut/);
  await page.getByLabel('Due').fill('2027-02-01');
  await page.getByLabel('Time of day').fill('00:30');
  const reply = page.waitForResponse((response) => response.request().method() === 'POST');
  await page.getByRole('button', { name: 'Make invoice' }).click();
  const { id } = (await (await reply).json()) as { id: number };
  await expect(page.getByRole('dialog')).toBeHidden();
  expect(await downloadCsv(page)).toContain(',2027-02-01T00:30:00.000+02:00\r\n');
  await main.postgres.query("UPDATE invoices SET issued_at = '2027-01-01T23:30+02:00' WHERE id = $1", [id]);
  const sql = "SELECT FROM invoices WHERE issued_at = '2027-01-01T23:30+02:00'";
  await expect.poll(() => secondary.postgres.query(sql)).toHaveLength(1);

  for (const [timezoneId, server] of [
    ['Asia/Beirut', main],
    ['America/Los_Angeles', main],
    ['Pacific/Auckland', secondary],
  ] as const) {
    await using context = await browser.newContext({ baseURL: server.url, timezoneId });
    const paper = await context.newPage();
    await paper.goto(`/invoices/${String(id)}`);
    await sendSignIn(paper, 'admin', main.adminPassword);
    await paper.emulateMedia({ media: 'print' });
    await expect(paper.getByRole('article')).toContainText(/Issued\s*1 Jan 2027\s*Due\s*1 Feb 2027/);
    const note = paper.getByText('Times are in the time zone Asia/Beirut.');
    await expect(note).toBeVisible({ visible: timezoneId !== 'Asia/Beirut' });
  }
});
