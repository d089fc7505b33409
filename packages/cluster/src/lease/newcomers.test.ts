/** Tests when main assumes a promise, and when the arbiter lists a server that has joined (docs/safety.md#newcomers). */
import { writeDeadlineMs } from '@proxpanel/failover/decision/lease';
import { expect, test } from 'vitest';
import { observeForDecision, policyOf } from '../observing/observe-for-decision.ts';
import { requireMembership } from '../state/membership.ts';
import { recordContact } from '../state/peer-contact.ts';
import { peerOf } from '../testing/node-file.ts';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { renewLease } from './hold-lease.ts';
import { askPromises } from './promises.ts';
import { readArbiter } from './read-arbiter.ts';

const TTL_MS = 10_000;

/** Creates a main whose only other member answers nothing. It has the lease, unless `view` says otherwise. */
async function aMainWithSilentMember(heartbeatAt: string | null, memberNodeIds: readonly number[], view = {}) {
  const written: number[][] = [];
  const writeMembers = (_cluster: never, _lease: never, nodeIds: number[]): boolean => written.push(nodeIds) > 0;
  const listNodes = () => [{ id: 2, last_heartbeat_at: heartbeatAt, removed_at: null }];
  const server = await aServerInMemory(
    { peers: [peerOf(1), peerOf(2)] },
    { arbiter: { writeMembers }, rows: { listNodes } },
  );
  const { context, outside, clock } = server;
  outside.arbiter = arbiterWith({}, { memberNodeIds, ...view });
  const look = (): Promise<void> => readArbiter(context, clock.timeout(3_000));
  await look();
  return {
    context,
    written,
    look,
    /** Returns whether a round of promises lets main write for longer than its lease does. */
    async gainsByPromises(): Promise<boolean> {
      const membership = requireMembership(context.nodeFile.get());
      const deadlineMs = () => writeDeadlineMs(observeForDecision(context, membership), policyOf(context, membership));
      const beforeMs = deadlineMs();
      await askPromises(context, TTL_MS);
      return deadlineMs() !== beforeMs;
    },
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}

test('safety.md#newcomers: a server that was never heard can take no lease, and main needs no promise of it', async () => {
  await using main = await aMainWithSilentMember(null, [1]);
  expect(main.written).toEqual([]);
  expect(await main.gainsByPromises()).toBe(true);
});

test.each([
  ['the arbiter lists it', null, [1, 2]],
  ['an earlier main has heard it', '2030-01-01T00:00:00.000Z', [1]],
])('safety.md#newcomers: no promise is assumed if %s', async (_, heartbeatAt, memberNodeIds) => {
  await using main = await aMainWithSilentMember(heartbeatAt, memberNodeIds);
  expect(await main.gainsByPromises()).toBe(false);
});

test('safety.md#newcomers: once it is heard it must promise, and it is listed when the lease outlasts the assumed promise', async () => {
  await using main = await aMainWithSilentMember(null, [1]);
  await main.gainsByPromises();
  recordContact(main.context, 2);
  expect(await main.gainsByPromises()).toBe(false);
  await main.look();
  expect(main.written).toEqual([]);
  await renewLease(main.context);
  await main.look();
  expect(main.written).toEqual([[1, 2]]);
});

test.each([
  ['is assumed if no lease exists', { main: null }, true],
  ['is not assumed after a later term', { main: null, term: 2 }, false],
  ['is not assumed if the arbiter has lost its data', { main: null, term: null }, false],
  ['is not assumed if another server has the lease', { main: { ...arbiterWith({}).main, nodeId: 3 } }, false],
])('safety.md#newcomers: without a lease, its promise %s', async (_, view, isAssumed) => {
  await using main = await aMainWithSilentMember(null, [1], view);
  expect(await main.gainsByPromises()).toBe(isAssumed);
});
