/** A mistake on 5 000 subscribers between the day's sales, a failover, and the undo. A ledger and RADIUS judge every subscriber. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makePair } from '@proxpanel/testbed/pair';
import { startRadius, type RadiusServer } from '@proxpanel/testbed/radius-server';
import type { TestServer } from '@proxpanel/testbed/server';
import { expect, test, type Page } from 'playwright/test';
import { expectAccessible } from './steps/accessible.ts';
import { findSubscriber, goToSubscribers, openClusterTab } from './steps/panel-page.ts';

const SUBSCRIBERS = 5_000;
const SECRET = 'a-secret-of-the-router';
/** Longer than the failover's two minutes. */
const STEP_MS = 240_000;

interface Account {
  password: string;
  expiresAt: Date;
  readonly isActive: boolean;
}
type Ledger = Map<string, Account>;

const nameOf = (number: number): string => `user-${String(number).padStart(4, '0')}`;
const namesFrom = (first: number, length: number): string[] =>
  Array.from({ length }, (_, index) => nameOf(first + index));

/** Some have expired or are disabled for a good reason, and must stay so. */
function makeLedger(): Ledger {
  return new Map(
    namesFrom(0, SUBSCRIBERS).map((name, index) => [
      name,
      {
        password: `of-${name}`,
        expiresAt: new Date(Date.UTC(index % 100 === 98 ? 2021 : 2040, 0, 1 + (index % 28), 12)),
        isActive: index % 100 !== 99,
      },
    ]),
  );
}

const fileOf = (ledger: Ledger): string =>
  [
    'username,password,service_name,expires_at,is_active',
    ...[...ledger].map(([name, each]) =>
      [name, each.password, 'Home', each.expiresAt.toISOString(), each.isActive].join(),
    ),
  ].join('\n');

