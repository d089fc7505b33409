import { expect, test, vi } from 'vitest';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { PLANS, type PlanKind } from '@proxpanel/failover/operations/plans';
import { say } from '@proxpanel/contracts/messages/say';
import { createClusterMemory, type ClusterContext } from '../loops/cluster-context.ts';
import { recordingLog } from '../testing/node-file.ts';
import { testClock, testRandom } from '../testing/test-clock.ts';
import { beginOperation } from './operation-record.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import {
  GrantRevoked,
  runPlan,
  StepObsolete,
  rollBack,
  type PlanRun,
  type RunStep,
  type StepResult,
  type StepTable,
} from './run-plan.ts';

/** A server that ends while one of the plan's steps runs, as after SIGTERM. */
async function aServerThatEnds() {
  const ending = new AbortController();
  const saved: Operation[] = [];
  const context = {
    log: recordingLog(),
    clock: testClock(),
    random: testRandom,
    memory: createClusterMemory(),
    ending: ending.signal,
    operationFiles: { save: (operation: Operation) => Promise.resolve(void saved.push(operation)) },
  } as unknown as ClusterContext;
  const input = { kind: 'switchover', actor: 'admin', reason: null, phases: ['check'] } as const;
  const operation = await beginOperation(context, input);
  const failAtEnd = () => {
    ending.abort(new Error('The panel ends.'));
    return Promise.reject(new Error('The connection was closed.'));
  };
  const run = {
    plan: PLANS.switchover_main,
    steps: { check: failAtEnd, withdraw: failAtEnd },
    outcome: () => 'Done.',
    onFailed: () => Promise.reject(new Error('It did not fail.')),
  };
  return { context, operation, run, saved };
}

test('a step that is cut off by the end of the panel has not failed: the next start goes on with it', async () => {
  const { context, operation, run, saved } = await aServerThatEnds();
  await expect(runPlan(context, run, operation)).rejects.toThrow('The panel ends.');
  expect(saved.at(-1)).toMatchObject({ state: 'running', phases: [{ name: 'check', state: 'running' }] });
});

test('retries a rollback step until the panel ends', async () => {
  const { context, operation, run, saved } = await aServerThatEnds();
  const failed = { step: 'check', reason: { sentence: 'It was refused.' } };
  await expect(rollBack(context, run, operation, failed)).rejects.toThrow('The panel ends.');
  expect(saved.at(-1)).toMatchObject({ state: 'running' });
});

/** Runs a plan whose steps succeed at once, but for those in `other`. `done` has the names of the steps that ran. */
async function aRun(kind: PlanKind, other: StepTable<ClusterContext> = {}) {
  const server = await aServerInMemory();
  const done: string[] = [];
  const { steps: planned, rollBack: back } = PLANS[kind];
  const names = [...planned.map(({ name }) => name), ...back];
  const steps: StepTable<ClusterContext> = Object.fromEntries(
    names.map((name) => {
      const step: RunStep<ClusterContext> = async (...given) => {
        done.push(name);
        return (await other[name]?.(...given)) ?? { detail: 'Done.' };
      };
      return [name, step];
    }),
  );
  const failures: string[] = [];
  const run: PlanRun<ClusterContext> = {
    plan: PLANS[kind],
    steps,
    outcome: () => 'Done.',
    onFailed: async (_context, { state }, { step }) => void failures.push(`${state} at ${step}`),
  };
  const { context } = server;
  const phases = planned.map(({ name }) => name);
  const operation = await beginOperation(context, { kind: 'switchover', actor: 'admin', reason: null, phases });
  return { server, done, failures, start: () => runPlan(context, run, operation) };
}

test('a panel that dies while PostgreSQL is promoted knows of it afterwards, however slow the disk is', async () => {
  let onDisk: unknown = null;
  const promote = async (): Promise<StepResult> => {
    onDisk = [...server.operations.values()][0]?.phases.find(({ name }) => name === 'promote_database')?.state;
    return { detail: 'Done.' };
  };
  const { server, start } = await aRun('automatic_failover', { promote_database: promote });
  await using _ = server;
  server.takesMs['operationFiles.save'] = 5_000;
  expect(await start()).toMatchObject({ state: 'completed' });
  expect(onDisk).toBe('running');
});

test('after a failure nobody is left without a main: each step of the way back runs, until it succeeds', async () => {
  let failsLeft = 2;
  const { server, done, failures, start } = await aRun('switchover_main', {
    shut_database: () => Promise.reject(new Error('It hangs.')),
    resume_database: () => (failsLeft-- > 0 ? Promise.reject(new Error('Not yet.')) : Promise.resolve({ detail: '' })),
  });
  await using _ = server;
  expect(await start()).toMatchObject({ state: 'rolled_back' });
  const back = ['withdraw', 'resume_database', 'resume_database', 'resume_database', 'record_promotion', 'open_gate'];
  expect(done).toEqual(['check', 'shut_gate', 'shut_database', ...back]);
  expect(failures).toEqual(['rolled_back at shut_database']);
});

test('a step of the way back that cannot succeed any more keeps no main read-only: the operation ends', async () => {
  let times = 0;
  const { server, done, start } = await aRun('switchover_main', {
    shut_database: () => Promise.reject(new Error('It hangs.')),
    record_promotion: () => {
      times += 1;
      return times === 1
        ? Promise.reject(new StepObsolete(say('The database was shut again.')))
        : Promise.resolve({ detail: '' });
    },
  });
  await using _ = server;
  expect(await start()).toMatchObject({ state: 'rolled_back' });
  expect(done.slice(-2)).toEqual(['record_promotion', 'open_gate']);
  expect(times).toBe(1);
});

test('after the grant a failure rolls nothing back, because the candidate may be main; its word does', async () => {
  const errors = [new Error('No answer.'), new GrantRevoked(say('It gave up.'))];
  const { server, done, start } = await aRun('switchover_main', {
    await_grant: () => Promise.resolve({ detail: '', granted: true }),
    await_new_main: () => Promise.reject(errors.shift() ?? new Error('Called once too often.')),
  });
  await using _ = server;
  expect(await start()).toMatchObject({ state: 'rolled_back', granted: true });
  expect(done.slice(4, 8)).toEqual(['await_grant', 'await_new_main', 'await_new_main', 'withdraw']);
});

test('a step that cannot succeed any more is not repeated for ever', async () => {
  const { server, done, failures, start } = await aRun('automatic_failover', {
    promote_database: () => Promise.reject(new StepObsolete(say('Another server is main.'))),
  });
  await using _ = server;
  expect(await start()).toMatchObject({ state: 'failed' });
  expect([done.at(-1), failures]).toEqual(['promote_database', ['failed at promote_database']]);
});

test('logs defects in a step and in a rollback step, and still follows the plan', async () => {
  const err = new ReferenceError('planted is not defined');
  const withdraw = vi.fn<RunStep<ClusterContext>>().mockRejectedValueOnce(err);
  const { server, failures, start } = await aRun('switchover_main', { shut_gate: () => Promise.reject(err), withdraw });
  await using _ = server;
  const log = recordingLog();
  Object.assign(server.context, { log });
  await start();
  expect(failures).toEqual(['rolled_back at shut_gate']);
  expect(withdraw).toHaveBeenCalledTimes(2);
  expect(log.lines.map(({ fields }) => fields).filter((fields) => 'err' in fields)).toMatchObject([
    { step: 'shut_gate', err },
    { step: 'withdraw', err },
  ]);
});
