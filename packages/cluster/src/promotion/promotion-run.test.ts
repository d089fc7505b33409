/** Tests the steps of a promotion that fail or run again (docs/safety.md#promotion). */
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { expect, test } from 'vitest';
import { arbiterWith } from '../testing/secondary-in-memory.ts';
import { aServerInMemory, type OtherAnswers } from '../testing/server-in-memory.ts';
import type { LeaseRequest } from '../ports/arbiter-ports.ts';
import { promotionRun } from './fail-over.ts';
import { takeLeaseStep } from './take-lease-step.ts';

const operation = {
  id: 'a3f0c1de-0000-4000-8000-000000000009',
  kind: 'emergency_promotion',
  actor: 'admin',
  without_arbiter: false,
} as Operation;
const failed = { step: 'promote_database', reason: { sentence: 'It hangs.' }, pause: null };

/** Creates node 2, which has taken the lease to become main. */
async function aCandidate(replication: OtherAnswers['replication'] = {}) {
  const candidate = await aServerInMemory({ node_id: 2 }, { replication });
  const { context, outside } = candidate;
  outside.arbiter = arbiterWith({}, { main: null });
  await takeLeaseStep(context, { ...operation, kind: 'automatic_failover' }, candidate.clock.timeout(5_000));
  return candidate;
}

test('safety.md#lease: a promotion that failed keeps no lease, so that another server can be main', async () => {
  await using candidate = await aCandidate();
  const { context, outside } = candidate;
  expect(outside.arbiter?.main).toMatchObject({ nodeId: 2, term: 2 });
  const run = promotionRun(operation);
  // A main that takes writes needs its lease, whatever else has failed.
  outside.seeDatabase('writable');
  Object.assign(context.rows, { appendEvents: () => Promise.resolve() });
  await run.onFailed(context, operation, failed);
  expect(outside.arbiter?.main).toMatchObject({ nodeId: 2 });
  outside.seeDatabase('recovery');
  await run.onFailed(context, operation, failed);
  expect([outside.arbiter?.main, context.memory.lease]).toEqual([null, null]);
});

test('safety.md#slots: the slots of the others are there before the promotion, which begins once', async () => {
  const done: string[] = [];
  const step = (name: string) => () => void done.push(name);
  await using candidate = await aCandidate({
    createSlot: (name: string) => void done.push(name),
    writeHbaBlock: step('access'),
    prepareCandidate: step('end readers'),
    clearStandbySource: step('follow nobody'),
  });
  const { context, clock, outside, calls } = candidate;
  const { prepare_candidate: prepare, promote_database: promote } = promotionRun(operation).steps;
  await prepare?.(context, operation, clock.timeout(30_000));
  expect(done).toEqual(['replica_1', 'replica_3', 'access', 'end readers', 'follow nobody']);
  await promote?.(context, operation, clock.timeout(300_000));
  // After a restart of the panel, the steps run again.
  calls.length = 0;
  expect(await prepare?.(context, operation, clock.timeout(30_000))).toMatchObject({ skipped: true });
  expect(await promote?.(context, operation, clock.timeout(300_000))).toMatchObject({ skipped: true });
  expect([outside.database.state, calls]).toEqual(['writable', []]);
});

test('safety.md#lease: an admin’s promotion waits for the lease of a silent main, and does not take it away', async () => {
  await using candidate = await aServerInMemory({ node_id: 2 });
  const { context, outside, clock } = candidate;
  outside.arbiter = arbiterWith({});
  const taken = takeLeaseStep(context, operation, clock.timeout(60_000));
  await clock.runFor(8_000);
  expect(context.nodeFile.get().membership?.term).toBe(1);
  outside.arbiter = arbiterWith({}, { main: null });
  await taken;
  expect(context.nodeFile.get().membership?.term).toBe(2);
  // An automatic failover does not wait: its decision is over if somebody has the lease.
  await using other = await aServerInMemory({ node_id: 2 });
  other.outside.arbiter = arbiterWith({});
  const automatic = { ...operation, kind: 'automatic_failover' } as const;
  const refused = takeLeaseStep(other.context, automatic, other.clock.timeout(5_000));
  await expect(refused).rejects.toMatchObject({ code: 'LEASE_HELD' });
});

test('safety.md#lease: a server takes over by what the arbiter said at its check, also if its disk hung since then', async () => {
  await using candidate = await aServerInMemory({ node_id: 2 });
  const { context, outside, clock } = candidate;
  const automatic = { ...operation, kind: 'automatic_failover' } as const;
  const atCheck = arbiterWith({}, { main: null });
  context.memory.arbiter.view = atCheck;
  // Other facts speak against this promotion. They do not matter here: the check remembers what it has read.
  await expect(promotionRun(automatic).steps.check?.(context, automatic, clock.timeout(5_000))).rejects.toThrow();
  // Main was back for a moment, and acknowledged writes without this server.
  const since = { ...atCheck, durability: { record: null, modRevision: atCheck.durability.modRevision + 1 } };
  context.memory.arbiter.view = outside.arbiter = since;
  const asked: LeaseRequest[] = [];
  const { takeLease } = context.arbiter;
  Object.assign(context.arbiter, {
    takeLease: (request: LeaseRequest) => {
      asked.push(request);
      return takeLease(request);
    },
  });
  await takeLeaseStep(context, automatic, clock.timeout(5_000));
  // The arbiter compares this with what it has now, and refuses the lease.
  expect(asked).toMatchObject([{ decidedOn: { durabilityRevision: atCheck.durability.modRevision } }]);
});
