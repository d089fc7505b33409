/**
 * Tests real load balancers in front of two servers, through a planned change and after main's death: no balancer ever takes
 * a secondary for main (docs/load-balancers.md).
 */
import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { AuditEntry } from '@proxpanel/contracts/panel/records';
import { monotonicMs } from '@proxpanel/testbed/ha/monotonic';
import { startWriters, type Writers } from '@proxpanel/testbed/ha/writers';
import { throughPanel } from '@proxpanel/testbed/ha/write-targets';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { killQuietly } from '@proxpanel/testbed/kill-quietly';
import { makePair, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import {
  BACKENDS,
  checkedPaths,
  logLength,
  startChecks,
  startHaproxy,
  startNginx,
  takenIn,
  type Balancer,
} from '../support/balancers.ts';
import { subscribersOf } from '../support/panel-status.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';

let pair: Pair;
let haproxy: Balancer;
let nginx: Balancer;
let checks: ReturnType<typeof startChecks>;

beforeAll(async () => {
  const timers = { FAILOVER_AFTER_MS: '3000', DB_DOWN_AFTER_MS: '60000' };
  pair = await makePair({ environment: { AUTO_FAILOVER: 'true', TRUST_PROXY: '127.0.0.1', ...timers } });
  const servers = [pair.one, pair.other];
  [haproxy, nginx] = await Promise.all([startHaproxy(pair.testbed, servers), startNginx(pair.testbed, servers)]);
  checks = startChecks(servers, pair.testbed.workspace.directory);
}, 240_000);

afterAll(async () => {
  await checks.stop();
  await pair.testbed.dispose();
});

/**
 * Waits until every backend of HAProxy uses `server`. Expects that no backend used another server since character `from` of
 * the log.
 */
async function expectTakenIn(server: TestServer, from: number): Promise<void> {
  const wanted = BACKENDS.map((backend) => `${backend}/${server.name}`).toSorted();
  const seen = await waitFor(() => takenIn(haproxy, from), {
    describe: `HAProxy to take ${server.name} in`,
    deadlineMs: 60_000,
    until: (names) => wanted.every((name) => names.includes(name)),
  });
  expect([...new Set(seen)].toSorted()).toEqual(wanted);
}

/**
 * Expects that keepalived's check succeeds on the new main for each path. After its first success there, it must never
 * succeed on the old main.
 */
async function expectHandedOver(from: TestServer, to: TestServer, sinceMs: number): Promise<void> {
  const successesOf = ({ name }: TestServer) =>
    checks.checks.filter(({ succeeded, server, beganMs }) => succeeded && server === name && beganMs >= sinceMs);
  const successes = await waitFor(() => successesOf(to), {
    describe: `the check to succeed on ${to.name} by each name`,
    until: (seen) => checkedPaths.every((path) => seen.some((check) => check.path === path)),
  });
  const firstMs = successes[0]?.endedMs ?? 0;
  expect(successesOf(from).filter(({ beganMs }) => beganMs > firstMs)).toEqual([]);
}

/** Expects that main's database has every subscriber for which a client got a 201. */
async function expectAllIn(main: TestServer, added: readonly string[]): Promise<void> {
  const there = new Set(await subscribersOf(main));
  expect(added.filter((name) => !there.has(name))).toEqual([]);
}

/** Adds subscribers through both balancers until `stop` is called. Each subscriber has its own name. */
async function startAdding(prefix: string): Promise<Writers> {
  const targets = await Promise.all(
    [haproxy, nginx].map(async ({ url }) => {
      // After a failure nginx does not ask the same server again for some seconds.
      const panel = await waitFor(() => new PanelClient(url, pair.one.adminPassword).signIn(), {
        describe: `to sign in through ${url}`,
      });
      return throughPanel(url, panel, { timeoutMs: 5_000 });
    }),
  );
  return startWriters({ targets, prefix, staysWithTarget: true });
}

/** Waits until clients can add subscribers through both balancers again. */
function untilBothAdd(writers: Writers): Promise<unknown> {
  return Promise.all([haproxy, nginx].map(({ url }) => writers.waitForAck(monotonicMs(), { server: url })));
}

/** Tries to sign in from this address, which belongs to this machine as all of 127.0.0.0/8 do. Returns the status. */
async function signInFrom(localAddress: string, { url }: Balancer, password: string): Promise<number> {
  const headers = { 'content-type': 'application/json' };
  const call = request(`${url}/api/auth/login`, { method: 'POST', localAddress, headers });
  call.end(JSON.stringify({ username: 'admin', password }));
  const [response] = (await once(call, 'response')) as [IncomingMessage];
  response.resume();
  return response.statusCode ?? 0;
}

test('behind a balancer, the audit log has the address of each caller, also of callers at the same time', async () => {
  const panel = await new PanelClient(haproxy.url, pair.one.adminPassword).signIn();
  const addresses = Array.from({ length: 20 }, (_, index) => `127.0.9.${String(index + 1)}`);
  const headers = { 'x-forwarded-for': '203.0.113.66' };
  const add = (localAddress: string) =>
    panel.post('/api/subscribers', { username: localAddress }, { localAddress, headers });
  await Promise.all(addresses.map((address) => panel.expectOk(add(address))));
  const { rows } = await panel.expectOk(panel.get<{ rows: AuditEntry[] }>('/api/audit-log?limit=20'));
  expect(rows.map(({ address }) => address)).toEqual(rows.map(({ changes }) => changes['username']));
  expect(rows.map(({ address }) => address).toSorted()).toEqual(addresses.toSorted());
});

test('behind a balancer, wrong passwords keep out only the address that they come from', async () => {
  for (const [index, balancer] of [haproxy, nginx].entries()) {
    const [guesser, other] = [`127.0.${String(index)}.7`, `127.0.${String(index)}.8`];
    // nginx may send each request to another server, and each server counts for itself.
    await waitFor(() => signInFrom(guesser, balancer, 'guess'), {
      describe: 'the guesses to be refused',
      until: (status) => status === 429,
    });
    expect(await signInFrom(other, balancer, pair.one.adminPassword)).toBe(200);
  }
});

test('a planned change: every balancer goes to the new main, and no write that went through one is lost', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const writers = await startAdding('planned');
  const from = await logLength(haproxy);
  const sinceMs = checks.checks.at(-1)?.endedMs ?? 0;
  try {
    await untilBothAdd(writers);
    const operation = await waitForOperation(pair, main, await askToSwitch(pair, main));
    expect(operation.state, JSON.stringify(operation)).toBe('completed');
    await expectTakenIn(secondary, from);
    await untilBothAdd(writers);
  } finally {
    await writers.stop();
  }
  await expectHandedOver(main, secondary, sinceMs);
  await expectAllIn(secondary, writers.ids);
});

test(
  'main is killed: the balancers find the one that takes over, and the old one is not taken in when it returns',
  { tags: 'long' },
  async () => {
    const { main, secondary } = await waitUntilSettled(pair);
    const from = await logLength(haproxy);
    const sinceMs = checks.checks.at(-1)?.endedMs ?? 0;
    await killQuietly(main, secondary);
    await expectTakenIn(secondary, from);
    // Main is dead, so only the server that took over can answer with a 201. From now on no row may be lost.
    const writers = await startAdding('killed');
    try {
      await untilBothAdd(writers);
      await main.start();
      await waitUntilSettled(pair);
      await untilBothAdd(writers);
      const seen = checks.checks.length;
      await waitFor(() => checks.checks.length - seen, {
        describe: 'a few more checks',
        until: (count) => count >= 10,
      });
    } finally {
      await writers.stop();
    }
    await expectTakenIn(secondary, from);
    await expectHandedOver(main, secondary, sinceMs);
    await expectAllIn(secondary, writers.ids);
  },
);
