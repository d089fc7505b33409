/** Tests what main writes into the arbiter with each renewal, and what a secondary reads there (docs/safety.md#position). */
import { behindMs } from '@proxpanel/failover/replication/end-of-wal';
import { expect, test } from 'vitest';
import type { EndRecord } from '../ports/arbiter-ports.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { renewLease } from '../lease/hold-lease.ts';
import { saveMainsEnd, restoreMainsEnd } from './save-mains-end.ts';
import { arbitersEndOf, lastMainsPosition, mainsEndOf } from './note-mains-end.ts';
import { observeReplication } from './observe-replication.ts';
import { describeReplacedMain } from '../promotion/evaluate-promotion.ts';
import { readArbiter } from '../lease/read-arbiter.ts';
import { aSecondaryInMemory, arbiterWith } from '../testing/secondary-in-memory.ts';

const signal = new AbortController().signal;

test('safety.md#position: a renewal that was seen counts from the look before it, less the age of its position', async () => {
  await using secondary = await aSecondaryInMemory();
  const { context, outside, pass } = secondary;
  outside.arbiter = arbiterWith({});
  await readArbiter(context, signal);
  pass(5_000);
  await readArbiter(context, signal);
  pass(1_000);
  outside.arbiter = arbiterWith({ renewal: 2, lsn: 0x4000000n, lsnAgeMs: 700 });
  await readArbiter(context, signal);
  expect(lastMainsPosition(context)).toEqual({ lsn: 0x4000000n, askedMs: 104_300 });
  expect(mainsEndOf(context)?.couldWriteMs).toBe(105_000);
  // The lease is not renewed any more, so main gives no sign of life.
  pass(60_000);
  await readArbiter(context, signal);
  expect(mainsEndOf(context)).toMatchObject({ askedMs: 104_300, couldWriteMs: 105_000 });
  outside.arbiter = arbiterWith({ renewal: 3, lsn: 0x4000000n, lsnAgeMs: 5_000, databaseState: 'down' });
  await readArbiter(context, signal);
  expect(mainsEndOf(context)?.couldWriteMs).toBe(105_000);
});

test.each([
  ['the same position', 0x4000000n],
  ['a later position', 0x5000000n],
])('an arbiter that returns after main has died, with %s, does not move the begin of the loss', async (_, lsn) => {
  await using secondary = await aSecondaryInMemory();
  const { context, outside, pass } = secondary;
  outside.arbiter = arbiterWith({});
  await readArbiter(context, signal);
  const aliveAt = outside.wallMs;
  pass(1_000);
  outside.arbiter = arbiterWith({ renewal: 2, lsn: 0x4000000n, lsnAgeMs: 0 });
  await readArbiter(context, signal);
  pass(36_000);
  outside.arbiter = arbiterWith({ renewal: 3, lsn, lsnAgeMs: 0 }, { main: null });
  await readArbiter(context, signal);
  const { lost_known_at: knownAt } = describeReplacedMain(context);
  expect(Date.parse(knownAt ?? '')).toBe(aliveAt);
});

test('the time at which a position was saved is not the begin of the loss', async () => {
  await using secondary = await aSecondaryInMemory();
  const { context, outside, pass } = secondary;
  outside.arbiter = arbiterWith({});
  await readArbiter(context, signal);
  pass(90_000);
  await saveMainsEnd(context);
  Object.assign(context, { memory: createClusterMemory() });
  restoreMainsEnd(context);
  expect(describeReplacedMain(context).lost_known_at).toBeNull();
});

test('safety.md#fresh: after a power cut the arbiter still tells how far main came', async () => {
  await using secondary = await aSecondaryInMemory();
  const { context, outside, pass } = secondary;
  outside.arbiter = arbiterWith({});
  await readArbiter(context, signal);
  expect(await saveMainsEnd(context)).toBe(true);
  pass(3_600_000);
  Object.assign(context, { memory: createClusterMemory() });
  restoreMainsEnd(context);
  expect(mainsEndOf(context)?.absence).toMatchObject({ forMs: 3_600_000 });
  outside.arbiter = arbiterWith({ renewal: 9, lsn: 0x5000000n }, { main: null });
  await readArbiter(context, signal);
  expect(mainsEndOf(context)?.absence).toBeNull();
  expect(lastMainsPosition(context)?.lsn).toBe(0x5000000n);
});

