/**
 * The rows of docs/guarantees.md#with-an-arbiter, at the default length of the lease. Each test injects its fault under ordinary
 * work, and does what the row tells the admin to do.
 *
 * @module-tag long
 */
import { expect } from 'vitest';
import { arbiterOf } from '@proxpanel/testbed/pair';
import { failHalfWay } from '../support/failed-join.ts';
import { expectRefusal } from '../support/panel-status.ts';
import {
  expectAccounting,
  expectContinue,
  expectKept,
  expectStop,
  expectTakeover,
  expectWhole,
  testRow,
} from './outcomes.ts';
import type { Site } from './site.ts';

const ARBITER = { arbiter: true };

/** With `sync`, writes first pause until main has given up its standby. */
async function expectMainAlone(site: Site): Promise<void> {
  if (site.isSync) await site.work.waitForSale(site.main);
  await expectContinue(site, [site.main]);
}

async function expectFenceAndTakeover(site: Site, repair: () => Promise<void>): Promise<void> {
  await expectTakeover(site);
  expect(await site.main.postgres.isInRecovery()).toBe(true);
  await site.work.waitForSignIn(site.main);
  await repair();
  await site.recover();
  await expectWhole(site, site.spare);
}

/** Expects that writes stop, once the page says so. The lease may outlast the fault by some seconds. */
async function expectStopAfterLease(site: Site): Promise<void> {
  await site.waitForPage(site.main, 'the end of the lease', ({ writes }) => !writes.allowed);
  await expectStop(site, [site.main]);
}

/** Expects that main's PostgreSQL stays writable: after a fence or a restart, it would be on a new timeline. */
async function expectPostgresStays(site: Site, during: () => Promise<void>): Promise<void> {
  const readTimeline = (): Promise<unknown> =>
    site.main.postgres.query('SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8)');
  const before = await readTimeline();
  await during();
  await expectWhole(site, site.main);
  expect(await readTimeline()).toEqual(before);
}

testRow("main's machine dies", { ...ARBITER, diskMb: 1_000 }, async (site) => {
  await site.cutPower(site.main);
  await expectTakeover(site);
  await site.boot(site.main);
  await site.recover();
  await expectWhole(site, site.spare);
});

testRow("main's panel is restarted", ARBITER, (site) =>
  expectPostgresStays(site, async () => {
    await site.main.bff.stop();
    await expectAccounting(site);
    await site.main.bff.start();
    await site.work.waitForSale(site.main);
    await expectContinue(site, site.both);
  }),
);

testRow("main's panel is stopped", ARBITER, async (site) => {
  await site.main.bff.stop();
  await expectFenceAndTakeover(site, () => site.main.start());
});

testRow("main's panel dies", ARBITER, async (site) => {
  await site.main.bff.kill();
  await expectFenceAndTakeover(site, () => site.main.start());
});

testRow("main's panel hangs", ARBITER, async (site) => {
  await site.main.bff.pause();
  await expectFenceAndTakeover(site, async () => site.main.bff.resume());
});

testRow('main is cut off from the secondary and the arbiter', ARBITER, async (site) => {
  const { testbed } = site.pair;
  const others = [site.spare, arbiterOf(site.pair)];
  for (const other of others) await testbed.cutLink(site.main, other);
  const repair = async (): Promise<void> => {
    for (const other of others) await testbed.healLink(site.main, other);
  };
  await expectFenceAndTakeover(site, repair);
});

testRow('the link to the secondary is cut, and later the secondary is off', ARBITER, async (site) => {
  const { main, spare } = site;
  await site.pair.testbed.cutLink(main, spare);
  await expectMainAlone(site);
  await site.work.waitForSignIn(spare);
  await site.pair.testbed.healLink(main, spare);
  await site.waitUntilProtected();

  await site.cutPower(spare);
  await expectMainAlone(site);
  await site.boot(spare);
  await expectWhole(site, main);
});

testRow('the secondary is off, and main restarts', ARBITER, async (site) => {
  const { main, work } = site;
  await site.cutPower(site.spare);
  await main.postgres.stop();
  await main.postgres.start();
  await work.waitForService(main);
  await site.shutDown(main);
  await site.boot(main);
  await work.waitForService(main);
  await expectKept(site, main);
});

