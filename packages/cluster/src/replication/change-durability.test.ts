/** Tests the order in which a main changes whom its commits wait for (docs/safety.md#durability). */
import type { PeerStatusReply } from '@proxpanel/contracts/cluster/peer';
import { expect, test } from 'vitest';
import { withMembership } from '../state/membership.ts';
import { bootMs, contactWith } from '../state/peer-contact.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aMain, hear, namedInFile, senderFor, type Server } from '../testing/main-with-standbys.ts';
import { withDurability } from '../state/who-may-write.ts';
import { changeMembership } from '../state/change-membership.ts';
import { degradeDurability, recordAsyncBeforeWrites, restoreDurability } from './change-durability.ts';

test('safety.md#durability: no commit goes on alone before the arbiter knows it, so no candidate lacks acknowledged rows', async () => {
  const { main, context, now, steps } = await aMain([2], []);
  await using _ = main;
  now.isLeaseLost = true;
  await expect(degradeDurability(context, 1)).rejects.toMatchObject({ code: 'LEASE_HELD' });
  expect(steps).toEqual([]);
  now.isLeaseLost = false;
  await degradeDurability(context, 1);
  expect(steps).toEqual(['record async ', 'names ']);
});

test('safety.md#rejoin: node.json names every standby that alone may have an acknowledged row, and nobody once main writes alone', async () => {
  const { main, context, now } = await aMain([], [2]);
  await using _ = main;
  await restoreDurability(context, 1);
  expect(namedInFile(context)).toEqual([2]);
  context.memory.positions = { ...main.outside.positions, senders: [2, 3].map((id) => senderFor(id)) };
  hear(context, main.outside.status, 3);
  now.slow = [3];
  await restoreDurability(context, 1);
  expect(now.names).toEqual([2, 3]);
  expect(namedInFile(context)).toEqual([2, 3]);
  await degradeDurability(context, 1);
  expect(namedInFile(context)).toEqual([]);
});

test('safety.md#rejoin: node.json says that main writes alone before a commit ends alone', async () => {
  for (const durability of ['sync', 'async'] as const) {
    const { main, context, now } = await aMain([2], [2], 'sync', durability);
    await using _ = main;
    const written = { state: 'sync' as const, node_ids: [2], since: '2026-01-01T00:00:00.000Z' };
    await context.nodeFile.update((file) => withMembership(file, (each) => ({ ...each, durability: written })));
    await (durability === 'sync' ? degradeDurability : restoreDurability)(context, 1);
    expect(now).toMatchObject({ names: [], namedInFileBefore: [] });
  }
});

test('safety.md#rejoin: a server that becomes main does not trust what it had written in an earlier reign', async () => {
  const { main, context } = await aMain([], [2]);
  await using _ = main;
  await restoreDurability(context, 1);
  await recordAsyncBeforeWrites(context);
  expect(namedInFile(context)).toEqual([]);
});

test.each([
  ['the first one is named only after it has all', [], [2], ['names 2', 'record sync 2']],
  [
    'another one is named before a commit may wait for it alone',
    [2],
    [2, 3],
    ['record sync 2,3', 'names 2,3', 'record sync 2,3'],
  ],
  ['one that left is named until the others have all', [2, 3], [2], ['names 2', 'record sync 2']],
  ['nobody came or left', [2], [2], ['record sync 2']],
  ['nobody streams', [2], [], []],
])(
  'safety.md#durability: the arbiter never names a standby that lacks acknowledged rows: %s',
  async (_, names, followers, steps) => {
    const made = await aMain(names, followers, names.length > 0 ? 'sync' : 'async');
    await using _main = made.main;
    await restoreDurability(made.context, 1);
    expect(made.steps).toEqual(steps);
  },
);

test('safety.md#durability: commits do not wait for ever for a standby that does not catch up', async () => {
  const { main, context, now, steps } = await aMain([], [2]);
  await using _ = main;
  now.slow = [2];
  await restoreDurability(context, 1);
  expect(steps).toEqual(['names 2', 'names ']);
});

