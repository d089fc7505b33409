/** Tests a main that was replaced and removed while it was off (docs/safety.md#leavers). */
import { Fault } from '@proxpanel/contracts/fault';
import { emptyMemory } from '@proxpanel/failover/decision/observation';
import { expect, test } from 'vitest';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { performDecision, waitForStartedActions } from './perform-decision.ts';

const removed = () => Promise.reject(new Fault('NODE_REMOVED', 'This server was removed from the cluster.'));
const silent = () => Promise.reject(new Fault('MAIN_TIMEOUT', 'No answer.'));

test.each([
  ['leaves the cluster if every member says that it was removed', removed, 'recovery', true],
  ['stays if only one member says so', silent, 'recovery', false],
  ['stays if its database takes writes meanwhile', removed, 'writable', false],
] as const)('safety.md#leavers: a main that has come back %s', async (_, third, state, leaves) => {
  const replication = { setSynchronousNodes: () => undefined, timelineHistory: () => ({ timeline: 1, forks: [] }) };
  await using main = await aServerInMemory({}, { replication });
  const { context, members, outside, calls } = main;
  Object.assign(context, { redis: { stopFollowing: () => Promise.resolve() } });
  Object.assign(members.get(2)?.answers ?? {}, { confirmMain: removed });
  Object.assign(members.get(3)?.answers ?? {}, { confirmMain: third });
  outside.seeDatabase(state);
  performDecision(context, {
    actions: [{ kind: 'ask_confirmation' }],
    memory: emptyMemory,
    rules: [32],
    blockers: [],
    countdownMs: null,
    deadlineMs: null,
    sentence: 'It asks.',
  });
  await waitForStartedActions(context);
  expect(calls).toContain('confirmMain 3');
  expect([context.nodeFile.get().membership === null, calls.includes('guard.stop')]).toEqual([leaves, leaves]);
});
