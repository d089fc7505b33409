/**
 * Tests who can sign in. Also tests that a reseller sees nothing of the cluster (docs/glossary.md#people,
 * docs/api.md#people).
 */
import { dirname, join } from 'node:path';
import process from 'node:process';
import { builtBffPath } from '@proxpanel/testbed/bff-process';
import { plainEnvironment } from '@proxpanel/testbed/command';
import { expect, test } from 'playwright/test';
import { expectAccessible } from './steps/accessible.ts';
import { addSubscriber, openClusterTab, openPanel, sendSignIn } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

const testbed = testbedOfFile({ mode: 'ports' }, ['server']);
const RESELLER = { username: 'reseller1', password: 'a-reseller-of-the-north' };

test('a reseller, added on the command line, has no Cluster tab and gets the 403 page at its address', async ({
  browser,
}) => {
  const server = testbed().server('server');
  const added = await server.run(
    [process.execPath, join(dirname(builtBffPath), 'cli.js'), 'user', 'add', RESELLER.username, '--role', 'reseller'],
    { environment: { ...plainEnvironment, ...server.bff.environment }, input: `${RESELLER.password}\n` },
  );
  expect(added, added.stderr).toMatchObject({ exitCode: 0, stdout: 'Added reseller reseller1.' });

  const page = await openPanel(browser, server, '/settings/cluster');
  await sendSignIn(page, RESELLER.username, RESELLER.password);
  await expect(page.getByRole('heading', { name: '403 – not allowed' })).toBeVisible();
  await expect(page.getByRole('link', { name: 'Appearance' })).toBeVisible();
  await expect(page.getByRole('link', { name: 'Cluster' })).toBeHidden();
  const direct = await page.request.get('/api/cluster/status');
  expect({ status: direct.status(), body: await direct.json() }).toMatchObject({
    status: 403,
    body: { code: 'ADMIN_ONLY' },
  });
  // The reseller can still do their own work.
  await server.postgres
    .query(`INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_value, expiry_unit, pool)
    VALUES ('Home 20', 20000, 5000, 0, 1, 'month', '')`);
  await addSubscriber(page, 'dina', 'Home 20');
});

test('staff sell and invoice, and are offered nothing that the server refuses', async ({ browser }) => {
  const server = testbed().server('server');
  const api = await server.panel().signIn();
  const clerk = { username: 'clerk', password: 'works-at-the-counter', role: 'staff' };
  await api.expectOk(api.post('/api/people', { ...clerk, own_password: server.adminPassword }));
  const service = { name: 'Counter 8', download_kbps: 8_000, upload_kbps: 2_000, price_minor: 2_500 };
  await api.expectOk(api.post('/api/services', { ...service, expiry_value: 1, expiry_unit: 'month' }));
  const page = await openPanel(browser, server, '/dashboard');
  const refused: string[] = [];
  page.on('response', (response) => {
    if (response.status() === 403) refused.push(response.url());
  });
  await sendSignIn(page, clerk.username, clerk.password);
  const menu = page.getByRole('navigation', { name: 'Panel' }).getByRole('link');
  await expect(menu).toHaveText(['Dashboard', 'Subscribers', 'Services', 'Invoices', 'Audit log', 'Settings']);
  await addSubscriber(page, 'walid', service.name);
  await expect(page.getByRole('main').getByRole('link', { name: /Import|Export|Undo/ })).toHaveCount(0);
  await expect(page.getByRole('checkbox')).toHaveCount(0);
  await page.getByRole('link', { name: 'walid' }).click();
  await page.getByRole('link', { name: 'Make an invoice' }).click();
  await expect(page.getByLabel(/^Amount/)).toHaveValue('25.00');
  await page.getByRole('button', { name: 'Make invoice' }).click();
  await page.getByRole('button', { name: /^Mark paid/ }).click();
  await expect(page.getByRole('button', { name: /^Reopen/ })).toBeVisible();
  await expect(page.getByRole('link', { name: /Export/ })).toHaveCount(0);
  for (const [name, text] of [
    ['Services', service.name],
    ['Audit log', 'walid'],
  ] as const) {
    await menu.getByText(name).click();
    await expect(page.getByRole('heading', { name, exact: true })).toBeVisible();
    await expect(page.getByRole('table')).toContainText(text);
    await expect(page.getByRole('button', { name: /^(Add|Edit|Remove)/ })).toHaveCount(0);
    await expectAccessible(page, `${name} of staff`);
  }
  for (const path of ['/routers', '/resellers', '/subscribers/import', '/settings/people', '/settings/cluster']) {
    await page.goto(path);
    await expect(page.getByRole('heading', { name: '403 – not allowed' })).toBeVisible();
  }
  expect(refused).toEqual([]);
});

test('signing out ends the session, also for a page that kept its cookie', async ({ browser }) => {
  const server = testbed().server('server');
  const page = await openClusterTab(browser, server);
  const cookies = await page.context().cookies([server.url, `${server.url}/api/auth/refresh`]);
  const kept = cookies.find(({ name }) => name.startsWith('proxpanel_session'));
  const refresh = cookies.find(({ name }) => name.startsWith('proxpanel_refresh'));
  await page.getByRole('button', { name: 'Sign out' }).click();
  await expect(page.getByRole('button', { name: 'Sign in' })).toBeVisible();
  await page.goto('/settings/cluster');
  await expect(page.getByRole('button', { name: 'Sign in' })).toBeVisible();

  expect(kept).toMatchObject({ httpOnly: true, sameSite: 'Strict', path: '/' });
  expect(refresh).toMatchObject({ httpOnly: true, sameSite: 'Strict', path: '/api/auth' });
  const replayed = await page.request.get('/api/auth/me', {
    headers: { authorization: `Bearer ${kept?.value ?? ''}` },
  });
  expect(replayed.status()).toBe(401);
  const renewed = await page.request.post('/api/auth/refresh', {
    data: {},
    headers: { authorization: `Bearer ${refresh?.value ?? ''}` },
  });
  expect(renewed.status()).toBe(401);
});

test('before anybody has signed in, the browser reports no error', async ({ browser }) => {
  const page = await browser.newPage();
  const errors: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  await page.goto(testbed().server('server').url);
  await expect(page.getByRole('button', { name: 'Sign in' })).toBeVisible();
  expect(errors).toEqual([]);
});

test('a wrong password is said in one sentence, and the right one then leads to the address that was asked for', async ({
  browser,
}) => {
  const server = testbed().server('server');
  const page = await openPanel(browser, server, '/settings/cluster');
  await sendSignIn(page, 'admin', 'not the password');
  await expect(page.getByRole('alert')).toHaveText(/user name or (the )?password/i);
  await sendSignIn(page, 'admin', server.adminPassword);
  await expect(page.getByRole('button', { name: 'Configure as Main Server' })).toBeVisible();
  await expect(page).toHaveURL(/\/settings\/cluster$/);
});

test('an unknown address says so and leads back', async ({ browser }) => {
  const server = testbed().server('server');
  const page = await openClusterTab(browser, server);
  await page.goto('/no/such/page');
  await expect(page.getByRole('heading', { name: '404 – not found' })).toBeVisible();
  await page.getByRole('link', { name: 'Go to Subscribers' }).click();
  await expect(page.getByRole('heading', { name: 'Subscribers', exact: true })).toBeVisible();
});