test('safety.md#durability: a standby that left is named until the others have all, however long that takes', async () => {
  const { main, context, now, steps } = await aMain([2, 3], [2], 'sync');
  await using _ = main;
  now.slow = [2];
  await restoreDurability(context, 1);
  expect(steps).toEqual(['names 2']);
});

test('safety.md#durability: an admin’s choice of async, too, is with the arbiter before a commit goes on alone', async () => {
  const { main, context, now, steps } = await aMain([2], [2], 'sync', 'async');
  await using _ = main;
  now.isLeaseLost = true;
  await expect(restoreDurability(context, 1)).rejects.toMatchObject({ code: 'LEASE_HELD' });
  expect(steps).toEqual([]);
});

test('safety.md#durability: a new main tells the arbiter that it writes alone, before it does', async () => {
  const { main, context, now, steps } = await aMain([2], [], 'sync');
  await using _ = main;
  now.isLeaseLost = true;
  await expect(recordAsyncBeforeWrites(context)).rejects.toMatchObject({ code: 'LEASE_HELD' });
  now.isLeaseLost = false;
  await recordAsyncBeforeWrites(context);
  expect(steps).toEqual(['record async ']);
});

test('a main whose last secondary was removed takes writes without a lease, and so without a record', async () => {
  const { main, context, now, steps } = await aMain([2], [], 'sync');
  await using _ = main;
  now.isLeaseLost = true;
  await changeMembership(context, (each) => ({ ...each, peers: each.peers.filter(({ node_id: id }) => id === 1) }));
  await recordAsyncBeforeWrites(context);
  expect(steps).toEqual([]);
});

test('safety.md#durability: without an arbiter, the standbys are named and left out all the same', async () => {
  const { main, context, steps } = await aMain([2], [3, 2]);
  await using _ = main;
  main.outside.arbiter = null;
  context.memory.lease = null;
  context.memory.stalledSinceMs = 1;
  await restoreDurability(context, 1);
  expect(steps).toEqual(['names 2,3']);
  expect(namedInFile(context)).toEqual([2, 3]);
  expect(context.memory).toMatchObject({ stalledSinceMs: null, synchronous: { nodeIds: [2, 3] } });
  expect(context.nodeFile.get().journal).toMatchObject([
    { type: 'durability_restored', message: 'Every commit waits for a standby again: "Node 2", "Node 3".' },
  ]);
  await context.nodeFile.update((file) =>
    withMembership(file, (now) => ({ ...now, settings: { ...now.settings, durability: 'async' } })),
  );
  await restoreDurability(context, 1);
  expect(steps).toEqual(['names 2,3', 'names ']);
  expect(context.memory.synchronous?.nodeIds).toEqual([]);
});

test('safety.md#durability: every named standby gets two seconds to catch up', async () => {
  const { main, context, now, steps } = await aMain([], [2, 3]);
  await using _ = main;
  now.slow = [3];
  // The panel looks every 50 ms.
  Object.assign(main.takesMs, {
    'replication.synchronousState': 0,
    'replication.setSynchronousNodes': 0,
    'replication.probeCommitWait': 0,
  });
  const beganMs = main.clock.steadyMs();
  await restoreDurability(context, 1);
  expect(steps).toEqual(['names 2,3', 'names ']);
  expect(main.clock.steadyMs() - beganMs).toBe(2_050);
  const restored = restoreDurability(context, 1);
  await main.clock.runFor(1_500);
  now.slow = [];
  await restored;
  expect(steps.slice(2)).toEqual(['names 2,3', 'record sync 2,3']);
});

