/**
 * Two servers without an arbiter, at the default timers: a failover, and a split brain for each choice of the recovery page. Both
 * pages and the notifications must tell the same short, true story.
 */
import { joinPair } from '@proxpanel/testbed/pair';
import { expect, test, type Locator, type Page } from 'playwright/test';
import { expectAccessible } from './steps/accessible.ts';
import { falseClaimsOf, openInbox, type Member, type Notification } from './steps/inbox.ts';
import { card, openClusterTab } from './steps/panel-page.ts';
import { testbedOfFile } from './steps/servers.ts';

/** For work on this test. The delays of notifications stay long, so they are only printed. */
const IS_SHORT = process.env['INCIDENT_TIMERS'] === 'short';
const shortTimers = { AUTO_FAILOVER: 'true', FAILOVER_AFTER_MS: '25000' };
const testbed = testbedOfFile({ mode: 'hosts', timers: IS_SHORT ? 'short' : 'product' }, ['beirut', 'tripoli'], {
  environment: { RUN_SCRIPTS: 'true', ...(IS_SHORT && shortTimers) },
});

const MAX_NOTIFICATIONS = { failover: 4, split: 6 };
const MAX_CLICKS = 5;
/** Longer than the failover's two minutes. */
const STEP_MS = 240_000;
const RENEWED_UNTIL = '2040-01-01T00:00:00.000Z';

type Side = Member & { readonly page: Page };

/** null: the server is dead. */
type Headlines = readonly [main: RegExp | null, other: RegExp];

