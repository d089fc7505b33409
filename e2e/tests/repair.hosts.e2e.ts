/** Both servers took writes while their link was cut. An admin repairs that (docs/failover.md#recovery). */
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { joinPair } from '@proxpanel/testbed/pair';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { expect, test, type Locator, type Page } from 'playwright/test';
import { expectAccessible } from './steps/accessible.ts';
import { runInShell } from './steps/cluster-page.ts';
import { card, findSubscriber, openClusterTab, openPanel, sendSignIn } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

const SCREEN = { width: 1_280, height: 800 };
const MAX_CLICKS = 7;
const RENEWAL = { expires_at: '2040-01-31T12:00:00Z' };

test.use({ viewport: SCREEN });

const bill = (panel: PanelClient, id: number): Promise<unknown> =>
  panel.expectOk(panel.post('/api/invoices', { subscriber_id: id, amount_minor: 2_500 }));
const change = (panel: PanelClient, id: number, values: object): Promise<unknown> =>
  panel.expectOk(panel.patch(`/api/subscribers/${String(id)}`, { row_version: 0, ...values }));

async function sell(panel: PanelClient, names: readonly string[]): Promise<void> {
  for (const username of names) {
    const sale = { username, password: 'a-password', service_id: 1 };
    await bill(panel, (await panel.expectOk(panel.post<{ id: number }>('/api/subscribers', sale))).id);
  }
}

async function importFile(panel: PanelClient, count: number): Promise<void> {
  const lines = Array.from({ length: count }, (_, index) => `c${String(index + 1)},secret-${String(index)},Home 20`);
  const reply = await fetch(`${panel.url}/api/subscribers/import`, {
    method: 'POST',
    headers: { authorization: `Bearer ${panel.token ?? ''}`, 'content-type': 'text/csv' },
    body: ['username,password,service', ...lines].join('\n'),
  });
  expect(reply.ok, await reply.text()).toBe(true);
}

async function changePassword(server: TestServer, username: string, password: string): Promise<void> {
  const panel = await server.panel().signIn(username, 'the-first-password');
  const body = { current_password: 'the-first-password', new_password: password };
  await panel.expectOk(panel.post('/api/auth/password', body));
}

const signInStatus = async (server: TestServer, username: string, password: string): Promise<number> =>
  (await server.panel().post('/api/auth/login', { username, password })).status;

/** Cuts the link until Tripoli has taken over, lets `work` write on both servers, and heals it. */
async function splitBrain(
  testbed: Testbed,
  work: (old: PanelClient, main: PanelClient) => Promise<void>,
  staff: readonly string[] = [],
): Promise<void> {
  const [beirut, tripoli] = [testbed.server('beirut'), testbed.server('tripoli')];
  const names = { main: 'Beirut', secondary: 'Tripoli' };
  await beirut.postgres.query(`
    INSERT INTO services (name, download_kbps, upload_kbps, price_minor, expiry_value, expiry_unit, pool)
    SELECT unnest('{Home 20,Home 50}'::text[]), 1, 1, 0, 30, 'day', '';
    INSERT INTO users (username, role, password_hash) VALUES ('shop', 'reseller', '');
    INSERT INTO subscribers (username, service_id, expires_at)
    SELECT unnest('{nour,hadi,maya}'::text[]), 1, '2040-01-01 12:00Z'`);
  const { onePanel: old, otherPanel: main } = await joinPair(beirut, tripoli, { names });
  for (const username of staff) {
    const person = { username, role: 'admin', password: 'the-first-password', own_password: beirut.adminPassword };
    await old.expectOk(old.post('/api/people', person));
  }
  const status = () => main.expectOk(main.get<ClusterStatus>('/api/cluster/status'));
  await expect.poll(async () => (await status()).verdict.level, { timeout: 90_000 }).toBe('protected');
  // Main locks the shared login one tick after the join. A role that changes after the cut would be a gap in the list.
  const sharedLogin = "SELECT FROM pg_roles WHERE rolname = 'proxpanel_panel' AND rolcanlogin";
  await expect.poll(() => tripoli.postgres.query(sharedLogin)).toEqual([]);
  await expect.poll(() => tripoli.postgres.query('SELECT FROM users')).toHaveLength(2 + staff.length);
  await testbed.cutLink(beirut, tripoli);
  await expect.poll(async () => (await status()).verdict.code, { timeout: 90_000 }).toBe('took_over');
  await work(old, main);
  await testbed.healLink(beirut, tripoli);
}

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const headline = (page: Page): Locator => card(page, 'State of the cluster');

