/** Two booted machines with the package as installed, at the default timers and without an arbiter, used as a provider does. */
import { randomUUID } from 'node:crypto';
import { expect } from 'vitest';
import { findLostRows, findWriteGap } from '@proxpanel/testbed/ha/evaluate';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import {
  installPair,
  readWrittenIds,
  startWriter,
  type Member,
  type PairKind,
} from '@proxpanel/testbed/ha/package-cluster';
import type { Writers } from '@proxpanel/testbed/ha/writers';
import { openHostNetwork, type Host } from '@proxpanel/testbed/hosts';
import { startHttpReceiver, type HttpReceiver } from '@proxpanel/testbed/receivers';
import { RadiusClient, type RadiusEntry } from '@proxpanel/testbed/router/radius-client';
import { waitFor } from '@proxpanel/testbed/wait-for';
import type { Workspace } from '@proxpanel/testbed/workspace';
import { readStatus } from './panel-status.ts';
import { waitUntilProtected } from './protection.ts';
import { RadiusTraffic, SMALL_PROVIDER, STORED_MARKS, type TrafficRate } from './radius-traffic.ts';

const SECRET = 'a-secret-of-the-router';
const SUBSCRIBER = { username: 'anna', password: 'anna-password', service_id: 1 };
/** FreeRADIUS may first have to notice that a server is gone. */
const RADIUS_STOP_SECONDS = 15;
/** Shows where a record waits, where it should go, and why it does not. */
const SHOW_ACCOUNTING = `set +e; find /var/spool/proxpanel-radius/{[0-3],set-aside} -type f -ls; grep ^host= /etc/freeradius/proxpanel/pg_service.conf
  tail -n 40 /var/log/freeradius/radius.log; journalctl -n 40 -u freeradius -u proxpanel`;

export interface ProviderPair {
  readonly members: readonly [Member, Member];
  /** The members' gateway, and so their witness. */
  readonly gateway: Host;
  readonly writer: Writers;
  readonly traffic: RadiusTraffic;
  /** Gets the messages for people. */
  readonly receiver: HttpReceiver;
}

/** Adds the router, a service and its first subscriber. */
export async function addFirstCustomer({ panel }: Member, routerAddress: string): Promise<void> {
  await panel.expectOk(panel.post('/api/nas', { name: 'router', address: routerAddress, secret: SECRET }));
  await panel.expectOk(panel.post('/api/services', { name: 'Home', download_kbps: 2_000, upload_kbps: 500 }));
  await panel.expectOk(panel.post('/api/subscribers', SUBSCRIBER));
}

/** It follows the machine to a new address. */
const entryOf = ({ machine: { host } }: Member): RadiusEntry => ({
  get address(): string {
    return host.address;
  },
  port: 1812,
  accountingPort: 1813,
});

/** Starts the sign-ins and accounting of the first customer. */
export function startTraffic(members: readonly Member[], rate: TrafficRate = SMALL_PROVIDER): RadiusTraffic {
  const { username, password } = SUBSCRIBER;
  return new RadiusTraffic({ entries: members.map(entryOf), secret: SECRET, username, password, rate });
}

/** End it with `removeProviderPair`. */
export async function installProviderPair(
  workspace: Workspace,
  { rate, ...kind }: PairKind & { readonly rate?: TrafficRate } = {},
): Promise<ProviderPair> {
  const network = await openHostNetwork(workspace);
  const gateway = await network.addHost('gateway');
  const members = await installPair(workspace, network, { ...kind, hasRadius: true });
  for (const { machine } of members) await machine.host.setGateway(gateway);
  const receiver = await startHttpReceiver(undefined, network.gatewayAddress);
  const [{ panel }] = members;
  await addFirstCustomer(members[0], network.gatewayAddress);
  const channel = { kind: 'webhook', name: 'NOC', format: 'slack', url: receiver.url };
  await panel.expectOk(panel.post('/api/cluster/notifications/channels', channel));
  await waitFor(() => bash(members[1], 'grep NOC /var/lib/proxpanel/notification-targets.json'), {
    describe: 'the secondary to know the channel',
    intervalMs: 500,
  });
  return { members, gateway, receiver, writer: startWriter(workspace, members), traffic: startTraffic(members, rate) };
}

export async function removeProviderPair(workspace: Workspace, { traffic, receiver }: ProviderPair): Promise<void> {
  await Promise.all([traffic.stop(), workspace.dispose()]);
  await receiver.stop();
}