async function importFile(page: Page, text: string, shortens: boolean): Promise<void> {
  await goToSubscribers(page);
  await page.getByRole('link', { name: 'Import', exact: true }).click();
  await page.getByLabel('CSV file').setInputFiles({ name: 'all.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });
  if (shortens) {
    await page.getByLabel('Update existing subscribers').check();
    await page.getByRole('radio', { name: 'Shorten them' }).check();
  }
  const button = page.getByRole('button', { name: 'Import', exact: true });
  await expect(button).toBeEnabled();
  await button.click();
  await expect(page.getByText('The import is complete.')).toBeVisible({ timeout: STEP_MS });
}

async function renew(page: Page, ledger: Ledger, names: readonly string[]): Promise<void> {
  for (const name of names) {
    await findSubscriber(page, name);
    await page.getByRole('link', { name, exact: true }).click();
    await page.getByRole('button', { name: 'Renew', exact: true }).click();
    const dialog = page.getByRole('dialog');
    await expect(dialog.getByText('New expiry')).toBeVisible();
    await dialog.getByRole('button', { name: 'Renew', exact: true }).click();
    await expect(page.getByText(`Renewed ${name}.`).last()).toBeVisible();
    await expect(dialog).toBeHidden();
    const { expiresAt } = ledger.get(name) as Account;
    expiresAt.setUTCMonth(expiresAt.getUTCMonth() + 1);
  }
}

async function changePasswords(page: Page, ledger: Ledger, names: readonly string[]): Promise<void> {
  for (const name of names) {
    await findSubscriber(page, name);
    await page.getByRole('button', { name: `Edit ${name}` }).click();
    await page.getByRole('dialog').getByLabel('Password').fill(`new-${name}`);
    await page.getByRole('button', { name: 'Save' }).click();
    await expect(page.getByText(`Saved ${name}.`)).toBeVisible();
    (ledger.get(name) as Account).password = `new-${name}`;
  }
}

/** Returns how many of these sign-ins were accepted, and how many refused. */
async function signIn(radius: RadiusServer, logins: readonly (readonly [string, string])[]): Promise<number[]> {
  const secretPath = join(radius.server.directory, 'secret');
  writeFileSync(secretPath, SECRET);
  const input = logins.map(([name, password]) => `User-Name = "${name}", User-Password = "${password}"\n`).join('\n');
  const where = `${radius.server.address}:${String(radius.port)}`;
  const command = ['radclient', '-s', '-p', '20', '-t', '10', '-S', secretPath, where, 'auth'];
  const { stdout } = await radius.server.run(command, { input, timeoutMs: STEP_MS });
  return [/Accepted\s*:\s*(\d+)/, /Rejected\s*:\s*(\d+)/].map((pattern) => Number(pattern.exec(stdout)?.[1]));
}

async function expectLedger(radius: RadiusServer, ledger: Ledger): Promise<void> {
  const stored = await radius.server.postgres.query(
    'SELECT username, expires_at, is_active FROM subscribers ORDER BY username',
  );
  expect(stored).toEqual(
    [...ledger].map(([username, each]) => ({ username, expires_at: each.expiresAt, is_active: each.isActive })),
  );
  const { paying = [], barred = [] } = Object.groupBy(ledger, ([, { isActive, expiresAt }]) =>
    isActive && expiresAt > new Date() ? 'paying' : 'barred',
  );
  const loginsOf = (accounts: typeof paying) => accounts.map(([name, { password }]) => [name, password] as const);
  expect(await signIn(radius, loginsOf(paying))).toEqual([paying.length, 0]);
  const refused = [
    ...loginsOf(barred),
    ...namesFrom(0, 30).map((name) => [name, 'of-last-year'] as const),
    ['gone', 'of-last-year'] as const,
  ];
  expect(await signIn(radius, refused)).toEqual([0, refused.length]);
}

const MISTAKES: Record<string, { readonly result: RegExp; make(page: Page, main: TestServer): Promise<unknown> }> = {
  'an old file': {
    result: /5,000 changed back.* 1 removed/,
    make(page) {
      const old = { password: 'of-last-year', expiresAt: new Date('2020-06-01T12:00Z'), isActive: true };
      return importFile(page, fileOf(new Map([...namesFrom(0, SUBSCRIBERS), 'gone'].map((name) => [name, old]))), true);
    },
  },
  'an UPDATE in psql': {
    result: /4,950/,
    async make(_, main) {
      const psql = [
        `${main.postgres.binDirectory}/psql`,
        '-X',
        main.postgres.url(),
        '-c',
        'UPDATE subscribers SET is_active = false',
      ];
      expect((await main.run(psql)).stdout).toBe('UPDATE 5000');
    },
  },
};

for (const [name, mistake] of Object.entries(MISTAKES)) {
  test(`${name} is undone after a failover, and the sales around it stay`, async ({ browser }, testInfo) => {
    test.setTimeout(15 * 60_000);
    await using pair = await makePair({ timers: 'product', names: { main: 'Beirut', secondary: 'Tripoli' } });
    const { one: main, other: secondary, onePanel: admin } = pair;
    await admin.expectOk(admin.post('/api/nas', { name: 'router', address: '127.0.0.1', secret: SECRET }));
    const service = { name: 'Home', download_kbps: 2_000, upload_kbps: 500, expiry_value: 1, expiry_unit: 'month' };
    await admin.expectOk(admin.post('/api/services', service));
    const ledger = makeLedger();
    const onMain = await openClusterTab(browser, main);
    await importFile(onMain, fileOf(ledger), false);
    const radius = await startRadius(secondary);

    await renew(onMain, ledger, namesFrom(0, 10));
    await mistake.make(onMain, main);
    await renew(onMain, ledger, namesFrom(5, 10));
    await changePasswords(onMain, ledger, namesFrom(14, 3));
    expect(await signIn(radius, [[nameOf(20), `of-${nameOf(20)}`]])).toEqual([0, 1]);

    const page = await openClusterTab(browser, secondary);
    await main.kill();
    await expect(page.getByRole('article', { name: 'Tripoli' })).toContainText('Takes writes', { timeout: STEP_MS });
    await goToSubscribers(page);
    await page.getByRole('link', { name: 'Undo a change' }).click();
    await page
      .getByRole('button', { name: /^Undo / })
      .first()
      .click();
    const dialog = page.getByRole('dialog');
    await expect(dialog.getByText(/^Puts back the old values of/)).toBeVisible();
    await expectAccessible(page, 'the preview of an undo');
    await page.screenshot({ path: testInfo.outputPath('preview.png') });
    await dialog.getByRole('button', { name: 'Undo this change' }).click();
    await expect(dialog.getByText(/^Undone: /)).toContainText(mistake.result, { timeout: STEP_MS });
    await expectLedger(radius, ledger);
  });
}