test.each([
  ['was never heard', ({ memory }) => void (contactWith({ memory }, 2).heardMs = null)],
  ['has not answered since', (context) => void (contactWith(context, 2).failedMs = bootMs(context))],
  ['gets no WAL', ({ memory }) => void (memory.positions &&= { ...memory.positions, senders: [] })],
  ['may get no WAL, because nobody knows', ({ memory }) => void (memory.positions = null)],
  [
    'only catches up',
    ({ memory }) =>
      void (memory.positions &&= { ...memory.positions, senders: [{ ...senderFor(2), state: 'catchup' }] }),
  ],
  ['has diverged', (context) => says(context, { standing: 'diverged' })],
  ['reads WAL from an archive', (context) => says(context, { receiver_streaming: false })],
] satisfies [string, (context: Server['context']) => void][])(
  'safety.md#durability: no commit waits for a standby that %s',
  async (_, change) => {
    const { main, context, steps } = await aMain([], [2]);
    await using _main = main;
    change(context);
    await restoreDurability(context, 1);
    expect(steps).toEqual([]);
  },
);

function says({ memory }: Server['context'], change: Partial<PeerStatusReply>): void {
  const probe = memory.probes.get(2);
  if (probe?.reply) memory.probes.set(2, { ...probe, reply: { ...probe.reply, ...change } });
}

test('safety.md#durability: a standby that failed once and was heard again counts', async () => {
  const { main, context, steps } = await aMain([], [2]);
  await using _ = main;
  contactWith(context, 2).failedMs = bootMs(context) - 1;
  await restoreDurability(context, 1);
  expect(steps).toEqual(['names 2', 'record sync 2']);
});

test('safety.md#durability: a main that has no lease, or has lost it, changes nobody’s names', async () => {
  const { main, context, steps } = await aMain([2], []);
  await using _ = main;
  const { lease } = context.memory;
  for (const now of [null, lease && { ...lease, lost: true }]) {
    context.memory.lease = now;
    await expect(degradeDurability(context, 1)).rejects.toMatchObject({ code: 'LEASE_HELD' });
  }
  expect(steps).toEqual([]);
});

test.each([
  ['there is no arbiter', ({ main }) => void (main.outside.arbiter = null)],
  ['this server has no lease', ({ context }) => void (context.memory.lease = null)],
  [
    'an admin lets it write without the arbiter',
    ({ context }) =>
      context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, arbiter_override: { term: 1 } }))),
  ],
  ['it says so already', ({ main }) => void (main.outside.arbiter = arbiterWith({}))],
] satisfies [string, (made: Awaited<ReturnType<typeof aMain>>) => unknown][])(
  'safety.md#durability: a new main writes nothing into the arbiter’s record if %s',
  async (_, change) => {
    const made = await aMain([2], [], 'sync');
    await using _main = made.main;
    await change(made);
    const before = made.context.nodeFile.get();
    await recordAsyncBeforeWrites(made.context);
    expect(made.steps).toEqual([]);
    expect(made.context.nodeFile.get()).toBe(before);
  },
);

test('safety.md#durability: sync is recorded only once a commit was seen to wait', async () => {
  const { main, context, now, steps } = await aMain([], [2]);
  await using _ = main;
  // Somebody has removed the names by hand.
  await changeMembership(context, (each) => withDurability(each, [2], '2026-01-01T00:00:00.000Z'));
  now.hasReloaded = false;
  await restoreDurability(context, 1);
  expect([steps, namedInFile(context)]).toEqual([['names 2'], []]);
  expect(main.calls.filter((call) => call === 'replication.probeCommitWait')).toHaveLength(8);
  now.hasReloaded = true;
  await restoreDurability(context, 1);
  expect([steps, namedInFile(context)]).toEqual([['names 2', 'record sync 2'], [2]]);
});

test('safety.md#durability: a second standby does not turn an unproved record into sync', async () => {
  const { main, context, now, steps } = await aMain([2], [2, 3]);
  await using _ = main;
  now.hasReloaded = false;
  await restoreDurability(context, 1);
  expect([steps, namedInFile(context)]).toEqual([['names 2,3'], undefined]);
});