export async function bash({ machine }: Member, script: string): Promise<string> {
  return (await machine.check(['bash', '-ec', script], { timeoutMs: 240_000 })).trim();
}

export const report = (line: string): void => void process.stdout.write(`${line}\n`);

export const secondsSince = (startMs: number): string => `${((monotonicMs() - startMs) / 1_000).toFixed(1)} s`;

/** Also pulls the cable, because the virtual host would answer with refusals, which a machine without power does not. */
export async function shutDown({ machine }: Member, command: string): Promise<void> {
  await machine.shutDown(command.split(' '));
  await machine.host.setCableCut(true);
}

export async function cutPower({ machine }: Member): Promise<void> {
  await machine.host.setCableCut(true);
  await machine.cutPower();
}

export async function boot({ machine }: Member): Promise<void> {
  await machine.host.setCableCut(false);
  await machine.powerOn();
}

/** Returns the messages that have arrived since the current test began. */
export function messagesOf({ receiver }: ProviderPair): string[] {
  return receiver.requests.map(({ body }) => (JSON.parse(body) as { text: string }).text);
}

export async function waitForMessage(pair: ProviderPair, text: string): Promise<void> {
  await expect.poll(() => messagesOf(pair).join('\n'), { timeout: 120_000 }).toContain(text);
}

/** Expects that each member has, or gets, every row that the writer has had acknowledged. */
export async function expectEveryRow(members: readonly Member[], writer: Writers): Promise<void> {
  const acks = [...writer.acks];
  for (const { machine } of members) {
    const countLost = async (): Promise<number> => findLostRows(acks, await readWrittenIds(machine)).length;
    await expect.poll(countLost, { timeout: 30_000, interval: 1_000 }).toBe(0);
  }
}

/** Expects that the first member has, or gets, every accounting record that any member has acknowledged. */
export async function expectEveryRecord(
  members: readonly [Member, ...Member[]],
  { acknowledged }: RadiusTraffic,
): Promise<void> {
  const marks = new Set(acknowledged);
  const findMissing = async (): Promise<string[]> => {
    const stored = await bash(members[0], `runuser -u postgres -- psql -XAt proxpanel -c '${STORED_MARKS}'`);
    return [...marks.difference(new Set(stored.split('\n')))];
  };
  try {
    await expect.poll(findMissing, { timeout: 180_000, interval: 2_000 }).toEqual([]);
  } catch (error) {
    const halfSessions =
      'SELECT * FROM radacct WHERE connectinfo_start IS NULL OR connectinfo_stop IS NULL ORDER BY radacctid LIMIT 5';
    report(await bash(members[0], `runuser -u postgres -- psql -XA proxpanel -c '${halfSessions}'`));
    for (const member of members) report(await bash(member, SHOW_ACCOUNTING));
    throw error;
  }
}

/** Expects that FreeRADIUS has stopped within seconds at the member's last shutdown. Returns the seconds. */
export async function expectRadiusStopped(member: Member): Promise<number> {
  const journal = await bash(member, 'journalctl --boot -1 --output short-unix _PID=1 UNIT=freeradius.service');
  const timeOf = (word: string): number =>
    Number.parseFloat(journal.split('\n').findLast((line) => line.includes(`${word} freeradius.service`)) ?? '');
  const seconds = timeOf('Stopped') - timeOf('Stopping');
  expect(seconds, journal).toBeLessThan(RADIUS_STOP_SECONDS);
  return seconds;
}

const routerOf = (member: Member): RadiusClient => new RadiusClient({ entries: [entryOf(member)], secret: SECRET });

/** Expects that `seller` makes a sale through the API, and that each of `answering` signs the new customer in. */
export async function expectSale({ panel }: Member, answering: readonly Member[]): Promise<void> {
  const username = `sold-${randomUUID()}`;
  await panel.expectOk(panel.post('/api/subscribers', { ...SUBSCRIBER, username }));
  const login = { 'User-Name': username, 'User-Password': SUBSCRIBER.password };
  for (const member of answering) {
    using stack = new DisposableStack();
    const router = stack.adopt(routerOf(member), (each) => each.close());
    const signIn = async (): Promise<string | undefined> => (await router.request('Access-Request', login))?.code;
    await expect.poll(signIn, { timeout: 60_000, interval: 500 }).toBe('Access-Accept');
  }
}