/** The step is the only one, fits the screen, has at most one primary button, and is accessible. */
async function expectStep(page: Page, heading: string): Promise<void> {
  const step = card(page, 'Recovery');
  await expect(step.getByRole('heading')).toHaveText([heading], { timeout: 90_000 });
  await expect(step.getByText('Checking…').or(step.locator('fieldset:disabled'))).toHaveCount(0);
  expect(await page.evaluate('document.documentElement.scrollHeight'), heading).toBeLessThanOrEqual(SCREEN.height);
  expect(await page.locator('main :is(a, button).bg-ink').count(), heading).toBeLessThanOrEqual(1);
  await expectAccessible(page, heading, 'main');
}

test.describe('with RUN_SCRIPTS', () => {
  const environment = { RUN_SCRIPTS: 'true', AUTO_FAILOVER: 'true', SKIP_INVOICE_NUMBERS: 'false' };
  const testbed = testbedOfFile({ mode: 'hosts' }, ['beirut', 'tripoli'], { environment });

  test('repairs a split brain with two conflicts in 7 clicks', async ({ browser }) => {
    const [beirut, tripoli] = [testbed().server('beirut'), testbed().server('tripoli')];
    await splitBrain(testbed(), async (old, main) => {
      await sell(old, ['rania', 'omar']);
      for (const id of [1, 2, 3]) await change(old, id, RENEWAL);
      await bill(old, 3);
      await beirut.postgres.query(`
        INSERT INTO reseller_transactions (reseller_id, amount_minor, note, actor)
        SELECT id, 5000, '', 'admin' FROM users WHERE username = 'shop'`);
      await sell(main, ['karim', 'samir', 'lina', 'ziad']);
      await change(main, 1, RENEWAL);
      await change(main, 2, { service_id: 2 });
    });
    const [page, other] = [await openClusterTab(browser, tripoli), await openClusterTab(browser, beirut)];
    let clicks = 0;
    // Each is a double click, whose second half must not reach the next button.
    const press = async (target: Locator): Promise<void> => {
      clicks += 1;
      await target.dblclick({ delay: 80, timeout: 60_000 });
    };

    await press(headline(page).getByRole('link', { name: 'Repair' }));
    await other.getByRole('link', { name: 'Recovery', exact: true }).click();
    for (const each of [page, other]) {
      await expect(headline(each)).toContainText(
        '2 new subscribers, 3 renewals, 3 invoices and 1 payment exist only on',
      );
      await expect(
        each.getByText('Only on Tripoli: 4 new subscribers, 1 renewal, 4 invoices and 1 change.'),
      ).toBeVisible();
      await expect(each.getByText('3 renewals')).toHaveCount(1);
      await expectStep(each, 'Which server stays main?');
    }
    await press(button(page, 'Keep Tripoli'));

    await expectStep(page, 'Add the missing rows to Tripoli');
    await expect(page.getByText('After this, you cannot go back to Beirut.')).toBeVisible();
    await press(button(page, 'Add all'));

    await expectStep(page, 'Subscriber: nour');
    await expect(page.getByText('INV-000001 is now INV-000005.')).toBeVisible();
    await expect(headline(page)).toContainText('2 renewals exist only on Beirut.');
    await expect(button(page, 'Keep 31 Jan 2040')).toBeVisible();
    await press(button(page, 'Renew once more'));

    for (const each of [page, other]) await expectStep(each, 'Subscriber: hadi');
    await expect(page.getByRole('row', { name: 'Service' }).getByRole('cell')).toHaveText([
      '“Home 20”',
      '“Home 20”',
      '“Home 50”',
    ]);
    await expect(page.getByText('the other server’s change is dropped')).toBeVisible();
    await press(button(page, 'Keep Beirut’s'));

    await expectStep(page, 'Rejoin Beirut');
    await expect(page.getByText('Dropped for hadi: Service “Home 50”.')).toBeVisible();
    await press(button(page, 'Rejoin'));

    await expectStep(page, 'Resume automatic failover');
    await press(button(page, 'Resume'));
    for (const each of [page, other]) await expect(headline(each)).toContainText('Protected');
    expect(clicks).toBeLessThanOrEqual(MAX_CLICKS);
    expect(
      await tripoli.postgres.query('SELECT service_id, expires_at FROM subscribers WHERE id < 3 ORDER BY id'),
    ).toEqual([
      { service_id: 1, expires_at: new Date('2040-03-01T12:00:00Z') },
      { service_id: 1, expires_at: new Date(RENEWAL.expires_at) },
    ]);

    await expectStep(page, 'Update DNS');
    await button(page, 'Skip…').click();
    await page.getByLabel('Reason').fill('We use the address.');
    await button(page, 'Skip').click();
    await expectStep(page, 'Notify your team');
    await expect(card(page, 'Recovery').getByRole('blockquote')).toContainText('Tripoli took over from Beirut');
    await expect(page.getByRole('heading', { name: 'Notify your team' })).toBeFocused();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expectStep(page, 'Nothing is left to do.');
    await expect(page.getByRole('list', { name: 'Steps' }).getByRole('listitem')).toHaveText([
      'Tripoli is main (done)',
      'Add the missing rows (done)',
      'Decide the rest (done)',
      'Rejoin Beirut (done)',
      'Resume automatic failover (done)',
      'Update DNS (skipped)',
      'Notify your team (done)',
    ]);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/\/cluster$/);
    await expect(page.getByRole('link', { name: 'Recovery' })).toHaveCount(0);
    await findSubscriber(other, 'rania');
  });
});

