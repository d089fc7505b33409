/**
 * keepalived on both servers, through a planned change and a death: the virtual address is at main, and never at the
 * secondary (docs/load-balancers.md#keepalived).
 *
 * @module-tag long
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { killQuietly } from '@proxpanel/testbed/kill-quietly';
import { makePair, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { addSubscriber, readNodeFile, subscribersOf } from '../support/panel-status.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';
import { startKeepalived, type VirtualAddress } from '../support/virtual-address.ts';

let pair: Pair;
let virtual: VirtualAddress;
let firstMain: TestServer;

beforeAll(async () => {
  const environment = { AUTO_FAILOVER: 'true', FAILOVER_AFTER_MS: '3000', DB_DOWN_AFTER_MS: '60000' };
  pair = await makePair({ environment, mode: 'hosts' });
  ({ main: firstMain } = await waitUntilSettled(pair));
  virtual = await startKeepalived([pair.one, pair.other]);
}, 240_000);

afterAll(() => pair.testbed.dispose());

/** The address is at main, and a subscriber who is added there is in main's database. */
async function expectAt(main: TestServer, username: string): Promise<void> {
  await waitFor(() => virtual.changes(), {
    describe: `${main.name} to have the address`,
    until: (changes) => changes.at(-1)?.server === main.name && changes.at(-1)?.hasIt === true,
  });
  const panel = new PanelClient(virtual.url, pair.one.adminPassword);
  await waitFor(() => panel.signIn(), { describe: 'to sign in at the address' });
  await addSubscriber(panel, username);
  expect(await subscribersOf(main)).toContain(username);
}

/** Whoever took the address was main at that moment, and the other one had let it go. */
function expectOnlyMains(): void {
  const servers = [pair.one, pair.other];
  // The old main learns of the last promotion a moment later than the others.
  const lists = servers.map((server) => readNodeFile(server).membership?.promotions ?? []);
  const promotions = lists.reduce((one, other) => (one.length > other.length ? one : other));
  const mainAt = (atMs: number): string | undefined => {
    const last = promotions.findLast(({ at }) => Date.parse(at) <= atMs);
    if (last === undefined) return firstMain.name;
    return servers.find((server) => readNodeFile(server).membership?.node_id === last.node_id)?.name;
  };
  let holder = 'nobody';
  for (const { server, hasIt, atMs } of virtual.changes()) {
    // eslint-disable-next-line vitest/no-conditional-expect -- a server may give up the address at any time
    if (hasIt) expect({ holder, main: mainAt(atMs) }).toEqual({ holder: 'nobody', main: server });
    holder = hasIt ? server : 'nobody';
  }
}

test('a planned change: the address goes over to the new main', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await expectAt(main, 'before');
  const operation = await waitForOperation(pair, main, await askToSwitch(pair, main));
  expect(operation.state, JSON.stringify(operation)).toBe('completed');
  await expectAt(secondary, 'changed');
  await waitUntilSettled(pair);
  expectOnlyMains();
});

test('main is killed: the one that takes over gets the address, and keeps it when the old one returns', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await killQuietly(main, secondary);
  await expectAt(secondary, 'killed');
  await main.start();
  await waitUntilSettled(pair);
  await waitFor(() => virtual.lastCheck(main) === 22, { describe: 'the check to be refused by the returned server' });
  await expectAt(secondary, 'returned');
  expectOnlyMains();
});
