/** The guide's steps for a refused subscriber (docs/guide/troubleshooting.md). FreeRADIUS needs the tier that has root. */
import { makePair, type Pair } from '@proxpanel/testbed/pair';
import { startRadius } from '@proxpanel/testbed/radius-server';
import { expect, test, type Browser, type Page } from 'playwright/test';
import { expectAccessible } from './steps/accessible.ts';
import { card, findSubscriber, openPanel, sendSignIn } from './steps/panel-page.ts';

const SECRET = 'a-secret-of-the-router';
const MODEM = { username: 'amina', password: 'typed-into-the-modem', method: 'chap' } as const;

/** Adds a clerk, who signs in on main. */
async function signInAsNewClerk(browser: Browser, { one, onePanel }: Pair): Promise<Page> {
  const clerk = { username: 'clerk', password: 'the-password-of-the-clerk', role: 'staff' };
  await onePanel.expectOk(onePanel.post('/api/people', { ...clerk, own_password: one.adminPassword }));
  const page = await openPanel(browser, one);
  await sendSignIn(page, clerk.username, clerk.password);
  return page;
}

test('a new clerk finds why the secondary refuses a modem, and puts it right', async ({ browser }) => {
  const pair = await makePair({ timers: 'long' });
  await using _testbed = pair.testbed;
  const { onePanel: panel } = pair;
  await panel.expectOk(panel.post('/api/nas', { name: 'Tower', address: '127.0.0.0/8', secret: SECRET }));
  const speeds = { name: 'Home', download_kbps: 20_000, upload_kbps: 5_000 };
  const service = await panel.expectOk(panel.post<{ id: number }>('/api/services', speeds));
  const account = { username: MODEM.username, password: 'mistyped-at-the-counter', service_id: service.id };
  await panel.expectOk(panel.post('/api/subscribers', account));
  const [, secondary] = await Promise.all([startRadius(pair.one), startRadius(pair.other)]);
  const dial = async (): Promise<string> => (await secondary.radtest(MODEM, SECRET)).output;
  await expect.poll(dial).toContain('Received Access-Reject');
  const { server } = await pair.otherPanel.expectOk(
    pair.otherPanel.get<{ server: { display_name: string } }>('/api/cluster/status'),
  );

  const page = await signInAsNewClerk(browser, pair);
  await findSubscriber(page, MODEM.username);
  await page.getByRole('link', { name: MODEM.username, exact: true }).click();
  await expect(page.getByText('a sign-in would be accepted now')).toBeVisible();
  const refusal = card(page, 'Refused sign-ins').getByRole('listitem');
  await expect(refusal).toContainText('The modem sent a wrong password.');
  await expect(refusal.getByText(server.display_name, { exact: true })).toBeVisible();
  await expectAccessible(page, 'a subscriber with a refused sign-in');

  await card(page, 'Account').getByRole('button', { name: 'Edit' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Password', { exact: true }).fill(MODEM.password);
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(dialog).toBeHidden();
  await expect.poll(dial).toContain('Received Access-Accept');
  await page.context().close();
});
