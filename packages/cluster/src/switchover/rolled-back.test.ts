/**
 * Tests what a switchover says after it was rolled back: for how long nobody could write, and the candidate's own reason.
 */
import { expect, test } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { answerDiscard } from './answer-discard.ts';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { measureWritePause } from '../operations/run-plan.ts';
import { testClock, testRandom } from '../testing/test-clock.ts';

const id = 'aaaaaaaa-0000-4000-8000-000000000000';
const phase = { name: 'shut_gate', state: 'completed', detail: null, finished_at: null } as const;
const operation = {
  id,
  started_at: '2026-01-01T00:00:00.000Z',
  phases: [{ ...phase, started_at: '2026-01-01T00:00:10.000Z' }],
} as unknown as Operation;

/** Creates a main whose clocks go on by 2 s each time the panel looks at the database. */
function mainOf(database: { state: string; sentence: string }, roles: { writesAllowed: boolean; sentence: string }) {
  let seconds = 100;
  const look = () => {
    seconds += 2;
    return Promise.resolve(database);
  };
  const clock = {
    bootSeconds: () => seconds,
    nowMs: () => Date.parse('2026-01-01T00:00:10.000Z') + (seconds - 100) * 1_000,
  };
  const memory = createClusterMemory();
  return { clock, memory, database: { look }, roles: { view: () => roles } } as unknown as ClusterContext;
}

const open = { writesAllowed: true, sentence: 'Writes are accepted.' };
const writable = { state: 'writable', sentence: 'PostgreSQL takes writes.' };

test('the pause is counted from the shut gate, by the clock that does not jump', async () => {
  const context = mainOf(writable, open);
  const seen = { lsn: null, timeline: null, systemIdentifier: null };
  context.memory.handover.shut = { operationId: id, atBootMs: 75_000, ...seen };
  const pause = await measureWritePause(context, operation);
  expect(pause).toMatchObject({
    ms: 27_000,
    sentence: 'This server is main as before. Nobody could write for 27 s.',
  });
});

test('a panel that was restarted meanwhile knows the pause by the file of the operation', async () => {
  expect((await measureWritePause(mainOf(writable, open), operation)).ms).toBe(2_000);
});

test.each([
  ['the database waits', { state: 'recovery', sentence: 'It is in recovery.' }, { ...open, writesAllowed: false }],
  ['the database is down', { state: 'down', sentence: 'It is down.' }, open],
  ['the gate is shut', writable, { writesAllowed: false, sentence: 'Another server is main.' }],
])('nobody is told that writes go on where they do not: %s', async (_, database, roles) => {
  const { sentence } = await measureWritePause(mainOf(database, roles), operation);
  expect(sentence).toContain('takes none yet');
  expect(sentence).not.toContain('main as before');
});

const discarded = { discarded: true, promoted: false, term: 0 };

test('the candidate tells what its half failed at, and nothing where it never began', async () => {
  const membership = membershipOf({ node_id: 2, main_node_id: 1, peers: [peerOf(1), peerOf(2)] });
  await using temporary = await temporaryNodeFile(membership);
  const failed = { ...phase, name: 'reach_end', state: 'failed', detail: 'Replay is paused.' };
  let known: object | null = { id, state: 'failed', phases: [phase, failed] };
  const context = {
    log: recordingLog(),
    memory: createClusterMemory(),
    nodeFile: temporary.file,
    clock: testClock({ bootSeconds: () => 1, bootId: () => 'boot', nowMs: () => 0 }),
    random: testRandom,
    database: { look: () => Promise.resolve({ state: 'recovery' }), view: () => ({ state: 'recovery' }) },
    operationFiles: { read: () => Promise.resolve(known), list: () => Promise.resolve([]) },
    replication: { restoreDelays: () => Promise.resolve() },
  } as unknown as ClusterContext;
  expect(await answerDiscard(context, { operation_id: id }, 1)).toEqual({ ...discarded, reason: 'Replay is paused.' });
  known = null;
  expect(await answerDiscard(context, { operation_id: id }, 1)).toEqual(discarded);
  // Meanwhile this server has begun to take over by itself, with a lease and a term of its own.
  context.memory.operation = { ...operation, id: 'bbbbbbbb-0000-4000-8000-000000000000', state: 'running' };
  expect(await answerDiscard(context, { operation_id: id }, 1)).toMatchObject({ discarded: false, promoted: false });
});

test('safety.md#grant: a new main whose PostgreSQL crashed and came up read-only has not given the role back', async () => {
  const membership = membershipOf({ node_id: 2, main_node_id: 2, peers: [peerOf(1), peerOf(2)] });
  await using temporary = await temporaryNodeFile(membership);
  const context = {
    log: recordingLog(),
    memory: createClusterMemory(),
    nodeFile: temporary.file,
    clock: testClock({ bootSeconds: () => 1, bootId: () => 'boot', nowMs: () => 0 }),
    database: { look: () => Promise.resolve({ state: 'recovery' }), view: () => ({ state: 'recovery' }) },
    operationFiles: { read: () => Promise.resolve({ id, state: 'completed', phases: [] }) },
  } as unknown as ClusterContext;
  expect(await answerDiscard(context, { operation_id: id }, 1)).toMatchObject({ discarded: false, promoted: true });
  expect(temporary.file.get().membership?.handover).toBeNull();
});
