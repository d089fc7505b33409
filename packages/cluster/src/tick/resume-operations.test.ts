import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { PLANS } from '@proxpanel/failover/operations/plans';
import { say } from '@proxpanel/contracts/messages/say';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import type { Membership } from '../ports/node-file.ts';
import { createOperationLock } from '../state/operation-lock.ts';
import { createRoleState } from '../state/role-state.ts';
import { membershipOf, peerOf, recordingLog, temporaryNodeFile } from '../testing/node-file.ts';
import { testClock, testRandom } from '../testing/test-clock.ts';
import { resumeOperations } from './resume-operations.ts';

const begunAt = '2026-01-01T00:00:00.000Z';
const shutAt = '2026-01-01T00:00:05.000Z';

/** An admin's promotion of node 1, cut off at its step `checkpoint`. */
function cutOffPromotion(): Operation {
  const { steps } = PLANS.emergency_promotion;
  const reached = steps.findIndex(({ name }) => name === 'checkpoint');
  const stateAt = (place: number) => (place < reached ? 'completed' : place === reached ? 'running' : 'pending');
  return {
    id: randomUUID(),
    kind: 'emergency_promotion',
    state: 'running',
    actor: 'admin',
    reason: null,
    started_at: begunAt,
    finished_at: null,
    outcome: null,
    granted: false,
    without_arbiter: false,
    from_node_id: 2,
    to_node_id: 1,
    phases: steps.map(({ name }, place) => ({
      name,
      state: stateAt(place),
      started_at: begunAt,
      finished_at: begunAt,
      detail: null,
    })),
  } as unknown as Operation;
}

/** Creates node 1, whose database is read-only. `calls` gets what it says to node 2. */
async function aRestartedServer(changes: Partial<Membership>, operation: Operation, status: object | null = null) {
  const temporary = await temporaryNodeFile(membershipOf({ peers: [peerOf(1), peerOf(2)], ...changes }));
  const view = { state: 'recovery', timeline: 2, sentence: '' } as const;
  const database = { view: () => view, look: () => Promise.resolve(view), onChange: () => () => undefined };
  const files = new Map([[operation.id, operation]]);
  const calls: string[] = [];
  const context = {
    log: recordingLog(),
    clock: testClock({ nowMs: () => 1_000 }),
    random: testRandom,
    database,
    memory: createClusterMemory(),
    nodeFile: temporary.file,
    lock: createOperationLock(),
    arbiter: { configured: false },
    ending: new AbortController().signal,
    own: { apiUrl: 'http://127.0.0.1', address: '127.0.0.1', walTimeoutMs: 1, version: '1.0.0' },
    roles: createRoleState(database as never, temporary.file),
    operationFiles: {
      list: () => Promise.resolve([...files.values()]),
      read: (id: string) => Promise.resolve(files.get(id) ?? null),
      save: (next: Operation) => Promise.resolve(void files.set(next.id, next)),
    },
    peers: {
      call: (name: string) => {
        calls.push(name);
        if (name === 'peerStatus' && status !== null) return Promise.resolve({ body: status, roundTripMs: 0 });
        return Promise.reject(new Fault('BLOCKED', 'This test needs no answer.'));
      },
    },
  } as unknown as ClusterContext;
  return {
    context,
    calls,
    saved: () => files.get(operation.id),
    membership: () => temporary.file.get().membership,
    [Symbol.asyncDispose]: () => temporary[Symbol.asyncDispose](),
  };
}

const own = { promotion_id: randomUUID(), term: 2, timeline: 2, fork_lsn: '0/3000000', node_id: 1, at: begunAt };

test.each([
  ['another main of its term, and no admin has chosen', 2, 'equal_term'],
  ['the main of a newer term', 3, 'superseded'],
] as const)('safety.md#terms: a promotion does not go on after this server met %s', async (_, term, kind) => {
  const operation = cutOffPromotion();
  const fence = { kind, term, at: shutAt, reason: 'Another main was met.' };
  await using server = await aRestartedServer({ term, main_node_id: 2, promotions: [own], fence }, operation);
  await resumeOperations(server.context, [operation]);
  await expect.poll(() => server.saved()?.state).toBe('failed');
  // To continue would claim the next term, and announce it to the other main, which would then shut its writes.
  expect(server.calls).toEqual([]);
  expect(server.membership()).toMatchObject({ term, fence });
});

test('safety.md#terms: a promotion does not go on if another server has become main in the meantime', async () => {
  const operation = cutOffPromotion();
  const status = {
    node_id: 2,
    role: 'main',
    effective_role: 'main',
    term: 3,
    main_node_id: 2,
    database_state: 'writable',
    timeline: 3,
    promotions: [],
    promotions_whole: false,
    forks: [],
    receive_lsn: null,
    replay_lsn: null,
    write_lsn: null,
    write_lsn_age_ms: 0,
    end_after_restart: null,
    hold: null,
    last_failover: null,
    standing: 'following',
    version: '1.0.0',
    at: begunAt,
  };
  await using server = await aRestartedServer({ term: 2, main_node_id: 2 }, operation, status);
  await resumeOperations(server.context, [operation]);
  await expect.poll(() => server.saved()?.state).toBe('failed');
  expect(server.calls).toEqual(['peerStatus']);
  expect(server.membership()).toMatchObject({ term: 3, main_node_id: 2 });
});

test('safety.md#terms: a server that had become main before the restart does not take writes by its old promotion', async () => {
  // The old main may take writes again, because it has not heard of this one. The panel's loop asks for that first.
  const operation = cutOffPromotion();
  await using server = await aRestartedServer({ term: 2, main_node_id: 1, promotions: [own] }, operation);
  await resumeOperations(server.context, [operation]);
  expect(server.saved()?.state).toBe('failed');
  expect(server.calls).toEqual(['peerStatus']);
  expect(server.membership()).toMatchObject({ term: 2, main_node_id: 1 });
});

test('a promotion that an admin began on a server that was shut before goes on', async () => {
  const operation = { ...cutOffPromotion(), started_at: '2026-01-01T00:00:10.000Z' };
  const fence = { kind: 'superseded', term: 2, at: shutAt, reason: 'Another main was met.' } as const;
  await using server = await aRestartedServer({ term: 2, main_node_id: 2, fence }, operation);
  await resumeOperations(server.context, [operation]);
  await expect.poll(() => server.calls).toContain('announce');
});

test('a promotion goes on after the operation that the loop has begun since the start of the panel', async () => {
  const operation = cutOffPromotion();
  await using server = await aRestartedServer({ term: 2, main_node_id: 2 }, operation);
  const { context } = server;
  const other = Promise.withResolvers<undefined>();
  const ended = context.lock.run(say('the resumption of main'), () => other.promise);
  // The other operation ends during the first wait.
  const sleep = async (): Promise<void> => {
    other.resolve(undefined);
    await ended;
  };
  Object.assign(context, { clock: testClock({ ...context.clock, sleep }) });
  await resumeOperations(context, [operation]);
  await expect.poll(() => server.calls).toContain('announce');
});
