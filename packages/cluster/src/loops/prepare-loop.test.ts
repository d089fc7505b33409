import { expect, test } from 'vitest';
import { Fault } from '@proxpanel/contracts/fault';
import { createPrepareTask } from './prepare-loop.ts';

/** `build` is a slow migration. */
function setUp(build: (signal: AbortSignal) => void) {
  const world = { gateShutBy: null as string | null, nowMs: 0, builds: 0, onGate: () => {} };
  const parts = {
    clock: { steadyMs: () => world.nowMs },
    log: { warn: () => undefined },
    database: { view: () => ({ state: 'writable' }), onChange: () => undefined },
    nodeFile: { get: () => ({}), onChange: () => undefined },
    roles: {
      view: () => world,
      onChange: (listener: () => void) => {
        world.onGate = listener;
        return () => undefined;
      },
    },
  };
  const task = createPrepareTask(parts as never, async (allow) => {
    const signal = allow();
    if (signal === null) return 'postponed';
    world.builds += 1;
    build(signal);
    return signal.aborted ? 'postponed' : 'done';
  });
  const stopping = new AbortController();
  const buildsAfterTick = async () => {
    await task.tick(stopping.signal);
    return world.builds;
  };
  return { world, stopping, buildsAfterTick };
}

test('a slow migration waits until the promotion has opened the gate, and runs once', async () => {
  const { world, buildsAfterTick } = setUp(() => undefined);
  world.gateShutBy = 'promotion';
  expect(await buildsAfterTick()).toBe(0);
  world.gateShutBy = null;
  expect([await buildsAfterTick(), await buildsAfterTick()]).toEqual([1, 1]);
});

test.each(['a switchover', 'a stop'])('%s ends a slow migration', async (cause) => {
  let isEnded = false;
  const { world, stopping, buildsAfterTick } = setUp((signal) => {
    if (cause === 'a stop') stopping.abort();
    else world.gateShutBy = 'handover';
    world.onGate();
    isEnded = signal.aborted;
  });
  await buildsAfterTick();
  expect(isEnded).toBe(true);
});

test('a slow migration that has failed is tried again after ten minutes', async () => {
  const { world, buildsAfterTick } = setUp(() => {
    throw new Fault('DISK_FULL', 'The disk is full.');
  });
  await buildsAfterTick();
  world.nowMs = 599_000;
  expect(await buildsAfterTick()).toBe(1);
  world.nowMs = 600_000;
  expect(await buildsAfterTick()).toBe(2);
});