test('safety.md#fresh: what main wrote while this server reached nobody is as old as that silence', async () => {
  await using secondary = await aSecondaryInMemory();
  const { context, outside, pass } = secondary;
  outside.arbiter = arbiterWith({});
  await readArbiter(context, signal);
  pass(3_600_000);
  outside.arbiter = arbiterWith({ renewal: 9, lsn: 0x4000000n }, { main: null });
  await readArbiter(context, signal);
  const end = mainsEndOf(context);
  expect(end === null ? null : behindMs(end, 0x3000000n)).toBe(3_600_000);
});

test('safety.md#fresh: that main was promoted again does not make old missing writes new', async () => {
  await using secondary = await aSecondaryInMemory();
  const { context, outside, pass } = secondary;
  outside.arbiter = arbiterWith({});
  await readArbiter(context, signal);
  pass(3_600_000);
  outside.arbiter = arbiterWith({ renewal: 9, timeline: 2, lsn: 0x4000000n }, { main: null });
  await readArbiter(context, signal);
  const end = mainsEndOf(context);
  expect(end === null ? null : behindMs(end, 0x3000000n)).toBe(3_600_000);
});

test('safety.md#lease: of an arbiter that lost data main’s position is unknown until main has written it anew', async () => {
  await using secondary = await aSecondaryInMemory();
  const { context, outside, pass } = secondary;
  outside.arbiter = arbiterWith({ renewal: 5 });
  await readArbiter(context, signal);
  await saveMainsEnd(context);
  // An admin restored the arbiter from a snapshot while this panel was away.
  pass(1_000);
  Object.assign(context, { memory: createClusterMemory() });
  restoreMainsEnd(context);
  const acknowledged = [{ nodeId: 2, lsn: 0x2000000n }];
  outside.arbiter = arbiterWith({ renewal: 2, lsn: 0x2000000n, acknowledged }, { revision: 40 });
  for (let look = 0; look < 2; look += 1) {
    await readArbiter(context, signal);
    expect(arbitersEndOf(context)).toBeNull();
    expect(mainsEndOf(context)?.absence).not.toBeNull();
  }
  outside.arbiter = arbiterWith({ renewal: 6, lsn: 0x3100000n, acknowledged }, { revision: 41 });
  await readArbiter(context, signal);
  expect(arbitersEndOf(context)?.acknowledged).toEqual(acknowledged);
  expect(lastMainsPosition(context)?.lsn).toBe(0x3100000n);
});

test('safety.md#position: a renewal waits neither for PostgreSQL nor for the arbiter to take the position', async () => {
  await using server = await aSecondaryInMemory({ node_id: 1 });
  const { context, outside, pass } = server;
  const written: { end: EndRecord; done: PromiseWithResolvers<boolean> }[] = [];
  Object.assign(context.arbiter, {
    renewLease: () => Promise.resolve({ renewed: true, startedMs: outside.bootMs, ttlMs: 10_000 }),
    writeEnd: (_cluster: string, _lease: string, end: EndRecord) => {
      const done = Promise.withResolvers<boolean>();
      written.push({ end, done });
      return done.promise;
    },
  } satisfies Partial<ClusterContext['arbiter']>);
  context.memory.lease = { leaseId: '7', term: 1, ttlMs: 10_000, renewedMs: 0, lost: false };
  outside.seeDatabase('writable');
  outside.positions = { ...outside.positions, inRecovery: false, currentLsn: 0x4000000n, replayLsn: null };
  await observeReplication(context);
  pass(2_000);
  await renewLease(context);
  pass(2_000);
  // The first write of main's position has not ended yet.
  await renewLease(context);
  expect(context.memory.lease.renewedMs).toBe(104_000);
  expect(written.map(({ end }) => end)).toMatchObject([{ lsn: 0x4000000n, lsnAgeMs: 2_000, renewal: 102_000 }]);
  written[0]?.done.reject(new Error('no space'));
  await expect.poll(() => context.memory.standingFaults.get('arbiter_position')).toMatch(/no space/);
  await renewLease(context);
  expect(written[1]?.end).toMatchObject({ lsnAgeMs: 4_000, renewal: 104_000 });
  written[1]?.done.resolve(true);
  await expect.poll(() => context.memory.standingFaults.size).toBe(0);
});
