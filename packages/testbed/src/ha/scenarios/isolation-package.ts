/** The isolation checks on two machines with the Debian package, at the default timers and without an arbiter. */
import { setTimeout as sleep } from 'node:timers/promises';
import { openHostNetwork, type DirectLink } from '../../hosts.ts';
import { StrictRouter } from '../../router/strict-router.ts';
import { waitFor } from '../../wait-for.ts';
import { openWorkspace } from '../../workspace.ts';
import { findLostRows, findWriteGap } from '../evaluate.ts';
import { monotonicMs } from '../monotonic.ts';
import { installPair, readWrittenIds, startWriter, type Member } from '../package-cluster.ts';
import { none, printed, type Measure, type Scenario, type ScenarioRun } from '../scenario.ts';
import type { StatusView } from '../status-view.ts';
import type { Writers } from '../writers.ts';

const MINUTE_MS = 60_000;
const SUBSCRIBERS = 5_000;
const ROUTER_SECRET = 'a-secret-of-the-router';

interface Provider {
  main: Member;
  secondary: Member;
  otherPath: DirectLink;
  writers: Writers;
}

/** Causes a fault. Returns the seconds of its own measure. */
type Fault = (provider: Provider, run: ScenarioRun) => Promise<number>;

const signedIn = async ({ panel }: Member): Promise<StatusView> =>
  panel.expectOk((await panel.signIn()).get<StatusView>('/api/cluster/status'));

const waitForVerdict = (member: Member, code: string): Promise<StatusView> =>
  waitFor(() => signedIn(member), {
    describe: `the verdict ${code} on ${member.machine.host.name}`,
    until: ({ verdict }) => verdict?.code === code,
    intervalMs: 2_000,
    deadlineMs: 3 * MINUTE_MS,
  });

const secondsSince = (atMs: number): number => (monotonicMs() - atMs) / 1_000;

async function setUnplugged({ machine }: Member, otherPath: DirectLink, isOut: boolean): Promise<void> {
  await Promise.all([machine.host.setCableCut(isOut), otherPath.setCut(isOut)]);
}

async function sayVerdicts(run: ScenarioRun, ...members: readonly Member[]): Promise<void> {
  for (const member of members)
    run.say(`${member.machine.host.name}: ${(await signedIn(member)).verdict?.sentence ?? ''}`);
}

const cableOut: Fault = async ({ main, secondary, otherPath }, run) => {
  const endMs = monotonicMs() + 5 * MINUTE_MS;
  await setUnplugged(secondary, otherPath, true);
  await sleep(2 * MINUTE_MS, undefined, { signal: run.signal });
  await secondary.machine.reboot();
  await sleep(endMs - monotonicMs(), undefined, { signal: run.signal });
  await sayVerdicts(run, main, secondary);
  await setUnplugged(secondary, otherPath, false);
  await Promise.all([waitForVerdict(main, 'protected'), waitForVerdict(secondary, 'protected')]);
  return secondsSince(endMs);
};

const linkCut: Fault = async ({ main, secondary }, run) => {
  const setCut = (isCut: boolean) =>
    Promise.all([
      main.machine.host.setPeerCut(secondary.machine.host.address, isCut),
      secondary.machine.host.setPeerCut(main.machine.host.address, isCut),
    ]);
  const atMs = monotonicMs();
  await setCut(true);
  await Promise.all([waitForVerdict(main, 'link_cut'), waitForVerdict(secondary, 'link_cut')]);
  const namedSeconds = secondsSince(atMs);
  await sleep(atMs + 3 * MINUTE_MS - monotonicMs(), undefined, { signal: run.signal });
  await sayVerdicts(run, main, secondary);
  await setCut(false);
  await Promise.all([waitForVerdict(main, 'protected'), waitForVerdict(secondary, 'protected')]);
  return namedSeconds;
};

async function waitForTakeover({ secondary, writers }: Provider): Promise<number> {
  const atMs = monotonicMs();
  const { heardMs } = await writers.waitForAck(atMs, {
    server: secondary.machine.host.name,
    deadlineMs: 4 * MINUTE_MS,
  });
  return (heardMs - atMs) / 1_000;
}

/** To everybody else, a machine without any network is dead. */
const mainDies: Fault = async (provider) => {
  await setUnplugged(provider.main, provider.otherPath, true);
  return waitForTakeover(provider);
};

const mainDiesUnseen: Fault = async (provider, { signal }) => {
  const { main, secondary, otherPath } = provider;
  await setUnplugged(secondary, otherPath, true);
  await sleep(MINUTE_MS, undefined, { signal });
  await main.machine.host.setCableCut(true);
  await sleep(2 * MINUTE_MS, undefined, { signal });
  await secondary.machine.host.setCableCut(false);
  return waitForTakeover(provider);
};

