/**
 * docs/safety.md#returned-main: tests what main saves about the end of its own WAL, and when it reads where its WAL really
 * ends.
 */
import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import type { ClusterContext } from '../loops/cluster-context.ts';
import { evaluateLostWal, saveOwnWalPosition, waitForEndOfReplay } from './returned-main.ts';
import { withMembership } from '../state/membership.ts';
import { aSecondaryInMemory } from '../testing/secondary-in-memory.ts';

const never = new AbortController().signal;

/** Creates node 2 as main. Node 1 follows it. */
async function aMain() {
  const server = await aSecondaryInMemory({ main_node_id: 2 });
  const { context, outside } = server;
  const writesAt = (lsn: bigint): void => {
    outside.database = { ...outside.database, state: 'writable' };
    context.memory.positions = { ...outside.positions, inRecovery: false, currentLsn: lsn };
  };
  return { ...server, writesAt, kept: () => context.nodeFile.get().membership?.own_end ?? null };
}

/** Makes the replay take 5 s. It then ends at the LSN `end`, or fails with the error `end`. */
function letReplayEnd({ replication }: ClusterContext, pass: (ms: number) => void, end: bigint | Fault): void {
  replication.endOfWal = () => {
    pass(5_000);
    return typeof end === 'bigint' ? Promise.resolve(end) : Promise.reject(end);
  };
}

test('main keeps how far it has written at once in each boot of its machine, and then once a minute', async () => {
  await using main = await aMain();
  const { context, outside, pass, writesAt, kept } = main;
  await saveOwnWalPosition(context);
  expect(kept()).toBeNull();
  writesAt(0x3000000n);
  await saveOwnWalPosition(context);
  expect(kept()).toEqual({ lsn: '0/3000000', boot: { boot_id: 'this-boot', boot_ms: 100_000 } });
  writesAt(0x4000000n);
  pass(59_999);
  await saveOwnWalPosition(context);
  expect(kept()?.lsn).toBe('0/3000000');
  pass(1);
  await saveOwnWalPosition(context);
  expect(kept()?.lsn).toBe('0/4000000');
  Object.assign(outside, { bootId: 'next-boot', bootMs: 20_000 });
  writesAt(0x5000000n);
  await saveOwnWalPosition(context);
  expect(kept()).toEqual({ lsn: '0/5000000', boot: { boot_id: 'next-boot', boot_ms: 20_000 } });
});

test('after a start of its machine it waits for the end of its replay, once, and is not whole before', async () => {
  await using main = await aMain();
  const { context, outside, pass, writesAt } = main;
  writesAt(0x3000000n);
  await saveOwnWalPosition(context);
  outside.database = { ...outside.database, state: 'recovery' };
  letReplayEnd(context, pass, 0x2000000n);
  await waitForEndOfReplay(context, never);
  // Only PostgreSQL has crashed, not the machine.
  expect([context.memory.endOfWal, evaluateLostWal(context).state]).toEqual([null, 'whole']);
  outside.bootId = 'next-boot';
  expect(evaluateLostWal(context).state).toBe('comparing');
  await waitForEndOfReplay(context, never);
  const seen = { lsn: 0x2000000n, atMs: 105_000 };
  expect(context.memory.endOfWal).toEqual(seen);
  await waitForEndOfReplay(context, never);
  expect([context.memory.endOfWal, evaluateLostWal(context).state]).toEqual([seen, 'comparing']);
});

test('a replay that does not end is said on the page; one that an admin ended by a promotion is not', async () => {
  await using main = await aMain();
  const { context, outside, pass, writesAt } = main;
  writesAt(0x3000000n);
  await saveOwnWalPosition(context);
  Object.assign(outside, { bootId: 'next-boot', database: { ...outside.database, state: 'recovery' } });
  letReplayEnd(context, pass, new Fault('NOT_SECONDARY', 'It is not in recovery.'));
  await waitForEndOfReplay(context, never);
  expect(context.memory.standingFaults.size).toBe(0);
  letReplayEnd(context, pass, new Fault('BLOCKED', 'The replay is paused.'));
  await waitForEndOfReplay(context, never);
  expect(context.memory.standingFaults.get('end_of_wal')).toContain('The replay is paused.');
  letReplayEnd(context, pass, 0x3000000n);
  await waitForEndOfReplay(context, never);
  expect(context.memory.standingFaults.size).toBe(0);
});

const fence = { kind: 'ordered', at: '2026-01-01T00:00:00.000Z', reason: 'Work.', term: 1 } as const;

test.each([
  ['it is a secondary', { main_node_id: 1 }],
  ['an admin has shut its writes', { fence }],
  ['it has no other member', { peers: [] }],
])('a server whose WAL nobody compares with another one saves and awaits no end of it: %s', async (_, changes) => {
  await using main = await aMain();
  const { context, outside, pass, writesAt, kept } = main;
  writesAt(0x3000000n);
  await saveOwnWalPosition(context);
  await context.nodeFile.update((file) => withMembership(file, (now) => ({ ...now, ...changes })));
  Object.assign(outside, { bootId: 'next-boot' });
  writesAt(0x4000000n);
  await saveOwnWalPosition(context);
  outside.database = { ...outside.database, state: 'recovery' };
  letReplayEnd(context, pass, 0x2000000n);
  await waitForEndOfReplay(context, never);
  expect([kept()?.lsn, context.memory.endOfWal]).toEqual(['0/3000000', null]);
});

test('a server that belongs to no cluster has lost nothing that another one holds', async () => {
  await using main = await aMain();
  await main.context.nodeFile.update((file) => ({ ...file, membership: null }));
  await saveOwnWalPosition(main.context);
  expect(evaluateLostWal(main.context).state).toBe('whole');
});

test('safety.md#copies: a server saves no end of its WAL while it is not certain that it is main, or its database is not', async () => {
  await using main = await aMain();
  const { context, outside, writesAt, kept } = main;
  const { view } = context.roles;
  writesAt(0x3000000n);
  Object.assign(context.roles, { view: () => ({ gateShutBy: 'asking' }) });
  await saveOwnWalPosition(context);
  Object.assign(context.roles, { view });
  outside.database = { ...outside.database, state: 'down' };
  await saveOwnWalPosition(context);
  expect(kept()).toBeNull();
});

test('the end of the replay is read in recovery only, and an unexpected error is not swallowed', async () => {
  await using main = await aMain();
  const { context, outside, pass, writesAt } = main;
  writesAt(0x3000000n);
  await saveOwnWalPosition(context);
  outside.bootId = 'next-boot';
  letReplayEnd(context, pass, 0x2000000n);
  await waitForEndOfReplay(context, never);
  expect(context.memory.endOfWal).toBeNull();
  outside.database = { ...outside.database, state: 'recovery' };
  context.replication.endOfWal = () => Promise.reject(new TypeError('A bug in the code.'));
  await expect(waitForEndOfReplay(context, never)).rejects.toThrow('A bug in the code.');
});

test('a main that has not read its position yet keeps none', async () => {
  await using main = await aMain();
  main.outside.seeDatabase('writable');
  await saveOwnWalPosition(main.context);
  expect(main.kept()).toBeNull();
});
