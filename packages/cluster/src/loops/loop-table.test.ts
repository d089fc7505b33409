import { expect, test, vi } from 'vitest';
import { changeMembership } from '../state/change-membership.ts';
import { aServerInMemory } from '../testing/server-in-memory.ts';
import { startLoops } from '../testing/start-loops.ts';
import { LOOPS } from './loop-table.ts';
import { createLoops } from './loop.ts';
import { startServices } from './service.ts';

const names = LOOPS.map(({ name }) => name);

test('no two loops have one name, because they are woken by it', () => {
  expect(names).toEqual([...new Set(names)]);
});

test('the database has its time before the first decision', () => {
  expect(names.filter((name) => ['decide', 'database since'].includes(name))).toEqual(['database since', 'decide']);
});

test('the simulator gets the loops that give no reason against it, in the order of the table', async () => {
  await using server = await aServerInMemory();
  const expected = LOOPS.filter((loop) => loop.notSimulated === undefined && loop.runsIf?.(server.context) !== false);
  const simulated = createLoops(LOOPS, server.context, null).map(({ name }) => name);
  expect(simulated).toEqual(expected.map(({ name }) => name));
  expect(simulated).toEqual(expect.arrayContaining(['decide', 'disks', 'placement']));
});

test('a resting loop wakes when its role begins, and ticks once more after its end', async () => {
  await using server = await aServerInMemory({ node_id: 2 });
  const { context, clock } = server;
  const tick = vi.fn(() => Promise.resolve());
  const { restsWhile = () => false } = LOOPS.find(({ name }) => name === 'durability') ?? {};
  const loops = createLoops([{ name: 'of main', intervalMs: 500, tick, restsWhile }], context, null);
  const running = startServices(loops, context);
  const ticksAfter = async (mainId: number, ms: number): Promise<number> => {
    tick.mockClear();
    await changeMembership(context, (now) => ({ ...now, main_node_id: mainId, term: now.term + 1 }));
    await clock.runFor(ms);
    return tick.mock.calls.length;
  };
  expect(await ticksAfter(1, 3_000)).toBe(0);
  expect(await ticksAfter(2, 1_200)).toBe(3);
  expect(await ticksAfter(1, 3_000)).toBe(1);
  await running.stop();
});

test('a prepared database is prepared again as soon as it has come back', async () => {
  await using server = await aServerInMemory();
  const { context, clock, outside } = server;
  const prepare = vi.fn(() => Promise.resolve('done' as const));
  outside.seeDatabase('writable');
  const running = startLoops(context, ['prepare'], { prepare });
  await clock.runFor(2_000);
  outside.seeDatabase('down');
  await clock.runFor(100);
  outside.seeDatabase('writable');
  await clock.runFor(500);
  expect(prepare).toHaveBeenCalledTimes(2);
  await running.stop();
});