async function importSubscribers({ machine, panel }: Member, routerAddress: string): Promise<void> {
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: routerAddress, secret: ROUTER_SECRET }));
  await panel.expectOk(panel.post('/api/services', { name: 'Home', download_kbps: 2_000, upload_kbps: 500 }));
  const rows = Array.from({ length: SUBSCRIBERS }, (_, index) => `user${index},secret-${index},Home\n`);
  const command = 'cd && cat >subscribers.csv && proxpanel-cluster import subscribers.csv';
  await machine.check(['sh', '-c', command], { input: `Login,Password,Plan\n${rows.join('')}`, timeoutMs: MINUTE_MS });
}

/** Signs in one subscriber a second while `use` runs. Returns how many were not accepted. */
async function whileSigningIn(router: StrictRouter, use: () => Promise<void>): Promise<number> {
  const outcomes: Promise<{ outcome: string }>[] = [];
  const timer = setInterval(() => {
    const index = outcomes.length % SUBSCRIBERS;
    outcomes.push(router.signIn(`user${index}`, `secret-${index}`));
  }, 1_000);
  await use().finally(() => clearInterval(timer));
  return (await Promise.all(outcomes)).filter(({ outcome }) => outcome !== 'accepted').length;
}

async function runFaults(run: ScenarioRun, faults: Readonly<Record<string, Fault>>, mayPing: boolean): Promise<void> {
  await using workspace = await openWorkspace();
  const network = await openHostNetwork(workspace);
  const [main, secondary] = await installPair(workspace, network, { hasRadius: true });
  const hosts = [main.machine.host, secondary.machine.host] as const;
  const gateway = await network.addHost('gateway');
  for (const port of mayPing ? [80, 443] : []) await gateway.setPortCut(port, true);
  for (const host of mayPing ? hosts : []) await host.allowPing();
  for (const host of hosts) await host.setGateway(gateway);
  const otherPath = await network.addDirectLink(...hosts);
  await importSubscribers(main, network.gatewayAddress);
  await waitFor(async () => (await signedIn(main)).isolation?.map(({ checks }) => checks) ?? [], {
    describe: 'the gateway as a witness of both, and the other path',
    until: (all) =>
      all.every(
        (checks) =>
          checks?.witnesses.some(({ address }) => address === gateway.address) === true &&
          checks.other_paths.some(({ answers }) => answers === true),
      ),
    intervalMs: 2_000,
    deadlineMs: 3 * MINUTE_MS,
  });
  const entries = hosts.map(({ address }) => ({ address, port: 1812, accountingPort: 1813 }));
  using router = new StrictRouter({ entries, secret: ROUTER_SECRET });
  const writers = startWriter(workspace, [main, secondary]);
  for (const [name, fault] of Object.entries(faults)) {
    await writers.waitForAcks(100);
    const atMs = monotonicMs();
    const refused = await whileSigningIn(router, async () => {
      run.record(name, await fault({ main, secondary, otherPath, writers }, run));
    });
    const acks = [...writers.acks];
    const writer = acks.at(-1)?.server === main.machine.host.name ? main : secondary;
    run.record(`${name} gap`, findWriteGap(acks, atMs).gapMs / 1_000);
    run.record(`${name} failovers`, ((await signedIn(secondary)).cluster?.term ?? 1) - 1);
    run.record(`${name} lost`, findLostRows(acks, await readWrittenIds(writer.machine)).length);
    run.record(`${name} sign-ins`, refused);
  }
  await writers.stop();
}

function measuresOf(name: string, what: string, goal: Pick<Measure, 'goal' | 'isMet'>): Record<string, Measure> {
  return {
    [name]: { what: `${name}: ${what}`, unit: 's', ...printed },
    [`${name} gap`]: { what: `${name}: write gap`, unit: 's', ...printed },
    [`${name} failovers`]: { what: `${name}: failovers`, unit: 'times', ...goal },
    [`${name} lost`]: { what: `${name}: acknowledged rows lost`, unit: 'rows', ...goal },
    [`${name} sign-ins`]: { what: `${name}: sign-ins not accepted`, unit: 'times', ...goal },
  };
}

/** The gateway refuses connections, as Debian 12 allows no ping. */
export const isolationOfPackage: Scenario = {
  name: 'isolation-package',
  measures: {
    ...measuresOf("secondary's cable out", 'protected again after', none),
    ...measuresOf('link cut', 'named on both pages after', none),
    ...measuresOf('main dies', 'takeover after', printed),
  },
  run: (run) =>
    runFaults(run, { "secondary's cable out": cableOut, 'link cut': linkCut, 'main dies': mainDies }, false),
};

/** The gateway answers only pings. */
export const unseenDeathOfPackage: Scenario = {
  name: 'unseen-death-package',
  measures: measuresOf('main dies unseen', "takeover after the network's return", printed),
  run: (run) => runFaults(run, { 'main dies unseen': mainDiesUnseen }, true),
};
