/**
 * Tests two servers that have an arbiter from the first day: a join, main's death, and an arbiter that is away when it
 * matters.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { EtcdServer } from '@proxpanel/testbed/etcd-server';
import type { PanelClient } from '@proxpanel/testbed/panel-client';
import { findPostmaster } from '@proxpanel/testbed/postmaster';
import { signalProcess, withDescendants } from '@proxpanel/testbed/processes';
import type { TestServer } from '@proxpanel/testbed/server';
import { waitFor } from '@proxpanel/testbed/wait-for';
import { killQuietly } from '@proxpanel/testbed/kill-quietly';
import { makePair, arbiterOf, waitUntilSettled, type Pair } from '@proxpanel/testbed/pair';
import { cli } from '../support/command-line.ts';
import {
  addSubscriber,
  expectRefusal,
  readNodeFile,
  readStatus,
  subscribersOf,
  waitForStatus,
} from '../support/panel-status.ts';
import { askToPromote, writableServers } from '../support/promotions.ts';

let pair: Pair;
let arbiter: EtcdServer;
let one: TestServer;
let other: TestServer;
let onePanel: PanelClient;
let otherPanel: PanelClient;

beforeAll(async () => {
  pair = await makePair({
    arbiter: true,
    environment: { AUTO_FAILOVER: 'true', LEASE_TTL_MS: '6000', DB_DOWN_AFTER_MS: '60000' },
  });
  ({ one, other, onePanel, otherPanel } = pair);
  arbiter = arbiterOf(pair);
}, 180_000);

afterAll(() => pair.testbed.dispose());

const writes = (panel: PanelClient, name: string) =>
  waitForStatus(panel, `${name} to take writes`, (status) => status.writes.allowed, 90_000);

test('safety.md#lease: main has one before the first other server is listed, and nobody is shut by a join', async () => {
  const status = await writes(onePanel, 'main');
  expect(status.arbiter).toMatchObject({ state: 'ok', lease_node_id: status.server.node_id });
  expect(status.events.map(({ type }) => type)).not.toContain('main_fenced');
  expect(readNodeFile(one).membership?.promotions).toEqual([]);
}, 120_000);

test('safety.md#position: each renewal says how far main is, and is not held up by a PostgreSQL that hangs', async () => {
  const clusterId = readNodeFile(one).membership?.cluster_id ?? '';
  const key = Buffer.from(`/proxpanel/${clusterId}/lsn`).toString('base64');
  const read = async () => {
    const { kvs } = (await arbiter.client.call('/v3/kv/range', { key })) as {
      kvs?: { value: string; lease?: string }[];
    };
    const [kv] = kvs ?? [];
    const value = JSON.parse(Buffer.from(kv?.value ?? '', 'base64').toString() || '{}') as Record<string, unknown>;
    return {
      lease: kv?.lease,
      ageMs: Number(value['lsn_age_ms']),
      renewal: Number(value['renewal']),
      lsn: value['lsn'],
    };
  };
  const first = await waitFor(read, { describe: 'the position', until: ({ lsn }) => typeof lsn === 'string' });
  expect(first.lease).toBeUndefined();
  const postmaster = findPostmaster(one.postgres.dataDirectory);
  const family = postmaster === undefined ? [] : withDescendants(postmaster);
  for (const member of family) signalProcess(member, 'SIGSTOP');
  try {
    const aged = await waitFor(read, {
      describe: 'renewals to go on with an old position',
      until: ({ ageMs, renewal }) => ageMs > 2_000 && renewal > first.renewal,
    });
    await waitFor(read, {
      describe: 'another renewal',
      until: ({ ageMs, renewal }) => renewal > aged.renewal && ageMs > aged.ageMs,
    });
  } finally {
    for (const member of family) signalProcess(member, 'SIGCONT');
  }
  // The guard's deadline may have passed while PostgreSQL hung. Then the guard fences main now, when the panel may still say
  // that it takes writes. That is over once the deadline moves again; a write that was under way may move it once.
  const deadlines = new Set<string>();
  const deadlinePath = join(one.postgres.dataDirectory, 'proxpanel.deadline');
  await waitFor(async () => deadlines.add(await readFile(deadlinePath, 'utf8')).size, {
    describe: 'the deadline of the guard to move twice',
    until: (count) => count >= 3,
  });
  await writes(onePanel, 'main');
}, 120_000);

test('safety.md#silence: main is lost with its machine, and the other server takes over with a new term', async () => {
  const termBefore = readNodeFile(one).membership?.term ?? 0;
  await addSubscriber(onePanel, 'before');
  await waitFor(() => subscribersOf(other), {
    describe: 'the row to arrive',
    until: (rows) => rows.includes('before'),
  });
  await waitForStatus(
    otherPanel,
    'the time after a start to pass',
    ({ failover }) => failover?.blockers.every(({ code }) => code !== 'just_started') === true,
  );
  await killQuietly(one, other);
  await writes(otherPanel, 'the other server');
  expect(readNodeFile(other).membership?.term).toBeGreaterThan(termBefore);
  await addSubscriber(otherPanel, 'after');
  await Promise.all([one.postgres.start(), one.redis.start()]);
  await one.bff.start();
  await waitUntilSettled(pair, 90_000);
  expect(await writableServers(one, other)).toEqual(['other (main)']);
}, 180_000);

test('safety.md#arbiter-away: main goes on by its secondary’s promise; alone with nobody it is shut by its deadline', async () => {
  await arbiter.stop();
  await waitForStatus(otherPanel, 'the arbiter to be missed', (status) => status.arbiter?.state === 'away');
  // Without the arbiter main may write only while the secondary promises not to be promoted.
  await waitFor(() => Promise.resolve(readNodeFile(one).membership?.promise ?? null), {
    describe: 'the promise on the disk of the secondary',
    until: (promise) => promise !== null,
  });
  await addSubscriber(otherPanel, 'by-promise');
  await one.bff.kill();
  await waitFor(() => other.postgres.isInRecovery(), { describe: 'main to be shut', deadlineMs: 60_000 });
}, 180_000);

test('safety.md#arbiter-away: an emergency promotion needs its own override', async () => {
  await other.bff.kill();
  await other.postgres.kill();
  await one.bff.start();
  onePanel = await one.panel().signIn();
  const body = { confirm: readNodeFile(one).membership?.display_name };
  await waitForStatus(
    onePanel,
    'a promise to have run out',
    ({ failover }) =>
      failover?.blockers.every(({ code }) => code !== 'promise_runs' && code !== 'just_started') === true,
  );
  expectRefusal(await askToPromote(onePanel, body), 'BLOCKED', /arbiter/i);
  // The command that the page offers, with the answers to its two questions.
  const words = ['promote', '--emergency', '--without-arbiter', '--yes', '--confirm', body.confirm ?? ''];
  const { exitCode, stdout, stderr } = await cli(one, ...words);
  expect(exitCode, stdout + stderr).toBe(0);
  await addSubscriber(onePanel, 'by-override');
  await arbiter.start();
  await waitForStatus(
    onePanel,
    'the lease to be taken',
    (status) => status.arbiter?.lease_node_id === status.server.node_id,
    90_000,
  );
  expect((await readStatus(onePanel)).writes.allowed).toBe(true);
}, 240_000);
