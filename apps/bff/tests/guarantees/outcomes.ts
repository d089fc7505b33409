/** The words of the tables in docs/guarantees.md as expectations: writes continue, stop or resume, and what is lost. */
import { expect, test } from 'vitest';
import type { Acknowledgement } from '@proxpanel/testbed/ha/evaluate';
import { ACKNOWLEDGED, type Attempt } from '@proxpanel/testbed/ha/generate-writes';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { waitUntilSettled } from '@proxpanel/testbed/pair';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { openSite, type Site, type SiteOptions } from './site.ts';

const LIMIT_MS = 900_000;

/** Tests a row with `async` and with `sync`, each on a new pair. */
export function testRow(title: string, options: SiteOptions, strike: (site: Site) => Promise<void>): void {
  test.for(['async', 'sync'])(`${title} (%s)`, { timeout: LIMIT_MS }, async (durability) => {
    await using site = await openSite(durability === 'sync', options);
    try {
      await strike(site);
      await site.work.stopRadius();
    } catch (error) {
      for (const { name, bff } of site.both)
        process.stderr.write(`--- the BFF of ${name} said last:\n${bff.readLog().slice(-5_000)}\n`);
      throw error;
    } finally {
      process.stdout.write(`${title} (${durability}): ${describeSales(site.work.selling.acks)}\n`);
    }
  });
}

/** Says who sold, and each pause. */
function describeSales(sales: readonly Acknowledgement[]): string {
  const words = sales.flatMap(({ server, heardMs }, index) => {
    const before = sales[index - 1];
    if (before === undefined) return [server];
    const seconds = Math.round((heardMs - before.heardMs) / 1_000);
    if (seconds > 3) return [`${String(seconds)} s`, server];
    return server === before.server ? [] : [server];
  });
  return words.join(' > ');
}

/** Longer than a lease, and than the silence that ends in a failover. */
const watchMs = ({ failoverAfterMs }: Site): number => failoverAfterMs + 8_000;

/** Returns the attempts to sell since `sinceMs`, once staff have tried for `durationMs` from now. */
async function watchSales({ work }: Site, sinceMs: number, durationMs: number): Promise<Attempt[]> {
  const untilMs = monotonicMs() + durationMs;
  await waitFor(() => work.selling.attempts.some(({ sentMs }) => sentMs > untilMs), {
    describe: 'the staff to try',
    deadlineMs: durationMs + 60_000,
  });
  return work.selling.attempts.filter(({ sentMs }) => sentMs > sinceMs);
}

const sellersOf = (attempts: readonly Attempt[]): string[] => [
  ...new Set(attempts.filter(({ outcome }) => outcome === ACKNOWLEDGED).map(({ server }) => server)),
];

const expectRadius = ({ work }: Site, servers: readonly TestServer[]): Promise<unknown> =>
  Promise.all(servers.map((server) => work.waitForSignIn(server)));

/** Expects that every sale on main succeeds, from before the fault until no failover is due any more, and none on the spare. */
export async function expectContinue(site: Site, answering: readonly TestServer[]): Promise<void> {
  const attempts = await watchSales(site, site.work.selling.acks.at(-1)?.sentMs ?? 0, watchMs(site));
  expect(new Set(attempts.filter(({ server }) => server === site.main.name).map(({ outcome }) => outcome))).toEqual(
    new Set([ACKNOWLEDGED]),
  );
  expect(sellersOf(attempts)).toEqual([site.main.name]);
  await Promise.all([site.work.waitForService(site.main), expectRadius(site, answering)]);
}

/** Expects that nobody sells from now on, while RADIUS answers. To the staff, writes that wait look the same. */
export async function expectStop(site: Site, answering: readonly TestServer[], forMs = watchMs(site)): Promise<void> {
  expect(sellersOf(await watchSales(site, monotonicMs(), forMs))).toEqual([]);
  await expectRadius(site, answering);
}

/** For a main without a secondary or an arbiter: writes continue, or with `sync` wait until the admin allows `async`. */
export async function expectContinueOrWait(site: Site): Promise<void> {
  if (!site.isSync) return expectContinue(site, [site.main]);
  await expectStop(site, [site.main]);
  await site.allowAsync();
  await site.work.waitForService(site.main);
}

/** Expects that main's PostgreSQL stores the router's sessions, whether or not a panel runs, and that both servers sign in. */
export async function expectAccounting(site: Site): Promise<void> {
  const count = async (): Promise<number> => (await site.main.postgres.query('SELECT FROM radacct')).length;
  const before = await count();
  await waitFor(count, { describe: 'two more sessions', until: (rows) => rows >= before + 2, intervalMs: 500 });
  await expectRadius(site, site.both);
}

/** Expects that the server has every acknowledged sale. With `async`, it may lack those that main made alone, after `riskSinceMs`. */
export async function expectKept(site: Site, server: TestServer, riskSinceMs = Infinity): Promise<void> {
  const mayBeLost = (sale: Acknowledgement): boolean =>
    !site.isSync && sale.server !== server.name && sale.heardMs > riskSinceMs;
  const lost = (await site.work.findLostSales(server)).filter((sale) => !mayBeLost(sale));
  expect(lost.map(({ id }) => id)).toEqual([]);
}

/** Expects that the spare sells and signs in, and that main has sold nothing since the spare began. */
export async function expectTakeover(site: Site, riskSinceMs?: number): Promise<void> {
  const { work, spare } = site;
  await work.waitForService(spare);
  const firstMs = work.selling.acks.find(({ server }) => server === spare.name)?.heardMs ?? 0;
  expect(sellersOf(await watchSales(site, firstMs, 0))).not.toContain(site.main.name);
  await expectKept(site, spare, riskSinceMs);
}

/** Expects that the pair is whole again: `main` sells, both servers sign in and deliver accounting, and the sales are kept. */
export async function expectWhole(site: Site, main: TestServer, riskSinceMs?: number): Promise<void> {
  expect((await waitUntilSettled(site.pair, 180_000)).main.name).toBe(main.name);
  await site.work.waitForService(main, site.both);
  await site.work.waitForRadius();
  await expectKept(site, main, riskSinceMs);
}

/** Like `expectWhole`, where either server may be main. */
export async function expectWholeEitherWay(site: Site): Promise<void> {
  const { main } = await waitUntilSettled(site.pair, 180_000);
  await expectWhole(site, main);
}