test.describe('without RUN_SCRIPTS', () => {
  const testbed = testbedOfFile({ mode: 'hosts' }, ['beirut', 'tripoli'], { environment: { AUTO_FAILOVER: 'true' } });

  test('rejoins first, and decides the open rows on the old main afterwards', async ({ browser }) => {
    const [beirut, tripoli] = [testbed().server('beirut'), testbed().server('tripoli')];
    await splitBrain(testbed(), async (old, main) => {
      for (const each of [old, main]) await sell(each, ['karim']);
      // The only row that Add all could take.
      await beirut.panel().signIn();
      await beirut.postgres.query(`DELETE FROM subscribers WHERE username = 'maya'`);
      await change(old, 1, { ...RENEWAL, note: 'Paid in cash' });
      await change(main, 1, { ...RENEWAL, note: 'Moved house', service_id: 2 });
    });
    const [main, page] = [await openClusterTab(browser, tripoli), await openClusterTab(browser, beirut)];
    for (const each of [main, page])
      await headline(each).getByRole('link', { name: 'Repair' }).click({ timeout: 60_000 });

    await button(main, 'Rejoin Beirut (not yet)').click();
    await main.getByRole('checkbox', { name: 'Rejoin although Tripoli lacks rows' }).check();
    await button(main, 'Rejoin').click();
    await expectStep(main, 'Run this on Beirut:');
    await expectStep(page, 'Rejoining the main server');
    const end = await runInShell(beirut, await card(main, 'Recovery').getByRole('code').innerText());
    expect(end.exitCode, end.stderr).toBe(0);

    await expect(headline(page)).toContainText('failover: 1 new subscriber, 1 renewal, 1 invoice and 1 change.');
    await expectStep(page, 'Subscriber: maya');
    await button(page, 'Delete on main').click();
    await expectStep(page, '1 subscriber is on both servers');
    await button(page, 'Decide one by one').click();
    await expectStep(page, 'Subscriber: karim');
    await button(page, 'Later').click();
    await expectStep(page, 'Subscriber: nour');
    await button(page, 'Renew once more').click();
    await expect(page.getByRole('cell', { name: 'Moved house' })).toBeVisible();
    await button(page, 'Keep Beirut’s').click();
    await expectStep(page, 'Subscriber: karim');
    await expect(page.getByRole('row', { name: 'Password' }).getByRole('cell')).toHaveText(['the same', 'the same']);
    await button(page, 'The same customer').click();
    await expectStep(page, '1 invoice may be a duplicate');
    await button(page, 'Decide one by one').click();
    await expectStep(page, 'Invoice: karim');
    await button(page, 'Give it up').click();
    for (const each of [page, main]) await expectStep(each, 'Resume automatic failover');
    expect(
      await tripoli.postgres.query('SELECT service_id, expires_at, note FROM subscribers WHERE id IN (1, 3)'),
    ).toEqual([{ service_id: 2, expires_at: new Date('2040-03-01T12:00:00Z'), note: 'Paid in cash' }]);
  });
});