test('one incident, one story: on both pages and on the phone', async ({ browser }, testInfo) => {
  test.setTimeout(45 * 60_000);
  await joinPair(testbed().server('beirut'), testbed().server('tripoli'), {
    names: { main: 'Beirut', secondary: 'Tripoli' },
  });
  const open = async (name: string): Promise<Side> => {
    const server = testbed().server(name.toLowerCase());
    return { name, server, panel: await server.panel().signIn(), page: await openClusterTab(browser, server) };
  };
  const [beirut, tripoli] = [await open('Beirut'), await open('Tripoli')];
  for (const { page } of [beirut, tripoli]) await expect(headlineOf(page)).toHaveText(PROTECTED, { timeout: STEP_MS });
  await using inbox = await openInbox([beirut, tripoli]);
  await sell(beirut, ['early-1', 'early-2']);

  let steps = 0;
  let printed = 0;
  let told: RegExp[] = [];
  let first = 0;
  const forPeople = (): Notification[] => inbox.notifications.slice(first).filter(({ format }) => format === 'slack');
  const texts = (): string[] => forPeople().map(({ text }) => text);

  /** Waits for both headlines and for the new notifications, and then expects exactly the notifications so far. */
  async function expectReports(title: string, sides: readonly [Side, Side], headlines: Headlines, news: RegExp[] = []) {
    await test.step(title, async () => {
      told = [...told, ...news];
      try {
        for (const [index, { name, page }] of sides.entries()) {
          const wanted = headlines[index] ?? null;
          if (wanted !== null) await expect(headlineOf(page), name).toHaveText(wanted, { timeout: STEP_MS });
        }
        // Not only their number: a notification too many would let the test outrun the one that it waits for.
        const awaited = IS_SHORT ? [] : news.map((text) => expect.stringMatching(text));
        await expect.poll(texts, { timeout: 90_000 }).toEqual(expect.arrayContaining(awaited));
      } finally {
        await record(title, sides);
      }
      if (IS_SHORT) return;
      expect.soft(texts()).toEqual(told.map((text) => expect.stringMatching(text)));
    });
  }

  async function record(title: string, sides: readonly Side[]): Promise<void> {
    steps += 1;
    for (const { at, format, event, text } of inbox.notifications.slice(printed)) {
      print(at, `${format} ${event?.type ?? ''} ${event?.incident_id ?? ''}`, text);
    }
    printed = inbox.notifications.length;
    print(new Date(), `step ${String(steps)}`, title);
    for (const { name, page } of sides) {
      print(new Date(), name, await card(page, 'State of the cluster').innerText());
      const file = `${String(steps).padStart(2, '0')}-${title.replaceAll(/\W+/g, '-')}-${name}.png`;
      await page.screenshot({ path: testInfo.outputPath(file), fullPage: true });
    }
  }

  /** Resumes automatic failover on `page`, and checks the incident as a whole. */
  async function endIncident(sides: readonly [Side, Side], page: Page, maxNotifications: number): Promise<void> {
    await page.getByRole('button', { name: 'Resume', exact: true }).click();
    await expectReports('resumed', sides, [PROTECTED, PROTECTED], [/Protected again/]);
    const all = inbox.notifications.slice(first);
    print(new Date(), 'notifications for people', String(forPeople().length));
    if (!IS_SHORT) {
      expect.soft(forPeople().length).toBeLessThanOrEqual(maxNotifications);
      expect.soft((await Promise.all(all.map(falseClaimsOf))).flat()).toEqual([]);
      expect.soft(all.filter(({ event }) => event !== undefined && event.incident_id === undefined)).toEqual([]);
      await expect
        .configure({ soft: true })
        .poll(() => openKeys(inbox.notifications), { timeout: 60_000 })
        .toEqual([]);
    }
    // Delivery is at least once: after the next cut, a member repeats what it has not copied from the sender yet.
    await expect.poll(() => haveSameOutbox(sides), { timeout: 60_000 }).toBe(true);
    [first, told] = [inbox.notifications.length, []];
    for (const side of sides) await side.page.goto('/settings/cluster');
  }

  /** Cuts the link until both servers take writes, sells on both, and heals it. */
  async function splitBrain(main: Side, other: Side, sales: { old: string[]; new: string[]; renewed: string }) {
    const sides = [main, other] as const;
    await testbed().cutLink(main.server, other.server);
    const asks = asksAbout(main);
    await expectReports('the link is cut', sides, [MAY_TAKE_OVER, asks], [countsDown(other), NO_SPARE]);
    await expectReports('both take writes', sides, [/may have taken over/, tookOver(other)], [becameMain(other)]);
    await sell(main, sales.old);
    await renew(main, sales.renewed);
    await sell(other, sales.new);
    await testbed().healLink(main.server, other.server);
    await expectReports('the link is back', sides, [onlyOn(main), onlyOn(main)], [onlyOn(main)]);
  }

  let clicks = 0;
  const press = async (button: Locator): Promise<void> => {
    clicks += 1;
    await button.click({ timeout: 120_000 });
  };

  /** Opens the recovery page with the headline's button, on both servers. Only the click on `admin` counts. */
  async function openRecovery(admin: Side, watcher: Side, advice: string): Promise<void> {
    const repair = ({ page }: Side) => card(page, 'State of the cluster').getByRole('link', { name: 'Repair' });
    clicks = 0;
    await press(repair(admin));
    await repair(watcher).click();
    for (const { page } of [admin, watcher]) await expect(page.getByText(advice)).toBeVisible({ timeout: 120_000 });
    await record('what differs', [admin, watcher]);
    await expectAccessible(admin.page, 'Recovery', 'main', ['light']);
  }

  async function addAndRejoin(admin: Side, main: Side, old: Side): Promise<void> {
    const sides = [main, old] as const;
    await press(admin.page.getByRole('button', { name: 'Add all' }));
    for (const { page } of sides) await expect(card(page, 'Recovery')).toContainText('Add the missing rows (done)');
    await expectReports('the rows are added', sides, [MUST_REJOIN, MUST_REJOIN]);
    await press(admin.page.getByRole('button', { name: 'Rejoin', exact: true }));
    await expectReports('rejoined', sides, [PAUSED, PAUSED], [follows(old, main)]);
    print(new Date(), 'clicks', String(clicks));
    expect(clicks).toBeLessThanOrEqual(MAX_CLICKS);
  }

  await expectReports('a healthy pair', [beirut, tripoli], [PROTECTED, PROTECTED]);

  await test.step('main dies, and returns without a click', async () => {
    const sides = [beirut, tripoli] as const;
    await beirut.server.kill();
    await expectReports('main is dead', sides, [null, asksAbout(beirut)], [countsDown(tripoli)]);
    await expectReports('the secondary took over', sides, [null, tookOver(tripoli)], [becameMain(tripoli)]);
    await beirut.server.start();
    await expectReports('the old main is back', sides, [PAUSED, PAUSED], [follows(beirut, tripoli)]);
    await endIncident(sides, tripoli.page, MAX_NOTIFICATIONS.failover);
  });

  await test.step('a split brain, after which the new main stays', async () => {
    const sales = { old: ['rania'], new: ['samir', 'nour', 'hadi'], renewed: 'early-1' };
    await splitBrain(tripoli, beirut, sales);
    await openRecovery(beirut, tripoli, 'Recommended: keep Beirut.');
    await press(beirut.page.getByRole('button', { name: 'Keep Beirut' }));
    await addAndRejoin(beirut, beirut, tripoli);
    await expectOnBoth([beirut, tripoli], sales);
    await endIncident([beirut, tripoli], beirut.page, MAX_NOTIFICATIONS.split);
  });

  await test.step('a split brain, after which the admin goes back to the old main', async () => {
    const sales = { old: ['omar', 'lina', 'karim'], new: ['maya'], renewed: 'early-2' };
    const { page } = beirut;
    await splitBrain(beirut, tripoli, sales);
    await openRecovery(beirut, tripoli, 'Recommended: go back to Beirut.');
    await press(page.getByRole('button', { name: 'Go back to Beirut…' }));
    await expect(page.getByRole('dialog').getByRole('textbox')).toBeFocused();
    await page.keyboard.type('Beirut');
    await press(page.getByRole('dialog').getByRole('button', { name: 'Go back to Beirut' }));
    await expectReports('gone back', [beirut, tripoli], [onlyOn(tripoli), onlyOn(tripoli)]);
    await addAndRejoin(beirut, beirut, tripoli);
    await expectOnBoth([beirut, tripoli], sales);
    await endIncident([beirut, tripoli], page, MAX_NOTIFICATIONS.split);
  });
});

