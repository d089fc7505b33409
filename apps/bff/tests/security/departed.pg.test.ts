/**
 * Tests that a removed server cannot sign in anywhere, even with a copy of its whole node.json. The tests also record the
 * traffic between the servers: it must hold no secret in clear text (docs/safety.md#leavers).
 *
 * @module-tag long
 */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { joinSecondary, type JoinedSecondary } from '@proxpanel/testbed/join-servers';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import type { Testbed } from '@proxpanel/testbed/testbed';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { IN_CLEAR, makePair, addSecondary } from '@proxpanel/testbed/pair';
import { expectNoLogin, expectNoVoice, expectSealed, membershipIn, signIn } from '../support/removed-members.ts';
import { addSubscriber, readNodeFile, subscribersOf, waitForStatus } from '../support/panel-status.ts';
import { startWireTap, type WireTap } from '../support/wire-tap.ts';

const timers = {
  HEARTBEAT_INTERVAL_MS: '500',
  PROBE_INTERVAL_MS: '500',
  LATE_AFTER_MS: '2000',
  OFFLINE_AFTER_MS: '4000',
  FAILOVER_AFTER_MS: '6000',
  AUTO_FAILOVER: 'true',
};

let testbed: Testbed;
let main: TestServer;
let stays: TestServer;
let goes: TestServer;
let taps: WireTap[];
let mainPanel: PanelClient;
let going: JoinedSecondary;
let secret: string;

beforeAll(async () => {
  taps = await Promise.all([startWireTap(), startWireTap()]);
  const [mainTap, otherTap] = taps as [WireTap, WireTap];
  const pair = await makePair({
    environment: { ...timers, ...IN_CLEAR },
    // The taps use this address.
    address: '127.0.0.1',
    one: { environment: { NODE_API_URL: mainTap.url } },
    other: { environment: { NODE_API_URL: otherTap.url } },
    beforeJoin: (one, other) => {
      mainTap.targetPort = one.ports.bff;
      otherTap.targetPort = other.ports.bff;
    },
  });
  ({ testbed, one: main, other: stays, onePanel: mainPanel } = pair);
  ({ server: goes, ...going } = await addSecondary(pair, 'Goes', { environment: timers }));
}, 300_000);

afterAll(async () => {
  await testbed.dispose();
  for (const tap of taps) await tap[Symbol.asyncDispose]();
});

async function removeGoing(): Promise<string> {
  const path = `/api/cluster/nodes/${String(going.nodeId)}`;
  const reply = await mainPanel.expectOk(mainPanel.delete<{ cluster_secret: string }>(path));
  return reply.cluster_secret;
}

test('its whole node.json is worth nothing from the moment when its removal is done, on every server', async () => {
  const copy = await waitFor(() => readNodeFile(goes), {
    describe: 'it to know the keys of all',
    until: (file) => membershipIn(file).peers.every((peer) => peer.public_key !== undefined),
  });
  // The login works before the removal. So the check below would notice a login that still works.
  const { replication } = membershipIn(copy);
  expect(await signIn(main, replication)).toBe('in');
  secret = await removeGoing();
  await expectNoLogin(copy, main);
  // The other secondary gets the locked login by replication, a little later than main.
  await waitFor(() => signIn(stays, replication), {
    describe: 'its copy to refuse as well',
    deadlineMs: 2_000,
    until: (code) => code !== 'in',
  });
  await expectNoLogin(copy, stays);
  for (const server of [main, stays]) await expectNoVoice(copy, server);
});

test('no secret and no password went over the wire in clear', () => {
  const heard = taps.map((tap) => tap.text()).join('\n');
  expect(heard.length).toBeGreaterThan(10_000);
  for (const server of [main, stays]) {
    const { membership, cluster_database: superuser, member_keys: keys } = readNodeFile(server);
    for (const text of [membership?.secret, membership?.replication.password, superuser?.password, keys.private_key]) {
      expect(text).toBeDefined();
      expect(heard.includes(text ?? '')).toBe(false);
    }
  }
});

test('a panel that was down through a removal takes over from a dead main, and refuses who left', async () => {
  going = await joinSecondary(main, goes, secret, 'Goes again');
  const copy = await waitFor(() => readNodeFile(goes), {
    describe: 'it to know the keys of all',
    until: (file) => membershipIn(file).peers.every((peer) => peer.public_key !== undefined),
  });
  await stays.bff.stop();
  await goes.bff.stop();
  const newSecret = await removeGoing();
  expect(await expectSealed(copy, taps.map((tap) => tap.text()).join('\n'))).toBeGreaterThan(0);
  await addSubscriber(mainPanel, 'after-the-removal');
  await waitFor(() => subscribersOf(stays), {
    describe: 'the row',
    until: (rows) => rows.includes('after-the-removal'),
  });
  await main.kill();
  expect(membershipIn(readNodeFile(stays)).secret).toBe(membershipIn(copy).secret);
  await stays.bff.start();
  await stays.bff.waitUntilReady();
  const panel = await stays.panel().signIn();
  await waitForStatus(panel, 'it to take over', ({ writes }) => writes.allowed, 90_000);
  expect(membershipIn(readNodeFile(stays)).secret).toBe(newSecret);
  await expectNoVoice(copy, stays);
  await expectNoLogin(copy, stays);
  await addSubscriber(panel, 'on-the-new-main');
});