test.describe('after a week on two mains', () => {
  const environment = { RUN_SCRIPTS: 'true', AUTO_FAILOVER: 'true', SKIP_INVOICE_NUMBERS: 'false' };
  const testbed = testbedOfFile({ mode: 'hosts' }, ['beirut', 'tripoli'], { environment });

  test('takes 7 clicks, plus one per conflict and per kind of duplicate', async ({ browser }) => {
    const [beirut, tripoli] = [testbed().server('beirut'), testbed().server('tripoli')];
    const conflicts = ['tarek’s password', 'the reseller north', 'the name c1043'];
    const duplicates = ['subscribers', 'invoices'];
    const week = async (server: TestServer, panel: PanelClient): Promise<void> => {
      const password = `password-of-${server.name}`;
      await importFile(panel, 120);
      await panel.expectOk(panel.post('/api/subscribers', { username: 'c1043', password, service_id: 1 }));
      const billed = "SELECT id FROM subscribers WHERE username ~ '^(nour|hadi|c1?[0-9]|c1043)$' ORDER BY id";
      for (const { id } of await server.postgres.query<{ id: number }>(billed)) await bill(panel, id);
      await panel.expectOk(panel.post('/api/resellers', { username: 'north', display_name: 'North', password }));
      await changePassword(server, 'tarek', password);
    };
    await splitBrain(
      testbed(),
      async (old, main) => {
        // So the two imports give different ids.
        await sell(main, ['karim', 'samir']);
        await week(beirut, old);
        await week(tripoli, main);
        await sell(old, ['rania']);
        await changePassword(beirut, 'sara', 'password-of-beirut');
        const [renewed] = await beirut.postgres.query<{ id: number }>(
          "SELECT id FROM subscribers WHERE username = 'c7'",
        );
        await change(old, renewed?.id ?? 0, RENEWAL);
      },
      ['sara', 'tarek'],
    );
    const page = await openClusterTab(browser, tripoli);
    let clicks = 0;
    const press = async (heading: string, name: string): Promise<void> => {
      await expectStep(page, heading);
      clicks += 1;
      await button(page, name).click();
    };

    clicks += 1;
    await headline(page).getByRole('link', { name: 'Repair' }).click({ timeout: 60_000 });
    await press('Which server stays main?', 'Keep Tripoli');
    await press('Reseller: north', 'The same, with Tripoli’s sign-in');
    await press('Panel account: tarek', 'Keep Beirut’s');
    await expect(page.getByText('3 of 3')).toBeVisible();
    await press('Panel account: sara', 'Add to main');
    await expect(page.getByText('122 of these rows seem to be on Tripoli already.')).toBeVisible();
    await press('Add the missing rows to Tripoli', 'Add all');
    await press('120 subscribers are on both servers', 'They are the same');
    await expect(page.getByText('c1043 was sold on both servers.')).toBeVisible();
    await press('Subscriber: c1043', 'Add with another name');
    await expect(page.getByText('Sum on each server: €525.00')).toBeVisible();
    await press('21 invoices may be duplicates', 'Entered twice');
    await expect(page.getByText('c1043 of Beirut is now c1043-2. The customer must enter')).toBeVisible();
    await press('Rejoin Beirut', 'Rejoin');
    await press('Resume automatic failover', 'Resume');
    await expect(headline(page)).toContainText('Protected');
    expect(clicks).toBeLessThanOrEqual(MAX_CLICKS + conflicts.length + duplicates.length);

    const ledger = `SELECT username, expires_at = '${RENEWAL.expires_at}' AS is_renewed,
        (SELECT count(*)::int FROM invoices WHERE subscriber_id = subscribers.id) AS invoices
      FROM subscribers WHERE username IN ('c7', 'c1043', 'c1043-2') ORDER BY username`;
    expect(await tripoli.postgres.query(ledger)).toMatchObject([
      { username: 'c1043', invoices: 1 },
      { username: 'c1043-2', invoices: 1 },
      { username: 'c7', invoices: 1, is_renewed: true },
    ]);
    expect(await tripoli.postgres.query('SELECT FROM subscribers')).toHaveLength(3 + 3 + 120 + 2);
    for (const [username, right, wrong] of [
      ['sara', 'password-of-beirut', 'the-first-password'],
      ['tarek', 'password-of-beirut', 'password-of-tripoli'],
      ['north', 'password-of-tripoli', 'password-of-beirut'],
    ] as const) {
      const statuses = [await signInStatus(tripoli, username, right), await signInStatus(tripoli, username, wrong)];
      expect(statuses, username).toEqual([200, 401]);
    }
  });
});

