/**
 * Tests automatic failover and the fail-safe restart on real servers: who takes over, who waits, and who comes back in which
 * role.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ClusterStatus } from '@proxpanel/contracts/health/status';
import { pauseBackend } from '@proxpanel/testbed/pause-backend';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { killQuietly } from '@proxpanel/testbed/kill-quietly';
import { makePair, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import {
  addSubscriber,
  readNodeFile,
  readStatus,
  subscribersOf,
  waitForStatus,
  waitForIdleMain,
} from '../support/panel-status.ts';
import { eventTypesOf, writableServers } from '../support/promotions.ts';

let pair: Pair;
let one: TestServer;
let other: TestServer;
let onePanel: PanelClient;
let otherPanel: PanelClient;

const quickTimers = {
  HEARTBEAT_INTERVAL_MS: '500',
  PROBE_INTERVAL_MS: '500',
  LATE_AFTER_MS: '2000',
  OFFLINE_AFTER_MS: '4000',
  FAILOVER_AFTER_MS: '6000',
  AUTO_FAILOVER: 'true',
  MAX_FAILOVER_LAG_SECONDS: '2',
  // PostgreSQL may start slowly on a busy machine. With this high limit main does not hand over its role because of that.
  DB_DOWN_AFTER_MS: '60000',
};

beforeAll(async () => {
  pair = await makePair({ environment: quickTimers });
  ({ one, other, onePanel, otherPanel } = pair);
}, 180_000);

afterAll(() => pair.testbed.dispose());

const isWritable = (panel: PanelClient, name: string) =>
  waitForStatus(panel, `${name} to take writes`, ({ writes }) => writes.allowed, 60_000);

test('safety.md#fail-safe: a main whose PostgreSQL crashed comes up read-only and is resumed by a peer’s word', async () => {
  await isWritable(onePanel, 'main');
  await waitFor(() => existsSync(join(one.postgres.dataDirectory, 'standby.signal')), { describe: 'standby.signal' });
  await addSubscriber(onePanel, 'before-the-crash');
  const before = readNodeFile(one).membership;
  await one.postgres.kill();
  // Otherwise the next wait could end with a status from before the crash.
  await waitForStatus(onePanel, 'the panel to notice the crash', ({ writes }) => !writes.allowed);
  await one.postgres.start();
  await isWritable(onePanel, 'main');
  const after = readNodeFile(one).membership;
  expect(after?.term).toBe(before?.term);
  expect(after?.promotions.length).toBe((before?.promotions.length ?? 0) + 1);
  expect(await subscribersOf(one)).toContain('before-the-crash');
  await waitUntilSettled(pair);
});

test('safety.md#fail-safe: with nobody to ask it stays read-only', async () => {
  await other.bff.stop();
  await one.postgres.kill();
  await one.postgres.start();
  const status = await waitForStatus(onePanel, 'main to wait', ({ database }) => database.state === 'recovery');
  expect(status.writes.allowed).toBe(false);
  // Main has asked the other server whether it is still main, and has got no answer.
  await waitForStatus(onePanel, 'the notice', ({ failover }) => failover !== null);
  expect((await readStatus(onePanel)).server.effective_role).toBe('secondary');
  await other.bff.start();
  expect((await waitUntilSettled(pair)).main).toBe(one);
});

test('safety.md#fresh: a server that received nothing while both panels heard each other does not take over', async () => {
  using receiver = await pauseBackend(other.postgres, 'walreceiver');
  await addSubscriber(onePanel, 'never-arrived');
  const isStale = ({ failover }: ClusterStatus) => failover?.blockers.some(({ code }) => code === 'stale') === true;
  await waitForStatus(otherPanel, 'the secondary to know what it lacks', isStale);
  await Promise.all([one.bff.kill(), one.postgres.kill()]);
  // The missing WAL is now the only reason why the secondary does not take over.
  const blocked = await waitForStatus(
    otherPanel,
    'main to count as lost',
    ({ failover }) => failover?.blockers.length === 1,
  );
  expect(isStale(blocked), JSON.stringify(blocked.failover?.blockers)).toBe(true);
  expect(await other.postgres.isInRecovery()).toBe(true);
  receiver.resume();
  await one.postgres.start();
  await one.bff.start();
  expect((await waitUntilSettled(pair)).main).toBe(one);
  await waitFor(() => subscribersOf(other), {
    describe: 'what was missing',
    until: (names) => names.includes('never-arrived'),
  });
});

test('safety.md#becoming-main: main silent by every path is replaced by itself, and returns read-only', async () => {
  await addSubscriber(onePanel, 'before-the-failover');
  await waitFor(() => subscribersOf(other), {
    describe: 'the row on the secondary',
    until: (names) => names.includes('before-the-failover'),
  });
  await killQuietly(one, other);
  // As after a power cut of both servers: the secondary must still know about main after a restart of its panel.
  await other.bff.kill();
  await other.bff.start();
  await waitForIdleMain(otherPanel);
  const status = await readStatus(otherPanel);
  expect(status.server.effective_role).toBe('main');
  expect(status.failover?.last_failover?.acknowledged).toBe(false);
  await addSubscriber(otherPanel, 'after-the-failover');
  const told = (await eventTypesOf(other)).filter((type) => /^failover_(started|completed)$/.test(type));
  expect(told.toSorted()).toEqual(['failover_completed', 'failover_started']);
  await Promise.all([one.postgres.start(), one.redis.start()]);
  await one.bff.start();
  await waitForStatus(otherPanel, 'the old main to follow', ({ nodes }) =>
    nodes.some((node) => !node.is_main && node.status === 'online'),
  );
  expect(await writableServers(one, other)).toEqual(['other (main)']);
  await waitFor(() => subscribersOf(one), {
    describe: 'the new row on the old main',
    until: (names) => names.includes('after-the-failover'),
  });
});
