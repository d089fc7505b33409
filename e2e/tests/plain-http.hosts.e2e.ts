/** Browsers treat loopback like https, so only a host with its own address shows what a page over plain http may do. */
import { expect, test } from 'playwright/test';
import { configureAsMain, saveSecret } from './steps/cluster-page.ts';
import { addSubscriber, openClusterTab } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

const testbed = testbedOfFile({ mode: 'hosts', timers: 'long' }, ['main']);

test('saves a form and copies the secret over plain http, on the standard ports', async ({ browser }) => {
  const server = testbed().server('main');
  expect(server.ports).toEqual({ bff: 80, postgres: 5432, redis: 6379 });
  expect(server.url).toBe(`http://${server.address}`);
  const page = await openClusterTab(browser, server);
  expect(await page.evaluate('isSecureContext')).toBe(false);
  const secret = await saveSecret(page, await configureAsMain(page, 'DC1'));
  await addSubscriber(page, 'amina');
  const search = page.getByRole('searchbox', { name: 'Search' });
  await search.press('ControlOrMeta+V');
  await expect(search).toHaveValue(secret);
});