const PROTECTED = /is lost( now)?, .* takes over/;
const PAUSED = /failover is paused/;
const MAY_TAKE_OVER = /is silent, and may take over/;
const NO_SPARE = /^\w+ has no spare: .* may take over in/;
const MUST_REJOIN = /must rejoin/;
const asksAbout = ({ name }: Member): RegExp => new RegExp(`Is ${name} still serving customers\\?`);
const countsDown = ({ name }: Member): RegExp =>
  new RegExp(`^Perhaps nobody can save.* ${name} takes over in .*“Pause failover” on ${name}`);
const tookOver = ({ name }: Member): RegExp => new RegExp(`${name} took over`);
const becameMain = ({ name }: Member): RegExp => new RegExp(`"${name}" became the main server[^]*failover is paused`);
const onlyOn = ({ name }: Member): RegExp => new RegExp(`\\d new subscribers?.* only on ${name}`);
const follows = (spare: Member, main: Member): RegExp => new RegExp(`${spare.name} follows ${main.name}[^]*paused`);

function headlineOf(page: Page): Locator {
  return card(page, 'State of the cluster').getByRole('heading');
}

function print(at: Date, who: string, text: string): void {
  process.stdout.write(`${at.toISOString().slice(11, 19)} ${who.trim()}: ${text.replaceAll(/\s*\n\s*/g, ' | ')}\n`);
}

/** Returns the conditions that have begun and not ended, except those that say that they stay open because they flap. */
function openKeys(notifications: readonly Notification[]): (string | undefined)[] {
  const last = new Map(notifications.map((notification) => [notification.event?.key, notification]));
  return [...last.values()]
    .filter(({ event, text }) => event?.type === 'condition.began' && !text.includes('This comes and goes.'))
    .map(({ event }) => event?.key);
}

async function haveSameOutbox(members: readonly Member[]): Promise<boolean> {
  const path = '/api/cluster/notifications/deliveries';
  const logs = await Promise.all(
    members.map(({ panel }) => panel.expectOk(panel.get<{ deliveries: { state: string }[] }>(path))),
  );
  return logs.every(
    ({ deliveries }) =>
      deliveries.length === logs[0]?.deliveries.length && deliveries.every(({ state }) => state !== 'pending'),
  );
}

async function sell({ panel }: Member, names: readonly string[]): Promise<void> {
  for (const username of names) {
    const { id } = await panel.expectOk(
      panel.post<{ id: number }>('/api/subscribers', { username, password: 'a-password' }),
    );
    await panel.expectOk(panel.post('/api/invoices', { subscriber_id: id, amount_minor: 2_500 }));
  }
}

async function renew({ panel, server }: Member, username: string): Promise<void> {
  const [row] = await server.postgres.query<{ id: number; row_version: number }>(
    'SELECT id, row_version FROM subscribers WHERE username = $1',
    [username],
  );
  const change = { row_version: row?.row_version, expires_at: RENEWED_UNTIL };
  await panel.expectOk(panel.patch(`/api/subscribers/${String(row?.id)}`, change));
}

/** No row is missing: each new subscriber is there with one invoice, and so is the renewal. */
async function expectOnBoth(members: readonly Member[], sales: { old: string[]; new: string[]; renewed: string }) {
  const sold = [...sales.old, ...sales.new].toSorted();
  const sql = `SELECT ARRAY(SELECT username::text FROM subscribers JOIN invoices ON subscriber_id = subscribers.id
                             WHERE username = ANY ($1) ORDER BY 1) AS sold,
                      (SELECT expires_at = $3 FROM subscribers WHERE username = $2) AS renewed`;
  for (const { name, server } of members) {
    const read = () => server.postgres.query(sql, [sold, sales.renewed, RENEWED_UNTIL]);
    await expect.poll(read, { message: name }).toEqual([{ sold, renewed: true }]);
  }
}
