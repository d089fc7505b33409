import { expect, test } from 'vitest';
import { defaultPlacement } from '@proxpanel/contracts/cluster/placement';
import { Fault } from '@proxpanel/contracts/fault';
import type { Membership } from '../ports/node-file.ts';
import { changeMembership } from '../state/change-membership.ts';
import { beginHandover, endHandover } from '../state/handover.ts';
import { contactWith } from '../state/peer-contact.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { awaitCopy } from './await-copy.ts';
import { watchCopy } from './watch-copy.ts';

async function aMain(changes: Partial<Membership> = {}) {
  const wal = { end: 1_000n, flushed: new Map([[2, 1_000n]]), state: 'streaming', fails: false };
  const flushPositions = () => {
    if (wal.fails) throw new Fault('DATABASE_DOWN', 'No connection is free.');
    if (server.outside.database.state !== 'writable') return null;
    const senders = [...wal.flushed].map(([id, flushLsn]) => ({
      applicationName: `node_${id}`,
      state: wal.state,
      flushLsn,
    }));
    return { flushLsn: wal.end, senders };
  };
  const server = await aServerInMemory(changes, { replication: { flushPositions } });
  server.outside.seeDatabase('writable');
  const { clock, context } = server;
  /** Commits, and returns the reply with its time once there is one. */
  const write = (bytes = 100n, slackBytes = 0) => {
    wal.end += bytes;
    const sentMs = clock.steadyMs();
    const reply: { isSaved?: boolean; tookMs?: number } = {};
    const done = awaitCopy(context, slackBytes).then((isSaved) =>
      Object.assign(reply, { isSaved, tookMs: clock.steadyMs() - sentMs }),
    );
    return { reply, done };
  };
  return Object.assign(server, { wal, write, state: () => context.memory.copyWaits.state });
}

type Main = Awaited<ReturnType<typeof aMain>>;

const savedAfter = (ms: number) => ({ isSaved: true, tookMs: expect.closeTo(ms + 50, -2) });
const atOnce = savedAfter(0);
const unknown = { isSaved: false, tookMs: expect.any(Number) };
const switchover = {
  operation_id: '00000000-0000-4000-8000-000000000001',
  side: 'main',
  candidate_node_id: 2,
  term: 1,
  state: 'shutting',
  way: 'stop',
  own_timeline: 1,
  good_until: null,
} as const;

test('safety.md#confirmed-writes: a write is answered when a secondary has flushed it, and not for an earlier one', async () => {
  await using main = await aMain();
  const first = main.write();
  await main.clock.runFor(500);
  const second = main.write();
  await main.clock.runFor(500);
  expect(first.reply).toEqual({});
  main.wal.flushed.set(2, 1_100n);
  expect(await first.done).toEqual(savedAfter(1_000));
  await main.clock.runFor(500);
  expect(second.reply).toEqual({});
  main.wal.flushed.set(2, 1_200n);
  expect(await second.done).toMatchObject({ isSaved: true });
  expect(main.state()).not.toBe('alone');
});

test('a write that commits during a query is not confirmed by its answer', async () => {
  await using main = await aMain();
  const first = main.write(0n);
  await main.clock.runFor(5);
  const second = main.write(0n);
  await first.done;
  main.wal.end += 100n;
  await main.clock.runFor(500);
  expect(second.reply).toEqual({});
});

test('all waiters share one query', async () => {
  const queriesOf = async (writes: number) => {
    await using main = await aMain();
    await Promise.all(Array.from({ length: writes }, () => main.write().done));
    return main.calls.filter((call) => call === 'replication.flushPositions').length;
  };
  expect(await queriesOf(200)).toBe(await queriesOf(1));
});

test('a member that is never promoted automatically counts only if no other streams', async () => {
  await using main = await aMain();
  await changeMembership(main.context, (now) => ({
    ...now,
    placement: { ...defaultPlacement, manual_only_node_ids: [3] },
  }));
  const { reply, done } = main.write();
  main.wal.flushed.set(3, main.wal.end).set(9, main.wal.end);
  await main.clock.runFor(1_000);
  expect(reply).toEqual({});
  main.wal.flushed.delete(2);
  expect(await done).toEqual(savedAfter(1_000));
  expect(main.state()).not.toBe('alone');
});

test('an import waits only while the secondary lacks more than its slack', async () => {
  await using main = await aMain();
  expect(await main.write(500n, 500).done).toEqual(atOnce);
  const { reply, done } = main.write(1n, 500);
  await main.clock.runFor(1_000);
  expect(reply).toEqual({});
  main.wal.flushed.set(2, 1_001n);
  expect(await done).toEqual(savedAfter(1_000));
});

test('with sync, nothing is asked', async () => {
  await using main = await aMain();
  await changeMembership(main.context, (now) => ({ ...now, settings: { ...now.settings, durability: 'sync' } }));
  expect(await main.write().done).toEqual({ isSaved: true, tookMs: 0 });
});

test.for<[string, (wal: Main['wal']) => unknown]>([
  ['is off', (wal) => wal.flushed.clear()],
  ['still catches up', (wal) => (wal.state = 'catchup')],
])('safety.md#alone: if the secondary %s, main answers at once', async ([, strike]) => {
  await using main = await aMain();
  strike(main.wal);
  expect(await main.write().done).toEqual(atOnce);
  expect(main.state()).toBe('alone');
});

test('safety.md#alone: a secondary that hangs costs one pause, counted from the oldest write', async () => {
  await using main = await aMain();
  const first = main.write();
  await main.clock.runFor(3_000);
  const second = main.write();
  expect([await first.done, await second.done]).toEqual([savedAfter(5_000), savedAfter(2_000)]);
  await watchCopy(main.context);
  expect(await main.write().done).toEqual(atOnce);
});

