/**
 * keepalived and the manual's firewall on both servers, through a planned change and a death: the virtual address is at main, and
 * at the secondary while there is none (docs/load-balancers.md#keepalived).
 *
 * @module-tag long
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { killQuietly } from '@proxpanel/testbed/kill-quietly';
import { makePair, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { addSubscriber, readStatus, subscribersOf } from '../support/panel-status.ts';
import { askToSwitch, waitForOperation } from '../support/switchovers.ts';
import { startKeepalived, type VirtualAddress } from '../support/virtual-address.ts';

let pair: Pair;
let virtual: VirtualAddress;

beforeAll(async () => {
  const environment = { AUTO_FAILOVER: 'true', FAILOVER_AFTER_MS: '3000', DB_DOWN_AFTER_MS: '60000' };
  pair = await makePair({ environment, mode: 'hosts' });
  await waitUntilSettled(pair);
  virtual = await startKeepalived(pair.one, pair.other);
}, 240_000);

afterAll(() => pair.testbed.dispose());

/** Waits until only this server has the address, and signs in there. */
async function signInAt(server: TestServer): Promise<PanelClient> {
  const holders = () =>
    [pair.one.name, pair.other.name].filter(
      (name) => virtual.changes().findLast((each) => each.server === name)?.hasIt,
    );
  await waitFor(holders, {
    describe: `only ${server.name} to have the address`,
    until: (names) => names.join() === server.name,
  });
  const panel = new PanelClient(virtual.url, pair.one.adminPassword);
  await waitFor(() => panel.signIn(), { describe: 'to sign in at the address' });
  return panel;
}

/** The address is at main, and a subscriber who is added there is in main's database. */
async function expectAt(main: TestServer, username: string): Promise<void> {
  await addSubscriber(await signInAt(main), username);
  expect(await subscribersOf(main)).toContain(username);
}

test('a planned change: the address goes over to the new main', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  await expectAt(main, 'before');
  const operation = await waitForOperation(pair, main, await askToSwitch(pair, main));
  expect(operation.state, JSON.stringify(operation)).toBe('completed');
  await expectAt(secondary, 'changed');
  await waitUntilSettled(pair);
});

test('main is killed: the secondary gets the address before it takes over, and keeps it when the old main returns', async () => {
  const { main, secondary } = await waitUntilSettled(pair);
  const own = await secondary.panel().signIn();
  const until = new Date(Date.now() + 3_600_000).toISOString();
  await own.expectOk(own.post('/api/cluster/hold', { until, reason: 'a countdown of any length' }));
  await killQuietly(main, secondary);
  const shared = await signInAt(secondary);
  expect((await readStatus(shared)).server.role).toBe('secondary');
  const changes = virtual.changes();
  await own.expectOk(own.delete('/api/cluster/hold'));
  await waitFor(() => readStatus(shared), { describe: 'the takeover', until: ({ server }) => server.role === 'main' });
  await main.start();
  await waitUntilSettled(pair);
  await waitFor(() => virtual.lastCheck(main) === 22, { describe: 'the check to be refused by the returned server' });
  await expectAt(secondary, 'returned');
  expect(virtual.changes()).toEqual(changes);
});