/** Expects that the member signs the subscriber in, and that the session comes back to its database by way of main. */
export async function expectRadius(member: Member): Promise<void> {
  const client = routerOf(member);
  const session = randomUUID();
  try {
    const user = { 'User-Name': SUBSCRIBER.username };
    const reply = await client.request('Access-Request', { ...user, 'User-Password': SUBSCRIBER.password });
    expect(reply?.code).toBe('Access-Accept');
    const receipt = await client.request('Accounting-Request', {
      ...user,
      'Acct-Status-Type': 'Stop',
      'Acct-Session-Id': session,
      'Acct-Session-Time': 1,
    });
    expect(receipt?.code).toBe('Accounting-Response');
  } finally {
    client.close();
  }
  const count = `runuser -u postgres -- psql -XAt proxpanel -c "SELECT count(*) FROM radacct WHERE acctsessionid = '${session}'"`;
  try {
    await expect.poll(() => bash(member, count), { timeout: 120_000, interval: 1_000 }).toBe('1');
  } catch (error) {
    report(await bash(member, SHOW_ACCOUNTING));
    throw error;
  }
}

export async function waitForWrite({ writer }: ProviderPair, { machine }: Member, deadlineMs = 60_000): Promise<void> {
  await writer.waitForAck(monotonicMs(), { server: machine.host.name, deadlineMs });
}

export const gapSince = ({ writer }: ProviderPair, atMs: number): string =>
  `write gap ${findWriteGap(writer.acks, atMs).gapMs.toFixed(0)} ms`;

/** Expects protection, every row and record, a sale and RADIUS. Returns main, then the secondary. */
export async function expectWhole(pair: ProviderPair): Promise<[Member, Member]> {
  const [main, spare] = await waitUntilProtected(pair.members);
  await waitForWrite(pair, main);
  await expectEveryRow(pair.members, pair.writer);
  await expectSale(main, pair.members);
  await Promise.all(pair.members.map(expectRadius));
  await expectEveryRecord([main, spare], pair.traffic);
  return [main, spare];
}

/** Returns all that the member's page says, from its first answer until "Protected". */
async function readVerdictsOfBoot({ panel }: Member): Promise<string> {
  const said = new Set<string>();
  const look = async (): Promise<boolean> => {
    const { verdict } = await readStatus(panel);
    for (const { code, sentence } of [verdict, ...verdict.also]) said.add(`${code}: ${sentence}`);
    return verdict.level === 'protected';
  };
  await waitFor(look, { describe: 'protection after the boot', intervalMs: 50, deadlineMs: 240_000 });
  return [...said].join('\n');
}

/** Shuts main down, and boots it when the spare has shown that it serves. People get two messages, and no alarm. */
export async function expectHandOver(pair: ProviderPair, command: string, label = command): Promise<void> {
  const [main, successor] = await waitUntilProtected(pair.members);
  const atMs = monotonicMs();
  await shutDown(main, command);
  const off = secondsSince(atMs);
  expect((await readStatus(successor.panel)).writes.allowed).toBe(true);
  await expectSale(successor, [successor]);
  await expectRadius(successor);
  // With the space, the message's link does not count.
  await waitForMessage(pair, ` ${successor.machine.host.address}`);
  const [said] = await Promise.all([readVerdictsOfBoot(main), boot(main)]);
  expect(said).not.toMatch(/Redis does not run|has handed over/);
  // Names the unit that has made a shutdown slow.
  const late = await bash(main, "journalctl --boot -1 --output cat _PID=1 | grep 'timed out' || true");
  if (late !== '') report(late);
  await expectRadiusStopped(main);
  const [newMain] = await expectWhole(pair);
  report(`${label}: ${gapSince(pair, atMs)}, off after ${off}, protected after ${secondsSince(atMs)}`);
  expect(newMain.machine.host.name).toBe(successor.machine.host.name);
  await waitForMessage(pair, 'Protected again');
  expect(messagesOf(pair)).toHaveLength(2);
  expect(messagesOf(pair).join('\n')).not.toMatch(/critical/i);
}

/** Prints the messages of the test that has ended, and forgets them. */
export function reportMessages(pair: ProviderPair): void {
  for (const text of messagesOf(pair)) report(`  message: ${text.replaceAll('\n', ' ')}`);
  pair.receiver.requests.length = 0;
}
