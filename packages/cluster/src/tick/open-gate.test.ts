import { expect, test } from 'vitest';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { openGate } from './open-gate.ts';

/** Calls `openGate` once a second, as the panel's loop does, and returns after how many seconds the gate was open. */
async function secondsUntilOpen(isBusy: (second: number) => boolean): Promise<number> {
  await using main = await aServerInMemory();
  const { context, clock, outside } = main;
  outside.seeDatabase('writable');
  const lock = { ...context.lock, running: () => (isBusy(second) ? { name: 'it', sinceMs: 0 } : null) };
  const parts = { ...context, lock } as unknown as typeof context;
  let second = 0;
  for (context.roles.shutGate('promotion'); second < 40; second += 1) {
    openGate(parts);
    if (context.roles.view().gateShutBy === null) return second;
    await clock.runFor(1_000);
  }
  return Infinity;
}

test('docs/safety.md#being-main: a main whose gate was left shut takes writes again without a restart', async () => {
  expect(await secondsUntilOpen(() => false)).toBe(10);
});

test('the gate of an operation that runs stays shut, and the time begins again after it', async () => {
  expect(await secondsUntilOpen(() => true)).toBe(Infinity);
  expect(await secondsUntilOpen((second) => second === 5)).toBe(16);
});

/** Calls `openGate` after each of these pauses, and returns who has shut the gate then. */
async function gateAfter(shutBy: 'lease' | 'promotion', pausesMs: readonly number[], isFencing = false) {
  await using main = await aServerInMemory();
  const { context, clock } = main;
  if (isFencing) context.memory.fencing = Promise.resolve();
  context.roles.shutGate(shutBy);
  for (const pauseMs of pausesMs) {
    clock.pass(pauseMs);
    openGate(context);
  }
  return context.roles.view().gateShutBy;
}

test('the loop opens its own gate at once', async () => {
  expect(await gateAfter('lease', [0])).toBeNull();
});

test('the gate of a fence that runs stays shut', async () => {
  expect(await gateAfter('promotion', [0, 3_000, 3_000, 3_000, 3_000], true)).toBe('promotion');
});

test('the time begins again if the loop has not allowed writes for more than 3 s', async () => {
  expect(await gateAfter('promotion', [0, 3_000, 3_000, 3_000, 3_000])).toBeNull();
  expect(await gateAfter('promotion', [0, 3_000, 3_001, 3_000, 3_000])).toBe('promotion');
});

test('the time while the gate was open does not count', async () => {
  await using main = await aServerInMemory();
  const { context, clock } = main;
  for (let second = 0; second < 12; second += 1) {
    openGate(context);
    clock.pass(1_000);
  }
  context.roles.shutGate('promotion');
  openGate(context);
  expect(context.roles.view().gateShutBy).toBe('promotion');
});
