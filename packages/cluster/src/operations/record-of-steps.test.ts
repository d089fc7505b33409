/** Tests what the record of an operation says of its steps, and how long the steps wait for the disk (docs/api.md). */
import { Fault } from '@proxpanel/contracts/fault';
import { PLANS, stepNames, type PlanKind } from '@proxpanel/failover/operations/plans';
import { say } from '@proxpanel/contracts/messages/say';
import { expect, test } from 'vitest';
import type { ClusterContext } from '../loops/cluster-context.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { beginOperation, requireNoOperation, startOperation } from './operation-record.ts';
import { runPlan, type PlanRun, type RunStep, type StepTable } from './run-plan.ts';

/** Starts a plan whose steps take a second each. `begun` says when each step has begun, ms after the start. */
async function aRun(kind: PlanKind, other: StepTable<ClusterContext> = {}) {
  const server = await aServerInMemory();
  const { context, clock, operations } = server;
  const begun: Record<string, number> = {};
  const stepOf =
    (name: string): RunStep<ClusterContext> =>
    async () => {
      begun[name] ??= clock.steadyMs();
      await clock.runFor(1_000);
      return { detail: `${name} is done.` };
    };
  const steps = { ...Object.fromEntries(stepNames(kind).map((name) => [name, stepOf(name)])), ...other };
  const run: PlanRun<ClusterContext> = { plan: PLANS[kind], steps, outcome: () => 'Done.', onFailed: async () => {} };
  const input = { kind: 'switchover', actor: 'admin', reason: null, phases: stepNames(kind) } as const;
  const start = () =>
    startOperation(
      context,
      say('a test'),
      () => beginOperation(context, input),
      (operation) => runPlan(context, run, operation),
    );
  return Object.assign(server, { begun, start, record: () => [...operations.values()][0] });
}

test('the record has the beginning, the end and the result of each step, and costs one write for each', async () => {
  await using server = await aRun('hand_over', {
    hand_over: () => Promise.resolve({ detail: 'There was nothing to do.', skipped: true }),
  });
  const { clock, calls, record, start } = server;
  await start();
  const at = (ms: number) => new Date(Date.parse('2026-01-01T00:00:00.010Z') + ms).toISOString();
  await clock.runFor(500);
  const waiting = { state: 'pending', started_at: null, finished_at: null, detail: null };
  const running = { name: 'shut_gate', state: 'running', started_at: at(0), finished_at: null, detail: null };
  expect(record()?.phases.slice(0, 2)).toEqual([running, { name: 'hand_over', ...waiting }]);
  await clock.runFor(10_000);
  expect(record()?.phases.slice(0, 2)).toMatchObject([
    { ...running, state: 'completed', finished_at: at(1_000), detail: 'shut_gate is done.' },
    { name: 'hand_over', state: 'skipped', started_at: at(1_000), detail: 'There was nothing to do.' },
  ]);
  expect(record()).toMatchObject({ state: 'completed', outcome: 'Done.', reason: null, from_node_id: null });
  // The operation, its first step, the end of each of the four steps, and the end of all.
  expect(calls).toEqual(Array(7).fill('operationFiles.save'));
});

test('a slow disk does not delay a step that may be repeated, and always delays the promotion', async () => {
  await using server = await aRun('switchover_candidate');
  const { clock, takesMs, begun, start } = server;
  await start();
  const startMs = clock.steadyMs();
  takesMs['operationFiles.save'] = 5_000;
  await clock.runFor(60_000);
  const names = ['prepare_candidate', 'reach_end', 'ask_grant', 'take_lease', 'promote_database'];
  const sinceStart = names.map((name) => Math.round(((begun[name] ?? 0) - startMs) / 1_000));
  // After a restart, the panel need not know these two steps. So the plan does not wait for their records.
  expect(sinceStart).toEqual([0, 1, 2, 7, 17]);
});

test('a step that may fail is noted, and the operation goes on', async () => {
  await using server = await aRun('automatic_failover', {
    checkpoint: () => Promise.reject(new Fault('DATABASE_DOWN', 'The disk is slow.')),
  });
  await server.start();
  await server.clock.runFor(60_000);
  expect(server.record()?.state).toBe('completed');
  const noted = server.record()?.phases.find(({ name }) => name === 'checkpoint');
  expect(noted).toMatchObject({ state: 'skipped', detail: 'The disk is slow.' });
});

test('a step that is tried again keeps the time of its first start', async () => {
  let failsLeft = 2;
  await using server = await aRun('automatic_failover', {
    promote_database: () =>
      failsLeft-- > 0 ? Promise.reject(new Error('Not yet.')) : Promise.resolve({ detail: 'Promoted.' }),
  });
  const { clock, record, start } = server;
  await start();
  const phase = () => record()?.phases.find(({ name }) => name === 'promote_database');
  await clock.runFor(3_300);
  const first = phase();
  expect(first).toMatchObject({ state: 'running', detail: 'Tried again: Not yet.', finished_at: null });
  await clock.runFor(60_000);
  expect(phase()).toMatchObject({ state: 'completed', detail: 'Promoted.', started_at: first?.started_at });
});

test('a plan with a step that nobody performs fails, and says which step it is', async () => {
  await using server = await aRun('automatic_failover', { take_lease: undefined as never });
  await server.start();
  await server.clock.runFor(60_000);
  expect(server.record()?.outcome).toMatch(/^Nothing performs the step take_lease of automatic_failover/);
});

test('while an operation runs, the next one is told who began it; one whose end was not written blocks nobody', async () => {
  await using server = await aRun('hand_over');
  const { context, clock, start } = server;
  requireNoOperation(context);
  const { id } = await start();
  await clock.runFor(2_000);
  const message = 'admin began a role change 2 s ago.';
  const reasons = [{ code: 'operation_running', sentence: message }];
  const busy = { code: 'BUSY', message, details: { reasons, operationId: id } };
  expect(() => requireNoOperation(context)).toThrow(expect.objectContaining(busy) as Error);
  Object.assign(context.operationFiles, { save: () => Promise.reject(new Fault('HOST_FAULT', 'No space.')) });
  await clock.runFor(60_000);
  expect(context.memory.operation?.state).toBe('running');
  expect(() => requireNoOperation(context)).not.toThrow();
});