test('safety.md#alone: a secondary that makes progress is waited for, but at most 20 s', async () => {
  await using main = await aMain();
  const { reply } = main.write();
  for (let lsn = 1_001n; reply.isSaved === undefined; lsn += 1n) {
    await main.clock.runFor(4_000);
    main.wal.flushed.set(2, lsn);
  }
  expect(reply).toEqual(savedAfter(20_000));
});

test('safety.md#alone: it is no progress when the better of two stalled secondaries leaves', async () => {
  await using main = await aMain();
  main.wal.flushed.set(3, 900n);
  const { done } = main.write();
  await main.clock.runFor(4_000);
  main.wal.flushed.delete(2);
  expect(await done).toEqual(savedAfter(5_000));
});

test('safety.md#alone: replies wait again once the secondary has caught up, also under constant writes', async () => {
  await using main = await aMain();
  await main.write().done;
  const followWithDelay = async (seconds: number) => {
    const ends = Array.from({ length: seconds }, () => main.wal.flushed.get(2) ?? 0n);
    for (let round = 0; round < 12; round += 1) {
      ends.push((main.wal.end += 100n));
      main.wal.flushed.set(2, ends.shift() ?? 0n);
      await watchCopy(main.context);
      await main.clock.runFor(1_000);
    }
  };
  await followWithDelay(6);
  expect(main.state()).toBe('alone');
  await followWithDelay(1);
  expect(main.state()).toBe('safe');
  expect(await main.write().done).toEqual(savedAfter(5_000));
});

test('a main that cannot ask its PostgreSQL, which still takes writes, goes on alone', async () => {
  await using main = await aMain();
  main.wal.fails = true;
  expect(await main.write().done).toEqual(savedAfter(5_000));
});

async function aMainWithLease() {
  const main = await aMain();
  main.outside.arbiter = arbiterWith({});
  const renew = () => {
    const lease = { leaseId: 'lease', term: 1, ttlMs: 10_000, renewedMs: main.outside.bootMs, lost: false };
    main.context.memory.lease = lease;
  };
  renew();
  return Object.assign(main, { renew });
}

test('safety.md#alone: with an arbiter, main begins to be alone only after a renewal since it gave up', async () => {
  await using main = await aMainWithLease();
  const { reply, done } = main.write();
  await main.clock.runFor(2_000);
  main.renew();
  await main.clock.runFor(4_000);
  expect(reply).toEqual({});
  expect(main.context.memory.renewalWantedMs).not.toBeNull();
  main.renew();
  expect(await done).toEqual(savedAfter(6_000));
  expect(main.context.memory.renewalWantedMs).toBeNull();
  expect(await main.write().done).toEqual(atOnce);
});

test('safety.md#alone: while the arbiter is away, new promises of all secondaries do too', async () => {
  await using main = await aMainWithLease();
  main.wal.flushed.clear();
  const { reply, done } = main.write();
  for (const nodeId of [2, 3]) {
    await main.clock.runFor(1_000);
    expect(reply).toEqual({});
    Object.assign(contactWith(main.context, nodeId), { promiseAskedMs: main.outside.bootMs, promisedForMs: 10_000 });
  }
  expect(await done).toEqual(savedAfter(2_000));
});

test('a main that is alone confirms nothing after its deadline, even if it is not fenced yet', async () => {
  await using main = await aMainWithLease();
  main.wal.flushed.clear();
  const { done } = main.write();
  await main.clock.runFor(100);
  main.renew();
  await done;
  await main.clock.runFor(9_500);
  expect(await main.write().done).toEqual(unknown);
});

test.for<[string, (main: Main) => unknown]>([
  ['is fenced', ({ context }) => context.roles.shutGate('lease')],
  ['is in recovery', ({ outside }) => outside.seeDatabase('recovery')],
  ['has no database', ({ outside, wal }) => ((wal.fails = true), outside.seeDatabase('down'))],
  ['was replaced', ({ context }) => changeMembership(context, (now) => ({ ...now, main_node_id: 2 }))],
  [
    'hands over a dead database',
    ({ context }) => (context.roles.shutGate('handover'), beginHandover(context, { ...switchover, way: 'dead' })),
  ],
])('safety.md#confirmed-writes: the outcome is unknown if main %s', async ([, strike]) => {
  await using main = await aMain();
  const { done } = main.write();
  await main.clock.runFor(1_000);
  await strike(main);
  main.wal.flushed.clear();
  expect(await done).toEqual({ isSaved: false, tookMs: expect.closeTo(1_050, -2) });
});

async function aMainInSwitchover() {
  const main = await aMain();
  const waiting = main.write();
  await beginHandover(main.context, switchover);
  main.context.roles.shutGate('handover');
  main.outside.seeDatabase('recovery');
  await main.clock.runFor(30_000);
  expect(waiting.reply).toEqual({});
  return Object.assign(main, waiting);
}

test('in a switchover, waiters succeed once the candidate has all WAL', async () => {
  await using main = await aMainInSwitchover();
  main.context.memory.handover.hasGivenAllWal = true;
  expect(await main.done).toMatchObject({ isSaved: true });
});

test('after a roll-back, the rules of a main apply again', async () => {
  await using main = await aMainInSwitchover();
  main.wal.flushed.set(2, main.wal.end);
  main.outside.seeDatabase('writable');
  await endHandover(main.context, switchover.operation_id);
  main.context.roles.openGate('handover');
  expect(await main.done).toMatchObject({ isSaved: true });
  expect(main.state()).not.toBe('alone');
});

test('a switchover that hangs ends the wait after a minute', async () => {
  await using main = await aMainInSwitchover();
  expect(await main.done).toEqual({ isSaved: false, tookMs: expect.closeTo(60_050, -2) });
});