test.describe('with interruptions', () => {
  const testbed = testbedOfFile({ mode: 'hosts' }, ['beirut', 'tripoli'], { environment: { AUTO_FAILOVER: 'true' } });

  test('goes on after the admin’s own sign-out, and after a reload during Add all', async ({ browser }) => {
    const [beirut, tripoli] = [testbed().server('beirut'), testbed().server('tripoli')];
    await splitBrain(
      testbed(),
      async (old) => {
        await changePassword(beirut, 'sara', 'password-of-beirut');
        await importFile(old, 1_000);
        await sell(old, ['rania']);
      },
      ['sara'],
    );
    const page = await openPanel(browser, tripoli, '/settings/cluster');
    await sendSignIn(page, 'sara', 'the-first-password');
    await headline(page).getByRole('link', { name: 'Repair' }).click({ timeout: 60_000 });
    await expect(page.getByText('Only on Tripoli: nothing.')).toBeVisible({ timeout: 60_000 });
    await button(page, 'Keep Tripoli').click();
    await expectStep(page, 'Panel account: sara');
    await expect(
      page.getByText('This is your own account. You will be signed out, and must sign in with'),
    ).toBeVisible();
    // Notes each error message and dialog, however briefly it is shown.
    await page.evaluate(`window.alarms = [];
      new MutationObserver(() => alarms.push(...[...document.querySelectorAll('.bg-bad-soft[role=alert], [role=dialog]')]
        .map((each) => each.textContent).filter(Boolean))).observe(document.body, { subtree: true, childList: true })`);
    await button(page, 'Add to main').click();
    await expect(page).toHaveURL(/\/sign-in\?from=/);
    await sendSignIn(page, 'sara', 'password-of-beirut');
    await expectStep(page, 'Add the missing rows to Tripoli');
    expect(await page.evaluate('alarms')).toEqual([]);

    await expect(page.getByText('Some of these rows may be on Tripoli already')).toHaveCount(0);
    // The invoice comes last, so this lock holds "Add all" after the subscribers. Ending its statement ends the call.
    const unlock = await tripoli.postgres.holdLocks('LOCK invoices');
    await button(page, 'Add all').click();
    await expect(page.getByRole('progressbar')).toHaveAttribute('aria-valuetext', '1,001 of 1,002');
    await page.reload();
    await expect(page.getByText('On Tripoli so far: 1,001. Left: 1.')).toBeVisible();
    await tripoli.postgres.query("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event_type = 'Lock'");
    await unlock();
    await button(page, 'Add all').click();
    await expectStep(page, 'Rejoin Beirut');
    expect(await tripoli.postgres.query('SELECT FROM subscribers')).toHaveLength(3 + 1_001);
    expect(await tripoli.postgres.query('SELECT FROM invoices')).toHaveLength(1);
  });
});