testRow('the secondary is off for days', { ...ARBITER, diskMb: 2_200 }, async (site) => {
  await site.cutPower(site.spare);
  await Promise.all([site.letDaysPass(), expectMainAlone(site)]);
  await expectContinue(site, [site.main]);
  await site.boot(site.spare);
  await site.waitForPage(site.spare, '"Rejoin"', ({ actions }) => actions.rejoin.allowed);
  await site.press(site.spare, 'rejoin');
  await expectWhole(site, site.main);
});

testRow('the arbiter is unreachable, and is rebuilt', ARBITER, async (site) => {
  const arbiter = arbiterOf(site.pair);
  await site.pair.testbed.cutHost(arbiter);
  await Promise.all([expectContinue(site, site.both), arbiter.forget()]);
  await site.pair.testbed.healHost(arbiter);
  await expectContinue(site, site.both);
  await site.waitUntilProtected();
  await expectWhole(site, site.main);
});

testRow('the arbiter is unreachable after a failed join, and a server tries to join', ARBITER, async (site) => {
  const { testbed } = site.pair;
  const arbiter = arbiterOf(site.pair);
  const third = await testbed.addServer('third', { environment: arbiter.environment });
  const secret = site.pair.joined.main.clusterSecret;
  const body = { main_address: site.main.url, cluster_secret: secret, display_name: third.name };
  const panel = await third.panel().signIn();
  const join = () => panel.post('/api/cluster/setup-secondary', body);
  await failHalfWay(site.main, third, join);
  await testbed.cutHost(arbiter);
  await expectContinue(site, site.both);
  await third.start();
  await panel.signIn();
  expectRefusal(await join(), 'ARBITER_AWAY');
  await expectContinue(site, site.both);
  await expectKept(site, site.main);
});

testRow('an arbiter is added', { failoverAfterMs: 30_000 }, (site) =>
  expectPostgresStays(site, async () => {
    const { environment } = await site.pair.testbed.addArbiter();
    for (const { bff } of [site.spare, site.main])
      await Promise.all([bff.restart(environment), expectAccounting(site)]);
    for (const server of site.both)
      await site.waitForPage(server, 'the arbiter', ({ arbiter }) => arbiter?.state === 'ok');
    await site.waitUntilProtected();
  }),
);

testRow("the arbiter is unreachable, and the secondary's panel is down", ARBITER, async (site) => {
  await Promise.all([site.pair.testbed.cutHost(arbiterOf(site.pair)), site.spare.bff.kill()]);
  await expectStopAfterLease(site);
  await site.claimMain();
  await site.work.waitForService(site.main);
  await expectKept(site, site.main);
});

testRow('the arbiter is unreachable, and the secondary is off', ARBITER, async (site) => {
  await Promise.all([site.pair.testbed.cutHost(arbiterOf(site.pair)), site.cutPower(site.spare)]);
  await expectStopAfterLease(site);
  await site.claimMain();
  await site.work.waitForService(site.main);
  await expectKept(site, site.main);
});

testRow('the arbiter and main are down', ARBITER, async (site) => {
  await Promise.all([site.cutPower(site.main), site.pair.testbed.cutHost(arbiterOf(site.pair))]);
  await expectStop(site, [site.spare]);
  await site.promoteWithoutArbiter();
  await expectTakeover(site);
});

testRow('all three machines lose power', { ...ARBITER, diskMb: 1_000 }, async (site) => {
  const { main, spare, both, pair } = site;
  const arbiter = arbiterOf(pair);
  const cutPower = async (): Promise<void> => {
    const cutArbiter = pair.testbed.cutHost(arbiter).then(() => arbiter.kill());
    await Promise.all([cutArbiter, ...both.map((server) => site.cutPower(server))]);
  };
  const bootArbiter = (): Promise<void> => pair.testbed.healHost(arbiter).then(() => arbiter.start());
  for (const [first, last] of [
    [() => site.boot(spare), bootArbiter],
    [bootArbiter, () => site.boot(spare)],
  ] as const) {
    await cutPower();
    await Promise.all([site.boot(main), first()]);
    await site.work.waitForService(main);
    await last();
    await expectWhole(site, main);
    await site.waitUntilProtected();
  }
  await cutPower();
  await Promise.all([site.boot(spare), bootArbiter()]);
  await expectTakeover(site);
});
