import { expect, onTestFinished, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { readHealth } from '../status/status-verdict.ts';
import { twoServersInMemory } from '../testing/two-servers.ts';
import { LOOPS } from './loop-table.ts';
import { createLoops, type Loop, type ServerParts } from './loop.ts';
import { startServices } from './service.ts';

const MINUTE_MS = 60_000;
const tooSlow = (): Fault => new Fault('DATABASE_DOWN', 'PostgreSQL did not answer in time.');

async function aMainWith(loop: Loop, parts: object = {}) {
  const two = await twoServersInMemory();
  const { context, clock, outside } = two.main;
  outside.seeDatabase('writable');
  const running = startServices(createLoops([loop], context, parts as ServerParts), context);
  onTestFinished(async () => {
    await running.stop();
    await two[Symbol.asyncDispose]();
  });
  const namedAfter = async (durationMs: number): Promise<string[]> => {
    await clock.runFor(durationMs);
    return readHealth(context).conditions.flatMap(({ code, sentence }) =>
      code.endsWith('task_failed') ? sentence : [],
    );
  };
  return { outside, namedAfter };
}

function aFailingTick(intervalMs: number, makeError: () => Error = tooSlow) {
  const state = { fails: true };
  const tick = (): Promise<void> => (state.fails ? Promise.reject(makeError()) : Promise.resolve());
  return { state, loop: { name: 'silent sessions', intervalMs, tick } };
}

test('names a task after three failures in a row, until it succeeds', async () => {
  const { state, loop } = aFailingTick(MINUTE_MS);
  const { namedAfter } = await aMainWith(loop);
  expect(await namedAfter(1.5 * MINUTE_MS)).toEqual([]);
  expect(await namedAfter(MINUTE_MS)).toEqual([
    'The background task "silent sessions" keeps failing: PostgreSQL did not answer in time.',
  ]);
  state.fails = false;
  expect(await namedAfter(MINUTE_MS)).toEqual([]);
  state.fails = true;
  expect(await namedAfter(2 * MINUTE_MS)).toEqual([]);
});

test('names a fast task only after 30 s', async () => {
  const { namedAfter } = await aMainWith(aFailingTick(1_000, () => new Error('EACCES')).loop);
  expect(await namedAfter(29_000)).toEqual([]);
  expect(await namedAfter(2_000)).toHaveLength(1);
});

test('names no task for a stopped PostgreSQL', async () => {
  const { outside, namedAfter } = await aMainWith(aFailingTick(1_000).loop);
  outside.seeDatabase('down');
  expect(await namedAfter(MINUTE_MS)).toEqual([]);
});

test.each(['READ_ONLY', 'MAIN_UNREACHABLE', 'ARBITER_AWAY'] as const)('names no task for %s', async (code) => {
  const { namedAfter } = await aMainWith(aFailingTick(1_000, () => new Fault(code, 'Not now.')).loop);
  expect(await namedAfter(MINUTE_MS)).toEqual([]);
});

test('names a service that keeps restarting, until it has run for 30 s', async () => {
  let fails = true;
  const run = (_: unknown, signal: AbortSignal): Promise<void> =>
    fails
      ? Promise.reject(tooSlow())
      : new Promise((resolve) => void signal.addEventListener('abort', () => resolve()));
  const { namedAfter } = await aMainWith({ name: 'fence', run });
  expect(await namedAfter(31_000)).toHaveLength(1);
  fails = false;
  expect(await namedAfter(20_000)).toHaveLength(1);
  expect(await namedAfter(12_000)).toEqual([]);
});

test('counts the attempts of a slow migration, and not the ticks between them', async () => {
  let fails = true;
  const prepare: ServerParts['prepare'] = (allowSlowMigration) => {
    allowSlowMigration();
    return fails ? Promise.reject(tooSlow()) : Promise.resolve('done');
  };
  const { namedAfter } = await aMainWith(LOOPS.find(({ name }) => name === 'prepare') as Loop, { prepare });
  expect(await namedAfter(15 * MINUTE_MS)).toEqual([]);
  expect(await namedAfter(10 * MINUTE_MS)).toEqual([expect.stringContaining('"prepare"')]);
  fails = false;
  expect(await namedAfter(10 * MINUTE_MS)).toEqual([]);
});
