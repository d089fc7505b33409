/**
 * The rows of docs/guarantees.md#without-an-arbiter. Each test injects its fault under ordinary work, and does what the row tells
 * the admin to do.
 *
 * @module-tag long
 */
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { cli } from '../support/command-line.ts';
import {
  expectAccounting,
  expectContinue,
  expectContinueOrWait,
  expectKept,
  expectStop,
  expectTakeover,
  expectWhole,
  expectWholeEitherWay,
  testRow,
} from './outcomes.ts';
import { hostOf, type Site } from './site.ts';

/** Main reports over another path only once its WAL sender has timed out, after about 15 s. */
const CUT_LINK = { failoverAfterMs: 30_000 };

testRow("main's machine dies", { diskMb: 1_000 }, async (site) => {
  await site.cutPower(site.main);
  await expectTakeover(site);
  await site.boot(site.main);
  await site.recover();
  await expectWhole(site, site.spare);
});

testRow('main reboots without a hand-over', { failoverAfterMs: 120_000 }, async (site) => {
  await site.shutDown(site.main);
  await expectStop(site, [site.spare], 10_000);
  await site.boot(site.main);
  await expectWhole(site, site.main);
});

testRow("main's PostgreSQL crashes", {}, async (site) => {
  await site.main.postgres.kill();
  await site.work.waitForSignIn(site.spare);
  await expectWholeEitherWay(site);
});

testRow("main's panel hangs, and later dies", {}, async (site) => {
  const { bff } = site.main;
  for (const fail of [() => bff.pause(), () => bff.kill()]) {
    await fail();
    await expectStop(site, site.both);
    await expectAccounting(site);
    await bff.kill();
    await bff.start();
    await expectWhole(site, site.main);
  }
});

testRow("main's disk hangs", { diskMb: 1_000 }, async (site) => {
  const disk = site.diskOf(site.main);
  await disk.whileFrozen(() => expectStop(site, [site.spare]));
  await expectWhole(site, site.main);
  await site.waitUntilProtected();

  await disk.whileFrozen(async () => {
    await site.waitForPage(site.spare, 'the advice to cut the power', ({ verdict }) => verdict.code === 'commits_hang');
    // A process that waits for a disk cannot be killed. To the spare, a cut cable is the same as a cut of the power.
    await site.pair.testbed.cutHost(site.main);
    await expectTakeover(site);
  });
});

testRow('the secondary is off', {}, async (site) => {
  await site.cutPower(site.spare);
  await expectContinueOrWait(site);
  await site.boot(site.spare);
  await expectWhole(site, site.main);
});

testRow("the secondary is off, and a process of main's PostgreSQL crashes", {}, async (site) => {
  await site.cutPower(site.spare);
  await site.crashProcess(site.main);
  if (site.isSync) await expectContinueOrWait(site);
  else await site.work.waitForService(site.main);
  await site.boot(site.spare);
  await expectWhole(site, site.main);
});

testRow('the secondary is off, and main restarts', {}, async (site) => {
  const { main } = site;
  await site.cutPower(site.spare);
  for (const restart of [
    () => main.postgres.stop().then(() => main.postgres.start()),
    () => site.shutDown(main).then(() => site.boot(main)),
  ]) {
    await restart();
    await expectStop(site, [main]);
    await site.claimMain();
    await site.work.waitForService(main);
  }
  await expectKept(site, main);
});

testRow('the secondary is off for days', { diskMb: 2_200 }, async (site) => {
  await site.cutPower(site.spare);
  await Promise.all([site.letDaysPass(), (site.isSync ? expectStop : expectContinue)(site, [site.main])]);
  await (site.isSync ? expectStop : expectContinue)(site, [site.main]);
  await site.boot(site.spare);
  await site.waitForPage(site.spare, '"Rejoin"', ({ actions }) => actions.rejoin.allowed);
  await site.press(site.spare, 'rejoin');
  await expectWhole(site, site.main);
});

testRow('the new main restarts while the former main is off', {}, async (site) => {
  const { spare } = site;
  const reboot = (): Promise<void> => site.shutDown(spare).then(() => site.boot(spare));
  await site.cutPower(site.main);
  await expectTakeover(site);
  await reboot();
  // Longer than the 30 s after which it would resume.
  await expectStop(site, [spare], 40_000);
  await site.press(spare, 'former-main-off');
  await site.work.waitForService(spare);
  await reboot();
  await expectTakeover(site);
});

testRow('main loses its network', CUT_LINK, async (site) => {
  await site.pair.testbed.cutHost(site.main);
  await expectTakeover(site);
  await site.pair.testbed.healHost(site.main);
  await site.recover();
  await expectWhole(site, site.spare);
});

testRow('the secondary and all witnesses fail together', {}, async (site) => {
  const { main, spare, pair, work } = site;
  // The router is the only witness. Main keeps its clerks, who use another path.
  await Promise.all([site.cutPower(spare), hostOf(main).setPeerCut(pair.testbed.network.gatewayAddress, true)]);
  await expectStop(site, []);
  await site.waitForPage(main, 'the stop', ({ verdict }) => verdict.code === 'main_cut_off');
  await (site.isSync ? site.allowAsync() : site.press(main, 'sell-anyway'));
  await work.waitForService(main, []);
  await Promise.all([site.boot(spare), hostOf(main).setPeerCut(pair.testbed.network.gatewayAddress, false)]);
  await expectWhole(site, main);
});

testRow('the secondary loses its network', {}, async (site) => {
  await site.pair.testbed.cutHost(site.spare);
  await expectContinueOrWait(site);
  await site.pair.testbed.healHost(site.spare);
  await expectWhole(site, site.main);
});

testRow('the secondary loses its network, and main dies meanwhile', {}, async (site) => {
  const riskMs = monotonicMs();
  await site.pair.testbed.cutHost(site.spare);
  await (site.isSync ? expectStop : expectContinue)(site, [site.main]);
  await site.cutPower(site.main);
  await expectStop(site, []);
  await site.pair.testbed.healHost(site.spare);
  await expectTakeover(site, riskMs);
});

/** For a main that the spare still hears: it goes on, unless its commits wait. */
async function expectMainUnlessSync(site: Site, repair: () => Promise<void>): Promise<void> {
  if (site.isSync) await expectTakeover(site);
  else await expectContinue(site, site.both);
  await repair();
  if (site.isSync) await site.recover();
  await expectWhole(site, site.isSync ? site.spare : site.main);
}

testRow('the link is cut, but main answers at another address', { ...CUT_LINK, hasOtherPath: true }, async (site) => {
  await site.pair.testbed.cutLink(site.main, site.spare);
  await expectMainUnlessSync(site, () => site.pair.testbed.healLink(site.main, site.spare));
});

testRow("main's address changes", CUT_LINK, async (site) => {
  await hostOf(site.main).changeAddress();
  await expectMainUnlessSync(site, async () => {
    const { exitCode, stdout, stderr } = await cli(site.main, 'set-address', site.main.address);
    if (exitCode !== 0) throw new Error(`set-address has failed: ${stdout}${stderr}`);
  });
});

testRow("main's firewall drops the secondary's calls", CUT_LINK, async (site) => {
  const setFirewall = async (drops: boolean): Promise<void> => {
    for (const port of Object.values(site.main.ports)) await hostOf(site.main).setPortCut(port, drops);
  };
  await setFirewall(true);
  await expectMainUnlessSync(site, () => setFirewall(false));
});

testRow('every path between the servers is cut', {}, async (site) => {
  const { main, spare, work } = site;
  const riskMs = monotonicMs();
  await site.pair.testbed.cutLink(main, spare);
  if (site.isSync) await expectTakeover(site);
  else for (const server of [spare, main]) await work.waitForService(server);
  await work.waitForSignIn(main);
  await site.pair.testbed.healLink(main, spare);
  await site.recover();
  await expectWhole(site, spare, riskMs);
});

testRow('both servers lose power', { diskMb: 1_000 }, async (site) => {
  const { main, spare, both } = site;
  const cutPower = () => Promise.all(both.map((server) => site.cutPower(server)));
  await cutPower();
  await Promise.all(both.map((server) => site.boot(server)));
  await expectWhole(site, main);
  await site.waitUntilProtected();

  await cutPower();
  await site.boot(main);
  await expectStop(site, [main]);
  await site.claimMain();
  await site.work.waitForService(main);
  await site.boot(spare);
  await expectWhole(site, main);
  await site.waitUntilProtected();

  await cutPower();
  await site.boot(spare);
  await expectTakeover(site);
});
